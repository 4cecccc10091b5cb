use proptest::{collection::vec, option, prelude::*, sample::Index, strategy::Union};

use super::model::Hours;
use crate::domain::permission::{Permission, Permissions};

/// The kinds of steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Deed {
    Create,
    Archive,
    Restore,
    Move,
    CreateRole,
    ChangeRole,
    DeleteRole,
    Add,
    SetRoles,
    SetTime,
    Suspend,
    Resume,
    Remove,
    Invite,
    Accept,
    Decline,
    Revoke,
    Reissue,
    Pass,
}

/// The topics of steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Topic {
    Tree,
    Roles,
    Members,
    Invitations,
    Time,
}

/// The kinds of steps with their weights in the random choice.
pub(super) const DEEDS: [(u32, Deed); 19] = [
    (5, Deed::Create),
    (3, Deed::Archive),
    (3, Deed::Restore),
    (4, Deed::Move),
    (4, Deed::CreateRole),
    (4, Deed::ChangeRole),
    (4, Deed::DeleteRole),
    (6, Deed::Add),
    (3, Deed::SetRoles),
    (3, Deed::SetTime),
    (4, Deed::Suspend),
    (6, Deed::Resume),
    (3, Deed::Remove),
    (8, Deed::Invite),
    (7, Deed::Accept),
    (3, Deed::Decline),
    (2, Deed::Revoke),
    (4, Deed::Reissue),
    (5, Deed::Pass),
];

/// The intended outcome of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Aim {
    Done,
    /// Refused to a person who has the permission, because of another rule.
    RefusedByAnotherRule,
    /// Any outcome.
    Anything,
}

/// A random step. The person and the things in it are chosen later, from what exists at that time.
#[derive(Clone, Debug)]
pub(super) struct Step {
    pub deed: Deed,
    pub aim: Aim,
    place: Index,
    pub roles: Vec<Index>,
    pub permissions: Permissions,
    /// Another role. If it is set, the step may also continue an earlier one, such as an addition after an
    /// invitation.
    pub instead: Option<Index>,
    /// In how many hours a membership begins.
    pub begins: Option<Hours>,
    /// How many hours a membership lasts.
    pub lasts: Option<Hours>,
    pub passes: Hours,
}

/// Draws the steps of a life. Most of them are about two topics, so that steps which need each other come
/// together.
pub(super) fn some(focus: [Topic; 2]) -> impl Strategy<Value = Vec<Step>> {
    let weight = |deed: Deed| if focus.contains(&deed.topic()) { 4 } else { 1 };
    let deeds = DEEDS.map(|(often, deed)| (often * weight(deed), Just(deed)));
    let deed = Union::new_weighted(deeds.to_vec());
    let aim = prop_oneof![
        5 => Just(Aim::Done),
        4 => Just(Aim::RefusedByAnotherRule),
        1 => Just(Aim::Anything),
    ];
    let time = (option::weighted(0.3, 1..12_i64), option::weighted(0.3, 1..24_i64), 1..16_i64);
    let step = (deed, aim, any::<Index>(), vec(any::<Index>(), 1..4));
    let step = (step, permissions(), option::of(any::<Index>()), time).prop_map(
        |((deed, aim, place, roles), permissions, instead, (begins, lasts, passes))| Step {
            deed,
            aim,
            place,
            roles,
            permissions,
            instead,
            begins,
            lasts,
            passes,
        },
    );
    vec(step, 50..100)
}

/// Draws a set of permissions. Most sets contain `organisations.read`, because little is possible without it.
fn permissions() -> impl Strategy<Value = Permissions> {
    // `sso.manage` counts like all permissions, which the property test of the grant ceiling covers.
    let all = 0..=Permissions::all().bits() - Permission::SsoManage.bit();
    (all.clone(), all, prop::bool::weighted(0.9)).prop_map(|(some, others, sees)| {
        let reads = if sees { Permission::OrganisationsRead.bit() } else { 0 };
        Permissions::from_bits(some & others | reads)
    })
}

impl Deed {
    pub(super) fn topic(self) -> Topic {
        match self {
            Self::Create | Self::Archive | Self::Restore | Self::Move => Topic::Tree,
            Self::CreateRole | Self::ChangeRole | Self::DeleteRole => Topic::Roles,
            Self::Add | Self::SetRoles | Self::SetTime => Topic::Members,
            Self::Suspend | Self::Resume | Self::Remove => Topic::Members,
            Self::Invite | Self::Accept | Self::Decline => Topic::Invitations,
            Self::Revoke | Self::Reissue => Topic::Invitations,
            Self::Pass => Topic::Time,
        }
    }
}

impl Step {
    /// Chooses a candidate that fits the aim of the step. Returns `None` if no candidate fits.
    pub(super) fn choose<T>(
        &self,
        all: impl Iterator<Item = T>,
        may: impl Fn(&T) -> bool,
        can: impl Fn(&T) -> bool,
    ) -> Option<T> {
        let aimed_at = |it: &T| match self.aim {
            Aim::Done => can(it),
            Aim::RefusedByAnotherRule => may(it) && !can(it),
            Aim::Anything => true,
        };
        let mut all: Vec<_> = all.filter(aimed_at).collect();
        (!all.is_empty()).then(|| all.swap_remove(self.place.index(all.len())))
    }
}
