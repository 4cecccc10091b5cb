use std::collections::BTreeSet;

use api::organisation::v1::{CountOrphanedInvitationsRequest, CountOrphanedInvitationsResponse};
use db::migration::{Feature, is_blocked};
use kernel::{Time, Uuid};
use sea_orm::{QuerySelect as _, entity::prelude::*, sea_query::Func};

use super::orphans::{self, Orphans};
use crate::{
    Organisations,
    call::Call,
    domain::permission::Permission,
    entity::invitation::{self, BATCH, Column, Entity, State},
    error::Error,
};

/// Different offers, and then invitations, that a count of invitations to take over checks.
const MAX_CHECKED_OFFERS: usize = 2_000;

/// Counts the pending invitations whose inviter has left or lost the right to offer them.
///
/// Needs `invitations.read` at the organisation.
pub(crate) async fn count_orphaned(
    service: &Organisations,
    call: &Call,
    request: CountOrphanedInvitationsRequest,
) -> Result<CountOrphanedInvitationsResponse, Error> {
    let CountOrphanedInvitationsRequest { organisation_id, recursive, inviter_ids } = request;
    let (organisation, pending) = orphans::select(&organisation_id, recursive, &inviter_ids)?;
    let database = service.database.read_with_custom_plans();
    let rights = service.rights(call, service.database.read(), organisation).await?;
    rights.require(Permission::InvitationsRead)?;
    // The take-over that follows could reach an older process.
    if !inviter_ids.is_empty()
        && is_blocked(service.database.read(), Feature::TakeOverByInviter).await?
    {
        return Err(Error::UpgradeInProgress);
    }

    let now = service.clock.now();
    let pending = pending.filter(invitation::is_unexpired(now));
    let (inviters, has_more) = find_inviters(database, pending.clone(), now).await?;
    let mut answer = CountOrphanedInvitationsResponse { has_more, ..Default::default() };
    if inviters.is_empty() {
        return Ok(answer);
    }
    let pending = pending.filter(Column::InviterId.is_in(inviters));
    let mut after = Uuid::nil();
    for _ in 0..MAX_CHECKED_OFFERS / BATCH {
        let batch = orphans::next_batch(&pending, after).all(database).await?;
        let Some(last) = batch.last() else { return Ok(answer) };
        after = last.id;
        let Orphans { all, taken } = Orphans::among(database, call, batch, now).await?;
        answer.count += all.len() as i32;
        if rights.allow(Permission::InvitationsUpdate) {
            answer.takeable += taken.len() as i32;
        }
    }
    Ok(CountOrphanedInvitationsResponse { has_more: true, ..answer })
}

/// Returns the inviters of offers that cannot be accepted, and whether there may be more.
///
/// Every overview asks this, so one invitation stands for all that make the same offer.
async fn find_inviters(
    connection: &db::Connection,
    pending: Select<Entity>,
    now: Time,
) -> Result<(BTreeSet<Uuid>, bool), DbErr> {
    let samples: Vec<(Uuid, String)> = pending
        .select_only()
        .column(Column::OrganisationId)
        .expr(Func::min(Expr::col(Column::Email)))
        .group_by(Column::OrganisationId)
        .group_by(Column::InviterId)
        .group_by(Column::Roles)
        .group_by(Column::ApplicationId)
        .group_by(Column::ApplicationRoles)
        .group_by(Column::MembershipExpiresAt)
        .limit(MAX_CHECKED_OFFERS as u64)
        .into_tuple()
        .all(connection)
        .await?;
    let mut inviters = BTreeSet::new();
    for batch in samples.chunks(BATCH) {
        let recipients = Vec::from_iter(batch.iter().map(|(at, email)| (*at, email.as_str())));
        let offers = invitation::of_recipients(connection, &recipients);
        let offers = offers.filter(Column::State.eq(State::Pending)).all(connection).await?;
        let refused = orphans::filter(connection, offers, now, Result::is_err).await?;
        inviters.extend(refused.iter().map(|it| it.inviter_id));
    }
    Ok((inviters, samples.len() == MAX_CHECKED_OFFERS))
}

#[cfg(test)]
mod tests {
    use testkit::TestInfra;

    use super::*;
    use crate::testing::{TestService, reason};

    #[tokio::test]
    #[ignore = "needs PostgreSQL: cargo xtask test"]
    async fn a_count_by_inviter_waits_for_the_upgrade_on_postgres() {
        let fixture = TestService::set(TestInfra::postgres().await).await;
        let (owner, root) = fixture.root("ABC").await;
        let count = async |inviter_ids| {
            let organisation_id = root.clone();
            let request =
                CountOrphanedInvitationsRequest { organisation_id, recursive: true, inviter_ids };
            owner.invitations().count_orphaned_invitations(request).await
        };
        let released = fixture.service.database.begin().await.unwrap();
        let rename = "SET LOCAL application_name = 'usher-organisation 0.3.0'";
        released.execute_unprepared(rename).await.unwrap();
        assert_eq!(reason(count(vec![owner.id.to_string()]).await), "UPGRADE_IN_PROGRESS");
        count(Vec::new()).await.unwrap();
        released.commit().await.unwrap();
        count(vec![owner.id.to_string()]).await.unwrap();
    }
}
