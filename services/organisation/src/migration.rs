//! The tables, and their initial rows.

pub(crate) mod from_format_0;
mod keep_days;

use db::{
    Database, DbErr,
    migration::{Format0, Step, Tables},
};
use kernel::{Time, sort_key};
use sea_orm::{EntityTrait, IntoActiveModel, sea_query::OnConflict};

use crate::{
    domain::role::BuiltIn,
    entity::{
        ancestor, audit_chain,
        organisation::{self, PLATFORM},
        role,
    },
};

/// The tables, in all their formats.
pub const TABLES: Tables = Tables {
    steps: &[
        Step::new(2, include_str!("migration/format_2.sql")),
        Step {
            postgres: include_str!("migration/format_3_postgres.sql"),
            sqlite: include_str!("migration/format_3_sqlite.sql"),
            ..Step::new(3, include_str!("migration/format_3.sql"))
        },
        Step {
            postgres: include_str!("migration/format_4_postgres.sql"),
            ..Step::new(4, include_str!("migration/format_4.sql"))
        },
        Step {
            postgres: include_str!("migration/format_5_postgres.sql"),
            sqlite: include_str!("migration/format_5_sqlite.sql"),
            ..Step::new(5, include_str!("migration/format_5.sql"))
        },
        Step::new(6, include_str!("migration/format_6.sql")),
        Step {
            postgres: include_str!("migration/format_7_postgres.sql"),
            sqlite: include_str!("migration/format_7_sqlite.sql"),
            ..Step::new(7, include_str!("migration/format_7.sql"))
        },
    ],
    conversions: &[(7, keep_days::convert)],
    format_0: Some(Format0 { migrations: 20, fill: from_format_0::fill }),
    ..Tables::new("organisation", include_str!("migration/tables.sql"))
};

/// The name of the platform until somebody changes it.
const NAME: &str = "Usher";

/// Inserts the platform, the built-in roles and the head of the audit log's chain, unless they exist.
pub(crate) async fn insert_initial_rows(database: &Database, now: Time) -> Result<(), DbErr> {
    let platform = organisation::Model {
        id: PLATFORM,
        parent_id: None,
        depth: 0,
        root_id: PLATFORM,
        display_name: NAME.to_owned(),
        search_name: sort_key(NAME).into_bytes(),
        version: 1,
        created_at: now,
        updated_at: now,
        ..Default::default()
    };
    let itself = ancestor::Model { organisation_id: PLATFORM, ancestor_id: PLATFORM, distance: 0 };
    let roles = BuiltIn::ALL.map(|built_in| role::Model {
        id: built_in.id(),
        owner_id: role::owner_of(built_in),
        is_application_role: false,
        key: built_in.key().to_owned(),
        folded_key: built_in.key().to_owned(),
        display_name: built_in.key().to_owned(),
        // The permissions of built-in roles are in the code, so that a new version can change them.
        permissions: 0,
        application_permissions: String::new(),
        invitable: built_in.role().invitable,
        given_below: None,
        applies_below: false,
        version: 1,
        created_at: now,
        updated_at: now,
    });
    let beginning = audit_chain::Model { id: 1, sequence: 0, hash: vec![0; 32] };
    let tx = database.begin().await?;
    insert::<organisation::Entity, _>(&tx, [platform]).await?;
    insert::<ancestor::Entity, _>(&tx, [itself]).await?;
    insert::<role::Entity, _>(&tx, roles).await?;
    insert::<audit_chain::Entity, _>(&tx, [beginning]).await?;
    tx.commit().await
}

async fn insert<E, const N: usize>(tx: &db::Transaction, rows: [E::Model; N]) -> Result<(), DbErr>
where
    E: EntityTrait,
    E::Model: IntoActiveModel<E::ActiveModel>,
{
    let exists = OnConflict::new().do_nothing().to_owned();
    let rows = rows.map(IntoActiveModel::into_active_model);
    E::insert_many(rows).on_conflict(exists).exec_without_returning(&**tx).await.map(|_| ())
}
