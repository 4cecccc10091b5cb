//! The REST endpoints, and their OpenAPI document.

mod access_requests;
mod answer;
mod applications;
mod audit;
mod invitation_imports;
mod invitations;
mod keys;
mod mail_sender;
mod mail_templates;
mod me;
mod members;
pub(crate) mod openapi;
mod organisations;
mod permissions;
mod roles;
mod service_accounts;
mod sessions;
mod users;

use crate::http::clients::Gateway;
use openapi::Routes;

pub(crate) fn routes() -> Routes<Gateway> {
    Routes::new()
        .merge(sessions::routes())
        .merge(me::routes())
        .merge(users::routes())
        .merge(service_accounts::routes())
        .merge(organisations::routes())
        .merge(members::routes())
        .merge(roles::routes())
        .merge(permissions::routes())
        .merge(invitations::routes())
        .merge(invitation_imports::routes())
        .merge(access_requests::routes())
        .merge(applications::routes())
        .merge(audit::routes())
        .merge(mail_templates::routes())
        .merge(mail_sender::routes())
        .merge(keys::routes())
}
