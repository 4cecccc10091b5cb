use api::organisation::v1::{ListRolesRequest, Organisation, Role, UpdateOrganisationRequest};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::Response,
};
use gateway_web::{
    FormErrors, SignedIn, Submitted,
    http::{clients::Gateway, problem::Problem},
    page,
};
use prost_types::FieldMask;
use service::Auth;

use super::saved;
use crate::{form_messages, rights::list_roles, tabs::Tabs};

#[derive(Template)]
#[template(path = "organisation/settings/reserved_roles.html")]
struct ReservedRolesPage {
    tabs: Tabs,
    roles: Vec<Role>,
    errors: FormErrors,
}

impl ReservedRolesPage {
    async fn read(gateway: &Gateway, person: &Auth, id: &str) -> Result<Self, Problem> {
        let of_root = ListRolesRequest { organisation_id: id.to_owned(), ..Default::default() };
        let (tabs, roles) = tokio::try_join!(
            Tabs::read(gateway, person, id, "settings"),
            list_roles(gateway, person, of_root)
        )?;
        if !tabs.organisation.may_reserve_roles {
            return Err(Problem::path_unknown());
        }
        Ok(Self { tabs, roles, errors: FormErrors::default() })
    }

    /// Returns the reserved roles that are not among the first hundred. Saving the form would drop them.
    fn unlisted(&self) -> impl Iterator<Item = &String> {
        let reserved = self.tabs.organisation.reserved_roles.iter();
        reserved.filter(|key| self.roles.iter().all(|role| role.key != **key))
    }
}

/// `GET /organisations/{id}/settings/reserved-roles`: shows which roles of a root only the platform's staff grant.
///
/// Errors: 303 to the sign-in page without a session; 404 below a root, and for its own administrators.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
) -> Result<Response, Problem> {
    Ok(page(StatusCode::OK, ReservedRolesPage::read(&gateway, &person, &id).await?))
}

/// `POST /organisations/{id}/settings/reserved-roles`: reserves the ticked roles, and leads back to the page (303).
///
/// Errors: 422 with the stored ticks and the reason.
pub(super) async fn change(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let request = UpdateOrganisationRequest {
        organisation: Some(Organisation {
            id: id.clone(),
            reserved_roles: form.texts("roles").map(str::to_owned).collect(),
            etag: form.text("etag").to_owned(),
            ..Default::default()
        }),
        update_mask: Some(FieldMask { paths: vec!["reserved_roles".to_owned()] }),
        ..Default::default()
    };
    let mut organisations = gateway.organisations(person.clone());
    let Err(rejection) = form.submit(organisations.update_organisation(request)).await else {
        return Ok(saved(&id, "reserved-roles"));
    };
    let errors = rejection.explain(form_messages::RESERVED_ROLES)?;
    let content = ReservedRolesPage::read(&gateway, &person, &id).await?;
    Ok(page(errors.status(), ReservedRolesPage { errors, ..content }))
}
