use api::identity::v1::{
    EraseInviteeRequest, GetUserRequest, ListUsersRequest, SuspensionCause, User, UserStatus,
};
use askama::Template;
use axum::{extract::State, response::Response};
use gateway_web::{
    Form, FormErrors, SignedIn, Submitted,
    http::{clients::Gateway, input::Query, problem::Problem},
    page, request_context, translate,
};
use service::Auth;

use super::{tabs, user::apply};
use crate::{
    answers::{self, Answer, FormResults, for_each_ticked},
    form_messages,
    lists::{self, BY_DATE, Choices, List, SIGN_INS, day},
    tabs::{Tabs, name_or_address},
};

/// The choices of the list: the value of `status`, the words for people, and what is listed.
const CHOICES: [(&str, &str, UserStatus); 4] = [
    ("", "users-all", UserStatus::Unspecified),
    ("active", "users-active", UserStatus::Active),
    ("invited", "users-invited", UserStatus::Invited),
    ("suspended", "users-suspended", UserStatus::Suspended),
];

#[derive(Template)]
#[template(path = "platform/users.html")]
struct Users {
    tabs: Tabs,
    list: List,
    users: Vec<User>,
    answers: Vec<Answer>,
    errors: FormErrors,
}

impl Users {
    /// Returns true if the staff has searched all accounts for an address. Invitations outlive an unused account.
    fn may_erase_invitee(&self) -> bool {
        self.tabs.may(kernel::Permission::UsersManage)
            && kernel::EmailAddress::parse(self.list.get("query")).is_ok()
            && ["status", "sign_in"].into_iter().all(|it| self.list.get(it).is_empty())
    }

    /// Returns true if the list has ticks and a bar of buttons.
    fn has_ticks(&self) -> bool {
        self.tabs.may(kernel::Permission::UsersManage)
            && (self.has_suspendable() || self.has_resumable())
    }

    fn has_suspendable(&self) -> bool {
        self.users.iter().any(|it| may_change(it) && is_suspendable(it))
    }

    fn has_resumable(&self) -> bool {
        self.users.iter().any(is_resumable)
    }

    fn choices(&self) -> Choices {
        lists::choices(&CHOICES)
    }

    fn sign_ins(&self) -> Choices {
        lists::choices(&SIGN_INS)
    }
}

/// Returns true if the staff can suspend or erase an account. People manage their own account on its own page, and
/// nobody can lock out the platform owner.
pub(super) fn may_change(user: &User) -> bool {
    let is_own = request_context::user().is_some_and(|own| own.id == user.id);
    !is_own && !user.is_platform_owner && user.status() != UserStatus::Disposed
}

/// Returns true if the account's directory has deactivated it.
pub(super) fn is_deactivated(user: &User) -> bool {
    user.suspension_causes().any(|it| it == SuspensionCause::Directory)
}

/// Returns true if an administrator has suspended the account.
pub(super) fn is_resumable(user: &User) -> bool {
    user.suspension_causes().any(|it| it == SuspensionCause::Administrator)
}

/// Returns true if a suspension changes something. That of a deactivated account outlasts its reactivation.
pub(super) fn is_suspendable(user: &User) -> bool {
    user.status() == UserStatus::Active || (is_deactivated(user) && !is_resumable(user))
}

/// Says whether an enrolled person has an app or a passkey. `if_none` is a message; the export keeps its released one.
fn mfa_in_words(user: &User, if_none: &str) -> String {
    match user.has_mfa.filter(|_| user.status() != UserStatus::Invited) {
        Some(true) => translate("member-two-step-on"),
        Some(false) => translate(if_none),
        None => String::new(),
    }
}

/// Says the status of an account. Empty if the person can sign in.
pub(super) fn status_in_words(user: &User) -> String {
    match user.status() {
        UserStatus::Active if user.email_dispute.is_some() => translate("user-disputed"),
        UserStatus::Invited => translate("member-invited"),
        UserStatus::Suspended if !is_resumable(user) => translate("user-deactivated"),
        UserStatus::Suspended => translate("member-suspended"),
        UserStatus::Active | UserStatus::Disposed | UserStatus::Unspecified => String::new(),
    }
}

fn read(parameters: Query) -> Result<List, Problem> {
    List::read("/platform/users".to_owned(), parameters, &["query", "status", "sign_in"], BY_DATE)
}

fn request(list: &List) -> ListUsersRequest {
    let (inactive_days, without_mfa) = lists::chosen(&SIGN_INS, list.get("sign_in"));
    ListUsersRequest {
        inactive_days,
        without_mfa,
        query: list.get("query").to_owned(),
        status: lists::chosen(&CHOICES, list.get("status")).into(),
        order_by: list.order().to_owned(),
        page_token: list.page_token.clone(),
        ..Default::default()
    }
}

/// `GET /platform/users?query=&status=&sign_in=&order=&page_token=`: lists the accounts of people.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 for people who may not manage accounts.
pub(super) async fn list(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    parameters: Query,
) -> Result<Response, Problem> {
    show(&gateway, &person, read(parameters)?, FormResults::default()).await
}

async fn show(
    gateway: &Gateway,
    person: &Auth,
    list: List,
    FormResults { answers, errors, .. }: FormResults,
) -> Result<Response, Problem> {
    let request = ListUsersRequest { show_total: true, ..request(&list) };
    let mut users = gateway.users(person.clone());
    let (tabs, found) = tokio::try_join!(tabs(gateway, person, "users"), async {
        Ok(users.list_users(request).await?.into_inner())
    })?;
    let list = list.found(found.total_size, found.next_page_token);
    Ok(page(errors.status(), Users { tabs, list, users: found.users, answers, errors }))
}

/// `POST /platform/users` with the filter of the list: does `sign-out`, `suspend` or `resume` for the ticked people,
/// and shows the list with an answer for each. `erase-invitee` erases the address that was searched for.
///
/// Errors: 422 with the list if nobody is ticked.
pub(super) async fn change(
    State(gateway): State<Gateway>,
    parameters: Query,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let list = read(parameters)?;
    let outcome = if form.text("action") == "erase-invitee" {
        form.submit(erase_invitee(&gateway, &person, list.get("query"))).await
    } else {
        form.submit(for_each_ticked(&form, |id| answer(&gateway, &person, &form, id))).await
    };
    show(&gateway, &person, list, FormResults::of(outcome)?).await
}

async fn erase_invitee(
    gateway: &Gateway,
    person: &Auth,
    email: &str,
) -> Result<Vec<Answer>, tonic::Status> {
    let request = EraseInviteeRequest { email: email.to_owned() };
    let outcome = gateway.users(person.clone()).erase_invitee(request).await;
    let outcome = outcome.map(|_| translate("users-erase-done")).map_err(Problem::from);
    Ok(vec![Answer::of(email, email, outcome, form_messages::ERASED_INVITEE)])
}

async fn answer(gateway: &Gateway, person: &Auth, form: &Form, id: String) -> Answer {
    let action = answers::action(form);
    let mut name = String::new();
    let outcome = async {
        let message = match action {
            "sign-out" => "answer-signed-out",
            "suspend" => "answer-suspended",
            "resume" => "answer-resumed",
            _ => return Err(Problem::malformed("The list has no such action.")),
        };
        let request = GetUserRequest { id: id.clone(), ..Default::default() };
        let found = gateway.users(person.clone()).get_user(request).await?;
        let user = found.into_inner().user.unwrap_or_default();
        name_or_address(&user.display_name, &user.email).clone_into(&mut name);
        apply(gateway, person, &id, action).await?;
        if action == "resume" && is_deactivated(&user) {
            return Ok(translate("answer-still-deactivated"));
        }
        Ok(translate(message))
    };
    let outcome = outcome.await;
    Answer::of(&id, &name, outcome, form_messages::USER)
}

/// `GET /platform/users.csv` with the filter of the list: returns all matching accounts as a CSV file.
///
/// Errors: as for the list.
pub(super) async fn export(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    parameters: Query,
) -> Result<Response, Problem> {
    let request = request(&read(parameters)?);
    tabs(&gateway, &person, "users").await?;
    let page = move |page_token| {
        let request = ListUsersRequest { page_size: 100, page_token, ..request.clone() };
        let mut service = gateway.users(person.clone());
        async move {
            let found = service.list_users(request).await?.into_inner();
            Ok((found.users, found.next_page_token))
        }
    };
    let cells = |user: User, zone| {
        let status = Some(status_in_words(&user)).filter(|it| !it.is_empty());
        let status = status.unwrap_or_else(|| translate("member-active"));
        let mfa = mfa_in_words(&user, "member-two-step-off");
        let since = day(user.created_at, zone);
        [user.display_name, user.email, status, since, day(user.last_sign_in_at, zone), mfa]
    };
    let titles =
        ["import-name", "address", "state", "user-since", "member-last-sign-in", "member-two-step"];
    lists::export("users", titles, page, cells).await
}
