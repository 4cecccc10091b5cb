use kernel::{Fields, Malformed, Permission, SCOPES};

/// The scopes that the account of one organisation can have. All others hold on the whole platform.
const BOUND: &[&str] = &["verifications.create"];

/// The scopes of a service's own account. `None` if there is no service with this name.
pub(crate) fn built_in(account: &str) -> Option<&'static [&'static str]> {
    const READ_DELIVERIES: &str = Permission::DeliveriesRead.as_str();
    Some(match account {
        "organisation" => &["users.invite", "users.read", READ_DELIVERIES, "names.propose"],
        "notification" => &["permissions.check", "invitations.mail"],
        "mailer" => &[
            "invitations.mail",
            "access_requests.mail",
            "members.mail",
            "accounts.mail",
            "users.read",
            "deliveries.write",
        ],
        "gateway" => &["users.read", "sessions.forward"],
        _ => return None,
    })
}

/// Reads the field `scopes`, and notes its violations. Returns the scopes as they are stored: sorted, with spaces.
///
/// `is_bound` is true for the account of one organisation.
pub(crate) fn read_all(fields: &mut Fields, scopes: &[String], is_bound: bool) -> String {
    let mut held = Vec::new();
    for (index, text) in scopes.iter().take(100).enumerate() {
        let field = format!("scopes[{index}]");
        match parse(text) {
            Ok(scope) if is_bound && !BOUND.contains(&scope) => {
                fields.reject(field, Malformed("a scope for the account of an organisation"));
            }
            scope => held.extend(fields.read(field, scope)),
        }
    }
    held.sort_unstable();
    held.dedup();
    held.join(" ")
}

/// Returns the stored scopes in `all` that `some` does not have.
pub(crate) fn difference(all: &str, some: &str) -> Vec<String> {
    let is_missing = |scope: &&str| !some.split_whitespace().any(|it| it == *scope);
    all.split_whitespace().filter(is_missing).map(str::to_owned).collect()
}

/// Parses a scope: one of [`SCOPES`].
fn parse(text: &str) -> Result<&'static str, Malformed> {
    let found = SCOPES.iter().find(|scope| **scope == text);
    found
        .copied()
        .ok_or(Malformed("a scope such as verifications.create; the documentation lists them"))
}

/// Characters in the name of a service account.
const MAX_NAME_LENGTH: usize = 64;

/// Parses the name of a service account: 3 to 64 lower-case letters, digits and hyphens.
pub(crate) fn parse_account_name(text: &str) -> Result<String, Malformed> {
    let fits = (3..=MAX_NAME_LENGTH).contains(&text.len())
        && text.bytes().all(|b| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'-');
    if fits {
        Ok(text.to_owned())
    } else {
        Err(Malformed("3 to 64 lower-case letters, digits and hyphens"))
    }
}
