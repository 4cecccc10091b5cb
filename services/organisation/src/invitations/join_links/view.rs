//! Converts links to their API form.

use api::organisation::v1::{JoinLink, JoinLinkState};
use db::DbErr;
use kernel::Sealed;

use super::conditions::{Conditions, LinkStatus};
use crate::{
    Organisations,
    domain::{permission::Permission, rights::Rights, role::Roles},
    entity::{join_link::Model, person},
    foundation::call::Call,
    invitations::inviters_own,
    shared_rules::offers::join_links::require_to_offer,
};

/// Converts the links of one organisation, for a caller with these rights there.
pub(super) async fn build_protos(
    service: &Organisations,
    connection: &db::Connection,
    links: Vec<Model>,
    call: &Call,
    rights: &Rights,
) -> Result<Vec<JoinLink>, DbErr> {
    let Some(first) = links.first() else { return Ok(Vec::new()) };
    let now = service.clock.now();
    let conditions = Conditions::read(service, connection, first.organisation_id).await?;
    let statuses = conditions.evaluate(connection, &links, now).await?;
    let creators =
        person::of(connection, &Vec::from_iter(links.iter().map(|link| link.creator_id))).await?;
    let build = |(link, LinkStatus { offer, uses, obstacle }): (Model, LinkStatus)| {
        let state = match link.revoked_at {
            Some(_) => JoinLinkState::Revoked,
            None if link.is_active(now) => JoinLinkState::Active,
            None => JoinLinkState::Expired,
        };
        let is_active = state == JoinLinkState::Active;
        let offer = offer.as_ref();
        // With the URL, a mere reader could get the offer for themselves, or pass it on.
        let may_offer =
            offer.is_some_and(|offer| require_to_offer(offer, call.grantor_kind(), rights).is_ok());
        let url = (is_active && may_offer).then(|| {
            let token = service.join_link_key.seal(Sealed { id: link.id, generation: 1 });
            format!("{}/join/{token}", service.public_url)
        });
        let obstacle = obstacle.filter(|_| is_active).and_then(|obstacle| obstacle.reason());
        let application = offer.and_then(|offer| offer.application.as_ref());
        let creator = creators.get(&link.creator_id);
        JoinLink {
            id: link.id.to_string(),
            organisation_id: link.organisation_id.to_string(),
            url: url.unwrap_or_default(),
            roles: words(&link.roles),
            role_display_names: offer
                .map_or_else(|| words(&link.roles), |offer| names(&offer.roles)),
            application_id: api::optional_id(link.application_id),
            application_display_name: application
                .map(|usable| usable.application.display_name.clone())
                .unwrap_or_default(),
            application_roles: words(&link.application_roles),
            application_role_display_names: offer
                .map_or_else(|| words(&link.application_roles), |offer| names(&offer.access)),
            gives_no_access: application.is_some()
                && offer.is_some_and(|offer| !offer.gives_access()),
            allowed_domains: words(&link.allowed_domains),
            max_uses: link.max_uses,
            accepted_count: uses.accepted,
            awaiting_approval_count: uses.awaiting_approval,
            pending_count: uses.pending,
            reserved_count: uses.reserved,
            state: state.into(),
            obstacle: obstacle.map(|reason| reason.to_string()).unwrap_or_default(),
            creator_id: link.creator_id.to_string(),
            creator_display_name: creator
                .map(|creator| creator.display_name.clone())
                .unwrap_or_default(),
            created_at: Some(api::timestamp(link.created_at)),
            expires_at: Some(api::timestamp(link.expires_at)),
            revoked_at: link.revoked_at.map(api::timestamp),
            may_revoke: inviters_own::or_require(
                call,
                rights,
                link.creator_id,
                Permission::InvitationsRevoke,
            )
            .is_ok(),
        }
    };
    Ok(links.into_iter().zip(statuses).map(build).collect())
}

fn words(text: &str) -> Vec<String> {
    text.split_whitespace().map(str::to_owned).collect()
}

fn names(roles: &Roles) -> Vec<String> {
    roles.iter().map(|role| role.display_name.clone()).collect()
}
