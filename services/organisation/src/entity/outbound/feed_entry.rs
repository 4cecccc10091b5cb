use api::organisation::v1::{self as proto, ChangeKind};
use db::Database;
use kernel::{Duration, Time};
use sea_orm::{QueryOrder as _, QueryTrait as _, entity::prelude::*, sea_query};

use crate::domain::cursor::Cursor;

/// Retention of a change in the change feed.
const CHANGE_RETENTION: Duration = Duration::days(30);

/// A change with its place in the change feed.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "feed_entries")]
pub(crate) struct Model {
    /// The place, from 1 and without gaps.
    #[sea_orm(primary_key, auto_increment = false)]
    pub sequence: i64,
    pub at: DateTimeUtc,
    pub kind: Kind,
    pub organisation_id: Uuid,
    /// The member, for a membership or an access.
    pub subject_id: Option<Uuid>,
    /// The role, the invitation, or the application of an application or an access.
    pub resource_id: Option<Uuid>,
    /// The organisation whose subtree this one has left. Only its followers get the entry.
    pub left_id: Option<Uuid>,
    pub needs_listing: bool,
    pub is_gone: bool,
    /// The directory that the audit log names as the actor.
    pub directory_id: Option<Uuid>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, EnumIter, DeriveActiveEnum)]
#[sea_orm(rs_type = "String", db_type = "String(StringLen::N(32))", rename_all = "snake_case")]
pub(crate) enum Kind {
    Organisation,
    Membership,
    ApplicationAccess,
    Role,
    Application,
    Invitation,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

impl Kind {
    pub(crate) fn to_proto(self) -> ChangeKind {
        match self {
            Self::Organisation => ChangeKind::Organisation,
            Self::Membership => ChangeKind::Membership,
            Self::ApplicationAccess => ChangeKind::ApplicationAccess,
            Self::Role => ChangeKind::Role,
            Self::Application => ChangeKind::Application,
            Self::Invitation => ChangeKind::Invitation,
        }
    }
}

impl Model {
    pub(crate) fn cursor(&self) -> Cursor {
        Cursor::new(self.sequence, self.at)
    }

    pub(crate) fn to_proto(&self) -> proto::Change {
        let text = |id: Option<Uuid>| id.map(|id| id.to_string()).unwrap_or_default();
        let of = |kinds: &[Kind]| text(self.resource_id.filter(|_| kinds.contains(&self.kind)));
        proto::Change {
            cursor: self.cursor().to_string(),
            at: Some(api::timestamp(self.at)),
            kind: self.kind.to_proto().into(),
            organisation_id: self.organisation_id.to_string(),
            user_id: text(self.subject_id),
            application_id: of(&[Kind::Application, Kind::ApplicationAccess]),
            role_id: of(&[Kind::Role]),
            invitation_id: of(&[Kind::Invitation]),
            is_gone: self.is_gone,
            needs_listing: self.needs_listing,
            directory_id: text(self.directory_id),
        }
    }
}

/// Returns the last entry whose sequence is at most `until`.
pub(crate) async fn last(connection: &db::Connection, until: i64) -> Result<Option<Model>, DbErr> {
    let earlier = Entity::find().filter(Column::Sequence.lte(until));
    earlier.order_by_desc(Column::Sequence).one(connection).await
}

/// Selects one column of the changes of these kinds after a place, including those that have no place yet.
pub(crate) fn since(place: i64, kinds: &[Kind], column: Column) -> sea_query::SelectStatement {
    let mut sealed = Entity::find().filter(Column::Sequence.gt(place)).into_query();
    let mut queued = crate::entity::feed_queue::Entity::find().into_query();
    let has_kind = sea_orm::ExprTrait::is_in(Expr::col(Column::Kind), kinds.iter().copied());
    queued.clear_selects().column(column).and_where(has_kind.clone());
    sealed.clear_selects().column(column).and_where(has_kind);
    sealed.union(sea_query::UnionType::All, queued).take()
}

/// Deletes the entries that are older than [`CHANGE_RETENTION`], the oldest first.
///
/// The newest of them stays. A cursor is valid while its entry exists, and no change after that one is lost.
pub(crate) async fn prune(database: &Database, now: Time) -> Result<(), DbErr> {
    let in_order = Entity::find().order_by_asc(Column::Sequence);
    let recent = in_order.clone().filter(Column::At.gt(now - CHANGE_RETENTION));
    let until = recent.one(database.read()).await?.map_or(i64::MAX, |first| first.sequence - 1);
    let kept = last(database.read(), until).await?.filter(|it| it.at <= now - CHANGE_RETENTION);
    let Some(kept) = kept else { return Ok(()) };
    db::prune(database, in_order.filter(Column::Sequence.lt(kept.sequence))).await
}
