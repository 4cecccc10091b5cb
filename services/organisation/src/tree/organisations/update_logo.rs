use api::organisation::v1::{OrganisationChanged, UpdateLogoRequest, UpdateLogoResponse};
use kernel::{AuditDetail, Fields, parse_id};
use sea_orm::{IntoActiveModel as _, entity::prelude::*};
use service::Event;

use super::{logo_file, view::find_proto};
use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{
        logo,
        organisation::{self, Column, PLATFORM},
    },
    error::Error,
    foundation::{audit::write::Record, call::Call, writers::Update},
};

/// Replaces the logo of an organisation or of the platform. An empty file removes it, so that the
/// inherited one applies.
///
/// Needs `organisations.update` at the organisation. Event: `organisation.organisation.updated.v1`.
pub(crate) async fn update_logo(
    service: &Organisations,
    call: &Call,
    request: UpdateLogoRequest,
) -> Result<UpdateLogoResponse, Error> {
    let UpdateLogoRequest { id, png, request_id: _ } = request;
    let id = Fields::only("id", parse_id(&id))?;
    // Only the files of people who may do this are unpacked.
    let rights = service.rights(call, service.database.read(), id).await?;
    rights.require(Permission::OrganisationsUpdate)?;
    let png = Some(png).filter(|png| !png.is_empty());
    let png = tokio::task::spawn_blocking(|| png.map(logo_file::parse).transpose()).await;
    let png = Fields::only("png", png.map_err(|error| Error::Internal(error.to_string()))?)?;

    let change = service.begin(call).await?;
    let rights = service.rights(call, &change, id).await?;
    rights.require(Permission::OrganisationsUpdate)?;
    let found = organisation::lock_organisation(&change, id).await?;
    if let Some(earlier) = found.ok_or(Error::OrganisationNotFound)?.logo_id {
        logo::Entity::delete_by_id(earlier).exec(change.connection()).await?;
    }
    let logo = png.map(|png| logo::Model { id: service.clock.new_id(), png });
    let update = Update::new(organisation::Entity, Column::Id.eq(id), change.now);
    update
        .set(Column::LogoId, logo.as_ref().map(|logo| logo.id))
        .exec_without_webhook(&change)
        .await?;
    if let Some(logo) = logo {
        logo::Entity::insert(logo.into_active_model())
            .exec_without_returning(change.connection())
            .await?;
    }

    let event = OrganisationChanged { organisation_id: id.to_string() };
    change.publish([Event::optional(api::events::ORGANISATION_UPDATED, id, &event)]).await?;
    change.record(Record::of("organisation", id, id).detail(AuditDetail::Logo)).await?;
    let organisation = Some(match id {
        PLATFORM => organisation::platform(&change).await?,
        _ => find_proto(&change, id, &rights).await?,
    });
    change.commit(UpdateLogoResponse { organisation }).await
}
