//! Plans a move of an organisation to another parent. The preview and the move itself use the same plan.

use kernel::{Uuid, sha256};
use sea_orm::{
    DbErr, EntityTrait as _, QueryFilter as _, QueryOrder as _, QuerySelect as _,
    entity::prelude::*,
};

use super::{depth_limit::require_depth, external_id::taken_by, move_service_accounts::Bindings};
use crate::{
    Organisations,
    domain::{
        permission::Permission,
        rights::{Denied, Rights},
        role::{BuiltIn, Role},
    },
    entity::{
        ancestor, directory, membership, membership_role,
        organisation::{self, PLATFORM, chain},
        role,
    },
    error::Error,
    foundation::{
        call::Call,
        grants::{Grantor, Replacement},
        resource_keys::protection,
    },
    members::roles::usage,
};

/// The plan of a move that is allowed and possible.
pub(crate) struct MovePlan {
    pub moved: organisation::Model,
    /// The organisations above it before the move, the nearest first. The platform is not included.
    pub before: Vec<organisation::Model>,
    /// The organisations above it after the move, the nearest first. The platform is not included.
    pub after: Vec<organisation::Model>,
    /// The sorted identifiers of all organisations that move, including the moved one.
    pub nodes: Vec<Uuid>,
    /// The roles `user` and `approver` that differ under the new root.
    pub exchanged: Vec<Replacement>,
    /// The memberships of service accounts that are bound to an organisation that is left.
    pub ending: Vec<membership::Model>,
}

impl MovePlan {
    /// The new parent. It is the platform if the organisation becomes a root.
    pub(crate) fn to(&self) -> Uuid {
        self.after.first().map_or(PLATFORM, |parent| parent.id)
    }

    /// The change of the organisation's depth.
    pub(crate) fn depth_change(&self) -> i32 {
        self.after.first().map_or(0, |parent| parent.depth) + 1 - self.moved.depth
    }

    /// The organisations that are above it before the move, but not after.
    pub(crate) fn left(&self) -> Vec<Uuid> {
        let stays = |id: &Uuid| self.after.iter().any(|node| node.id == *id);
        self.before.iter().map(|node| node.id).filter(|id| !stays(id)).collect()
    }

    /// The organisations that are above it after the move, but not before.
    pub(crate) fn joined(&self) -> Vec<Uuid> {
        let was = |id: &Uuid| self.before.iter().any(|node| node.id == *id);
        self.after.iter().map(|node| node.id).filter(|id| !was(id)).collect()
    }

    /// The root of the organisation after the move.
    pub(crate) fn new_root(&self) -> Uuid {
        self.after.last().map_or(self.moved.id, |root| root.id)
    }

    /// The old root, if the organisation gets another one.
    pub(crate) fn root_left(&self) -> Option<Uuid> {
        let before = self.moved.root_id;
        (before != self.new_root()).then_some(before)
    }

    /// A digest of the part of the tree that the plan depends on.
    ///
    /// It covers the organisation and those above it before and after the move, with their versions, and the
    /// identifiers of all organisations that move. It does not cover members: they change all the time.
    pub(crate) fn etag(&self) -> String {
        let mut bytes = Vec::new();
        for part in [std::slice::from_ref(&self.moved), &self.before, &self.after] {
            bytes.extend(part.len().to_be_bytes());
            for node in part {
                bytes.extend(node.id.as_bytes());
                bytes.extend(node.version.to_be_bytes());
            }
        }
        // Their number is not enough: one organisation may have left and another joined.
        for id in &self.nodes {
            bytes.extend(id.as_bytes());
        }
        sha256(&bytes)[..16].iter().map(|byte| format!("{byte:02x}")).collect()
    }
}

/// Plans a move to a new parent. Without a new parent, the organisation becomes a root.
///
/// Needs `organisations.move` at the old and the new parent. Organisations that the caller may not see are
/// reported as not found.
///
/// # Errors
///
/// - [`Error::MovePointless`] for a move below itself or to its current parent.
/// - [`Denied::Archived`] if the organisation or the new parent is archived.
/// - [`Denied::Suspended`] if either root is suspended.
/// - [`Error::ResourceProtected`] if anything in it is protected, and the caller may not move at the platform.
/// - [`Error::DepthExceeded`] if the tree would become too deep.
/// - [`Error::RoleLeftBehind`] if a custom role of the old root is in use in the moved organisations.
/// - [`Error::ExternalIdExists`] if an organisation of the new root has the external identifier of a moved one.
/// - [`Error::LastOwner`] if it would become a root without a permanent owner who stays.
/// - [`Denied::Reservation`] if either root has reserved roles, and the caller may not move at the platform.
/// - [`Denied::AboveCeiling`] if the members would get another `user` or `approver` that the caller cannot
///   give.
pub(crate) async fn plan(
    service: &Organisations,
    call: &Call,
    connection: &db::Connection,
    id: Uuid,
    new_parent: Option<Uuid>,
    bindings: &Bindings,
) -> Result<MovePlan, Error> {
    let at_new = authorise(service, call, connection, id, new_parent).await?;
    let mut plan = find(connection, id, new_parent).await?.ok_or(Error::OrganisationNotFound)?;
    plan.ending = bindings.ending(connection, id, &plan.left()).await?;
    refuse(service, call, connection, &plan).await?;
    plan.require_to_change_reservation(call, &at_new)?;
    // The members of the moved organisations get the permissions of these roles there.
    let grantor = Grantor { kind: call.grantor_kind(), rights: &at_new, to_self: false };
    for (old, new) in exchanged_roles(connection, &plan).await? {
        plan.exchanged.push(grantor.replace(old, new)?);
    }
    Ok(plan)
}

/// Checks that the caller may move the organisation, and returns their rights at the new parent.
pub(super) async fn authorise(
    service: &Organisations,
    call: &Call,
    connection: &db::Connection,
    id: Uuid,
    new_parent: Option<Uuid>,
) -> Result<Rights, Error> {
    organisation::require_not_platform(id)?;
    let rights = service.rights(call, connection, id).await?;
    rights.require(Permission::OrganisationsRead)?;
    rights.require_to_move()?;
    if new_parent == Some(PLATFORM) {
        return Err(Error::OrganisationNotFound);
    }
    let at_new = service.rights(call, connection, new_parent.unwrap_or(PLATFORM)).await?;
    match new_parent {
        Some(_) => at_new.require(Permission::OrganisationsMove)?,
        // Everybody may know that there is a platform.
        None => at_new.require_at_known(Permission::OrganisationsMove)?,
    }
    if rights.archived {
        return Err(Denied::Archived.into());
    }
    rights.require_active()?;
    Ok(at_new)
}

async fn find(
    connection: &db::Connection,
    id: Uuid,
    new_parent: Option<Uuid>,
) -> Result<Option<MovePlan>, DbErr> {
    let mut before = chain(connection, id).await?;
    if before.is_empty() {
        return Ok(None);
    }
    let moved = before.remove(0);
    let after = match new_parent {
        Some(parent) => chain(connection, parent).await?,
        None => Vec::new(),
    };
    let nodes = ancestor::Entity::find()
        .select_only()
        .column(ancestor::Column::OrganisationId)
        .filter(ancestor::Column::AncestorId.eq(id))
        .order_by_asc(ancestor::Column::OrganisationId)
        .into_tuple()
        .all(connection)
        .await?;
    Ok(Some(MovePlan { moved, before, after, nodes, exchanged: Vec::new(), ending: Vec::new() }))
}

/// Finds the roles `user` and `approver` that differ between the old root and the new one.
async fn exchanged_roles(
    connection: &db::Connection,
    plan: &MovePlan,
) -> Result<Vec<(Uuid, Role)>, DbErr> {
    let Some(root_left) = plan.root_left() else { return Ok(Vec::new()) };
    let mut exchanged = Vec::new();
    for built_in in [BuiltIn::User, BuiltIn::Approver] {
        let key = role::Column::FoldedKey.eq(built_in.key());
        let own = async |root| role::of_root(root).filter(key.clone()).one(connection).await;
        let old = own(root_left).await?.map_or(built_in.id(), |own| own.id);
        // An organisation that becomes a root has no roles of its own yet.
        let new = own(plan.new_root()).await?.map_or_else(|| built_in.role(), |own| own.role());
        if old != new.id {
            exchanged.push((old, new));
        }
    }
    Ok(exchanged)
}

async fn refuse(
    service: &Organisations,
    call: &Call,
    connection: &db::Connection,
    plan: &MovePlan,
) -> Result<(), Error> {
    let MovePlan { moved, after, .. } = plan;
    let below_itself = after.iter().any(|node| node.id == moved.id);
    if below_itself || moved.parent_id == Some(plan.to()) {
        return Err(Error::MovePointless);
    }
    // The root's provider would keep the accounts that it has bound, and so reach into another tenant.
    let has_directory = match plan.root_left() {
        Some(root) => directory::of_root(root).exists(connection).await?,
        None => false,
    };
    // A draft is not known here, and needs the setting to become active.
    if has_directory || moved.allows_own_sso {
        return Err(Error::RootHasSso);
    }
    let protected = protection::in_subtree(moved.id);
    let now = service.clock.now();
    if protection::refuses(connection, call, protected, Permission::OrganisationsMove, now).await? {
        return Err(Error::ResourceProtected);
    }
    let deepest = ancestor::Entity::find()
        .filter(ancestor::Column::AncestorId.eq(moved.id))
        .order_by_desc(ancestor::Column::Distance)
        .one(connection)
        .await?;
    let height = deepest.map_or(0, |row| row.distance);
    require_depth(service, moved.depth + plan.depth_change() + height)?;
    if let Some(root) = plan.root_left() {
        let mut roles = role::of_root(root).all(connection).await?;
        // Every root has these, with its own permissions or the usual ones.
        roles.retain(|role| role.replaces().is_none());
        if let Some(role) = usage::in_use_below(connection, &roles, moved.id).await? {
            return Err(Error::RoleLeftBehind { role });
        }
        let shared =
            organisation::find_shared_external_id(connection, moved.id, plan.new_root()).await?;
        if let Some(other) = shared {
            return Err(taken_by(connection, call, other, service.clock.now()).await?);
        }
    }
    let becomes_root = after.is_empty();
    if becomes_root {
        let leaving = plan.ending.iter().map(|it| it.subject_id);
        let staying = membership::permanent_owners(connection, moved.id, service.clock.now())
            .filter(membership_role::Column::IsFromGroup.eq(false))
            .filter(membership_role::Column::SubjectId.is_not_in(leaving));
        staying.one(connection).await?.ok_or(Error::LastOwner)?;
    }
    Ok(())
}

impl Rights {
    /// Requires the right to move the organisation away: `organisations.move` at its parent.
    pub(crate) fn require_to_move(&self) -> Result<(), Denied> {
        let needed = Permission::OrganisationsMove;
        if self.allow_from(1, needed) { Ok(()) } else { Err(Denied::Missing(needed)) }
    }
}
