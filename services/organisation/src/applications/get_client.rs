use std::collections::BTreeSet;

use api::organisation::v1::{ClientAccess, GetClientRequest, GetClientResponse};
use kernel::{Fields, Time, Uuid, parse_id};
use sea_orm::{
    ConnectionTrait, JoinType, QueryOrder as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
};

use super::SCOPE;
use crate::{
    Organisations,
    call::Call,
    entity::{
        ancestor, application,
        application_access::{self, Column as Access},
        membership::{self, Column as Membership},
        organisation::{self, Column as Organisation, PLATFORM},
        role, sign_in_policy,
    },
    error::Error,
};

/// The most organisations of one answer.
const MAX_ORGANISATIONS: u64 = 100;

/// Returns an application as a client of OpenID Connect, and the access of one person to it.
///
/// It usually makes only three queries, because every token of an application waits for them. Needs the scope
/// `clients.read`.
pub(crate) async fn get_client(
    service: &Organisations,
    call: &Call,
    request: GetClientRequest,
) -> Result<GetClientResponse, Error> {
    let GetClientRequest { client_id, client_secret, user_id, organisation_id } = request;
    let mut fields = Fields::default();
    let Some(user) = fields.read_optional("user_id", &user_id, parse_id) else {
        return Err(Error::Invalid(fields));
    };
    if !call.has_scope(SCOPE) {
        return Err(Error::ScopeMissing(SCOPE));
    }
    // Anybody can write these two into the address of a sign-in. A malformed identifier is an unknown one,
    // and nobody has access on behalf of the platform.
    let id = parse_id(&client_id).map_err(|_| Error::ApplicationNotFound)?;
    let only_at = Some(organisation_id).filter(|id| !id.is_empty());
    let only_at = only_at.map(|id| parse_id(&id).unwrap_or(PLATFORM));

    let (database, now) = (service.database.read(), service.clock.now());
    let found = application::Entity::find_by_id(id)
        .find_also_related(role::Entity)
        .find_also_related(organisation::Entity);
    let found = found.one(database).await?.ok_or(Error::ApplicationNotFound)?;
    let (mut found, default, owner) = found;
    // Nobody signs in to an application whose organisation is archived.
    found.is_open &= owner.is_some_and(|owner| owner.archived_by.is_none());
    let mut access = Vec::new();
    let mut roles = Vec::new();
    let mut policy = None;
    if let Some(user) = user {
        policy = Some(sign_in_policy::of_person(database, user, now).await?.into());
        access = find_access(database, &found, user, only_at, now).await?;
        roles = match (access.first(), only_at) {
            (None, _) => Vec::new(),
            (Some(chosen), Some(_)) if found.is_organisation_needed => chosen.roles.clone(),
            (_, None) => flat_roles(&found, &access, default.as_ref()),
            // Anybody can name an organisation in a request, so that must not change the roles.
            (_, Some(_)) => {
                let own =
                    find_access(database, &found, user, Some(found.organisation_id), now).await?;
                flat_roles(&found, &own, default.as_ref())
            }
        };
    }
    let default = default.map(|role| role.key).unwrap_or_default();
    Ok(GetClientResponse {
        authenticated: found.accepts_client_secret(&client_secret, now),
        application: Some(found.into_proto(default, now)),
        access,
        roles,
        sign_in_policy: policy,
    })
}

/// Returns the roles of a person with access, for an application that does not look at organisations.
///
/// A school's `admin` must not be an `admin` of the whole application. So only the roles at its own organisation
/// count, and the default role if every organisation could give it.
fn flat_roles(
    application: &application::Model,
    access: &[ClientAccess],
    default: Option<&role::Model>,
) -> Vec<String> {
    let own = application.organisation_id.to_string();
    let held = access.iter().filter(|it| it.organisation_id == own).flat_map(|it| &it.roles);
    let default = default.filter(|role| role.given_below != Some(false)).map(|role| &role.key);
    held.chain(default).cloned().collect::<BTreeSet<_>>().into_iter().collect()
}

/// Returns the access of a person to an application, in the order of the organisations' names.
///
/// Only active memberships count, at organisations that are not archived and can still use the application.
async fn find_access(
    connection: &impl ConnectionTrait,
    application: &application::Model,
    user: Uuid,
    only_at: Option<Uuid>,
    now: Time,
) -> Result<Vec<ClientAccess>, DbErr> {
    let granted = application_access::Entity::find()
        .filter(Access::SubjectId.eq(user))
        .filter(Access::ApplicationId.eq(application.id));
    let granted_at = granted.clone().select_only().column(Access::OrganisationId);
    let member_at = membership::Entity::find()
        .select_only()
        .column(Membership::OrganisationId)
        .filter(Membership::SubjectId.eq(user))
        .filter(membership::is_active(now));
    let mut organisations = organisation::Entity::find()
        .select_only()
        .column(Organisation::Id)
        .filter(Organisation::Id.in_subquery(granted_at.into_query()))
        .filter(Organisation::Id.in_subquery(member_at.into_query()))
        .filter(Organisation::Id.in_subquery(ancestor::subtree(application.organisation_id)))
        .filter(Organisation::ArchivedBy.is_null())
        // The claim `roles` needs the application's own organisation, however many there are.
        .order_by_desc(Organisation::Id.eq(application.organisation_id))
        .order_by_asc(Organisation::SearchName)
        .order_by_asc(Organisation::Id)
        .limit(MAX_ORGANISATIONS);
    if !application.for_organisations_below {
        organisations = organisations.filter(Organisation::Id.eq(application.organisation_id));
    }
    if let Some(id) = only_at {
        organisations = organisations.filter(Organisation::Id.eq(id));
    }
    let to_organisation = application_access::Entity::belongs_to(organisation::Entity)
        .from(Access::OrganisationId)
        .to(Organisation::Id);
    let rows = granted
        .select_only()
        .column(Access::OrganisationId)
        .column(Organisation::DisplayName)
        .column(Organisation::ExternalId)
        .column(role::Column::Key)
        .column(role::Column::ApplicationPermissions)
        .join(JoinType::InnerJoin, to_organisation.into())
        .join(JoinType::InnerJoin, application_access::Relation::Role.def())
        .filter(Access::OrganisationId.in_subquery(organisations.into_query()))
        .order_by_asc(Organisation::SearchName)
        .order_by_asc(Organisation::Id);
    Ok(group(rows.into_tuple().all(connection).await?))
}

/// A role of the person, with its permissions, and the organisation: its identifier, name and external
/// identifier.
type Row = (Uuid, String, String, String, String);

/// Groups the roles at each organisation, and sorts them and their permissions.
fn group(rows: Vec<Row>) -> Vec<ClientAccess> {
    let mut access = Vec::<ClientAccess>::new();
    for (organisation, name, external_id, role, permissions) in rows {
        let organisation_id = organisation.to_string();
        if access.last().is_none_or(|last| last.organisation_id != organisation_id) {
            access.push(ClientAccess {
                organisation_id,
                organisation_display_name: name,
                organisation_external_id: external_id,
                ..Default::default()
            });
        }
        if let Some(last) = access.last_mut() {
            last.roles.push(role);
            last.permissions.extend(permissions.split_whitespace().map(str::to_owned));
        }
    }
    for at in &mut access {
        at.roles.sort();
        at.permissions.sort();
        at.permissions.dedup();
    }
    access
}

#[cfg(test)]
mod tests;
