use sea_orm::entity::prelude::*;

/// A review of memberships, or of the access to one application.
#[derive(Clone, Debug, Default, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "access_reviews")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    pub organisation_id: Uuid,
    pub is_recursive: bool,
    pub application_id: Option<Uuid>,
    /// The application's name at the start.
    pub application_name: String,
    pub starter_id: Uuid,
    pub state: State,
    /// 0 if the review does not repeat.
    pub repeat_months: i32,
    pub version: i32,
    pub created_at: DateTimeUtc,
    pub due_at: DateTimeUtc,
    pub closed_at: Option<DateTimeUtc>,
    /// When the next batch of items is created, or compared with the present rights. `None` once closed.
    pub scan_at: Option<DateTimeUtc>,
    /// The cursor of item creation: the organisation that it has reached.
    pub scan_organisation_id: Option<Uuid>,
    /// The last item of a running scan, or nil. While filling, the last membership of an unfinished organisation.
    pub scan_after: Option<Uuid>,
    /// The last entry of the change feed that the items reflect.
    pub feed_position: i64,
    /// When the next scan, emails or recurrence are due.
    pub step_at: Option<DateTimeUtc>,
    /// The last reviewer who has been sent the first email. Nil before the first one, and `None` after the last.
    pub ask_after: Option<Uuid>,
    /// The cursor of the reminders, like `ask_after`.
    pub remind_after: Option<Uuid>,
    pub reminded_at: Option<DateTimeUtc>,
    /// When the starter was last told that the due date has passed.
    pub reported_at: Option<DateTimeUtc>,
    /// The memberships that had no item at closing. `None` before, and if release 0.4.0 has closed the review.
    pub omitted_count: Option<i32>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, EnumIter, DeriveActiveEnum)]
#[sea_orm(rs_type = "String", db_type = "String(StringLen::N(16))", rename_all = "snake_case")]
pub(crate) enum State {
    #[default]
    Filling,
    Open,
    Closing,
    Closed,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}
