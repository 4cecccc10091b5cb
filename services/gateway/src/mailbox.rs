//! The mailbox of the embedded mode: emails stay in a folder on this machine, where people and tests can read
//! them.
//!
//! Outside production, everybody who can reach the port can read it. In production only operators of the
//! platform can.

mod find;
mod guard;
mod list;
mod read;
mod show;

use std::sync::Arc;

use axum::middleware;
use kernel::EmailAddress;
use mail::Mailbox;

use crate::{
    api::openapi::Routes,
    http::{clients::Gateway, routing::get},
};

/// Builds the routes of the mailbox.
///
/// `operators` is set only in production. The routes use it to check that the caller has the permission
/// `operations.manage`.
pub(crate) fn routes(mailbox: Mailbox, public_url: &str, operators: Option<Gateway>) -> Routes {
    let own: Arc<str> = public_url.into();
    let programs = Routes::new().add("mailbox", vec![find::endpoint()]);
    programs.map(|router| {
        let mut router =
            router.route("/mailbox", get(list::list)).route("/mailbox/{id}", get(show::show));
        if let Some(gateway) = operators {
            router = router
                .route_layer(middleware::from_fn_with_state(gateway, guard::require_operator));
        }
        router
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
