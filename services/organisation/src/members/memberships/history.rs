//! A view of the audit log: when memberships were suspended or ended, and when an MFA reset was requested. It decides
//! nothing, and retention empties it.

use api::organisation::v1::{Membership, MembershipState};
use kernel::{
    AuditAction::{MembersEnd, MembersRemove, MembersRequestFactorReset, MembersSuspend},
    AuditReason, Duration, Time,
};
use sea_orm::{Condition, QueryOrder as _, QuerySelect as _, QueryTrait as _, entity::prelude::*};

use crate::entity::{
    audit_record::{self, Column as Record},
    membership::{self, Column},
    organisation,
};

/// Ended memberships that are listed for one person.
const MAX_ENDED_MEMBERSHIPS: u64 = 20;

/// Time for which a member's page shows that their MFA reset was requested.
const RESET_REQUEST_SHOWN_FOR: Duration = Duration::days(14);

/// The column with the organisation of an ended membership.
pub(crate) const ORGANISATION: Record = Record::OrganisationId;

/// The end of a membership.
pub(crate) struct Ending {
    pub membership: Membership,
    /// True if the member was moved to another organisation.
    pub is_move: bool,
}

/// Returns the last end at each organisation that a subject no longer belongs to. Only the audit log remembers it.
///
/// `scope` is a condition on [`ORGANISATION`], and applies before the limit.
pub(crate) async fn ended(
    connection: &db::Connection,
    subject: Uuid,
    scope: Condition,
) -> Result<Vec<Ending>, DbErr> {
    let current = membership::Entity::find()
        .select_only()
        .column(Column::OrganisationId)
        .filter(Column::SubjectId.eq(subject));
    let records = audit_record::Entity::find()
        .filter(Record::TargetId.eq(subject))
        .filter(scope)
        .filter(Record::Action.is_in([MembersRemove.as_str(), MembersEnd.as_str()]))
        .filter(Record::Refusal.eq(""))
        .filter(Record::OrganisationId.not_in_subquery(current.into_query()))
        .order_by_desc(Record::Id)
        .limit(MAX_ENDED_MEMBERSHIPS)
        .all(connection)
        .await?;
    let organisations: Vec<_> = records.iter().filter_map(|it| it.organisation_id).collect();
    let mut names = organisation::names(connection, &organisations).await?;
    let to_ending = |record: audit_record::Model| {
        let organisation = record.organisation_id?;
        let membership = Membership {
            organisation_id: organisation.to_string(),
            // Taking the name leaves out the earlier ends at the same organisation.
            organisation_display_name: names.remove(&organisation)?,
            user_id: subject.to_string(),
            state: MembershipState::Expired.into(),
            expires_at: Some(api::timestamp(record.at)),
            ..Default::default()
        };
        let is_move = AuditReason::find(record.details.lines()) == Some(AuditReason::MemberMoved);
        Some(Ending { membership, is_move })
    };
    Ok(records.into_iter().filter_map(to_ending).collect())
}

/// Returns the time at which a member was last suspended.
pub(super) async fn suspended_at(
    connection: &db::Connection,
    subject: Uuid,
    organisation: Uuid,
) -> Result<Option<DateTimeUtc>, DbErr> {
    let records = audit_record::Entity::find()
        .filter(Record::TargetId.eq(subject))
        .filter(Record::OrganisationId.eq(organisation))
        .filter(Record::Action.eq(MembersSuspend.as_str()))
        .filter(Record::Refusal.eq(""));
    Ok(records.order_by_desc(Record::Id).one(connection).await?.map(|record| record.at))
}

/// Returns when an organisation last asked for a member's reset.
///
/// The audit log has this for every request. The identity service knows only those about people with a factor.
pub(super) async fn last_reset_request(
    connection: &db::Connection,
    member: Uuid,
    organisation: Uuid,
    now: Time,
) -> Result<Option<Time>, db::DbErr> {
    let newest = audit_record::Entity::find()
        .filter(Record::TargetId.eq(member))
        .filter(Record::OrganisationId.eq(organisation))
        .filter(Record::Action.eq(MembersRequestFactorReset.as_str()))
        .filter(Record::Refusal.eq(""))
        .filter(Record::At.gt(now - RESET_REQUEST_SHOWN_FOR))
        .order_by_desc(Record::Id);
    Ok(newest.one(connection).await?.map(|record| record.at))
}
