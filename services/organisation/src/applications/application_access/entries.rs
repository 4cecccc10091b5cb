//! The entries of a list of access.

use std::collections::HashMap;

use api::organisation::v1::ApplicationAccess;
use kernel::Time;
use sea_orm::entity::prelude::*;

use crate::entity::{
    application,
    application_access::{self, AccessKey, Column as Access},
    former_subject::FormerSubjects,
    person, role,
};

/// Returns the access to these applications at these places, with two queries. Former subjects take a third.
pub(super) async fn build_protos(
    connection: &db::Connection,
    applications: &[application::Model],
    places: &[AccessKey],
) -> Result<HashMap<AccessKey, ApplicationAccess>, DbErr> {
    let subjects: Vec<_> = places.iter().map(|(subject, ..)| *subject).collect();
    let rows = application_access::Entity::find()
        .find_also_related(role::Entity)
        .filter(Access::SubjectId.is_in(subjects.iter().copied()))
        .filter(Access::OrganisationId.is_in(places.iter().map(|(_, at, _)| *at)))
        .filter(Access::ApplicationId.is_in(places.iter().map(|(.., application)| *application)))
        .all(connection)
        .await?;
    let mut held = HashMap::<_, (Vec<String>, Time)>::new();
    for (row, role) in rows {
        let place = (row.subject_id, row.organisation_id, row.application_id);
        let (roles, since) = held.entry(place).or_insert((Vec::new(), row.created_at));
        roles.extend(role.map(|role| role.key));
        *since = Ord::min(row.created_at, *since);
    }
    let people = person::of(connection, &subjects).await?;
    let source_of =
        |id: Uuid| applications.iter().find(|it| it.id == id).map_or("", |it| &it.subject_source);
    let keys = Vec::from_iter(places.iter().map(|&(user, _, id)| (user, source_of(id))));
    let former = FormerSubjects::read(connection, keys).await?;
    let convert = |(place, (mut roles, since)): (AccessKey, (Vec<String>, Time))| {
        roles.sort();
        let person = people.get(&place.0).cloned();
        let sub = former.subject(place.0, source_of(place.2));
        (place, application_access::to_proto(place, person, sub, roles, since))
    };
    Ok(held.into_iter().map(convert).collect())
}
