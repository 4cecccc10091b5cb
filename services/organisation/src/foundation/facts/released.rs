//! Reads facts from the audit records of releases up to 0.4.0, which store none.
//!
//! Those releases also ran beside later ones, so no date separates their records from ours. The column `has_facts`
//! does. `audit_facts` has the remains of all pruned records, also of ours.

use std::collections::{BTreeMap, BTreeSet};

use kernel::{
    AuditAction, AuditAction::*, AuditDetail, AuditReason, DetailKind, Time, first_id, parse_id,
};
use sea_orm::{
    ExprTrait as _, Iterable as _, QueryOrder as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{Func, SelectStatement},
};

use super::{Kind, Scope};
use crate::entity::{
    audit_fact::{self, Column as Pruned, Kind as PrunedKind},
    audit_record::{Column, Entity, Model},
    fact,
};

/// The newest records about one access in which a question looks for a lost role.
const ACCESS_RECORDS: u64 = 1_000;
/// The old records that [`keep_before_pruning`] reads at once.
const BATCH: u64 = 200;

/// Selects the records and the pruned records that show a kind of fact, in the columns of [`fact::Model`].
pub(super) fn select(
    connection: &db::Connection,
    scope: Scope<'_>,
    kind: Kind<'_>,
) -> Vec<SelectStatement> {
    let Some((shows_it, pruned_kinds)) = evidence(kind) else { return Vec::new() };
    // Later releases mark their records as having facts, but 0.5.0 stores none of these kinds, and 0.6.0 no moves.
    let is_new_kind = matches!(kind, Kind::ShapedBy(_) | Kind::RoleLost(_) | Kind::MemberMoved);
    let lacks_fact = (!is_new_kind).then(|| Column::HasFacts.eq(false));
    let records = scope
        .rows::<Entity>(connection, Column::TargetId, Column::OrganisationId)
        .apply_if(lacks_fact, QueryFilter::filter)
        .filter(Column::Refusal.eq(""))
        .filter(shows_it)
        .select_only()
        .columns([Column::TargetId, Column::OrganisationId])
        .expr(Expr::value(kind.key()))
        .columns([Column::Id, Column::At]);
    let pruned = scope
        .rows::<audit_fact::Entity>(connection, Pruned::TargetId, Pruned::OrganisationId)
        .filter(Pruned::Kind.is_in(pruned_kinds))
        .select_only()
        .columns([Pruned::TargetId, Pruned::OrganisationId])
        .expr(Expr::value(kind.key()))
        .columns([Pruned::RecordId, Pruned::At]);
    vec![records.into_query(), pruned.into_query()]
}

/// Returns the condition that a record shows a kind of fact, and the kinds as which pruning keeps it.
fn evidence(kind: Kind<'_>) -> Option<(Expr, Vec<PrunedKind>)> {
    let did = |actions: &[AuditAction]| Column::Action.is_in(actions.iter().map(|it| it.as_str()));
    let is_about = |target: &str| Column::TargetKind.eq(target);
    Some(match kind {
        Kind::MemberSet => (did(&[MembersCreate, MembersUpdate]), vec![PrunedKind::MemberSet]),
        Kind::MemberExcluded => {
            (did(&[MembersRemove, MembersSuspend]), vec![PrunedKind::MemberEnded])
        }
        // It matters for 30 days after a sign-up, and records outlast that.
        Kind::MemberLeft => {
            let is_own = Column::ActorId.into_expr().eq(Column::TargetId.into_expr());
            (did(&[MembersRemove]).and(is_about("membership")).and(is_own), vec![])
        }
        // Many actions end a membership, so any record about one counts.
        Kind::MembershipEnded => (
            is_about("membership"),
            vec![PrunedKind::Member, PrunedKind::MemberSet, PrunedKind::MemberEnded],
        ),
        // The record of a change names the roles before it. A member who lacks one of those now has lost it.
        Kind::RoleLost(key) => {
            // With a space for each separator, the pattern matches only a whole key.
            let with_space = |text: Expr, separator: &str| {
                Expr::from(Func::cust("replace").args([text, separator.into(), " ".into()]))
            };
            let details = Func::lower(Column::Details.into_expr()).into();
            let words = with_space(with_space(details, "="), "\n");
            let names_it = format!("% before% {} %", key.to_ascii_lowercase());
            (is_about("membership").and(words.like(names_it)), vec![])
        }
        Kind::AccessWithdrawn(application) => {
            (did(&[ApplicationsWithdrawAccess]).and(is_about_access(application)), vec![])
        }
        // No single record shows it: see `last_reduction`.
        Kind::AccessReduced(_) | Kind::TimeLost => return None,
        Kind::MemberMoved => {
            let was_excluded = Expr::cust(
                "(EXISTS (SELECT 1 FROM audit_records AS earlier
                WHERE earlier.target_id = audit_records.target_id AND earlier.id < audit_records.id
                    AND earlier.organisation_id = audit_records.organisation_id AND earlier.refusal = ''
                    AND earlier.action IN ('members.suspend', 'members.remove')
                    AND earlier.details NOT LIKE '%member_moved%')
                OR EXISTS (SELECT 1 FROM audit_facts AS pruned
                WHERE pruned.target_id = audit_records.target_id AND pruned.kind = 'member_ended'
                    AND pruned.organisation_id = audit_records.organisation_id))",
            );
            (did(&[MembersRemove]).and(is_move()).and(was_excluded.not()), vec![])
        }
        Kind::InvitationRevoked | Kind::OrganisationMoved => return None,
        Kind::AppointingGained | Kind::AppointingLost => return None,
        Kind::AccessWebhook(_) | Kind::CredentialAdded | Kind::RequestOverruled => return None,
        Kind::ShapedBy(caller) => {
            let changes_default = did(&[ApplicationsUpdate, OrganisationsUpdate])
                .and(Column::Details.like("%settings=%default_role%"));
            let shapes = did(&[RolesCreate, RolesUpdate]).or(changes_default);
            (shapes.and(Column::ActorId.eq(caller)), vec![])
        }
        Kind::AccountStopped => (
            did(&[ServiceAccountsDelete, ServiceAccountsDisable]).and(is_about("service_account")),
            vec![PrunedKind::AccountStopped],
        ),
        Kind::AccountEnabled => (
            did(&[ServiceAccountsEnable]).and(is_about("service_account")),
            vec![PrunedKind::AccountEnabled],
        ),
        Kind::EmailChanged => (did(&[UsersChangeEmail]), vec![]),
        Kind::UserImported(source) => (
            did(&[UsersImport])
                .and(Column::Details.eq(AuditDetail::Source(source.to_owned()).to_string())),
            vec![PrunedKind::UserImported],
        ),
        // It matters only while an event is on its way.
        Kind::UserRepaired => (begins_with(&AuditDetail::Reason(AuditReason::FullSync)), vec![]),
        Kind::UserErased => (did(&[UsersErase]), vec![PrunedKind::UserErased]),
        Kind::ApplicationRemoved => (
            did(&[ApplicationsRemove]).and(is_about("application")),
            vec![PrunedKind::ClientRemoved],
        ),
        Kind::IdUsed => (Expr::value(true), PrunedKind::iter().collect()),
    })
}

/// Returns the time of a user's newest pruned record. A pruned change of their address was not later than that.
pub(super) async fn last_pruned_at(
    connection: &db::Connection,
    user: Uuid,
) -> Result<Option<Time>, DbErr> {
    let pruned = audit_fact::Entity::find()
        .filter(Pruned::TargetId.eq(user))
        .filter(Pruned::Kind.eq(PrunedKind::Used))
        .order_by_desc(Pruned::At);
    Ok(pruned.one(connection).await?.map(|it| it.at))
}

/// Returns true if a correction of an address has revoked or created an invitation at this time.
///
/// It finds only the corrections of earlier releases. Later ones are in the invitation's `correction_id`.
pub(crate) async fn was_corrected(
    connection: &db::Connection,
    invitation: Uuid,
    at: Time,
) -> Result<bool, DbErr> {
    let records = Entity::find()
        .filter(Column::TargetId.eq(invitation))
        .filter(Column::HasFacts.eq(false))
        .filter(Column::Action.eq(InvitationsCorrectEmail.as_str()))
        .filter(Column::At.eq(at));
    Ok(records.one(connection).await?.is_some())
}

/// Returns the identifier of the last record in which a grant has taken a role in an application from a member.
pub(super) async fn last_reduction(
    connection: &db::Connection,
    person: Uuid,
    organisation: Uuid,
    application: Uuid,
) -> Result<Option<Uuid>, DbErr> {
    let losses = latest_losses(connection, Access { person, organisation, application }).await?;
    let kind = Kind::AccessReduced(application).key();
    Ok(losses.iter().rfind(|it| it.kind == kind).map(|it| it.id))
}

async fn latest_losses(
    connection: &db::Connection,
    access: Access,
) -> Result<Vec<fact::Model>, DbErr> {
    let latest = Entity::find()
        .filter(Column::TargetId.eq(access.person))
        .filter(Column::OrganisationId.eq(access.organisation))
        .filter(is_about_access(access.application))
        .order_by_desc(Column::Id)
        .limit(ACCESS_RECORDS);
    Ok(access_losses(latest.all(connection).await?))
}

/// Stores the moves and the losses of access that pruning up to this time would hide. `audit_facts` has no kind for them.
///
/// It reads one batch of records. If more may follow, it returns the identifier and the time of its last one.
pub(crate) async fn keep_before_pruning(
    database: &db::Database,
    after: Uuid,
    until: Time,
) -> Result<Option<(Uuid, Time)>, DbErr> {
    let moves_out = Column::Action.eq(MembersRemove.as_str()).and(is_move());
    let old = Entity::find()
        .filter(Column::TargetKind.eq("application_access").or(moves_out))
        .filter(Column::Id.gt(after))
        .filter(Column::Id.lt(first_id(until)))
        .order_by_asc(Column::Id);
    let batch = old.limit(BATCH).all(database.read()).await?;
    let next = batch.get(BATCH as usize - 1).map(|last| (last.id, last.at));
    let accesses = BTreeSet::from_iter(batch.iter().filter_map(Access::of));
    let moves = batch.iter().filter(|record| record.target_kind == "membership");
    let moved = Vec::from_iter(moves.filter_map(|record| record.target_id));
    let mut losses = access_losses(batch);
    let moves = super::questions::about(database.read(), &moved, &[Kind::MemberMoved]);
    losses.extend(moves.all(database.read()).await?);
    // A later record shows a lost role only beside the records of this batch.
    for access in accesses {
        losses.extend(latest_losses(database.read(), access).await?);
    }
    losses.sort_by_key(|it| it.id);
    let newest = BTreeMap::from_iter(
        losses.into_iter().map(|it| ((it.subject_id, it.organisation_id, it.kind.clone()), it)),
    );
    // No membership is locked, so a statement with several rows could deadlock with a change.
    for upsert in newest.into_values().flat_map(|it| fact::upserts(vec![it])) {
        database.write().execute(&upsert).await?;
    }
    Ok(next)
}

fn is_move() -> Expr {
    Column::Details.contains(AuditDetail::Reason(AuditReason::MemberMoved).to_string())
}

/// The access that a record is about.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Access {
    person: Uuid,
    organisation: Uuid,
    application: Uuid,
}

impl Access {
    fn of(record: &Model) -> Option<Self> {
        let application = parse_id(DetailKind::Application.find(record.details.lines())?).ok()?;
        Some(Self { person: record.target_id?, organisation: record.organisation_id?, application })
    }
}

fn begins_with(detail: &AuditDetail) -> Expr {
    Column::Details.starts_with(detail.to_string())
}

fn is_about_access(application: Uuid) -> Expr {
    let names_it = begins_with(&AuditDetail::Application(application));
    Column::TargetKind.eq("application_access").and(names_it)
}

/// Returns the withdrawals and reductions among records about access, the oldest first.
///
/// A record names only the new roles, so it is compared with the earlier ones, whichever release wrote those.
fn access_losses(mut records: Vec<Model>) -> Vec<fact::Model> {
    records.sort_by_key(|it| it.id);
    let mut holdings = BTreeMap::<_, BTreeSet<_>>::new();
    let mut losses = Vec::new();
    for record in &records {
        let Some(access) = Access::of(record) else { continue };
        let Access { person: subject_id, organisation: organisation_id, application } = access;
        let roles = DetailKind::Roles.find(record.details.lines()).unwrap_or_default();
        let roles = BTreeSet::from_iter(roles.split_whitespace());
        let held = holdings.entry(access).or_default();
        let loss = match AuditAction::parse(&record.action) {
            Some(ApplicationsWithdrawAccess) => Kind::AccessWithdrawn(application),
            Some(ApplicationsGrantAccess) if !held.is_subset(&roles) => {
                Kind::AccessReduced(application)
            }
            // An acceptance or an approval only adds roles.
            _ => {
                held.extend(roles);
                continue;
            }
        };
        *held = roles;
        if !record.has_facts {
            let Model { id, at, .. } = *record;
            losses.push(fact::Model { subject_id, organisation_id, kind: loss.key(), id, at });
        }
    }
    losses
}
