use std::{net::IpAddr, time::Duration};

use api::organisation::v1::{UseJoinLinkRequest, UseJoinLinkResponse};
use kernel::{EmailAddress, Fields, Locale, Malformed};
use tokio::time::{Instant, sleep_until};

use super::{conditions::WorkingLink, visit::invite};
use crate::{Organisations, error::Error, foundation::call::Call};

/// Internal: time before which no address gets its answer, so that the time does not tell who was invited.
const MIN_ANSWER_TIME: Duration = Duration::from_millis(if cfg!(test) { 0 } else { 300 });

/// Invites an address in the name of a link's creator. Needs the scope `sessions.forward`.
///
/// Every refusal is about the link, the domain or the network. A refusal of the person looks like a success.
/// Event: `organisation.invitation.created.v1`.
pub(crate) async fn use_link(
    service: &Organisations,
    call: &Call,
    request: UseJoinLinkRequest,
) -> Result<UseJoinLinkResponse, Error> {
    let UseJoinLinkRequest { link_token, email, locale, ip_address } = request;
    call.require_scope("sessions.forward").map_err(Error::ScopeMissing)?;
    let mut fields = Fields::default();
    let email = fields.read("email", EmailAddress::parse(&email));
    let locale = fields.read("locale", Locale::parse(&locale));
    let parse_ip = |text: &str| text.parse::<IpAddr>().map_err(|_| Malformed("an IP address"));
    let ip = fields.read_optional("ip_address", &ip_address, parse_ip);
    let (Some(email), Some(locale), Some(ip)) = (email, locale, ip) else {
        return Err(Error::Invalid(fields));
    };
    let WorkingLink { link, conditions, .. } = WorkingLink::open(service, &link_token).await?;
    let domains = conditions.domains(&link);
    if domains.as_ref().is_some_and(|domains| !domains.contains(&email.domain())) {
        return Err(Error::DomainNotAllowed { domain: email.domain().to_owned() });
    }
    service.count_join(&link, ip).await?;

    let answer_at = Instant::now() + MIN_ANSWER_TIME;
    let root = conditions.policy.root();
    let outcome = invite(service, &link, root, &email, locale, domains.is_none()).await;
    sleep_until(answer_at).await;
    outcome.map(|_| UseJoinLinkResponse {})
}
