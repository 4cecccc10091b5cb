use std::collections::{HashMap, HashSet};

use api::organisation::v1::{FindUnusedUsersRequest, FindUnusedUsersResponse, UnusedUser};
use kernel::{Duration, Fields, Malformed, Time, Uuid, parse_id};
use sea_orm::{ExprTrait as _, QueryOrder as _, QuerySelect as _, entity::prelude::*};

use crate::{
    Organisations,
    entity::{
        application_access,
        invitation::{self, DeliveryState, State},
        membership, membership_role, organisation, orphaned_account, queued_mail, root_deletion,
    },
    error::Error,
    foundation::call::Call,
};

/// Internal: users in one check for unused accounts.
const MAX_USERS: usize = 500;
/// Internal: time that an unused account waits for the email about its expired invitation. Afterwards, the person
/// counts as not informed.
const EXPIRY_EMAIL_TIMEOUT: Duration = Duration::days(7);

/// Returns those of the given users who have no membership, no access to an application and no pending
/// invitation.
///
/// The identity service removes the accounts of such users if they have never enrolled. A membership that has
/// ended does not count. An invitation counts until the email about its end is sent or given up, because the email
/// needs the account.
pub(crate) async fn find_unused(
    service: &Organisations,
    call: &Call,
    request: FindUnusedUsersRequest,
) -> Result<FindUnusedUsersResponse, Error> {
    let FindUnusedUsersRequest { user_ids, counts_only_direct_rights } = request;
    let mut fields = Fields::default();
    if user_ids.len() > MAX_USERS {
        fields.reject("user_ids", Malformed("at most 500 users"));
        return Err(Error::Invalid(fields));
    }
    let read =
        |(index, id): (usize, &String)| fields.read(format!("user_ids[{index}]"), parse_id(id));
    let read: Vec<_> = user_ids.iter().enumerate().map(read).collect();
    let Some(wanted) = read.into_iter().collect::<Option<Vec<Uuid>>>() else {
        return Err(Error::Invalid(fields));
    };
    call.require_scope("users.dispose").map_err(Error::ScopeMissing)?;

    let (database, now) = (service.database.read(), service.clock.now());
    if counts_only_direct_rights {
        return Ok(find_without_direct_rights(database, &wanted).await?);
    }
    let ids = || wanted.iter().copied();
    let members = membership::Entity::find()
        .select_only()
        .column(membership::Column::SubjectId)
        .filter(membership::Column::SubjectId.is_in(ids()))
        .filter(membership::Column::ExpiresAt.is_null().or(membership::Column::ExpiresAt.gt(now)));
    let mut used: HashSet<Uuid> = members.into_tuple().all(database).await?.into_iter().collect();
    let access = application_access::Entity::find()
        .select_only()
        .column(application_access::Column::SubjectId)
        .filter(application_access::Column::SubjectId.is_in(ids()));
    used.extend(access.into_tuple::<Uuid>().all(database).await?);
    let pending = invitation::Entity::find()
        .select_only()
        .column(invitation::Column::InviteeId)
        .filter(invitation::Column::InviteeId.is_in(ids()))
        // Some of these have expired, but the timer has not marked them yet.
        .filter(invitation::Column::State.eq(State::Pending));
    used.extend(pending.into_tuple::<Uuid>().all(database).await?);
    let unused = || wanted.iter().copied().filter(|id| !used.contains(id));
    // The last invitation of a user comes last.
    let invitations = invitation::Entity::find()
        .filter(invitation::Column::InviteeId.is_in(unused()))
        .order_by_asc(invitation::Column::UpdatedAt);
    let invitations = invitations.all(database).await?.into_iter();
    let last: HashMap<_, _> = invitations.map(|it| (it.invitee_id, it)).collect();

    let organisations: Vec<_> = last.values().map(|it| it.organisation_id).collect();
    let names = organisation::names(database, &organisations).await?;
    let of_invitation = queued_mail::Column::InvitationId;
    let queued = queued_mail::Entity::find().select_only().column(of_invitation);
    let queued = queued.filter(of_invitation.is_in(last.values().map(|it| it.id)));
    let queued: Vec<Uuid> = queued.into_tuple().all(database).await?;
    let erasing = root_deletion::find_erasing(database, organisations).await?;
    // A running deletion has stored its invitees, and may have deleted their invitations.
    let orphans = orphaned_account::Entity::find()
        .select_only()
        .column(orphaned_account::Column::UserId)
        .filter(orphaned_account::Column::UserId.is_in(unused()));
    let orphans: Vec<Uuid> = orphans.into_tuple().all(database).await?;
    let users = unused().filter_map(|id| {
        let mut user = UnusedUser { user_id: id.to_string(), ..UnusedUser::default() };
        if let Some(invitation) = last.get(&id) {
            let at = invitation.organisation_id;
            user.organisation_id = at.to_string();
            user.organisation_display_name = names.get(&at).cloned().unwrap_or_default();
            user.informed_at = match invitation.state {
                // Anybody may have typed the address into the link, so it gets no second email.
                _ if invitation.join_link_id.is_some() => {
                    Some(api::timestamp(invitation.updated_at))
                }
                State::Expired => match mail_settled_at(invitation) {
                    None if queued.contains(&invitation.id) => return None,
                    None if now < invitation.updated_at + EXPIRY_EMAIL_TIMEOUT => return None,
                    settled_at => settled_at.map(api::timestamp),
                },
                State::Declined => Some(api::timestamp(invitation.updated_at)),
                State::Pending | State::Accepted | State::Revoked => None,
            };
        }
        // The deletion of a root will remove the account. A person who counts as informed gets no email meanwhile.
        let is_erasing = last.get(&id).is_some_and(|it| erasing.contains(&it.organisation_id));
        if is_erasing || orphans.contains(&id) {
            user.informed_at.get_or_insert(api::timestamp(now));
        }
        Some(user)
    });
    Ok(FindUnusedUsersResponse { users: users.collect() })
}

async fn find_without_direct_rights(
    connection: &db::Connection,
    users: &[Uuid],
) -> Result<FindUnusedUsersResponse, DbErr> {
    use application_access::Column as Access;
    use membership_role::Column as HeldRole;
    let roles = db::by_keys::<membership_role::Entity, _>(
        connection,
        &[HeldRole::SubjectId],
        users.to_vec(),
    );
    let roles = roles.filter(HeldRole::IsFromGroup.eq(false)).all(connection).await?;
    let access = db::by_keys::<application_access::Entity, _>(
        connection,
        &[Access::SubjectId],
        users.to_vec(),
    );
    let access = access.filter(Access::IsFromGroup.eq(false)).all(connection).await?;
    let holders =
        roles.iter().map(|row| row.subject_id).chain(access.iter().map(|row| row.subject_id));
    let holders = HashSet::<Uuid>::from_iter(holders);
    let others = users.iter().filter(|id| !holders.contains(id));
    let users = others.map(|id| UnusedUser { user_id: id.to_string(), ..UnusedUser::default() });
    Ok(FindUnusedUsersResponse { users: users.collect() })
}

/// Returns the time at which the email that an invitation has expired was sent or given up.
fn mail_settled_at(expired: &invitation::Model) -> Option<Time> {
    let is_settled = expired.delivery_state.is_some_and(|it| it != DeliveryState::Queued);
    // An earlier change belongs to an earlier email.
    expired.delivery_changed_at.filter(|at| is_settled && *at >= expired.updated_at)
}
