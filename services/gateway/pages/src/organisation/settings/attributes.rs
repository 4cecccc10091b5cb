use std::collections::BTreeMap;

use api::organisation::v1::{Organisation, UpdateOrganisationRequest};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::Response,
};
use gateway_web::{
    FormErrors, FormRejection, SignedIn, Submitted,
    http::{clients::Gateway, problem::Problem},
    page,
};
use kernel::{Attributes, Permission};
use prost_types::FieldMask;
use service::Auth;

use super::saved;
use crate::{
    organisation::attributes::{AttributesField, attribute_list, explain},
    tabs::Tabs,
};

#[derive(Template)]
#[template(path = "organisation/settings/attributes.html")]
struct OrganisationAttributes {
    tabs: Tabs,
    attributes: AttributesField,
    /// The platform's attributes, unless the person can change them here.
    read_only: BTreeMap<String, String>,
    errors: FormErrors,
}

impl OrganisationAttributes {
    async fn read(gateway: &Gateway, person: &Auth, id: &str) -> Result<Self, Problem> {
        let tabs = Tabs::read(gateway, person, id, "settings").await?;
        tabs.require(Permission::OrganisationsUpdate)?;
        if tabs.is_platform {
            return Err(Problem::path_unknown());
        }
        let organisation = &tabs.organisation;
        let may_edit = |key: &str| {
            organisation.may_set_platform_attributes || !Attributes::is_platform_key(key)
        };
        let (editable, mut read_only): (BTreeMap<_, _>, BTreeMap<_, _>) =
            organisation.attributes.clone().into_iter().partition(|(key, _)| may_edit(key));
        read_only.extend(organisation.inherited_attributes.clone());
        let attributes = AttributesField::of(&editable);
        Ok(Self { tabs, attributes, read_only, errors: FormErrors::default() })
    }
}

/// `GET /organisations/{id}/settings/attributes`: shows the attributes of the organisation.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 if the person may not change the organisation.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
) -> Result<Response, Problem> {
    Ok(page(StatusCode::OK, OrganisationAttributes::read(&gateway, &person, &id).await?))
}

/// `POST /organisations/{id}/settings/attributes`: saves the attributes, and leads back to the page (303).
///
/// Errors: 422 with the page, the typed text and the reason.
pub(super) async fn change(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let attributes = AttributesField::read(&form);
    let save = async {
        let request = UpdateOrganisationRequest {
            organisation: Some(Organisation {
                id: id.clone(),
                attributes: attributes.changes()?,
                etag: form.text("etag").to_owned(),
                ..Default::default()
            }),
            update_mask: Some(FieldMask { paths: vec!["attributes".to_owned()] }),
            ..Default::default()
        };
        let mut organisations = gateway.organisations(person.clone());
        organisations.update_organisation(request).await.map_err(FormRejection::from)
    };
    let Err(rejection) = form.submit(save).await else { return Ok(saved(&id, "attributes")) };
    let content = OrganisationAttributes::read(&gateway, &person, &id).await?;
    let errors = explain(rejection, &content.tabs.organisation.attributes)?;
    Ok(page(errors.status(), OrganisationAttributes { attributes, errors, ..content }))
}
