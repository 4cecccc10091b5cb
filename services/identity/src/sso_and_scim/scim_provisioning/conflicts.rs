//! The conflicts of a SCIM record.

use api::identity::v1::DirectoryConflictKind as Kind;
use db::Transaction;
use kernel::Clock;

use super::outcome::Refusal;
use crate::{
    domain::account_matching::{Address, Identifier, State, is_stable},
    entity::{
        directory_conflict::{Claimant, Model},
        scim_user::{exact_hash, external_id_hash, is_linked_to_other},
        user,
    },
    sso_and_scim::candidates::{Account, Candidates},
};

/// The detail of a refusal that has suspended an account.
pub(super) const SUSPENDED: &str = "An account that may belong to this inactive user is now suspended, \
    and only an administrator can resume it. The conflict is listed on the directory's page in Usher.";

/// Returns true if an active record may be another person's than the leaver who had it `before`.
///
/// Okta deletes nobody. It reactivates a leaver's user for a successor with the same `userName`, and may send the new
/// `externalId` only in its next request.
pub(super) fn is_successor(
    candidates: &Candidates,
    account: &user::Model,
    before: &scim::User,
) -> bool {
    let Claimant { directory, id, .. } = &candidates.claimant;
    let left_as = &account.leaver_external_id_hash;
    let was_reactivated = *left_as == external_id_hash(before)
        && before.external_id.as_deref().is_some_and(is_stable)
        && is_stable(id);
    let is_subject = account.directory_id == Some(*directory) && account.directory_subject == *id;
    account.provisioned_by == Some(*directory)
        && (account.has_cause(user::Cause::Directory) || was_reactivated)
        && left_as.as_ref().is_some_and(|it| *it != exact_hash(id))
        && !is_subject
        && !candidates.is_confirmed(account.id)
}

/// Returns true if a record gets the `externalId` of another person than the one whom its account is linked to.
pub(super) async fn changes_person(
    tx: &Transaction,
    candidates: &Candidates,
    account: &user::Model,
    before: &scim::User,
) -> Result<bool, Refusal> {
    let Claimant { directory, id, .. } = &candidates.claimant;
    Ok(before.external_id.as_ref() != Some(id)
        && !candidates.is_confirmed(account.id)
        && is_linked_to_other(tx, account, *directory, id).await?)
}

/// Returns the conflict of a user that exists. For a successor, it is about the user's own account.
pub(super) fn of_existing(
    clock: &Clock,
    candidates: &mut Candidates,
    account: &user::Model,
    is_successor: bool,
) -> Option<Box<Model>> {
    candidates.accounts.retain(|it| it.user.id != account.id);
    let (identifier, state) = match is_successor {
        true => (Identifier::Other, State::Leaver),
        false => (Identifier::Same, State::Ordinary),
    };
    let own = Account::new(account.clone(), identifier, Address::Main, state);
    candidates.accounts.insert(0, own);
    candidates.decide(clock).err()
}

/// Returns the refusal that lists a conflict.
pub(super) fn refusal(conflict: Box<Model>) -> Refusal {
    let detail = match conflict.kind() {
        Kind::Duplicate => "Another user has this email address or externalId.",
        Kind::Disputed => "An account has this email address, but it is disputed.",
        Kind::Unverified => {
            "An imported account has this email address, but has not confirmed it. \
            The platform owner can resolve the conflict on the directory's page in Usher."
        }
        _ => {
            "An account in Usher may belong to this user, or to somebody else. \
            The platform owner can resolve the conflict on the directory's page in Usher."
        }
    };
    let refusal = Refusal::because_of(conflict.account_id, scim::Error::uniqueness(detail));
    Refusal { listed: Some(conflict), ..refusal }
}
