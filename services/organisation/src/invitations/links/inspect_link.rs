use std::slice::from_ref;

use api::organisation::v1::{
    ErrorReason, InspectInvitationLinkRequest, InspectInvitationLinkResponse, Invitation,
};

use crate::{
    Organisations,
    entity::{
        invitation::{InvitationDetails, State},
        organisation, sign_in_policy,
    },
    error::Error,
    invitations::answers::acceptance::{self, for_invitee},
    shared_rules::offers::join_links::Origins,
};

/// Returns the invitation of a link.
///
/// With the answer a page can show if the invitation is pending, used, expired or revoked before the person
/// types anything. It can also lead them to the application afterwards. The call changes nothing, because
/// email scanners open links.
///
/// Other people may read an old email. So if the invitation is no longer pending, the answer does not say what was
/// offered. It has only what the page needs when somebody sends its form twice. An expired link also names the
/// organisation and the inviter, so that the person knows whom to ask.
///
/// The token is the credential: its keyed hash is verified. Only the latest link of an invitation is valid.
pub(crate) async fn inspect_link(
    service: &Organisations,
    request: InspectInvitationLinkRequest,
) -> Result<InspectInvitationLinkResponse, Error> {
    let InspectInvitationLinkRequest { link_token } = request;
    let sealed = service.link_key.open(&link_token).ok_or(Error::LinkInvalid)?;
    let found = InvitationDetails::find(service.database.read(), sealed.id).await?;
    let InvitationDetails { invitation, organisation_name, inviter_name, application, .. } =
        found.ok_or(Error::LinkInvalid)?;
    let landing_url = application.as_ref().and_then(|it| it.landing_url(&service.public_url));
    let redirect_url = landing_url.unwrap_or_default();
    let database = service.database.read();
    let now = service.clock.now();
    let state = invitation.state_at(now);
    let help_text = organisation::help_text(database, invitation.organisation_id).await?;
    if invitation.issue != sealed.generation {
        let has_help = !help_text.is_empty();
        return Err(if has_help { Error::LinkReplaced { help_text } } else { Error::LinkInvalid });
    }
    let mut answer =
        InspectInvitationLinkResponse { redirect_url, help_text, ..Default::default() };
    if let State::Pending | State::Expired = state {
        let chain = organisation::chain_with_platform(database, invitation.organisation_id).await?;
        answer.appearance = Some(organisation::appearance(&chain));
        answer.organisation_display_name = organisation_name;
        if state == State::Pending {
            answer.root_id = api::optional_id(chain.first().map(|own| own.root_id));
        }
        answer.inviter_display_name = inviter_name;
    }
    if state == State::Pending {
        if !invitation.may_have_split_name {
            answer.given_name.clone_from(&invitation.first_name);
            answer.family_name.clone_from(&invitation.last_name);
        }
        answer.application_display_name = application.map(|it| it.display_name).unwrap_or_default();
        answer.sign_in_policy =
            Some(sign_in_policy::at(database, invitation.organisation_id).await?.into());
        let invitation = acceptance::build_proto(service, database, invitation, None, now).await?;
        // A forwarded link must not show the attributes.
        answer.invitation =
            invitation.map(|it| Invitation { attributes: Default::default(), ..for_invitee(it) });
    } else {
        // A join link lets its invitations expire when it is full. Asking for a new link would not help then.
        let is_too_late = state == State::Expired
            && Origins::read(database, from_ref(&invitation), now)
                .await?
                .has_no_use_for(&invitation, now);
        let obstacle = is_too_late.then(|| ErrorReason::JoinLinkFull.to_string());
        let Invitation { id, state, locale, is_locale_unset, invitee_id, .. } =
            invitation.into_proto(now);
        answer.invitation = Some(Invitation {
            id,
            state,
            locale,
            is_locale_unset,
            invitee_id,
            obstacle: obstacle.unwrap_or_default(),
            ..Default::default()
        });
    }
    Ok(answer)
}

#[cfg(test)]
mod tests {
    use api::organisation::v1::{
        CorrectInvitationEmailRequest, InspectInvitationLinkRequest, InspectInvitationLinkResponse,
        Invitation, InvitationPolicy, InvitationState, Organisation, UpdateInvitationRequest,
        UpdateOrganisationRequest,
    };
    use kernel::{Duration, Sealed};
    use prost_types::FieldMask;
    use sea_orm::ConnectionTrait as _;
    use testkit::TestInfra;

    use crate::{
        invitations::tests::{accept, application, decline, invite, invite_with, reissue, revoke},
        testing::{Account, TestService, reason},
    };

    testkit::on_both_databases!(
        #[long_on_postgres]
        a_link_shows_the_inviter_organisation_and_application,
        #[long_on_postgres]
        a_link_says_whether_an_approval_is_needed,
        #[long_on_postgres]
        only_the_latest_link_is_valid,
        a_name_that_may_be_split_is_not_suggested,
        #[long_on_postgres]
        an_old_link_tells_nothing_about_the_offer,
    );

    fn link(fixture: &TestService, invitation: &Invitation) -> String {
        let id = invitation.id.parse().unwrap();
        fixture.service.link_key.seal(Sealed { id, generation: invitation.issue })
    }

    async fn inspect(
        who: &Account,
        link_token: String,
    ) -> Result<InspectInvitationLinkResponse, tonic::Status> {
        let request = InspectInvitationLinkRequest { link_token };
        Ok(who.invitations().inspect_invitation_link(request).await?.into_inner())
    }

    async fn a_link_shows_the_inviter_organisation_and_application(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        let shop = application(&fixture, &root, "Shop", false).await;
        let invitation = invite_with(&owner, &root, "ada@example.com", |request| {
            request.application_id = shop.clone();
            request.personal_message = "Welcome!".to_owned();
        });
        let invitation = invitation.await.unwrap();
        let inspected = inspect(&owner, link(&fixture, &invitation)).await.unwrap();
        assert_eq!(inspected.organisation_display_name, "ABC Holdings");
        assert_eq!(inspected.application_display_name, "Shop");
        assert_eq!(inspected.redirect_url, "https://shop.example.com/start");
        assert_eq!(inspected.inviter_display_name, "abc-holdings-owner");
        assert_eq!(inspected.invitation.unwrap().personal_message, "Welcome!");
    }

    async fn a_link_says_whether_an_approval_is_needed(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        let child = fixture.organisation(&owner, "Child", &root).await;
        let invitation = invite(&owner, &child, "ada@example.com", &["user"]).await.unwrap();
        for approval_required in [false, true] {
            let rules = InvitationPolicy { approval_required, ..Default::default() };
            let request = UpdateOrganisationRequest {
                organisation: Some(Organisation {
                    id: root.clone(),
                    invitation_policy: Some(rules),
                    ..Default::default()
                }),
                update_mask: Some(FieldMask { paths: vec!["invitation_policy".to_owned()] }),
                ..Default::default()
            };
            owner.organisations().update_organisation(request).await.unwrap();
            let inspected = inspect(&owner, link(&fixture, &invitation)).await.unwrap();
            assert_eq!(inspected.invitation.unwrap().approval_required, approval_required);
        }
    }

    /// A form that was sent twice needs the rest.
    async fn an_old_link_tells_nothing_about_the_offer(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        let shop = application(&fixture, &root, "Shop", false).await;
        let states = [
            InvitationState::Accepted,
            InvitationState::Declined,
            InvitationState::Revoked,
            InvitationState::Expired,
        ];
        for state in states {
            let ada = fixture.person(&format!("{}@example.com", i32::from(state)));
            let offered = invite_with(&owner, &root, &ada.email, |request| {
                request.application_id = shop.clone();
                request.personal_message = "Welcome!".to_owned();
                request.first_name = "Ada".to_owned();
                request.locale = "de".to_owned();
            });
            let offered = offered.await.unwrap();
            match state {
                InvitationState::Accepted => drop(accept(&ada, &offered.id).await.unwrap()),
                InvitationState::Declined => drop(decline(&ada, &offered.id).await.unwrap()),
                InvitationState::Revoked => drop(revoke(&owner, &offered.id).await.unwrap()),
                _ => fixture.pass(Duration::hours(48)),
            }
            let mut expected = InspectInvitationLinkResponse {
                invitation: Some(Invitation {
                    id: offered.id.clone(),
                    state: state.into(),
                    locale: "de".to_owned(),
                    invitee_id: offered.invitee_id.clone(),
                    ..Default::default()
                }),
                redirect_url: "https://shop.example.com/start".to_owned(),
                ..Default::default()
            };
            if state == InvitationState::Expired {
                expected.organisation_display_name = "ABC Holdings".to_owned();
                expected.inviter_display_name = "abc-holdings-owner".to_owned();
                expected.appearance = Some(Default::default());
            }
            assert_eq!(inspect(&owner, link(&fixture, &offered)).await.unwrap(), expected);
        }
    }

    async fn a_name_that_may_be_split_is_not_suggested(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        let suggested = async |invitation: &Invitation| {
            let found = inspect(&owner, link(&fixture, invitation)).await.unwrap();
            [found.given_name, found.family_name, found.invitation.unwrap().display_name].join("|")
        };
        let old = invite_with(&owner, &root, "maria@exmaple.com", |it| {
            it.first_name = "Maria van der".to_owned();
            it.last_name = "Berg".to_owned();
        });
        let old = old.await.unwrap();
        assert_eq!(suggested(&old).await, "Maria van der|Berg|Maria van der Berg");
        let released = "UPDATE invitations SET may_have_split_name = true";
        fixture.service.database.write().execute_unprepared(released).await.unwrap();
        let email = "maria@example.com".to_owned();
        let request = CorrectInvitationEmailRequest { id: old.id, email, ..Default::default() };
        let corrected = owner.invitations().correct_invitation_email(request).await.unwrap();
        let id = corrected.into_inner().invitation.unwrap().id;

        for (first, last, display, expected) in [
            ("Marie van der", "Berg", "Mia", "||Mia"),
            ("Maria", "van der Berg", "Mia", "Maria|van der Berg|Mia"),
            ("Maria", "Berg", "", "Maria|Berg|Maria Berg"),
            ("Maria", "Smit", "Maria Berg", "Maria|Smit|Maria Smit"),
        ] {
            let paths = ["first_name", "last_name", "display_name"].map(str::to_owned).into();
            let request = UpdateInvitationRequest {
                invitation: Some(Invitation {
                    id: id.clone(),
                    first_name: first.to_owned(),
                    last_name: last.to_owned(),
                    display_name: display.to_owned(),
                    ..Default::default()
                }),
                update_mask: Some(FieldMask { paths }),
                ..Default::default()
            };
            let changed = owner.invitations().update_invitation(request).await.unwrap();
            assert_eq!(suggested(&changed.into_inner().invitation.unwrap()).await, expected);
        }
    }

    async fn only_the_latest_link_is_valid(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        let first = invite(&owner, &root, "ada@example.com", &["user"]).await.unwrap();
        let second = reissue(&owner, &first.id).await.unwrap();
        assert_eq!(reason(inspect(&owner, link(&fixture, &first)).await), "LINK_INVALID");
        inspect(&owner, link(&fixture, &second)).await.unwrap();
    }
}
