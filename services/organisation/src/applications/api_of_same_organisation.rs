//! An application gets tokens only for an API of its own organisation.

use kernel::{Malformed, Uuid};
use sea_orm::{DbErr, EntityTrait as _};

use crate::{entity::application, foundation::change::Change};

/// The rule for `api_application_id`. Otherwise an application could get tokens for the API of strangers.
pub(super) const OWN_API: Malformed = Malformed("an application of the same organisation");

/// Returns true if the API that `row` names, if any, is an application of this organisation.
///
/// The API cannot be removed before the transaction ends.
pub(super) async fn lock_api(
    change: &Change<'_>,
    row: &application::ActiveModel,
    organisation: Uuid,
) -> Result<bool, DbErr> {
    let Some(&Some(id)) = row.api_application_id.try_as_ref() else { return Ok(true) };
    let found = application::Entity::find_by_id(id).one(change.connection()).await?;
    Ok(found.is_some_and(|api| api.organisation_id == organisation)
        && application::lock_against_removal(change, id).await?)
}
