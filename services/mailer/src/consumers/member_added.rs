//! Sends an email to each new member who was added without being asked, or whose accepted invitation was resent.
//! Event: `organisation.membership.mail.v1`.

use api::{
    notification::v1::WithdrawalReason,
    organisation::v1::{
        GetMembershipMailRequest, MembershipMailDue, MembershipState,
        membership_service_client::MembershipServiceClient,
    },
};
use kernel::parse_id;
use prost::Message as _;
use service::{Auth, HandlerError, Message};

use crate::{
    Mailer,
    attempt::{MailLocale, MailRequest, MailTopic, deliver},
    peers::{self, call_error, incomplete, rfc3339, withdraw},
    role_names,
    turns::Turn,
};

/// The routing keys of the events that ask for these emails.
pub(crate) const KEYS: &[&str] = &[api::events::MEMBERSHIP_MAIL];

/// The call that returns the contents of the email.
const CALL: &str = "GetMembershipMail";

/// Sends one email to the new member for each event, whatever crashes.
///
/// No email is sent if the membership has ended or the account is closed.
///
/// Event: `organisation.membership.mail.v1`.
pub(super) async fn member_added(
    mailer: &Mailer,
    auth: Auth,
    turn: &Turn,
    message: &Message,
    only_to: Option<&str>,
) -> Result<(), HandlerError> {
    let MembershipMailDue { organisation_id, user_id, added_by_id, invitation_id, moved, .. } =
        decode(message)?;
    let request = GetMembershipMailRequest { organisation_id, user_id, added_by_id, invitation_id };
    let mut client = MembershipServiceClient::new(mailer.peers.organisation(auth.clone()));
    let answer = client.get_membership_mail(request).await;
    let mail = answer.map_err(|status| call_error(CALL, &status))?.into_inner();
    if mail.superseded {
        return withdraw(mailer, auth, message, WithdrawalReason::Superseded).await;
    }
    let member = mail.membership.ok_or_else(|| incomplete(CALL))?;
    let Some((recipient, user)) =
        peers::recipient(mailer, auth.clone(), message, &member.user_id, &member.email, only_to)
            .await?
    else {
        return Ok(());
    };
    let begins_later = member.state() == MembershipState::NotYetValid;
    let begins_at = rfc3339(member.valid_from.filter(|_| begins_later));
    let locale = MailLocale::new(&mail.locale, &user.locale);
    let [roles, english_roles] =
        [mailer.languages.find_or_default(&locale.reader), mailer.languages.english()]
            .map(|language| role_names::of_organisation(&member.role_display_names, language));
    let mut variables = vec![
        ("recipient_name", user.display_name.clone()),
        ("organisation_name", mail.organisation_display_name),
        ("roles", roles),
        ("link", mail.link),
    ];
    let template = if mail.application_id.is_empty() {
        variables.extend([
            ("added_by", mail.added_by_display_name),
            ("begins_at", begins_at.unwrap_or_default()),
            ("expires_at", rfc3339(member.expires_at).unwrap_or_default()),
        ]);
        variables.extend(moved.then(|| ("moved", "yes".to_owned())));
        "member-added"
    } else {
        variables.extend([
            ("inviter_name", mail.added_by_display_name),
            ("application_name", mail.application_display_name),
        ]);
        "invitation-existing-user"
    };
    let request = MailRequest {
        cause: message,
        link_end: None,
        reply_to: String::new(),
        organisation_id: member.organisation_id,
        organisation_path: mail.organisation_path,
        application_id: mail.application_id,
        about: MailTopic::User(member.user_id),
        recipient,
        name: user.display_name,
        template,
        variables,
        locale,
        english_roles: vec![("roles", english_roles)],
        group: None,
    };
    deliver(mailer, auth, turn, request).await
}

fn decode(message: &Message) -> Result<MembershipMailDue, HandlerError> {
    let event = MembershipMailDue::decode(message.payload.as_slice())
        .map_err(|_| HandlerError::unreadable())?;
    for id in [&event.organisation_id, &event.user_id, &event.added_by_id] {
        parse_id(id).map_err(|_| HandlerError::unreadable())?;
    }
    Ok(event)
}

#[cfg(test)]
mod tests {
    use std::collections::{BTreeMap, VecDeque};

    use api::identity::v1::UserStatus;
    use tonic::Code;

    use super::*;
    use crate::testing::{TestService, World};

    #[tokio::test(flavor = "multi_thread")]
    async fn a_repeated_event_sends_one_mail_with_the_current_data() {
        let mut world = World::default();
        world.user.display_name = "Ada Lovelace".to_owned();
        let fixture = TestService::set(world).await;
        let event = fixture.added();
        for _ in 0..3 {
            assert_eq!(fixture.consume(event.clone()).await, Ok(()));
        }
        assert_eq!(fixture.sink.mails().len(), 1);
        let claim = fixture.world().claims[0].clone();
        assert_eq!((claim.invitation_id, claim.access_request_id), Default::default());
        assert_eq!(claim.user_id, "00000000-0000-0000-0000-000000000003");

        fixture.world().membership.membership.as_mut().unwrap().state =
            MembershipState::NotYetValid.into();
        fixture.consume(fixture.added()).await.unwrap();
        let filled = fixture.world().filled.clone();
        let given = |mail: usize| -> BTreeMap<String, String> {
            filled[mail].variables.clone().into_iter().collect()
        };
        let every = [
            ("added_by", "Grace Hopper"),
            ("link", "https://usher.example/"),
            ("organisation_name", "ABC Holdings"),
            ("recipient_name", "Ada Lovelace"),
            ("roles", "Genehmiger, Mitglied"),
        ];
        let mut every =
            BTreeMap::from(every.map(|(name, text)| (name.to_owned(), text.to_owned())));
        assert_eq!(given(0), every, "it has begun");
        every.insert("begins_at".to_owned(), "2026-06-03T12:00:00Z".to_owned());
        assert_eq!(given(1), every);
        assert_eq!((&*filled[0].template, &*filled[0].locale), ("member-added", "de-AT"));
        assert_eq!(filled[0].english_variables["roles"], "Approver, Member");
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn a_move_is_named() {
        let fixture = TestService::set(World::default()).await;
        let added = fixture.added();
        let payload = MembershipMailDue { moved: true, ..decode(&added).unwrap() }.encode_to_vec();
        fixture.consume(Message { payload, ..added }).await.unwrap();
        assert_eq!(fixture.world().filled[0].variables["moved"], "yes");
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn former_members_and_closed_accounts_get_no_mail() {
        let fixture = TestService::set(World::default()).await;
        fixture.world().user.set_status(UserStatus::Suspended);
        assert_eq!(fixture.consume(fixture.added()).await, Ok(()));
        fixture.world().user.set_status(UserStatus::Active);
        fixture.world().membership.superseded = true;
        assert_eq!(fixture.consume(fixture.added()).await, Ok(()));
        let reasons: Vec<_> = fixture.world().withdrawn.iter().map(|(_, reason)| *reason).collect();
        assert_eq!(reasons, [WithdrawalReason::AccountClosed, WithdrawalReason::Superseded]);
        assert!(fixture.sink.commands().is_empty());
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn a_temporary_error_is_retried_and_an_undecodable_event_is_rejected() {
        let fixture = TestService::set(World::default()).await;
        fixture.world().failures.insert(CALL, VecDeque::from([Code::Unavailable]));
        let why = format!("{CALL}: Unavailable");
        assert_eq!(fixture.consume(fixture.added()).await, Err(HandlerError::Retry(why)));
        let broken = Message { payload: b"\xff\xff".to_vec(), ..fixture.added() };
        let refusal = HandlerError::Reject("the event cannot be read".to_owned());
        assert_eq!(fixture.consume(broken).await, Err(refusal));
    }
}
