use api::organisation::v1::{GetAppearanceRequest, GetAppearanceResponse};
use kernel::{Fields, parse_id};
use sea_orm::EntityTrait as _;

use crate::{
    Organisations,
    entity::{
        application,
        organisation::{self, PLATFORM},
    },
    error::Error,
};

/// Returns the look that applies to an organisation, or to the one that runs an application.
///
/// If both are named, the organisation counts only if it can use the application. Its name is then shown, too.
///
/// It needs no token, because the sign-in page shows the look to everybody. So an unknown identifier gets the
/// platform's instead of an error.
pub(crate) async fn get_appearance(
    service: &Organisations,
    request: GetAppearanceRequest,
) -> Result<GetAppearanceResponse, Error> {
    let GetAppearanceRequest { organisation_id, application_id } = request;
    let mut fields = Fields::default();
    let organisation = fields.read_optional("organisation_id", &organisation_id, parse_id);
    let application = fields.read_optional("application_id", &application_id, parse_id);
    let (Some(organisation), Some(application)) = (organisation, application) else {
        return Err(Error::Invalid(fields));
    };

    let database = service.database.read();
    let mut user = None;
    if let Some((id, place)) = application.zip(organisation.filter(|place| *place != PLATFORM)) {
        user = application::find_usable(database, id, place).await?.map(|_| place);
    }
    let application = match application {
        Some(id) => application::Entity::find_by_id(id).one(database).await?,
        None => None,
    };
    let owner = application.as_ref().map(|application| application.organisation_id);
    let mut chain = match user.or(owner).or(organisation.filter(|_| application_id.is_empty())) {
        Some(id) => organisation::chain_with_platform(database, id).await?,
        None => Vec::new(),
    };
    if chain.is_empty() {
        chain = organisation::chain_with_platform(database, PLATFORM).await?;
    }
    let help_text = chain.iter().map(|it| &it.help_text).find(|text| !text.is_empty());
    let url = application.and_then(|it| it.entrance_url(&service.public_url));
    let named = chain.first().filter(|_| user.is_some());
    Ok(GetAppearanceResponse {
        organisation_display_name: named
            .map(|place| place.display_name.clone())
            .unwrap_or_default(),
        appearance: Some(organisation::appearance(&chain)),
        application_url: url.unwrap_or_default(),
        help_text: help_text.cloned().unwrap_or_default(),
        platform_name: chain.last().map(|it| it.display_name.clone()).unwrap_or_default(),
    })
}
