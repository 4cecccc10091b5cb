use std::collections::BTreeMap;

use kernel::{Attributes, Duration, Time};
use sea_orm::{IntoActiveModel as _, QuerySelect as _, entity::prelude::*, sea_query::OnConflict};

/// Time in which directly granted application access and attributes return with a membership that a group brings back.
const LAPSED_ACCESS_RETENTION: Duration = Duration::hours(24);

/// Roles in applications, each with the time of its grant. An unknown time is the Unix epoch.
pub(crate) type GrantTimes = BTreeMap<Uuid, Time>;

/// What the ended membership of a provisioned person had besides the roles of groups.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "lapsed_memberships")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub subject_id: Uuid,
    #[sea_orm(primary_key, auto_increment = false)]
    pub organisation_id: Uuid,
    /// True if an administrator had suspended it. A directory cannot lift that by adding the person again.
    pub is_suspended: bool,
    /// The directly granted roles in applications, separated by spaces: each identifier, then the time of its grant.
    ///
    /// The rows of release 0.3.0 have no times.
    pub application_roles: String,
    /// The text of [`Attributes::to_stored`].
    pub attributes: String,
    pub ended_at: DateTimeUtc,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

impl Model {
    /// Returns the roles in applications that return with the membership at this time.
    pub(crate) fn returning_roles(&self, now: Time) -> GrantTimes {
        if self.is_recent(now) { parse_roles(&self.application_roles) } else { GrantTimes::new() }
    }

    /// Returns the attributes that return with the membership at this time.
    pub(crate) fn returning_attributes(&self, now: Time) -> Attributes {
        Attributes::from_stored(if self.is_recent(now) { &self.attributes } else { "" })
    }

    fn is_recent(&self, now: Time) -> bool {
        self.ended_at > now - LAPSED_ACCESS_RETENTION
    }

    /// Stores the row in the place of an earlier one. One that has nothing to bring back is not stored.
    pub(crate) async fn keep(self, tx: &db::Connection) -> Result<(), DbErr> {
        if !self.is_suspended && self.application_roles.is_empty() && self.attributes.is_empty() {
            let earlier = Entity::delete_by_id((self.subject_id, self.organisation_id));
            return earlier.exec(tx).await.map(drop);
        }
        let replace = OnConflict::columns([Column::SubjectId, Column::OrganisationId])
            .update_columns([
                Column::IsSuspended,
                Column::ApplicationRoles,
                Column::Attributes,
                Column::EndedAt,
            ])
            .to_owned();
        let insert = Entity::insert(self.into_active_model()).on_conflict(replace);
        insert.exec_without_returning(tx).await.map(drop)
    }
}

/// Returns the value of [`Model::application_roles`].
pub(crate) fn format_roles(roles: &GrantTimes) -> String {
    Vec::from_iter(roles.iter().map(|(id, at)| format!("{id} {}", at.to_rfc3339()))).join(" ")
}

fn parse_roles(text: &str) -> GrantTimes {
    let next_words = text.split_whitespace().skip(1).chain([""]);
    let roles = text.split_whitespace().zip(next_words).filter_map(|(id, at)| {
        Some((id.parse::<Uuid>().ok()?, at.parse::<Time>().unwrap_or(Time::UNIX_EPOCH)))
    });
    roles.collect()
}

/// Forgets the attributes and application access of a leaver's earlier memberships, except roles granted after `until`.
pub(crate) async fn forget_access(
    tx: &db::Connection,
    subject: Uuid,
    until: Option<Time>,
) -> Result<(), DbErr> {
    let own = Entity::find().filter(Column::SubjectId.eq(subject));
    for mut row in own.lock_exclusive().all(tx).await? {
        let mut roles = parse_roles(&row.application_roles);
        roles.retain(|_, at| until.is_some_and(|until| *at > until));
        row.application_roles = format_roles(&roles);
        row.attributes.clear();
        row.keep(tx).await?;
    }
    Ok(())
}

/// Deletes what can no longer return. A suspension stays as long as the account.
pub(crate) async fn prune(database: &db::Database, now: Time) -> Result<(), DbErr> {
    let is_old = || Column::EndedAt.lte(now - LAPSED_ACCESS_RETENTION);
    let old = Entity::find().filter(Column::IsSuspended.eq(false)).filter(is_old());
    db::prune(database, old).await?;
    clear_attributes(database.write(), is_old()).await
}

/// Clears the attributes of the matching rows.
pub(crate) async fn clear_attributes(tx: &db::Connection, which: Expr) -> Result<(), DbErr> {
    let clear = Entity::update_many().col_expr(Column::Attributes, Expr::value(""));
    clear.filter(Column::Attributes.ne("")).filter(which).exec(tx).await.map(drop)
}

#[cfg(test)]
mod tests {
    use super::{Duration, GrantTimes, Time, Uuid, format_roles, parse_roles};

    #[test]
    fn lapsed_roles_are_compatible_with_release_0_3() {
        let ids = [1, 2].map(Uuid::from_u128);
        let undated = GrantTimes::from(ids.map(|id| (id, Time::UNIX_EPOCH)));
        assert_eq!(parse_roles(&format!("{} {}", ids[0], ids[1])), undated);

        let at = Time::UNIX_EPOCH + Duration::microseconds(1_234_567);
        let dated = GrantTimes::from(ids.map(|id| (id, at)));
        let text = format_roles(&dated);
        assert_eq!(parse_roles(&text), dated);
        let read_by_release = text.split_whitespace().filter_map(|id| id.parse::<Uuid>().ok());
        assert_eq!(Vec::from_iter(read_by_release), ids);
    }
}
