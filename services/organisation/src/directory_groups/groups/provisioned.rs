//! Describes provisioned people with their groups.

use std::collections::HashMap;

use api::organisation::v1::ProvisionedPerson;
use sea_orm::{JoinType, QuerySelect as _, entity::prelude::*};

use crate::entity::{group, group_member, person};

/// Groups that are named for one provisioned person. More are only counted.
const MAX_NAMED_GROUPS: usize = 20;

/// Converts a page of a directory's people to their protobuf form, with one query.
pub(crate) async fn describe(
    connection: &db::Connection,
    directory: Uuid,
    people: Vec<person::Model>,
) -> Result<Vec<ProvisionedPerson>, DbErr> {
    let to_members = group::Entity::belongs_to(group_member::Entity)
        .from(group::Column::Id)
        .to(group_member::Column::GroupId);
    let rows = group::of(directory)
        .select_only()
        .column(group_member::Column::UserId)
        .column(group::Column::DisplayName)
        .join(JoinType::InnerJoin, to_members.into())
        .filter(group_member::Column::UserId.is_in(people.iter().map(|it| it.user_id)));
    let mut names = HashMap::<Uuid, Vec<String>>::new();
    for (user, name) in rows.into_tuple::<(Uuid, String)>().all(connection).await? {
        names.entry(user).or_default().push(name);
    }
    let convert = |person: person::Model| {
        let mut groups = names.remove(&person.user_id).unwrap_or_default();
        groups.sort_by_cached_key(|it| kernel::sort_key(it));
        ProvisionedPerson {
            user_id: person.user_id.to_string(),
            email: person.email,
            display_name: person.display_name,
            is_deactivated: person.is_deactivated,
            group_count: groups.len() as i32,
            groups: groups.into_iter().take(MAX_NAMED_GROUPS).collect(),
        }
    };
    Ok(people.into_iter().map(convert).collect())
}
