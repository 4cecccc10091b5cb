//! Invitations: from their creation to their answer or their end. Their rate limits are in
//! [`crate::shared_rules::offers::invitation_rate_limits`].

pub(crate) mod correct_email;
pub(crate) mod create;
pub(crate) mod diagnosis;
pub(crate) mod draft;
pub(crate) mod edit;
pub(crate) mod expire;
pub(crate) mod get;
pub(crate) mod import;
pub(crate) mod invitation_imports;
pub(crate) mod invitee;
pub(crate) mod inviters_own;
pub(crate) mod join_links;
pub(crate) mod offer;
pub(crate) mod orphans;
pub(crate) mod revoke;
pub(crate) mod rows;
pub(crate) mod store;
pub(crate) mod take_over;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod update;

/// The invitee accepts or declines.
pub(crate) mod answers {
    pub(crate) mod accept;
    pub(crate) mod acceptance;
    pub(crate) mod approval_required;
    pub(crate) mod decline;
    pub(crate) mod decline_link;
    mod invitee_only;
    pub(super) mod redirect_url;
}

/// The contents of the emails, reminders, and emails that have not left.
pub(crate) mod emails {
    pub(crate) mod get_mail;
    pub(crate) mod reconcile;
    pub(crate) mod remind;
    pub(crate) mod unsent;
}

/// Reading a link, and replacing it by a new one.
pub(crate) mod links {
    pub(super) mod emailed_url;
    pub(crate) mod find_link;
    pub(crate) mod inspect_link;
    pub(crate) mod reissue_by_administrator;
    pub(crate) mod renew_by_invitee;
    pub(super) mod replace_old_link;
    pub(crate) mod resend_by_help_desk;
    mod superseded;
}

/// Lists and counts.
pub(crate) mod lists {
    pub(crate) mod count;
    pub(crate) mod count_orphaned;
    pub(crate) mod list;
    pub(crate) mod list_own;
}

use db::DbErr;
use kernel::{AuditDetail, Time, Uuid};
use sea_orm::{EntityTrait as _, QueryFilter as _, QuerySelect as _, Select, sea_query::LockType};

use self::offer::platform_callback;
use crate::{
    domain::{
        permission::{Permission, Permissions},
        rights::Rights,
    },
    entity::{invitation, onboarding},
    foundation::{
        audit::{rights::AccessKeys, write::Record},
        call::Call,
    },
};

/// Finds an invitation for its inviter or a caller with `invitations.read` at its organisation, and their rights there.
///
/// If the call is refused later, the audit log names this organisation.
pub(crate) async fn find_visible_to(
    connection: &db::Connection,
    id: Uuid,
    call: &Call,
    now: Time,
) -> Result<Option<(invitation::Model, Rights)>, DbErr> {
    visible(connection, invitation::Entity::find_by_id(id), call, now).await
}

/// Locks an invitation until the transaction ends, and finds it as [`find_visible_to`] does.
pub(crate) async fn lock_visible_to(
    tx: &db::Transaction,
    id: Uuid,
    call: &Call,
    now: Time,
) -> Result<Option<(invitation::Model, Rights)>, DbErr> {
    let locked = invitation::Entity::find_by_id(id).lock(LockType::NoKeyUpdate);
    visible(tx, locked, call, now).await
}

async fn visible(
    connection: &db::Connection,
    query: Select<invitation::Entity>,
    call: &Call,
    now: Time,
) -> Result<Option<(invitation::Model, Rights)>, DbErr> {
    let Some(found) = query.filter(call.sees_invitation()).one(connection).await? else {
        return Ok(None);
    };
    let mut rights = call.rights(connection, found.organisation_id, now).await?;
    if call.has_scope(onboarding::SCOPE) {
        rights.held.extend(Rights::of(of_onboarding(connection, call, &found).await?).held);
    }
    let may_read = rights.allow(Permission::InvitationsRead)
        || inviters_own::applies(call, &rights, found.inviter_id);
    Ok(may_read.then_some((found, rights)))
}

/// Returns the permissions that the account which has onboarded a root has for its first owner's invitation.
async fn of_onboarding(
    connection: &db::Connection,
    call: &Call,
    offer: &invitation::Model,
) -> Result<Permissions, DbErr> {
    use Permission::{InvitationsRead, InvitationsReissue, InvitationsRevoke, OrganisationsRead};
    let onboarded = onboarding::Entity::find_by_id(offer.organisation_id).one(connection).await?;
    if !onboarded.is_some_and(|it| it.account_id == call.subject && it.invitation_id == offer.id) {
        return Ok(Permissions::NONE);
    }
    let is_over =
        onboarding::first_owners(connection, std::slice::from_ref(offer)).await?.is_empty();
    Ok(match is_over {
        true => Permissions::of(&[OrganisationsRead, InvitationsRead]),
        false => Permissions::of(&[
            OrganisationsRead,
            InvitationsRead,
            InvitationsReissue,
            InvitationsRevoke,
        ]),
    })
}

/// Adds the roles and the dates that an invitation offers, and its join link, to its record in the audit log.
pub(crate) fn with_offer(record: Record, offer: &invitation::Model) -> Record {
    with_changes(record, offer, offer)
}

/// Adds the offer of a changed invitation to its record, with all that the change has added and removed.
pub(crate) fn with_changes(
    record: Record,
    before: &invitation::Model,
    after: &invitation::Model,
) -> Record {
    let named = Some(after.application_roles.clone()).filter(|keys| !keys.is_empty());
    let access = offered_access(after);
    record
        .detail(AuditDetail::Roles(after.roles.clone()))
        .details(after.join_link_id.map(AuditDetail::JoinLink))
        .details(named.map(AuditDetail::ApplicationRoles))
        .details(access.iter().map(|(id, keys)| AuditDetail::Access(*id, keys.clone())))
        .role_changes(&before.roles, &after.roles)
        .access_changes(&offered_access(before), &access)
        .date_changes(before.validity(), after.validity())
}

fn offered_access(offer: &invitation::Model) -> AccessKeys {
    let keys = offer.offered_application_roles();
    let application = offer.application_id.filter(|_| !keys.is_empty());
    application.map(|id| (id, keys.to_owned())).into_iter().collect()
}
