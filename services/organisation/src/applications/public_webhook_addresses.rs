//! An application registers only servers that Usher may call: by default, those at public addresses (SSRF).

use service::HttpClient;
use url::{Position, Url};

use crate::{entity::application, error::Error};

/// Refuses a server that Usher may not call. Those that `stored` already has can stay.
pub(super) fn require_callable(
    webhooks: &HttpClient,
    row: &application::ActiveModel,
    stored: Option<&application::Model>,
) -> Result<(), Error> {
    let hosts = row.callback_hosts.try_as_ref().into_iter().flat_map(|hosts| hosts.lines());
    let hosts = hosts.filter(|host| stored.is_none_or(|it| !it.takes_callbacks_at(host)));
    let is_new = |url: &&String| stored.is_none_or(|it| it.backchannel_logout_url != **url);
    let backchannel_url = row.backchannel_logout_url.try_as_ref().filter(is_new).cloned();
    let urls = hosts.map(|host| format!("https://{host}")).chain(backchannel_url);
    for url in urls.filter_map(|url| Url::parse(&url).ok()) {
        webhooks.check(&url).map_err(|why| {
            let host = url[Position::BeforeHost..Position::AfterPort].to_owned();
            Error::AddressForbidden { host, why }
        })?;
    }
    Ok(())
}
