//! An organisation inherits each part of its branding, and its help text, from the nearest one that has it.

use api::organisation::v1 as proto;
use kernel::Uuid;
use sea_orm::{JoinType, QueryOrder as _, QuerySelect as _, entity::prelude::*};

use super::{Column, Entity, Model};
use crate::entity::ancestor;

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
    let to_ancestor =
        Entity::belongs_to(ancestor::Entity).from(Column::Id).to(ancestor::Column::AncestorId);
    let nearest = Entity::find()
        .select_only()
        .column(Column::HelpText)
        .join(JoinType::InnerJoin, to_ancestor.into())
        .filter(ancestor::Column::OrganisationId.eq(id))
        .filter(Column::HelpText.ne(""))
        .order_by_asc(ancestor::Column::Distance);
    Ok(nearest.into_tuple().one(connection).await?.unwrap_or_default())
}
