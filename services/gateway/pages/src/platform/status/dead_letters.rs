//! The dead letters on the status page, and the decisions about them.

use api::{
    Reason,
    notification::v1::{
        DeadLetter, DeadLetterReason, DiscardDeadLetterRequest, ListDeadLettersRequest,
        ListDeadLettersResponse, ReplayDeadLetterRequest,
    },
    organisation::v1::GetInvitationRequest,
};
use askama::Template;
use axum::{extract::State, response::Redirect};
use futures::future::join_all;
use gateway_web::{
    Submitted,
    http::{clients::Gateway, problem::Problem},
    language::find_message,
    translate,
};
use kernel::Permission;
use service::{Auth, deadline};
use tonic::Code;

use super::{PART_TIMEOUT, PATH};
use crate::tabs::Tabs;

/// Dead letters that the status page shows, or replays, at once.
const MAX_DEAD_LETTERS: u8 = 20;

/// The refusals that concern only one dead letter.
const SKIPPED: [Reason; 4] = [
    Reason::DeadLetterDecided,
    Reason::DeadLetterNotFound,
    Reason::DeadLetterOnItsWay,
    Reason::DeadLetterUnreadable,
];

#[derive(Template)]
#[template(path = "platform/status/dead_letters.html")]
pub(super) struct DeadLetters {
    rows: Vec<Row>,
    next_page_token: String,
}

struct Row {
    letter: DeadLetter,
    /// Empty if the message is no email, or if the reader may not know its recipients.
    recipients: Vec<String>,
}

impl Row {
    fn can_be_replayed(&self) -> bool {
        self.letter.reason() != DeadLetterReason::Unreadable
    }

    fn title(&self) -> String {
        if !self.can_be_replayed() {
            return translate("dead-letters.unreadable");
        }
        let message = format!("dead-letters.{}", self.letter.queue.replace('.', "-"));
        find_message(&message).unwrap_or_else(|| self.letter.r#type.clone())
    }
}

impl DeadLetters {
    fn replayable(&self) -> Vec<&str> {
        self.rows.iter().filter(|it| it.can_be_replayed()).map(|it| &*it.letter.id).collect()
    }
}

/// Reads a page of dead letters. Returns `None` if the notification service does not answer.
pub(super) async fn read(
    gateway: &Gateway,
    person: &Auth,
    tabs: &Tabs,
    page_token: String,
) -> Result<Option<DeadLetters>, Problem> {
    let show_recipients = tabs.may(Permission::DeliveriesRead);
    let request = ListDeadLettersRequest {
        page_size: MAX_DEAD_LETTERS.into(),
        page_token,
        show_recipients,
        ..Default::default()
    };
    let mut client = gateway.dead_letters(person.clone());
    let ListDeadLettersResponse { dead_letters, next_page_token, recipients } =
        match deadline::within(PART_TIMEOUT, client.list_dead_letters(request)).await {
            Some(Ok(page)) => page.into_inner(),
            Some(Err(status)) if status.code() == Code::InvalidArgument => {
                return Err(status.into());
            }
            _ => return Ok(None),
        };
    let rows = dead_letters.into_iter().map(|letter| {
        let own = recipients.iter().filter(|it| it.dead_letter_id == letter.id);
        let mut recipients: Vec<_> = own.map(|it| it.recipient.clone()).collect();
        async move {
            // The email about an expiry goes to the inviter.
            let is_to_invitee = letter.queue == "mailer.invitations"
                && letter.r#type != api::events::INVITATION_EXPIRED;
            if show_recipients && recipients.is_empty() && is_to_invitee {
                recipients.extend(invitee(gateway, person, &letter.subject).await);
            }
            Row { letter, recipients }
        }
    });
    Ok(Some(DeadLetters { rows: join_all(rows).await, next_page_token }))
}

/// Returns the email address of an invitation. Its message may have failed before it had a delivery.
async fn invitee(gateway: &Gateway, person: &Auth, id: &str) -> Option<String> {
    let mut client = gateway.invitations(person.clone());
    let call = client.get_invitation(GetInvitationRequest { id: id.to_owned() });
    Some(deadline::within(PART_TIMEOUT, call).await?.ok()?.into_inner().invitation?.email)
}

/// `POST /platform/status`: replays or discards dead letters, and leads back to the page (303).
///
/// The field `replay` or `discard` has their identifiers, separated by spaces.
pub(in crate::platform) async fn decide(
    State(gateway): State<Gateway>,
    Submitted { person, form }: Submitted,
) -> Result<Redirect, Problem> {
    let is_replay = form.text("discard").is_empty();
    let (field, outcome) =
        if is_replay { ("replay", "replayed") } else { ("discard", "discarded") };
    let ids: Vec<_> = form.text(field).split_whitespace().map(str::to_owned).collect();
    if ids.len() > MAX_DEAD_LETTERS.into() {
        return Err(Problem::malformed("The form names too many dead letters."));
    }
    if !is_replay && !form.text("replay").is_empty() {
        return Err(Problem::malformed("The form asks both to replay and to discard."));
    }
    if ids.iter().any(|id| kernel::parse_id(id).is_err()) {
        return Err(Problem::malformed("The identifier of a dead letter must be a UUID."));
    }
    let mut client = gateway.dead_letters(person);
    let mut decided = 0;
    let mut skipped = 0;
    for id in ids {
        let call = async {
            match is_replay {
                true => client.replay_dead_letter(ReplayDeadLetterRequest { id }).await.map(drop),
                false => {
                    client.discard_dead_letter(DiscardDeadLetterRequest { id }).await.map(drop)
                }
            }
        };
        match form.submit(call).await {
            Ok(()) => decided += 1,
            Err(rejection) if SKIPPED.iter().any(|it| rejection.is(*it)) => skipped += 1,
            Err(rejection) => rejection.fail_unless_kept()?,
        }
    }
    Ok(Redirect::to(&format!("{PATH}?{outcome}={decided}&skipped={skipped}")))
}
