//! SCIM reaches only accounts at the domains that its directory has claimed last, and never the platform owner.

use api::identity::v1::UserChange;
use kernel::EmailAddress;

use super::{
    account_updates::{Applied, Update},
    outcome::Refusal,
};
use crate::{
    entity::{directory_binding, domain_claim, scim_user, user},
    foundation::{email_addresses::is_placeholder, links::revocation},
};

/// Returns the address for the account of a record, or the refusal of a record without one.
pub(super) fn address_of(record: &scim::User, domains: &[String]) -> Result<EmailAddress, Refusal> {
    let found = scim_user::address_of(record, domains);
    let detail = "Neither an email nor the userName is a valid address at one of the domains.";
    Ok(found.ok_or(scim::Error::invalid_value(detail))?)
}

pub(super) fn refuse_owner(account: &user::Model) -> Result<(), Refusal> {
    if account.is_platform_owner {
        let error = scim::Error::new(403, "SCIM cannot provision the platform owner.");
        return Err(Refusal::because_of(account.id, error));
    }
    Ok(())
}

impl Update<'_> {
    /// Returns true if the record applies to an account.
    ///
    /// At a domain that it has dropped, a directory only deactivates its people, or moves linked ones to its domains.
    pub(super) async fn reaches(&self, account: &user::Model) -> Result<bool, Refusal> {
        // An account that is still unused has just been created for the record, perhaps with a placeholder address.
        if account.is_at(self.domains) || account.status == user::Status::Invited {
            return Ok(true);
        }
        let directory = self.call.directory;
        let is_linked = account.subject_at(directory).is_some();
        let applies = match self.after.active {
            true => is_linked && scim_user::address_of(self.after, self.domains).is_some(),
            false => is_linked || account.provisioned_by == Some(directory),
        };
        Ok((applies || is_placeholder(&account.email))
            && domain_claim::may_act(self.tx, directory, account).await?)
    }

    /// Ends the provisioning of an account that has left the domains, and with it the roles that groups gave.
    ///
    /// The person has either gone with the domain, or left. Only the domain's new directory knows which, so from now on
    /// they get in only through that.
    pub(super) async fn release(&self, account: &mut user::Model) -> Result<Applied, Refusal> {
        if self.after.active {
            let detail = "The account's email address is no longer at the directory's domains. \
                Stop provisioning this user, or have the platform owner add its domain again.";
            return Err(scim::Error::new(403, detail).into());
        }
        // A leaver stays this directory's. Otherwise only an administrator could lift the deactivation, and not the
        // directory that has the domain now.
        let mut ended = Vec::new();
        if account.provisioned_by == Some(self.call.directory) && !account.is_leaver() {
            if account.has_own_way_in() {
                self.close(account).await?;
                let identity = self.call.identity;
                revocation::end_all(self.tx, account.id, identity.clock.now()).await?;
                ended = identity.end_sessions(self.tx, account.id, None).await?;
            }
            directory_binding::release(self.tx, account).await?;
            self.save(account, UserChange::Updated, "provisioned_by_id").await?;
        }
        let detail = "The account has left the directory's domains, so it is not suspended. \
            Its group roles end, and it signs in only with SSO.";
        Ok(Applied { ended, detail })
    }
}
