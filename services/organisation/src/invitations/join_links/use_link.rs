use std::{net::IpAddr, time::Duration};

use api::organisation::v1::{Invitation, UseJoinLinkRequest, UseJoinLinkResponse};
use kernel::{AuditAction, EmailAddress, Fields, Locale, Malformed, parse_id};
use sea_orm::entity::prelude::*;
use tokio::time::{Instant, sleep_until};

use super::conditions::WorkingLink;
use crate::{
    Organisations,
    entity::{
        ancestor,
        invitation::{self, State},
        join_link,
    },
    error::Error,
    foundation::{call::Call, change::Change},
    invitations::{
        draft::{Destinations, Draft},
        store::create_one,
    },
    shared_rules::offers::join_links,
};

/// Invitations that the join links of one root send to one address within a day.
const MAX_JOIN_EMAILS_OF_ROOT: u64 = 10;
/// Invitations that all join links together send to one address within a day.
const MAX_JOIN_EMAILS: u64 = 30;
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
    match outcome {
        Ok(())
        | Err(
            Error::AlreadyMember { .. }
            | Error::InvitationPending(_)
            | Error::AccountExists
            | Error::InvitationSuperseded
            // The creator has typed their own address, and may not grant themselves the offer.
            | Error::Denied(_),
        ) => Ok(UseJoinLinkResponse {}),
        Err(error) => Err(error),
    }
}

/// Creates the invitation as `CreateInvitation` would, unless the link must not invite this person.
async fn invite(
    service: &Organisations,
    link: &join_link::Model,
    root: Uuid,
    email: &EmailAddress,
    locale: Locale,
    needs_approval: bool,
) -> Result<(), Error> {
    let now = service.clock.now();
    let action = AuditAction::InvitationsCreate;
    let creator =
        Call::of_inviter(service.database.read(), link.creator_id, link.creator_kind, action, now);
    let creator = creator.await?.ok_or(Error::JoinLinkPaused)?;
    let offer = link.offer();
    let Invitation { organisation_id, roles, application_id, application_roles, .. } =
        offer.clone().into_proto(now);
    let requested = Invitation {
        organisation_id,
        email: email.to_string(),
        roles,
        application_id,
        application_roles,
        locale: locale.into(),
        ..Default::default()
    };
    let destinations = &mut Destinations::default();
    let mut draft = Draft::read_earlier(
        service,
        &creator,
        destinations,
        &requested,
        None,
        offer.default_role(),
    )
    .await?;
    draft.join_link = Some(link.id);
    draft.needs_approval = needs_approval;
    draft.life = draft.life.min(join_links::JOIN_INVITATION_LIFETIME);
    let account = draft.create_account(service).await?;
    let invitee_id = parse_id(&account.id).map_err(|error| Error::Internal(error.to_string()))?;

    let _turn = service.join_link_turn(Some(link.id)).await;
    let change = service.begin(&creator).await?;
    join_links::lock(&change, Some(link.id)).await?;
    let offer = invitation::Model {
        invitee_id,
        email: email.to_string(),
        join_link_id: Some(link.id),
        ..offer
    };
    join_links::require_active(service, &change, link.id).await?;
    draft.take_last_day(join_links::admit_until(service, &change, &offer, change.now).await?);
    if has_had_turn(&change, link, email).await? || has_had_enough(&change, root, email).await? {
        return Ok(());
    }
    create_one(service, &change, &creator, draft, account).await?;
    change.commit(()).await
}

/// Returns true if the link's invitation to this address was accepted, declined or revoked. A new one would undo that.
async fn has_had_turn(
    change: &Change<'_>,
    link: &join_link::Model,
    email: &EmailAddress,
) -> Result<bool, DbErr> {
    let settled = invitation::of_recipients(change, &[(link.organisation_id, email.as_str())])
        .filter(invitation::Column::JoinLinkId.eq(link.id))
        .filter(invitation::Column::State.is_not_in([State::Pending, State::Expired]));
    Ok(settled.one(change.connection()).await?.is_some())
}

/// Returns true if links have sent this address all that they may within a day.
///
/// A root has a smaller limit, so that its links cannot keep the address from those of another.
async fn has_had_enough(
    change: &Change<'_>,
    root: Uuid,
    email: &EmailAddress,
) -> Result<bool, DbErr> {
    let sent = invitation::Entity::find()
        .filter(invitation::Column::Email.eq(email.as_str()))
        .filter(invitation::Column::JoinLinkId.is_not_null())
        .filter(invitation::Column::CreatedAt.gt(change.now - kernel::Duration::days(1)));
    let in_root =
        sent.clone().filter(ancestor::is_within(invitation::Column::OrganisationId, root));
    Ok(in_root.count(change.connection()).await? >= MAX_JOIN_EMAILS_OF_ROOT
        || sent.count(change.connection()).await? >= MAX_JOIN_EMAILS)
}
