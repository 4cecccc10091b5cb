//! Removes what a deleted directory or an erased account leaves behind.

use std::collections::BTreeSet;

use kernel::AuditAction;
use sea_orm::{ExprTrait as _, QuerySelect as _, QueryTrait as _, entity::prelude::*};

use super::{members, reconciler};
use crate::{
    Organisations,
    entity::{
        directory, group, group_mapping, group_mapping_change, group_member, group_queue,
        lapsed_membership, person,
    },
    foundation::{change::Change, grants::roles_from_groups},
    shared_rules::consequences::{self, Cause},
};

/// The people of a deleted directory whose roles become direct in one transaction.
pub(crate) const PAGE: usize = 500;

/// Deletes the groups and mappings of a locked directory, if it is deleted. Their roles stay, as directly granted ones.
///
/// It does nothing while people are unchecked or changes are queued, because a role that is to go would stay. The timer
/// that finishes last calls it again. Each call releases one page of people, and the groups go with the last.
pub(crate) async fn after_directory(change: &Change<'_>, id: Uuid) -> Result<(), DbErr> {
    let connection = change.connection();
    let deleted = directory::Entity::find_by_id(id)
        .filter(directory::Column::Domains.eq(""))
        .filter(directory::Column::UncheckedAfter.is_null());
    let queued = group_queue::Entity::find().filter(group_queue::Column::DirectoryId.eq(id));
    if deleted.one(connection).await?.is_none() || queued.one(connection).await?.is_some() {
        return Ok(());
    }
    if release_people(change, id).await? == PAGE {
        return directory::continue_later(connection, id).await;
    }

    for mapping in group_mapping::of(id).all(connection).await? {
        group_mapping::Entity::delete_by_id(mapping.id).exec(connection).await?;
        db::resource_keys::release(change, mapping.id).await?;
    }
    let changes = group_mapping_change::Column::DirectoryId.eq(id);
    group_mapping_change::Entity::delete_many().filter(changes).exec(connection).await?;
    let groups = group::Entity::delete_many().filter(group::Column::DirectoryId.eq(id));
    groups.exec(connection).await.map(drop)
}

/// Makes the roles of a deleted directory's next people direct, and takes them out of its groups. Returns their number.
async fn release_people(change: &Change<'_>, directory: Uuid) -> Result<usize, DbErr> {
    let connection = change.connection();
    let all = person::Entity::find().select_only().column(person::Column::UserId);
    let next = all.clone().filter(person::Column::ProvisionedBy.eq(directory)).limit(PAGE as u64);
    let ids: Vec<Uuid> = next.into_tuple().all(connection).await?;
    // Another directory may have adopted one of them since.
    let is_next = person::Column::UserId
        .is_in(ids.iter().copied())
        .and(person::Column::ProvisionedBy.eq(directory));
    let people = all.filter(is_next.clone()).into_query();
    let difference = roles_from_groups::detach(connection, people.clone()).await?;
    consequences::apply(change, difference, Cause::DirectoryRemoval(&people)).await?;
    person::Entity::update_many()
        .col_expr(person::Column::ProvisionedBy, Expr::value(None::<Uuid>))
        .col_expr(person::Column::IsDeactivated, Expr::value(false))
        .filter(is_next)
        .exec(connection)
        .await?;
    let groups = group::Entity::find().select_only().column(group::Column::Id);
    let groups = groups.filter(group::Column::DirectoryId.eq(directory)).into_query();
    group_member::Entity::delete_many()
        .filter(group_member::Column::UserId.is_in(ids.iter().copied()))
        .filter(group_member::Column::GroupId.in_subquery(groups))
        .exec(connection)
        .await?;
    Ok(ids.len())
}

/// Removes an account that is gone from its groups, and forgets its lapsed memberships.
///
/// The groups pass to its `successor`, to which its SCIM user is now bound.
pub(crate) async fn after_account(
    service: &Organisations,
    user: Uuid,
    successor: Option<Uuid>,
) -> Result<(), DbErr> {
    let own = group::Column::Id.in_subquery(group_member::groups_of(user));
    let groups = group::Entity::find().filter(own).all(service.database.read()).await?;
    let change = service.begin_as_usher(AuditAction::GroupsUpdate).await?;
    let directories = BTreeSet::from_iter(groups.iter().map(|it| it.directory_id));
    for &id in &directories {
        directory::lock(&change, id).await?;
        members::remove_everywhere(&change, id, user, successor).await?;
    }
    let lapsed = lapsed_membership::Column::SubjectId.eq(user);
    lapsed_membership::Entity::delete_many().filter(lapsed).exec(change.connection()).await?;
    change.commit_as_usher().await?;
    // The successor may be signing in to an application right now.
    if let Some(successor) = successor {
        for id in directories {
            reconciler::run_now(service, id, &[successor]).await;
        }
    }
    Ok(())
}
