//! The one statement behind `access_only`, for which every userinfo call and introspection waits.

use std::collections::{BTreeSet, HashMap};

use api::organisation::v1::Application;
use kernel::Time;
use sea_orm::{
    JoinType, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{Asterisk, Query, SelectStatement, TableRef},
};

use super::{Client, ClientQuery, Facts};
use crate::{
    applications::effective_access,
    entity::{
        application::{self, Column, Relation},
        organisation, role, sign_in_policy,
    },
};

/// Reads the facts for some requests. The applications have only the columns that decide about access.
pub(super) async fn read(
    connection: &db::Connection,
    queries: &[ClientQuery],
    now: Time,
) -> Result<Facts, DbErr> {
    static QUERY: db::CachedQuery = db::CachedQuery::new(select);
    let keys: BTreeSet<_> =
        queries.iter().map(|it| (it.user.unwrap_or(Uuid::max()), it.application)).collect();
    let mut access = Vec::new();
    let mut clients = HashMap::new();
    let mut demands = Vec::new();
    for row in QUERY.all(connection, keys, now).await? {
        if row.try_get::<Option<Uuid>>("", "access_subject_id")?.is_some() {
            access.push(row);
        } else if let Some(id) = row.try_get::<Option<Uuid>>("", "id")? {
            clients.insert(id, client(id, &row)?);
        } else {
            demands.push(row);
        }
    }
    let demands = sign_in_policy::of_rows(connection, demands, now).await?;
    Ok((effective_access::read_direct(&access)?, clients, demands))
}

/// Leaves out the fields that were not asked for, and may not have been read.
pub(crate) fn trim(application: Application) -> Application {
    let Application {
        id,
        client_id,
        public,
        open,
        scopes,
        organisation_needed,
        organisations_claim,
        attribute_keys,
        ..
    } = application;
    Application {
        id,
        client_id,
        public,
        open,
        scopes,
        organisation_needed,
        organisations_claim,
        attribute_keys,
        ..Default::default()
    }
}

fn select(_: &db::Connection, keys: TableRef, now: Time) -> SelectStatement {
    let ids = Query::select().column("column2").from(keys.clone()).take();
    let clients = application::Entity::find()
        .select_only()
        .columns([Column::Id, Column::ChosenClientId, Column::Scopes, Column::AttributeKeys])
        .columns([Column::IsPublic, Column::IsOpen, Column::IsOrganisationNeeded])
        .columns([Column::ClientSecretHash, Column::EarlierClientSecretHash])
        .columns([Column::EarlierClientSecretExpiresAt, Column::HasOrganisationsClaim])
        .columns([role::Column::Key, role::Column::GivenBelow])
        .column_as(Column::OrganisationId, "owner_id")
        .column_as(organisation::Column::ArchivedBy, "owner_archived_by")
        .join(JoinType::LeftJoin, Relation::DefaultRole.def())
        .join(JoinType::InnerJoin, Relation::Organisation.def())
        .filter(Column::Id.in_subquery(ids))
        .into_query();
    let demands = sign_in_policy::select_demands(keys.clone(), now);
    // These joins match nothing. So they append rows as `UNION ALL` would, but each part keeps its own columns.
    Query::select()
        .column(Asterisk)
        .from_subquery(effective_access::select_direct(keys, now), "access")
        .join_subquery(JoinType::FullOuterJoin, clients, "clients", Expr::cust("FALSE"))
        .join_subquery(JoinType::FullOuterJoin, demands, "demands", Expr::cust("FALSE"))
        .take()
}

fn client(id: Uuid, row: &QueryResult) -> Result<Client, DbErr> {
    let archived_by: Option<Uuid> = row.try_get("", "owner_archived_by")?;
    let application = application::Model {
        id,
        organisation_id: row.try_get("", "owner_id")?,
        chosen_client_id: row.try_get("", "chosen_client_id")?,
        scopes: row.try_get("", "scopes")?,
        attribute_keys: row.try_get("", "attribute_keys")?,
        is_public: row.try_get("", "is_public")?,
        is_open: row.try_get::<bool>("", "is_open")? && archived_by.is_none(),
        is_organisation_needed: row.try_get("", "is_organisation_needed")?,
        client_secret_hash: row.try_get("", "client_secret_hash")?,
        earlier_client_secret_hash: row.try_get("", "earlier_client_secret_hash")?,
        earlier_client_secret_expires_at: row.try_get("", "earlier_client_secret_expires_at")?,
        has_organisations_claim: row.try_get("", "has_organisations_claim")?,
        ..Default::default()
    };
    let key: Option<String> = row.try_get("", "key")?;
    let given_below: Option<bool> = row.try_get("", "given_below")?;
    let default_role = key.map(|key| role::Model { key, given_below, ..Default::default() });
    Ok(Client { application, default_role, ..Default::default() })
}
