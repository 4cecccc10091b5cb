use std::collections::{HashMap, HashSet};

use api::organisation::v1 as proto;
use kernel::{Time, Uuid};
use sea_orm::{
    Condition, ExprTrait as _, JoinType, QuerySelect as _, QueryTrait as _, entity::prelude::*,
};

use crate::{
    domain::role::Roles,
    entity::{ancestor, application, booking, membership, organisation, person},
};

/// A role in an application that a member holds on behalf of an organisation.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "application_access")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub subject_id: Uuid,
    #[sea_orm(primary_key, auto_increment = false)]
    pub organisation_id: Uuid,
    #[sea_orm(primary_key, auto_increment = false)]
    pub application_id: Uuid,
    #[sea_orm(primary_key, auto_increment = false)]
    pub role_id: Uuid,
    /// The start of the member's access to the application, with any role.
    pub created_at: DateTimeUtc,
    /// The time at which this role was granted. Releases up to 0.3.0 do not store it.
    pub granted_at: Option<DateTimeUtc>,
    /// True if a group mapping has granted it, and takes it away again.
    pub is_from_group: bool,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {
    #[sea_orm(
        belongs_to = "crate::entity::role::Entity",
        from = "Column::RoleId",
        to = "crate::entity::role::Column::Id"
    )]
    Role,
    #[sea_orm(
        belongs_to = "application::Entity",
        from = "Column::ApplicationId",
        to = "application::Column::Id"
    )]
    Application,
}

impl Related<crate::entity::role::Entity> for Entity {
    fn to() -> RelationDef {
        Relation::Role.def()
    }
}

impl ActiveModelBehavior for ActiveModel {}

/// Rows that one transaction changes when a platform application, or one of its roles, is deleted.
pub(crate) const BATCH_SIZE: usize = 2_000;

/// Narrows a condition to one batch of people. Returns `None` if it selects less than a batch.
pub(crate) async fn batch(tx: &db::Transaction, which: Expr) -> Result<Option<Expr>, DbErr> {
    let people = batch_of(tx, Entity::find().filter(which.clone()), Column::SubjectId).await?;
    Ok(people.map(|people| which.and(people)))
}

/// Returns the condition that `key` is that of one batch of these rows. Returns `None` if they are less than a batch.
pub(crate) async fn batch_of<E: EntityTrait>(
    tx: &db::Transaction,
    rows: Select<E>,
    key: E::Column,
) -> Result<Option<Expr>, DbErr> {
    let rows = rows.select_only().column(key).limit(BATCH_SIZE as u64);
    let keys = rows.into_tuple::<Uuid>().all(&**tx).await?;
    Ok((keys.len() == BATCH_SIZE).then(|| ColumnTrait::is_in(&key, keys)))
}

/// Converts one member's access to an application to its protobuf form. `sub` is their name in its tokens.
pub(crate) fn to_proto(
    (subject, organisation, application): (Uuid, Uuid, Uuid),
    person: Option<person::Model>,
    sub: String,
    roles: Vec<String>,
    since: Time,
) -> proto::ApplicationAccess {
    let person = person.map(person::Model::for_applications);
    let person::Model { email, display_name, given_name, family_name, .. } =
        person.unwrap_or_default();
    proto::ApplicationAccess {
        application_id: application.to_string(),
        organisation_id: organisation.to_string(),
        user_id: subject.to_string(),
        subject: sub,
        email,
        display_name,
        given_name,
        family_name,
        etag: etag(&roles),
        roles,
        created_at: Some(api::timestamp(since)),
        state: proto::ApplicationAccessState::Granted.into(),
        ..Default::default()
    }
}

/// Returns the etag of an access with these sorted role keys.
fn etag(roles: &[String]) -> String {
    let hash = kernel::sha256(roles.join(" ").as_bytes());
    hash[..8].iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Returns true if a change may go on: the caller has named no etag, or that of these roles. See [`db::etag_matches`].
pub(crate) fn etag_matches(given: &str, held: Option<&Roles>) -> bool {
    let current = held.map(|roles| etag(&roles.keys()));
    given.is_empty() || given.split(',').any(|it| Some(it) == current.as_deref())
}

/// Selects the rows of one member's access to one application.
pub(crate) fn of(subject: Uuid, organisation: Uuid, application: Uuid) -> Select<Entity> {
    Entity::find()
        .filter(Column::SubjectId.eq(subject))
        .filter(Column::OrganisationId.eq(organisation))
        .filter(Column::ApplicationId.eq(application))
}

/// Returns the condition that access is one subject's to one application, at any organisation.
pub(crate) fn is_of(subject: Uuid, application: Uuid) -> Expr {
    Column::SubjectId.eq(subject).and(Column::ApplicationId.eq(application))
}

/// Returns the condition that the organisation in a column can use an application. None can use an unknown one.
pub(crate) fn can_use(column: impl ColumnTrait, application: Option<&application::Model>) -> Expr {
    match application {
        Some(it) if it.for_organisations_below && it.is_limited => {
            booking::covers(Expr::value(it.id), column)
        }
        Some(it) if it.for_organisations_below => ancestor::is_within(column, it.organisation_id),
        Some(it) => column.eq(it.organisation_id),
        None => column.is_null(),
    }
}

/// Returns the condition that a membership could have access to an application, and has none.
pub(crate) async fn is_lacking(
    connection: &db::Connection,
    id: Option<Uuid>,
) -> Result<Option<Expr>, DbErr> {
    use membership::Column as Member;
    let Some(id) = id else { return Ok(None) };
    let access = Entity::find()
        .select_only()
        .column(Column::RoleId)
        .filter(Column::ApplicationId.eq(id))
        .filter(Column::SubjectId.into_expr().eq(Member::SubjectId.into_expr()))
        .filter(Column::OrganisationId.into_expr().eq(Member::OrganisationId.into_expr()));
    let found = application::Entity::find_by_id(id).one(connection).await?;
    let is_usable = can_use(Member::OrganisationId, found.as_ref());
    // `NOT EXISTS` could read the access of all customers to a platform application.
    Ok(Some(is_usable.and(Expr::from(access.limit(1).into_query()).is_null())))
}

/// Returns the condition that access is to an application, at an organisation that can still use it.
pub(crate) async fn is_to(
    connection: &db::Connection,
    id: Option<Uuid>,
) -> Result<Option<Expr>, DbErr> {
    let Some(id) = id else { return Ok(None) };
    let found = application::Entity::find_by_id(id).one(connection).await?;
    let is_usable = can_use(Column::OrganisationId, found.as_ref());
    Ok(Some(Column::ApplicationId.eq(id).and(is_usable)))
}

/// The identifiers of a subject, an organisation and an application.
pub(crate) type AccessKey = (Uuid, Uuid, Uuid);

/// The identifiers of the roles that people have in applications.
pub(crate) type HeldAccess = HashMap<AccessKey, HashSet<Uuid>>;

/// Returns the roles at the given places where the subject has access to the application.
pub(crate) async fn held(
    connection: &db::Connection,
    places: &[AccessKey],
) -> Result<HeldAccess, DbErr> {
    let mut held = HeldAccess::new();
    if places.is_empty() {
        return Ok(held);
    }
    let key = [Column::SubjectId, Column::OrganisationId, Column::ApplicationId];
    let rows = db::by_keys::<Entity, _>(connection, &key, places.iter().copied());
    for row in rows.all(connection).await? {
        held.entry((row.subject_id, row.organisation_id, row.application_id))
            .or_default()
            .insert(row.role_id);
    }
    Ok(held)
}

/// Returns true if a subject has access at this place, with all these roles.
pub(crate) fn includes(held: &HeldAccess, place: AccessKey, roles: &Roles) -> bool {
    held.get(&place).is_some_and(|ids| roles.are_among(Some(ids)))
}

/// Selects the applications once for each role that gives somebody access now, where it is held.
///
/// Only active memberships count, at organisations that are not archived or suspended, and can still use the application.
pub(crate) fn active(now: Time) -> Select<application::Entity> {
    let to_membership = Entity::belongs_to(membership::Entity)
        .from((Column::SubjectId, Column::OrganisationId))
        .to((membership::Column::SubjectId, membership::Column::OrganisationId));
    let to_organisation = Entity::belongs_to(organisation::Entity)
        .from(Column::OrganisationId)
        .to(organisation::Column::Id);
    application::Entity::find()
        .join(JoinType::InnerJoin, Relation::Application.def().rev())
        .join(JoinType::InnerJoin, to_membership.into())
        .join(JoinType::InnerJoin, to_organisation.into())
        .filter(is_usable())
        .filter(is_active(now))
}

/// Selects the identifiers of the organisations at which some [`active`] access is held, once for each role.
pub(crate) fn held_at(whose: Expr, now: Time) -> Select<application::Entity> {
    // Without the role, SQLite prefers the smaller index by application, and reads everybody's access.
    let roles = active(now).join(JoinType::InnerJoin, Relation::Role.def());
    roles.filter(whose).select_only().column(Column::OrganisationId)
}

/// Returns the condition that the query's membership is active, and that its row of organisations gives access.
pub(crate) fn is_active(now: Time) -> Condition {
    membership::is_active(now).add(organisation::gives_access())
}

/// Returns the condition that the organisation of a row can still use the application, which the query must have.
pub(crate) fn is_usable() -> Expr {
    // As a join, this could read every organisation below the application's: all of them, if that is the platform.
    let owner = application::Column::OrganisationId.into_expr();
    let is_own = ancestor::Column::Distance.eq(0);
    let can_use = ancestor::Entity::find()
        .select_only()
        .expr(is_own.or(application::is_shared_with(ancestor::Column::OrganisationId)))
        .filter(ancestor::Column::OrganisationId.into_expr().eq(Column::OrganisationId.into_expr()))
        .filter(ancestor::Column::AncestorId.into_expr().eq(owner));
    can_use.into_query().into()
}
