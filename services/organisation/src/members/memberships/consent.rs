//! Decides if a person can become a member without being asked.

use kernel::{Duration, Time, Uuid, parse_id};
use sea_orm::{ExprTrait as _, QuerySelect as _, QueryTrait as _, entity::prelude::*};

use super::accounts::Account;
use crate::{
    domain::{invitation_policy::InvitationPolicy, permission::Permission, rights::Rights},
    entity::{
        application, directory, membership,
        organisation::{self, PLATFORM},
        reach, sign_in_policy,
    },
    error::Error,
    foundation::{call::Call, facts},
};

/// Time for which self-registration counts as consent to a membership.
const SIGN_UP_LIFETIME: Duration = Duration::days(30);

/// A call that adds a person to an organisation without an invitation.
pub(super) struct Addition<'a> {
    pub call: &'a Call,
    /// The caller's rights at the organisation.
    pub rights: &'a Rights,
    pub subject: Uuid,
    pub organisation: Uuid,
    pub now: Time,
}

/// The conditions under which a person can be added.
pub(super) struct Terms {
    pub policy: InvitationPolicy,
    /// See [`membership::Model::lacks_consent`].
    pub lacks_consent: bool,
}

impl Addition<'_> {
    /// Requires that the person needs neither an invitation nor an approval. `account` is theirs, if it can sign in.
    ///
    /// Everybody belongs to the platform. Elsewhere, the person must have signed up, or belong to the same root. A
    /// caller who manages none of the person's organisations cannot tighten their sign-in.
    pub(super) async fn require_no_invitation(
        &self,
        connection: &db::Connection,
        account: Option<&Account>,
    ) -> Result<Terms, Error> {
        let Self { subject, organisation, now, .. } = *self;
        let policy = organisation::invitation_policy(connection, organisation).await?;
        if organisation == PLATFORM {
            return Ok(Terms { policy, lacks_consent: false });
        }
        require_no_approval(&policy)?;
        if let Some(account) = account
            && self.has_signed_up(connection, account).await?
        {
            return Ok(Terms { policy, lacks_consent: false });
        }
        if !membership::belongs_to_tree_of(connection, subject, organisation, now).await? {
            return Err(Error::InvitationRequired);
        }
        let lacks_consent = !self.is_by_manager(connection).await?;
        if lacks_consent {
            let present = sign_in_policy::of_person(connection, subject, now).await?.policy();
            if sign_in_policy::at(connection, organisation).await?.demands_more_than(present) {
                return Err(Error::InvitationRequired);
            }
        }
        Ok(Terms { policy, lacks_consent })
    }

    /// Returns true if the caller has `members.create` at one of the person's organisations.
    ///
    /// Memberships without consent do not count. Otherwise a second addition would give a stranger what the first
    /// did not.
    async fn is_by_manager(&self, connection: &db::Connection) -> Result<bool, DbErr> {
        use membership::Column;
        if self.call.acts_only_in.is_some() {
            return Ok(false);
        }
        let theirs = membership::Entity::find()
            .select_only()
            .column(Column::OrganisationId)
            .filter(Column::SubjectId.eq(self.subject))
            .filter(Column::LacksConsent.eq(false))
            .filter(Column::ExpiresAt.is_null().or(Column::ExpiresAt.gt(self.now)));
        let managed = organisation::Entity::find()
            .filter(organisation::Column::Id.in_subquery(theirs.into_query()))
            .filter(reach::row(connection, self.call.subject, Permission::MembersCreate, self.now));
        Ok(managed.one(connection).await?.is_some())
    }

    /// Returns true if the person's sign-up counts as their consent.
    ///
    /// The organisation must be able to use the application of the sign-up. The caller must be a service account that
    /// may add members where this application runs. The consent ends after 30 days, when the registration closes, and
    /// when the person leaves. It does not count if another root manages the account: an invitation's page says that.
    async fn has_signed_up(
        &self,
        connection: &db::Connection,
        account: &Account,
    ) -> Result<bool, DbErr> {
        let is_service_account = !self.call.is_person() && self.call.acts_only_in.is_none();
        let sign_up = account.sign_up.as_ref().filter(|_| is_service_account);
        let Some(id) = sign_up.and_then(|it| parse_id(&it.application_id).ok()) else {
            return Ok(false);
        };
        let Some(at) = account.signed_up_at().filter(|at| self.now < *at + SIGN_UP_LIFETIME) else {
            return Ok(false);
        };
        let Some(usable) = application::find_usable(connection, id, self.organisation).await?
        else {
            return Ok(false);
        };
        for id in &account.directories {
            if let Some(manager) = directory::root_of(connection, *id).await?
                && manager != organisation::root(connection, self.organisation).await?
            {
                return Ok(false);
            }
        }
        Ok(self.rights.allow_from(usable.distance, Permission::MembersCreate)
            && usable.application.has_registration_since(at)
            && !facts::has_left(connection, self.subject, usable.application.organisation_id)
                .await?)
    }
}

/// Refuses to add a person to an organisation whose new members need an approval.
pub(super) fn require_no_approval(policy: &InvitationPolicy) -> Result<(), Error> {
    if policy.approval_required() { Err(Error::ApprovalRequired) } else { Ok(()) }
}
