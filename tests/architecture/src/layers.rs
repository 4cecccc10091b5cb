//! Rule: each top-level module of a service uses only the modules before it. The wiring in `lib.rs` comes last.

use crate::source::{Source, paths};

/// The services with their modules, lowest first. An empty name stands for all that are not named.
#[rustfmt::skip]
const LAYERS: [(&str, &[&str]); 4] = [
    ("gateway", &["api", "openid", "scim", "mailbox", "middleware"]),
    ("gateway/web", &["http", "", "openid", "personal_data"]),
    ("identity", &[
        "domain", "error", "entity", "migration", "state", "keys", "device", "rate_limits", "permissions", "appearance",
        "idempotency", "events", "email_addresses", "links", "sessions", "sign_in_history", "passwords",
        "authenticators", "sign_in", "factors", "users", "email_changes", "password_resets", "verifications",
        "service_accounts", "device_logins", "openid", "sign_up", "matching", "directories", "scim_provisioning",
        "directory_conflicts", "resource_keys", "copies", "purge", "replay", "user_transfer", "after_restore", "owner",
        "consumers", "timers", "grpc",
    ]),
    ("organisation", &[
        "domain", "entity", "error", "migration", "rate_limits", "grants", "writers", "state", "reindex", "call",
        "audit", "change", "facts", "resource_keys", "feed", "application_lookup", "webhooks", "mail_queue",
        "retention", "approvals",
        "consequences", "people", "offers", "permissions", "access_requests", "applications", "roles", "groups", "copies",
        "group_mappings", "memberships", "access_reviews",
        "invitations", "invitation_imports", "own_data", "member_list", "application_access",
        "diagnoses", "organisations", "onboarding", "root_deletions",
        "replay", "user_transfer", "after_restore", "consumers", "timers",
        "grpc",
    ]),
];

/// The later layers whose types the state of a service holds or takes.
#[rustfmt::skip]
const USED_BY_STATE: [(&str, &[&str]); 2] = [
    ("identity", &[
        "sign_in_history", "passwords", "authenticators", "sign_in", "service_accounts", "openid", "directories",
        "scim_provisioning",
    ]),
    ("organisation", &["call", "mail_queue", "permissions", "invitations", "consumers"]),
];

/// Returns the layer behind `crate::name`. `lib.rs` passes on a few names.
fn layer_of(name: &str) -> &str {
    match name {
        "Identity" | "Organisations" | "NAME" => "state",
        "TABLES" => "migration",
        name => name,
    }
}

/// Returns the files that are in no layer, and the places where a layer uses a later one.
#[must_use]
pub fn out_of_order(sources: &[Source]) -> Vec<String> {
    let mut violations = Vec::new();
    for source in sources.iter().filter(|source| !source.code.is_empty()) {
        let Some((_, service, inside)) = source.place() else { continue };
        let Some((_, layers)) = LAYERS.iter().find(|(name, _)| *name == service) else { continue };
        let position = |name: &str| layers.iter().position(|layer| *layer == name);
        let level = |name: &str| position(name).or_else(|| position(""));
        let module: Vec<_> = inside.trim_end_matches(".rs").split('/').collect();
        let Some(own) = level(module[0]) else {
            if !["lib", "testing"].contains(&module[0]) {
                violations.push(format!("{}: is in no layer", source.path));
            }
            continue;
        };
        let used_by_state = USED_BY_STATE.iter().find(|(name, _)| *name == service).map(|it| it.1);
        let is_allowed = |name: &str| match level(layer_of(name)) {
            Some(used) if used <= own => true,
            Some(_) => module[0] == "state" && used_by_state.is_some_and(|it| it.contains(&name)),
            // The gateway keeps its state in `lib.rs`.
            None => used_by_state.is_none(),
        };
        for path in paths(&source.code) {
            let supers = path.segments.iter().take_while(|it| *it == "super").count();
            let used = match &path.segments[..] {
                [first, layer, ..] if first == "crate" => Some(layer),
                segments => segments.get(supers).filter(|_| supers == module.len()),
            };
            if let Some(layer) = used.filter(|layer| !is_allowed(layer)) {
                violations.push(format!("{}:{}: uses {layer}", source.path, path.line));
            }
        }
    }
    violations.dedup();
    violations
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_use_of_the_wiring_and_an_early_use_of_the_state_are_found() {
        let files = [
            ("users.rs", "use crate::{Identity, TABLES, build};"),
            ("entity.rs", "use crate::Identity;"),
            ("keys.rs", "use crate::openid;"),
            ("state.rs", "use crate::{openid, timers};"),
        ];
        let sources =
            files.map(|(path, text)| Source::parse(&format!("services/identity/src/{path}"), text));
        assert_eq!(
            out_of_order(&sources),
            [
                "services/identity/src/users.rs:1: uses build",
                "services/identity/src/entity.rs:1: uses Identity",
                "services/identity/src/keys.rs:1: uses openid",
                "services/identity/src/state.rs:1: uses timers",
            ]
        );
    }

    #[test]
    fn a_later_layer_and_a_file_in_no_layer_are_found() {
        let files = [
            ("src/lib.rs", "use crate::scim;"),
            (
                "src/openid/token.rs",
                "use crate::{api::call, scim::serves};\nuse super::super::mailbox;",
            ),
            ("src/openid/keys.rs", "use super::scim;"),
            ("src/tools.rs", "fn f() {}"),
            ("web/src/http.rs", "use api::identity;\nfn f() { crate::page() }"),
            ("web/src/form.rs", "use crate::{http, openid, session};"),
        ];
        let sources =
            files.map(|(path, text)| Source::parse(&format!("services/gateway/{path}"), text));
        assert_eq!(
            out_of_order(&sources),
            [
                "services/gateway/src/openid/token.rs:1: uses scim",
                "services/gateway/src/openid/token.rs:2: uses mailbox",
                "services/gateway/src/tools.rs: is in no layer",
                "services/gateway/web/src/http.rs:2: uses page",
                "services/gateway/web/src/form.rs:1: uses openid",
            ]
        );
    }
}
