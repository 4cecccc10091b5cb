//! Moves stored days in the time zones whose rules have changed, so that each stays the same day.

use db::{DbErr, migration::Filling};
use kernel::ChangedZone;
use prost::Message as _;
use sea_orm::{
    ActiveValue::Set, Condition, ExprTrait as _, IntoActiveModel, QuerySelect as _,
    entity::prelude::*,
};

use crate::entity::{
    access_review, feed_queue, invitation, invitation_import_row, membership, organisation, removal,
};

/// Moves first, last and due days. The change feed reports the memberships and invitations.
pub(crate) fn convert(tx: &db::Transaction) -> Filling<'_> {
    Box::pin(async move {
        for zone in ChangedZone::all() {
            let has_zone = organisation::Column::TimeZone.eq(zone.zone.name());
            if organisation::Entity::find().filter(has_zone).one(&**tx).await?.is_none() {
                continue;
            }
            move_memberships(tx, &zone).await?;
            move_invitations(tx, &zone).await?;
            move_import_rows(tx, &zone).await?;
            let days = [removal::Column::ValidFrom, removal::Column::ExpiresAt];
            move_days::<removal::Entity>(tx, &zone, &days).await?;
            let days = [access_review::Column::DueAt, access_review::Column::StepAt];
            move_days::<access_review::Entity>(tx, &zone, &days).await?;
        }
        Ok(())
    })
}

async fn move_memberships(tx: &db::Transaction, zone: &ChangedZone) -> Result<(), DbErr> {
    use membership::Column::{ExpiresAt, NextChangeAt, OrganisationId, SubjectId, ValidFrom};
    let days = [ValidFrom, ExpiresAt, NextChangeAt];
    for moved in move_days::<membership::Entity>(tx, zone, &days).await? {
        let which = SubjectId.eq(moved.subject_id).and(OrganisationId.eq(moved.organisation_id));
        feed_queue::add_members(tx, which, None).await?;
    }
    Ok(())
}

async fn move_invitations(tx: &db::Transaction, zone: &ChangedZone) -> Result<(), DbErr> {
    use invitation::Column::{ExpiresAt, MembershipExpiresAt, MembershipValidFrom};
    let days = [MembershipValidFrom, MembershipExpiresAt, ExpiresAt];
    let moved = move_days::<invitation::Entity>(tx, zone, &days).await?;
    feed_queue::add_invitations(tx, moved.iter().map(|invitation| invitation.id)).await
}

/// Moves the times in these columns, in the organisations that have or inherit the zone. Returns the changed rows.
async fn move_days<E>(
    tx: &db::Transaction,
    zone: &ChangedZone,
    columns: &[E::Column],
) -> Result<Vec<E::Model>, DbErr>
where
    E: EntityTrait<Model: IntoActiveModel<E::ActiveModel>>,
{
    // The nearest organisation with a zone counts, and then the platform.
    let is_in_zone = Expr::cust(format!(
        "organisation_id IN (SELECT id FROM organisations AS own WHERE '{}' = coalesce(
            (SELECT time_zone FROM organisation_ancestors JOIN organisations AS above ON above.id = ancestor_id
            WHERE organisation_id = own.id AND time_zone <> '' ORDER BY distance LIMIT 1),
            (SELECT time_zone FROM organisations WHERE depth = 0)))",
        zone.zone.name()
    ));
    let recent = columns.iter().map(|column| column.gte(ChangedZone::SINCE));
    let is_recent = recent.fold(Condition::any(), Condition::add);
    let mut moved = Vec::new();
    // The last release keeps running meanwhile, so the rows are locked.
    for row in E::find().filter(is_in_zone).filter(is_recent).lock_exclusive().all(&**tx).await? {
        let mut change = row.clone().into_active_model();
        for &column in columns {
            if let Value::ChronoDateTimeUtc(Some(time)) = row.get(column)
                && zone.keep_day(time) != time
            {
                change.set(column, zone.keep_day(time).into());
            }
        }
        if change.is_changed() {
            moved.push(E::update(change).exec(&**tx).await?);
        }
    }
    Ok(moved)
}

/// Moves the days in uploaded lists, whose rows name their own zone.
async fn move_import_rows(tx: &db::Transaction, zone: &ChangedZone) -> Result<(), DbErr> {
    use invitation_import_row::{ActiveModel, Column, Entity};
    for row in Entity::find()
        .filter(Column::TimeZone.eq(zone.zone.name()))
        .lock_exclusive()
        .all(&**tx)
        .await?
    {
        let mut request = row.request()?;
        let Some(offer) = &mut request.invitation else { continue };
        let days = [&mut offer.membership_valid_from, &mut offer.membership_expires_at];
        for day in days.into_iter().flatten() {
            *day = api::time(day).map_or(*day, |time| api::timestamp(zone.keep_day(time)));
        }
        let content = request.encode_to_vec();
        if content != row.content {
            ActiveModel { content: Set(content), ..row.into() }.update(&**tx).await?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use api::organisation::v1::CreateInvitationImportRequest;
    use kernel::Time;
    use testkit::TestInfra;

    use super::*;
    use crate::{invitations::tests::policy, testing::TestService};

    testkit::on_both_databases!(a_last_day_moves_where_the_nearest_zone_has_changed);

    const STORED: &str = "2040-01-16T07:59:59Z";
    const MOVED: &str = "2040-01-16T06:59:59Z";

    async fn a_last_day_moves_where_the_nearest_zone_has_changed(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let time = |text: &str| text.parse::<Time>().unwrap();
        let (owner, root) = fixture.root("Trust").await;
        let school = fixture.organisation(&owner, "School", &root).await;
        let platform = organisation::PLATFORM.to_string();
        policy(&fixture, &platform, |row| row.time_zone = "America/Vancouver".to_owned()).await;
        policy(&fixture, &school, |row| row.time_zone = "America/Los_Angeles".to_owned()).await;
        let ada = fixture.member("ada@example.com", &root, &["user"]).await;
        let bob = fixture.member("bob@example.com", &school, &["user"]).await;
        let list = CreateInvitationImportRequest {
            organisation_id: root,
            file_name: "people.csv".to_owned(),
            content: format!("email,membership_expires_at\ncid@example.com,{STORED}\n").into(),
            ..Default::default()
        };
        owner.invitation_imports().create_invitation_import(list).await.unwrap();

        let tx = fixture.service.database.begin().await.unwrap();
        let ending = membership::Entity::update_many()
            .col_expr(membership::Column::ExpiresAt, Expr::value(time(STORED)))
            .col_expr(membership::Column::NextChangeAt, Expr::value(time(STORED)))
            .filter(membership::Column::SubjectId.is_in([ada.id, bob.id]));
        ending.exec(&*tx).await.unwrap();
        feed_queue::Entity::delete_many().exec(&*tx).await.unwrap();
        convert(&tx).await.unwrap();

        for (person, end) in [(ada.id, MOVED), (bob.id, STORED)] {
            let own = membership::Entity::find().filter(membership::Column::SubjectId.eq(person));
            let own = own.one(&*tx).await.unwrap().unwrap();
            assert_eq!([own.expires_at, own.next_change_at], [Some(time(end)); 2]);
        }
        let changes = feed_queue::Entity::find().all(&*tx).await.unwrap();
        assert_eq!(Vec::from_iter(changes.iter().map(|change| change.subject_id)), [Some(ada.id)]);
        let row = invitation_import_row::Entity::find().one(&*tx).await.unwrap().unwrap();
        assert_eq!(row.into_proto().membership_expires_at, Some(api::timestamp(time(MOVED))));
    }
}
