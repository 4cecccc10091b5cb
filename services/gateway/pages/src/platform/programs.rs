//! The scopes of service accounts, in words.

use gateway_web::language::find_message;

/// Says what a scope allows. The words continue a sentence.
pub(super) fn scope_in_words(scope: &str) -> String {
    let id = format!("scope-{}", scope.replace(['.', '_'], "-"));
    find_message(&id).unwrap_or_else(|| scope.to_owned())
}
