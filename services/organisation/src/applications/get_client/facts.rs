//! The one statement that reads clients, access and sign-in policies. Every use of a code or token waits for it.

use std::collections::{BTreeSet, HashMap};

use api::organisation::v1::Application;
use kernel::Time;
use sea_orm::{
    ExprTrait as _, FromQueryResult as _, Iterable as _, JoinType, QuerySelect as _,
    QueryTrait as _,
    entity::prelude::*,
    sea_query::{Asterisk, Query, SelectStatement, TableRef},
};

use super::{Client, ClientQuery};
use crate::{
    applications::effective_access::{self, DirectAccess},
    entity::{
        application::{self, Column, Relation},
        organisation, role,
        sign_in_policy::{self, Demands},
    },
};

/// The prefix that keeps the application's columns apart from the others.
const PREFIX: &str = "client_";

/// The columns that decide about access. Requests with `access_only` read no others.
const ACCESS_COLUMNS: [Column; 16] = [
    Column::Id,
    Column::OrganisationId,
    Column::ChosenClientId,
    Column::Scopes,
    Column::AttributeKeys,
    Column::Apis,
    Column::HasAccessFromApi,
    Column::HasDeviceGrant,
    Column::ForOrganisationsBelow,
    Column::IsPublic,
    Column::IsOpen,
    Column::IsOrganisationNeeded,
    Column::ClientSecretHash,
    Column::EarlierClientSecretHash,
    Column::EarlierClientSecretExpiresAt,
    Column::HasOrganisationsClaim,
];

pub(super) struct Facts {
    /// `None` if the people have too many roles.
    pub access: Option<DirectAccess>,
    pub clients: HashMap<Uuid, Client>,
    /// The demands on each person.
    pub demands: HashMap<Uuid, Demands>,
}

/// Reads the facts for some requests.
pub(super) async fn read(
    connection: &db::Connection,
    queries: &[ClientQuery],
    now: Time,
) -> Result<Facts, DbErr> {
    static ACCESS_ONLY: db::CachedQuery =
        db::CachedQuery::new(|_, keys, now| select(select_clients(ACCESS_COLUMNS), keys, now));
    static WHOLE: db::CachedQuery =
        db::CachedQuery::new(|_, keys, now| select(select_whole_clients(), keys, now));
    let is_access_only = queries.iter().all(|it| it.access_only);
    let statement = if is_access_only { &ACCESS_ONLY } else { &WHOLE };
    let keys: BTreeSet<_> =
        queries.iter().map(|it| (it.user.unwrap_or(Uuid::max()), it.application)).collect();
    let mut access = Vec::new();
    let mut clients = HashMap::new();
    let mut demands = Vec::new();
    for row in statement.all(connection, keys, now).await? {
        if row.try_get::<Option<Uuid>>("", "access_subject_id")?.is_some() {
            access.push(row);
        } else if let Some(id) = row.try_get::<Option<Uuid>>("", "client_id")? {
            clients.insert(id, client(&row, is_access_only)?);
        } else {
            demands.push(row);
        }
    }
    let demands = sign_in_policy::of_rows(connection, demands, now).await?;
    Ok(Facts { access: effective_access::read_direct(&access)?, clients, demands })
}

/// Leaves out the fields that were not asked for, and may not have been read.
pub(crate) fn trim(application: Application) -> Application {
    Application {
        id: application.id,
        organisation_id: application.organisation_id,
        client_id: application.client_id,
        public: application.public,
        open: application.open,
        scopes: application.scopes,
        organisation_needed: application.organisation_needed,
        organisations_claim: application.organisations_claim,
        attribute_keys: application.attribute_keys,
        apis: application.apis,
        access_from_api: application.access_from_api,
        device_grant: application.device_grant,
        for_organisations_below: application.for_organisations_below,
        ..Default::default()
    }
}

fn select_clients(columns: impl IntoIterator<Item = Column>) -> Select<application::Entity> {
    let mut clients = application::Entity::find().select_only();
    for column in columns {
        clients = clients.column_as(column, format!("{PREFIX}{}", column.as_str()));
    }
    clients
        .columns([role::Column::Key, role::Column::GivenBelow])
        .column_as(organisation::gives_access(), "owner_gives_access")
        .join(JoinType::LeftJoin, Relation::DefaultRole.def())
        .join(JoinType::InnerJoin, Relation::Organisation.def())
}

fn select_whole_clients() -> Select<application::Entity> {
    let of_api = |column: Column| {
        Query::select()
            .column(("api", column))
            .from_as(application::Entity, "api")
            .and_where(Expr::col(("api", Column::Id)).eq(Column::ApiApplicationId.into_expr()))
            .take()
    };
    select_clients(Column::iter())
        .column_as(organisation::Column::RootId, "owner_root_id")
        .column_as(Expr::from(of_api(Column::SubjectSource)), "api_source")
        .column_as(Expr::from(of_api(Column::ChosenClientId)), "api_client_id")
}

fn select(clients: Select<application::Entity>, keys: TableRef, now: Time) -> SelectStatement {
    let ids = Query::select().column("column2").from(keys.clone()).take();
    let clients = clients.filter(Column::Id.in_subquery(ids)).into_query();
    let demands = sign_in_policy::select_demands(keys.clone(), now);
    // These joins match nothing. So they append rows as `UNION ALL` would, but each part keeps its own columns.
    Query::select()
        .column(Asterisk)
        .from_subquery(effective_access::select_direct(keys, now), "access")
        .join_subquery(JoinType::FullOuterJoin, clients, "clients", Expr::cust("FALSE"))
        .join_subquery(JoinType::FullOuterJoin, demands, "demands", Expr::cust("FALSE"))
        .take()
}

fn client(row: &QueryResult, is_access_only: bool) -> Result<Client, DbErr> {
    let mut client = if is_access_only { access_only_client(row)? } else { whole_client(row)? };
    // Nobody signs in to an application whose organisation is archived or suspended, or signs up for it.
    if !row.try_get::<bool>("", "owner_gives_access")? {
        client.application.is_open = false;
        client.application.has_registration = false;
        client.application.has_directory_registration = false;
    }
    let key: Option<String> = row.try_get("", "key")?;
    let given_below: Option<bool> = row.try_get("", "given_below")?;
    client.default_role = key.map(|key| role::Model { key, given_below, ..Default::default() });
    Ok(client)
}

fn whole_client(row: &QueryResult) -> Result<Client, DbErr> {
    Ok(Client {
        application: application::Model::from_query_result(row, PREFIX)?,
        default_role: None,
        root_id: row.try_get::<Uuid>("", "owner_root_id")?.to_string(),
        api_source: row.try_get::<Option<String>>("", "api_source")?.unwrap_or_default(),
        api_client_id: row.try_get::<Option<String>>("", "api_client_id")?.unwrap_or_default(),
    })
}

fn access_only_client(row: &QueryResult) -> Result<Client, DbErr> {
    let application = application::Model {
        id: row.try_get(PREFIX, "id")?,
        organisation_id: row.try_get(PREFIX, "organisation_id")?,
        chosen_client_id: row.try_get(PREFIX, "chosen_client_id")?,
        scopes: row.try_get(PREFIX, "scopes")?,
        attribute_keys: row.try_get(PREFIX, "attribute_keys")?,
        apis: row.try_get(PREFIX, "apis")?,
        has_access_from_api: row.try_get(PREFIX, "has_access_from_api")?,
        has_device_grant: row.try_get(PREFIX, "has_device_grant")?,
        for_organisations_below: row.try_get(PREFIX, "for_organisations_below")?,
        is_public: row.try_get(PREFIX, "is_public")?,
        is_open: row.try_get(PREFIX, "is_open")?,
        is_organisation_needed: row.try_get(PREFIX, "is_organisation_needed")?,
        client_secret_hash: row.try_get(PREFIX, "client_secret_hash")?,
        earlier_client_secret_hash: row.try_get(PREFIX, "earlier_client_secret_hash")?,
        earlier_client_secret_expires_at: row
            .try_get(PREFIX, "earlier_client_secret_expires_at")?,
        has_organisations_claim: row.try_get(PREFIX, "has_organisations_claim")?,
        ..Default::default()
    };
    Ok(Client { application, ..Default::default() })
}
