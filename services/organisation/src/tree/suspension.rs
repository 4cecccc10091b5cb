//! The platform suspends and resumes a root. [`crate::domain::rights::suspended_root`] says what works meanwhile.

pub(crate) mod resume;
pub(crate) mod suspend;
#[cfg(test)]
pub(crate) mod tests;

use api::organisation::v1::OrganisationChanged;
use kernel::{Fields, Uuid};
use sea_orm::{ColumnTrait as _, EntityTrait as _};
use service::Event;

use crate::{
    domain::{permission::Permission, rights::Rights},
    entity::organisation::{self, Column, Entity},
    error::Error,
    foundation::{
        audit::write::Record,
        call::Call,
        change::Change,
        writers::{self, Update},
    },
    shared_rules::consequences,
};

/// Suspends a root whose tree is locked, or replaces its message. Event: `organisation.organisation.suspended.v1`.
pub(crate) async fn write_suspension(
    change: &Change<'_>,
    id: Uuid,
    message: &str,
) -> Result<(), Error> {
    let outdated = writers::organisations::set_suspended(change, id, true, change.now).await?;
    let has_new_message = Update::keeping_etag(Entity, Column::Id.eq(id))
        .filter(Column::SuspensionMessage.ne(message))
        .set(Column::SuspensionMessage, message)
        .exec_without_feed(change)
        .await?;
    if outdated.is_some() || has_new_message {
        change.record(Record::of("organisation", id, id)).await?;
    }
    if let Some(outdated) = outdated {
        let event = OrganisationChanged { organisation_id: id.to_string() };
        change.publish([Event::optional(api::events::ORGANISATION_SUSPENDED, id, &event)]).await?;
        consequences::notify(change, outdated).await?;
    }
    Ok(())
}

/// Checks that an organisation is a root that the caller may suspend and resume. Returns their rights there.
async fn authorise(change: &Change<'_>, call: &Call, id: Uuid) -> Result<Rights, Error> {
    organisation::require_not_platform(id)?;
    let rights = change.service.rights(call, change, id).await?;
    call.require_billing(&rights, Permission::OrganisationsUpdate)?;
    let found = Entity::find_by_id(id).one(change.connection()).await?;
    if found.ok_or(Error::OrganisationNotFound)?.depth != 1 {
        return Err(Fields::rejected("id", "only a root can be suspended and resumed").into());
    }
    Ok(rights)
}
