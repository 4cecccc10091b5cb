pub(super) mod facts;

use std::slice;

use api::organisation::v1::{
    BatchGetClientsRequest, BatchGetClientsResponse, ClientAccess, GetClientRequest,
    GetClientResponse,
};
use kernel::{Fields, SearchTerm, Time, parse_client_id, parse_id, search_terms};
use sea_orm::{
    ExprTrait as _, QueryOrder as _, QuerySelect as _, entity::prelude::*, sea_query::Expr,
};
use service::batch;

use self::facts::Facts;
use super::{
    SCOPE,
    effective_access::{self, DirectAccess},
    named_attributes,
    roles_claim::flat_roles,
};
use crate::{
    Organisations,
    entity::{
        application, application_access, applies_below,
        former_subject::FormerSubjects,
        organisation::{self, Column as Organisation},
        role,
        sign_in_policy::Demands,
    },
    error::Error,
    foundation::call::Call,
};

/// Maximum number of a user's organisations that an application receives at sign-in.
const MAX_ORGANISATIONS: usize = 1000;

/// Returns an application's OpenID Connect settings and, if the request names a person, their access to it.
///
/// Needs the scope `clients.read`.
///
/// Every token request waits for this call, so it usually makes only one query. It needs two more if the person
/// inherits access from a parent organisation. It needs one more for attributes, and one more for a *former subject*:
/// the `sub` that an imported person had at their previous provider.
pub(crate) async fn get_client(
    service: &Organisations,
    call: &Call,
    request: GetClientRequest,
) -> Result<GetClientResponse, Error> {
    call.require_scope(SCOPE).map_err(Error::ScopeMissing)?;
    let query = parse(request)?;
    let database = service.database.read();
    let now = service.clock.now();
    let Facts { access, mut clients, demands: mut policies_by_user } =
        facts::read(database, slice::from_ref(&query), now).await?;
    let client = clients.remove(&query.application).ok_or_else(unknown_client)?;
    let mut answer = client.describe(&query, now);
    let Some(user) = query.user else { return Ok(answer) };

    let mut policies = policies_by_user.remove(&user).unwrap_or_default();
    let access = match access.and_then(|direct| query.direct_access_if_complete(user, &direct)) {
        Some(access) => access,
        None => {
            let application = &client.application;
            let organisations = select_organisations(database, application, user, &query, now);
            let access =
                effective_access::access_at(database, application, user, organisations, now)
                    .await?;
            policies.add_inherited(database, &access).await?;
            access
        }
    };
    client.add_person(&mut answer, access, &policies, query.only_at);
    let subjects = FormerSubjects::read(database, client.former_subject_keys(user).into()).await?;
    client.add_subjects(&mut answer, user, &subjects);
    named_attributes::fill(database, attribute_entries(&query, &mut answer), now).await?;
    Ok(answer)
}

/// Selects the organisations at which the person's access must be loaded. The application's own organisation is
/// selected even if the request names another, because the `roles` claim is computed from the access there.
fn select_organisations(
    connection: &db::Connection,
    application: &application::Model,
    user: Uuid,
    query: &ClientQuery,
    now: Time,
) -> Select<organisation::Entity> {
    let own = application.organisation_id;
    if let Some(id) = query.only_at {
        return organisation::Entity::find().filter(Organisation::Id.is_in([id, own]));
    }
    let is_of_user = application_access::is_of(user, application.id);
    let mut organisations = applies_below::organisations(connection, is_of_user.clone(), now)
        .order_by_desc(Organisation::Id.eq(own));
    for term in &query.terms {
        let matches = Organisation::Id.in_subquery(organisation::WORDS.owners_with(term));
        // `IS TRUE` keeps PostgreSQL from turning the subquery into a join, so it runs the search once and hashes the
        // result. A join could be planned as a nested loop, which is slow with thousands of organisations.
        organisations = organisations.filter(matches.is(Expr::Constant(true.into())));
    }
    effective_access::direct_first(organisations, is_of_user, now)
        .limit(MAX_ORGANISATIONS as u64 + 1)
}

/// Answers many `GetClient` requests, usually with one query. Needs the scope `clients.read`.
pub(crate) async fn get_clients(
    service: &Organisations,
    call: &Call,
    request: BatchGetClientsRequest,
) -> Result<BatchGetClientsResponse, Error> {
    let BatchGetClientsRequest { requests } = request;
    batch::require_at_most(&requests, batch::MAX_REQUESTS)?;
    call.require_scope(SCOPE).map_err(Error::ScopeMissing)?;
    let (indices, queries) = batch::parse(requests, parse);
    let answers = answer_all(service.database.read(), &queries, service.clock.now()).await?;
    let responses =
        indices.into_iter().zip(answers).filter_map(|(index, answer)| Some((index, answer?)));
    Ok(BatchGetClientsResponse { responses: responses.collect() })
}

/// Answers the queries in their order. The identity service repeats each unanswered one as a single `GetClient` call.
///
/// The answer is `None` if the client is unknown, if the query is a search, or if the person inherits access.
///
/// The whole list is empty if the response could be too large. That happens if the people have too many roles, or too
/// many access entries with attributes.
async fn answer_all(
    database: &db::Connection,
    queries: &[ClientQuery],
    now: Time,
) -> Result<Vec<Option<GetClientResponse>>, DbErr> {
    let Facts { access, clients, demands: policies_by_user } =
        facts::read(database, queries, now).await?;
    let Some(access) = access else { return Ok(Vec::new()) };
    let keys = queries.iter().filter_map(|query| {
        Some(clients.get(&query.application)?.former_subject_keys(query.user?))
    });
    let keys = Vec::from_iter(keys.flatten());
    let subjects = FormerSubjects::read(database, keys).await?;
    let respond = |query: &ClientQuery| {
        let client = clients.get(&query.application)?;
        let mut answer = client.describe(query, now);
        if let Some(user) = query.user {
            let access = query.direct_access_if_complete(user, &access)?;
            let no_policies = Demands::default();
            let policies = policies_by_user.get(&user).unwrap_or(&no_policies);
            client.add_person(&mut answer, access, policies, query.only_at);
            client.add_subjects(&mut answer, user, &subjects);
        }
        Some(answer)
    };
    let mut answers = Vec::from_iter(queries.iter().map(respond));
    let mut entries = Vec::new();
    for (query, answer) in queries.iter().zip(&mut answers) {
        if let Some(answer) = answer {
            entries.extend(attribute_entries(query, answer));
        }
    }
    if entries.len() > MAX_ORGANISATIONS {
        return Ok(Vec::new());
    }
    named_attributes::fill(database, entries, now).await?;
    Ok(answers)
}

/// Returns the access entries of an answer to which attributes must be added.
fn attribute_entries<'a>(
    query: &ClientQuery,
    answer: &'a mut GetClientResponse,
) -> Vec<named_attributes::Entry<'a>> {
    let (Some(user), Some(application)) = (query.user, &answer.application) else {
        return Vec::new();
    };
    named_attributes::entries(user, &application.attribute_keys, &mut answer.access)
}

/// Returns the error for an unknown client. It is not audited, because anybody can put any client id in a sign-in URL.
fn unknown_client() -> Error {
    Error::Unaudited(Box::new(Error::ApplicationNotFound.into()))
}

struct ClientQuery {
    application: Uuid,
    secret: String,
    user: Option<Uuid>,
    /// If set, only the person's access at this organisation is returned.
    only_at: Option<Uuid>,
    access_only: bool,
    /// Search terms. If there are any, only the access at matching organisations is returned.
    terms: Vec<SearchTerm>,
}

impl ClientQuery {
    /// Returns the access that was granted to a person directly, if that is the whole answer.
    ///
    /// Returns `None` if more queries are needed: the person also inherits access, or the request is a search.
    fn direct_access_if_complete(
        &self,
        user: Uuid,
        direct: &DirectAccess,
    ) -> Option<Vec<ClientAccess>> {
        let pair = (user, self.application);
        let is_complete = !direct.incomplete.contains(&pair) && self.terms.is_empty();
        is_complete.then(|| direct.by_pair.get(&pair).cloned().unwrap_or_default())
    }
}

fn parse(request: GetClientRequest) -> Result<ClientQuery, Error> {
    let GetClientRequest { client_id, client_secret, user_id, organisation_id, access_only, query } =
        request;
    let mut fields = Fields::default();
    let Some(user) = fields.read_optional("user_id", &user_id, parse_id) else {
        return Err(Error::Invalid(fields));
    };
    // `client_id` and `organisation_id` come from the sign-in URL, so a malformed id is treated as an unknown id.
    let application = parse_client_id(&client_id).map_err(|_| unknown_client())?;
    let only_at = Some(organisation_id).filter(|id| !id.is_empty());
    let id_of_no_organisation = Uuid::max();
    let only_at = only_at.map(|id| parse_id(&id).unwrap_or(id_of_no_organisation));
    let terms = search_terms(&query);
    Ok(ClientQuery { application, secret: client_secret, user, only_at, access_only, terms })
}

/// An application with its default role and its root.
#[derive(Default)]
struct Client {
    application: application::Model,
    /// Only the fields `key` and `given_below` are loaded.
    default_role: Option<role::Model>,
    root_id: String,
    /// An application can get its JWT access tokens for a second application, its API (`api_application_id`). This is
    /// that API's `subject_source`: the name of the import whose former subjects it uses as `sub`. May be empty.
    api_source: String,
    /// The client id that was chosen for that API (`chosen_client_id`). May be empty.
    api_client_id: String,
}

impl Client {
    /// Returns the part of the answer that does not depend on a person.
    fn describe(&self, query: &ClientQuery, now: Time) -> GetClientResponse {
        let default_role = self.default_role.as_ref().map(|role| role.key.clone());
        let whole = self.application.clone().into_proto(default_role.unwrap_or_default(), now);
        GetClientResponse {
            authenticated: self.application.accepts_client_secret(&query.secret, now),
            application: Some(if query.access_only { facts::trim(whole) } else { whole }),
            root_id: self.root_id.clone(),
            api_client_id: self.api_client_id.clone(),
            ..Default::default()
        }
    }

    /// Returns the keys for looking up a person's former subjects: one for the application, and one for its API.
    fn former_subject_keys(&self, user: Uuid) -> [(Uuid, &str); 2] {
        [(user, &self.application.subject_source), (user, &self.api_source)]
    }

    /// Adds a person's former subjects. A person without access needs them too, to sign in to an open application.
    fn add_subjects(&self, answer: &mut GetClientResponse, user: Uuid, subjects: &FormerSubjects) {
        let source = &self.application.subject_source;
        answer.former_subject = subjects.get(user, source).unwrap_or_default();
        answer.api_former_subject = subjects.get(user, &self.api_source).unwrap_or_default();
    }

    /// Adds a person's access, roles and sign-in policy to the answer.
    ///
    /// `access` must include the person's access at the application's own organisation, if they have any. That holds
    /// even if `only_at` names another organisation, because the application-wide roles are computed from that entry.
    fn add_person(
        &self,
        answer: &mut GetClientResponse,
        mut access: Vec<ClientAccess>,
        policies: &Demands,
        only_at: Option<Uuid>,
    ) {
        let application = &self.application;
        // Compute the application-wide roles before filtering by `only_at`. Anybody can set `only_at` in the sign-in
        // URL, so it must not change those roles.
        let flat_roles = flat_roles(application, &access, self.default_role.as_ref());
        if let Some(id) = only_at.map(|id| id.to_string()) {
            access.retain(|it| it.organisation_id == id);
        }
        effective_access::add_factors(&mut access, policies);
        let policy = policies.policy_for(application, &access, only_at.is_some());
        answer.sign_in_policy = Some(policy.into());
        if application.is_organisation_needed && !access.is_empty() {
            answer.application_wide_roles.clone_from(&flat_roles);
        }
        answer.roles = match (access.first(), only_at) {
            (None, _) => Vec::new(),
            (Some(chosen), Some(_)) if application.is_organisation_needed => chosen.roles.clone(),
            _ => flat_roles,
        };
        answer.has_more_access = access.len() > MAX_ORGANISATIONS;
        let own = application.organisation_id.to_string();
        if answer.has_more_access
            && let Some(last) = access.iter().rposition(|it| it.organisation_id != own)
        {
            access.remove(last);
        }
        answer.access = access;
    }
}

#[cfg(test)]
mod tests;
