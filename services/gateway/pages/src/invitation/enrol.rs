use api::{Reason, identity::v1::FactorStep};
use axum::{
    extract::State,
    http::StatusCode,
    response::{IntoResponse, Redirect, Response},
};
use gateway_web::{
    Form, FormErrors,
    http::{clients::Gateway, problem::Problem, visitor::Visitor},
    second_factor::{challenge_of, keep},
    session::{NewSession, Session},
    translate,
};
use kernel::parse_phone;

use super::{
    error::{DeadEnd, LinkError},
    forms,
    join::join_after_sign_in,
    link::{Link, LinkToken},
};
use crate::{password, person_name::TypedName, second_factor::lead};

/// `POST /invitations/{token}/enrol`: sets the name and the password of the invitee, and makes them a member.
///
/// If the organisation wants a code by phone or a strong factor, the first form leads to that challenge (303).
/// After a challenge with a passkey, the password is optional.
///
/// Errors: 422 with the form, all errors and the typed name; 409 with the sign-in form if the person has
/// enrolled before with another password; 409 with the button for their identity provider if they need that; the pages of [`super::open`].
pub(super) async fn enrol(
    State(gateway): State<Gateway>,
    token: LinkToken,
    visitor: Visitor,
    earlier: Session,
    form: Form,
) -> Result<Response, LinkError> {
    let mut link = Link::submitted(&gateway, token).await?;
    if link.is_enrolled {
        return sign_in_again(&gateway, &visitor, &link, &form, earlier).await;
    }
    let visitor = link.follow_challenge(&gateway, visitor).await;
    if link.asks_for_phone() {
        // The form shows the typed number again.
        form.text("phone").trim().clone_into(&mut link.invitation.phone);
    }
    if link.needs_challenge() {
        return begin_challenge(&gateway, &link).await;
    }
    link.name = TypedName::read(&form);
    // The form is checked before anything changes, so that the person sees all errors at once.
    let mut errors = link.name.errors();
    let has_password = !form.text("password").is_empty() || !form.text("password_again").is_empty();
    if has_password || link.needs_password() {
        password::check(&form, &mut errors);
    }
    check_phone(&link, &mut errors);
    if !errors.is_empty() {
        return Ok(form_again(&link, errors));
    }
    let enrolled = gateway.enrol(
        &visitor,
        &link.token,
        link.name.for_request(),
        form.text("password"),
        form.text("phone").trim(),
    );
    let answer = match enrolled.await {
        Ok(answer) => answer,
        Err(status) => {
            let problem = Problem::from(status);
            return match problem.reason() {
                Reason::AlreadyEnrolled => {
                    sign_in_again(&gateway, &visitor, &link, &form, earlier).await
                }
                Reason::DirectoryRequired => Ok(offer_directory(&link)),
                _ if let Some(token) = challenge_of(&problem) => {
                    Ok(lead(&gateway, &token, link.return_to("enrol")).await?)
                }
                _ => refused(&link, problem),
            };
        }
    };
    let invitee = NewSession::new(answer.tokens, answer.device_token, answer.user)?;
    let joined = join_after_sign_in(&gateway, &link, invitee, earlier).await;
    joined.map_err(|error| match error {
        LinkError::Failed(mut problem) => {
            // The page says that the account is ready, and how to go on.
            problem.reason = Reason::JoinUnfinished.as_str().into();
            LinkError::Failed(problem)
        }
        other => other,
    })
}

/// Leads to the challenge that comes before the name and the password. The number in the form is checked first.
async fn begin_challenge(gateway: &Gateway, link: &Link) -> Result<Response, LinkError> {
    let mut errors = FormErrors::default();
    check_phone(link, &mut errors);
    if !errors.is_empty() {
        return Ok(form_again(link, errors));
    }
    let begun = gateway.begin_link_challenge(&link.token, &link.invitation.phone).await;
    let challenge = match begun.map_err(Problem::from) {
        Err(problem) if problem.reason() == Reason::DirectoryRequired => {
            return Ok(offer_directory(link));
        }
        begun => begun?,
    };
    let return_to = link.return_to("enrol");
    // Without an SMS gateway, no step is left.
    if challenge.step() == FactorStep::Done {
        return Ok(keep(gateway, &challenge.token, Redirect::to(&return_to.next).into_response()));
    }
    Ok(lead(gateway, &challenge.token, return_to).await?)
}

/// Answers a form that was opened before the organisation refused password accounts.
fn offer_directory(link: &Link) -> Response {
    (StatusCode::CONFLICT, forms::directory(link)).into_response()
}

fn check_phone(link: &Link, errors: &mut FormErrors) {
    if link.asks_for_phone() && parse_phone(&link.invitation.phone).is_err() {
        errors.add("phone", translate("phone-wrong"));
    }
}

/// Signs in a person who has enrolled before, with the password of this form.
///
/// If a form is submitted twice, the browser shows only the second response. So the second request must lead
/// to the same page as the first. With a wrong password, the person gets the sign-in form.
async fn sign_in_again(
    gateway: &Gateway,
    visitor: &Visitor,
    link: &Link,
    form: &Form,
    earlier: Session,
) -> Result<Response, LinkError> {
    // The form of an enrolment with a passkey must not count as a wrong password.
    if form.text("password").is_empty() {
        return match link.is_accepted {
            true => Err(DeadEnd::used(link.redirect_url.clone())),
            false => Ok(forms::sign_in_instead(link)),
        };
    }
    match gateway
        .sign_in_browser(visitor, &link.account_email, form.text("password"))
        .await
        .map_err(Problem::from)
    {
        Ok(answer) => {
            let invitee = NewSession::new(answer.tokens, answer.device_token, answer.user)?;
            join_after_sign_in(gateway, link, invitee, earlier).await
        }
        Err(ref problem) if let Some(token) = challenge_of(problem) => {
            Ok(lead(gateway, &token, link.acceptance()).await?)
        }
        Err(_) if link.is_accepted => Err(DeadEnd::used(link.redirect_url.clone())),
        Err(_) => Ok(forms::sign_in_instead(link)),
    }
}

/// Shows the errors of the identity service in the form, for example that a password is too common.
fn refused(link: &Link, problem: Problem) -> Result<Response, LinkError> {
    if problem.errors.iter().any(|error| error.field == "link_token") {
        return Err(DeadEnd::Invalid.into());
    }
    let mut errors = FormErrors::default();
    password::refuse(&problem, "password", &mut errors);
    if errors.is_empty() { Err(problem.into()) } else { Ok(form_again(link, errors)) }
}

fn form_again(link: &Link, errors: FormErrors) -> Response {
    forms::enrolment(StatusCode::UNPROCESSABLE_ENTITY, link, errors)
}
