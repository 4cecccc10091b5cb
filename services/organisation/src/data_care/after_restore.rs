//! The service's part of `usher after-restore`.

use kernel::{AuditAction, AuditDetail};
use sea_orm::{QuerySelect as _, entity::prelude::*};
use service::Infra;

use crate::{
    Organisations, TABLES,
    entity::{
        application, change_webhook, invitation, join_link, organisation::PLATFORM, root_deletion,
    },
    foundation::{
        audit::{chain::Head, write::Record},
        writers::Outdated,
    },
    invitations::{emails::remind::remind, expire::expire},
    requests_and_reviews::access_requests::remind_and_expire::remind_and_expire,
    shared_rules::consequences,
};

/// The webhooks that are published in one transaction.
const BATCH: usize = 500;

/// The steps after a restore, for an operator who has access to the database.
pub struct AfterRestore(Organisations);

impl AfterRestore {
    /// Connects to the database.
    pub async fn open(infra: &Infra) -> anyhow::Result<Self> {
        Ok(Self(Organisations::new(infra, infra.tables(&TABLES).await?).await?))
    }

    /// Returns the number of invitations whose email is queued.
    pub async fn unsent_invitations(&self) -> Result<i64, DbErr> {
        Ok(invitation::unsent(self.0.database.read()).await?.0)
    }

    /// Asks for the reminders and expiry notices that fell due after the backup, so that a hold includes them.
    pub async fn queue_due_emails(&self) -> Result<(), DbErr> {
        while remind(&self.0).await? {}
        while expire(&self.0).await? {}
        while remind_and_expire(&self.0).await? {}
        Ok(())
    }

    /// Asks each application with an access webhook to reconcile. Returns their number.
    pub async fn notify_applications(&self, is_dry_run: bool) -> Result<usize, DbErr> {
        let called = application::Entity::find().filter(application::Column::AccessUrl.ne(""));
        let ids = called.select_only().column(application::Column::Id);
        let ids: Vec<Uuid> = ids.into_tuple().all(self.0.database.read()).await?;
        if !is_dry_run {
            for batch in ids.chunks(BATCH) {
                let change = self.0.begin_as_usher(AuditAction::PlatformRestore).await?;
                for id in batch {
                    consequences::notify(&change, Outdated::Application(*id)).await?;
                }
                change.commit_as_usher().await?;
            }
        }
        Ok(ids.len())
    }

    /// Makes the service compare its copies at its next start, and records the restore in the audit log.
    ///
    /// `export` is the end of the audit export that was replayed.
    pub async fn finish(&self, export: Option<Head>) -> Result<(), DbErr> {
        let change = self.0.begin_as_usher(AuditAction::PlatformRestore).await?;
        db::full_sync::request_after_restore(&change).await?;
        // A deletion may have been cancelled after the backup.
        root_deletion::postpone_all(&change, change.now).await?;
        // A link may have been revoked or used up since, and those who joined by it may have been removed.
        join_link::revoke_below(&change, PLATFORM, change.now).await?;
        // Followers must learn that their cursors have expired, and the broker may lack the outstanding webhooks.
        change_webhook::Entity::delete_many().exec(change.connection()).await?;
        change_webhook::request(&change, application::Entity::find(), change.now).await?;
        let record = Record::of("organisation", PLATFORM, PLATFORM);
        let export = export.map(|head| AuditDetail::Export(head.to_string()));
        change.record(record.details(export)).await?;
        change.commit_as_usher().await
    }
}

#[cfg(test)]
mod tests {
    use kernel::Duration;
    use testkit::TestInfra;

    use super::*;
    use crate::{
        data_care::root_deletions::{run::run, tests::schedule},
        entity::queued_mail::{self, Kind},
        testing::TestService,
    };

    testkit::on_both_databases!(
        due_notices_get_their_events_before_the_service_starts,
        #[long_on_postgres]
        a_restore_gives_seven_more_days_to_cancel_a_deletion,
        a_full_sync_is_requested
    );

    async fn a_restore_gives_seven_more_days_to_cancel_a_deletion(test_infra: TestInfra) {
        let mut fixture = TestService::set(test_infra).await;
        let (_, root) = fixture.root("ABC").await;
        schedule(&fixture, &root).await;
        fixture.halt().await;
        fixture.pass(Duration::days(8));
        AfterRestore(fixture.service.clone()).finish(None).await.unwrap();
        fixture.pass(Duration::days(6));
        assert!(!run(&fixture.service).await.unwrap());
    }

    async fn a_full_sync_is_requested(test_infra: TestInfra) {
        let mut fixture = TestService::set(test_infra).await;
        fixture.halt().await;
        AfterRestore(fixture.service.clone()).finish(None).await.unwrap();
        let row = db::full_sync::read(fixture.service.database.read()).await.unwrap();
        assert_eq!((row.due_at, row.restore_run), (Some(kernel::Time::UNIX_EPOCH), row.run + 1));
    }

    async fn due_notices_get_their_events_before_the_service_starts(test_infra: TestInfra) {
        let mut fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC").await;
        fixture.invite(&owner, &root, "ada@example.com").await;
        fixture.halt().await;
        let restore = AfterRestore(fixture.service.clone());
        for kind in [Kind::Reminder, Kind::Expiry] {
            fixture.pass(Duration::hours(25));
            restore.queue_due_emails().await.unwrap();
            let held = queued_mail::held().all(fixture.service.database.read()).await.unwrap();
            assert!(held.iter().any(|it| it.kind == kind), "{kind:?}: {held:?}");
        }
    }
}
