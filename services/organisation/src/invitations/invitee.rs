//! The invitee's account at the identity service.

use api::identity::v1::{
    CreateInvitedUserRequest, GetUserRequest, UserStatus, user_service_client::UserServiceClient,
};
use kernel::{Uuid, parse_id};
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _};
use service::Peer;
use tonic::{Code, Status};

use crate::{
    Organisations,
    entity::{directory, invitation},
    error::Error,
    shared_rules::people::invited::{reset_name, set_name},
};

/// Looks up the address of an earlier invitation again, and returns its account. Creates one if there is none.
///
/// This may not be the account that was first invited, because the address may have passed to somebody else.
///
/// Errors: the invitee has left an address at a directory's domain. That revokes the invitation, but its event may
/// still be on its way.
pub(crate) async fn find_or_create_invitee(
    service: &Organisations,
    earlier: &invitation::Model,
) -> Result<Uuid, Error> {
    let mut users = identity_client(service).await?;
    let domain = earlier.email.rsplit('@').next().unwrap_or_default();
    if directory::has_domain(service.database.read(), domain).await? {
        let request = GetUserRequest { id: earlier.invitee_id.to_string(), ..Default::default() };
        let invitee = match users.get_user(request).await {
            Err(status) if status.code() == Code::NotFound => None,
            answer => answer.map_err(peer_error)?.into_inner().user,
        };
        let invitee = invitee.filter(|user| user.status() != UserStatus::Disposed);
        if invitee.is_some_and(|user| user.email != earlier.email) {
            return Err(Error::NotPending(invitation::State::Revoked));
        }
    }
    let request = CreateInvitedUserRequest {
        email: earlier.email.clone(),
        display_name: earlier.display_name.clone(),
        random_password: false,
        request_id: String::new(),
    };
    let answer = users.create_invited_user(request).await;
    let user = answer.map_err(peer_error)?.into_inner().user.unwrap_or_default();
    parse_id(&user.id).map_err(|_| Error::Internal("a user without an identifier".to_owned()))
}

/// After the invitee's name was corrected in an invitation, copies the name to the account, unless it has enrolled.
///
/// The account keeps its name if another organisation has invited the person, too. A failure is only logged, because
/// the enrolment form takes the name from the invitation anyway.
pub(crate) async fn rename_account(service: &Organisations, changed: &invitation::Model) {
    let rename = async {
        let elsewhere = invitation::Entity::find()
            .filter(invitation::Column::InviteeId.eq(changed.invitee_id))
            .filter(invitation::Column::OrganisationId.ne(changed.organisation_id));
        if elsewhere.one(service.database.read()).await?.is_none() {
            set_name(service, changed.invitee_id, changed.display_name.clone())
                .await
                .map_err(peer_error)?;
        }
        Ok::<_, Error>(())
    };
    if rename.await.is_err() {
        tracing::warn!(invitation = %changed.id, "the corrected name has not reached the account");
    }
}

/// After an invitation's address was corrected, removes the invitee's name from the account at the wrong address.
///
/// That account stays unused, so Usher may later email the wrong address that the registration has expired. The email
/// must not greet a stranger by the invitee's name.
///
/// A failure is only logged, because the correction is already stored. If the invitee's personal data is erased later,
/// the erasure tries again to remove the name.
pub(crate) async fn reset_name_after_correction(
    service: &Organisations,
    wrong: &invitation::Model,
) {
    if let Err(error) = reset_name(service, wrong.invitee_id).await {
        tracing::warn!(%error, invitation = %wrong.id, "the account at the wrong address keeps its name");
    }
}

pub(super) fn peer_error(status: Status) -> Error {
    Error::Peer(Box::new(status))
}

/// Returns a client for the identity service. It authenticates as the organisation service, not as the caller.
pub(super) async fn identity_client(
    service: &Organisations,
) -> Result<UserServiceClient<Peer>, Error> {
    let auth = service.peers.own().await.map_err(peer_error)?;
    Ok(UserServiceClient::new(service.peers.identity(auth)))
}

#[cfg(test)]
mod tests {
    use api::organisation::v1::CorrectInvitationEmailRequest;
    use testkit::TestInfra;

    use crate::{invitations::tests::invite_with, testing::TestService};

    testkit::on_both_databases!(
        #[long_on_postgres]
        a_correction_takes_the_name_from_the_wrong_address
    );

    async fn a_correction_takes_the_name_from_the_wrong_address(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC").await;
        let (other, elsewhere) = fixture.root("XYZ").await;
        let of_adam = invite_with(&other, &elsewhere, "adam@example.com", |it| {
            it.display_name = "Adam Smith".to_owned()
        });
        of_adam.await.unwrap();
        fixture.person("eve@example.com");
        for (wrong, name) in [
            ("typo@example.com", ""),
            ("adam@example.com", "Adam Smith"),
            ("eve@example.com", "eve"),
        ] {
            let of_ada = invite_with(&owner, &root, wrong, |it| it.display_name = "Ada".to_owned());
            let request = CorrectInvitationEmailRequest {
                id: of_ada.await.unwrap().id,
                email: format!("not-{wrong}"),
                ..Default::default()
            };
            owner.invitations().correct_invitation_email(request).await.unwrap();
            assert_eq!(fixture.account_name(wrong), name);
        }
    }
}
