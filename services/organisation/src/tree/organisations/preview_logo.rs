use api::organisation::v1::{PreviewLogoRequest, PreviewLogoResponse};
use kernel::{Fields, parse_id};

use super::logo_file;
use crate::{Organisations, domain::permission::Permission, error::Error, foundation::call::Call};

/// Returns a file as it would be stored as the logo, or refuses it. It changes nothing.
///
/// Needs `organisations.update` at the organisation.
pub(crate) async fn preview_logo(
    service: &Organisations,
    call: &Call,
    request: PreviewLogoRequest,
) -> Result<PreviewLogoResponse, Error> {
    let PreviewLogoRequest { id, png } = request;
    let id = Fields::only("id", parse_id(&id))?;
    let rights = service.rights(call, service.database.read(), id).await?;
    rights.require(Permission::OrganisationsUpdate)?;
    let png = tokio::task::spawn_blocking(|| logo_file::parse(png)).await;
    let png = Fields::only("png", png.map_err(|error| Error::Internal(error.to_string()))?)?;
    Ok(PreviewLogoResponse { png })
}
