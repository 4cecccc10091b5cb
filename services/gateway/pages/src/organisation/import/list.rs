use api::organisation::v1::{
    Invitation, InvitationImport, ListInvitationImportsRequest, ListRolesRequest, Role,
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::Response,
};
use gateway_web::{
    FormErrors, SignedIn,
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
        timestamp::moment,
    },
    language, page, translate, translate_with,
};
use service::Auth;

use super::{name, state_in_words};
use crate::{
    organisation::invite::{
        application_field::ApplicationField,
        offers::{Offers, is_default},
    },
    rights::list_roles,
    tabs::Tabs,
};

#[derive(Template)]
#[template(path = "organisation/imports.html")]
pub(super) struct Imports {
    pub tabs: Tabs,
    imports: Vec<InvitationImport>,
    next_page_token: String,
    pub offers: Offers,
    /// The roles that the person may grant, in the organisation and in the chosen application.
    pub known_roles: Vec<Role>,
    /// The chosen role, application and language, for rows that name none.
    pub chosen: Invitation,
    /// The typed country of phone numbers without a country code.
    pub phone_country: String,
    /// Sent with the form, so that a second click uploads no second file.
    pub request_id: String,
    pub errors: FormErrors,
}

impl Imports {
    pub async fn read(
        gateway: &Gateway,
        person: &Auth,
        id: &str,
        page_token: String,
        mut chosen: Invitation,
    ) -> Result<Self, Problem> {
        let mut imports = gateway.invitation_imports(person.clone());
        let organisation_id = id.to_owned();
        let request = ListInvitationImportsRequest { organisation_id, page_token, page_size: 0 };
        let (tabs, imports, offers) = tokio::try_join!(
            Tabs::read(gateway, person, id, "invitations"),
            imports.list_invitation_imports(request),
            Offers::read(gateway, person, id),
        )?;
        let imports = imports.into_inner();
        let (imports, next_page_token) = (imports.invitation_imports, imports.next_page_token);
        let role = offers.first_choice(&tabs.organisation);
        if chosen.roles.is_empty() && !role.is_empty() {
            chosen.roles.push(role.to_owned());
        }
        if chosen.locale.is_empty() {
            language::preferred_tag().clone_into(&mut chosen.locale);
        }
        let mut known_roles = offers.roles.clone();
        if offers.applications.iter().any(|it| it.id == chosen.application_id) {
            let request = ListRolesRequest {
                organisation_id: id.to_owned(),
                application_id: chosen.application_id.clone(),
                grantable: true,
                ..Default::default()
            };
            known_roles.extend(list_roles(gateway, person, request).await?);
        }
        let errors = FormErrors::default();
        let request_id = gateway.clock.new_id().to_string();
        Ok(Self {
            tabs,
            imports,
            next_page_token,
            offers,
            known_roles,
            chosen,
            phone_country: String::new(),
            request_id,
            errors,
        })
    }

    fn application_field(&self) -> ApplicationField<'_> {
        ApplicationField::new(&self.offers, &self.chosen, &self.errors)
    }

    /// Says what the file must have, and how it can name the roles that the person may grant.
    fn file_hint(&self) -> String {
        let roles = self.offers.roles.iter().map(|role| &*role.display_name);
        let roles = roles.collect::<Vec<_>>().join(", ");
        let mut hint =
            vec![translate("import-file-hint"), translate_with("import-roles", "roles", &roles)];
        if !self.offers.applications.is_empty() {
            hint.push(translate("import-application-roles"));
        }
        hint.join(" ")
    }
}

/// Returns the day of the upload.
fn day(import: &InvitationImport) -> String {
    moment(import.created_at).map(|at| language::date(&at)).unwrap_or_default()
}

/// `GET /organisations/{id}/imports?page_token=`: shows the form for a file, and earlier files.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 if the person may not invite.
pub(super) async fn list(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let page_token = parameters.text("page_token");
    ensure_valid([parameters.fields])?;
    let mut content =
        Imports::read(&gateway, &person, &id, page_token, Invitation::default()).await?;
    if let Some(only) = content.offers.preselected_application(&content.tabs) {
        content.chosen.application_id = only.application_id;
        content.chosen.application_roles = only.application_roles;
    }
    Ok(page(StatusCode::OK, content))
}
