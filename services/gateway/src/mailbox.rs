//! The mailbox of the embedded mode: emails stay in a folder on this machine, where people and tests can read
//! them.
//!
//! The settings decide who can read it: see [`MailboxAccess`].

mod find;
mod guard;
mod list;
mod read;
mod show;

use axum::middleware;
use gateway_web::http::{clients::Gateway, routing::get};
use kernel::EmailAddress;
use mail::Mailbox;
use service::MailboxAccess;

use crate::api::openapi::Routes;

/// Builds the routes of the mailbox.
pub(crate) fn routes(mailbox: Mailbox, access: MailboxAccess, gateway: Gateway) -> Routes {
    let own = gateway.public_url.clone();
    let programs = Routes::new().add("mailbox", vec![find::endpoint()]);
    programs.map(|router| {
        router
            .route("/mailbox", get(list::list))
            .route("/mailbox/{id}", get(show::show))
            .route_layer(middleware::from_fn_with_state((access, gateway), guard::require_access))
            .route_layer(middleware::from_fn_with_state(own, guard::require_own_host))
            .with_state(mailbox)
    })
}

/// Emails that the development mailbox lists.
const MAX_LISTED_EMAILS: usize = 100;

/// Normalises the recipient in a query as email addresses are stored; `None` means all recipients.
fn recipient(to: String) -> Option<String> {
    match EmailAddress::parse(&to) {
        Ok(address) => Some(address.into()),
        Err(_) => Some(to).filter(|to| !to.is_empty()),
    }
}
