//! Ready-made programs sign people in, and learn what they need. The tests stand where such a program stands.

mod access_tokens;
mod assistants;
mod claims;
mod client_credentials;
mod costs;
mod device_grant;
mod inherited_roles;
mod invitee;
mod just_joined;
mod lost_access;
pub mod many_apis;
mod organisation_menu;
mod own_access;
mod prompts;
mod refused_grants;
pub mod scene;
mod setup;
mod sign_out;
mod strength;
mod team;
