//! The sign-in history of an account, for the person and for staff.

use api::identity::v1::{GetUserRequest, ListSignInsRequest, SignIn, SignInOutcome};
use askama::Template;
use axum::{
    Router,
    extract::{Path, State},
    http::StatusCode,
    response::Response,
};
use gateway_web::{
    SignedIn, console,
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
        routing::get,
    },
    page, translate, translate_count, translate_with,
};
use kernel::Uuid;
use service::Auth;
use tonic::Status;

use crate::tabs::{Tabs, name_or_address};

pub(crate) fn routes() -> Router<Gateway> {
    let for_staff = Router::new().route("/platform/users/{id}/sign-ins", get(show));
    Router::new().route("/account/sign-ins", get(show_own)).merge(console(for_staff))
}

/// The methods that people can tell apart, with their messages.
const METHODS: [(&str, &str); 9] = [
    ("directory", "sign-in-by-sso"),
    ("social", "sign-in-by-social"),
    ("password", "sign-in-by-password"),
    ("reset_link", "sign-in-by-reset-link"),
    ("passkey", "sign-in-by-passkey"),
    ("app", "sign-in-by-app"),
    ("mail", "sign-in-by-email"),
    ("phone", "sign-in-by-sms"),
    ("recovery_code", "sign-in-by-recovery-code"),
];

/// A table of sign-ins, the newest first.
#[derive(Default, Template)]
#[template(path = "sign_ins/table.html")]
pub(crate) struct SignIns {
    pub entries: Vec<SignIn>,
    next_page_token: String,
}

impl SignIns {
    /// Reads the newest sign-ins of a user.
    pub async fn read(
        gateway: &Gateway,
        person: &Auth,
        user_id: &str,
        page_size: i32,
    ) -> Result<Self, Status> {
        let request =
            ListSignInsRequest { user_id: user_id.to_owned(), page_size, ..Default::default() };
        Self::list(gateway, person, request).await
    }

    async fn list(
        gateway: &Gateway,
        person: &Auth,
        request: ListSignInsRequest,
    ) -> Result<Self, Status> {
        let found = gateway.sessions(person.clone()).list_sign_ins(request).await?.into_inner();
        Ok(Self { entries: found.sign_ins, next_page_token: found.next_page_token })
    }
}

/// Says what happened, such as "Wrong password, 10 times".
fn outcome_in_words(entry: &SignIn) -> String {
    let has_application = !entry.application_display_name.is_empty();
    let outcome = match entry.outcome() {
        SignInOutcome::Succeeded if has_application => "sign-in-outcome.application",
        SignInOutcome::Succeeded => "sign-in-outcome.succeeded",
        SignInOutcome::WrongPassword => "sign-in-outcome.wrong-password",
        SignInOutcome::WrongCode => "sign-in-outcome.wrong-code",
        SignInOutcome::LockedOut => "sign-in-outcome.locked-out",
        SignInOutcome::Suspended => "sign-in-outcome.suspended",
        SignInOutcome::NotEnrolled => "sign-in-outcome.not-enrolled",
        SignInOutcome::PasswordChangeRequired => "sign-in-outcome.password-change",
        SignInOutcome::EmailDisputed => "sign-in-outcome.disputed",
        SignInOutcome::SsoRequired => "sign-in-outcome.sso-required",
        SignInOutcome::SsoRefused => "sign-in-outcome.sso-refused",
        SignInOutcome::NoAccess => "sign-in-outcome.no-access",
        SignInOutcome::Unspecified => "sign-in-outcome",
    };
    let words = translate_with(outcome, "application", &entry.application_display_name);
    match usize::try_from(entry.attempts) {
        Ok(count @ 2..) => format!("{words}, {}", translate_count("sign-in-attempts", count)),
        _ => words,
    }
}

fn methods_in_words(entry: &SignIn) -> String {
    let used = METHODS.iter().filter(|(name, _)| entry.methods.iter().any(|it| it == name));
    Vec::from_iter(used.map(|(_, message)| translate(message))).join(", ")
}

#[derive(Template)]
#[template(path = "sign_ins/show.html")]
struct History {
    /// The platform's breadcrumbs, for staff.
    tabs: Option<Tabs>,
    /// The page about the person, and the words of the link to it.
    back: (String, String),
    sign_ins: SignIns,
}

fn request(user_id: String, mut parameters: Query) -> Result<ListSignInsRequest, Problem> {
    let page_token = parameters.text("page_token");
    ensure_valid([parameters.fields])?;
    Ok(ListSignInsRequest { user_id, page_token, page_size: 0 })
}

/// `GET /account/sign-ins?page_token=`: shows the person's own sign-ins.
///
/// Errors: 303 to the sign-in page without a session.
async fn show_own(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    parameters: Query,
) -> Result<Response, Problem> {
    let sign_ins = SignIns::list(&gateway, &person, request(String::new(), parameters)?).await?;
    let back = ("/account".to_owned(), translate("account-title"));
    Ok(page(StatusCode::OK, History { tabs: None, back, sign_ins }))
}

/// `GET /platform/users/{id}/sign-ins?page_token=`: shows the sign-ins of a person to staff.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 for everybody else.
async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
    parameters: Query,
) -> Result<Response, Problem> {
    let request = request(id.clone(), parameters)?;
    let platform = Uuid::nil().to_string();
    let mut users = gateway.users(person.clone());
    let (tabs, user, sign_ins) = tokio::try_join!(
        Tabs::read(&gateway, &person, &platform, "users"),
        users.get_user(GetUserRequest { id, ..Default::default() }),
        SignIns::list(&gateway, &person, request),
    )?;
    let user = user.into_inner().user.unwrap_or_default();
    let name = name_or_address(&user.display_name, &user.email).to_owned();
    let back = (format!("/platform/users/{}", user.id), name);
    Ok(page(StatusCode::OK, History { tabs: Some(tabs), back, sign_ins }))
}
