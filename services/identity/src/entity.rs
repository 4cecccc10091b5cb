//! The tables of the service: users, sessions, tickets, directories, service accounts, and the keys of ID tokens.

pub(crate) mod client_id;
pub(crate) mod client_session;
pub(crate) mod device_login;
pub(crate) mod directory;
pub(crate) mod directory_conflict;
mod domains {
    pub(crate) mod directory_domain;
    pub(crate) mod domain_claim;
    pub(crate) mod domain_proof;
}
pub(crate) mod factor;
pub(crate) mod former_address;
pub(crate) mod former_user;
pub(crate) mod id_token_key;
pub(crate) mod import_key;
pub(crate) mod imported_person;
pub(crate) mod linked_identity;
pub(crate) mod profile;
pub(crate) mod remembered_browser;
pub(crate) mod resource_key;
pub(crate) mod restore;
pub(crate) mod scim_request;
pub(crate) mod scim_token;
pub(crate) mod scim_user;
pub(crate) mod service_account;
pub(crate) mod session;
pub(crate) mod sign_in;
pub(crate) mod social_provider;
pub(crate) mod ticket;
pub(crate) mod unlink_notice;
pub(crate) mod used_application;
pub(crate) mod user;

pub(crate) use self::{
    domains::{directory_domain, domain_claim, domain_proof},
    user::directory_binding,
};
