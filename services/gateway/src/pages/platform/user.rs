use api::{
    identity::v1::{
        CancelEmailChangeRequest, CancelFactorResetRequest, Challenge, ChallengePurpose,
        DecideEmailDisputeRequest, EraseUserRequest, GetUserRequest, ListFactorsResponse,
        RemoveDirectoryIdentityRequest, ReplaceEmailRequest, RequestFactorResetRequest,
        ResumeUserRequest, RevokeUserSessionsRequest, SuspendUserRequest, UpdateUserRequest, User,
        UserStatus,
    },
    organisation::v1::{ListSubjectMembershipsRequest, Membership},
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use prost_types::FieldMask;
use service::Auth;
use tonic::Status;

use super::{
    tabs,
    users::{may_change, status_in_words},
};
use crate::{
    http::{clients::Gateway, problem::Problem, timestamp::moment},
    pages::{
        challenge::{email_changes, list_factors},
        form_messages,
        tabs::{Tabs, name_or_address},
    },
    web::{Form, FormErrors, SignedIn, Submitted, language, page, request_context},
};

#[derive(Template)]
#[template(path = "platform/user.html")]
struct OneUser {
    tabs: Tabs,
    user: User,
    /// The first hundred memberships.
    memberships: Vec<Membership>,
    has_more: bool,
    /// The address that the account gets soon, if nobody objects.
    replacement: Option<Challenge>,
    factors: ListFactorsResponse,
    /// The typed new address.
    new_email: String,
    errors: FormErrors,
}

impl OneUser {
    async fn read(
        gateway: &Gateway,
        person: &Auth,
        id: &str,
        errors: FormErrors,
    ) -> Result<Self, Problem> {
        let mut users = gateway.users(person.clone());
        let mut memberships = gateway.memberships(person.clone());
        let of_user = ListSubjectMembershipsRequest {
            user_id: id.to_owned(),
            page_size: 100,
            ..Default::default()
        };
        let (tabs, user, listed) = tokio::try_join!(
            tabs(gateway, person, "users"),
            async { Ok(users.get_user(GetUserRequest { id: id.to_owned() }).await?.into_inner()) },
            async { Ok(memberships.list_subject_memberships(of_user).await?.into_inner()) },
        )?;
        let user = user.user.ok_or_else(Problem::internal)?;
        let has_more = !listed.next_page_token.is_empty();
        let replacement = email_changes(gateway, person, id)
            .await
            .into_iter()
            .find(|it| !it.new_email.is_empty());
        Ok(Self {
            tabs,
            user,
            memberships: listed.memberships,
            has_more,
            replacement,
            factors: list_factors(gateway, person, id).await.unwrap_or_default(),
            new_email: String::new(),
            errors,
        })
    }

    fn may_change(&self) -> bool {
        may_change(&self.user)
    }

    /// Returns true if the signed-in person may give the account another address.
    fn may_replace_address(&self) -> bool {
        self.may_change()
            && self.is_active()
            && request_context::user().is_some_and(|user| user.is_platform_owner)
    }

    /// Returns true if the signed-in person may ask to remove all factors, or agree as the second one.
    fn may_reset_factors(&self) -> bool {
        let own = request_context::user().unwrap_or_default().id;
        let is_open = self
            .factors
            .reset
            .as_ref()
            .is_none_or(|it| it.due_at.is_none() && it.requester_id != own);
        own != self.user.id && self.is_active() && is_open
    }

    fn is_active(&self) -> bool {
        self.user.status() == UserStatus::Active
    }

    fn is_suspended(&self) -> bool {
        self.user.status() == UserStatus::Suspended
    }

    fn since(&self) -> String {
        moment(self.user.created_at).map(|at| language::date(&at)).unwrap_or_default()
    }
}

/// `GET /platform/users/{id}`: shows the account of a person, and where they are a member.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 for people who may not manage accounts.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
) -> Result<Response, Problem> {
    let content = OneUser::read(&gateway, &person, &id, FormErrors::default()).await?;
    Ok(page(StatusCode::OK, content))
}

/// `POST /platform/users/{id}`: does what the pressed button says, and leads back to the page, or to the list
/// if the account was erased (303).
///
/// Errors: 422 with the page and the reason.
pub(super) async fn change(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let action = form.text("action");
    let of_address =
        [form_messages::REPLACED_ADDRESS, &form_messages::password("own_password")].concat();
    let (outcome, rows) = match form.text("winner") {
        _ if action == "address" => {
            (form.submit(replace_address(&gateway, &person, &id, &form)).await, &*of_address)
        }
        "" => (form.submit(apply(&gateway, &person, &id, action)).await, form_messages::USER),
        email => (form.submit(decide(&gateway, &person, &id, email)).await, form_messages::DISPUTE),
    };
    let Err(rejection) = outcome else {
        let next = match action {
            "erase" => "/platform/users".to_owned(),
            _ => format!("/platform/users/{id}"),
        };
        return Ok(Redirect::to(&format!("{next}?saved=1")).into_response());
    };
    let errors = rejection.explain(rows)?;
    let content = OneUser::read(&gateway, &person, &id, errors).await?;
    Ok(page(
        content.errors.status(),
        OneUser { new_email: form.text("new_email").to_owned(), ..content },
    ))
}

async fn replace_address(
    gateway: &Gateway,
    person: &Auth,
    id: &str,
    form: &Form,
) -> Result<(), Status> {
    let request = ReplaceEmailRequest {
        user_id: id.to_owned(),
        email: form.text("new_email").trim().to_owned(),
        password: form.text("own_password").to_owned(),
    };
    gateway.challenges(person.clone()).replace_email(request).await.map(drop)
}

/// Gives the account to one of the two addresses that want it.
async fn decide(gateway: &Gateway, person: &Auth, id: &str, email: &str) -> Result<(), Status> {
    let request = DecideEmailDisputeRequest { id: id.to_owned(), email: email.to_owned() };
    gateway.users(person.clone()).decide_email_dispute(request).await.map(|_| ())
}

pub(super) async fn apply(
    gateway: &Gateway,
    person: &Auth,
    id: &str,
    action: &str,
) -> Result<(), Status> {
    let mut users = gateway.users(person.clone());
    let id = id.to_owned();
    match action {
        "suspend" => users.suspend_user(SuspendUserRequest { id }).await.map(|_| ()),
        "resume" => users.resume_user(ResumeUserRequest { id }).await.map(|_| ()),
        "sign-out" => {
            let request = RevokeUserSessionsRequest { user_id: id };
            gateway.sessions(person.clone()).revoke_user_sessions(request).await.map(|_| ())
        }
        "password" => {
            let user = User { id, must_change_password: true, ..User::default() };
            let paths = vec!["must_change_password".to_owned()];
            let request = UpdateUserRequest {
                user: Some(user),
                update_mask: Some(FieldMask { paths }),
                ..Default::default()
            };
            users.update_user(request).await.map(|_| ())
        }
        "keep-address" => {
            let request = CancelEmailChangeRequest {
                user_id: id,
                purpose: ChallengePurpose::ReplaceEmail.into(),
            };
            gateway.challenges(person.clone()).cancel_email_change(request).await.map(drop)
        }
        "reset-factors" => gateway
            .factors(person.clone())
            .request_factor_reset(RequestFactorResetRequest { user_id: id })
            .await
            .map(drop),
        "keep-factors" => {
            let request = CancelFactorResetRequest { user_id: id, link_token: String::new() };
            gateway.factors(person.clone()).cancel_factor_reset(request).await.map(drop)
        }
        "separate" => gateway
            .directories(person.clone())
            .remove_directory_identity(RemoveDirectoryIdentityRequest { user_id: id })
            .await
            .map(drop),
        "erase" => {
            users.erase_user(EraseUserRequest { id, password: String::new() }).await.map(|_| ())
        }
        // No button sends anything else.
        _ => Ok(()),
    }
}
