use api::identity::v1::DirectoryFinding;
use service::Infra;

use super::{finding::Finding, tables};

/// Tests each SSO identity provider and LDAP directory. Only the identity service talks to them.
pub(super) async fn check(infra: &Infra) -> Vec<Finding> {
    // Tables in another format have their own finding.
    if !tables::are_usable(&infra.settings, &identity::TABLES).await {
        return Vec::new();
    }
    let directories = match identity::check_all_directories(infra).await {
        Ok(directories) => directories,
        Err(error) => {
            return vec![Finding::bad("directories", error, "check the database log")];
        }
    };
    let mut all = Vec::new();
    for (name, findings) in directories {
        for DirectoryFinding { check, ok, message, hint } in findings {
            all.push(Finding {
                check: format!("directory {check}"),
                ok,
                message: format!("{name}: {message}"),
                hint,
            });
        }
    }
    all
}
