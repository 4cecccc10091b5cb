//! The accounts of people and service accounts that become members.

use api::identity::v1::{
    GetServiceAccountRequest, GetUserRequest, GetUserResponse, SignUp, UserStatus,
    service_account_service_client::ServiceAccountServiceClient,
    user_service_client::UserServiceClient,
};
use kernel::{Time, Uuid};
use tonic::{Code, Status};

use crate::{Organisations, error::Error};

/// The name and address of an account.
#[derive(Default)]
pub(crate) struct Account {
    pub email: String,
    pub display_name: String,
    pub given_name: String,
    pub family_name: String,
    pub is_email_unverified: bool,
    /// True if the mailbox may be somebody else's. `None` unless [`account_of_invitee`] has asked.
    pub is_email_in_doubt: Option<bool>,
    /// With `is_email_in_doubt`: the last SSO sign-in that has verified the address.
    pub email_verified_at: Option<Time>,
    /// The organisation that a service account was made for.
    pub made_for: String,
    /// True for a service account that a root's owner has made.
    pub is_api_credential: bool,
    /// The time of the newest change of a person's account. A later suspension must still count.
    pub as_of: Option<Time>,
    /// Set if the person has created the account themselves.
    pub sign_up: Option<SignUp>,
    /// True if the person signs in at a directory.
    pub is_linked: bool,
    /// The directories at which the person signs in, or that provision them.
    pub directories: Vec<Uuid>,
    /// The time since which the person has had a password. `None` if they have none, or if it is not known.
    pub password_since: Option<Time>,
}

impl Account {
    /// The time at which the person has created the account themselves.
    pub(super) fn signed_up_at(&self) -> Option<Time> {
        api::time(self.sign_up.as_ref()?.created_at.as_ref()?)
    }
}

/// Gets an account from the identity service. Fails if it cannot sign in.
pub(crate) async fn account_of(
    service: &Organisations,
    id: Uuid,
    is_service_account: bool,
) -> Result<Account, Error> {
    let id = id.to_string();
    if !is_service_account {
        return get_user(service, GetUserRequest { id, show_email_doubt: false }).await;
    }
    let auth = service.peers.own().await.map_err(of_peer)?;
    let mut client = ServiceAccountServiceClient::new(service.peers.identity(auth));
    let answer = client.get_service_account(GetServiceAccountRequest { id }).await;
    let account = answer.map_err(of_peer)?.into_inner().service_account.unwrap_or_default();
    let is_api_credential = !account.label.is_empty();
    let display_name = if is_api_credential { account.label } else { account.name };
    let made_for = account.organisation_id;
    Ok(Account { display_name, made_for, is_api_credential, ..Account::default() })
}

/// Gets the account of a person who answers an invitation, with `is_email_in_doubt`. Fails if it cannot sign in.
pub(crate) async fn account_of_invitee(
    service: &Organisations,
    id: Uuid,
) -> Result<Account, Error> {
    get_user(service, GetUserRequest { id: id.to_string(), show_email_doubt: true }).await
}

async fn get_user(service: &Organisations, request: GetUserRequest) -> Result<Account, Error> {
    let auth = service.peers.own().await.map_err(of_peer)?;
    let answer = UserServiceClient::new(service.peers.identity(auth)).get_user(request).await;
    let GetUserResponse { user, is_email_in_doubt, email_verified_at } =
        answer.map_err(of_peer)?.into_inner();
    let user = user.unwrap_or_default();
    match user.status() {
        UserStatus::Active => Ok(Account {
            as_of: user.updated_at.as_ref().and_then(api::time),
            is_linked: !user.directory_id.is_empty(),
            directories: [&user.directory_id, &user.provisioned_by_id]
                .into_iter()
                .flat_map(|id| kernel::parse_id(id))
                .collect(),
            password_since: user.password_since.as_ref().and_then(api::time),
            email: user.email,
            is_email_unverified: user.email_unverified,
            is_email_in_doubt,
            email_verified_at: email_verified_at.as_ref().and_then(api::time),
            display_name: user.display_name,
            given_name: user.given_name,
            family_name: user.family_name,
            sign_up: user.sign_up,
            made_for: String::new(),
            is_api_credential: false,
        }),
        UserStatus::Invited | UserStatus::Suspended | UserStatus::Disposed => {
            Err(Error::AccountUnusable)
        }
        UserStatus::Unspecified => Err(Error::Internal("a user without a status".to_owned())),
    }
}

fn of_peer(status: Status) -> Error {
    match status.code() {
        Code::NotFound => Error::UserNotFound,
        _ => Error::Peer(Box::new(status)),
    }
}
