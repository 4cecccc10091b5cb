use std::io::Cursor;

use api::organisation::v1::{OrganisationChanged, UpdateLogoRequest, UpdateLogoResponse};
use kernel::{Fields, Malformed, parse_id};
use sea_orm::{ExprTrait as _, IntoActiveModel as _, entity::prelude::*, sea_query::Expr};
use service::Event;

use super::view::find_proto;
use crate::{
    Organisations,
    audit::write::Record,
    call::Call,
    domain::permission::Permission,
    entity::{
        logo,
        organisation::{self, Column},
    },
    error::Error,
};

/// Replaces the logo of an organisation. An empty file removes it, so that the one from above applies.
///
/// Needs `organisations.update` at the organisation. Event: `organisation.organisation.updated.v1`.
pub(crate) async fn update_logo(
    service: &Organisations,
    call: &Call,
    request: UpdateLogoRequest,
) -> Result<UpdateLogoResponse, Error> {
    let UpdateLogoRequest { id, png, request_id: _ } = request;
    let id = Fields::only("id", parse_id(&id))?;
    organisation::require_not_platform(id)?;
    // Only the files of people who may do this are unpacked.
    let rights = service.rights(call, service.database.read(), id).await?;
    rights.require(Permission::OrganisationsUpdate)?;
    let png = Some(png).filter(|png| !png.is_empty());
    let png = Fields::only("png", png.map(parse_png).transpose())?;

    let change = service.begin(call).await?;
    let rights = service.rights(call, &change, id).await?;
    rights.require(Permission::OrganisationsUpdate)?;
    let found = organisation::lock_organisation(&change, id).await?;
    if let Some(earlier) = found.ok_or(Error::OrganisationNotFound)?.logo_id {
        logo::Entity::delete_by_id(earlier).exec(change.connection()).await?;
    }
    let logo = png.map(|png| logo::Model { id: service.clock.new_id(), png });
    organisation::Entity::update_many()
        .col_expr(Column::LogoId, Expr::value(logo.as_ref().map(|logo| logo.id)))
        .col_expr(Column::UpdatedAt, Expr::value(change.now))
        .col_expr(Column::Version, Expr::col(Column::Version).add(1))
        .filter(Column::Id.eq(id))
        .exec(change.connection())
        .await?;
    if let Some(logo) = logo {
        logo::Entity::insert(logo.into_active_model())
            .exec_without_returning(change.connection())
            .await?;
    }

    let event = OrganisationChanged { organisation_id: id.to_string() };
    change.publish([Event::optional("organisation.organisation.updated.v1", id, &event)]).await?;
    change.record(Record::of("organisation", id, id).detail("logo")).await?;
    let organisation = Some(find_proto(&change, id, &rights).await?);
    change.commit(UpdateLogoResponse { organisation }).await
}

/// Size of an organisation's logo.
const MAX_BYTES: usize = 50_000;
/// Width and height of an organisation's logo, in pixels. A small file can unpack to fill a browser's memory.
const MAX_PIXELS: u32 = 2_000;

/// Accepts a whole PNG picture. SVG is refused, because it can contain scripts.
fn parse_png(file: Vec<u8>) -> Result<Vec<u8>, Malformed> {
    if file.len() > MAX_BYTES {
        return Err(Malformed("a file of at most 50,000 bytes"));
    }
    let damaged = |_| Malformed("a picture in the format PNG");
    let mut picture = png::Decoder::new(Cursor::new(&file)).read_info().map_err(damaged)?;
    if picture.info().width > MAX_PIXELS || picture.info().height > MAX_PIXELS {
        return Err(Malformed("at most 2,000 pixels in each direction"));
    }
    while picture.next_row().map_err(damaged)?.is_some() {}
    drop(picture);
    Ok(file)
}
