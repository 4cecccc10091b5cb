//! The organisations into which one caller invites, each read once.

use std::collections::{HashMap, HashSet, hash_map::Entry};

use db::DbErr;
use kernel::Uuid;

use crate::{
    Organisations,
    domain::{invitation_policy::InvitationPolicy, rights::Rights, role::RoleKey},
    entity::{application, membership, organisation},
    foundation::{call::Call, grants::ResolvedOffer},
};

/// The cache key of an offer: its roles at the organisation, its application, and its named and default roles there.
type OfferKey = (Vec<RoleKey>, Option<Uuid>, Vec<RoleKey>, Option<String>);

/// An organisation that people are invited into: the caller's rights there, and the organisation's invitation policy.
pub(super) struct Destination {
    pub rights: Rights,
    pub policy: InvitationPolicy,
    /// The policy's default application, if the organisation can use it and it grants a default role to invitees.
    pub default_application: Option<Uuid>,
    /// Caches the results of `Offer::resolve`, which looks up an offer's roles and application in the database.
    ///
    /// `resolve` can also change the offer's `application_roles`. So each value includes that list as it was after the
    /// change, and a cache hit copies the list into the offer.
    pub offers: HashMap<OfferKey, (ResolvedOffer, Vec<RoleKey>)>,
    /// The email domains that have already passed the policy's check.
    pub domains: HashSet<String>,
}

/// A cache of [`Destination`]s by organisation id, for the invitations of one caller.
#[derive(Default)]
pub(crate) struct Destinations(HashMap<Uuid, Destination>);

impl Destinations {
    /// Returns the caller's rights and the invitation policy at an organisation. Loads them at the first use.
    pub(super) async fn of(
        &mut self,
        service: &Organisations,
        call: &Call,
        organisation: Uuid,
    ) -> Result<&mut Destination, DbErr> {
        call.set_organisation(organisation);
        match self.0.entry(organisation) {
            Entry::Occupied(known) => Ok(known.into_mut()),
            Entry::Vacant(new) => {
                let database = service.database.read();
                let now = service.clock.now();
                let (held, chain) =
                    membership::rights_and_chain(database, call.subject, organisation, now).await?;
                let rights = match call.is_operator() {
                    // Usher itself and the provisioning account have rights without a membership.
                    true => call.rights(database, organisation, now).await?,
                    // An application that acts for a person can use only some of the rights that the person holds.
                    false => call.usable(database, held, organisation).await?,
                };
                let policy = organisation::invitation_policy_of(chain);
                let default = match policy.default_application() {
                    Some(id) => application::find_usable(database, id, organisation).await?,
                    None => None,
                };
                let default = default.filter(|found| found.application.assign_on_invite);
                Ok(new.insert(Destination {
                    rights,
                    policy,
                    default_application: default.map(|found| found.application.id),
                    offers: HashMap::new(),
                    domains: HashSet::new(),
                }))
            }
        }
    }
}
