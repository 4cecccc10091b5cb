use api::organisation::v1::{CheckAccessWebhookRequest, CheckAccessWebhookResponse};
use kernel::{Duration, Fields, parse_id};
use sea_orm::EntityTrait as _;

use super::{access_callback::QUEUE, failed_callback};
use crate::{
    Organisations,
    error::Error,
    foundation::{call::Call, facts},
};

/// Age of an undelivered access webhook from which sign-ins no longer wait for it.
const MAX_PENDING_AGE: Duration = Duration::minutes(1);

/// Tells whether an application has yet to answer the webhook about a person's newest grant.
///
/// Older webhooks do not matter, because the application reads all of the person's access for each. Needs the scope
/// `clients.read`.
pub(crate) async fn check_access_webhook(
    service: &Organisations,
    call: &Call,
    request: CheckAccessWebhookRequest,
) -> Result<CheckAccessWebhookResponse, Error> {
    let CheckAccessWebhookRequest { application_id, user_id } = request;
    let application = Fields::only("application_id", parse_id(&application_id))?;
    let user = Fields::only("user_id", parse_id(&user_id))?;
    call.require_scope("clients.read").map_err(Error::ScopeMissing)?;
    let database = service.database.read();
    let since = service.clock.now() - MAX_PENDING_AGE;
    let Some(id) = facts::newest_access_webhook(database, user, application, since).await? else {
        return Ok(CheckAccessWebhookResponse { is_pending: false });
    };
    let is_pending = !db::inbox::is_handled(&service.database, QUEUE.name, id).await?
        && failed_callback::Entity::find_by_id(id).one(database).await?.is_none();
    Ok(CheckAccessWebhookResponse { is_pending })
}
