use std::collections::{BTreeMap, HashMap};

use api::organisation::v1 as proto;
use kernel::{Attributes, Time, Uuid, sort_key};
use sea_orm::{QueryOrder as _, entity::prelude::*};

use crate::entity::{
    application, application_access, applies_below,
    membership::{self, Model},
    membership_role, organisation, person, role,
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

/// Adds the organisation's time zone to each membership that has a start or an end.
pub(crate) async fn add_time_zones(
    connection: &db::Connection,
    memberships: &mut [proto::Membership],
) -> Result<(), DbErr> {
    let fields = memberships
        .iter_mut()
        .filter(|it| it.valid_from.or(it.expires_at).is_some())
        .map(|it| (&it.organisation_id, &mut it.time_zone))
        .collect();
    organisation::fill_time_zones(connection, fields).await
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
        let shown = person.filter(|_| row.shows_sign_in());
        let signed_in_on = shown.and_then(|person| person.last_sign_in_on);
        proto::Membership {
            organisation_id: row.organisation_id.to_string(),
            user_id: row.subject_id.to_string(),
            email: person.map(|person| person.email.clone()).unwrap_or_default(),
            email_unverified: person.is_some_and(|person| person.is_email_unverified),
            display_name: person.map(|person| person.display_name.clone()).unwrap_or_default(),
            given_name: person.map(|person| person.given_name.clone()).unwrap_or_default(),
            family_name: person.map(|person| person.family_name.clone()).unwrap_or_default(),
            roles: roles.iter().map(|role| role.key.clone()).collect(),
            role_display_names: roles.into_iter().map(|role| role.display_name).collect(),
            created_at: Some(api::timestamp(row.created_at)),
            updated_at: Some(api::timestamp(row.updated_at.unwrap_or(row.created_at))),
            state: row.state_at(now).into(),
            valid_from: row.valid_from.map(api::timestamp),
            expires_at: row.expires_at.map(api::timestamp),
            etag: db::etag(row.version),
            invitation_id: String::new(),
            is_service_account: row.is_service_account,
            organisation_display_name: String::new(),
            time_zone: String::new(),
            suspended_at: None,
            applications: Vec::new(),
            offered_applications: Vec::new(),
            role_origins: Vec::new(),
            invitation_diagnosis: 0,
            last_sign_in_date: signed_in_on
                .map(|it| it.date_naive().to_string())
                .unwrap_or_default(),
            has_mfa: shown.and_then(|person| person.has_mfa),
            attributes: Attributes::from_stored(&row.attributes).into(),
        }
    };
    Ok(rows.into_iter().map(show).collect())
}

/// Returns the roles of each membership, sorted by key.
pub(crate) async fn roles_of(
    connection: &db::Connection,
    rows: &[Model],
) -> Result<HashMap<(Uuid, Uuid), Vec<role::Model>>, DbErr> {
    let key = [membership_role::Column::SubjectId, membership_role::Column::OrganisationId];
    let keys = rows.iter().map(|row| (row.subject_id, row.organisation_id));
    let rows = db::by_keys::<membership_role::Entity, _>(connection, &key, keys)
        .find_also_related(role::Entity)
        .order_by_asc(role::Column::FoldedKey)
        .all(connection)
        .await?;
    let mut roles = HashMap::<_, Vec<role::Model>>::new();
    for (row, role) in rows {
        roles.entry((row.subject_id, row.organisation_id)).or_default().extend(role);
    }
    Ok(roles)
}

/// Returns the applications of each membership, sorted by name, with at most three queries.
///
/// An application that the organisation can no longer use is left out.
pub(crate) async fn applications_of(
    connection: &db::Connection,
    rows: &[Model],
) -> Result<Vec<Vec<proto::MemberApplication>>, DbErr> {
    let mut all = stored_applications_of(connection, rows).await?;
    for of_member in &mut all {
        of_member.retain(|application| !application.unavailable);
    }
    Ok(all)
}

/// Returns what [`applications_of`] does, and the unavailable applications, whose roles can return.
pub(crate) async fn stored_applications_of(
    connection: &db::Connection,
    rows: &[Model],
) -> Result<Vec<Vec<proto::MemberApplication>>, DbErr> {
    use application_access::{Column, Entity};
    let keys = rows.iter().map(|row| (row.subject_id, row.organisation_id));
    let access =
        db::by_keys::<Entity, _>(connection, &[Column::SubjectId, Column::OrganisationId], keys)
            .find_also_related(role::Entity)
            .order_by_asc(role::Column::FoldedKey)
            .all(connection)
            .await?;
    let mut places: Vec<_> =
        access.iter().map(|(row, _)| (row.organisation_id, row.application_id)).collect();
    places.sort_unstable();
    places.dedup();
    let usable = application::find_usable_at_each(connection, &places).await?;
    places.retain(|place| !usable.contains_key(place));
    let mut others = Vec::new();
    if !places.is_empty() {
        let is_named = application::Column::Id.is_in(places.iter().map(|(_, id)| *id));
        others = application::Entity::find().filter(is_named).all(connection).await?;
    }
    let mut held = HashMap::<_, BTreeMap<_, proto::MemberApplication>>::new();
    for (row, role) in access {
        let available = usable.get(&(row.organisation_id, row.application_id));
        let other = || others.iter().find(|other| other.id == row.application_id);
        let found = available.map(|found| &found.application).or_else(other);
        let Some((found, role)) = found.zip(role) else { continue };
        let name = &found.display_name;
        let of_member = held.entry((row.subject_id, row.organisation_id)).or_default();
        let application = of_member.entry((sort_key(name), row.application_id)).or_default();
        application.id = row.application_id.to_string();
        application.display_name.clone_from(name);
        application.unavailable = available.is_none();
        if applies_below::is_passed_down(&role.role(), found, row.organisation_id) {
            application.roles_applying_below.push(role.key.clone());
        }
        application.roles.push(role.key);
        application.role_display_names.push(role.display_name);
    }
    let of_member = |row: &Model| {
        let held = held.remove(&(row.subject_id, row.organisation_id));
        held.unwrap_or_default().into_values().collect()
    };
    Ok(rows.iter().map(of_member).collect())
}
