use api::organisation::v1::{ClientAccess, GetClientRequest, GetClientResponse};
use kernel::{Fields, parse_id};
use sea_orm::{QueryOrder as _, QuerySelect as _, QueryTrait as _, entity::prelude::*};

use super::{
    SCOPE,
    effective_access::{self, flat_roles},
};
use crate::{
    Organisations,
    call::Call,
    domain::sign_in_policy::SignInPolicy,
    entity::{
        application,
        organisation::{self, Column as Organisation, PLATFORM},
        role,
        sign_in_policy::{self, Demands},
    },
    error::Error,
};

/// Organisations of one user that an application receives at sign-in.
const MAX_ORGANISATIONS: usize = 1000;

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
    let root_id = owner.as_ref().map(|owner| owner.root_id.to_string()).unwrap_or_default();
    // Nobody signs in to an application whose organisation is archived.
    found.is_open &= owner.is_some_and(|owner| owner.archived_by.is_none());
    let mut access = Vec::new();
    let mut roles = Vec::new();
    let mut policy = None;
    if let Some(user) = user {
        let first = effective_access::organisations(&found, user, now)
            .apply_if(only_at, |rows, id| rows.filter(Organisation::Id.eq(id)))
            // The claim `roles` needs the application's own organisation, however many there are.
            .order_by_desc(Organisation::Id.eq(found.organisation_id))
            .order_by_asc(Organisation::SearchName)
            .order_by_asc(Organisation::Id)
            .limit(MAX_ORGANISATIONS as u64 + 1);
        access = effective_access::access_at(database, &found, user, first).await?;
        let demands = sign_in_policy::of_person(database, user, now).await?;
        effective_access::add_factors(&mut access, &demands);
        policy = Some(policy_for(&demands, &found, &access, only_at.is_some()).into());
        roles = match (access.first(), only_at) {
            (None, _) => Vec::new(),
            (Some(chosen), Some(_)) if found.is_organisation_needed => chosen.roles.clone(),
            (_, None) => flat_roles(&found, &access, default.as_ref()),
            // Anybody can name an organisation in a request, so that must not change the roles.
            (_, Some(_)) => {
                let own = effective_access::own_access(database, &found, user, now).await?;
                flat_roles(&found, &own, default.as_ref())
            }
        };
    }
    let has_more_access = access.len() > MAX_ORGANISATIONS;
    let own = found.organisation_id.to_string();
    if has_more_access && let Some(last) = access.iter().rposition(|it| it.organisation_id != own) {
        access.remove(last);
    }
    let default = default.map(|role| role.key).unwrap_or_default();
    Ok(GetClientResponse {
        authenticated: found.accepts_client_secret(&client_secret, now),
        application: Some(found.into_proto(default, now)),
        access,
        roles,
        sign_in_policy: policy,
        has_more_access,
        root_id,
    })
}

/// Returns the policy for a sign-in to an application.
///
/// An organisation's policy also counts if the application is its own, or if the person cannot sign in on behalf of a
/// looser one.
fn policy_for(
    demands: &Demands,
    application: &application::Model,
    access: &[ClientAccess],
    is_chosen: bool,
) -> SignInPolicy {
    let policy = demands.policy().strictest(demands.policy_at(application.organisation_id));
    if application.is_open && !application.is_organisation_needed && !is_chosen {
        return policy;
    }
    let organisations = access.iter().filter_map(|it| parse_id(&it.organisation_id).ok());
    let loosest = organisations.map(|id| demands.policy_at(id)).reduce(SignInPolicy::loosest);
    policy.strictest(loosest.unwrap_or_default())
}

#[cfg(test)]
mod tests;
