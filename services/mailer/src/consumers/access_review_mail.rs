//! Sends the emails about access reviews. Event: `organisation.access_review.mail.v1`.

use api::{
    notification::v1::WithdrawalReason,
    organisation::v1::{
        AccessReviewMail, AccessReviewMailDue, GetAccessReviewMailRequest,
        access_review_service_client::AccessReviewServiceClient,
    },
};
use prost::Message as _;
use service::{Auth, HandlerError, Message};

use crate::{
    Mailer,
    attempt::{MailLocale, MailRequest, MailTopic, deliver},
    peers::{self, call_error, rfc3339, withdraw},
    turns::Turn,
};

/// Sends one email to one person for each event, even after a crash, unless they have nothing left to do.
pub(super) async fn access_review_mail(
    mailer: &Mailer,
    auth: Auth,
    turn: &Turn,
    message: &Message,
    only_to: Option<&str>,
) -> Result<(), HandlerError> {
    let event = AccessReviewMailDue::decode(message.payload.as_slice())
        .map_err(|_| HandlerError::unreadable())?;
    let template = match event.mail() {
        AccessReviewMail::Asked => "access-review-asked",
        AccessReviewMail::Reminded => "access-review-reminded",
        AccessReviewMail::Ended => "access-review-ended",
        AccessReviewMail::Unspecified => return Err(HandlerError::unreadable()),
    };
    let AccessReviewMailDue { access_review_id, recipient_id: id, mail, root_id: _ } = event;
    let request = GetAccessReviewMailRequest { access_review_id, recipient_id: id.clone(), mail };
    let mut client = AccessReviewServiceClient::new(mailer.peers.organisation(auth.clone()));
    let answer = client.get_access_review_mail(request).await;
    let mail = answer.map_err(|status| call_error("GetAccessReviewMail", &status))?.into_inner();
    if mail.superseded {
        return withdraw(mailer, auth, message, WithdrawalReason::Superseded).await;
    }
    let address = &mail.recipient_email;
    let found = peers::recipient(mailer, auth.clone(), message, &id, address, only_to).await?;
    let Some((recipient, user)) = found else { return Ok(()) };
    let request = MailRequest {
        cause: message,
        link_end: None,
        reply_to: String::new(),
        organisation_id: mail.organisation_id,
        organisation_path: mail.organisation_path,
        application_id: String::new(),
        about: MailTopic::User(id),
        recipient,
        name: user.display_name.clone(),
        template,
        locale: MailLocale::new(&mail.locale, &user.locale),
        variables: vec![
            ("recipient_name", user.display_name),
            ("organisation_name", mail.organisation_display_name),
            ("due_at", rfc3339(mail.due_at).unwrap_or_default()),
            ("link", mail.link),
        ],
        english_roles: Vec::new(),
        group: None,
    };
    deliver(mailer, auth, turn, request).await
}

#[cfg(test)]
mod tests {
    use kernel::Uuid;

    use super::*;
    use crate::testing::{TestService, World};

    #[tokio::test(flavor = "multi_thread")]
    async fn a_repeated_event_sends_one_mail_about_the_review() {
        let fixture = TestService::set(World::default()).await;
        let event = |mail: AccessReviewMail| {
            let recipient_id = Uuid::from_u128(3).to_string();
            let due = AccessReviewMailDue { recipient_id, mail: mail.into(), ..Default::default() };
            fixture.message(api::events::ACCESS_REVIEW_MAIL, &due)
        };
        for (mail, template) in [
            (AccessReviewMail::Asked, "access-review-asked"),
            (AccessReviewMail::Reminded, "access-review-reminded"),
            (AccessReviewMail::Ended, "access-review-ended"),
        ] {
            let event = event(mail);
            for _ in 0..3 {
                assert_eq!(fixture.consume(event.clone()).await, Ok(()));
            }
            let filled = fixture.world().filled.pop().unwrap();
            assert_eq!((&*filled.template, &*filled.locale), (template, "de-AT"));
            assert_eq!(filled.variables["due_at"], "2026-06-03T12:00:00Z");
        }
        fixture.world().request.superseded = true;
        assert_eq!(fixture.consume(event(AccessReviewMail::Reminded)).await, Ok(()));
        assert_eq!(fixture.sink.mails().len(), 3);
    }
}
