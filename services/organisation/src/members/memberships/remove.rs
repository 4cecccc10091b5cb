use api::organisation::v1::{
    MembershipBelow, OrganisationName, RemoveMembershipRequest, RemoveMembershipResponse,
};
use sea_orm::{QueryOrder as _, QuerySelect as _, QueryTrait as _, entity::prelude::*};

use super::{departure::end, parse_own_or_other_key};
use crate::{
    Organisations,
    domain::{
        permission::Permission,
        rights::{Denied, Rights},
    },
    entity::{
        ancestor,
        membership::{self, Column},
        onboarding, organisation, reach, removal,
    },
    error::Error,
    foundation::{call::Call, change::Change, grants::MemberKey},
    shared_rules::consequences::{
        endings,
        settlement::{self, Offered},
        waiting::{self, Place, Scope},
    },
};

/// Memberships in sub-organisations that one removal lists or ends.
const MAX_MEMBERSHIPS_BELOW: usize = 100;

/// Removes a member from an organisation. Without such a membership, it ends only what would give one.
///
/// The member loses their roles and their access to applications there. Their pending invitations and access
/// requests at the organisation and below it end, too. The account stays. For a day, a removal by
/// another person can be undone.
///
/// With `recursive`, the memberships below end too, except those whose own removal would be refused. Earlier
/// moves there can then no longer be undone.
///
/// Needs `members.remove` at the organisation and every permission of the member's roles. Members can
/// leave, except for the last owner of a root. Only a group ends a membership in which it gives a role.
///
/// Event for each membership: `organisation.membership.removed.v1`.
pub(crate) async fn remove(
    service: &Organisations,
    call: &Call,
    request: RemoveMembershipRequest,
) -> Result<RemoveMembershipResponse, Error> {
    let RemoveMembershipRequest { organisation_id, user_id, request_id: _, recursive } = request;
    let (organisation, subject) = parse_own_or_other_key(call, &organisation_id, &user_id)?;
    let is_leaving = call.is_about_caller(subject);

    let change = service.begin(call).await?;
    let rights = service.rights(call, &change, organisation).await?;
    if !is_leaving {
        rights.require(Permission::MembersRemove)?;
    }
    if recursive && !call.acts_below() {
        return Err(Denied::Missing(Permission::MembersRemove).into());
    }
    let mut below = match recursive || (rights.allow(Permission::MembersRead) && call.acts_below())
    {
        true => organisations_below(&change, subject, organisation).await?,
        false => Vec::new(),
    };
    let has_more = below.len() > MAX_MEMBERSHIPS_BELOW;
    below.truncate(MAX_MEMBERSHIPS_BELOW);

    let ending = if recursive { below.as_slice() } else { &[] };
    let offered = lock(&change, subject, organisation, ending).await?;
    let was_no_member = !end(call, &change, &rights, subject, organisation, None).await?;
    let mut names = organisation::names(&change, &below).await?;
    let mut memberships_below = Vec::new();
    for place in below {
        let there = service.rights(call, &change, place).await?;
        let mut entry = MembershipBelow::default();
        if is_leaving || there.allow(Permission::OrganisationsRead) {
            entry.organisation_id = place.to_string();
            entry.organisation_display_name = names.remove(&place).unwrap_or_default();
        }
        if recursive {
            match end(call, &change, &there, subject, place, None).await {
                Ok(_) => entry.is_removed = true,
                // Rights are inherited, so only archiving hides an organisation below.
                Err(Error::Denied(Denied::Hidden)) => {
                    entry.reason = reason(Denied::Archived.into())?
                }
                Err(error) => entry.reason = reason(error)?,
            }
        }
        memberships_below.push(entry);
    }
    if recursive {
        removal::delete_moves(&change, subject, organisation).await?;
    }
    // An invitation or a join link of another organisation below would bring the leaver back.
    if was_no_member
        && (memberships_below.iter().any(|it| it.is_removed)
            || !is_leaving
                && ends_awaited(call, &change, &rights, (subject, organisation), &offered).await?)
    {
        endings::exclude(&change, (subject, organisation)).await?;
    }
    let other_organisations = match call.acts_only_in.is_some() {
        true => Vec::new(),
        false => other_organisations(call, &change, subject, organisation).await?,
    };
    let answer = RemoveMembershipResponse {
        memberships_below,
        has_more,
        other_organisations,
        was_no_member,
    };
    change.commit(answer).await
}

/// Returns true if something waits for a person who is no member, and the caller may end it.
async fn ends_awaited(
    call: &Call,
    change: &Change<'_>,
    rights: &Rights,
    member: MemberKey,
    offered: &Offered,
) -> Result<bool, DbErr> {
    if let Some(offer) = offered.pending(change.now) {
        if !rights.allow(Permission::InvitationsRevoke)
            || call.require_no_other_application(offer.application_id).is_err()
        {
            return Ok(false);
        }
        onboarding::note_revocation(change, offer, call.subject).await?;
    }
    // A removal waits after each successful call, whose repetition must change nothing.
    let awaited = waiting::read(change, Scope::At(member), Some(1), change.now).await?;
    Ok(awaited.iter().any(|right| right.place != Place::Removal))
}

/// Returns a subject's organisations in the same root but outside a subtree, if the caller may see their members.
async fn other_organisations(
    call: &Call,
    change: &Change<'_>,
    subject: Uuid,
    subtree: Uuid,
) -> Result<Vec<OrganisationName>, DbErr> {
    use organisation::Column::{ArchivedBy, Id, RootId, SearchName};
    let theirs = membership::Entity::find()
        .select_only()
        .column(Column::OrganisationId)
        .filter(Column::SubjectId.eq(subject));
    let root = organisation::Entity::find_by_id(subtree).select_only().column(RootId);
    let found = organisation::Entity::find()
        .filter(Id.in_subquery(theirs.into_query()))
        .filter(RootId.in_subquery(root.into_query()))
        .filter(Id.not_in_subquery(ancestor::subtree(subtree)))
        .filter(ArchivedBy.is_null())
        .filter(reach::row(change, call.subject, Permission::OrganisationsRead, change.now))
        .filter(reach::row(change, call.subject, Permission::MembersRead, change.now))
        .order_by_asc(SearchName)
        .limit(MAX_MEMBERSHIPS_BELOW as u64);
    let found = found.all(change.connection()).await?.into_iter();
    Ok(found
        .map(|it| OrganisationName { id: it.id.to_string(), display_name: it.display_name })
        .collect())
}

/// Returns the organisations below one in which a subject is a member: one more than the limit, if there are more.
async fn organisations_below(
    change: &Change<'_>,
    subject: Uuid,
    organisation: Uuid,
) -> Result<Vec<Uuid>, DbErr> {
    membership::Entity::find()
        .select_only()
        .column(Column::OrganisationId)
        .filter(Column::SubjectId.eq(subject))
        .filter(Column::OrganisationId.ne(organisation))
        .filter(Column::OrganisationId.in_subquery(ancestor::subtree(organisation)))
        .order_by_asc(Column::OrganisationId)
        .limit(MAX_MEMBERSHIPS_BELOW as u64 + 1)
        .into_tuple()
        .all(change.connection())
        .await
}

/// Locks roles, invitations and memberships, in the [lock order](crate::shared_rules::consequences).
async fn lock(
    change: &Change<'_>,
    subject: Uuid,
    organisation: Uuid,
    below: &[Uuid],
) -> Result<Offered, DbErr> {
    // Below the platform, each root has its own roles.
    for place in below.iter().filter(|_| organisation == organisation::PLATFORM) {
        organisation::lock_roles(change, *place, false).await?;
    }
    let offered = settlement::lock_offered_below(change, subject, organisation).await?;
    if !below.is_empty() {
        let mut places = [below, &[organisation]].concat();
        places.sort_unstable();
        for place in places {
            membership::lock_membership(change, subject, place).await?;
        }
    }
    Ok(offered)
}

/// Returns the reason of a refusal. Any other error ends the call.
fn reason(error: Error) -> Result<String, Error> {
    error.reason().map(|it| it.to_string()).ok_or(error)
}
