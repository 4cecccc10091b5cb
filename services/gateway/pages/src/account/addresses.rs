//! Changes of the email address, and the pages of the links that confirm and undo them.

use api::{
    Reason,
    identity::v1::{
        Challenge, ChallengePurpose, ChallengeState, ConfirmEmailRequest, EmailDispute,
        RequestEmailChangeRequest, UndoEmailChangeRequest, UpdateUserRequest, User,
    },
};
use axum::{
    Router,
    extract::{Path, State},
    http::StatusCode,
    response::Response,
};
use gateway_web::{
    Form, FormErrors, FormRejection, Submitted,
    http::{clients::Gateway, problem::Problem, routing::get_post},
    markup,
    notice::{notice, notice_with_help},
    page,
    request_context::user,
    second_factor::challenge_behind,
    session::{Session, redirect_to_sign_in},
    translate,
};
use prost_types::FieldMask;
use service::Auth;

use super::{Account, done, show_with};
use crate::{
    challenge::{self, LinkButton},
    form_messages,
    second_factor::{ReturnTo, lead},
};

pub(super) fn link_routes() -> Router<Gateway> {
    Router::new()
        .route("/confirm-address/{token}", get_post(show_link, confirm))
        .route("/undo-address/{token}", get_post(show_link, undo))
}

/// `POST /account/address`: emails a link to the new address of the account.
pub(super) async fn request(
    State(gateway): State<Gateway>,
    form: Submitted,
) -> Result<Response, Problem> {
    request_change(&gateway, form, false).await
}

/// `POST /account/recovery-address`: emails a link to a second address of the account. A button removes
/// the address.
pub(super) async fn request_recovery(
    State(gateway): State<Gateway>,
    submitted: Submitted,
) -> Result<Response, Problem> {
    if submitted.form.text("remove").is_empty() {
        return request_change(&gateway, submitted, true).await;
    }
    let Submitted { person, form } = submitted;
    let request = UpdateUserRequest {
        user: Some(User::default()),
        update_mask: Some(FieldMask { paths: vec!["recovery_email".to_owned()] }),
        password: form.text("recovery_password").to_owned(),
        etag: String::new(),
    };
    let Err(rejection) = form.submit(gateway.users(person.clone()).update_user(request)).await
    else {
        return Ok(done());
    };
    if let Some(token) = challenge_behind(&rejection) {
        return lead(&gateway, &token, ReturnTo::page("/account?again=1")).await;
    }
    show_with(&gateway, &person, rejection.explain(&form_messages::password("recovery_password"))?)
        .await
}

/// Emails the link, and shows the account with a notice.
///
/// Errors: 422 with the page, the typed address and all errors.
async fn request_change(
    gateway: &Gateway,
    Submitted { person, form }: Submitted,
    is_recovery: bool,
) -> Result<Response, Problem> {
    let (field, password) = match is_recovery {
        true => ("recovery_email", "recovery_password"),
        false => ("new_email", "email_password"),
    };
    let email = form.text(field).trim().to_owned();
    let request = RequestEmailChangeRequest {
        email: email.clone(),
        password: form.text(password).to_owned(),
        is_recovery,
    };
    let mut challenges = gateway.challenges(person.clone());
    let Err(rejection) = form.submit(challenges.request_email_change(request)).await else {
        let mut account = Account::read(gateway, &person, FormErrors::default()).await?;
        let mut notice = markup("address-sent", "email", &email);
        if gateway.has_mailbox {
            notice = format!("{notice} {}", translate("home-mailbox"));
        }
        account.notice = Some(notice);
        return Ok(account.page());
    };
    if let Some(token) = challenge_behind(&rejection) {
        let path = if is_recovery { "/account/recovery-address" } else { "/account/address" };
        return lead(gateway, &token, ReturnTo::page(path).with(field, &email)).await;
    }
    let rows =
        [&form_messages::new_address(field)[..], &form_messages::password(password)].concat();
    let errors = rejection.explain(&rows)?;
    let mut account = Account::read(gateway, &person, errors).await?;
    account.typed[usize::from(is_recovery)] = email;
    let message = if account.has_password() { "address-once-more" } else { "account-once-more" };
    account.notice = account.errors.is_empty().then(|| translate(message));
    Ok(account.page())
}

/// Where people can ask for another link.
const ACCOUNT: Option<&str> = Some("/account");

/// `GET /confirm-address/{token}` and `GET /undo-address/{token}`: asks the person to press a button. This
/// changes nothing. To confirm an address, the person must sign in first.
///
/// Errors: a page with the reason if the link does not work.
async fn show_link(
    State(gateway): State<Gateway>,
    Path(token): Path<String>,
    _: Session,
) -> Result<Response, Problem> {
    let link = challenge::inspect(&gateway, &token).await?;
    let confirms = [ChallengePurpose::Email, ChallengePurpose::RecoveryEmail];
    if confirms.contains(&link.purpose()) && link.state() == ChallengeState::Pending {
        let Some(user) = user() else {
            return Ok(redirect_to_sign_in(&format!("/confirm-address/{token}")));
        };
        if user.id != link.user_id {
            return Ok(of_another(&token));
        }
    }
    Ok(link_page(&token, &link))
}

fn link_page(token: &str, link: &Challenge) -> Response {
    if let Some(dispute) = &link.email_dispute {
        return dispute_page(token, link, dispute);
    }
    let (path, message) = match link.purpose() {
        ChallengePurpose::Email | ChallengePurpose::RecoveryEmail => {
            ("confirm-address", "address-confirm")
        }
        ChallengePurpose::ReplaceEmail => ("undo-address", "address-replacing"),
        ChallengePurpose::UndoEmail => ("undo-address", "address-undo"),
        _ => return challenge::dead_end("link-invalid", None),
    };
    if link.state() != ChallengeState::Pending {
        return challenge::dead_end_of(link, ACCOUNT);
    }
    let content = LinkButton {
        action: format!("/{path}/{token}"),
        heading: translate(&format!("{message}.title")),
        about: markup(
            message,
            "email",
            if link.new_email.is_empty() { &link.email } else { &link.new_email },
        ),
        button: translate(&format!("{message}.button")),
    };
    page(StatusCode::OK, content)
}

/// Shows how the dispute about an account stands. The present address can object with the link that it got.
fn dispute_page(token: &str, link: &Challenge, dispute: &EmailDispute) -> Response {
    let is_waiting = dispute.ends_at.is_some();
    let has_objection =
        link.state() == ChallengeState::Pending && link.email != dispute.former_email;
    if !is_waiting || !has_objection {
        let message = if is_waiting { "address-waiting" } else { "address-undecided" };
        return notice_with_help(StatusCode::OK, message);
    }
    let content = LinkButton {
        action: format!("/undo-address/{token}"),
        heading: translate("address-keep.title"),
        about: markup("address-keep", "email", &dispute.former_email),
        button: translate("address-keep.button"),
    };
    page(StatusCode::OK, content)
}

/// `POST /confirm-address/{token}`: gives the account of the signed-in person its new address.
///
/// Errors: a page with the reason. If somebody else has asked for the link, it leads to the sign-in page
/// (403).
async fn confirm(
    State(gateway): State<Gateway>,
    Path(token): Path<String>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let link = challenge::inspect(&gateway, &token).await?;
    let request = ConfirmEmailRequest { link_token: token.clone() };
    match form.submit(gateway.challenges(person).confirm_email(request)).await {
        Ok(_) => Ok(notice(StatusCode::OK, "address-confirmed", Some("/account"))),
        Err(rejection)
            if rejection.is(Reason::LinkInvalid) && link.state() == ChallengeState::Pending =>
        {
            Ok(of_another(&token))
        }
        Err(FormRejection::Service(problem)) => refused(problem),
        Err(_) => Ok(link_page(&token, &link)),
    }
}

/// Says that the link belongs to another account than that of the signed-in person.
fn of_another(token: &str) -> Response {
    let again = format!("/sign-in?next=/confirm-address/{token}");
    notice(StatusCode::FORBIDDEN, "address-of-another", Some(&again))
}

/// `POST /undo-address/{token}`: undoes the change of an address, or objects to that, and says what happens next.
async fn undo(
    State(gateway): State<Gateway>,
    Path(token): Path<String>,
    _: Form,
) -> Result<Response, Problem> {
    challenge::inspect(&gateway, &token).await?;
    let request = UndoEmailChangeRequest { link_token: token.clone() };
    if let Err(status) = gateway.challenges(Auth::Anonymous).undo_email_change(request).await {
        return refused(status.into());
    }
    let link = challenge::inspect(&gateway, &token).await?;
    Ok(match &link.email_dispute {
        Some(dispute) => dispute_page(&token, &link, dispute),
        None if link.purpose() == ChallengePurpose::ReplaceEmail => {
            notice(StatusCode::OK, "address-kept", None)
        }
        None => notice(StatusCode::OK, "address-undone", None),
    })
}

fn refused(problem: Problem) -> Result<Response, Problem> {
    match problem.reason() {
        Reason::EmailTaken => Ok(notice(StatusCode::CONFLICT, "address-taken", Some("/sign-in"))),
        Reason::DirectoryRequired => {
            Ok(notice_with_help(StatusCode::CONFLICT, "address-sso-required"))
        }
        reason => challenge::dead_end_for(reason, ACCOUNT).ok_or(problem),
    }
}
