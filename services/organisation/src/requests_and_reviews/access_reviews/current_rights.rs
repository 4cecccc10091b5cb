//! The rights that the members of a review have now.

use std::collections::{HashMap, HashSet};

use api::organisation::v1::{Membership, MembershipState};
use kernel::{Time, Uuid};
use prost::Message as _;
use sea_orm::{DbErr, QueryFilter as _, Select};

use crate::{
    domain::role::{BuiltIn, Role, Roles},
    entity::{
        access_review::Model,
        access_review_item::{self as item, Decision},
        membership,
        organisation::{self, PLATFORM},
        role,
    },
    foundation::grants::{MemberKey, last_owner::find_last_owner},
    members::memberships::view,
};

const INACTIVE_DAYS: i32 = 90;

/// The present state of some items. It has nothing about organisations that have moved out of the review.
pub(super) struct Present {
    chains: HashMap<Uuid, Vec<organisation::Model>>,
    /// `None` for a member without the reviewed application.
    pub members: HashMap<MemberKey, Option<Held>>,
    membership_ids: HashMap<MemberKey, Uuid>,
}

/// A membership as the member list shows it. In an application's review, it has only that application.
pub(super) struct Held {
    pub subject: Uuid,
    pub membership: Membership,
    pub roles: Roles,
}

impl Present {
    /// Reads the state with the same few queries for any number of items.
    pub async fn read(
        connection: &db::Connection,
        review: &Model,
        items: &[item::Model],
        now: Time,
    ) -> Result<Self, DbErr> {
        let rows = memberships_of(connection, items).all(connection).await?;
        let mut roles = view::roles_of(connection, &rows).await?;
        let applications = view::stored_applications_of(connection, &rows).await?;
        let protos = view::build_protos(connection, rows.clone(), now).await?;
        let places = items.iter().map(|it| it.organisation_id).collect();
        let chains = covered(connection, review, places).await?;
        let only = review.application_id.map(|id| id.to_string());
        let mut members = HashMap::new();
        for ((row, mut membership), mut applications) in rows.iter().zip(protos).zip(applications) {
            let Some(chain) = chains.get(&row.organisation_id) else { continue };
            applications.retain(|it| only.as_ref().is_none_or(|id| *id == it.id));
            let has_access = only.is_none() || !applications.is_empty();
            membership.applications = applications;
            // A review is about rights, and its reviewer may have no right to read members.
            membership.attributes.clear();
            membership.organisation_display_name.clone_from(&chain[0].display_name);
            let key = (row.subject_id, row.organisation_id);
            let roles = roles.remove(&key).unwrap_or_default();
            let roles = roles.iter().map(role::Model::role).collect();
            let held = Held { subject: row.subject_id, membership, roles };
            members.insert(key, has_access.then_some(held));
        }
        let membership_ids =
            rows.iter().map(|it| ((it.subject_id, it.organisation_id), it.id)).collect();
        Ok(Self { chains, members, membership_ids })
    }

    /// Returns the membership of an item. `None` if the reviewed access has ended.
    pub fn held(&self, row: &item::Model) -> Option<&Held> {
        self.members.get(&row.member())?.as_ref()
    }

    /// Returns the last owners among the members. It costs one query for each root that has owners among them.
    pub async fn find_last_owners(
        &self,
        connection: &db::Connection,
        now: Time,
    ) -> Result<Vec<MemberKey>, DbErr> {
        let mut places = HashSet::new();
        let mut found = Vec::new();
        for ((_, place), held) in &self.members {
            let is_owner = held.as_ref().is_some_and(|it| it.roles.contains(BuiltIn::Owner.id()));
            if is_owner && places.insert(*place) {
                let owner = find_last_owner(connection, &self.chains[place][0], now).await?;
                found.extend(owner.map(|subject| (subject, *place)));
            }
        }
        Ok(found)
    }

    /// True if an item's membership has ended, while its organisation is still in the review.
    ///
    /// That includes a member who is back: their membership is then newer than the item.
    pub fn has_ended(&self, row: &item::Model) -> bool {
        self.chains.contains_key(&row.organisation_id)
            && self.membership_ids.get(&row.member()).is_none_or(|id| *id > row.id)
    }

    /// Returns the value that closing stores in [`item::Model::closing_rights`].
    pub fn closing_rights(&self, row: &item::Model) -> Option<Vec<u8>> {
        let is_covered = self.chains.contains_key(&row.organisation_id);
        is_covered.then(|| self.held(row).map(Held::encode).unwrap_or_default())
    }

    /// Sets the rights and the priority of new items, and drops those that the review does not cover.
    pub async fn describe(
        &self,
        connection: &db::Connection,
        mut items: Vec<item::Model>,
        now: Time,
    ) -> Result<Vec<item::Model>, DbErr> {
        let is_inactive = membership::is_inactive(INACTIVE_DAYS, now);
        let inactive = memberships_of(connection, &items).filter(is_inactive);
        let inactive = inactive.all(connection).await?;
        let inactive: HashSet<_> =
            inactive.iter().map(|it| (it.subject_id, it.organisation_id)).collect();
        items.retain_mut(|row| {
            let Some(held) = self.held(row) else { return false };
            let is_active = !inactive.contains(&row.member());
            row.priority = vec![u8::from(is_active), u8::from(!held.is_administrator())];
            row.rights = held.encode();
            !self.open_chain(row.organisation_id).is_empty()
        });
        Ok(items)
    }

    /// Returns an organisation and its ancestors. Empty if it is archived or has moved out of the review.
    pub fn open_chain(&self, place: Uuid) -> Vec<Uuid> {
        let chain = self.chains.get(&place).filter(|it| it[0].archived_by.is_none());
        chain.into_iter().flatten().map(|it| it.id).collect()
    }

    /// Sets whether an item's decision is outdated, or why it has none.
    pub fn compare(&self, row: &mut item::Model) -> Result<(), DbErr> {
        // Nobody can decide it again, and the old decision must not count as valid.
        if row.is_outdated && !self.chains.contains_key(&row.organisation_id) {
            row.decider_id = None;
            row.decided_at = None;
        }
        row.is_moved &= !self.members.contains_key(&row.member());
        let held = self.held(row).map(|it| &it.membership);
        if row.decided_at.is_none() {
            row.decision = match (held, row.reviewer_organisation_id) {
                (None, _) => Decision::Gone,
                (_, None) => Decision::NotReviewable,
                _ => Decision::Undecided,
            };
        }
        row.is_outdated = match (row.decision, held) {
            (Decision::Keep, Some(held)) => etag(held) != etag(&row.recorded()?),
            (Decision::Suspend, Some(held)) => held.state() != MembershipState::Suspended,
            (Decision::Remove, Some(_)) => true,
            _ => false,
        };
        Ok(())
    }
}

impl Held {
    /// Returns the rights as an item stores them, without personal data.
    pub fn encode(&self) -> Vec<u8> {
        let all = self.membership.clone();
        let rights = Membership {
            organisation_display_name: all.organisation_display_name,
            is_service_account: all.is_service_account,
            roles: all.roles,
            role_display_names: all.role_display_names,
            applications: all.applications,
            state: all.state,
            valid_from: all.valid_from,
            expires_at: all.expires_at,
            ..Default::default()
        };
        rights.encode_to_vec()
    }

    fn is_administrator(&self) -> bool {
        self.roles.iter().any(Role::is_administrative)
    }
}

/// Returns a hash of a membership's roles, applications, dates and suspension. A new name does not change it.
///
/// A role that begins or ceases to apply below is another right.
pub(super) fn etag(membership: &Membership) -> String {
    let applications = membership.applications.iter();
    let mut parts =
        Vec::from_iter(applications.map(|it| format!("{} {}", it.id, it.roles.join(" "))));
    for it in &membership.applications {
        parts.extend(it.roles_applying_below.iter().map(|role| format!("below {} {role}", it.id)));
    }
    parts.sort_unstable();
    parts.push(membership.roles.join(" "));
    parts.push((membership.state() == MembershipState::Suspended).to_string());
    let dates = [membership.valid_from, membership.expires_at];
    parts.extend(dates.map(|it| it.unwrap_or_default().seconds.to_string()));
    let hash = kernel::sha256(parts.join("\n").as_bytes());
    hash[..8].iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Returns the given organisations that are still in the review's subtree, each with its ancestors.
pub(super) async fn covered(
    connection: &db::Connection,
    review: &Model,
    places: Vec<Uuid>,
) -> Result<HashMap<Uuid, Vec<organisation::Model>>, DbErr> {
    let top = review.organisation_id;
    let mut chains = organisation::chains(connection, places).await?;
    chains.retain(|_, chain| top == PLATFORM || chain.iter().any(|it| it.id == top));
    Ok(chains)
}

fn memberships_of(
    connection: &db::Connection,
    items: &[item::Model],
) -> Select<membership::Entity> {
    let key = [membership::Column::SubjectId, membership::Column::OrganisationId];
    db::by_keys::<membership::Entity, _>(connection, &key, items.iter().map(item::Model::member))
}
