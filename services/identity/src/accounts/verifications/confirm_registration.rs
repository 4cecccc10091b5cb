use api::identity::v1::{ConfirmRegistrationRequest, ConfirmRegistrationResponse};
use kernel::Fields;
use url::Url;

use crate::{
    Identity,
    entity::ticket::Purpose,
    error::Error,
    foundation::links::{
        parse_token,
        single_use::{self, find_by_token, require_pending},
    },
};

/// Confirms a registration, and returns the URL of the application that the person goes back to.
///
/// A second click leads to the same page as the first.
pub(crate) async fn confirm_registration(
    identity: &Identity,
    request: ConfirmRegistrationRequest,
) -> Result<ConfirmRegistrationResponse, Error> {
    let ConfirmRegistrationRequest { link_token } = request;
    let token = Fields::only("link_token", parse_token(link_token))?;
    let found = find_by_token(identity, &token, &[Purpose::Registration]).await?;
    if found.used_at.is_none() {
        let now = identity.clock.now();
        require_pending(&found, now)?;
        let tx = identity.database.begin().await?;
        single_use::use_one(&tx, found.id, now).await?;
        tx.commit().await?;
    }
    let mut url = Url::parse(&found.return_to)
        .map_err(|_| Error::Internal("a redirect URL is malformed".to_owned()))?;
    url.query_pairs_mut().append_pair("registration", &found.id.to_string());
    Ok(ConfirmRegistrationResponse { redirect_url: url.into() })
}
