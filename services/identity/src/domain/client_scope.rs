use std::collections::BTreeSet;

use kernel::{MENU_SCOPE, parse_application_permission};

/// The scope of every sign-in with OpenID Connect. A sign-in for a listed API can do without it.
pub(crate) const OPENID: &str = "openid";

/// The scope that lets an application act for a person after they have signed out.
pub(crate) const OFFLINE: &str = "offline_access";

/// The scope with which an application uses Usher's API with the rights of a person, in one organisation.
pub(crate) const API: &str = "api";

/// The scope with which an application manages people with the rights of a person, in one organisation and below.
pub(crate) const MANAGE: &str = "api.manage";

/// Returns the scopes in a request that the application may ask for, each once.
///
/// All others are ignored (OpenID Connect Core 3.1.2.1).
pub(crate) fn select(wanted: &str, allowed: &[String]) -> String {
    join(with_implied(allowed).filter(|scope| has(wanted, scope)))
}

/// Returns the scopes other than [`MENU_SCOPE`].
pub(crate) fn without_menu(scopes: &str) -> String {
    join(scopes.split(' ').filter(|scope| *scope != MENU_SCOPE))
}

/// Returns the scopes other than [`OFFLINE`].
pub(crate) fn without_offline(scopes: &str) -> String {
    join(scopes.split(' ').filter(|scope| *scope != OFFLINE))
}

/// Returns true if one of the scopes opens Usher's API.
pub(crate) fn uses_api(scopes: &str) -> bool {
    has(scopes, API) || has(scopes, MANAGE)
}

/// Returns the scopes that do not open Usher's API.
pub(crate) fn without_api(scopes: &str) -> String {
    join(scopes.split(' ').filter(|scope| !uses_api(scope)))
}

/// Returns the scopes that are permissions of an API, sorted and each once.
pub(crate) fn permissions(scopes: &str) -> Vec<String> {
    let keys = BTreeSet::from_iter(scopes.split(' ').filter(|scope| is_permission(scope)));
    keys.into_iter().map(str::to_owned).collect()
}

/// Returns true if one of the scopes is a permission of an API.
pub(crate) fn has_permissions(scopes: &str) -> bool {
    scopes.split(' ').any(is_permission)
}

/// Returns the scopes that are not permissions of an API.
pub(crate) fn without_permissions(scopes: &str) -> String {
    join(scopes.split(' ').filter(|scope| !is_permission(scope)))
}

/// Returns the scopes with these permissions at their end.
pub(crate) fn with_permissions(scopes: &str, permissions: &[String]) -> String {
    join(scopes.split_whitespace().chain(permissions.iter().map(String::as_str)))
}

/// Returns the scopes of the access token for a refresh that leaves out [`MANAGE`] (RFC 6749, 6).
///
/// `None` if the token has all granted scopes. Other sign-ins always get those, as RFC 6749, 3.3 allows.
pub(crate) fn narrow(granted: &str, wanted: &str) -> Option<String> {
    let asks_for_less = has(granted, MANAGE) && !wanted.is_empty() && !has(wanted, MANAGE);
    let kept = granted.split(' ').filter(|scope| *scope == OPENID || has(wanted, scope));
    asks_for_less.then(|| without_api(&join(kept)))
}

/// Returns true if an application may still ask for all these scopes, apart from the permissions.
pub(crate) fn are_allowed(scopes: &str, allowed: &[String]) -> bool {
    let mut scopes = scopes.split_whitespace().filter(|scope| !is_permission(scope));
    scopes.all(|scope| with_implied(allowed).any(|allowed| allowed == scope))
}

/// Returns true if a parameter has this value. Spaces separate its values (RFC 6749, 3.3).
pub(crate) fn has(values: &str, value: &str) -> bool {
    values.split(' ').any(|it| it == value)
}

/// Returns all scopes that an application with these settings may ask for.
fn with_implied(allowed: &[String]) -> impl Iterator<Item = &str> {
    let menu = allowed.iter().any(|scope| scope == "organisations").then_some(MENU_SCOPE);
    std::iter::once(OPENID).chain(allowed.iter().map(String::as_str)).chain(menu)
}

fn is_permission(scope: &str) -> bool {
    scope != MANAGE && parse_application_permission(scope).is_ok()
}

fn join<'a>(scopes: impl Iterator<Item = &'a str>) -> String {
    scopes.collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_allowed_scopes_are_selected() {
        let allowed = ["profile", "email", OFFLINE].map(str::to_owned);
        let wanted = "offline_access email openid  emails email Profile api";
        assert_eq!(select(wanted, &allowed), "openid email offline_access");
        assert_eq!(without_offline(&select(wanted, &allowed)), "openid email");
        assert_eq!(select(wanted, &[]), "openid");
        assert_eq!(select("", &allowed), "");
        assert!(are_allowed("openid email", &allowed));
        assert!(!are_allowed("openid api email", &allowed));
    }
}
