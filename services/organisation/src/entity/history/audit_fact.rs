use std::collections::BTreeMap;

use kernel::{AuditAction, AuditDetail, AuditReason};
use sea_orm::{ExprTrait as _, IntoActiveModel as _, entity::prelude::*, sea_query::OnConflict};

use crate::entity::{audit_record, organisation::PLATFORM};

/// A fact from pruned audit records that a rule still needs, with the newest record that showed it.
///
/// A reader fails on an unknown kind. New kinds belong in [`crate::foundation::facts`].
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "audit_facts")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub target_id: Uuid,
    #[sea_orm(primary_key, auto_increment = false)]
    pub organisation_id: Uuid,
    #[sea_orm(primary_key, auto_increment = false)]
    pub kind: Kind,
    pub record_id: Uuid,
    pub at: DateTimeUtc,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, EnumIter, DeriveActiveEnum)]
#[sea_orm(rs_type = "String", db_type = "String(StringLen::N(16))", rename_all = "snake_case")]
pub(crate) enum Kind {
    /// The application was removed. The deletion of its root must still find its sign-ins.
    ClientRemoved,
    /// The target was added to the organisation, or changed there.
    MemberSet,
    /// The target was suspended or removed there.
    MemberEnded,
    /// Anything else happened to the target's membership.
    Member,
    /// The service account was disabled or deleted.
    AccountStopped,
    AccountEnabled,
    UserImported,
    UserErased,
    /// Tokens or webhooks may have named the identifier, so it cannot become a client ID.
    Used,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

impl Kind {
    fn of(record: &audit_record::Model) -> Option<Self> {
        use AuditAction::*;
        let moved = AuditDetail::Reason(AuditReason::MemberMoved).to_string();
        let is_move = record.details.lines().any(|line| line == moved);
        Some(match (record.target_kind.as_str(), AuditAction::parse(&record.action)) {
            ("application", Some(ApplicationsRemove)) => Self::ClientRemoved,
            ("membership", Some(MembersCreate | MembersUpdate)) => Self::MemberSet,
            // The stored facts say what a move means. As a newer removal, it would count as a loss.
            ("membership", Some(MembersRemove)) if record.has_facts && is_move => Self::Member,
            ("membership" | "former_member", Some(MembersRemove | MembersSuspend)) => {
                Self::MemberEnded
            }
            ("membership", _) => Self::Member,
            ("service_account", Some(ServiceAccountsDelete | ServiceAccountsDisable)) => {
                Self::AccountStopped
            }
            ("service_account", Some(ServiceAccountsEnable)) => Self::AccountEnabled,
            ("user", Some(UsersImport)) => Self::UserImported,
            ("user", Some(UsersErase)) if record.refusal.is_empty() => Self::UserErased,
            ("application" | "directory" | "organisation" | "service_account" | "user", _) => {
                Self::Used
            }
            _ => return None,
        })
    }
}

/// Stores the facts of records that are being pruned.
pub(crate) async fn keep(
    tx: &db::Connection,
    records: &[audit_record::Model],
) -> Result<(), DbErr> {
    let mut records = Vec::from_iter(records);
    records.sort_by_key(|it| (it.at, it.id));
    let mut newest = BTreeMap::new();
    for record in records {
        let Some((target_id, kind)) = record.target_id.zip(Kind::of(record)) else { continue };
        let organisation_id = record.organisation_id.unwrap_or(PLATFORM);
        let fact = Model { target_id, organisation_id, kind, record_id: record.id, at: record.at };
        newest.insert((target_id, organisation_id, kind), fact.into_active_model());
    }
    if newest.is_empty() {
        return Ok(());
    }
    let if_newer = OnConflict::columns([Column::TargetId, Column::OrganisationId, Column::Kind])
        .update_columns([Column::RecordId, Column::At])
        .action_and_where(Expr::col((Entity, Column::At)).lte(Expr::col(("excluded", Column::At))))
        .to_owned();
    let insert = Entity::insert_many(newest.into_values()).on_conflict(if_newer);
    insert.exec_without_returning(tx).await.map(drop)
}
