use kernel::{Duration, Time, Uuid};
use sea_orm::{IntoActiveModel as _, entity::prelude::*};

/// The progress of one class of emails, which all instances share.
#[derive(Clone, Debug, Default, PartialEq, DeriveEntityModel)]
#[sea_orm(table_name = "mail_progress")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub is_bulk: bool,
    /// 0 until the row is stored.
    pub version: i64,
    /// The root that had the last turn.
    pub last_root_id: Uuid,
    /// The latest release of an email that was sent.
    pub overtaken_until: DateTimeUtc,
    /// When an email last had an outcome.
    pub moved_at: DateTimeUtc,
    /// The outcomes in about half a second before `moved_at`.
    pub recent: f64,
    /// The outcomes between `measured_since` and `moved_at`.
    pub measured: f64,
    pub measured_since: DateTimeUtc,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

impl Model {
    /// Counts outcomes. After a pause of more than `max_pause`, the measurement begins again.
    pub(crate) fn note_outcomes(&mut self, count: usize, now: Time, max_pause: Duration) {
        if count == 0 {
            return;
        }
        self.recent = self.recent_at(now) + count as f64;
        self.measured += count as f64;
        let period = now - self.measured_since;
        if now - self.moved_at > max_pause {
            self.measured = 0.0;
            self.measured_since = now;
        } else if period > max_pause * 8 {
            self.measured /= 2.0;
            self.measured_since += period / 2;
        }
        self.moved_at = now;
    }

    /// Returns the outcomes of about the last half second, as a sum with exponential decay.
    pub(crate) fn recent_at(&self, now: Time) -> f64 {
        self.recent * (-2.0 * (now - self.moved_at).as_seconds_f64().max(0.0)).exp()
    }

    /// Returns the outcomes in a second. `None` if there were too few to tell.
    pub(crate) fn per_second(&self) -> Option<f64> {
        let seconds = (self.moved_at - self.measured_since).as_seconds_f64();
        (self.measured >= 10.0 && seconds >= 1.0).then(|| self.measured / seconds)
    }

    /// Stores the row. Returns false if another instance has changed it since it was read.
    pub(crate) async fn store(&self, tx: &db::Transaction) -> Result<bool, DbErr> {
        let next = Self { version: self.version + 1, ..self.clone() }.into_active_model();
        if self.version == 0 {
            return db::insert_all(tx, vec![next]).await;
        }
        let update = Entity::update_many()
            .set(next.reset_all())
            .filter(Column::IsBulk.eq(self.is_bulk))
            .filter(Column::Version.eq(self.version));
        Ok(update.exec(&**tx).await?.rows_affected == 1)
    }
}
