use kernel::{Time, Uuid};

use crate::{domain::role::Roles, entity::membership};

/// The effects of a write on the rights of members.
///
/// A write for a whole role, application or directory lists none, because they can be millions.
#[derive(Debug, Default)]
#[must_use = "pass it to `consequences::apply`"]
pub(crate) struct Difference(pub Vec<(MemberKey, Effect)>);

/// The identifiers of a subject and an organisation.
pub(crate) type MemberKey = (Uuid, Uuid);

/// One change of a membership, or of its access to an application.
#[derive(Debug)]
pub(crate) enum Effect {
    Created {
        roles: Roles,
        has_attributes: bool,
    },
    Updated {
        before: Roles,
        roles: Roles,
        /// The membership's new end, if it had none before, or a later one.
        earlier_end: Option<Time>,
    },
    Begun,
    Suspended,
    Resumed,
    Ended,
    /// `lost` has the member's other roles in the application that have ended.
    AccessGranted {
        application: Uuid,
        roles: Roles,
        lost: Roles,
        /// True if they have lost a role, and have no greater one.
        is_demotion: bool,
    },
    AccessWithdrawn(Uuid),
}

impl Difference {
    pub(super) fn of(member: &membership::Model, effect: Effect) -> Self {
        Self(vec![((member.subject_id, member.organisation_id), effect)])
    }
}
