use api::organisation::v1::{
    Invitation, MembershipMailDue, ReissueInvitationRequest, ReissueInvitationResponse,
};
use kernel::{Fields, parse_id};
use sea_orm::entity::prelude::*;
use service::Event;

use super::{
    replace_old_link::{self, Inviter},
    superseded::is_superseded,
};
use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{
        invitation::{self, State},
        onboarding, organisation, role,
    },
    error::Error,
    foundation::{audit::write::Record, call::Call, grants::ResolvedOffer},
    invitations::{
        self, answers::acceptance::inviter_recheck::is_orphan, diagnosis::require_reachable,
        invitee::find_or_create_invitee, inviters_own, platform_callback,
    },
    shared_rules::{
        offers::{join_links, target_application::find_target_application},
        people,
    },
};

/// Sends a pending or expired invitation again, with a new link. The earlier link stops working.
///
/// Needs `invitations.reissue` at the organisation, unless it is the caller's own. The caller becomes the inviter, and
/// therefore needs every permission of the roles offered. The account that has invited a root's first owner needs none.
/// Event: `organisation.invitation.reissued.v1`. The mailer receives it and sends the email.
///
/// After an acceptance, the member gets an email that leads to the invitation's application, if it has one.
pub(crate) async fn reissue(
    service: &Organisations,
    call: &Call,
    request: ReissueInvitationRequest,
) -> Result<ReissueInvitationResponse, Error> {
    let ReissueInvitationRequest { id, request_id: _ } = request;
    let id = Fields::only("id", parse_id(&id))?;

    let earlier = authorise_and_count(service, call, id).await?;
    if earlier.state == State::Accepted {
        return remind_member(service, call, earlier).await;
    }
    let invitee = find_or_create_invitee(service, &earlier).await?;

    let _turn = service.join_link_turn(earlier.join_link_id).await;
    let change = service.begin(call).await?;
    let now = change.now;
    join_links::lock(&change, earlier.join_link_id).await?;
    let visible = invitations::lock_visible_to(&change, id, call, now).await?;
    let (found, rights) = visible.ok_or(Error::InvitationNotFound)?;
    inviters_own::or_require(call, &rights, found.inviter_id, Permission::InvitationsReissue)?;
    let among = role::assignable_at(found.organisation_id);
    let roles = role::find_stored(&change, among, &found.roles).await?;
    let resolved = ResolvedOffer::of(&change, &found, roles.ok_or(Error::RoleNotFound)?).await?;
    let gives_no_access = found.application_id.is_some() && !resolved.gives_access();
    let is_first_owner = found.inviter_id == call.subject
        && !call.manages
        && !onboarding::first_owners(&change, std::slice::from_ref(&found)).await?.is_empty();
    if !is_first_owner {
        let grantor = join_links::limit_grantor(call.grantor(&rights, invitee), &found);
        resolved.authorise(&grantor, found.membership_expires_at)?;
        grantor.require_to_offer_attributes(&found.attributes())?;
    }
    people::remember_caller(&change, call).await?;
    // As their own inviter, the invitee would lose the institution.
    let keeps_institution = found.invitee_id == call.subject
        && !found.member_attributes().is_empty()
        && !is_orphan(&change, &found, now).await?
        && !is_superseded(&change, &found, found.state_at(now) == State::Expired).await?;
    // Resending all invitations must not give a demoted administrator their role back.
    let inviter = if found.keeps_inviter(call.subject) || keeps_institution {
        replace_old_link::keep_inviter(service, &change, &found).await?
    } else {
        let hides_suspension = !rights.allow(Permission::InvitationsRead);
        Inviter { id: call.subject, kind: call.grantor_kind().into(), rights, hides_suspension }
    };
    let (change, found) =
        replace_old_link::begin(service, change, &found, inviter, invitee).await?;
    let found = platform_callback::for_reader(&change, call, found, now).await?;
    let invitation = Some(Invitation { gives_no_access, ..found.into_proto(now) });
    change.commit(ReissueInvitationResponse { invitation }).await
}

/// Asks for the email to a member who has accepted already. The invitation stays as it is.
///
/// Event: `organisation.membership.mail.v1`.
async fn remind_member(
    service: &Organisations,
    call: &Call,
    accepted: invitation::Model,
) -> Result<ReissueInvitationResponse, Error> {
    let change = service.begin(call).await?;
    people::remember_caller(&change, call).await?;
    let mail = MembershipMailDue {
        organisation_id: accepted.organisation_id.to_string(),
        user_id: accepted.invitee_id.to_string(),
        added_by_id: call.subject.to_string(),
        invitation_id: accepted.id.to_string(),
        root_id: organisation::root(&change, accepted.organisation_id).await?.to_string(),
        moved: false,
    };
    change
        .publish([Event::required(api::events::MEMBERSHIP_MAIL, accepted.invitee_id, &mail)])
        .await?;
    let record = Record::of("invitation", accepted.id, accepted.organisation_id);
    change.record(record.invitation(accepted.id)).await?;
    let accepted = platform_callback::for_reader(&change, call, accepted, change.now).await?;
    let invitation = Some(accepted.into_proto(change.now));
    change.commit(ReissueInvitationResponse { invitation }).await
}

/// Checks the state and the caller's right to reissue, and counts the reissue against the limits. Returns the
/// invitation.
///
/// Counting is a call over the network, so this function runs before the transaction. It checks the right
/// first, so that a caller without the right does not use up the limits.
async fn authorise_and_count(
    service: &Organisations,
    call: &Call,
    id: Uuid,
) -> Result<invitation::Model, Error> {
    let database = service.database.read();
    let now = service.clock.now();
    let visible = invitations::find_visible_to(database, id, call, now).await?;
    let (found, rights) = visible.ok_or(Error::InvitationNotFound)?;
    inviters_own::or_require(call, &rights, found.inviter_id, Permission::InvitationsReissue)?;
    let state = found.state_at(now);
    let has_mail = match state {
        State::Pending | State::Expired => true,
        State::Accepted => {
            // The answer would tell a mere inviter whether the member still has access.
            rights.require(Permission::InvitationsReissue)?;
            find_target_application(database, &found, now).await?.is_some()
        }
        State::Declined | State::Revoked => false,
    };
    if !has_mail {
        return Err(Error::NotPending(state));
    }
    if found.email.is_empty() {
        // The person's account was erased, and nobody knows the address any more.
        return Err(Error::NotPending(State::Revoked));
    }
    if let Err(refusal) = require_reachable(service, &found.email).await {
        service.replay_if_repeated(call).await?;
        return Err(refusal);
    }
    service.count_invitation(call, found.organisation_id, &found.email).await?;
    Ok(found)
}

#[cfg(test)]
mod tests {
    use api::organisation::v1::{CreateRoleRequest, InvitationState};
    use kernel::Duration;
    use testkit::TestInfra;

    use crate::{
        invitations::tests::{accept, get, invite, policy, reissue},
        testing::{TestService, reason},
    };

    testkit::on_both_databases!(
        #[long_on_postgres]
        t06_nobody_reissues_an_invitation_that_they_could_not_offer,
        #[long_on_postgres]
        a_caller_who_can_only_read_cannot_reissue,
        #[long_on_postgres]
        an_expired_invitation_is_pending_again_after_a_reissue,
        #[long_on_postgres]
        whoever_may_reissue_makes_a_link_that_works,
        #[long_on_postgres]
        no_link_is_mailed_that_nobody_can_use,
        #[long_on_postgres]
        a_removed_account_is_created_anew,
        #[long_on_postgres]
        a_new_link_is_for_the_present_holder_of_the_address,
    );

    async fn a_new_link_is_for_the_present_holder_of_the_address(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        let ada = fixture.person("ada@example.com");
        let offered = invite(&owner, &root, "ada@example.com", &["user"]).await.unwrap();
        fixture.change_address(&ada, "ada@new.example");
        reissue(&owner, &offered.id).await.unwrap();
        assert_eq!(reason(accept(&ada, &offered.id).await), "INVITATION_NOT_FOUND");
        accept(&fixture.person("ada@example.com"), &offered.id).await.unwrap();
        assert_eq!(reason(reissue(&owner, &offered.id).await), "INVITATION_ACCEPTED");
    }

    async fn a_removed_account_is_created_anew(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        let offered = invite(&owner, &root, "ada@example.com", &["user"]).await.unwrap();
        fixture.remove_account("ada@example.com");
        let again = reissue(&owner, &offered.id).await.unwrap();
        assert_ne!(again.invitee_id, offered.invitee_id);
        accept(&fixture.person("ada@example.com"), &offered.id).await.unwrap();
    }

    async fn whoever_may_reissue_makes_a_link_that_works(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        let role = CreateRoleRequest {
            organisation_id: root.clone(),
            key: "helpdesk".to_owned(),
            permissions: ["organisations.read", "invitations.read", "invitations.reissue"]
                .map(str::to_owned)
                .into(),
            ..Default::default()
        };
        owner.roles().create_role(role).await.unwrap();
        let helper = fixture.member("help@example.com", &root, &["user", "helpdesk"]).await;
        let id = invite(&owner, &root, "ada@example.com", &["user"]).await.unwrap().id;
        assert!(reissue(&helper, &id).await.unwrap().acceptable);
        accept(&fixture.person("ada@example.com"), &id).await.unwrap();
    }

    async fn no_link_is_mailed_that_nobody_can_use(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        let id = invite(&owner, &root, "ada@example.com", &["user"]).await.unwrap().id;
        policy(&fixture, &root, |row| row.allowed_domains = "abc.example".to_owned()).await;
        assert_eq!(reason(reissue(&owner, &id).await), "DOMAIN_NOT_ALLOWED");
        assert_eq!(fixture.history("invitations.reissue", &id).await, 0);
    }

    async fn t06_nobody_reissues_an_invitation_that_they_could_not_offer(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        let admin = fixture.member("admin@example.com", &root, &["admin"]).await;
        let successor = invite(&owner, &root, "successor@example.com", &["owner"]).await.unwrap();
        assert_eq!(reason(reissue(&admin, &successor.id).await), "GRANT_CEILING_EXCEEDED");
        let after = get(&owner, &successor.id).await;
        assert_eq!((after.issue, after.inviter_id), (1, owner.id.to_string()));
        assert_eq!(reissue(&owner, &successor.id).await.unwrap().issue, 2);
    }

    async fn a_caller_who_can_only_read_cannot_reissue(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        let approver = fixture.member("approver@example.com", &root, &["approver"]).await;
        let offered = invite(&owner, &root, "ada@example.com", &["user"]).await.unwrap();
        assert_eq!(get(&approver, &offered.id).await, offered);
        assert_eq!(reason(reissue(&approver, &offered.id).await), "PERMISSION_MISSING");
    }

    async fn an_expired_invitation_is_pending_again_after_a_reissue(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        let admin = fixture.member("admin@example.com", &root, &["admin"]).await;
        let offered = invite(&owner, &root, "ada@example.com", &["user"]).await.unwrap();
        fixture.pass(Duration::days(2));
        let admin = fixture.person(&admin.email);
        assert_eq!(get(&admin, &offered.id).await.state(), InvitationState::Expired);
        let again = reissue(&admin, &offered.id).await.unwrap();
        assert_eq!((again.state(), again.issue), (InvitationState::Pending, 2));
        // The caller of a reissue becomes the inviter.
        assert_eq!(again.inviter_id, admin.id.to_string());
        assert!(again.expires_at.unwrap().seconds > fixture.now().timestamp());
    }
}
