//! An organisation inherits each part of its branding, and its help text, from the nearest one that has it.

use api::organisation::v1 as proto;
use kernel::{Time, Uuid};
use sea_orm::{JoinType, QueryOrder as _, QuerySelect as _, QueryTrait as _, entity::prelude::*};

use super::{Column, Entity, Model, PLATFORM};
use crate::entity::{ancestor, membership};

/// Returns the branding of the first organisation of a [`super::chain_with_platform`]: the nearest value of each field.
pub(crate) fn appearance(chain: &[Model]) -> proto::Appearance {
    let nearest = |field: fn(&Model) -> &String| {
        chain.iter().map(field).find(|text| !text.is_empty()).cloned().unwrap_or_default()
    };
    let logo = chain.iter().find_map(|it| it.logo_id);
    proto::Appearance {
        colour: nearest(|it| &it.colour),
        time_zone: nearest(|it| &it.time_zone),
        logo_id: logo.map(|id| id.to_string()).unwrap_or_default(),
    }
}

/// Returns the nearest text for links that do not work: that of an organisation, of one above it, or of the platform.
pub(crate) async fn help_text(connection: &db::Connection, id: Uuid) -> Result<String, DbErr> {
    let nearest = help_texts().filter(ancestor::Column::OrganisationId.eq(id));
    Ok(nearest.into_tuple().one(connection).await?.unwrap_or_default())
}

/// Returns the nearest help text above a person's active memberships, or else that of the platform.
///
/// An organisation that has added the person without their consent must not write on their sign-in pages.
pub(crate) async fn help_text_for_person(
    connection: &db::Connection,
    user: Uuid,
    now: Time,
) -> Result<String, DbErr> {
    let places = membership::Entity::find()
        .select_only()
        .column(membership::Column::OrganisationId)
        .filter(membership::Column::SubjectId.eq(user))
        .filter(membership::Column::LacksConsent.eq(false))
        .filter(membership::is_active(now));
    let nearest = help_texts()
        .filter(ancestor::Column::OrganisationId.in_subquery(places.into_query()))
        .filter(Column::Id.ne(PLATFORM))
        .filter(Column::ArchivedBy.is_null())
        .order_by_asc(Column::Id);
    match nearest.into_tuple().one(connection).await? {
        Some(text) => Ok(text),
        None => help_text(connection, PLATFORM).await,
    }
}

/// Selects the help texts of ancestors, the nearest first.
fn help_texts() -> Select<Entity> {
    let to_ancestor =
        Entity::belongs_to(ancestor::Entity).from(Column::Id).to(ancestor::Column::AncestorId);
    Entity::find()
        .select_only()
        .column(Column::HelpText)
        .join(JoinType::InnerJoin, to_ancestor.into())
        .filter(Column::HelpText.ne(""))
        .order_by_asc(ancestor::Column::Distance)
}
