//! Finds and replaces roles in use: those of members, invitations, access requests and group mappings, and defaults.
//!
//! Invitations and access requests store roles by key, and many rows contain the same text. The queries
//! therefore read and change each distinct text once, instead of each row.

use kernel::{AuditDetail, Uuid};
use sea_orm::{
    DbErr, EntityTrait as _, ExprTrait as _, IntoSimpleExpr, QueryFilter as _, QuerySelect as _,
    QueryTrait as _, Select, entity::prelude::*, sea_query::Expr,
};

use crate::{
    domain::role::Role,
    entity::{
        access_request, ancestor, application, application_access, group_mapping, invitation,
        mapped_application, membership_role, organisation, role,
    },
    foundation::{audit::write::Record, change::Change, facts, writers::Update},
};

/// The columns of an invitation that have roles of its application.
const OFFERED_KEYS: [invitation::Column; 2] =
    [invitation::Column::ApplicationRoles, invitation::Column::DefaultApplicationRole];

/// Returns the key of one of these roles that is in use at an organisation or below it. `None` if none is.
pub(crate) async fn in_use_below(
    connection: &db::Connection,
    roles: &[role::Model],
    top: Uuid,
) -> Result<Option<String>, DbErr> {
    let held = membership_role::Entity::find()
        .filter(membership_role::Column::RoleId.is_in(roles.iter().map(|role| role.id)))
        .filter(membership_role::Column::OrganisationId.in_subquery(ancestor::subtree(top)))
        .one(connection)
        .await?;
    if let Some(held) = held {
        return Ok(roles.iter().find(|role| role.id == held.role_id).map(|role| role.key.clone()));
    }
    let mut texts = distinct(connection, defaults(top), organisation::Column::DefaultRole).await?;
    texts.extend(distinct(connection, offered(top), invitation::Column::Roles).await?);
    texts.extend(distinct(connection, requested(top), access_request::Column::Roles).await?);
    texts.extend(
        distinct(connection, group_mapping::below(top), group_mapping::Column::Roles).await?,
    );
    let is_named = |role: &&role::Model| texts.iter().any(|text| names(text, &role.key));
    Ok(roles.iter().find(is_named).map(|role| role.key.clone()))
}

/// Returns true if a role of an application is in use. `organisation` is the one that the application belongs
/// to.
pub(crate) async fn application_role_in_use(
    connection: &db::Connection,
    role: &role::Model,
    organisation: Uuid,
) -> Result<bool, DbErr> {
    let held = application_access::Entity::find()
        .filter(application_access::Column::RoleId.eq(role.id))
        .one(connection)
        .await?;
    let default = application::Entity::find_by_id(role.owner_id)
        .filter(application::Column::DefaultRoleId.eq(role.id))
        .one(connection)
        .await?;
    let pending = requested_of_application(role.owner_id, organisation);
    let mut texts = distinct(connection, pending, access_request::Column::Roles).await?;
    for keys in OFFERED_KEYS {
        texts.extend(distinct(connection, offered_of_application(role.owner_id), keys).await?);
    }
    let mappings = mapped_of_application(role.owner_id);
    texts.extend(distinct(connection, mappings, mapped_application::Column::Roles).await?);
    Ok(held.is_some() || default.is_some() || texts.iter().any(|text| names(text, &role.key)))
}

/// Replaces a custom role of a root in pending invitations and access requests, and as a default role.
///
/// Returns the pending requests that have become duplicates, because the same person has already requested
/// the new role.
pub(crate) async fn replace(
    change: &Change<'_>,
    old: &role::Model,
    new: &Role,
) -> Result<Vec<access_request::Model>, DbErr> {
    let tx = &**change;
    let now = change.now;
    let root = old.owner_id;
    let has_default = organisation::Column::Id
        .in_subquery(ancestor::subtree(root))
        .and(organisation::Column::DefaultRole.eq(old.key.as_str()));
    let update = Update::new(organisation::Entity, has_default, now);
    if update.set(organisation::Column::DefaultRole, &new.key).exec_without_webhook(tx).await? {
        facts::note_shaped(change, root).await?;
    }
    rename_offered(change, offered(root), invitation::Column::Roles, old, new).await?;
    for text in distinct(tx, group_mapping::below(root), group_mapping::Column::Roles).await? {
        use group_mapping::Column as Mapping;
        let Some(instead) = renamed(&text, &old.key, &new.key) else { continue };
        group_mapping::Entity::update_many()
            .col_expr(Mapping::Roles, Expr::value(instead))
            .col_expr(Mapping::Version, Expr::col(Mapping::Version).add(1))
            .filter(Mapping::OrganisationId.in_subquery(ancestor::subtree(root)))
            .filter(Mapping::Roles.eq(text))
            .exec(&**tx)
            .await?;
    }
    let target = |key: &str| format!("role:{}", key.to_ascii_lowercase());
    let (target_before, target_after) = (target(&old.key), target(&new.key));
    let duplicates = find_duplicates(tx, root, &target_before, &target_after).await?;
    rename_requested(tx, requested(root), old, new).await?;
    // Duplicates keep the old target, because a person can have only one pending request with the same
    // target.
    access_request::Entity::update_many()
        .col_expr(access_request::Column::Target, Expr::value(target_after))
        .filter(access_request::Column::OrganisationId.in_subquery(ancestor::subtree(root)))
        .filter(access_request::Column::State.eq(access_request::State::Pending))
        .filter(access_request::Column::Target.eq(target_before))
        .filter(access_request::Column::Id.is_not_in(duplicates.iter().map(|request| request.id)))
        .exec(&**tx)
        .await?;
    Ok(duplicates)
}

/// Replaces a role of an application in open invitations and access requests, and as the default role.
pub(crate) async fn replace_in_application(
    change: &Change<'_>,
    old: &role::Model,
    new: &Role,
    organisation: Uuid,
) -> Result<(), DbErr> {
    let tx = &**change;
    let now = change.now;
    // The deletion of the role calls the application.
    let changed = Update::new(application::Entity, application::Column::Id.eq(old.owner_id), now)
        .set(application::Column::DefaultRoleId, new.id)
        .filter(application::Column::DefaultRoleId.eq(old.id))
        .exec_without_webhook(tx)
        .await?;
    if !changed.is_empty() {
        facts::note_shaped(change, old.owner_id).await?;
    }
    for keys in OFFERED_KEYS {
        rename_offered(change, offered_of_application(old.owner_id), keys, old, new).await?;
    }
    let mappings = mapped_of_application(old.owner_id);
    for text in distinct(tx, mappings, mapped_application::Column::Roles).await? {
        let Some(instead) = renamed(&text, &old.key, &new.key) else { continue };
        mapped_application::Entity::update_many()
            .col_expr(mapped_application::Column::Roles, Expr::value(instead))
            .filter(mapped_application::Column::ApplicationId.eq(old.owner_id))
            .filter(mapped_application::Column::Roles.eq(text))
            .exec(&**tx)
            .await?;
    }
    rename_requested(tx, requested_of_application(old.owner_id, organisation), old, new).await
}

/// Replaces a role in one batch of invitations. Returns false if fewer are left.
pub(crate) async fn replace_in_invitations(
    change: &Change<'_>,
    old: &role::Model,
    new: &Role,
) -> Result<bool, DbErr> {
    let (offers, columns): (_, &[_]) = match old.is_application_role {
        true => (offered_of_application(old.owner_id), &OFFERED_KEYS),
        false => (offered(old.owner_id), &[invitation::Column::Roles]),
    };
    for &keys in columns {
        if let Some(batch) =
            batch_naming(change, offers.clone(), invitation::Column::Id, keys, old).await?
        {
            return rename_offered(change, batch, keys, old, new).await.map(|()| true);
        }
    }
    Ok(false)
}

/// Replaces a platform application's role in one batch of requests. Returns false if fewer are left.
pub(crate) async fn replace_in_requests(
    tx: &db::Transaction,
    old: &role::Model,
    new: &Role,
) -> Result<bool, DbErr> {
    use access_request::Column as Request;
    let requests = requested_of_application(old.owner_id, organisation::PLATFORM);
    match batch_naming(tx, requests, Request::Id, Request::Roles, old).await? {
        Some(batch) => rename_requested(tx, batch, old, new).await.map(|()| true),
        None => Ok(false),
    }
}

/// Narrows rows to one batch of those whose `keys` name a role. Returns `None` if they are less than a batch.
async fn batch_naming<E: EntityTrait>(
    tx: &db::Transaction,
    rows: Select<E>,
    id: E::Column,
    keys: E::Column,
    role: &role::Model,
) -> Result<Option<Select<E>>, DbErr> {
    let mut texts = distinct(tx, rows.clone(), keys).await?;
    texts.retain(|text| names(text, &role.key));
    let rows = rows.filter(ColumnTrait::is_in(&keys, texts));
    let batch = application_access::batch_of(tx, rows.clone(), id).await?;
    Ok(batch.map(|batch| rows.filter(batch)))
}

async fn rename_offered(
    change: &Change<'_>,
    offers: Select<invitation::Entity>,
    keys: invitation::Column,
    old: &role::Model,
    new: &Role,
) -> Result<(), DbErr> {
    for text in distinct(change, offers.clone(), keys).await? {
        let Some(instead) = renamed(&text, &old.key, &new.key) else { continue };
        let these = offers.clone().select_only().column(invitation::Column::Id);
        let these = these.filter(ColumnTrait::eq(&keys, &text));
        let offers_them = invitation::Column::Id.in_subquery(these.into_query());
        let update = Update::new(invitation::Entity, offers_them, change.now);
        let rows = update.set(keys, &instead).exec_with_returning(change).await?;
        let access = |keys: &str| [(old.owner_id, keys.to_owned())].into();
        let records = rows.iter().map(|row| {
            let record = Record::of("invitation", row.id, row.organisation_id);
            let record = record.invitation(row.id).detail(AuditDetail::Role(old.id));
            match old.is_application_role {
                true => record.access_changes(&access(&text), &access(&instead)),
                false => record.role_changes(&text, &instead),
            }
        });
        change.record_each(records.collect()).await?;
    }
    Ok(())
}

/// Returns the pending requests for the old role of people who have also requested the new one.
async fn find_duplicates(
    tx: &db::Transaction,
    root: Uuid,
    old: &str,
    new: &str,
) -> Result<Vec<access_request::Model>, DbErr> {
    use access_request::Column as Request;
    let pair = [Request::RequesterId, Request::OrganisationId];
    let others =
        requested(root).select_only().columns(pair).filter(Request::Target.eq(new)).into_query();
    requested(root)
        .filter(Request::Target.eq(old))
        .filter(Expr::tuple(pair.map(Expr::col)).in_subquery(others))
        .all(&**tx)
        .await
}

async fn rename_requested(
    tx: &db::Transaction,
    pending: Select<access_request::Entity>,
    old: &role::Model,
    new: &Role,
) -> Result<(), DbErr> {
    use access_request::Column as Request;
    for text in distinct(tx, pending.clone(), Request::Roles).await? {
        let Some(instead) = renamed(&text, &old.key, &new.key) else { continue };
        let these =
            pending.clone().select_only().column(Request::Id).filter(Request::Roles.eq(text));
        access_request::Entity::update_many()
            .col_expr(Request::Roles, Expr::value(instead))
            .filter(Request::Id.in_subquery(these.into_query()))
            .exec(&**tx)
            .await?;
    }
    Ok(())
}

fn mapped_of_application(application: Uuid) -> Select<mapped_application::Entity> {
    let is_for_it = mapped_application::Column::ApplicationId.eq(application);
    mapped_application::Entity::find().filter(is_for_it)
}

fn defaults(top: Uuid) -> Select<organisation::Entity> {
    organisation::Entity::find()
        .filter(organisation::Column::Id.in_subquery(ancestor::subtree(top)))
        .filter(organisation::Column::DefaultRole.ne(""))
}

fn offered(top: Uuid) -> Select<invitation::Entity> {
    invitation::Entity::find()
        .filter(invitation::Column::OrganisationId.in_subquery(ancestor::subtree(top)))
        .filter(invitation::Column::State.eq(invitation::State::Pending))
}

/// Selects the invitations for an application that can still give their roles: those that are pending, expired, or
/// wait for an approval.
fn offered_of_application(application: Uuid) -> Select<invitation::Entity> {
    use invitation::{Column, State};
    let undecided = access_request::Entity::find()
        .select_only()
        .column(access_request::Column::Id)
        .filter(access_request::Column::State.eq(access_request::State::Pending));
    let is_open = Column::State
        .is_in([State::Pending, State::Expired])
        .or(Column::AccessRequestId.in_subquery(undecided.into_query()));
    invitation::Entity::find().filter(Column::ApplicationId.eq(application)).filter(is_open)
}

fn requested(top: Uuid) -> Select<access_request::Entity> {
    access_request::Entity::find()
        .filter(access_request::Column::OrganisationId.in_subquery(ancestor::subtree(top)))
        .filter(access_request::Column::State.eq(access_request::State::Pending))
        .filter(access_request::Column::ApplicationId.is_null())
}

/// Selects the pending requests for an application. They are at its organisation or below it.
fn requested_of_application(
    application: Uuid,
    organisation: Uuid,
) -> Select<access_request::Entity> {
    access_request::Entity::find()
        .filter(ancestor::is_within(access_request::Column::OrganisationId, organisation))
        .filter(access_request::Column::ApplicationId.eq(application))
        .filter(access_request::Column::State.eq(access_request::State::Pending))
}

async fn distinct<E: EntityTrait>(
    connection: &db::Connection,
    rows: Select<E>,
    column: impl IntoSimpleExpr,
) -> Result<Vec<String>, DbErr> {
    let texts = rows.select_only().expr(column.into_simple_expr()).distinct();
    Ok(texts.into_tuple::<Option<String>>().all(connection).await?.into_iter().flatten().collect())
}

/// Returns true if a row's role keys contain this one, ignoring case.
fn names(text: &str, key: &str) -> bool {
    text.split_whitespace().any(|named| same(named, key))
}

/// Replaces a role key in a row's keys. The result is sorted and has no duplicates. `None` if the old key is
/// not there.
fn renamed(text: &str, old: &str, new: &str) -> Option<String> {
    if !names(text, old) {
        return None;
    }
    let others = text.split_whitespace().filter(|named| !same(named, old) && !same(named, new));
    let mut keys: Vec<_> = others.chain([new]).collect();
    keys.sort_unstable();
    Some(keys.join(" "))
}

fn same(left: &str, right: &str) -> bool {
    left.eq_ignore_ascii_case(right)
}
