use api::organisation::v1::{
    CorrectInvitationEmailRequest, CorrectInvitationEmailResponse, Invitation,
};
use kernel::{Fields, Malformed, Time, parse_id};

use super::{
    draft::{Destinations, Draft},
    invitee, inviters_own,
    offer::Offer,
    platform_callback,
    store::create_one,
};
use crate::{
    Organisations,
    domain::{permission::Permission, rights::Rights},
    entity::{
        invitation::{Model, State},
        onboarding,
    },
    error::Error,
    foundation::{call::Call, writers::invitations::set_correction},
    invitations,
    shared_rules::consequences::settlement::{self, Settlement},
};

/// Revokes a pending or expired invitation and invites another address with the same offer, in one transaction.
///
/// Needs all that `RevokeInvitation` and `CreateInvitation` need, and counts against the rate limits. Events:
/// `organisation.invitation.settled.v1`, `organisation.invitation.created.v1`.
pub(crate) async fn correct_email(
    service: &Organisations,
    call: &Call,
    request: CorrectInvitationEmailRequest,
) -> Result<CorrectInvitationEmailResponse, Error> {
    let CorrectInvitationEmailRequest { id, email, request_id: _ } = request;
    let id = Fields::only("id", parse_id(&id))?;

    // A repeated request gets its first answer, although its invitation is revoked by now.
    service.replay_if_repeated(call).await?;
    let now = service.clock.now();
    let visible = invitations::find_visible_to(service.database.read(), id, call, now).await?;
    let wrong = require_revocable(call, visible, now)?;
    let offer = Invitation {
        email,
        phone: String::new(),
        locale: wrong.locale.clone(),
        membership_valid_from: wrong
            .validity()
            .valid_from
            .filter(|at| *at > now)
            .map(api::timestamp),
        ..wrong.clone().into_proto(now)
    };
    let destinations = &mut Destinations::default();
    let mut draft =
        Draft::read_earlier(service, call, destinations, &offer, None, wrong.default_role())
            .await?;
    // A deleted role of the organisation must not become the application's role with that key.
    if !draft.offer.roles.iter().all(|key| draft.roles.has_key(key)) {
        return Err(Error::RoleNotFound);
    }
    // The stored number is not checked again.
    draft.offer.phone.clone_from(&wrong.phone);
    draft.offer.may_have_split_name = wrong.may_have_split_name;
    if wrong.platform_callback_hash.is_some() {
        let Offer { source_id, callback, platform_callback_hash, .. } = Offer::of(&wrong);
        draft.offer = Offer { source_id, callback, platform_callback_hash, ..draft.offer };
    }
    if draft.email.as_str() == wrong.email {
        return Err(Fields::rejected("email", Malformed("another address")).into());
    }
    draft.count(service, call).await?;
    let account = draft.create_account(service).await?;

    let change = service.begin(call).await?;
    onboarding::note_revocation(&change, &wrong, call.subject).await?;
    let locked = invitations::lock_visible_to(&change, id, call, change.now).await?;
    if require_revocable(call, locked, change.now)?.version != wrong.version {
        return Err(Error::EtagMismatch);
    }
    settlement::end(&change, id, Settlement::Replaced).await?;
    let gives_no_access = draft.gives_no_access;
    let created = create_one(service, &change, call, draft, account).await?;
    set_correction(&change, id, created.id).await?;
    let created = platform_callback::for_reader(&change, call, created, change.now).await?;
    let invitation = Some(Invitation { gives_no_access, ..created.into_proto(change.now) });
    let answer = change.commit(CorrectInvitationEmailResponse { invitation }).await?;
    invitee::reset_name_after_correction(service, &wrong).await;
    Ok(answer)
}

fn require_revocable(
    call: &Call,
    visible: Option<(Model, Rights)>,
    now: Time,
) -> Result<Model, Error> {
    let (found, rights) = visible.ok_or(Error::InvitationNotFound)?;
    inviters_own::or_require(call, &rights, found.inviter_id, Permission::InvitationsRevoke)?;
    match found.state_at(now) {
        State::Pending | State::Expired => Ok(found),
        state => Err(Error::NotPending(state)),
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use api::organisation::v1::{CreateRoleRequest, InvitationState};
    use kernel::Duration;
    use testkit::TestInfra;
    use tonic::{Code, Status};

    use super::*;
    use crate::{
        invitations::tests::{get, invite, invite_with},
        testing::{Account, TestService, reason},
    };

    testkit::on_both_databases!(
        #[long_on_postgres]
        a_corrected_email_gets_the_same_offer_once,
        #[long_on_postgres]
        a_refused_correction_leaves_the_invitation_pending,
        #[long_on_postgres]
        a_corrected_email_counts_against_the_rate_limits,
    );

    async fn correct(
        by: &Account,
        id: &str,
        email: &str,
        request_id: &str,
    ) -> Result<Invitation, Status> {
        let request = CorrectInvitationEmailRequest {
            id: id.to_owned(),
            email: email.to_owned(),
            request_id: request_id.to_owned(),
        };
        let answer = by.invitations().correct_invitation_email(request).await?;
        Ok(answer.into_inner().invitation.unwrap())
    }

    async fn a_corrected_email_gets_the_same_offer_once(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        let wrong = invite_with(&owner, &root, "ada@exmaple.com", |it| {
            it.roles = vec!["approver".to_owned()];
            it.first_name = "Ada".to_owned();
            it.personal_message = "Welcome".to_owned();
            it.locale = "de".to_owned();
            it.membership_valid_from = Some(api::timestamp(fixture.now() + Duration::hours(1)));
            it.membership_expires_at = Some(api::timestamp(fixture.now() + Duration::days(90)));
        })
        .await
        .unwrap();
        // The membership would have begun by now.
        fixture.pass(Duration::hours(2));
        let admin = fixture.member("second@example.com", &root, &["owner"]).await;

        let key = fixture.service.clock.new_id().to_string();
        let new = correct(&admin, &wrong.id, "Ada@example.com", &key).await.unwrap();
        assert_eq!((&*new.email, new.state()), ("ada@example.com", InvitationState::Pending));
        assert_eq!(new.inviter_id, admin.id.to_string());
        assert_ne!(new.invitee_id, wrong.invitee_id);
        let offer = |it: &Invitation| {
            let texts = [&it.display_name, &it.personal_message, &it.locale].map(String::clone);
            (it.roles.clone(), texts, it.membership_expires_at)
        };
        assert_eq!(offer(&new), offer(&wrong));
        assert_eq!(get(&admin, &wrong.id).await.state(), InvitationState::Revoked);
        for id in [&wrong.id, &new.id] {
            assert_eq!(fixture.history("invitations.correct_email", id).await, 1);
        }

        assert_eq!(correct(&admin, &wrong.id, "Ada@example.com", &key).await.unwrap(), new);
        let again = correct(&admin, &wrong.id, "eve@example.com", "").await;
        assert_eq!(reason(again), "INVITATION_REVOKED");
    }

    async fn a_refused_correction_leaves_the_invitation_pending(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        for key in ["create", "revoke"] {
            let permissions =
                ["organisations.read", "invitations.read", &format!("invitations.{key}")];
            let role = CreateRoleRequest {
                organisation_id: root.clone(),
                key: key.to_owned(),
                display_name: key.to_owned(),
                permissions: permissions.map(str::to_owned).into(),
                ..Default::default()
            };
            owner.roles().create_role(role).await.unwrap();
        }
        let inviter = fixture.member("inviter@example.com", &root, &["create"]).await;
        let revoker = fixture.member("revoker@example.com", &root, &["revoke"]).await;
        let both = fixture.member("both@example.com", &root, &["create", "revoke"]).await;
        let stranger = fixture.person("stranger@example.com");
        fixture.member("member@example.com", &root, &["approver"]).await;
        invite(&owner, &root, "pending@example.com", &["user"]).await.unwrap();
        let wrong = invite(&owner, &root, "ada@exmaple.com", &["approver"]).await.unwrap();

        for (by, email, expected) in [
            (&stranger, "ada@example.com", "INVITATION_NOT_FOUND"),
            (&inviter, "ada@example.com", "PERMISSION_MISSING"),
            (&revoker, "ada@example.com", "PERMISSION_MISSING"),
            (&both, "ada@example.com", "GRANT_CEILING_EXCEEDED"),
            (&owner, "pending@example.com", "INVITATION_PENDING"),
            (&owner, "member@example.com", "ALREADY_MEMBER"),
        ] {
            assert_eq!(reason(correct(by, &wrong.id, email, "").await), expected, "{}", by.email);
        }
        for email in ["ada", "ADA@exmaple.com"] {
            let refused = correct(&owner, &wrong.id, email, "").await.unwrap_err();
            assert_eq!(refused.code(), Code::InvalidArgument);
        }
        assert_eq!(get(&owner, &wrong.id).await.state(), InvitationState::Pending);
    }

    async fn a_corrected_email_counts_against_the_rate_limits(mut test_infra: TestInfra) {
        Arc::make_mut(&mut test_infra.infra.settings).invitations_per_inviter_hour = 2;
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        let first = invite(&owner, &root, "ada@exmaple.com", &["user"]).await.unwrap();
        let second = correct(&owner, &first.id, "ada@example.con", "").await.unwrap();
        let third = correct(&owner, &second.id, "ada@example.com", "").await;
        assert_eq!(reason(third), "TOO_MANY_INVITATIONS");
        assert_eq!(get(&owner, &second.id).await.state(), InvitationState::Pending);
    }
}
