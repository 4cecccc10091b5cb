//! The page of a person, as staff see it.

mod change;

use api::identity::v1::{
    Challenge, FactorResetProposal, GetSignInStatusRequest, GetUserRequest, ListFactorsResponse,
    SignInStatus, User, UserStatus,
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::Response,
};
use kernel::Permission;
use service::Auth;

pub(super) use self::change::{apply, change};
use gateway_web::{
    FormErrors, SignedIn,
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
    markup, markup_with, page, request_context, translate,
};

use super::{
    tabs,
    users::{is_resumable, is_suspendable, may_change, status_in_words},
};
use crate::{
    challenge::{email_changes, list_factors},
    last_owner,
    organisation::members::sign_in::without_strong_factor,
    person::{AccountActions, Banner, NEWEST, Profile},
    person_name::TypedName,
    sign_ins::SignIns,
    tabs::Tabs,
};

/// The actions of the help desk, each with the message that confirms it.
const CONFIRMATIONS: [(&str, &str); 3] = [
    ("unlock", "user-unlocked"),
    ("send-reset", "user-reset-sent"),
    ("resend", "user-invitation-resent"),
];

#[derive(Template)]
#[template(path = "person/account.html")]
struct OneUser {
    tabs: Tabs,
    /// A sentence about what the reader has just done, as markup.
    notice: Option<String>,
    profile: Profile,
    user: User,
    /// True if the account's address is at a work domain.
    has_work_address: bool,
    sign_in: SignInStatus,
    /// The name of the directory that the person signs in with, or that has provisioned them. May be empty.
    directory: String,
    sign_ins: SignIns,
    /// The address that the account gets soon, if nobody objects.
    replacement: Option<Challenge>,
    factors: ListFactorsResponse,
    /// The name of an organisation whose last owner the person is. Only for a reader who may erase the account.
    last_owner_of: Option<String>,
    /// The typed name and the typed new address.
    name: TypedName,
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
        let (tabs, user) = tokio::try_join!(tabs(gateway, person, "users"), async {
            let request = GetUserRequest { id: id.to_owned(), show_email_doubt: true };
            Ok(users.get_user(request).await?.into_inner())
        })?;
        let has_work_address = user.is_email_in_doubt();
        let user = user.user.ok_or_else(Problem::internal)?;
        let status = async {
            if user.status() == UserStatus::Disposed {
                return Ok(None);
            }
            let request = GetSignInStatusRequest { id: id.to_owned(), ..Default::default() };
            Ok(users.get_sign_in_status(request).await?.into_inner().sign_in_status)
        };
        let (mut profile, status, sign_ins, changes, factors) = tokio::try_join!(
            Profile::of_account(gateway, person, &tabs, &user),
            status,
            SignIns::read(gateway, person, id, NEWEST),
            async { Ok(email_changes(gateway, person, id).await) },
            async { Ok(list_factors(gateway, person, id).await) },
        )?;
        profile.explain(gateway, person, "").await;
        let sign_in = status.unwrap_or_default();
        // Staff cannot read a directory. It provisions only addresses at its own domains.
        let directory = match sign_in.directory_display_name.as_str() {
            "" if !user.provisioned_by_id.is_empty() => {
                gateway.find_directory(&user.email).await.display_name
            }
            name => name.to_owned(),
        };
        let mut last_owner_of = None;
        if tabs.may(Permission::UsersManage) && may_change(&user) {
            last_owner_of =
                last_owner::find_organisation(gateway, person, &profile.memberships).await;
        }
        Ok(Self {
            tabs,
            notice: None,
            profile,
            has_work_address,
            sign_in,
            directory,
            sign_ins,
            replacement: changes.into_iter().find(|it| !it.new_email.is_empty()),
            factors: factors.unwrap_or_default(),
            last_owner_of,
            name: TypedName::of(&user),
            new_email: String::new(),
            user,
            errors,
        })
    }

    fn status(&self) -> String {
        match self.user.status() {
            UserStatus::Active if self.sign_in.locked_until.is_some() => translate("user-locked"),
            UserStatus::Disposed => translate("user-no-account"),
            _ => status_in_words(&self.user),
        }
    }

    fn diagnoses(&self) -> Vec<Banner> {
        let actions =
            AccountActions { may_change: self.may_change(), may_send_reset: self.may_send_reset() };
        self.profile.banners(&self.tabs, actions)
    }

    /// Returns false for the help desk, which changes no account.
    fn is_manager(&self) -> bool {
        self.tabs.may(Permission::UsersManage)
    }

    fn may_change(&self) -> bool {
        self.is_manager() && may_change(&self.user)
    }

    fn may_resume(&self) -> bool {
        self.may_change() && is_resumable(&self.user)
    }

    fn may_suspend(&self) -> bool {
        self.may_change() && is_suspendable(&self.user)
    }

    fn provisioning_path(&self) -> String {
        format!("/platform/directories/{}/provisioning", self.user.provisioned_by_id)
    }

    /// Returns true if the person signs in with SSO, also before their first sign-in has linked the account.
    fn needs_sso(&self) -> bool {
        let is_provisioned = !self.user.provisioned_by_id.is_empty();
        !self.sign_in.directory_display_name.is_empty()
            || (is_provisioned
                && self.user.has_password == Some(false)
                && !self.user.is_passwordless())
    }

    /// Returns true if a new password would let the person in.
    fn can_reset(&self) -> bool {
        self.is_active() && self.user.email_dispute.is_none() && !self.needs_sso()
    }

    /// Returns true if the reader may send a reset. At a work domain, they thereby vouch for the mailbox.
    fn may_send_reset(&self) -> bool {
        self.can_reset() && (self.is_manager() || !self.has_work_address)
    }

    /// Returns true if the signed-in person may give the account another address.
    fn may_replace_address(&self) -> bool {
        self.may_change()
            && self.is_active()
            && self.user.provisioned_by_id.is_empty()
            && self.tabs.is_platform_owner
    }

    /// Returns true if the signed-in person may ask to remove all factors, or agree as the second one.
    fn may_reset_factors(&self) -> bool {
        let own = request_context::user().unwrap_or_default().id;
        let is_open = match &self.factors.reset {
            Some(reset) => reset.due_at.is_none() && reset.requester_id != own,
            None => !self.factors.reset_needs_operator,
        };
        self.is_manager() && own != self.user.id && self.is_active() && is_open
    }

    fn has_mfa(&self) -> bool {
        !self.factors.factors.is_empty()
    }

    fn second_step(&self) -> String {
        without_strong_factor(self.factors.sign_in_policy.as_ref())
    }

    fn is_active(&self) -> bool {
        self.user.status() == UserStatus::Active
    }

    fn has_account(&self) -> bool {
        self.user.status() != UserStatus::Disposed
    }
}

/// `GET /platform/users/{id}?done=`: shows a person with their account, and what has just been done.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 for people who may not see accounts.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let done = parameters.text("done");
    ensure_valid([parameters.fields])?;
    let content = OneUser::read(&gateway, &person, &id, FormErrors::default()).await?;
    let confirmation = CONFIRMATIONS.iter().find(|(action, _)| *action == done);
    let notice = confirmation.map(|(_, message)| markup(message, "email", &content.user.email));
    Ok(page(StatusCode::OK, OneUser { notice, ..content }))
}

/// Says who has asked for an MFA reset, as markup.
fn proposal_sentence(proposal: &FactorResetProposal) -> String {
    let values = [
        ("email", &*proposal.requester_email),
        ("organisation", &proposal.organisation_display_name),
    ];
    markup_with("factor-reset-proposed", 1, &values)
}
