//! The invitation that one use of a link makes.

use api::organisation::v1::Invitation;
use kernel::{AuditAction, EmailAddress, Locale, parse_id};
use sea_orm::entity::prelude::*;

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

/// Creates the invitation as `CreateInvitation` would. `None` if the link must not invite this person.
pub(super) async fn invite(
    service: &Organisations,
    link: &join_link::Model,
    root: Uuid,
    email: &EmailAddress,
    locale: Locale,
    needs_approval: bool,
) -> Result<Option<invitation::Model>, Error> {
    match create(service, link, root, email, locale, needs_approval).await {
        Err(
            Error::AlreadyMember { .. }
            | Error::InvitationPending(_)
            | Error::AccountExists
            | Error::InvitationSuperseded
            // The creator has typed their own address, and may not grant themselves the offer.
            | Error::Denied(_),
        ) => Ok(None),
        outcome => outcome,
    }
}

async fn create(
    service: &Organisations,
    link: &join_link::Model,
    root: Uuid,
    email: &EmailAddress,
    locale: Locale,
    needs_approval: bool,
) -> Result<Option<invitation::Model>, Error> {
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
    draft.directory = link.directory_id;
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
    if link.directory_id.is_some() {
        // A directory's people may join at another organisation tomorrow, so a loss counts anywhere in the root.
        let anywhere = invitation::Model { organisation_id: root, ..offer.clone() };
        join_links::admit_until(service, &change, &anywhere, change.now).await?;
    }
    draft.take_last_day(join_links::admit_until(service, &change, &offer, change.now).await?);
    if has_had_turn(&change, link, email).await? || has_had_enough(&change, root, email).await? {
        return Ok(None);
    }
    let created = create_one(service, &change, &creator, draft, account).await?;
    change.commit(()).await.map(|()| Some(created))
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
