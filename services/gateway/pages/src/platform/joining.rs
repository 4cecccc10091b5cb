//! What the people of a directory join as. Without JavaScript the form has two steps: the organisation, and its roles.

use api::organisation::v1::{
    DirectoryJoining, GetDirectoryJoiningRequest, GetOrganisationRequest, GroupMapping,
    MappedApplication, SetDirectoryJoiningRequest,
};
use askama::Template;
use axum::{
    extract::{Path, State},
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    Form, FormErrors, FormRejection, SignedIn, Submitted,
    http::{clients::Gateway, problem::Problem},
    page, translate,
};
use service::Auth;

use super::{
    mapping::choices::Choices,
    organisation_field::{Picker, ancestors},
    provisioning::Place,
};
use crate::form_messages;

#[derive(Template)]
#[template(path = "platform/joining.html")]
struct Joining {
    place: Place,
    stored: DirectoryJoining,
    /// The values in the form.
    shown: DirectoryJoining,
    picker: Picker,
    /// `None` until the organisation is known.
    choices: Option<Choices>,
    errors: FormErrors,
}

/// `GET /platform/directories/{id}/joining`: shows the form.
///
/// Errors: 303 to the sign-in page without a session; 403 for everybody but the directory's managers.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
) -> Result<Response, Problem> {
    let place = Place::read(&gateway, &person, &id).await?;
    show_form(&gateway, &person, place, None, Picker::default(), FormErrors::default()).await
}

/// `POST /platform/directories/{id}/joining`: saves or ends the joining (303), or shows the roles of another organisation.
///
/// Errors: 422 with the form and the reason.
pub(super) async fn change(
    State(gateway): State<Gateway>,
    Path(directory_id): Path<String>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let place = Place::read(&gateway, &person, &directory_id).await?;
    let mut picker = Picker::read(&form);
    let mut typed = DirectoryJoining { etag: form.text("etag").to_owned(), ..Default::default() };
    let save = async {
        if form.text("action") != "end" {
            typed.organisation_id = picker.resolve(&gateway, &person).await?;
            if typed.organisation_id.is_empty() {
                return Err(FormErrors::one("organisation", translate("directory-enter")).into());
            }
            // The ticks are those of another organisation.
            if typed.organisation_id != form.text("shown_organisation") {
                return Ok(false);
            }
            read_ticks(&form, &mut typed)?;
        }
        let request = SetDirectoryJoiningRequest { directory_id, joining: Some(typed.clone()) };
        gateway.join_links(person.clone()).set_directory_joining(request).await?;
        Ok::<_, FormRejection>(true)
    };
    let errors = match form.submit(save).await {
        Ok(true) => return Ok(Redirect::to(&place.path("joining?saved=1")).into_response()),
        Ok(false) => FormErrors::default(),
        Err(rejection) => rejection.explain(form_messages::JOINING)?,
    };
    show_form(&gateway, &person, place, Some(typed), picker, errors).await
}

fn read_ticks(form: &Form, joining: &mut DirectoryJoining) -> Result<(), FormErrors> {
    joining.roles = form.texts("roles").map(str::to_owned).collect();
    for (application, role) in
        form.texts("application_roles").filter_map(|ticked| ticked.split_once(' '))
    {
        if !joining.application_id.is_empty() && joining.application_id != application {
            return Err(FormErrors::one("applications", translate("joining.one-application")));
        }
        application.clone_into(&mut joining.application_id);
        joining.application_roles.push(role.to_owned());
    }
    match joining.roles.is_empty() {
        true => Err(FormErrors::one("roles", translate("joining.no-role"))),
        false => Ok(()),
    }
}

async fn show_form(
    gateway: &Gateway,
    person: &Auth,
    place: Place,
    typed: Option<DirectoryJoining>,
    mut picker: Picker,
    errors: FormErrors,
) -> Result<Response, Problem> {
    let request = GetDirectoryJoiningRequest { directory_id: place.directory.id.clone() };
    let stored = gateway.join_links(person.clone()).get_directory_joining(request).await?;
    let stored = stored.into_inner().joining.unwrap_or_default();
    let shown = typed.unwrap_or_else(|| match stored.organisation_id.as_str() {
        "" => DirectoryJoining {
            organisation_id: place.directory.root_id.clone(),
            ..Default::default()
        },
        _ => stored.clone(),
    });
    if !shown.organisation_id.is_empty() {
        let request = GetOrganisationRequest { id: shown.organisation_id.clone() };
        let found = gateway.organisations(person.clone()).get_organisation(request).await?;
        let typed = found.into_inner().organisation.unwrap_or_default().display_name;
        picker = Picker { typed, picked: shown.organisation_id.clone(), ..Picker::default() };
    }
    let application = MappedApplication {
        application_id: shown.application_id.clone(),
        roles: shown.application_roles.clone(),
    };
    let ticked = GroupMapping {
        organisation_id: shown.organisation_id.clone(),
        applications: vec![application],
        ..Default::default()
    };
    let mut choices = Choices::read(gateway, person, &place.directory, &ticked, None).await?;
    if let Some(Choices { roles, .. }) = &mut choices {
        // Only roles that allow no more than `user` are not administrative.
        let plain =
            roles.iter().find(|role| role.key == "user").cloned().unwrap_or_default().permissions;
        roles.retain(|role| role.permissions.iter().all(|permission| plain.contains(permission)));
    }
    Ok(page(errors.status(), Joining { place, stored, shown, picker, choices, errors }))
}
