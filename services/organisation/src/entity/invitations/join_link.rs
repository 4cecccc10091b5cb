use std::collections::HashMap;

use kernel::Time;
use sea_orm::{QuerySelect as _, entity::prelude::*};

use crate::entity::{
    ancestor,
    invitation::{self, InviterKind, State},
};

/// A link with which people ask for an invitation. Its token is sealed from the identifier, and is not stored.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "join_links")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    pub organisation_id: Uuid,
    pub creator_id: Uuid,
    pub creator_kind: InviterKind,
    /// The keys of the offered roles, separated by spaces.
    pub roles: String,
    pub application_id: Option<Uuid>,
    /// The keys of the offered roles in that application, separated by spaces.
    pub application_roles: String,
    /// The email domains, separated by spaces. Empty leaves the choice to the organisation's policy.
    pub allowed_domains: String,
    pub max_uses: i32,
    pub created_at: DateTimeUtc,
    pub expires_at: DateTimeUtc,
    pub revoked_at: Option<DateTimeUtc>,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// The invitations that count against a link's `max_uses`.
#[derive(Clone, Copy, Default)]
pub(crate) struct Uses {
    pub accepted: i32,
    pub pending: i32,
}

impl Model {
    pub(crate) fn is_active(&self, now: Time) -> bool {
        self.revoked_at.is_none() && now < self.expires_at
    }

    pub(crate) fn is_full(&self, uses: Uses) -> bool {
        uses.accepted + uses.pending >= self.max_uses
    }

    /// Returns the link's offer as an invitation without an invitee.
    pub(crate) fn offer(&self) -> invitation::Model {
        invitation::Model {
            organisation_id: self.organisation_id,
            inviter_id: self.creator_id,
            inviter_kind: self.creator_kind,
            roles: self.roles.clone(),
            application_id: self.application_id,
            application_roles: self.application_roles.clone(),
            ..Default::default()
        }
    }
}

/// Selects the links that are neither revoked nor expired.
pub(crate) fn active(now: Time) -> Select<Entity> {
    Entity::find().filter(Column::RevokedAt.is_null()).filter(Column::ExpiresAt.gt(now))
}

/// Counts the uses of links. A link without any has no entry.
///
/// An overdue invitation counts until the timer has ended it, because the mail queue may still extend it.
pub(crate) async fn count_uses(
    connection: &db::Connection,
    links: &[Uuid],
) -> Result<HashMap<Uuid, Uses>, DbErr> {
    use invitation::Column as Invitation;
    let counts = invitation::Entity::find()
        .select_only()
        .columns([Invitation::JoinLinkId, Invitation::State])
        .expr(Invitation::Id.count())
        .filter(Invitation::JoinLinkId.is_in(links.iter().copied()))
        .filter(Invitation::State.is_in([State::Accepted, State::Pending]))
        .group_by(Invitation::JoinLinkId)
        .group_by(Invitation::State)
        .into_tuple::<(Uuid, State, i64)>();
    let mut all = HashMap::<Uuid, Uses>::new();
    for (link, state, count) in counts.all(connection).await? {
        let uses = all.entry(link).or_default();
        let counter = if state == State::Accepted { &mut uses.accepted } else { &mut uses.pending };
        *counter = i32::try_from(count).unwrap_or(i32::MAX);
    }
    Ok(all)
}

/// Revokes the links of an organisation and of all below it. Its tree must be locked, so that no link is being made.
pub(crate) async fn revoke_below(tx: &db::Connection, top: Uuid, now: Time) -> Result<(), DbErr> {
    revoke(tx, ancestor::is_within(Column::OrganisationId, top), now).await.map(drop)
}

/// Revokes the matching links that are active. Returns false if there is none.
pub(crate) async fn revoke(tx: &db::Connection, which: Expr, now: Time) -> Result<bool, DbErr> {
    let update = Entity::update_many()
        .col_expr(Column::RevokedAt, Expr::value(now))
        .filter(which)
        .filter(Column::RevokedAt.is_null())
        .filter(Column::ExpiresAt.gt(now));
    Ok(update.exec(tx).await?.rows_affected > 0)
}
