//! Rule: audit actions, permissions, routing keys and error reasons are spelled once.
//! Tests spell them again, as a check.

use std::collections::HashSet;

use api::Reason;

use crate::source::Source;

const CATALOGUES: [&str; 2] = ["libs/kernel/src/audit_action.rs", "libs/kernel/src/permission.rs"];

/// Scopes of service accounts that are spelled like an audit action.
const SCOPES: [&str; 3] = ["permissions.check", "users.dispose", "users.suspend"];

/// Returns the string literals in product code that are an audit action, a permission, a routing key or a reason.
///
/// # Panics
///
/// A catalogue is not among the sources.
#[must_use]
pub fn spelled_again(sources: &[Source]) -> Vec<String> {
    let catalogues = CATALOGUES.map(|path| sources.iter().find(|it| it.path == path).expect(path));
    let tokens = catalogues.iter().flat_map(|it| &it.code);
    let keys: HashSet<_> = tokens.map(|it| &it.literal).filter(|it| is_dotted(it)).collect();
    let mut violations = Vec::new();
    for source in sources {
        let Some((_, package, inside)) = source.place() else { continue };
        let is_for_tests = package == "testkit" || inside.starts_with("testing");
        if is_for_tests || CATALOGUES.contains(&source.path.as_str()) {
            continue;
        }
        for token in &source.code {
            let text = &token.literal;
            let is_key = keys.contains(text) && !SCOPES.contains(&text.as_str());
            if is_key || is_routing_key(text) || Reason::named(text) != Reason::Unknown {
                violations.push(format!("{}:{}: {text}", source.path, token.line));
            }
        }
    }
    violations
}

fn is_dotted(text: &str) -> bool {
    text.contains('.') && !text.contains(' ')
}

/// Returns true for `service.noun.verb.v1`, also if no proto documents it.
fn is_routing_key(text: &str) -> bool {
    is_dotted(text) && text.ends_with(".v1") && text.split('.').count() == 4
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_in_product_code_is_found() {
        let text = r#"/// Publishes organisation.role.moved.v1
            fn f() { g("members.end", "audit.read", "organisation.role.moved.v1", "LAST_OWNER") }
            fn h() { g("users.suspend", "role.id", "usher.identity.v1") }
            #[cfg(test)]
            mod tests { const KEY: &str = "audit.read"; }"#;
        assert_eq!(
            spelled_again(&[
                Source::parse(CATALOGUES[0], r#"a! { "members.end", "users.suspend" }"#),
                Source::parse(CATALOGUES[1], r#"p! { "audit.read" }"#),
                Source::parse("services/a/src/b.rs", text),
                Source::parse("services/a/src/testing.rs", text),
            ]),
            ["members.end", "audit.read", "organisation.role.moved.v1", "LAST_OWNER"]
                .map(|key| format!("services/a/src/b.rs:2: {key}"))
        );
    }
}
