//! Finds the people who can decide on an access request.

use kernel::{Time, Uuid};
use sea_orm::{QueryOrder as _, QuerySelect as _, QueryTrait as _, entity::prelude::*};

use super::who_may_decide::RequestFacts;
use crate::{
    domain::{
        permission::Permission,
        rights::{GrantorKind, Rights},
    },
    entity::{
        access_request::Model,
        ancestor,
        membership::{self, is_active, is_of_held_role},
        membership_role,
        organisation::PLATFORM,
        role,
    },
};

/// Approvers who are asked to decide on one access request. The longest-standing members come first.
const MAX_APPROVERS: usize = 100;
/// Members of one organisation who are considered as approvers of an access request, or as reviewers.
const MAX_CANDIDATES: u64 = 500;

/// The people who can decide on a request.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Approvers {
    pub people: Vec<Uuid>,
    /// True if nobody can decide at the organisation or above it, so that the request goes to the platform.
    pub none_near: bool,
    /// The people who must not decide ([`RequestFacts::excluded`]).
    pub excluded: Vec<Uuid>,
}

/// Returns the people who can decide on a request now.
///
/// [`RequestFacts::require`] says who can. They belong to the nearest organisation that has such people, from the
/// request's organisation up to its root.
///
/// If no organisation has such people, the request goes to the platform's support: everybody who holds
/// `requests.decide` at the platform, whatever else they hold.
pub(crate) async fn find_approvers(
    connection: &db::Connection,
    request: &Model,
    now: Time,
) -> Result<Approvers, DbErr> {
    let facts = RequestFacts::read(connection, std::slice::from_ref(request), now).await?;
    let (excluded, organisation) = (facts.excluded(request), request.organisation_id);
    let nodes = ancestor::Entity::find()
        .filter(ancestor::Column::OrganisationId.eq(organisation))
        .filter(ancestor::Column::AncestorId.ne(PLATFORM))
        .order_by_asc(ancestor::Column::Distance)
        .all(connection)
        .await?;
    for node in nodes {
        let holders =
            find_holders(connection, node.ancestor_id, Permission::RequestsDecide, &excluded, now)
                .await?;
        let places: Vec<_> = holders.iter().map(|it| (*it, organisation)).collect();
        let mut rights = membership::rights_of_all(connection, &places, now).await?;
        let mut people = holders;
        people.retain(|it| {
            let rights = rights.remove(&(*it, organisation)).unwrap_or_default();
            // An archived organisation keeps its approvers. They can decide when it is restored.
            let rights = Rights { archived: false, ..rights };
            // A reserved role goes to all staff, even if one of them is a member here, as a root's creator is.
            if facts.is_for_reserved(request, &rights) {
                return false;
            }
            facts.require(request, *it, &rights, GrantorKind::Person).is_ok()
        });
        people.truncate(MAX_APPROVERS);
        if !people.is_empty() {
            return Ok(Approvers { people, none_near: false, excluded });
        }
    }
    let mut people =
        find_holders(connection, PLATFORM, Permission::RequestsDecide, &excluded, now).await?;
    people.truncate(MAX_APPROVERS);
    Ok(Approvers { people, none_near: true, excluded })
}

/// Returns the people with a role at exactly this organisation that has a permission. Those who have
/// been members longest come first.
pub(crate) async fn find_holders(
    connection: &db::Connection,
    node: Uuid,
    permission: Permission,
    excluded: &[Uuid],
    now: Time,
) -> Result<Vec<Uuid>, DbErr> {
    let roles = role::Entity::find().filter(role::allowing(permission));
    let roles = roles.select_only().column(role::Column::Id).into_query();
    let held = membership_role::Entity::find()
        .select_only()
        .column(membership_role::Column::SubjectId)
        .column(membership::Column::Id)
        .distinct()
        .filter(membership_role::Column::RoleId.in_subquery(roles))
        .filter(membership_role::Column::OrganisationId.eq(node))
        .filter(membership_role::Column::SubjectId.is_not_in(excluded.iter().copied()))
        .filter(is_active(now))
        .filter(membership::Column::IsServiceAccount.eq(false))
        .order_by_asc(membership::Column::Id)
        .limit(MAX_CANDIDATES);
    // SQLite would otherwise walk all members in their order, to find the few holders.
    let held = db::ordered_join(connection, held, membership::Entity, is_of_held_role());
    let rows = held.into_tuple::<(Uuid, Uuid)>().all(connection).await?;
    Ok(rows.into_iter().map(|(subject, _)| subject).collect())
}
