//! The names by which files call the built-in roles.
//!
//! An operator's wording is not among them: a file grants the same roles at every installation.

use std::collections::BTreeSet;

use kernel::fold;

/// The key of each built-in role, with its names. They include those that exports write.
const ROLE_NAMES: [(&str, &[&str]); 8] = [
    ("owner", &["Owner", "Inhaber"]),
    ("admin", &["Administrator"]),
    ("approver", &["Approver", "Genehmiger"]),
    ("user", &["Member", "Mitglied", "User", "Benutzer"]),
    ("support", &["Support"]),
    ("helpdesk", &["Help desk", "Helpdesk"]),
    ("auditor", &["Auditor"]),
    ("sso-admin", &["SSO administrator", "SSO-Administrator"]),
];

/// The names in the built-in languages that have no console, and so no files. People read them in emails.
const OTHER_NAMES: [(&str, &[&str]); 8] = [
    ("owner", &["Propietario", "Propriétaire"]),
    ("admin", &["Administrador", "Administrateur"]),
    ("approver", &["Aprobador", "Approbateur"]),
    ("user", &["Miembro", "Membre"]),
    ("support", &["Soporte"]),
    ("helpdesk", &["Servicio de ayuda", "Assistance"]),
    ("auditor", &["Auditeur"]),
    ("sso-admin", &["Administrador de SSO", "Administrateur SSO"]),
];

/// Returns the names of a built-in role. Its display name is its key. Other roles have none.
pub fn role_names(display_name: &str) -> &'static [&'static str] {
    ROLE_NAMES.iter().find(|(key, _)| *key == display_name).map_or(&[], |(_, names)| *names)
}

/// Returns all that files and people call a role of an organisation, [folded](fold) as a file's cells are.
pub fn folded_role_names(display_name: &str) -> BTreeSet<String> {
    let built_in = ROLE_NAMES.iter().chain(&OTHER_NAMES).filter(|(key, _)| *key == display_name);
    let names = built_in.flat_map(|(_, names)| names.iter().copied());
    names.chain([display_name]).map(fold).collect()
}
