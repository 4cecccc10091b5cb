//! The second sentence of a record: which request, template or settings were meant.

use api::organisation::v1::AuditRecord;
use gateway_web::language::find_message;
use kernel::{
    AuditAction::{self, *},
    AuditDetail, DetailKind,
};

use super::{
    message::account_update,
    names::{Names, application, detail},
    part::{Part, fill, plain},
};
use crate::organisation::settings::mails::{language_name, mail_in_words};

/// The details of a role's record that name no setting.
const NO_SETTINGS: [DetailKind; 3] =
    [DetailKind::ByApplication, DetailKind::AddedPermissions, DetailKind::RemovedPermissions];

impl Names {
    /// Says which thing a record means. Empty if its details do not tell, as in records of earlier releases.
    pub fn note(&self, action: AuditAction, record: &AuditRecord) -> Vec<Part> {
        let (message, mut what) = match (record.target_kind.as_str(), action) {
            ("access_request", _) => {
                let keys: Vec<_> = detail(record, DetailKind::Roles).split_whitespace().collect();
                ("history-note-request", self.role_list(record, &keys).text)
            }
            ("template", _) => {
                let name = mail_in_words(detail(record, DetailKind::Template));
                let language = language_name(detail(record, DetailKind::Language));
                ("history-note-template", format!("{name}, {language}"))
            }
            (_, UsersUpdate) if account_update(record).is_some() => return Vec::new(),
            (
                _,
                ApplicationsUpdate
                | DirectoriesUpdate
                | OrganisationsUpdate
                | RolesUpdate
                | SocialProvidersUpdate
                | UsersUpdate,
            ) => ("history-setting", settings(record)),
            _ => return Vec::new(),
        };
        if what.is_empty() {
            return Vec::new();
        }
        if application(record).is_some() {
            what = format!("{what} ({})", kernel::isolate(&self.thing(record).text));
        }
        fill(message, 1, &[("what", plain(what))])
    }
}

/// Returns the words for the settings that have changed, as a list.
fn settings(record: &AuditRecord) -> String {
    let mut words = Vec::new();
    let keys = record.details.iter().filter_map(|it| {
        let (name, value) = AuditDetail::split(it);
        match record.target_kind.as_str() {
            _ if name == DetailKind::Settings.name() || name == DetailKind::Field.name() => {
                Some(value)
            }
            "organisation" if name == DetailKind::Logo.name() => Some(name),
            "role" if NO_SETTINGS.iter().any(|kind| kind.name() == name) => None,
            "role" if name == DetailKind::AppliesBelow.name() && value == "false" => {
                Some("applies_here")
            }
            "role" => Some(name),
            _ => None,
        }
    });
    for key in keys.flat_map(str::split_whitespace) {
        // Some settings are stored in several columns.
        let key = match key {
            "is_factor_exception" | "minimum_factor" => "sign_in_factor",
            "is_phone_exception" | "minimum_phone" => "phone_number",
            "is_password_exception" | "minimum_passwords" => "password_accounts",
            "has_directory_registration" | "registration_closed_at" => "has_registration",
            "default_role_id" => "default_role",
            // The sentence says it, and the next key is the domain.
            "released_domain" | "confirmed_domain" => continue,
            key => key,
        };
        let word = find_message(&format!("history-setting.{key}"));
        let word = word.unwrap_or_else(|| key.replace('_', " "));
        if !words.contains(&word) {
            words.push(word);
        }
    }
    words.join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_role_says_whether_it_now_applies_below() {
        for (flag, words) in [(true, "now also"), (false, "no longer")] {
            let details =
                [AuditDetail::AppliesBelow(flag), AuditDetail::ByApplication(kernel::Uuid::max())];
            let record = AuditRecord {
                target_kind: "role".to_owned(),
                details: details.map(|it| it.to_string()).into(),
                ..Default::default()
            };
            assert_eq!(settings(&record), format!("{words} applies in sub-organisations"));
        }
    }
}
