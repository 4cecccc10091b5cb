//! Shows the refusal of a member who has more time than an invitation offers, before they try to accept it.

use std::collections::HashMap;

use kernel::Time;
use sea_orm::{QuerySelect as _, entity::prelude::*};

use super::AcceptanceContext;
use crate::{
    domain::{rights::Denied, validity::Validity},
    entity::{
        invitation::Model,
        membership,
        membership_role::{self, Column},
    },
    foundation::grants::MemberKey,
};

impl AcceptanceContext {
    /// A member whose roles all come from groups passes, because their membership takes the offer's end.
    pub(super) fn require_member_within_dates(
        &self,
        offer: &Model,
        now: Time,
    ) -> Result<(), Denied> {
        let Some(member) = self.member(offer, now) else { return Ok(()) };
        let held = Validity { valid_from: member.valid_from, expires_at: member.expires_at };
        let is_direct = self.direct_members.contains(&(member.subject_id, member.organisation_id));
        if is_direct && held.exceeds(offer.validity(), now) {
            return Err(Denied::OutlastsOffer);
        }
        Ok(())
    }
}

/// Returns those of the members who are offered a start or an end, and have a role that no group gives.
pub(super) async fn find_direct(
    connection: &db::Connection,
    offers: &[Model],
    members: &HashMap<MemberKey, membership::Model>,
) -> Result<Vec<MemberKey>, DbErr> {
    let dated = offers.iter().filter(|offer| offer.validity() != Validity::default());
    let invitees = dated.map(|offer| (offer.invitee_id, offer.organisation_id));
    let invitees = Vec::from_iter(invitees.filter(|key| members.contains_key(key)));
    if invitees.is_empty() {
        return Ok(invitees);
    }
    let key = [Column::SubjectId, Column::OrganisationId];
    let roles = db::by_keys::<membership_role::Entity, _>(connection, &key, invitees);
    let direct = roles.filter(Column::IsFromGroup.eq(false));
    direct.select_only().columns(key).into_tuple().all(connection).await
}
