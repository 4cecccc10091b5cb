//! The page on which a person approves the device sign-in of a client, such as `usher login`.
//!
//! The code of an application leads on to the usual authorisation, which asks for consent.
//!
//! Opening the page changes nothing, even if the link contains the code. Only the buttons do.

use api::identity::v1::{
    ApproveDeviceLoginRequest, DenyDeviceAuthorisationRequest, DenyDeviceLoginRequest, DeviceLogin,
    FindDeviceAuthorisationRequest, GetDeviceLoginRequest,
};
use askama::Template;
use axum::{
    Router,
    extract::State,
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    FormErrors, SignedIn, Submitted,
    form_rejection::{FormRejection, show_again},
    http::{
        clients::Gateway,
        input::Query,
        problem::Problem,
        routing::{get_post, post},
    },
    notice::{notice, notice_with_help},
    openid::{authorisation::device_path, reply::GONE_BACK},
    page, translate,
};
use service::Auth;

use crate::form_messages;

pub(crate) fn routes() -> Router<Gateway> {
    Router::new()
        .route("/device", get_post(show, decide))
        .route(kernel::DEVICE_ANSWER_PATH, post(deny_application))
}

/// The form for the code.
#[derive(Template)]
#[template(path = "device/code.html")]
struct Code {
    code: String,
    errors: FormErrors,
}

/// The client that wants to sign the person in.
#[derive(Template)]
#[template(path = "device/approve.html")]
struct Approve {
    login: DeviceLogin,
}

impl Approve {
    fn program(&self) -> String {
        match &*self.login.device_name {
            "" => translate("device-unknown"),
            name => name.to_owned(),
        }
    }
}

/// `GET /device?code=`: asks for the code. With a code, shows the client that has it, and two buttons.
///
/// Errors: 303 to the sign-in page without a session; 422 with the form for a wrong code; 429 with the form
/// and the waiting time.
async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    mut query: Query,
) -> Result<Response, Problem> {
    match &*query.text("code") {
        "" => Ok(page(StatusCode::OK, Code { code: String::new(), errors: FormErrors::default() })),
        code => offer(&gateway, &person, code).await,
    }
}

/// `POST /device`: approves or denies the sign-in.
///
/// Errors: 422 with the form for a wrong code; 429 with the form and the waiting time.
async fn decide(
    State(gateway): State<Gateway>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let code = form.text("code");
    let user_code = code.to_owned();
    let mut logins = gateway.device_logins(person.clone());
    let decide = async {
        match form.text("decision") {
            "approve" => {
                logins.approve_device_login(ApproveDeviceLoginRequest { user_code }).await?;
                Ok(notice(StatusCode::OK, "device-approved", Some("/account")))
            }
            "deny" => {
                logins.deny_device_login(DenyDeviceLoginRequest { user_code }).await?;
                Ok(notice(StatusCode::OK, "device-denied", Some("/")))
            }
            _ => Err(Problem::malformed(
                "The form has no decision. Open the page again and use one of its buttons.",
            )),
        }
    };
    match form.submit(decide).await {
        Ok(response) => Ok(response),
        Err(FormRejection::Service(problem)) => refused(code, problem),
        Err(_) => offer(&gateway, &person, code).await,
    }
}

/// `POST /device/answer`: denies the device grant of an application. The authorisation posts its errors here.
async fn deny_application(
    State(gateway): State<Gateway>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let code = form.text("state");
    let request = DenyDeviceAuthorisationRequest { user_code: code.to_owned() };
    match gateway.open_id(person).deny_device_authorisation(request).await {
        Ok(_) if form.text("error_description") == GONE_BACK => {
            Ok(notice(StatusCode::OK, "device-denied", Some("/")))
        }
        Ok(_) => Ok(notice_with_help(StatusCode::FORBIDDEN, "device-no-access")),
        Err(status) => refused(code, status.into()),
    }
}

/// Shows the client that has a code, or leads to the authorisation of its application (303).
async fn offer(gateway: &Gateway, person: &Auth, code: &str) -> Result<Response, Problem> {
    let request = FindDeviceAuthorisationRequest { user_code: code.to_owned() };
    let found = match gateway.open_id(person.clone()).find_device_authorisation(request).await {
        Ok(answer) => answer.into_inner(),
        Err(status) => return refused(code, status.into()),
    };
    if !found.client_id.is_empty() {
        let path = device_path(&gateway.public_url, &found.client_id, &found.user_code);
        return Ok(Redirect::to(&path).into_response());
    }
    let request = GetDeviceLoginRequest { user_code: code.to_owned() };
    match gateway.device_logins(person.clone()).get_device_login(request).await {
        Ok(answer) => {
            let login = answer.into_inner().device_login.ok_or_else(Problem::internal)?;
            Ok(page(StatusCode::OK, Approve { login }))
        }
        Err(status) => refused(code, status.into()),
    }
}

/// Shows the form for the code again.
fn refused(code: &str, problem: Problem) -> Result<Response, Problem> {
    show_again(problem, form_messages::DEVICE_CODE, |errors| {
        page(errors.status(), Code { code: code.to_owned(), errors })
    })
}
