//! Finds the groups from which members' roles come.

use std::collections::{HashMap, HashSet};

use api::organisation::v1::{ApplicationAccess, Membership, RoleOrigin};
use kernel::parse_id;
use sea_orm::{QuerySelect as _, QueryTrait as _, entity::prelude::*};

use crate::{
    entity::{
        application_access, directory, group, group_mapping, group_member, membership_role, person,
        role,
    },
    foundation::{
        call::Call,
        grants::{MemberKey, entitlements, roles_from_groups::is_bound},
    },
};

/// Returns the origin of each role that a group grants. It costs one query for people without a directory.
pub(crate) async fn of_all(
    connection: &db::Connection,
    mut members: Vec<MemberKey>,
) -> Result<HashMap<MemberKey, Vec<RoleOrigin>>, DbErr> {
    let subjects = Vec::from_iter(members.iter().map(|it| it.0));
    let people = person::of(connection, &subjects).await?;
    members.retain(|it| people.get(&it.0).is_some_and(|person| person.provisioned_by.is_some()));
    let mut origins = HashMap::<_, Vec<RoleOrigin>>::new();
    if members.is_empty() {
        return Ok(origins);
    }

    let links = group_member::Entity::find().filter(group_member::Column::UserId.is_in(subjects));
    let their_groups = links.clone().select_only().column(group_member::Column::GroupId);
    let mappings = group_mapping::Entity::find()
        .filter(group_mapping::Column::GroupId.in_subquery(their_groups.into_query()))
        .filter(group_mapping::Column::OrganisationId.is_in(members.iter().map(|it| it.1)));
    let entitlements = entitlements::read(connection, mappings).await?;
    let mapped = Vec::from_iter(entitlements.iter().map(|it| it.group));
    let links = links.filter(group_member::Column::GroupId.is_in(mapped.clone()));
    let links = links.all(connection).await?;
    let links: HashSet<_> = links.iter().map(|it| (it.user_id, it.group_id)).collect();
    let groups = group::Entity::find().filter(group::Column::Id.is_in(mapped));
    let mut groups = groups.all(connection).await?;
    groups.sort_by_cached_key(|it| kernel::sort_key(&it.display_name));
    let is_theirs = directory::Column::Id.is_in(people.values().filter_map(|it| it.provisioned_by));
    let directories = directory::Entity::find().filter(is_theirs).all(connection).await?;
    let names: HashMap<_, _> = directories.into_iter().map(|it| (it.id, it.display_name)).collect();

    for ((subject, place), role, is_from_group) in held_roles(connection, members).await? {
        let person = &people[&subject];
        let directory = person.provisioned_by.unwrap_or_default();
        let gives = |group: &&group::Model| {
            let due = entitlements::due(&entitlements, &[group.id]).remove(&place);
            person.is_active_at(group.directory_id)
                && due.is_some_and(|it| it.role_ids().contains(&role.id))
        };
        let theirs = groups.iter().filter(|it| links.contains(&(subject, it.id)));
        let groups = Vec::from_iter(theirs.filter(gives).map(|it| it.display_name.clone()));
        let is_reserved = entitlements::reserved_at(&entitlements, place).contains(&role.id);
        if is_bound(is_from_group, !groups.is_empty() && !is_reserved) {
            let application = role.is_application_role.then(|| role.owner_id.to_string());
            origins.entry((subject, place)).or_default().push(RoleOrigin {
                role: role.key,
                application_id: application.unwrap_or_default(),
                is_also_direct: !is_from_group,
                directory_id: directory.to_string(),
                directory_display_name: names.get(&directory).cloned().unwrap_or_default(),
                groups,
            });
        }
    }
    Ok(origins)
}

/// Sets `role_origins`, as far as the call may see their applications.
pub(crate) async fn add_to_memberships(
    connection: &db::Connection,
    call: &Call,
    rows: &mut [Membership],
) -> Result<(), DbErr> {
    let keys = rows.iter().map(|it| key_of(&it.user_id, &it.organisation_id)).collect();
    let mut origins = of_all(connection, keys).await?;
    for row in rows.iter_mut().filter(|it| it.invitation_id.is_empty()) {
        let key = key_of(&row.user_id, &row.organisation_id);
        row.role_origins = origins.remove(&key).unwrap_or_default();
        row.role_origins.retain(|it| call.sees_application(&it.application_id));
    }
    Ok(())
}

/// Sets `roles_from_groups` in the list of one application.
pub(crate) async fn add_to_access(
    connection: &db::Connection,
    rows: &mut [ApplicationAccess],
) -> Result<(), DbErr> {
    let keys = rows.iter().map(|it| key_of(&it.user_id, &it.organisation_id)).collect();
    let mut origins = of_all(connection, keys).await?;
    for row in rows.iter_mut().filter(|it| it.invitation_id.is_empty()) {
        let key = key_of(&row.user_id, &row.organisation_id);
        let mut bound = origins.remove(&key).unwrap_or_default();
        bound.retain(|it| it.application_id == row.application_id);
        row.roles_from_groups = bound.into_iter().map(|it| it.role).collect();
    }
    Ok(())
}

fn key_of(user_id: &str, organisation_id: &str) -> MemberKey {
    (parse_id(user_id).unwrap_or_default(), parse_id(organisation_id).unwrap_or_default())
}

/// Returns the members' roles by application and key, and for each whether a group has granted it.
async fn held_roles(
    connection: &db::Connection,
    members: Vec<MemberKey>,
) -> Result<Vec<(MemberKey, role::Model, bool)>, DbErr> {
    let mut held = Vec::<(MemberKey, role::Model, bool)>::new();
    let key = [membership_role::Column::SubjectId, membership_role::Column::OrganisationId];
    let rows = db::by_keys::<membership_role::Entity, _>(connection, &key, members.clone());
    for (row, role) in rows.find_also_related(role::Entity).all(connection).await? {
        held.extend(role.map(|it| ((row.subject_id, row.organisation_id), it, row.is_from_group)));
    }
    let key = [application_access::Column::SubjectId, application_access::Column::OrganisationId];
    let rows = db::by_keys::<application_access::Entity, _>(connection, &key, members);
    for (row, role) in rows.find_also_related(role::Entity).all(connection).await? {
        held.extend(role.map(|it| ((row.subject_id, row.organisation_id), it, row.is_from_group)));
    }
    held.sort_by_key(|(_, it, _)| (it.is_application_role.then_some(it.owner_id), it.key.clone()));
    Ok(held)
}
