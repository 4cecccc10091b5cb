//! Removes what a deleted directory or an erased account leaves behind.

use std::collections::BTreeSet;

use kernel::AuditAction;
use sea_orm::{QuerySelect as _, QueryTrait as _, entity::prelude::*};

use super::members;
use crate::{
    Organisations,
    entity::{
        directory, group, group_mapping, group_mapping_change, group_member, group_queue,
        lapsed_membership, person,
    },
    foundation::{change::Change, grants::roles_from_groups},
    shared_rules::consequences::{self, Cause},
};

/// Deletes the groups and mappings of a locked directory, if it is deleted. Their roles stay, as directly granted ones.
///
/// It does nothing while people are unchecked or changes are queued, because a role that is to go would stay. The timer
/// that finishes last calls it again.
pub(crate) async fn after_directory(change: &Change<'_>, id: Uuid) -> Result<(), DbErr> {
    let connection = change.connection();
    let deleted = directory::Entity::find_by_id(id)
        .filter(directory::Column::Domains.eq(""))
        .filter(directory::Column::UncheckedAfter.is_null());
    let queued = group_queue::Entity::find().filter(group_queue::Column::DirectoryId.eq(id));
    if deleted.one(connection).await?.is_none() || queued.one(connection).await?.is_some() {
        return Ok(());
    }
    let is_provisioned = person::Column::ProvisionedBy.eq(id);
    let people = person::Entity::find().select_only().column(person::Column::UserId);
    let people = people.filter(is_provisioned.clone()).into_query();
    let difference = roles_from_groups::detach(connection, people.clone()).await?;
    consequences::apply(change, difference, Cause::DirectoryRemoval(&people)).await?;
    person::Entity::update_many()
        .col_expr(person::Column::ProvisionedBy, Expr::value(None::<Uuid>))
        .col_expr(person::Column::IsDeactivated, Expr::value(false))
        .filter(is_provisioned)
        .exec(connection)
        .await?;

    for mapping in group_mapping::of(id).all(connection).await? {
        group_mapping::Entity::delete_by_id(mapping.id).exec(connection).await?;
        db::resource_keys::release(change, mapping.id).await?;
    }
    let changes = group_mapping_change::Column::DirectoryId.eq(id);
    group_mapping_change::Entity::delete_many().filter(changes).exec(connection).await?;
    let groups = group::Entity::delete_many().filter(group::Column::DirectoryId.eq(id));
    groups.exec(connection).await.map(drop)
}

/// Removes an account that is gone from its groups, and forgets its lapsed memberships.
pub(crate) async fn after_account(service: &Organisations, user: Uuid) -> Result<(), DbErr> {
    let own = group::Column::Id.in_subquery(group_member::groups_of(user));
    let groups = group::Entity::find().filter(own).all(service.database.read()).await?;
    let change = service.begin_as_usher(AuditAction::GroupsUpdate).await?;
    for id in BTreeSet::from_iter(groups.iter().map(|it| it.directory_id)) {
        directory::lock(&change, id).await?;
        members::remove_everywhere(&change, id, user).await?;
    }
    let lapsed = lapsed_membership::Column::SubjectId.eq(user);
    lapsed_membership::Entity::delete_many().filter(lapsed).exec(change.connection()).await?;
    change.commit_as_usher().await
}
