//! An organisation can use its own applications, and those that the organisations above it share.

use std::collections::HashMap;

use kernel::Uuid;
use sea_orm::{
    ExprTrait as _, FromQueryResult, JoinType, QuerySelect as _, entity::prelude::*,
    sea_query::Func,
};

use super::{Column, Entity, Model, Relation, used_through_clients};
use crate::entity::{ancestor, booking, organisation};

/// An application that an organisation can use.
#[derive(Clone, Debug, FromQueryResult)]
pub(crate) struct UsableApplication {
    #[sea_orm(nested)]
    pub application: Model,
    /// The number of tiers between the organisation and the one that runs the application. 0 if it is the same.
    pub distance: i32,
    /// The name of the organisation that runs the application.
    pub organisation_name: String,
    /// True if it is among [`used_through_clients`]. Only [`find_usable`] and [`find_usable_at_each`] set it.
    #[sea_orm(skip)]
    pub is_used_through_clients: bool,
}

impl UsableApplication {
    /// Returns true if people can be invited to it, because there is a way to sign in.
    pub(crate) fn takes_invitees(&self) -> bool {
        self.application.signs_people_in() || self.is_used_through_clients
    }
}

/// Selects the applications that an organisation can use: its own, and those of the organisations above it that
/// are shared with it.
pub(crate) fn usable_at(organisation: Uuid) -> Select<Entity> {
    usable().filter(ancestor::Column::OrganisationId.eq(organisation))
}

/// Selects each application once for each organisation that can use it.
pub(crate) fn usable() -> Select<Entity> {
    let is_own = ancestor::Column::Distance.eq(0);
    at_or_above().filter(is_own.or(is_shared_with(ancestor::Column::OrganisationId)))
}

/// Returns the condition that the organisation in a column can use the query's application, if that is from above it.
pub(crate) fn is_shared_with(place: impl ColumnTrait) -> Expr {
    Column::ForOrganisationsBelow.eq(true).and(booking::is_missing(place).not())
}

fn at_or_above() -> Select<Entity> {
    // `coalesce` hides the index of ancestors. By it, a platform application would read every organisation.
    let above = ancestor::Column::AncestorId.into_expr();
    let is_above = Column::OrganisationId.into_expr().eq(Func::coalesce([above.clone(), above]));
    let mut rows = Entity::find();
    sea_orm::QuerySelect::query(&mut rows).inner_join(ancestor::Entity, is_above);
    rows
}

/// Adds the further columns of a [`UsableApplication`].
pub(crate) fn with_organisation(usable: Select<Entity>) -> Select<Entity> {
    usable
        .join(JoinType::InnerJoin, Relation::Organisation.def())
        .column(ancestor::Column::Distance)
        .column_as(organisation::Column::DisplayName, "organisation_name")
}

/// Finds an application that an organisation can use.
pub(crate) async fn find_usable(
    connection: &db::Connection,
    id: Uuid,
    organisation: Uuid,
) -> Result<Option<UsableApplication>, DbErr> {
    let found = with_organisation(usable_at(organisation)).filter(Column::Id.eq(id));
    let Some(mut usable) = found.into_model::<UsableApplication>().one(connection).await? else {
        return Ok(None);
    };
    let listed = used_through_clients(connection, &[&usable.application]).await?;
    usable.is_used_through_clients = listed.contains(&id);
    Ok(Some(usable))
}

/// Finds an application of an organisation or of one above it, even while it is closed to those below.
pub(crate) async fn find_at_or_above(
    connection: &db::Connection,
    id: Uuid,
    organisation: Uuid,
) -> Result<Option<UsableApplication>, DbErr> {
    let near = at_or_above().filter(ancestor::Column::OrganisationId.eq(organisation));
    with_organisation(near).filter(Column::Id.eq(id)).into_model().one(connection).await
}

/// Finds the applications that these organisations can use, with one query. The keys are an organisation and an
/// application.
pub(crate) async fn find_usable_at_each(
    connection: &db::Connection,
    places: &[(Uuid, Uuid)],
) -> Result<HashMap<(Uuid, Uuid), UsableApplication>, DbErr> {
    #[derive(FromQueryResult)]
    struct Row {
        used_at: Uuid,
        #[sea_orm(nested)]
        usable: UsableApplication,
    }
    if places.is_empty() {
        return Ok(HashMap::new());
    }
    let rows = with_organisation(usable())
        .column_as(ancestor::Column::OrganisationId, "used_at")
        .filter(ancestor::Column::OrganisationId.is_in(places.iter().map(|(at, _)| *at)))
        .filter(Column::Id.is_in(places.iter().map(|(_, application)| *application)))
        .into_model::<Row>()
        .all(connection)
        .await?;
    let applications = Vec::from_iter(rows.iter().map(|row| &row.usable.application));
    let listed = used_through_clients(connection, &applications).await?;
    let entry = |Row { used_at, usable }| {
        let id = usable.application.id;
        (
            (used_at, id),
            UsableApplication { is_used_through_clients: listed.contains(&id), ..usable },
        )
    };
    Ok(rows.into_iter().map(entry).collect())
}
