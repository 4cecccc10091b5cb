//! The gateway's pages for people. They all work without a script; only passkeys need one.
//!
//! Their templates and assets are in the gateway's folder. So are the tests that request a page, in `src/tests`.

mod access_request;
mod account;
mod answers;
mod challenge;
mod confirm_name;
mod confirm_role;
mod device;
mod directory;
mod directory_notices;
mod form_messages;
mod home;
mod invitation;
mod invite;
mod join_link;
mod keep_factors;
mod language_switch;
mod last_owner;
mod lists;
mod organisation;
mod organisations;
mod overlap;
mod own_invitations;
mod password;
mod person;
mod person_name;
mod platform;
mod qr_code;
mod registration;
mod requests;
mod rights;
mod role_origins;
mod search;
mod second_factor;
mod sign_in;
mod sign_ins;
mod sign_up;
mod social;
mod tabs;
mod unsubscribe;

use axum::Router;
use gateway_web::{console, http::clients::Gateway, theme};

// Templates call these as `crate::…`.
use gateway_web::{markup, translate, translate_count, translate_with};

/// Returns the routes of all pages.
pub fn routes() -> Router<Gateway> {
    Router::new()
        .merge(home::routes())
        .merge(own_invitations::routes())
        .merge(organisation::routes())
        .merge(organisations::routes())
        .merge(theme::routes())
        .merge(language_switch::routes())
        .merge(search::routes())
        .merge(sign_in::routes())
        .merge(sign_ins::routes())
        .merge(directory::routes())
        .merge(social::routes())
        .merge(sign_up::routes())
        .merge(second_factor::routes())
        .merge(keep_factors::routes())
        .merge(confirm_name::routes())
        .merge(confirm_role::routes())
        .merge(password::routes())
        .merge(account::routes())
        .merge(registration::routes())
        .merge(device::routes())
        .merge(invite::routes())
        .merge(invitation::routes())
        .merge(join_link::routes())
        .merge(access_request::routes())
        .merge(requests::routes())
        .merge(unsubscribe::routes())
        .merge(console(platform::routes()))
}
