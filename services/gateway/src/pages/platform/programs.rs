//! The rights of programs, in words.

use crate::web::language::find_message;

/// The scopes that an account can get.
pub(super) const SCOPES: [&str; 16] = [
    "users.read",
    "users.invite",
    "permissions.check",
    "templates.read",
    "templates.update",
    "deliveries.read",
    "deliveries.resend",
    "deliveries.write",
    "invitations.mail",
    "access_requests.mail",
    "members.mail",
    "accounts.mail",
    "bounces.report",
    "sessions.forward",
    "verifications.create",
    "operations.manage",
];

/// Says what a scope allows. The words continue a sentence.
pub(super) fn scope_in_words(scope: &str) -> String {
    let id = format!("scope-{}", scope.replace(['.', '_'], "-"));
    find_message(&id).unwrap_or_else(|| scope.to_owned())
}
