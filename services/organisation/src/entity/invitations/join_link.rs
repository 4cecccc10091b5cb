use std::collections::HashMap;

use kernel::Time;
use sea_orm::{ExprTrait as _, JoinType, QuerySelect as _, entity::prelude::*, sea_query::Func};

use crate::entity::{
    access_request, ancestor,
    invitation::{self, InviterKind, State},
    role,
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
    /// See [`invitation::Model::default_application_role`].
    pub default_application_role: Option<String>,
    /// The email domains, separated by spaces. Empty leaves the choice to the organisation's policy.
    pub allowed_domains: String,
    pub max_uses: i32,
    pub created_at: DateTimeUtc,
    pub expires_at: DateTimeUtc,
    pub revoked_at: Option<DateTimeUtc>,
    /// The directory whose people use the link by signing in. Such a link has no token, and is in no list.
    pub directory_id: Option<Uuid>,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// What has become of a link's invitations.
#[derive(Clone, Copy, Default)]
pub(crate) struct Uses {
    /// Those that count against `max_uses`. An acceptance that was not approved does not.
    pub accepted: i32,
    /// A part of `accepted`.
    pub awaiting_approval: i32,
    pub pending: i32,
    /// A part of `pending`: those whose invitees are enrolling.
    pub reserved: i32,
}

impl Model {
    pub(crate) fn is_active(&self, now: Time) -> bool {
        self.revoked_at.is_none() && now < self.expires_at
    }

    /// Pending invitations do not count. Otherwise invented addresses would fill a link, and its last use would show
    /// which addresses get an invitation.
    pub(crate) fn is_full(&self, uses: Uses) -> bool {
        uses.accepted >= self.max_uses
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
            default_application_role: self.default_application_role.clone(),
            ..Default::default()
        }
    }
}

/// Selects the links that are neither revoked nor expired.
pub(crate) fn active(now: Time) -> Select<Entity> {
    Entity::find().filter(Column::RevokedAt.is_null()).filter(Column::ExpiresAt.gt(now))
}

/// Selects the links that have a token.
pub(crate) fn shared() -> Select<Entity> {
    Entity::find().filter(Column::DirectoryId.is_null())
}

/// Counts the uses of links, without the acceptances of the invitations in `except`. A link without any has no entry.
pub(crate) async fn count_uses(
    connection: &db::Connection,
    links: &[Uuid],
    except: &[Uuid],
    now: Time,
) -> Result<HashMap<Uuid, Uses>, DbErr> {
    use access_request::{Column as Request, State as Approval};
    use invitation::Column as Invitation;
    let request = invitation::Entity::belongs_to(access_request::Entity)
        .from(Invitation::AccessRequestId)
        .to(Request::Id);
    let is_accepted =
        Invitation::State.eq(State::Accepted).and(Invitation::Id.is_not_in(except.iter().copied()));
    let is_reserved = Invitation::UseReservedUntil.gt(now);
    let counts = invitation::Entity::find()
        .join(JoinType::LeftJoin, request.into())
        .select_only()
        .columns([Invitation::JoinLinkId, Invitation::State])
        .column_as(Request::State, "approval")
        .expr(Invitation::Id.count())
        .expr(Func::count(Expr::case(is_reserved, Invitation::Id.into_expr())))
        .filter(Invitation::JoinLinkId.is_in(links.iter().copied()))
        .filter(is_accepted.or(Invitation::State.eq(State::Pending)))
        .group_by(Invitation::JoinLinkId)
        .group_by(Invitation::State)
        .group_by(Request::State)
        .into_tuple::<(Uuid, State, Option<Approval>, i64, i64)>();
    let mut all = HashMap::<Uuid, Uses>::new();
    for (link, state, approval, count, reserved) in counts.all(connection).await? {
        let uses = all.entry(link).or_default();
        let count = i32::try_from(count).unwrap_or(i32::MAX);
        match approval {
            _ if state == State::Pending => {
                uses.pending += count;
                uses.reserved += i32::try_from(reserved).unwrap_or(i32::MAX);
            }
            None | Some(Approval::Approved) => uses.accepted += count,
            Some(Approval::Pending) => {
                uses.accepted += count;
                uses.awaiting_approval += count;
            }
            Some(Approval::Rejected | Approval::Withdrawn | Approval::Expired) => {}
        }
    }
    Ok(all)
}

/// Revokes the links that offer a role which is being deleted. Otherwise they would offer the next role with its key.
pub(crate) async fn revoke_offering(
    tx: &db::Connection,
    role: &role::Model,
    now: Time,
) -> Result<(), DbErr> {
    let is_in_reach = match role.is_application_role {
        true => Column::ApplicationId.eq(role.owner_id),
        false => ancestor::is_within(Column::OrganisationId, role.owner_id),
    };
    let mut links = active(now).filter(is_in_reach).all(tx).await?;
    links.retain(|link| {
        let offer = link.offer();
        let keys =
            if role.is_application_role { offer.offered_application_roles() } else { &offer.roles };
        keys.split(' ').any(|key| key.eq_ignore_ascii_case(&role.key))
    });
    for batch in links.chunks(1_000) {
        revoke(tx, Column::Id.is_in(batch.iter().map(|link| link.id)), now).await?;
    }
    Ok(())
}

/// Revokes the links of an organisation and of all below it. Its tree must be locked, so that no link is being made.
pub(crate) async fn revoke_below(tx: &db::Connection, top: Uuid, now: Time) -> Result<(), DbErr> {
    revoke(tx, ancestor::is_within(Column::OrganisationId, top), now).await.map(drop)
}

/// Revokes the active links that match a condition. Returns false if no link was revoked.
pub(crate) async fn revoke(tx: &db::Connection, which: Expr, now: Time) -> Result<bool, DbErr> {
    let update = Entity::update_many()
        .col_expr(Column::RevokedAt, Expr::value(now))
        .filter(which)
        .filter(Column::RevokedAt.is_null())
        .filter(Column::ExpiresAt.gt(now));
    Ok(update.exec(tx).await?.rows_affected > 0)
}
