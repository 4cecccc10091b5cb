//! Many people are invited from one file. The organisation service does the work in the background.

mod list;
mod notices;
pub(super) mod pasted;
mod preview;
mod questions;
mod results;
mod show;
mod upload;

use api::{
    Reason,
    organisation::v1::{
        InvitationImport, InvitationImportRow, InvitationImportRowState, InvitationImportState,
    },
};
use axum::Router;
use gateway_web::{
    http::{
        clients::Gateway,
        routing::{get, get_post},
    },
    translate, translate_with,
};

use crate::rights::reserved_in_words;

pub(super) fn routes() -> Router<Gateway> {
    Router::new()
        .route("/organisations/{id}/imports", get_post(list::list, upload::upload))
        .route("/organisations/{id}/imports/example.csv", get(results::example))
        .route("/organisations/{id}/imports/{import_id}", get_post(show::show, show::change))
        .route("/organisations/{id}/imports/{import_id}/results.csv", get(results::download))
}

/// Returns the state of an import in words.
fn state_in_words(import: &InvitationImport) -> String {
    translate(match import.state() {
        InvitationImportState::Unspecified | InvitationImportState::Checking => "import-checking",
        InvitationImportState::Ready => "import-ready",
        InvitationImportState::Running => "import-running",
        InvitationImportState::Stopped => "import-stopped",
        InvitationImportState::Finished => "import-finished",
    })
}

/// Returns the name of the file, or another word if it has no name.
fn name(import: &InvitationImport) -> String {
    Some(&import.file_name)
        .filter(|name| !name.is_empty())
        .cloned()
        .unwrap_or_else(|| translate("import-file"))
}

/// Returns the outcome of a row in words. For a refused row, this is its error.
fn row_in_words(row: &InvitationImportRow) -> String {
    use InvitationImportRowState::{Differing, Existing, Invitable, Invited, Refused};
    match row.state() {
        InvitationImportRowState::Unspecified | InvitationImportRowState::Unchecked => {
            return translate("import-row-unchecked");
        }
        // The message says that the row was not checked completely.
        Invitable if !row.message.is_empty() => return translate("import-row-checked-later"),
        Invitable => return translate("import-row-invitable"),
        Invited => return translate("import-row-invited"),
        Existing => return translate("import-row-existing"),
        Differing => return translate("import-row-differing"),
        Refused => {}
    }
    if let Some(role) = &row.reserved_role {
        return reserved_in_words(role);
    }
    let domain = row.email.rsplit('@').next().unwrap_or_default();
    match (Reason::named(&row.reason), &*row.column) {
        (Reason::Repeated, _) => translate("import-wrong-repeated"),
        (Reason::Hidden, _) => translate("import-row-hidden"),
        (Reason::Inactive, _) => translate("import-row-inactive"),
        (Reason::Unconfirmed, _) => translate("import-wrong-unconfirmed"),
        (Reason::OrganisationMoved, _) => translate("import-moved"),
        (Reason::InviterLostRight, _) => translate("import-wrong-inviter"),
        (Reason::InvitationSuperseded, _) => translate("import-wrong-superseded"),
        (Reason::Invalid, "") => translate("import-wrong-cells"),
        (Reason::Invalid, "organisation") => translate("import-wrong-organisation"),
        (Reason::Invalid, "membership_valid_from" | "membership_expires_at") => {
            translate("import-wrong-date")
        }
        (Reason::Invalid, "attributes") => translate("import-wrong-attributes"),
        (Reason::OwnAttributes, _) => translate("attributes.own"),
        (Reason::Invalid, "personal_message") => translate("import-wrong-message"),
        (Reason::Invalid, "life_hours" | "life") => translate("import-wrong-hours"),
        (Reason::Invalid, "application_roles") => translate("import-wrong-application-role"),
        (Reason::Invalid, "application_id") => translate("import-wrong-application"),
        (Reason::Invalid, "email") if row.email.is_empty() => translate("import-wrong-no-email"),
        (Reason::Invalid, "email") if sheet::is_guest_name(&row.email) => {
            translate("import-wrong-guest")
        }
        (Reason::Invalid, "email") => translate("import-wrong-email"),
        (Reason::Invalid, "roles") if row.roles.is_empty() => translate("import-wrong-no-role"),
        (Reason::Invalid, "role" | "roles") | (Reason::RoleNotFound, _) => {
            // The name of a role may have spaces, where its key has none.
            translate_with("import-wrong-role", "role", &row.roles.join(" "))
        }
        (Reason::Invalid, "first_name" | "last_name" | "display_name" | "institution") => {
            translate("import-wrong-name")
        }
        (Reason::AccountExists, _) => translate("import-wrong-account"),
        (Reason::AccountUnusable, _) => translate("import-wrong-locked"),
        (Reason::DomainNotAllowed, _) => translate_with("import-wrong-domain", "domain", domain),
        (Reason::PasswordAccountsRefused, _) => translate_with("directory-only", "domain", domain),
        (Reason::GrantCeilingExceeded, _) => translate("import-wrong-ceiling"),
        (Reason::TooManyInvitations, _) => translate("import-wrong-mails"),
        _ => translate_with("import-wrong-other", "detail", &row.message),
    }
}
