use kernel::Uuid;

use crate::entity::scim_user::{address_of, exact_hash};

/// A person as their directory describes them.
#[derive(Clone)]
pub(crate) struct Claimant {
    pub directory: Uuid,
    /// The subject, or the `externalId`.
    pub id: String,
    /// The SCIM `userName`. `None` for an SSO sign-in.
    pub user_name: Option<String>,
    pub name: String,
    /// The address for which the directory vouches. May be empty.
    pub email: String,
    /// False if SCIM has deactivated the person.
    pub is_active: bool,
}

impl Claimant {
    pub(crate) fn of_record(directory: Uuid, domains: &[String], record: &scim::User) -> Self {
        Self {
            directory,
            id: record.external_id.clone().unwrap_or_default(),
            user_name: Some(record.user_name.clone()),
            name: record.name().unwrap_or_else(|| record.user_name.clone()),
            email: address_of(record, domains).map(String::from).unwrap_or_default(),
            is_active: record.active,
        }
    }

    pub(crate) fn of_sign_in(directory: Uuid, subject: &str, name: &str, email: &str) -> Self {
        Self {
            directory,
            id: subject.to_owned(),
            user_name: None,
            name: name.to_owned(),
            email: email.to_owned(),
            is_active: true,
        }
    }

    pub(crate) fn is_sso(&self) -> bool {
        self.user_name.is_none()
    }

    /// Returns the hash by which the next attempt of the same person is recognised.
    pub(crate) fn hash(&self) -> Vec<u8> {
        let id = &self.id;
        match &self.user_name {
            Some(name) => exact_hash(&format!("scim {} {id} {}", id.len(), name.to_lowercase())),
            None => exact_hash(&format!("sso {id}")),
        }
    }
}
