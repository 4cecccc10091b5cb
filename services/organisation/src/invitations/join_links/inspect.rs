use api::organisation::v1::{InspectJoinLinkRequest, InspectJoinLinkResponse};

use super::conditions::WorkingLink;
use crate::{
    Organisations,
    entity::{invitation::InviterKind, organisation, person},
    error::Error,
};

/// Returns what the page of a link shows. The token is the credential.
pub(crate) async fn inspect(
    service: &Organisations,
    request: InspectJoinLinkRequest,
) -> Result<InspectJoinLinkResponse, Error> {
    let InspectJoinLinkRequest { link_token } = request;
    let WorkingLink { link, offer, conditions } = WorkingLink::open(service, &link_token).await?;
    let database = service.database.read();
    let chain = organisation::chain_with_platform(database, link.organisation_id).await?;
    let creator = person::of(database, &[link.creator_id]).await?.remove(&link.creator_id);
    let creator = creator.filter(|_| link.creator_kind == InviterKind::Person);
    let application = offer.application.as_ref().filter(|_| offer.gives_access());
    let domains = conditions.domains(&link).unwrap_or_default();
    Ok(InspectJoinLinkResponse {
        organisation_display_name: chain.first().ok_or(Error::JoinLinkEnded)?.display_name.clone(),
        creator_display_name: creator.map(|creator| creator.display_name).unwrap_or_default(),
        application_display_name: application
            .map(|usable| usable.application.display_name.clone())
            .unwrap_or_default(),
        allowed_domains: domains.into_iter().map(str::to_owned).collect(),
        approval_required: conditions.policy.approval_required(),
        appearance: Some(organisation::appearance(&chain)),
        help_text: organisation::help_text(database, link.organisation_id).await?,
    })
}
