//! The parts of a person's download that no other list gives them.

use std::collections::{BTreeMap, BTreeSet};

use api::{
    identity::v1::{
        BatchGetUsersRequest, GetUserRequest, UserStatus, user_service_client::UserServiceClient,
    },
    operations::v1::HeldAddress,
    organisation::v1::{
        AccessReviewItem, FormerSubject, GetOwnDataRequest, GetOwnDataResponse, OwnGroup,
    },
};
use sea_orm::{Condition, ExprTrait as _, QueryOrder as _, QuerySelect as _, entity::prelude::*};

use crate::{
    Organisations,
    entity::{
        access_review_item as item, former_subject, group, group_member, invitation, organisation,
    },
    error::Error,
    foundation::{audit::list_own::require_recent_sign_in, call::Call},
    invitations::lists::list_own::{Row, build_own, find_names},
    shared_rules::consequences::erasure::exclude_earlier_holders,
};

/// The most entries of each list.
const ENTRIES: usize = 1_000;
/// The most users in one call to the identity service.
const USERS_PER_CALL: usize = 100;

/// Returns the caller's SCIM groups, former subjects and review items, and their invitations from before their account.
///
/// Needs no permission, but a recent sign-in.
pub(crate) async fn get(
    service: &Organisations,
    call: &Call,
    request: GetOwnDataRequest,
) -> Result<GetOwnDataResponse, Error> {
    let GetOwnDataRequest {} = request;
    let mut addresses = require_recent_sign_in(service, call).await?.addresses;
    let database = service.database.read();
    exclude_earlier_holders(database, call.subject, &mut addresses).await?;
    let limit = ENTRIES as u64 + 1;
    let mut truncated = Vec::new();

    let groups = group::Entity::find()
        .filter(group::Column::Id.in_subquery(group_member::groups_of(call.subject)))
        .order_by_asc(group::Column::FoldedName);
    let groups = cut("scim_groups", groups.limit(limit).all(database).await?, &mut truncated);
    let groups = groups.into_iter().map(|it| OwnGroup {
        directory_id: it.directory_id.to_string(),
        display_name: it.display_name,
    });

    let subjects = former_subject::Entity::find()
        .filter(former_subject::Column::UserId.eq(call.subject))
        .order_by_asc(former_subject::Column::Source);
    let subjects =
        cut("former_subjects", subjects.limit(limit).all(database).await?, &mut truncated);
    let subjects =
        subjects.into_iter().map(|it| FormerSubject { source: it.source, subject: it.subject });

    let items = item::Entity::find().filter(item::Column::SubjectId.eq(call.subject));
    let items = items.order_by_desc(item::Column::ReviewId).limit(limit).all(database).await?;
    let items = cut("access_review_items", items, &mut truncated);

    let invitations = invitation::Entity::find()
        .filter(was_sent_to(&addresses))
        .filter(invitation::Column::InviteeId.ne(call.subject))
        .order_by_desc(invitation::Column::CreatedAt)
        .limit(limit);
    let invitations = invitations.find_also_related(organisation::Entity).all(database).await?;
    let invitations = cut("earlier_invitations", invitations, &mut truncated);
    let invitations = of_unused_accounts(service, call.subject, invitations).await?;
    let names = find_names(database, &invitations).await?;
    let now = service.clock.now();
    let invitations =
        invitations.into_iter().map(|(row, place)| build_own((row.into_proto(now), place), &names));
    Ok(GetOwnDataResponse {
        earlier_invitations: invitations.collect(),
        scim_groups: groups.collect(),
        former_subjects: subjects.collect(),
        access_review_items: items.iter().map(build_item).collect::<Result<_, _>>()?,
        truncated,
    })
}

fn build_item(row: &item::Model) -> Result<AccessReviewItem, DbErr> {
    Ok(AccessReviewItem { membership: Some(row.recorded()?), ..row.to_proto()? })
}

/// Returns the condition for invitations to an address while it was the person's. Without addresses, it is false.
fn was_sent_to(addresses: &[HeldAddress]) -> Condition {
    use invitation::Column::{CreatedAt, Email};
    addresses.iter().fold(Condition::any(), |any, held| {
        let (since, until) = held.period().into_inner();
        any.add(Email.eq(&held.email).and(CreatedAt.between(since, until)))
    })
}

/// Keeps the invitations whose account was removed unused, unless somebody else has taken it over.
///
/// An account that the person has not taken over may have been meant for an earlier holder of the address. So the
/// texts about its invitee are withheld.
async fn of_unused_accounts(
    service: &Organisations,
    person: Uuid,
    mut rows: Vec<Row>,
) -> Result<Vec<Row>, Error> {
    let of_peer = |status| Error::Peer(Box::new(status));
    let person = person.to_string();
    let invitees = BTreeSet::from_iter(rows.iter().map(|(row, _)| row.invitee_id.to_string()));
    let mut successors = BTreeMap::new();
    for ids in Vec::from_iter(invitees).chunks(USERS_PER_CALL) {
        let auth = service.peers.own().await.map_err(of_peer)?;
        let mut users = UserServiceClient::new(service.peers.identity(auth));
        let requests =
            ids.iter().map(|id| GetUserRequest { id: id.clone(), ..Default::default() }).collect();
        let found = users.batch_get_users(BatchGetUsersRequest { requests }).await;
        for user in
            found.map_err(of_peer)?.into_inner().responses.into_values().filter_map(|it| it.user)
        {
            let is_unused = user.status() == UserStatus::Disposed && !user.erased;
            if is_unused && (user.replaced_by_id.is_empty() || user.replaced_by_id == person) {
                successors.insert(user.id, user.replaced_by_id);
            }
        }
    }
    rows.retain_mut(|(row, _)| {
        let Some(successor) = successors.get(&row.invitee_id.to_string()) else { return false };
        if *successor != person {
            row.display_name.clear();
            row.first_name.clear();
            row.last_name.clear();
            row.institution.clear();
            row.attributes.clear();
            row.phone.clear();
            row.personal_message.clear();
        }
        true
    });
    Ok(rows)
}

/// Shortens a list that is too long, and adds its name to `truncated`.
fn cut<T>(name: &str, mut rows: Vec<T>, truncated: &mut Vec<String>) -> Vec<T> {
    if rows.len() > ENTRIES {
        rows.truncate(ENTRIES);
        truncated.push(name.to_owned());
    }
    rows
}
