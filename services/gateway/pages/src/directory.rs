//! SSO sign-in: the redirect to an identity provider, and the return from it.

mod saml_provider;

use std::collections::BTreeMap;

use api::{
    Reason,
    identity::v1::{
        BeginDirectorySignInRequest, Device, DirectoryFailure, DirectoryFinding, DirectoryTrial,
        FinishDirectorySignInRequest, FinishDirectorySignInResponse,
        begin_directory_sign_in_request::Person,
    },
};
use askama::Template;
use axum::{
    Router,
    extract::{Path, State},
    http::{StatusCode, Uri},
    response::{IntoResponse, Redirect, Response},
};
use gateway_web::{
    http::{
        clients::Gateway, cookies, input::Query, problem::Problem, routing::get_post,
        security_headers::allow_redirects, visitor::Visitor,
    },
    language,
    notice::notice,
    openid::{
        application_of,
        authorisation::{PATH, demands_on_directory},
        parameters::{Parameters, with_query},
        reply::{ClientRedirect, Reply},
    },
    page,
    session::{NewSession, Session, sign_in_path},
};
use service::Auth;
use url::form_urlencoded;

use crate::{
    invitation::{error::LinkError, join::join_from_directory, link::LinkToken},
    second_factor::{self, ReturnTo},
};

/// Size of the form input that is preserved during an SSO sign-in.
const MAX_RETURN_STATE_BYTES: usize = 32_000;

const ACCOUNT: &str = "/account";

pub(crate) fn routes() -> Router<Gateway> {
    Router::new()
        .route("/directories/{id}/return", get_post(come_back, forward_form))
        .merge(saml_provider::routes())
}

#[derive(Template)]
#[template(path = "directory/failed.html")]
pub(crate) struct Failed {
    pub why: String,
    /// The page on which the person can begin again.
    pub again: String,
    /// Another way in, if there is one.
    pub advice: Option<String>,
}

impl Failed {
    /// Returns true if the person has come from the page of their account, and is still signed in.
    fn is_from_account(&self) -> bool {
        self.again == ACCOUNT
    }
}

#[derive(Template)]
#[template(path = "directory/not_recent.html")]
struct NotRecent {
    directory: String,
    redirect: ClientRedirect,
}

#[derive(Template)]
#[template(path = "directory/trial.html")]
struct Trial {
    directory: String,
    findings: Vec<DirectoryFinding>,
    claims: BTreeMap<String, String>,
    /// The page of the directory or social provider.
    back: String,
}

/// The button that sends a kept form on.
#[derive(Template)]
#[template(path = "directory/kept.html")]
struct KeptForm {
    return_to: ReturnTo,
}

/// Leads a person to their identity provider (303). `auth` is the gateway's own, or that of a signed-in person.
pub(crate) async fn lead(
    gateway: &Gateway,
    auth: Auth,
    visitor: &Visitor,
    person: Person,
    return_to: &ReturnTo,
) -> Result<Response, Problem> {
    let request = BeginDirectorySignInRequest {
        // Only the gateway may name an IP address.
        device: if matches!(person, Person::Connect(_) | Person::TrialDirectoryId(_)) {
            Some(Device::default())
        } else {
            visitor.browser()
        },
        person: Some(person),
        browser_token: visitor.directory_token.clone(),
        return_state: write(return_to),
        locale: language::own_tag(),
        ..demands_on_directory(&return_to.next)
    };
    let begun = gateway.directories(auth).begin_directory_sign_in(request).await?.into_inner();
    Ok(redirect(gateway, &begun.url, &begun.browser_token))
}

/// Redirects to an identity provider (303), with the cookie that ties the sign-in to this browser.
pub(crate) fn redirect(gateway: &Gateway, url: &str, browser_token: &str) -> Response {
    let mut answer = Redirect::to(url).into_response();
    cookies::set(
        gateway,
        &mut answer,
        cookies::directory_name(gateway),
        browser_token,
        cookies::SSO_COOKIE_LIFETIME,
    );
    answer
}

/// Says why an SSO sign-in has failed, and leads back to where it began.
pub(crate) fn failed(
    answer: FinishDirectorySignInResponse,
    next: &str,
    is_signed_in: bool,
) -> Response {
    let has_two_addresses = answer.actual_email != answer.expected_email;
    let (status, message) = match answer.failure() {
        // A server error would page the operator for one tenant's provider.
        DirectoryFailure::Unavailable => (StatusCode::CONFLICT, "unavailable"),
        DirectoryFailure::AnswerInvalid | DirectoryFailure::Unspecified => {
            (StatusCode::FORBIDDEN, "invalid")
        }
        DirectoryFailure::Denied => (StatusCode::FORBIDDEN, "denied"),
        DirectoryFailure::AddressUnverified => (StatusCode::FORBIDDEN, "unverified"),
        DirectoryFailure::NoAccount => (StatusCode::FORBIDDEN, "no-account"),
        DirectoryFailure::AddressReused => (StatusCode::FORBIDDEN, "reused"),
        DirectoryFailure::OtherPerson if has_two_addresses => match answer.actual_email.as_str() {
            "" => (StatusCode::FORBIDDEN, "no-address"),
            _ => (StatusCode::FORBIDDEN, "other-address"),
        },
        DirectoryFailure::OtherPerson => (StatusCode::FORBIDDEN, "other-person"),
        DirectoryFailure::AccountUnusable => (StatusCode::FORBIDDEN, "unusable"),
        DirectoryFailure::DomainRemoved => (StatusCode::FORBIDDEN, "domain-removed"),
        DirectoryFailure::NotRecent => (StatusCode::FORBIDDEN, "not-recent"),
    };
    let again = starting_page(next, is_signed_in);
    let advice = match (message, again == ACCOUNT) {
        ("unverified", false) => Some("connect"),
        ("other-address", false) => Some("invite-again"),
        ("other-person", false) => Some("resend"),
        ("other-address", true) => Some("change-address"),
        _ => None,
    };
    let values = BTreeMap::from([
        ("directory".to_owned(), answer.directory_display_name),
        ("expected".to_owned(), answer.expected_email),
        ("actual".to_owned(), answer.actual_email),
    ]);
    let say = |id| language::translate_with_all(&format!("directory-failed.{id}"), &values);
    page(status, Failed { why: say(message), again, advice: advice.map(say) })
}

/// Returns the page on which a sign-in began that was to lead to the page `next`.
pub(crate) fn starting_page(next: &str, is_signed_in: bool) -> String {
    if is_signed_in && next.starts_with("/account?") {
        ACCOUNT.to_owned()
    } else if LinkToken::in_path(next).is_some() {
        next.to_owned()
    } else {
        sign_in_path(next)
    }
}

/// `GET /directories/{id}/return`: signs in a person who comes back from their identity provider, and leads on (303).
///
/// If they came from an invitation, it is accepted. A second factor may come first. A trial shows its result.
///
/// Errors: 403 or 503 with the reason; 410 if the sign-in is over, or began in another browser.
async fn come_back(
    State(gateway): State<Gateway>,
    Path(directory_id): Path<String>,
    visitor: Visitor,
    earlier: Session,
    mut query: Query,
) -> Result<Response, Problem> {
    let request = FinishDirectorySignInRequest {
        directory_id,
        browser_token: visitor.directory_token.clone(),
        state: query.text("state"),
        code: query.text("code"),
        iss: query.text("iss"),
        error: query.text("error"),
        device: visitor.browser(),
    };
    let own = gateway.peers.own().await?;
    let answer = match gateway
        .directories(own)
        .finish_directory_sign_in(request)
        .await
        .map_err(Problem::from)
    {
        Ok(answer) => answer.into_inner(),
        Err(problem) if problem.reason() == Reason::JoinLinkFull => {
            return Ok(LinkError::from(problem).into_response());
        }
        Err(problem) if problem.reason() != Reason::ChallengeInvalid => return Err(problem),
        Err(problem) => return Ok(begin_again(&problem, &visitor, &earlier)),
    };
    let return_to = read(&answer.return_state);
    if let Some(trial) = answer.trial {
        return Ok(show_trial(answer.directory_display_name, trial, return_to.next));
    }
    if answer.tokens.is_none() {
        // Only a request with a registered redirect URL has an application.
        let application = application_of(&gateway, &return_to.next).await;
        if answer.failure() == DirectoryFailure::NotRecent
            && let Some(application) = application
            && let Some(request) = Parameters::of_path(&return_to.next, PATH)
        {
            let reply = Reply {
                application: &application.name,
                request: &request,
                issuer: &gateway.public_url,
            };
            let content = NotRecent {
                directory: answer.directory_display_name,
                redirect: reply.login_required(),
            };
            return Ok(allow_redirects(page(StatusCode::FORBIDDEN, content)));
        }
        return match answer.challenge_token.as_str() {
            "" => Ok(failed(answer, &return_to.next, earlier.0.is_some())),
            token => second_factor::lead(&gateway, token, return_to).await,
        };
    }
    // A device keeps its token only for the person who has signed in there last.
    let is_same_person = answer.device_token == visitor.device_token;
    let session = NewSession::new(answer.tokens, answer.device_token, answer.user)?;
    Ok(go_on(&gateway, session, earlier, return_to, is_same_person).await)
}

/// `POST` to a provider's redirect URL: leads its `form_post` to the `GET` route (303), and changes nothing.
///
/// Browsers send no cookie with the form of another site, but they do after this redirect. Other fields are left out,
/// because Apple adds the person's name and address, which do not belong in a URL.
pub(crate) async fn forward_form(uri: Uri, form: Parameters) -> Redirect {
    let fields = ["state", "code", "iss", "error"].map(|name| (name, form.text(name)));
    Redirect::to(&with_query(uri.path(), fields.into_iter().filter(|(_, text)| !text.is_empty())))
}

/// Shows the result of a trial sign-in at the identity provider with this name.
pub(crate) fn show_trial(name: String, trial: DirectoryTrial, back: String) -> Response {
    let claims = trial.claims.into_iter().collect();
    page(StatusCode::OK, Trial { directory: name, findings: trial.findings, claims, back })
}

/// Keeps the new session, and accepts the invitation or leads on. Only the same person gets a kept form back.
pub(crate) async fn go_on(
    gateway: &Gateway,
    session: NewSession,
    earlier: Session,
    return_to: ReturnTo,
    is_same_person: bool,
) -> Response {
    let response = match LinkToken::in_path(&return_to.next).filter(|_| !return_to.kept.is_empty())
    {
        Some(token) => {
            return join_from_directory(gateway, token, session, earlier).await.into_response();
        }
        None if is_same_person && !return_to.kept.is_empty() => {
            allow_redirects(page(StatusCode::OK, KeptForm { return_to }))
        }
        None => Redirect::to(&return_to.next).into_response(),
    };
    session.keep(gateway, earlier, response).await
}

/// Answers a return whose sign-in is over. The next attempt leads to the same application.
pub(crate) fn begin_again(problem: &Problem, visitor: &Visitor, earlier: &Session) -> Response {
    let next = problem.metadata.get("return_state").map(|it| read(it).next);
    let again = next.as_deref().map(sign_in_path);
    if earlier.0.is_some() {
        // The person has reloaded the page, or signed in at another tab.
        return Redirect::to(again.as_deref().unwrap_or("/")).into_response();
    }
    let message =
        if visitor.directory_token.is_empty() { "directory-no-cookie" } else { "directory-over" };
    notice(StatusCode::GONE, message, Some(again.as_deref().unwrap_or("/sign-in")))
}

/// Encodes the next page and the kept form as one text. A kept form that is too large is left out.
pub(crate) fn write(return_to: &ReturnTo) -> String {
    let with = |kept: &[(String, String)]| {
        form_urlencoded::Serializer::new(String::new())
            .append_pair("next", &return_to.next)
            .extend_pairs(kept)
            .finish()
    };
    Some(with(&return_to.kept))
        .filter(|it| it.len() <= MAX_RETURN_STATE_BYTES)
        .unwrap_or_else(|| with(&[]))
}

pub(crate) fn read(return_state: &str) -> ReturnTo {
    let mut pairs = form_urlencoded::parse(return_state.as_bytes()).into_owned();
    let next = pairs.next().unwrap_or_default().1;
    ReturnTo { kept: pairs.collect(), ..ReturnTo::page(&next) }
}
