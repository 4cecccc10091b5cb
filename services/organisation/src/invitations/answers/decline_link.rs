use api::organisation::v1::{DeclineInvitationLinkRequest, DeclineInvitationLinkResponse};
use kernel::AuditAction;

use sea_orm::entity::prelude::*;

use crate::{
    Organisations,
    entity::invitation::{self, State},
    error::Error,
    shared_rules::consequences::settlement::{self, Settlement},
};

/// Declines the invitation of a link, which then stops working. Declining twice has the same effect as
/// declining once.
///
/// No account is needed: the token is the credential. Only the latest link of an invitation is valid. Event:
/// `organisation.invitation.settled.v1`.
pub(crate) async fn decline_link(
    service: &Organisations,
    request: DeclineInvitationLinkRequest,
) -> Result<DeclineInvitationLinkResponse, Error> {
    let DeclineInvitationLinkRequest { link_token } = request;
    let sealed = service.link_key.open(&link_token).ok_or(Error::LinkInvalid)?;
    let change = service.begin_as_usher(AuditAction::InvitationsDecline).await?;
    let declined = Settlement::DeclinedByLink { issue: sealed.generation };
    settlement::end(&change, sealed.id, declined).await?;
    let found = invitation::Entity::find_by_id(sealed.id).one(change.connection()).await?;
    let found = found.filter(|found| found.issue == sealed.generation).ok_or(Error::LinkInvalid)?;
    let state = found.state_at(change.now);
    if state != State::Declined {
        return Err(Error::NotPending(state));
    }
    change.commit_as_usher().await?;
    Ok(DeclineInvitationLinkResponse {})
}

#[cfg(test)]
mod tests {
    use api::organisation::v1::{GetInvitationMailRequest, InvitationState};
    use kernel::Duration;
    use testkit::TestInfra;

    use super::*;
    use crate::{
        invitations::tests::{get, invite, reissue},
        testing::{TestService, reason},
    };

    testkit::on_both_databases!(the_holder_of_a_link_can_decline_without_an_account);

    /// Returns the token at the end of the link in the newest email.
    async fn token(fixture: &TestService, id: &str, issue: i32) -> String {
        let mailer = fixture.account("mailer", "invitations.mail");
        let request =
            GetInvitationMailRequest { invitation_id: id.to_owned(), issue, ..Default::default() };
        let mail = mailer.invitations().get_invitation_mail(request).await.unwrap().into_inner();
        mail.link.rsplit('/').next().unwrap().to_owned()
    }

    async fn the_holder_of_a_link_can_decline_without_an_account(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        let id = invite(&owner, &root, "ada@example.com", &["user"]).await.unwrap().id;
        let late = invite(&owner, &root, "eve@example.com", &["user"]).await.unwrap().id;
        let (link, late) = (token(&fixture, &id, 1).await, token(&fixture, &late, 1).await);
        let decline = async |link_token: &str| {
            let request = DeclineInvitationLinkRequest { link_token: link_token.to_owned() };
            fixture.anybody().decline_invitation_link(request).await
        };
        assert_eq!(reason(decline("nonsense").await), "LINK_INVALID");
        let again = invite(&owner, &root, "joe@example.com", &["user"]).await.unwrap().id;
        let replaced = token(&fixture, &again, 1).await;
        reissue(&owner, &again).await.unwrap();
        assert_eq!(reason(decline(&replaced).await), "LINK_INVALID");
        assert_eq!(get(&owner, &again).await.state(), InvitationState::Pending);
        for _ in 0..2 {
            decline(&link).await.unwrap();
            assert_eq!(get(&owner, &id).await.state(), InvitationState::Declined);
        }
        assert_eq!(fixture.history("invitations.decline", &id).await, 1);
        fixture.pass(Duration::hours(48));
        assert_eq!(reason(decline(&late).await), "INVITATION_EXPIRED");
    }
}
