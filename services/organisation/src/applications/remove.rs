use api::organisation::v1::{
    ApplicationChanged, RemoveApplicationRequest, RemoveApplicationResponse,
};
use kernel::{Fields, Uuid, parse_id};
use sea_orm::{ExprTrait as _, entity::prelude::*};
use service::Event;

use super::apis;
use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{
        application,
        application_access::{self, Column as Access},
        invitation::{self, Column as Invitation, offers_application},
    },
    error::Error,
    foundation::{
        application_lookup::find_managed,
        audit::write::Record,
        call::Call,
        change::Change,
        facts::{self, Fact, Kind},
        grants::{Difference, withdrawal},
        resource_keys::protection,
        writers,
    },
    shared_rules::consequences::{self, Cause},
};

/// Removes an application, with its roles and all access to it. Each holder gets an audit record.
///
/// Requests for it are withdrawn. Invitations that can still be accepted no longer contain it. Applications that had
/// it as their API are their own API again, and no longer list it. Its access URL gets a last call.
///
/// Needs `applications.manage` at its organisation, and at the platform if it is protected.
/// Event: `organisation.application.removed.v1`.
pub(crate) async fn remove(
    service: &Organisations,
    call: &Call,
    request: RemoveApplicationRequest,
) -> Result<RemoveApplicationResponse, Error> {
    let RemoveApplicationRequest { id, request_id: _ } = request;
    let id = Fields::only("id", parse_id(&id))?;
    loop {
        if let Some(response) = remove_step(service, call, id).await? {
            return Ok(response);
        }
    }
}

/// Runs one transaction. Returns `None` if it has only done one batch.
async fn remove_step(
    service: &Organisations,
    call: &Call,
    id: Uuid,
) -> Result<Option<RemoveApplicationResponse>, Error> {
    let change = service.begin(call).await?;
    let found = find_managed(&change, call, id).await?;
    // Calls that grant access or ask for it lock the application too. They finish before the removal, or no
    // longer find it.
    if !application::lock_for_removal(&change, id).await? {
        return Err(Error::ApplicationNotFound);
    }
    let needed = Permission::ApplicationsManage;
    if protection::refuses(&change, call, protection::of(id), needed, change.now).await? {
        return Err(Error::ResourceProtected);
    }
    if let Some(batch) = application_access::batch(&change, Access::ApplicationId.eq(id)).await? {
        let difference = withdrawal::delete_access(&change, batch).await?;
        consequences::apply(&change, difference, Cause::AccessBatch(id)).await?;
        return change.commit_batch(call).await.map(|()| None);
    }
    if found.is_of_platform() && remove_batch(&change, id).await? {
        return change.commit_batch(call).await.map(|()| None);
    }
    writers::invitations::remove_application(&change, offers_application(id), change.now).await?;
    apis::remove_from_clients(&change, &found).await?;
    let difference = withdrawal::delete_access(&change, Access::ApplicationId.eq(id)).await?;
    consequences::apply(&change, difference, Cause::ApplicationRemoval(&found)).await?;
    writers::applications::delete(&change, id).await?;
    db::resource_keys::release(&change, id).await?;
    let event = ApplicationChanged {
        application_id: id.to_string(),
        organisation_id: found.organisation_id.to_string(),
    };
    change.publish([Event::optional(api::events::APPLICATION_REMOVED, id, &event)]).await?;
    let removal = Fact {
        kind: Kind::ApplicationRemoved,
        subject: id,
        organisation: found.organisation_id,
        at: change.now,
    };
    facts::write(&change, &[removal]).await?;
    change.record(Record::of("application", id, found.organisation_id)).await?;
    change.commit(RemoveApplicationResponse {}).await.map(Some)
}

/// Ends one batch of an application's invitations or requests. Returns false if neither fills a batch.
async fn remove_batch(change: &Change<'_>, id: Uuid) -> Result<bool, DbErr> {
    let offers = invitation::Entity::find().filter(offers_application(id));
    if let Some(batch) = application_access::batch_of(change, offers, Invitation::Id).await? {
        writers::invitations::remove_application(
            change,
            offers_application(id).and(batch),
            change.now,
        )
        .await?;
        consequences::apply(change, Difference::default(), Cause::Batch(id)).await?;
        return Ok(true);
    }
    Box::pin(consequences::requests::withdraw_batch(change, id)).await
}
