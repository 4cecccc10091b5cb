use std::collections::BTreeMap;

use kernel::{Time, Uuid};

use crate::{
    domain::{role::Roles, validity::Validity},
    entity::membership,
};

/// The effects of a write on the rights of members.
///
/// A write for a whole built-in role, application or directory lists none, because they can be millions.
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
        validity: Validity,
        is_suspended: bool,
        has_attributes: bool,
    },
    /// If a deleted role gives way to another, the lists have only these two, and the validity is left out.
    Updated {
        before: Roles,
        /// The roles that the grantor has named, or else all.
        roles: Roles,
        after: Roles,
        validity_before: Validity,
        validity: Validity,
        /// The membership's new end, if it had none before, or a later one.
        earlier_end: Option<Time>,
    },
    Begun,
    Suspended,
    Resumed,
    /// The membership had these roles, and these in applications.
    Ended {
        roles: Roles,
        access: BTreeMap<Uuid, Roles>,
    },
    /// `lost` has the member's other roles in the application that have ended.
    AccessGranted {
        application: Uuid,
        roles: Roles,
        /// Those of `roles` that the member did not have.
        added: Roles,
        lost: Roles,
        /// True if they have lost a role, and have no greater one.
        is_demotion: bool,
    },
    /// The member had these roles in the application.
    AccessWithdrawn(Uuid, Roles),
}

impl Difference {
    pub(super) fn of(member: &membership::Model, effect: Effect) -> Self {
        Self(vec![((member.subject_id, member.organisation_id), effect)])
    }
}
