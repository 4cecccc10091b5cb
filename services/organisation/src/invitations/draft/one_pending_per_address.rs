//! An address has at most one pending invitation in each organisation, and gets none for what it already has.
//!
//! Between concurrent calls, a unique index decides when the invitation is stored.

use db::DbErr;
use kernel::Uuid;

use super::Draft;
use crate::{
    Organisations,
    entity::{
        application_access::{self, HeldAccess},
        invitation::{self, PendingInvitation},
        membership, person,
    },
    error::Error,
};

impl Draft {
    /// Checks for each draft if the invitee already has what it offers, or is already invited.
    ///
    /// Uses only this service's database and writes nothing. It does not know accounts that have never
    /// appeared in this service.
    pub(crate) async fn check_existing(
        service: &Organisations,
        all: &[Self],
    ) -> Result<Vec<Result<(), Error>>, DbErr> {
        let database = service.database.read();
        let now = service.clock.now();
        let recipients: Vec<_> =
            all.iter().map(|it| (it.organisation, it.email.as_str())).collect();
        let pending = invitation::find_all_pending(database, &recipients, now).await?;
        let emails: Vec<_> = all.iter().map(|it| it.email.as_str()).collect();
        let known = person::of_emails(database, &emails).await?;
        let who = |it: &Self| Some((known.get(it.email.as_str())?.user_id, it.organisation));
        let pairs: Vec<_> = all.iter().filter_map(who).collect();
        let held = membership::roles_not_ended(database, &pairs, now).await?;
        let invitee_access = all.iter().filter_map(|it| it.access_of(who(it)?.0));
        let access =
            application_access::held(database, &invitee_access.collect::<Vec<_>>()).await?;
        let check = |it: &Self| {
            if let Some(pending) = pending.get(&it.unique_key()) {
                return Err(Error::InvitationPending(pending.clone()));
            }
            let person = known.get(it.email.as_str()).filter(|it| !it.is_email_unverified);
            let Some(person) = person else { return Ok(()) };
            if it.is_access_held(person.user_id, &access)
                && it.roles.are_among(held.get(&(person.user_id, it.organisation)))
            {
                return Err(Error::AlreadyMember { user: None });
            }
            if it.refuses_accounts { Err(Error::AccountExists) } else { Ok(()) }
        };
        Ok(all.iter().map(check).collect())
    }

    /// Returns the key of the invitee's access to the application that the request names. The default does not count.
    pub(crate) fn access_of(&self, invitee: Uuid) -> Option<application_access::AccessKey> {
        let named = self.offer.application.filter(|_| !self.has_default_application);
        named.map(|application| (invitee, self.organisation, application))
    }

    /// Returns true if the invitee already has all that the draft offers in an application.
    pub(crate) fn is_access_held(&self, invitee: Uuid, held: &HeldAccess) -> bool {
        self.access_of(invitee)
            .is_none_or(|place| application_access::includes(held, place, &self.application_roles))
    }

    /// Returns organisation and address. Only one invitation with this pair can be pending.
    pub(crate) fn unique_key(&self) -> (Uuid, String) {
        (self.organisation, self.email.to_string())
    }

    /// Returns what a later invitation of the same address is compared with.
    pub(crate) fn pending(&self) -> PendingInvitation {
        let roles = self.roles.to_string();
        let application = self.offer.application;
        let application_roles = self.application_roles.to_string();
        PendingInvitation { id: Uuid::nil(), roles, application, application_roles }
    }
}
