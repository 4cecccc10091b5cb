mod by_place;

use api::organisation::v1 as proto;
pub(crate) use by_place::{ByPlace, RoleSource, find_at_each};
use kernel::{Fields, Uuid};
use sea_orm::{
    Condition, ExprTrait as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{Alias, Expr, Query, SelectStatement, UnionType},
};

use crate::{
    domain::{
        permission::{Permission, Permissions},
        role::{BuiltIn, Role, RoleKey, Roles},
    },
    entity::{
        ancestor,
        organisation::{self, PLATFORM},
    },
};

/// A role. It belongs to the platform (built-in roles), to a root organisation, or to an application.
#[derive(Clone, Debug, Default, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "roles")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    /// The identifier of the root organisation or the application. For a built-in role, see [`owner_of`].
    pub owner_id: Uuid,
    pub is_application_role: bool,
    pub key: String,
    /// The key in lower case, for comparisons.
    pub folded_key: String,
    pub display_name: String,
    /// The permissions as a bit set. It is ignored for built-in roles.
    pub permissions: i64,
    /// The permissions of an application's role in that application, sorted and separated by spaces. They have
    /// no effect in Usher.
    pub application_permissions: String,
    pub invitable: bool,
    /// Only for a role of an application: true if the organisations below can grant it. `None` means that they
    /// can while it is the default role.
    pub given_below: Option<bool>,
    /// Only for a role of an application: true if it also counts below the organisation where it is held.
    pub applies_below: bool,
    pub version: i32,
    pub created_at: DateTimeUtc,
    pub updated_at: DateTimeUtc,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Returns the `owner_id` of a built-in role: the platform, except that the later ones own themselves.
///
/// So the release before each does not offer it.
pub(crate) fn owner_of(role: BuiltIn) -> Uuid {
    if role >= BuiltIn::Helpdesk { role.id() } else { PLATFORM }
}

/// Returns the permissions of a role. Those of a built-in role come from the code, not from its row.
pub(crate) fn permissions_of(id: Uuid, bits: i64) -> Permissions {
    BuiltIn::of(id).map_or_else(|| Permissions::from_bits(bits), BuiltIn::permissions)
}

impl Model {
    /// Returns the built-in role that this role of a root replaces, if there is one.
    pub(crate) fn replaces(&self) -> Option<BuiltIn> {
        let is_of_root = !self.is_application_role && self.owner_id != PLATFORM;
        BuiltIn::replaced_by(&self.folded_key).filter(|_| is_of_root)
    }

    /// Converts the row to the domain type.
    pub(crate) fn role(&self) -> Role {
        Role {
            id: self.id,
            key: self.key.clone(),
            display_name: self.display_name.clone(),
            permissions: permissions_of(self.id, self.permissions),
            application_permissions: self.application_permissions.clone(),
            invitable: self.invitable,
            given_below: self.given_below,
            applies_below: self.applies_below,
        }
    }

    /// The keys of the permissions, separated by spaces. Those of an application's role are its own words.
    pub(crate) fn permission_keys(&self) -> String {
        match self.is_application_role {
            true => self.application_permissions.clone(),
            false => permissions_of(self.id, self.permissions).to_string(),
        }
    }

    /// Converts the role to its protobuf form.
    pub(crate) fn into_proto(self) -> proto::Role {
        let permissions = self.permission_keys();
        let is_administrative = Some(self.role().is_administrative());
        let built_in = BuiltIn::of(self.id).is_some();
        let owner = self.owner_id.to_string();
        let (organisation_id, application_id) = match (built_in, self.is_application_role) {
            (true, _) => (String::new(), String::new()),
            (false, true) => (String::new(), owner),
            (false, false) => (owner, String::new()),
        };
        proto::Role {
            id: self.id.to_string(),
            organisation_id,
            application_id,
            key: self.key,
            display_name: self.display_name,
            permissions: permissions.split_whitespace().map(str::to_owned).collect(),
            invitable: self.invitable,
            built_in,
            is_reserved: false,
            is_administrative,
            created_at: Some(api::timestamp(self.created_at)),
            updated_at: Some(api::timestamp(self.updated_at)),
            etag: db::etag(self.version),
            given_below: self.given_below,
            applies_below: self.applies_below,
        }
    }
}

/// Selects the roles that can be granted at an organisation: the built-in ones and those of its root.
///
/// A root's own `user` or `approver` takes the place of the built-in one. The platform can grant only some of
/// the built-in roles ([`BuiltIn::can_be_given`]). Only a root with its own SSO has `sso-admin`.
pub(crate) fn assignable_at(organisation: Uuid) -> Select<Entity> {
    let sso_admin = organisation::Entity::find_by_id(organisation)
        .filter(organisation::Column::AllowsOwnSso.eq(true))
        .select_only()
        .expr(Expr::value(BuiltIn::SsoAdmin.id()));
    known_at(organisation, organisation == PLATFORM, Some(sso_admin.into_query()))
}

/// Selects the roles that can be granted at a new child of an organisation. A child of the platform is a root.
pub(crate) fn assignable_below(parent: Uuid) -> Select<Entity> {
    known_at(parent, false, None)
}

fn known_at(
    organisation: Uuid,
    given_at_platform: bool,
    further_owners: Option<SelectStatement>,
) -> Select<Entity> {
    let mut above = ancestor::chain(organisation);
    let own = Entity::find()
        .select_only()
        .column(Column::FoldedKey)
        .filter(Column::OwnerId.in_subquery(above.clone()))
        .filter(Column::OwnerId.ne(PLATFORM))
        .filter(Column::IsApplicationRole.eq(false))
        .into_query();
    let others = BuiltIn::ALL.into_iter().filter(|role| !role.can_be_given(given_at_platform));
    // With `OR` in place of the union, PostgreSQL would read the roles of all roots.
    above.unions(further_owners.map(|owners| (UnionType::All, owners)));
    let is_known = match given_at_platform {
        true => Column::OwnerId.is_in(BuiltIn::ALL.map(owner_of)),
        false => Column::OwnerId.in_subquery(above),
    };
    Entity::find()
        .filter(is_known)
        .filter(Column::IsApplicationRole.eq(false))
        .filter(Column::Id.is_not_in(others.map(BuiltIn::id)))
        .filter(
            Column::Id
                .is_not_in(BuiltIn::ALL.map(BuiltIn::id))
                .or(Column::FoldedKey.not_in_subquery(own)),
        )
}

/// Selects the custom roles of a root organisation.
pub(crate) fn of_root(root: Uuid) -> Select<Entity> {
    Entity::find().filter(Column::OwnerId.eq(root)).filter(Column::IsApplicationRole.eq(false))
}

/// Selects the roles of an application.
pub(crate) fn of_application(application: Uuid) -> Select<Entity> {
    Entity::find()
        .filter(Column::OwnerId.eq(application))
        .filter(Column::IsApplicationRole.eq(true))
}

/// Finds roles by their keys within a selection. Every unknown key is a violation of `field[index]`.
pub(crate) async fn find(
    connection: &db::Connection,
    among: Select<Entity>,
    field: &str,
    keys: &[RoleKey],
) -> Result<Result<Roles, Fields>, DbErr> {
    let roles = find_known(connection, among, keys).await?;
    let mut fields = Fields::default();
    for (index, key) in keys.iter().enumerate() {
        if !roles.has_key(key) {
            fields.reject(format!("{field}[{index}]"), "expected a role that can be granted here");
        }
    }
    Ok(if fields.violations().is_empty() { Ok(roles) } else { Err(fields) })
}

/// Finds roles by their keys within a selection, and skips unknown keys.
pub(crate) async fn find_known(
    connection: &db::Connection,
    among: Select<Entity>,
    keys: &[RoleKey],
) -> Result<Roles, DbErr> {
    if keys.is_empty() {
        return Ok(Roles::default());
    }
    let rows = among.filter(Column::FoldedKey.is_in(keys.iter().map(RoleKey::folded)));
    Ok(rows.all(connection).await?.iter().map(Model::role).collect())
}

/// Finds a role by its key within a selection.
pub(crate) async fn find_one(
    connection: &db::Connection,
    among: Select<Entity>,
    key: &RoleKey,
) -> Result<Option<Role>, DbErr> {
    let row = among.filter(Column::FoldedKey.eq(key.folded())).one(connection).await?;
    Ok(row.map(|row| row.role()))
}

/// Returns the condition that a role has a permission.
///
/// If [`depends_on_root`] is true, the query needs a row of `organisations`: the one where the permission counts.
pub(crate) fn allowing(permission: Permission) -> Condition {
    let built_in = BuiltIn::ALL.into_iter().filter(|role| role.permissions().contains(permission));
    let bits = Expr::col((Entity, Column::Permissions)).bit_and(permission.stored_bits());
    let any = Condition::any().add(Column::Id.is_in(built_in.map(BuiltIn::id))).add(bits.ne(0));
    if !depends_on_root(permission) {
        return any;
    }
    let include_users = BuiltIn::ALL.into_iter().filter(|role| role.includes_users());
    let user_permissions = user_bits().bit_and(permission.stored_bits());
    any.add(Column::Id.is_in(include_users.map(BuiltIn::id)).and(user_permissions.ne(0)))
}

/// Returns true if some built-in roles have the permission only where the root's own `user` has it.
pub(crate) fn depends_on_root(permission: Permission) -> bool {
    let mut include_users = BuiltIn::ALL.into_iter().filter(|role| role.includes_users());
    include_users.any(|role| !role.permissions().contains(permission))
}

/// Returns an SQL expression for the permissions of a root's own role `user`. It is null if the root has no such
/// role. The query must have a row of `organisations`, whose root counts.
pub(crate) fn user_bits() -> Expr {
    let own = Alias::new("own_user");
    let root = (organisation::Entity, organisation::Column::RootId);
    let bits = Query::select()
        .column((own.clone(), Column::Permissions))
        .from_as(Entity, own.clone())
        .and_where(Expr::col((own.clone(), Column::OwnerId)).equals(root))
        .and_where(Expr::col((own, Column::FoldedKey)).eq(BuiltIn::User.key()))
        .to_owned();
    bits.into()
}

/// Finds the roles whose keys a row stores, separated by spaces. `None` if one of them no longer exists.
pub(crate) async fn find_stored(
    connection: &db::Connection,
    among: Select<Entity>,
    keys: &str,
) -> Result<Option<Roles>, DbErr> {
    let keys: Vec<_> = keys.split_whitespace().filter_map(|key| RoleKey::parse(key).ok()).collect();
    Ok(find(connection, among, "roles", &keys).await?.ok())
}

/// Returns roles by their identifiers.
pub(crate) async fn by_id(
    connection: &db::Connection,
    ids: impl IntoIterator<Item = Uuid>,
) -> Result<Roles, DbErr> {
    let ids = Vec::from_iter(ids);
    if ids.is_empty() {
        return Ok(Roles::default());
    }
    let rows = db::by_keys::<Entity, _>(connection, &[Column::Id], ids).all(connection).await?;
    Ok(rows.iter().map(Model::role).collect())
}
