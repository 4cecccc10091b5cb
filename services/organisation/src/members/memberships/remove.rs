use api::organisation::v1::{
    LeaveRootRequest, LeaveRootResponse, MembershipBelow, OrganisationName,
    RemoveMembershipRequest, RemoveMembershipResponse,
};
use kernel::{AuditAction, Fields, parse_id};
use sea_orm::{QueryOrder as _, QuerySelect as _, QueryTrait as _, entity::prelude::*};

use super::{departure::end, parse_own_or_other_key};
use crate::{
    Organisations,
    directory_groups::groups::ownerless_root_alert::check_owner,
    domain::{
        permission::Permission,
        rights::{Denied, Rights},
    },
    entity::{
        access_request, ancestor, directory, invitation,
        invitation::InviterKind,
        membership::{self, Column},
        onboarding, organisation, reach, removal,
    },
    error::Error,
    foundation::{
        call::Call,
        change::Change,
        grants::{Member, MemberKey, last_owner::is_last_owner, withdrawal},
    },
    shared_rules::consequences::{
        self, Cause, endings,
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
/// With `recursive`, the removal is about the whole subtree, and the person need not be a member. The memberships below
/// end too, except those whose own removal would be refused. Earlier moves there, and removals by others, can then
/// no longer be undone.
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
    let pending = match recursive {
        true => Pending::read(&change, (subject, organisation)).await?,
        false => Pending::default(),
    };
    let was_no_member = !end(call, &change, &rights, subject, organisation, None).await?;
    let mut names = organisation::names(&change, &below).await?;
    let mut memberships_below = Vec::new();
    for place in below {
        let there = service.rights(call, &change, place).await?;
        let mut entry = MembershipBelow::default();
        let as_reader = there.clone().for_action(AuditAction::OrganisationsGet);
        if is_leaving || as_reader.allow(Permission::OrganisationsRead) {
            entry.organisation_id = place.to_string();
            entry.organisation_display_name = names.remove(&place).unwrap_or_default();
        }
        if recursive {
            match end(call, &change, &there, subject, place, None).await {
                Ok(_) => entry.is_removed = true,
                Err(error) => entry.reason = reason(error)?,
            }
        }
        memberships_below.push(entry);
    }
    let key = (subject, organisation);
    let is_removed = if !was_no_member || memberships_below.iter().any(|below| below.is_removed) {
        true
    } else if is_leaving || recursive && !memberships_below.is_empty() {
        // If every membership was refused, nothing else changes either.
        false
    } else if recursive {
        if !pending.invitations.is_empty() {
            rights.require(Permission::InvitationsRevoke)?;
        }
        // A tenant must not mark strangers.
        pending.requests > 0
            || invitations_below(key).exists(change.connection()).await?
            || endings::was_member_below(&change, key).await?
    } else {
        ends_awaited(call, &change, &rights, key, &offered).await?
    };
    // An invitation or a join link of another organisation below would bring the leaver back.
    if was_no_member && is_removed {
        endings::exclude(&change, key).await?;
    }
    if recursive && is_removed {
        removal::delete_moves(&change, subject, organisation).await?;
        // The caller's own removals stay undoable, because this call may repeat or continue them.
        let by_others = removal::Entity::delete_many()
            .filter(removal::Column::SubjectId.eq(subject))
            .filter(removal::Column::RemovedBy.ne(call.subject))
            .filter(ancestor::is_within(removal::Column::OrganisationId, organisation));
        by_others.exec(change.connection()).await?;
    }
    let ended = if is_removed { pending } else { Pending::default() };
    for offer in ended.invitations.iter().filter(|_| !is_leaving) {
        onboarding::note_revocation(&change, offer, call.subject).await?;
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
        revoked_invitation_count: i32::try_from(ended.invitations.len()).unwrap_or(i32::MAX),
        withdrawn_request_count: i32::try_from(ended.requests).unwrap_or(i32::MAX),
    };
    change.commit(answer).await
}

/// Lets a person leave a root and all below it, who refuses its SSO and so has no session. Needs the scope `clients.read`.
pub(crate) async fn leave_root(
    service: &Organisations,
    call: &Call,
    request: LeaveRootRequest,
) -> Result<LeaveRootResponse, Error> {
    let LeaveRootRequest { root_id, user_id } = request;
    let root = Fields::only("root_id", parse_id(&root_id))?;
    let user = Fields::only("user_id", parse_id(&user_id))?;
    call.require_scope("clients.read").map_err(Error::ScopeMissing)?;
    let now = service.clock.now();
    let person =
        Call::of_inviter(service.database.read(), user, InviterKind::Person, call.action, now);
    // This service knows only people who have been members, so an unknown person has nothing to leave.
    let Some(person) = person.await? else { return Ok(LeaveRootResponse {}) };
    suspend_last_owner(service, root, user).await?;
    let request =
        RemoveMembershipRequest { organisation_id: root_id, recursive: true, ..Default::default() };
    let left = Box::pin(remove(service, &person, request)).await?;
    if left.has_more || left.memberships_below.iter().any(|below| !below.is_removed) {
        return Err(Error::EtagMismatch);
    }
    Ok(LeaveRootResponse {})
}

/// A last owner cannot leave, so a root could lock anybody out by making them that. A suspended owner can leave.
///
/// Staff are told that the root has no owner, as after a deactivation by SCIM.
async fn suspend_last_owner(service: &Organisations, root: Uuid, user: Uuid) -> Result<(), Error> {
    let mut change = service.begin_as_usher(AuditAction::MembersSuspend).await?;
    let directory = directory::of_root(root).one(change.connection()).await?;
    let member = Member::lock(&change, user, root).await?;
    let Some((directory, member)) = directory.zip(member) else { return Ok(()) };
    if is_last_owner(&change, &member, change.now).await? {
        change.act_as(directory.id, AuditAction::MembersSuspend);
        let difference = withdrawal::suspend(&change, member.row(), change.now).await?;
        consequences::apply(&change, difference, Cause::Suspension).await?;
        check_owner(&mut change, directory.id, root).await?;
    }
    Ok(change.commit_as_usher().await?)
}

/// A person's pending invitations, and the number of their pending access requests, in a subtree.
#[derive(Default)]
struct Pending {
    invitations: Vec<invitation::Model>,
    requests: u64,
}

impl Pending {
    async fn read(change: &Change<'_>, key @ (subject, top): MemberKey) -> Result<Self, DbErr> {
        let invitations =
            invitations_below(key).filter(invitation::Column::State.eq(invitation::State::Pending));
        let requests = access_request::Entity::find()
            .filter(access_request::Column::RequesterId.eq(subject))
            .filter(access_request::Column::State.eq(access_request::State::Pending))
            .filter(ancestor::is_within(access_request::Column::OrganisationId, top));
        Ok(Self {
            invitations: invitations.all(change.connection()).await?,
            requests: requests.count(change.connection()).await?,
        })
    }
}

fn invitations_below((subject, top): MemberKey) -> Select<invitation::Entity> {
    invitation::Entity::find()
        .filter(invitation::Column::InviteeId.eq(subject))
        .filter(ancestor::is_within(invitation::Column::OrganisationId, top))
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
