//! `/Groups`. The organisation service stores groups, and this service checks their new members.

use std::collections::{BTreeSet, HashMap};

use api::{
    Reason,
    organisation::v1::{
        ChangeGroupRequest, CreateGroupRequest, DeleteGroupRequest, FindGroupsRequest,
        FindGroupsResponse, Group, RemoveFromGroupsRequest,
        group_service_client::GroupServiceClient,
    },
};
use kernel::{Uuid, parse_id};
use prost_types::Timestamp;
use scim::{GroupChange, GroupFilter, Page};
use sea_orm::{
    ColumnTrait as _, Condition, ExprTrait as _, QueryFilter as _, QuerySelect as _,
    sea_query::Expr,
};
use serde_json::Value;
use service::Peer;
use tonic::{Code, Status};
use tonic_types::StatusExt as _;

use super::{
    Call,
    outcome::{Refusal, Reply},
};
use crate::{
    Identity,
    entity::{directory_domain, scim_user, user},
    error::Error,
    foundation::email_addresses::is_placeholder,
};

/// The most members that one query looks up. Databases limit its parameters.
pub(super) const PART: usize = 500;
/// The size of a page of groups from the organisation service. 50,000 members need about half of it.
const RESPONSE_BYTES: usize = 4 * 1024 * 1024;

const NAME_TAKEN: scim::Error = scim::Error::uniqueness("Another group has this displayName.");

pub(super) async fn list(
    call: &Call<'_>,
    filter: GroupFilter,
    page: Page,
) -> Result<Reply, Refusal> {
    let GroupFilter { id, display_name, external_id, member, matches_nothing } = filter;
    if matches_nothing {
        return Ok(Reply::ok(page.response(0, Vec::new())));
    }
    let request = FindGroupsRequest {
        directory_id: call.directory.to_string(),
        id: id.map(|it| it.to_string()),
        display_name,
        external_id,
        member_id: member.map(|it| it.to_string()),
        offset: i32::try_from(page.offset).unwrap_or(i32::MAX),
        limit: i32::try_from(page.limit).unwrap_or(i32::MAX),
        with_members: call.projection.has_members(),
    };
    let found = client(call.identity)?.find_groups(request).await.map_err(refusal)?;
    let FindGroupsResponse { groups, total } = found.into_inner();
    let resources = describe(call, groups).await?;
    Ok(Reply::ok(page.response(total.unsigned_abs().into(), resources)))
}

pub(super) async fn get(call: &Call<'_>, id: Uuid) -> Result<Reply, Refusal> {
    let group = find(call, id, call.projection.has_members()).await?;
    Ok(Reply::ok(describe(call, vec![group]).await?.remove(0)))
}

pub(super) async fn create(call: &Call<'_>, change: GroupChange) -> Result<Reply, Refusal> {
    let member_ids = texts(&check_members(call, &change.added).await?.accepted);
    let detail = skipped(&change.added, &member_ids);
    let request = CreateGroupRequest {
        directory_id: call.directory.to_string(),
        display_name: change.display_name.clone().unwrap_or_default(),
        external_id: change.external_id.unwrap_or_default(),
        member_ids: member_ids.clone(),
        request_id: String::new(),
    };
    let created = match client(call.identity)?.create_group(request).await {
        Ok(created) => created,
        Err(status) => return Err(refusal_of_name(call, status, change.display_name).await),
    };
    let group = Group { member_ids, ..created.into_inner().group.unwrap_or_default() };
    let id = parse_id(&group.id).unwrap_or_default();
    Ok(Reply::created(id, describe(call, vec![group]).await?.remove(0)).with_detail(detail))
}

/// Applies a PUT or a PATCH. Only a replacement of all members may read the group.
pub(super) async fn change(
    call: &Call<'_>,
    id: Uuid,
    change: GroupChange,
) -> Result<Reply, Refusal> {
    let GroupChange { display_name, external_id, replaces_members, added, removed } = change;
    let Members { mut accepted, outside } = check_members(call, &added).await?;
    if replaces_members && !outside.is_empty() {
        // They cannot join, but the directory has not asked to remove them.
        let present = find(call, id, true).await?.member_ids;
        let present = present.iter().filter_map(|it| parse_id(it).ok());
        accepted.extend(present.filter(|it| outside.contains(it)));
    }
    let added_ids = texts(&accepted);
    let mut detail = skipped(&added, &added_ids);
    let request = ChangeGroupRequest {
        directory_id: call.directory.to_string(),
        id: id.to_string(),
        display_name: display_name.clone(),
        external_id,
        replaces_members,
        added_ids,
        removed_ids: texts(&removed),
    };
    let changed = match client(call.identity)?.change_group(request).await {
        Ok(changed) => changed,
        Err(status) => return Err(refusal_of_name(call, status, display_name).await),
    };
    let names = display_name.zip(changed.into_inner().group.map(|it| it.display_name));
    if names.is_some_and(|(wanted, stored)| wanted.trim() != stored.trim()) {
        detail = "The group keeps its displayName, because another group has the new one.";
    }
    Ok(Reply::no_content().with_detail(detail))
}

pub(super) async fn delete(call: &Call<'_>, id: Uuid) -> Result<Reply, Refusal> {
    let request =
        DeleteGroupRequest { directory_id: call.directory.to_string(), id: id.to_string() };
    client(call.identity)?.delete_group(request).await.map_err(refusal)?;
    Ok(Reply::no_content())
}

/// Removes a user from all groups of a directory.
pub(crate) async fn leave_groups(
    identity: &Identity,
    directory: Uuid,
    user: Uuid,
) -> Result<(), Error> {
    let request =
        RemoveFromGroupsRequest { directory_id: directory.to_string(), user_id: user.to_string() };
    let removed = client(identity)?.remove_from_groups(request).await;
    removed.map(drop).map_err(|status| Error::Peer(Box::new(status)))
}

/// The users of the directory among the members that a request names.
#[derive(Default)]
struct Members {
    accepted: BTreeSet<Uuid>,
    /// Those whose account is no longer at the directory's domains.
    outside: BTreeSet<Uuid>,
}

/// Looks up new members. The others are skipped, because a refusal would discard the removals beside them.
async fn check_members(call: &Call<'_>, ids: &BTreeSet<Uuid>) -> Result<Members, Refusal> {
    use scim_user::Column::{DirectoryId, UserId};

    let database = call.identity.database.read();
    let domains = directory_domain::of(database, call.directory).await?;
    let keys = Vec::from_iter(ids.iter().map(|id| (*id, call.directory)));
    let mut members = Members::default();
    for part in keys.chunks(PART) {
        let part = part.iter().copied();
        let records = db::by_keys::<scim_user::Entity, _>(database, &[UserId, DirectoryId], part);
        let is_account = Expr::col(user::Column::Id.as_column_ref()).equals(UserId.as_column_ref());
        let accounts =
            db::lateral_join(database, records, user::Entity, Condition::all().add(is_account));
        let accounts = accounts.select_only().columns([user::Column::Id, user::Column::Email]);
        let accounts: Vec<(Uuid, String)> = accounts.into_tuple().all(database).await?;
        for (id, email) in accounts {
            if user::has_domain(&email, &domains) || is_placeholder(&email) {
                members.accepted.insert(id);
            } else {
                members.outside.insert(id);
            }
        }
    }
    Ok(members)
}

/// Returns the detail for the request log, if some members were skipped.
fn skipped(named: &BTreeSet<Uuid>, accepted: &[String]) -> &'static str {
    if accepted.len() == named.len() {
        return "";
    }
    "Members were skipped, because they are not users of this directory at its domains."
}

async fn find(call: &Call<'_>, id: Uuid, with_members: bool) -> Result<Group, Refusal> {
    let request = FindGroupsRequest {
        directory_id: call.directory.to_string(),
        id: Some(id.to_string()),
        limit: 1,
        with_members,
        ..Default::default()
    };
    let found = client(call.identity)?.find_groups(request).await.map_err(refusal)?;
    Ok(found.into_inner().groups.pop().ok_or(scim::Error::not_found())?)
}

fn client(identity: &Identity) -> Result<GroupServiceClient<Peer>, Error> {
    let peer = identity.peers.organisation(identity.own_auth("groups.provision")?);
    Ok(GroupServiceClient::new(peer).max_decoding_message_size(RESPONSE_BYTES))
}

/// Converts an error of the organisation service. `DIRECTORY_NOT_FOUND` is temporary: its copy is still on the way.
fn refusal(status: Status) -> Refusal {
    let reason = status.get_details_error_info().map(|it| it.reason).unwrap_or_default();
    Refusal::from(match Reason::named(&reason) {
        Reason::GroupNotFound => scim::Error::not_found(),
        Reason::GroupNameTaken => NAME_TAKEN,
        Reason::GroupLimitReached => scim::Error::invalid_value(
            "The directory has the most groups allowed, or the group the most members.",
        ),
        _ if status.code() == Code::InvalidArgument => {
            scim::Error::invalid_value("The displayName or the externalId is not valid.")
        }
        _ => return Error::Peer(Box::new(status)).into(),
    })
}

/// Converts the error of a request that names a group. If the name is taken, it looks up the group that has it.
async fn refusal_of_name(call: &Call<'_>, status: Status, display_name: Option<String>) -> Refusal {
    let mut refused = refusal(status);
    if refused.error == NAME_TAKEN
        && let Ok(mut groups) = client(call.identity)
    {
        let directory_id = call.directory.to_string();
        let request =
            FindGroupsRequest { directory_id, display_name, limit: 1, ..Default::default() };
        // The answer must not depend on this lookup, which serves only the log.
        let found = groups.find_groups(request).await.ok();
        let holder = found.and_then(|it| it.into_inner().groups.pop());
        refused.conflict = holder.and_then(|it| parse_id(&it.id).ok());
    }
    refused
}

/// Converts groups, whose members are accounts. The provider knows those whose user has moved by another `id`.
async fn describe(call: &Call<'_>, groups: Vec<Group>) -> Result<Vec<Value>, Refusal> {
    use scim_user::Column::{DirectoryId, ScimId, UserId};

    let database = call.identity.database.read();
    let members = groups.iter().flat_map(|group| &group.member_ids);
    let members = BTreeSet::from_iter(members.filter_map(|id| parse_id(id).ok()));
    let mut scim_ids = HashMap::new();
    for part in Vec::from_iter(members).chunks(PART) {
        let keys = part.iter().map(|id| (*id, call.directory));
        let users = db::by_keys::<scim_user::Entity, _>(database, &[UserId, DirectoryId], keys);
        let moved = users.filter(ScimId.is_not_null()).select_only().columns([UserId, ScimId]);
        let moved: Vec<(Uuid, Uuid)> = moved.into_tuple().all(database).await?;
        scim_ids.extend(moved.iter().map(|(account, id)| (account.to_string(), id.to_string())));
    }
    let time = |at: Option<Timestamp>| at.as_ref().and_then(api::time).unwrap_or_default();
    let describe = |group: Group| {
        let id = parse_id(&group.id).unwrap_or_default();
        let meta = call.meta(id, time(group.created_at), time(group.updated_at));
        let Group { display_name, external_id, member_ids, .. } = group;
        let members = member_ids.into_iter().map(|id| scim_ids.get(&id).cloned().unwrap_or(id));
        let members = Vec::from_iter(members);
        scim::group_json(&display_name, &external_id, &members, &meta, &call.projection)
    };
    Ok(groups.into_iter().map(describe).collect())
}

fn texts(ids: &BTreeSet<Uuid>) -> Vec<String> {
    ids.iter().map(Uuid::to_string).collect()
}
