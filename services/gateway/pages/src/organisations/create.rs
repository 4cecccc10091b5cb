use api::{
    Reason,
    identity::v1::{UpdateUserRequest, User},
    organisation::v1::CreateOrganisationRequest,
};
use askama::Template;
use axum::{
    extract::State,
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    FormErrors, FormRejection, Submitted,
    http::{clients::Gateway, problem::Problem},
    page,
    request_context::user,
    session::{SignedIn, set_user},
    translate,
};
use kernel::{DisplayName, Permission};
use prost_types::FieldMask;
use service::Auth;
use tonic::Status;

use crate::{form_messages, home::checklist};

/// The name that the identity service gives to a new platform owner. Invitations must not come from it.
const NAME_OF_NEW_OWNER: &str = "Platform owner";

#[derive(Template)]
#[template(path = "organisations/create.html")]
struct CreateForm {
    /// The typed name of the organisation.
    display_name: String,
    /// The typed name of the person. `None` if they have a name already.
    your_name: Option<String>,
    /// Sent with the form, so that a second click creates no second organisation.
    request_id: String,
    errors: FormErrors,
}

/// Returns true if nobody has asked the signed-in person for a name yet.
fn needs_name() -> bool {
    user().is_some_and(|user| user.is_platform_owner && user.display_name == NAME_OF_NEW_OWNER)
}

fn form(
    gateway: &Gateway,
    status: StatusCode,
    [display_name, your_name]: [String; 2],
    errors: FormErrors,
) -> Response {
    let your_name = needs_name().then_some(your_name);
    let request_id = gateway.clock.new_id().to_string();
    page(status, CreateForm { display_name, your_name, request_id, errors })
}

/// `GET /organisations/new`: shows the form for a new organisation that is below no other.
///
/// Errors: 303 to the sign-in page without a session; 403 if the person may not create one.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
) -> Result<Response, Problem> {
    if !gateway.allows_at_platform(person, Permission::OrganisationsCreate).await? {
        let detail = "You may not create organisations here.";
        return Err(Problem::new(StatusCode::FORBIDDEN, Reason::PermissionMissing, detail));
    }
    Ok(form(&gateway, StatusCode::OK, Default::default(), FormErrors::default()))
}

/// `POST /organisations/new`: creates an organisation, and leads on to the next step of the checklist, or else to
/// inviting people (303). Before that, it saves the name of a person who had none.
///
/// Errors: 422 with the form if a name is not valid.
pub(super) async fn create(
    State(gateway): State<Gateway>,
    Submitted { person, form: sent }: Submitted,
) -> Result<Response, Problem> {
    let typed = ["display_name", "your_name"].map(|field| sent.text(field).trim().to_owned());
    let [display_name, your_name] = &typed;
    let create = async {
        let mut errors = FormErrors::default();
        if DisplayName::parse(display_name).is_err() {
            errors.add("display_name", translate("create-wrong-name"));
        }
        if needs_name() && DisplayName::parse(your_name).is_err() {
            let message = if your_name.is_empty() { "enter-name" } else { "name-wrong" };
            errors.add("your_name", translate(message));
        }
        errors.require_none()?;
        if needs_name() {
            save_name(&gateway, &person, your_name).await?;
        }
        let request = CreateOrganisationRequest {
            display_name: display_name.clone(),
            request_id: sent.text("request_id").to_owned(),
            ..Default::default()
        };
        let answer = gateway.organisations(person.clone()).create_organisation(request).await?;
        Ok::<_, FormRejection>(answer.into_inner().organisation.unwrap_or_default().id)
    };
    let errors = match sent.submit(create).await {
        Ok(id) => {
            let next = checklist::next_path(&gateway, &person).await;
            let next = next.unwrap_or_else(|| format!("/invite/{id}"));
            return Ok(Redirect::to(&next).into_response());
        }
        Err(rejection) => rejection.explain(form_messages::NEW_ORGANISATION)?,
    };
    Ok(form(&gateway, errors.status(), typed, errors))
}

async fn save_name(gateway: &Gateway, person: &Auth, name: &str) -> Result<(), Status> {
    let request = UpdateUserRequest {
        user: Some(User { display_name: name.to_owned(), ..Default::default() }),
        update_mask: Some(FieldMask { paths: vec!["display_name".to_owned()] }),
        ..Default::default()
    };
    let saved = gateway.users(person.clone()).update_user(request).await?;
    set_user(saved.into_inner().user);
    Ok(())
}
