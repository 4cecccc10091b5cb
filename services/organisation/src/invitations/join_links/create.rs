use api::organisation::v1::{CreateJoinLinkRequest, CreateJoinLinkResponse, Invitation, JoinLink};
use kernel::{Duration, Fields, Malformed, parse_id};
use sea_orm::entity::prelude::*;

use super::{conditions::Conditions, offer, view::build_protos};
use crate::{
    Organisations,
    domain::{invitation_policy::read_domains, permission::Permission},
    entity::{
        join_link::{self, Column, Model},
        organisation,
    },
    error::Error,
    foundation::call::Call,
    invitations::draft::read_link_lifetime,
    shared_rules::people,
};

/// Lifetime of a join link whose creator chooses none.
const DEFAULT_JOIN_LINK_LIFETIME: Duration = Duration::days(7);
const DEFAULT_USES: i32 = 50;
/// Uses of one join link.
const MAX_JOIN_LINK_USES: i32 = 500;
/// Active join links of one organisation.
const MAX_JOIN_LINKS: u64 = 100;

/// Creates a link. Needs `invitations.create`, and the link must meet the [`Conditions`] of each use.
pub(crate) async fn create(
    service: &Organisations,
    call: &Call,
    request: CreateJoinLinkRequest,
) -> Result<CreateJoinLinkResponse, Error> {
    let CreateJoinLinkRequest {
        organisation_id,
        roles,
        application_id,
        application_roles,
        allowed_domains,
        max_uses,
        life,
        request_id: _,
    } = request;
    let mut fields = Fields::default();
    let organisation = fields.read("organisation_id", parse_id(&organisation_id));
    let requested = Invitation { roles, application_id, application_roles, ..Default::default() };
    let mut offer = offer::read(service, &requested, &mut fields, "");
    let allowed_domains = read_domains(&mut fields, "allowed_domains", &allowed_domains);
    let max_uses = fields.read("max_uses", parse_uses(max_uses));
    let life = fields.read("life", life.map_or(Ok(DEFAULT_JOIN_LINK_LIFETIME), read_link_lifetime));
    let Some(organisation) = organisation else { return Err(Error::Invalid(fields)) };
    let rights = service.rights(call, service.database.read(), organisation).await?;
    rights.require(Permission::InvitationsCreate)?;
    organisation::require_not_platform(organisation)?;
    service.replay_if_repeated(call).await?;
    service.count_join_link(call).await?;

    let change = service.begin(call).await?;
    // An archiving or a move either finds the link and ends it, or comes before the check of the rights below.
    organisation::lock_trees_shared(&change, &[organisation]).await?;
    // Two creations at the same time must not exceed the limit.
    organisation::lock_organisation(&change, organisation).await?;
    let rights = service.rights(call, &change, organisation).await?;
    let conditions = Conditions::read(service, &change, organisation).await?;
    let (link, resolved) =
        offer::resolve(&change, &conditions, organisation, &mut offer, &mut fields, "").await?;
    let (Some(allowed_domains), Some(max_uses), Some(life), []) =
        (allowed_domains, max_uses, life, fields.violations())
    else {
        return Err(Error::Invalid(fields));
    };
    let link = Model {
        creator_id: call.subject,
        creator_kind: call.grantor_kind().into(),
        allowed_domains,
        max_uses,
        expires_at: change.now + life,
        ..link
    };
    conditions.require(&link, &resolved, &rights)?;
    let active = join_link::active(change.now).filter(Column::OrganisationId.eq(organisation));
    if active.count(change.connection()).await? >= MAX_JOIN_LINKS {
        return Err(Error::TooManyJoinLinks);
    }
    // The link's page and its emails name the creator, who may be unknown here so far.
    people::remember_caller(&change, call).await?;
    offer::store(&change, &link).await?;
    let join_link = build_protos(service, &change, vec![link], call, &rights).await?.pop();
    // The answer for a retry is stored, and is returned without a check of rights. So it lacks the secret URL.
    let stored = join_link.clone().map(|link| JoinLink { url: String::new(), ..link });
    change.commit(CreateJoinLinkResponse { join_link: stored }).await?;
    Ok(CreateJoinLinkResponse { join_link })
}

fn parse_uses(max_uses: i32) -> Result<i32, Malformed> {
    match max_uses {
        0 => Ok(DEFAULT_USES),
        1..=MAX_JOIN_LINK_USES => Ok(max_uses),
        _ => Err(Malformed("1 to 500")),
    }
}
