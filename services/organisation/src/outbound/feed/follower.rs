//! Reads the feed for one caller and subtree.

use std::time::{Duration, Instant};

use api::organisation::v1::{Change, ListChangesResponse};
use kernel::{Fields, Malformed, SealKey, parse_id};
use sea_orm::{
    Condition, ExprTrait as _, Iterable as _, JoinType, QueryOrder as _, QuerySelect as _,
    QueryTrait as _, entity::prelude::*,
};

use super::opaque_cursor;
use crate::{
    Organisations,
    domain::{
        cursor::Cursor,
        permission::Permission,
        rights::{Denied, Rights},
    },
    entity::{
        ancestor,
        feed_entry::{self, Column, Entity, Kind},
        organisation::{self, PLATFORM},
    },
    error::Error,
    foundation::call::Call,
    rate_limits::EXPIRED_PLAIN_CURSORS,
};

/// How many entries one query looks at. It keeps the query short if few of them lie in the subtree.
const WINDOW: i64 = 10_000;
/// The time after which a page ends. If it ended with its window, pages would count the changes of other tenants.
const PAGE_TIME: Duration = Duration::from_secs(1);

/// A caller's position in the feed of a subtree.
pub(super) struct Follower {
    organisation: Uuid,
    /// Empty means all that the caller may read.
    kinds: Vec<Kind>,
    /// `None` begins at the end.
    after: Option<Cursor>,
    /// True if the caller has sent `after` as plain text, which can be a guess.
    is_plain: bool,
    pub(super) page_time: Duration,
}

impl Follower {
    pub(super) fn parse(
        fields: &mut Fields,
        key: &SealKey,
        organisation_id: &str,
        after: &str,
        kinds: &[i32],
    ) -> Option<Self> {
        let organisation = fields.read("organisation_id", parse_id(organisation_id));
        let opaque = opaque_cursor::read(key, after);
        let is_plain = opaque.is_none() && !after.is_empty();
        let after =
            fields.read_optional("after", after, |text| opaque.map_or(Cursor::parse(text), Ok));
        let known = |number: &i32| Kind::iter().find(|it| i32::from(it.to_proto()) == *number);
        let kinds: Option<Vec<_>> = kinds.iter().map(known).collect();
        let kinds = fields.read("kinds", kinds.ok_or(Malformed("kinds of changes")));
        Some(Self {
            organisation: organisation?,
            kinds: kinds?,
            after: after?,
            is_plain,
            page_time: PAGE_TIME,
        })
    }

    /// Returns the next changes, and moves past them.
    pub(super) async fn next(
        &mut self,
        service: &Organisations,
        call: &Call,
        page_size: u64,
    ) -> Result<ListChangesResponse, Error> {
        let database = service.database.read();
        let is_opaque = opaque_cursor::is_enabled(service).await?;
        let end = last_cursor(database, i64::MAX).await?;
        // The rights are read second, so the caller gets no change from after losing them.
        let rights = service.rights(call, database, self.organisation).await?;
        let kinds = self.readable_kinds(&rights)?;
        let after = self.after.unwrap_or(end);
        if std::mem::take(&mut self.is_plain) && is_opaque {
            limit_guesses(service, call, after).await?;
        }
        let sees_archived = rights.allow(Permission::OrganisationsArchive);
        let begun = Instant::now();
        let mut rows = Vec::new();
        let mut passed = after.sequence;
        while passed < end.sequence && (rows.len() as u64) < page_size {
            let until = Ord::min(end.sequence, passed + WINDOW);
            let window = self
                .select(kinds.clone(), sees_archived)
                .filter(Column::Sequence.gt(passed))
                .filter(Column::Sequence.lte(until))
                .limit(page_size - rows.len() as u64);
            rows.extend(window.select_also(organisation::Entity).all(database).await?);
            passed = until;
            if begun.elapsed() >= self.page_time {
                break;
            }
        }
        let last_of_full_page = rows.last().filter(|_| rows.len() as u64 == page_size);
        let has_more = last_of_full_page.is_some() || passed < end.sequence;
        let cursor = match last_of_full_page {
            Some((last, _)) => last.cursor(),
            None if has_more => last_cursor(database, passed).await?,
            None => end,
        };
        // Entries are pruned in their order. If that of the cursor exists now, none was missing above.
        if !exists(database, after).await? {
            return Err(Error::CursorExpired);
        }
        self.after = Some(cursor);
        let text = |cursor: Cursor| match is_opaque {
            true => opaque_cursor::write(&service.cursor_key, cursor),
            false => cursor.to_string(),
        };
        let show = |(entry, place): (feed_entry::Model, Option<organisation::Model>)| {
            let is_hidden = place.is_none_or(|it| !sees_archived && it.archived_by.is_some());
            let is_gone = entry.is_gone || is_hidden;
            let needs_listing = entry.needs_listing && !is_gone;
            Change { cursor: text(entry.cursor()), is_gone, needs_listing, ..entry.to_proto() }
        };
        let changes = rows.into_iter().map(show).collect();
        Ok(ListChangesResponse { changes, cursor: text(cursor), has_more })
    }

    /// Returns the kinds to read. Organisations are always among them, because their contents go with them.
    fn readable_kinds(&self, rights: &Rights) -> Result<Vec<Kind>, Denied> {
        rights.require(Permission::OrganisationsRead)?;
        self.kinds.iter().try_for_each(|kind| rights.require(permission_for(*kind)))?;
        let is_wanted = |kind: &Kind| match self.kinds.is_empty() {
            true => rights.allow(permission_for(*kind)),
            false => *kind == Kind::Organisation || self.kinds.contains(kind),
        };
        Ok(Kind::iter().filter(is_wanted).collect())
    }

    /// Selects the entries of organisations that are in the subtree now, and the departures of those that are not.
    fn select(&self, kinds: Vec<Kind>, sees_archived: bool) -> Select<Entity> {
        let path = ancestor::Entity::find()
            .filter(
                ancestor::Column::OrganisationId.into_expr().eq(Column::OrganisationId.into_expr()),
            )
            .filter(ancestor::Column::AncestorId.eq(self.organisation));
        let mut is_inside = Expr::exists(path.into_query());
        if self.organisation == PLATFORM {
            // A deleted organisation has no path.
            is_inside = Column::Kind.eq(Kind::Organisation).or(is_inside);
        }
        let is_followed = Condition::any()
            .add(Column::LeftId.is_null().and(is_inside.clone()))
            .add(Column::LeftId.eq(self.organisation).and(is_inside.not()));
        let is_shown =
            organisation::Column::ArchivedBy.is_null().or(Column::Kind.eq(Kind::Organisation));
        let to_organisation = Entity::belongs_to(organisation::Entity)
            .from(Column::OrganisationId)
            .to(organisation::Column::Id);
        Entity::find()
            .join(JoinType::LeftJoin, to_organisation.into())
            .filter(Column::Kind.is_in(kinds))
            .filter(is_followed)
            .apply_if((!sees_archived).then_some(is_shown), QueryFilter::filter)
            .order_by_asc(Column::Sequence)
    }
}

/// Requires the permissions to read every kind of change.
pub(crate) fn require_all_kinds(rights: &Rights) -> Result<(), Denied> {
    Kind::iter().try_for_each(|kind| rights.require(permission_for(kind)))
}

fn permission_for(kind: Kind) -> Permission {
    match kind {
        Kind::Organisation | Kind::Role | Kind::Application => Permission::OrganisationsRead,
        Kind::Membership | Kind::ApplicationAccess => Permission::MembersRead,
        Kind::Invitation => Permission::InvitationsRead,
    }
}

/// Refuses a plain cursor that has expired, and any other once the caller has sent too many of those.
async fn limit_guesses(service: &Organisations, call: &Call, cursor: Cursor) -> Result<(), Error> {
    let counters = service.cache.counters();
    let key = EXPIRED_PLAIN_CURSORS.key(call.subject);
    // The counter is read after the query, so that the wrong guesses among simultaneous calls count too.
    let is_known = exists(service.database.read(), cursor).await?;
    let may_try = counters.value(&key).await < EXPIRED_PLAIN_CURSORS.maximum;
    if is_known && may_try {
        return Ok(());
    }
    counters.count(&key, EXPIRED_PLAIN_CURSORS.window).await;
    Err(Error::CursorExpired)
}

/// Returns the cursor of the last entry whose sequence is at most `until`, or else the very first cursor.
async fn last_cursor(connection: &db::Connection, until: i64) -> Result<Cursor, DbErr> {
    let last = feed_entry::last(connection, until).await?;
    Ok(last.map(|last| last.cursor()).unwrap_or_default())
}

/// Returns true if the feed has the entry of a cursor, or for the very first cursor all entries.
async fn exists(connection: &db::Connection, cursor: Cursor) -> Result<bool, DbErr> {
    let from = Entity::find().filter(Column::Sequence.gte(cursor.sequence));
    let first = from.order_by_asc(Column::Sequence).one(connection).await?;
    Ok(match cursor == Cursor::default() {
        true => first.is_none_or(|first| first.sequence == 1),
        false => first.is_some_and(|first| first.cursor() == cursor),
    })
}
