//! An invitation gets no new link if that would undo a later decision about its invitee.

use std::collections::BTreeSet;

use sea_orm::{ExprTrait as _, entity::prelude::*};

use crate::{
    entity::{
        invitation::{self, Column, Model},
        person,
    },
    foundation::facts::{has_changed_member, has_reduced_access, has_withdrawn_access},
};

/// Returns true if the organisation has decided about the invitee since: by another invitation, or by a change of
/// their membership, or by taking away access to the offered application. An old email must not undo that.
///
/// Only a withdrawal supersedes a pending invitation. Releases up to 0.4.0 left it pending.
pub(super) async fn is_superseded(
    connection: &db::Connection,
    found: &Model,
    has_expired: bool,
) -> Result<bool, DbErr> {
    if !has_expired && found.application_id.is_none() {
        return Ok(false);
    }
    let later = invitation::Entity::find()
        .filter(Column::OrganisationId.eq(found.organisation_id))
        .filter(Column::Email.eq(&found.email))
        .filter(Column::Id.gt(found.id))
        // Anybody may have typed the address into a join link, so that decides nothing about a personal invitation.
        .filter(Column::JoinLinkId.is_null().or(found.join_link_id.is_some()));
    if has_expired && later.one(connection).await?.is_some() {
        return Ok(true);
    }
    // The new link can go to the account that has the address now.
    let holders = person::of_emails(connection, &[found.email.as_str()]).await?;
    let invitees =
        BTreeSet::from_iter(holders.values().map(|it| it.user_id).chain([found.invitee_id]));
    let place = found.organisation_id;
    for invitee in invitees {
        if has_expired && has_changed_member(connection, invitee, place, found.id).await? {
            return Ok(true);
        }
        let Some(application) = found.application_id else { continue };
        if has_withdrawn_access(connection, invitee, place, application, found.id).await?
            || has_expired
                && has_reduced_access(connection, invitee, place, application, found.id).await?
        {
            return Ok(true);
        }
    }
    Ok(false)
}
