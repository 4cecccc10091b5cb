//! Rule: each area of a service uses only the areas before it, and so does each layer within an area. The wiring in
//! `lib.rs` comes last.

use crate::source::{Source, paths};

/// A folder of `src`, with its layers. An empty name stands for the folder around it.
type Area = (&'static str, &'static [&'static str]);

/// The services with their areas and layers, lowest first.
#[rustfmt::skip]
const AREAS: [(&str, &[Area]); 4] = [
    ("gateway", &[("", &["api", "openid", "scim", "mailbox", "middleware"])]),
    ("gateway/web", &[("", &["http", "", "openid", "personal_data"])]),
    ("identity", &[
        ("", &["domain", "error", "entity", "migration", "state"]),
        ("foundation", &[
            "keys", "device", "rate_limits", "permissions", "appearance", "idempotency", "events", "email_addresses",
            "directory_changes", "links", "directory_managers", "standings", "bindings", "security_log",
        ]),
        ("authentication", &[
            "sessions", "sign_in_history", "passwords", "authenticators", "sign_in", "factors", "device_logins",
        ]),
        ("accounts", &["users", "email_changes", "password_resets", "verifications", "owner"]),
        ("clients", &["service_accounts", "api_credentials", "openid", "sign_up"]),
        ("sso_and_scim", &[
            "scim_provisioning", "domain_proofs", "arrival", "directories", "social_providers", "linked_identities",
            "directory_conflicts", "work_domains",
        ]),
        ("data_care", &["resource_keys", "copies", "purge", "replay", "user_transfer", "sealed_sample", "after_restore"]),
        ("", &["consumers", "timers", "grpc"]),
    ]),
    ("organisation", &[
        ("", &["domain", "entity", "error", "migration", "rate_limits", "state"]),
        ("foundation", &[
            "grants", "writers", "call", "audit", "change", "facts", "resource_keys", "application_lookup",
        ]),
        ("outbound", &["feed", "webhooks", "mail_queue"]),
        ("shared_rules", &[
            "attribute_upgrade_gate", "approvals", "consequences", "people", "offers", "exclusive_accounts",
            "self_grant", "credential_approval", "access",
        ]),
        ("directory_groups", &["managers", "groups", "group_mappings"]),
        ("members", &["permissions", "roles", "memberships"]),
        ("requests_and_reviews", &["access_requests", "access_reviews"]),
        ("invitations", &["", "invitation_imports", "join_links"]),
        ("applications", &["", "application_access"]),
        ("person_views", &["own_data", "member_list", "diagnoses", "account_administrators", "administrators", "standings"]),
        ("tree", &["organisations", "suspension", "onboarding"]),
        ("data_care", &[
            "reindex", "retention", "copies", "root_deletions", "replay", "user_transfer", "after_restore",
        ]),
        ("", &["consumers", "timers", "grpc"]),
    ]),
];

/// The later layers whose types the state of a service holds or takes.
#[rustfmt::skip]
const USED_BY_STATE: [(&str, &[&str]); 2] = [
    ("identity", &[
        "sign_in_history", "passwords", "authenticators", "sign_in", "service_accounts", "openid", "directories",
        "scim_provisioning", "device_logins",
    ]),
    ("organisation", &["call", "mail_queue", "permissions", "invitations", "consumers"]),
];

/// Returns the module paths of a service's layers, lowest first.
pub(crate) fn layers(service: &str) -> Vec<Vec<&'static str>> {
    let areas = AREAS.iter().filter(|(name, _)| *name == service).flat_map(|(_, areas)| *areas);
    let pairs = areas.flat_map(|(area, layers)| layers.iter().map(|layer| [*area, *layer]));
    pairs.map(|pair| pair.into_iter().filter(|name| !name.is_empty()).collect()).collect()
}

/// Returns the position of the layer that a path from the crate's root leads into. `lib.rs` passes on a few names.
fn level(layers: &[Vec<&str>], path: &[&str]) -> Option<usize> {
    let path: &[&str] = match path {
        ["Identity" | "Organisations" | "NAME", ..] => &["state"],
        ["TABLES", ..] => &["migration"],
        path => path,
    };
    let around = (0..layers.len()).filter(|level| path.starts_with(&layers[*level]));
    around.max_by_key(|level| layers[*level].len())
}

/// Returns the files that are in no layer, and the places where a layer uses a later one.
#[must_use]
pub fn out_of_order(sources: &[Source]) -> Vec<String> {
    let mut violations = Vec::new();
    for source in sources.iter().filter(|source| !source.code.is_empty()) {
        let Some((_, service, inside)) = source.place() else { continue };
        let layers = layers(service);
        let module: Vec<_> = inside.trim_end_matches(".rs").split('/').collect();
        let Some(own) = level(&layers, &module) else {
            if !layers.is_empty() && !["lib", "testing"].contains(&module[0]) {
                violations.push(format!("{}: is in no layer", source.path));
            }
            continue;
        };
        let used_by_state = USED_BY_STATE.iter().find(|(name, _)| *name == service).map(|it| it.1);
        let is_exempt = |layer: &[&str]| {
            let names = used_by_state.unwrap_or_default();
            module[0] == "state" && layer.last().is_some_and(|name| names.contains(name))
        };
        for path in paths(&source.code) {
            let Some(used) = path.resolve(&module) else { continue };
            let name = match level(&layers, &used) {
                Some(level) if level <= own || is_exempt(&layers[level]) => continue,
                Some(level) if layers[level].is_empty() => used.join("::"),
                Some(level) => layers[level].join("::"),
                // The gateway keeps its state in `lib.rs`.
                None if used_by_state.is_none() => continue,
                None => used.join("::"),
            };
            violations.push(format!("{}:{}: uses {name}", source.path, path.line));
        }
    }
    violations.dedup();
    violations
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_wiring_a_later_area_and_a_later_neighbour_are_found() {
        let files = [
            ("accounts/users.rs", "use crate::{Identity, TABLES, build};"),
            ("entity.rs", "use crate::Identity;"),
            (
                "foundation/keys.rs",
                "use crate::clients::openid;\nuse super::links;\nuse crate::clients;",
            ),
            ("state.rs", "use crate::{clients::openid, timers};"),
        ];
        let sources =
            files.map(|(path, text)| Source::parse(&format!("services/identity/src/{path}"), text));
        assert_eq!(
            out_of_order(&sources),
            [
                "services/identity/src/accounts/users.rs:1: uses build",
                "services/identity/src/entity.rs:1: uses state",
                "services/identity/src/foundation/keys.rs:1: uses clients::openid",
                "services/identity/src/foundation/keys.rs:2: uses foundation::links",
                "services/identity/src/foundation/keys.rs:3: uses clients",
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
