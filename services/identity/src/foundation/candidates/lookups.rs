//! The queries that find the candidates.
//!
//! Each key has a `SELECT` of its own. For keys that are joined by `OR`, SQLite reads all users.

use std::collections::BTreeSet;

use db::{Connection, DbErr, by_keys};
use kernel::Uuid;
use sea_orm::{
    ConnectionTrait as _, ExprTrait as _, QueryFilter as _, QuerySelect as _, QueryTrait as _,
    Select, Value,
    sea_query::{Asterisk, Expr, Query, SelectStatement, UnionType},
};

use crate::{
    domain::identifiers::{is_globally_unique, spellings},
    entity::{
        directory_binding::hashes,
        scim_user::{
            self,
            Column::{BoundExternalId, DirectoryId, ExternalIdHash},
        },
        user::{self, Column},
    },
};

/// The most SCIM records that are read for one identifier or address. Two already mean a conflict.
const RECORDS: u64 = 10;

/// The values of a SCIM record by which the rows of accounts are found.
pub(crate) struct Keys {
    pub(super) addresses: Vec<String>,
    subjects: Vec<(Uuid, String)>,
    /// The hashes of an `externalId` that is globally unique.
    hashes: Vec<Vec<u8>>,
}

impl Keys {
    pub(crate) fn new(directory: Uuid, domains: &[String], record: &scim::User) -> Self {
        let external_id = record.external_id.as_deref();
        let subjects = external_id.into_iter().flat_map(spellings);
        let unique = external_id.filter(|external_id| is_globally_unique(external_id));
        Self {
            addresses: scim_user::addresses_at(record, domains).map(String::from).collect(),
            subjects: subjects.map(|subject| (directory, subject)).collect(),
            hashes: unique.into_iter().flat_map(hashes).collect(),
        }
    }

    /// Returns the accounts that have one of these keys, some perhaps twice.
    pub(crate) async fn holders(
        connection: &Connection,
        keys: &[Self],
    ) -> Result<Vec<user::Model>, DbErr> {
        let mut users = Vec::new();
        for query in Self::select_holders(connection, keys) {
            users.extend(query.all(connection).await?);
        }
        Ok(users)
    }

    pub(super) fn select_holders(
        connection: &Connection,
        keys: &[Self],
    ) -> [Select<user::Entity>; 3] {
        let addresses = Vec::from_iter(keys.iter().flat_map(|it| it.addresses.clone()));
        let subjects = Vec::from_iter(keys.iter().flat_map(|keys| keys.subjects.clone()));
        let hashes = Vec::from_iter(keys.iter().flat_map(|keys| keys.hashes.clone()));
        [
            by_keys(connection, &[Column::Email], addresses),
            by_keys(connection, &[Column::DirectoryId, Column::DirectorySubject], subjects),
            by_keys(connection, &[Column::LeaverExternalIdHash], hashes),
        ]
    }

    pub(crate) fn is_held_by(&self, user: &user::Model) -> bool {
        self.addresses.contains(&user.email)
            || self
                .subjects
                .iter()
                .any(|(directory, subject)| user.subject_at(*directory) == Some(subject))
            || user.leaver_external_id_hash.as_ref().is_some_and(|hash| self.hashes.contains(hash))
    }
}

/// Adds the accounts to a lookup whose record at a directory has this `externalId`, or is bound to it.
pub(super) fn add_owners_of(
    connection: &Connection,
    lookup: &mut SelectStatement,
    directory: Uuid,
    external_id: &str,
) {
    lookup
        .union(UnionType::All, owners(connection, directory, ExternalIdHash, hashes(external_id)));
    lookup.union(
        UnionType::All,
        owners(connection, directory, BoundExternalId, spellings(external_id)),
    );
}

/// Selects the IDs of the accounts that a directory has deactivated under this `externalId`.
pub(super) fn own_leavers(
    connection: &Connection,
    directory: Uuid,
    external_id: &str,
) -> SelectStatement {
    // An expression keeps the database from reading all of the directory's accounts by their index.
    let is_own = Expr::col(Column::ProvisionedBy).if_null(Uuid::nil()).eq(directory);
    let leavers = by_keys::<user::Entity, _>(
        connection,
        &[Column::LeaverExternalIdHash],
        hashes(external_id),
    );
    leavers.filter(is_own).select_only().column(Column::Id).into_query()
}

/// Selects the account IDs of a directory's records that have one of these values in a column.
pub(super) fn owners(
    connection: &Connection,
    directory: Uuid,
    column: scim_user::Column,
    values: Vec<impl Into<Value> + Ord>,
) -> SelectStatement {
    let keys = values.into_iter().map(|value| (value, directory));
    let records = by_keys::<scim_user::Entity, _>(connection, &[column, DirectoryId], keys);
    let ids = records.select_only().column(scim_user::Column::UserId).limit(RECORDS);
    // In a union, SQLite accepts a limit only in a subquery.
    Query::select().column(Asterisk).from_subquery(ids.into_query(), "owners").take()
}

pub(super) async fn read_ids(
    connection: &Connection,
    lookup: SelectStatement,
) -> Result<BTreeSet<Uuid>, DbErr> {
    connection.query_all(&lookup).await?.iter().map(|row| row.try_get_by_index(0)).collect()
}
