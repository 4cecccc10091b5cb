//! Rule: each top-level module of a service uses only the modules before it.

use crate::source::{Source, paths};

/// The services with their modules, lowest first.
#[rustfmt::skip]
const LAYERS: [(&str, &[&str]); 3] = [
    ("gateway", &["http", "web", "api", "openid", "scim", "mailbox", "pages", "middleware"]),
    ("identity", &[
        "domain", "error", "entity", "migration", "keys", "device", "rate_limits", "permissions", "appearance",
        "idempotency", "events", "email_addresses", "links", "sessions", "sign_in_history", "passwords",
        "authenticators", "sign_in", "factors",
        "users", "email_changes", "password_resets", "verifications", "service_accounts", "device_logins", "openid",
        "sign_up", "directories", "scim_provisioning", "resource_keys", "user_transfer", "owner", "consumers", "timers",
        "grpc",
    ]),
    ("organisation", &[
        "domain", "entity", "error", "migration", "rate_limits", "grants", "writers", "people", "reindex", "call",
        "audit", "change", "resource_keys", "feed", "application_lookup", "webhooks", "mail_queue", "approvals",
        "consequences", "offers", "permissions", "access_requests", "applications", "roles", "groups", "group_mappings",
        "memberships", "invitations", "invitation_imports", "application_access", "organisations", "onboarding",
        "user_transfer", "consumers", "timers", "grpc",
    ]),
];

/// Returns the files that are in no layer, and the places where a layer uses a later one.
#[must_use]
pub fn out_of_order(sources: &[Source]) -> Vec<String> {
    let mut violations = Vec::new();
    for source in sources.iter().filter(|source| !source.code.is_empty()) {
        let Some((_, service, inside)) = source.place() else { continue };
        let Some((_, layers)) = LAYERS.iter().find(|(name, _)| *name == service) else { continue };
        let level = |name: &str| layers.iter().position(|layer| *layer == name);
        let module: Vec<_> = inside.trim_end_matches(".rs").split('/').collect();
        let Some(own) = level(module[0]) else {
            if !["lib", "testing"].contains(&module[0]) {
                violations.push(format!("{}: is in no layer", source.path));
            }
            continue;
        };
        for path in paths(&source.code) {
            let supers = path.segments.iter().take_while(|it| *it == "super").count();
            let used = match &path.segments[..] {
                [first, layer, ..] if first == "crate" => Some(layer),
                segments => segments.get(supers).filter(|_| supers == module.len()),
            };
            if let Some(layer) = used.filter(|layer| level(layer) > Some(own)) {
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
    fn a_later_layer_and_a_file_in_no_layer_are_found() {
        let files = [
            ("lib.rs", "use crate::pages;"),
            ("web/form.rs", "use crate::{http::input, pages::sign_in};\nuse super::super::api;"),
            ("http.rs", "use api::identity;\nfn f() { crate::web::page() }"),
            ("pages/home.rs", "use crate::{openid, web};"),
            ("web/menu.rs", "use super::pages;"),
            ("tools.rs", "fn f() {}"),
        ];
        let sources =
            files.map(|(path, text)| Source::parse(&format!("services/gateway/src/{path}"), text));
        assert_eq!(
            out_of_order(&sources),
            [
                "services/gateway/src/web/form.rs:1: uses pages",
                "services/gateway/src/web/form.rs:2: uses api",
                "services/gateway/src/http.rs:2: uses web",
                "services/gateway/src/tools.rs: is in no layer",
            ]
        );
    }
}
