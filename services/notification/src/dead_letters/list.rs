use api::notification::v1::{
    DeadLetterRecipient, DeadLetterState, ListDeadLettersRequest, ListDeadLettersResponse,
};
use db::PageRequest;
use kernel::{Fields, Malformed};
use sea_orm::{ColumnTrait as _, Condition, EntityTrait as _, QueryFilter as _};
use service::Caller;

use super::{MAILER, QUEUED};
use crate::{
    Notification,
    deliveries::READ,
    entity::{
        dead_letter::{self, Model, State},
        delivery,
    },
    error::Error,
    rights,
};

/// Returns the dead letters in a state, the oldest first, of one queue or of all.
///
/// Needs `operations.manage` at the platform, or the scope of that name.
pub(crate) async fn list_dead_letters(
    notification: &Notification,
    caller: &Caller,
    request: ListDeadLettersRequest,
) -> Result<ListDeadLettersResponse, Error> {
    let ListDeadLettersRequest { queue, state, page_size, page_token, show_recipients } = request;
    let mut fields = Fields::default();
    let page = PageRequest::parse(&mut fields, page_size, &page_token);
    let fits = queue.len() <= 255;
    let expected = Malformed("a queue's name of at most 255 bytes");
    fields.read("queue", fits.then_some(()).ok_or(expected));
    let state = match DeadLetterState::try_from(state) {
        Ok(DeadLetterState::Unspecified | DeadLetterState::Waiting) => Ok(State::Waiting),
        Ok(DeadLetterState::Replayed) => Ok(State::Replayed),
        Ok(DeadLetterState::Discarded) => Ok(State::Discarded),
        Err(_) => Err(Malformed("a state of the enum")),
    };
    let state = fields.read("state", state);
    let (Some(page), Some(state), true) = (page, state, fits) else {
        return Err(Error::Invalid(fields));
    };
    rights::require_operator(notification, caller).await?;
    let database = notification.database.read();
    let rows = dead_letter::list(database, state, &queue, &page).await?;
    let page = page.cut(rows, |row| row.id);
    let recipients = match show_recipients {
        true => recipients(notification, caller, &page.rows).await?,
        false => Vec::new(),
    };
    let brief = |row| Model { payload: Vec::new(), ..row }.into();
    Ok(ListDeadLettersResponse {
        dead_letters: page.rows.into_iter().map(brief).collect(),
        next_page_token: page.next_page_token,
        recipients,
    })
}

/// Returns the recipients of the dead letters' deliveries, as far as the caller may read those.
async fn recipients(
    notification: &Notification,
    caller: &Caller,
    letters: &[Model],
) -> Result<Vec<DeadLetterRecipient>, Error> {
    // A resend names its delivery. Every other delivery names its event.
    let key = |it: &Model| if it.routing_key == QUEUED { it.subject } else { it.event_id };
    let letters: Vec<_> = letters.iter().filter(|it| it.queue.starts_with(MAILER)).collect();
    let keys: Vec<_> = letters.iter().filter_map(|it| key(it)).collect();
    let has_key = Condition::any()
        .add(delivery::Column::Id.is_in(keys.clone()))
        .add(delivery::Column::EventId.is_in(keys));
    let rows = delivery::Entity::find().filter(has_key).all(notification.database.read()).await?;

    let mut places: Vec<_> = rows.iter().map(|row| row.organisation_id).collect();
    places.sort_unstable();
    places.dedup();
    let allowed = rights::has_permission_at_each(notification, caller, &places, READ).await?;
    let readable: Vec<_> =
        places.into_iter().zip(allowed).filter_map(|(id, may)| may.then_some(id)).collect();

    let mut recipients = Vec::new();
    for row in rows.iter().filter(|row| readable.contains(&row.organisation_id)) {
        let own = letters.iter().filter(|it| [Some(row.id), Some(row.event_id)].contains(&key(it)));
        recipients.extend(own.map(|letter| DeadLetterRecipient {
            dead_letter_id: letter.id.to_string(),
            recipient: row.recipient.clone(),
        }));
    }
    Ok(recipients)
}
