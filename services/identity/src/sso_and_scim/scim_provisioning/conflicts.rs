//! The conflicts of a SCIM record.

use api::identity::v1::DirectoryConflictKind as Kind;
use db::Transaction;
use kernel::{Clock, Uuid};
use sea_orm::{ColumnTrait as _, QueryFilter as _};

use super::outcome::Refusal;
use crate::{
    domain::{
        account_matching::{Address, Candidate, Doubt, Identifier, State},
        identifiers::{self, Identifiers},
    },
    entity::{
        directory_binding::is_returning,
        directory_conflict::{Claimant, Model},
        scim_user, user,
    },
    foundation::candidates::{Account, Candidates},
};

pub(super) const USER_NAME_TAKEN: scim::Error =
    scim::Error::uniqueness("Another user has this userName.");

/// Returns true if the active record of `claimant` may be another person's than that of the account, who had it `before`.
pub(super) fn is_successor(
    claimant: &Claimant,
    account: &user::Model,
    known: &Identifiers,
    before: &scim::User,
) -> bool {
    let sent = claimant.id.as_str();
    // A nickname passes on with its address, so then only the name can show that another person has it.
    if account.is_deactivated_by(claimant.directory)
        && known.stable_external_id().is_none()
        && account.has_other_name(&claimant.name)
    {
        return true;
    }
    if !account.is_deactivated_by(claimant.directory) || account.leaver_external_id_hash.is_none() {
        return known.compare_external_id(sent) == Identifier::Other;
    }
    // A provider may send the `externalId` only with its `POST`.
    if sent.is_empty() && before.external_id.is_none() && known.stable_external_id().is_some() {
        return false;
    }
    // For a leaver, even another nickname is a doubt.
    !is_returning(account, known, Some(sent)) && !known.has_subject(sent)
}

/// Returns true if a successor's record shows that the account's last reactivation may have been for them.
///
/// Okta deletes nobody. It reactivates a leaver's user for a successor with the same `userName`, and may send the new
/// `externalId` only in its next request.
pub(super) fn was_reactivated(account: &user::Model, known: &Identifiers) -> bool {
    known.stable_external_id().is_some_and(|bound| account.has_left_as(Some(&bound.value)))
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
    let candidate = Candidate {
        id: account.id,
        identifier,
        address: Address::Main,
        state,
        was_known_otherwise: false,
    };
    candidates.accounts.insert(0, Account { candidate, user: account.clone(), record: None });
    candidates.decide(clock).err()
}

/// Returns true if two records have equal `externalId`s, or none.
pub(super) fn has_same_external_id(one: &scim::User, other: &scim::User) -> bool {
    let canonical = |record: &scim::User| record.external_id.as_deref().map(identifiers::canonical);
    canonical(one) == canonical(other)
}

/// Returns the other user of the directory who has the wanted `userName`.
pub(super) async fn user_name_holder(
    tx: &Transaction,
    stored: &scim_user::Model,
    wanted: &scim::User,
) -> Result<Option<Uuid>, Refusal> {
    let hash = scim_user::caseless_hash(&wanted.user_name);
    if hash == stored.user_name_hash {
        return Ok(None);
    }
    let holder =
        scim_user::of(stored.directory_id).filter(scim_user::Column::UserNameHash.eq(hash));
    Ok(holder.one(&**tx).await?.map(|record| record.user_id))
}

/// Returns the refusal of a new user whose `userName` is taken.
///
/// Under another `externalId` they may be the holder's successor, just as if the provider had overwritten that user.
pub(super) fn of_user_name(clock: &Clock, claimant: &Claimant, holder: &Account) -> Refusal {
    let listed = (claimant.is_active && holder.candidate.identifier == Identifier::Other)
        .then(|| Box::new(claimant.conflict(clock, Doubt::Successor, &holder.user, None)));
    Refusal { listed, ..Refusal::because_of(holder.user.id, USER_NAME_TAKEN) }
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
