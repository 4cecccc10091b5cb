use api::organisation::v1::{DeclineInvitationRequest, DeclineInvitationResponse};
use kernel::{Fields, parse_id};
use sea_orm::entity::prelude::*;

use super::{
    acceptance::for_invitee,
    invitee_only::{require_invitee, require_mailbox},
};
use crate::{
    Organisations,
    entity::invitation::{self, State},
    error::Error,
    foundation::call::Call,
    members::memberships::accounts::account_of_invitee,
    shared_rules::consequences::settlement::{self, Settlement},
};

/// Declines an invitation, and its link stops working. Declining twice has the same effect as declining once.
///
/// Only the invitee can decline, signed in. Without the link, the invited address must still be theirs
/// ([`require_mailbox`]).
/// Event: `organisation.invitation.settled.v1`.
pub(crate) async fn decline(
    service: &Organisations,
    call: &Call,
    request: DeclineInvitationRequest,
) -> Result<DeclineInvitationResponse, Error> {
    let DeclineInvitationRequest { id, link_token, request_id: _ } = request;
    let id = Fields::only("id", parse_id(&id))?;
    if !call.is_person() {
        return Err(Error::InviteeRequired);
    }
    let account = account_of_invitee(service, call.subject).await?;

    let change = service.begin(call).await?;
    let now = change.now;
    let declined = settlement::end(&change, id, Settlement::DeclinedBy(call.subject)).await?;
    let found = invitation::Entity::find_by_id(id).one(change.connection()).await?;
    let found = found.ok_or(Error::InvitationNotFound)?;
    if declined.is_none() {
        require_invitee(service, &change, call, &found).await?;
        let state = found.state_at(now);
        if state != State::Declined {
            return Err(Error::NotPending(state));
        }
    } else {
        require_mailbox(service, &found, &link_token, Some(&account))?;
        call.set_organisation(found.organisation_id);
    }
    change
        .commit(DeclineInvitationResponse { invitation: Some(for_invitee(found.into_proto(now))) })
        .await
}

#[cfg(test)]
mod tests {
    use api::organisation::v1::InvitationState;
    use kernel::Duration;
    use testkit::TestInfra;

    use crate::{
        invitations::tests::{EventCounter, accept, decline, invite, revoke},
        testing::{TestService, reason},
    };

    testkit::on_both_databases!(
        #[long_on_postgres]
        declining_twice_has_the_effect_of_once,
        #[long_on_postgres]
        only_the_invitee_can_decline_and_only_a_pending_invitation,
    );

    async fn declining_twice_has_the_effect_of_once(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        let id = invite(&owner, &root, "ada@example.com", &["user"]).await.unwrap().id;
        let ada = fixture.person("ada@example.com");
        let events = EventCounter::listen(&fixture);
        for _ in 0..2 {
            let declined = decline(&ada, &id).await.unwrap();
            assert_eq!(declined.state(), InvitationState::Declined);
            assert!(declined.deleted_at.is_some());
        }
        assert_eq!(events.count(&fixture, "organisation.invitation.settled.v1").await, 1);
        assert_eq!(reason(accept(&ada, &id).await), "INVITATION_DECLINED");
        assert_eq!(reason(revoke(&owner, &id).await), "INVITATION_DECLINED");
        // The address is free for another invitation.
        invite(&owner, &root, "ada@example.com", &["user"]).await.unwrap();
    }

    async fn only_the_invitee_can_decline_and_only_a_pending_invitation(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        let id = invite(&owner, &root, "ada@example.com", &["user"]).await.unwrap().id;
        let (ada, eve) = (fixture.person("ada@example.com"), fixture.person("eve@example.com"));
        assert_eq!(reason(decline(&owner, &id).await), "INVITEE_REQUIRED");
        assert_eq!(reason(decline(&eve, &id).await), "INVITATION_NOT_FOUND");
        let unknown = "00000000-0000-7000-8000-000000000000";
        assert_eq!(reason(decline(&eve, unknown).await), "INVITATION_NOT_FOUND");
        fixture.pass(Duration::hours(48));
        let ada = fixture.person(&ada.email);
        assert_eq!(reason(decline(&ada, &id).await), "INVITATION_EXPIRED");
    }
}
