mod attributes;
mod external_ids;
mod inherited_branding;
mod locks;
pub(crate) mod reserved_roles;
mod suspension;

use std::collections::{BTreeMap, BTreeSet, HashMap};

use api::organisation::v1 as proto;
use db::Words;
use kernel::{Duration, Uuid};
use sea_orm::{
    Condition, ExprTrait as _, JoinType, QueryOrder as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*, sea_query::SelectStatement,
};

pub(crate) use self::{
    external_ids::{find_shared_external_id, has_external_id},
    inherited_branding::{appearance, fill_time_zones, help_text, help_text_for_person},
    locks::{lock_organisation, lock_roles, lock_roles_of_roots, lock_trees, lock_trees_shared},
    suspension::{gives_access, is_not_suspended},
};
use crate::{
    domain::{
        invitation_policy::{InvitationPolicy, NodePolicy},
        rights::Denied,
        sign_in_policy::SignInPolicy,
    },
    entity::{ancestor, sign_in_policy},
};

/// The platform: the node above all roots. Rights held there apply everywhere.
///
/// Its members are the staff. They can read it like an organisation, but nobody can archive or move it. Only its
/// name, branding, help text and sign-in policies can be changed.
pub(crate) const PLATFORM: Uuid = Uuid::nil();

/// An organisation: a node in the tree. By default it inherits all its settings.
#[derive(Clone, Debug, Default, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "organisations")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    /// The parent. It is the platform for a root, and `None` for the platform itself.
    pub parent_id: Option<Uuid>,
    /// The tier in the tree, 1 for a root.
    pub depth: i32,
    /// The root of the tree: the organisation itself for a root, and the platform for the platform.
    pub root_id: Uuid,
    pub display_name: String,
    /// The [`kernel::sort_key`] of the name. Lists are ordered by it.
    pub search_name: Vec<u8>,
    /// The organisation's identifier in another system, such as the URN of a school. It may be empty.
    /// Otherwise it is unique in the tree.
    pub external_id: String,
    /// True if creators of sub-organisations may give them their first external identifier. Only a root has it.
    pub delegates_external_ids: bool,
    /// True if the root may manage its own directories. Only a root has it.
    pub allows_own_sso: bool,
    /// The greatest age of a sign-in that gives access to an application, or 0 for any. Only a root has it.
    pub max_sign_in_hours: i32,
    /// The text of [`crate::domain::rights::ReservedRoles`]. Only a root has it.
    pub reserved_roles: String,
    /// The organisation whose archiving also archived this one: itself, or one above it.
    pub archived_by: Option<Uuid>,
    /// True if the platform has suspended the root. The whole tree has it, so that no query needs the root's row.
    pub is_suspended: bool,
    /// The platform's message to the administrators. Only a suspended root has it.
    pub suspension_message: String,
    /// The allowed email domains, separated by spaces. Empty allows all.
    pub allowed_domains: String,
    pub approval_required: bool,
    /// The key of the default role. Empty inherits it.
    pub default_role: String,
    /// `None` inherits it.
    pub default_application_id: Option<Uuid>,
    pub existing_account: ExistingAccount,
    /// The hours for which the links of invitations work. 0 inherits them.
    pub life_hours: i32,
    /// The fields that invitations must have, separated by spaces.
    pub required_fields: String,
    pub reply_to_inviter: bool,
    /// The sign-in policies, see [`crate::domain::sign_in_policy::Setting`].
    pub sign_in_factor: i32,
    pub is_factor_exception: bool,
    pub phone_number: i32,
    pub is_phone_exception: bool,
    pub password_accounts: i32,
    pub is_password_exception: bool,
    pub minimum_factor: i32,
    pub minimum_phone: i32,
    pub minimum_passwords: i32,
    /// The text for links that do not work, and for members' MFA pages. Empty inherits it.
    pub help_text: String,
    /// The colour, such as `#1f4f8f`. Empty inherits it.
    pub colour: String,
    /// The name of the time zone. Empty inherits it.
    pub time_zone: String,
    pub logo_id: Option<Uuid>,
    /// The text of [`kernel::Attributes::to_stored`].
    pub attributes: String,
    /// The version, which every change increases.
    pub version: i32,
    pub created_at: DateTimeUtc,
    pub updated_at: DateTimeUtc,
}

/// The policy for inviting an address that already has an account.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, EnumIter, DeriveActiveEnum)]
#[sea_orm(rs_type = "String", db_type = "String(StringLen::N(16))", rename_all = "snake_case")]
pub(crate) enum ExistingAccount {
    #[default]
    Inherit,
    Associate,
    Refuse,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// The words of the organisations' names and external identifiers.
pub(crate) const WORDS: Words = Words { table: "organisation_words", owner: "organisation_id" };

impl Model {
    /// Replaces the words by which a search finds the organisation.
    pub(crate) async fn write_words(&self, tx: &db::Connection) -> Result<(), DbErr> {
        // The words of a text are limited in number, and the identifier matters more than the end of a name.
        WORDS.replace(tx, self.id, &format!("{} {}", self.external_id, self.display_name)).await
    }

    /// Converts the organisation to its protobuf form.
    ///
    /// `path` contains the organisations above that the caller may see. A caller who sees one of them also
    /// sees those between, so the last one is the parent.
    pub(crate) fn into_proto(self, path: Vec<proto::OrganisationName>) -> proto::Organisation {
        let existing_account = match self.existing_account {
            ExistingAccount::Inherit => proto::ExistingAccountPolicy::Unspecified,
            ExistingAccount::Associate => proto::ExistingAccountPolicy::Associate,
            ExistingAccount::Refuse => proto::ExistingAccountPolicy::Refuse,
        };
        proto::Organisation {
            attributes: self.attributes().into(),
            inherited_attributes: BTreeMap::new(),
            may_list_api_credentials: false,
            has_had_api_credentials: false,
            allows_join_links: false,
            may_set_platform_attributes: false,
            reserved_roles: self.reserved_roles.split_whitespace().map(str::to_owned).collect(),
            may_reserve_roles: false,
            appearance: Some(appearance(std::slice::from_ref(&self))),
            effective_appearance: None,
            sign_in_policy: Some(sign_in_policy::own(&self)),
            effective_sign_in_policy: None,
            inherited_sign_in_policy: None,
            minimum_sign_in_policy: None,
            may_loosen_sign_in_policy: false,
            id: self.id.to_string(),
            parent_id: path.last().map(|parent| parent.id.clone()).unwrap_or_default(),
            display_name: self.display_name,
            created_at: Some(api::timestamp(self.created_at)),
            updated_at: Some(api::timestamp(self.updated_at)),
            etag: db::etag(self.version),
            archived: self.archived_by.is_some(),
            suspended: self.is_suspended,
            suspension_message: String::new(),
            may_suspend: false,
            invitation_policy: Some(proto::InvitationPolicy {
                allowed_domains: self
                    .allowed_domains
                    .split_whitespace()
                    .map(str::to_owned)
                    .collect(),
                approval_required: self.approval_required,
                default_role: self.default_role,
                default_application_id: api::optional_id(self.default_application_id),
                existing_account: existing_account.into(),
                life_hours: self.life_hours,
                reply_to_inviter: self.reply_to_inviter,
                required_fields: self
                    .required_fields
                    .split_whitespace()
                    .map(str::to_owned)
                    .collect(),
            }),
            path,
            effective_invitation_policy: None,
            can_have_sub_organisations: false,
            root: false,
            may_move: false,
            archiving_reserved: false,
            delete_at: None,
            may_delete: false,
            may_choose_client_id: false,
            may_set_external_id: false,
            help_text: self.help_text,
            has_sub_organisations: false,
            external_id: self.external_id,
            delegates_external_ids: self.delegates_external_ids,
            allows_own_sso: self.allows_own_sso,
            max_sign_in_hours: self.max_sign_in_hours,
            may_manage_sso: false,
        }
    }
}

impl From<Model> for NodePolicy {
    fn from(node: Model) -> Self {
        Self {
            root: node.root_id,
            default_application: node.default_application_id,
            allowed_domains: node.allowed_domains.split_whitespace().map(str::to_owned).collect(),
            approval_required: node.approval_required,
            reply_to_inviter: node.reply_to_inviter,
            required_fields: node.required_fields.split_whitespace().map(str::to_owned).collect(),
            life: (node.life_hours > 0).then(|| Duration::hours(node.life_hours.into())),
            refuses_accounts: match node.existing_account {
                ExistingAccount::Inherit => None,
                ExistingAccount::Associate => Some(false),
                ExistingAccount::Refuse => Some(true),
            },
        }
    }
}

/// Returns the platform in its protobuf form.
pub(crate) async fn platform(connection: &db::Connection) -> Result<proto::Organisation, DbErr> {
    let platform = Entity::find_by_id(PLATFORM).one(connection).await?;
    Ok(platform.map(|it| it.into_proto(Vec::new())).unwrap_or_default())
}

/// Selects the identifiers of an organisation, and of those below it that are not archived.
pub(crate) fn open_subtree(id: Uuid) -> SelectStatement {
    let is_shown = Condition::any().add(Column::ArchivedBy.is_null()).add(Column::Id.eq(id));
    Entity::find()
        .select_only()
        .column(Column::Id)
        .filter(Column::Id.in_subquery(ancestor::subtree(id)))
        .filter(is_shown)
        .into_query()
}

/// Selects the identifiers of several organisations and of those below them, without archived ones.
pub(crate) fn open_subtrees(ids: &[Uuid]) -> SelectStatement {
    ancestor::Entity::find()
        .select_only()
        .column(ancestor::Column::OrganisationId)
        .join(JoinType::InnerJoin, of_ancestor_row())
        .filter(ancestor::Column::AncestorId.is_in(ids.iter().copied()))
        .filter(Column::ArchivedBy.is_null())
        .into_query()
}

/// The relation from a row of [`ancestor`] to the organisation that is below the ancestor.
pub(crate) fn of_ancestor_row() -> RelationDef {
    ancestor::Entity::belongs_to(Entity)
        .from(ancestor::Column::OrganisationId)
        .to(Column::Id)
        .into()
}

/// Returns an organisation and all above it up to the root, the nearest first. The platform is not included.
pub(crate) async fn chain(connection: &db::Connection, id: Uuid) -> Result<Vec<Model>, DbErr> {
    up_to_platform(id).filter(Column::Id.ne(PLATFORM)).all(connection).await
}

/// Returns the [`chain`] of an organisation, and the platform at its end. Empty for an unknown organisation.
pub(crate) async fn chain_with_platform(
    connection: &db::Connection,
    id: Uuid,
) -> Result<Vec<Model>, DbErr> {
    up_to_platform(id).all(connection).await
}

/// Selects an organisation, those above it and the platform, the nearest first.
pub(crate) fn up_to_platform(id: Uuid) -> Select<Entity> {
    let to_ancestor =
        Entity::belongs_to(ancestor::Entity).from(Column::Id).to(ancestor::Column::AncestorId);
    Entity::find()
        .join(JoinType::InnerJoin, to_ancestor.into())
        .filter(ancestor::Column::OrganisationId.eq(id))
        .order_by_asc(ancestor::Column::Distance)
}

/// Returns the [`chain`] of each of many organisations, with one query. The chain of the platform contains
/// only itself.
pub(crate) async fn chains(
    connection: &db::Connection,
    ids: impl IntoIterator<Item = Uuid>,
) -> Result<HashMap<Uuid, Vec<Model>>, DbErr> {
    let to_ancestor =
        ancestor::Entity::belongs_to(Entity).from(ancestor::Column::AncestorId).to(Column::Id);
    let above =
        db::by_keys::<ancestor::Entity, _>(connection, &[ancestor::Column::OrganisationId], ids)
            .join(JoinType::InnerJoin, to_ancestor.into())
            .select_also(Entity)
            .filter(ancestor::Column::AncestorId.ne(PLATFORM).or(ancestor::Column::Distance.eq(0)))
            .order_by_asc(ancestor::Column::Distance);
    let mut chains = HashMap::<_, Vec<_>>::new();
    for (row, node) in above.all(connection).await? {
        chains.entry(row.organisation_id).or_default().extend(node);
    }
    Ok(chains)
}

/// Returns the root of each organisation.
pub(crate) async fn roots(
    connection: &db::Connection,
    ids: &[Uuid],
) -> Result<HashMap<Uuid, Uuid>, DbErr> {
    let found = db::by_keys::<Entity, _>(connection, &[Column::Id], ids.iter().copied());
    let pairs = found.select_only().columns([Column::Id, Column::RootId]);
    Ok(pairs.into_tuple::<(Uuid, Uuid)>().all(connection).await?.into_iter().collect())
}

/// Returns the root of an organisation.
pub(crate) async fn root(connection: &db::Connection, id: Uuid) -> Result<Uuid, DbErr> {
    Ok(roots(connection, &[id]).await?.remove(&id).unwrap_or(id))
}

/// Returns the names of organisations.
pub(crate) async fn names(
    connection: &db::Connection,
    ids: &[Uuid],
) -> Result<HashMap<Uuid, String>, DbErr> {
    let found =
        Entity::find().filter(Column::Id.is_in(ids.iter().copied())).all(connection).await?;
    Ok(found.into_iter().map(|it| (it.id, it.display_name)).collect())
}

/// Returns the identifiers of an organisation and of all above it, the root first. The platform is not
/// included.
pub(crate) async fn path(connection: &db::Connection, id: Uuid) -> Result<Vec<String>, DbErr> {
    Ok(paths(connection, BTreeSet::from([id])).await?.remove(&id).unwrap_or_default())
}

/// Returns the [`path`] of each organisation, with one query.
pub(crate) async fn paths(
    connection: &db::Connection,
    ids: BTreeSet<Uuid>,
) -> Result<HashMap<Uuid, Vec<String>>, DbErr> {
    let above = ancestor::Entity::find()
        .filter(ancestor::Column::OrganisationId.is_in(ids))
        .filter(ancestor::Column::AncestorId.ne(PLATFORM))
        .order_by_desc(ancestor::Column::Distance);
    let mut paths = HashMap::<_, Vec<_>>::new();
    for row in above.all(connection).await? {
        paths.entry(row.organisation_id).or_default().push(row.ancestor_id.to_string());
    }
    Ok(paths)
}

/// Refuses the platform's identifier, for calls that need an organisation with a name or rules of its own.
pub(crate) fn require_not_platform(id: Uuid) -> Result<(), Denied> {
    if id == PLATFORM { Err(Denied::Hidden) } else { Ok(()) }
}

/// Returns the rules for invitations to an organisation.
pub(crate) async fn invitation_policy(
    connection: &db::Connection,
    id: Uuid,
) -> Result<InvitationPolicy, DbErr> {
    Ok(invitation_policy_of(chain_with_platform(connection, id).await?))
}

/// Returns the rules for invitations to the first organisation of a [`chain_with_platform`].
pub(crate) fn invitation_policy_of(nodes: Vec<Model>) -> InvitationPolicy {
    let sign_in = nodes
        .iter()
        .rev()
        .map(sign_in_policy::settings)
        .fold(SignInPolicy::default(), SignInPolicy::below);
    let policy = InvitationPolicy::of(
        nodes.into_iter().filter(|it| it.id != PLATFORM).map(NodePolicy::from),
    );
    match sign_in.refuses_password_accounts() {
        true => policy.only_for_directories(),
        false => policy,
    }
}
