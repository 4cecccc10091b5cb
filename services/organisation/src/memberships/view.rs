use std::collections::HashMap;

use api::organisation::v1 as proto;
use kernel::{Time, Uuid};
use sea_orm::{QueryOrder as _, entity::prelude::*};

use crate::entity::{
    membership::{self, Model},
    membership_role, person, role,
};

/// Finds a membership and converts it to its protobuf form, with its state at a given time.
pub(crate) async fn find_proto(
    connection: &db::Connection,
    subject: Uuid,
    organisation: Uuid,
    now: Time,
) -> Result<Option<proto::Membership>, DbErr> {
    let row = membership::Entity::find_by_id((subject, organisation)).one(connection).await?;
    Ok(build_protos(connection, row.into_iter().collect(), now).await?.pop())
}

/// Converts memberships to their protobuf form, with their states at a given time. The order stays the same.
///
/// It needs two queries for any number of rows.
pub(crate) async fn build_protos(
    connection: &db::Connection,
    rows: Vec<Model>,
    now: Time,
) -> Result<Vec<proto::Membership>, DbErr> {
    if rows.is_empty() {
        return Ok(Vec::new());
    }
    let mut roles = roles_of(connection, &rows).await?;
    let subjects: Vec<_> = rows.iter().map(|row| row.subject_id).collect();
    let people = person::of(connection, &subjects).await?;
    let show = |row: Model| {
        let roles = roles.remove(&(row.subject_id, row.organisation_id)).unwrap_or_default();
        let person = people.get(&row.subject_id);
        proto::Membership {
            organisation_id: row.organisation_id.to_string(),
            user_id: row.subject_id.to_string(),
            email: person.map(|person| person.email.clone()).unwrap_or_default(),
            display_name: person.map(|person| person.display_name.clone()).unwrap_or_default(),
            roles: roles.iter().map(|role| role.key.clone()).collect(),
            role_display_names: roles.into_iter().map(|role| role.display_name).collect(),
            created_at: Some(api::timestamp(row.created_at)),
            state: row.state_at(now).into(),
            valid_from: row.valid_from.map(api::timestamp),
            expires_at: row.expires_at.map(api::timestamp),
            etag: db::etag(row.version),
            invitation_id: String::new(),
            is_service_account: row.is_service_account,
            organisation_display_name: String::new(),
            suspended_at: None,
        }
    };
    Ok(rows.into_iter().map(show).collect())
}

/// Returns the roles of each membership, sorted by key.
async fn roles_of(
    connection: &db::Connection,
    rows: &[Model],
) -> Result<HashMap<(Uuid, Uuid), Vec<role::Model>>, DbErr> {
    let rows = membership_role::Entity::find()
        .find_also_related(role::Entity)
        .filter(membership_role::Column::SubjectId.is_in(rows.iter().map(|row| row.subject_id)))
        .filter(
            membership_role::Column::OrganisationId
                .is_in(rows.iter().map(|row| row.organisation_id)),
        )
        .order_by_asc(role::Column::FoldedKey)
        .all(connection)
        .await?;
    let mut roles = HashMap::<_, Vec<role::Model>>::new();
    for (row, role) in rows {
        roles.entry((row.subject_id, row.organisation_id)).or_default().extend(role);
    }
    Ok(roles)
}
