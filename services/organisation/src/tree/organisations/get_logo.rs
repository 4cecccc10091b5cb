use api::organisation::v1::{GetLogoRequest, GetLogoResponse};
use kernel::{Fields, parse_id};
use sea_orm::EntityTrait as _;

use crate::{Organisations, entity::logo, error::Error};

/// Returns a logo. It needs no token, because the sign-in page shows the logo to everybody.
pub(crate) async fn get_logo(
    service: &Organisations,
    request: GetLogoRequest,
) -> Result<GetLogoResponse, Error> {
    let GetLogoRequest { id } = request;
    let id = Fields::only("id", parse_id(&id))?;
    let found = logo::Entity::find_by_id(id).one(service.database.read()).await?;
    Ok(GetLogoResponse { png: found.ok_or(Error::LogoNotFound)?.png })
}
