use kernel::{AuditReason, Time, Uuid};
use sea_orm::DbErr;

use crate::{
    domain::{
        permission::Permissions,
        rights::Rights,
        role::{BuiltIn, Roles},
    },
    entity::{membership, role},
    foundation::grants::{Holding, MemberKey},
};

/// What a decision has taken from a person at an organisation.
pub(crate) enum Loss<'a> {
    /// The membership has ended or is suspended.
    Membership,
    /// The membership's time after this new end.
    TimeAfter(Time),
    /// These permissions. The second are those of the root's own `user`, which some built-in roles include.
    Permissions(Permissions, Permissions),
    /// These roles in an application.
    ApplicationRoles(&'a Roles),
    /// All access to this application, with these roles.
    Application(Uuid, &'a Roles),
}

impl Loss<'_> {
    /// Returns the loss of a member who had the roles `before`. `None` if their new roles allow as much.
    pub(crate) async fn between(
        connection: &db::Connection,
        (subject, organisation): MemberKey,
        before: &Roles,
        after: &Roles,
    ) -> Result<Option<Self>, DbErr> {
        let taken: Roles = before.iter().filter(|role| !after.contains(role.id)).cloned().collect();
        if taken.is_empty() {
            return Ok(None);
        }
        let among = role::assignable_at(organisation);
        let user = role::find_stored(connection, among, BuiltIn::User.key()).await?;
        let of_users = user.unwrap_or_default().permissions();
        // A group can take its role away at any time, so that makes up for no more than what `user` allows.
        let mut held = membership::held_roles(connection, subject, organisation).await?;
        let has_group = held.iter().any(|(_, is_from_group)| *is_from_group);
        held.retain(|(_, is_from_group)| !is_from_group);
        let kept = given_by(&held.into_iter().map(|(role, _)| role).collect(), of_users);
        let kept = if has_group { kept.union(of_users) } else { kept };
        let lost = given_by(&taken, of_users).without(kept);
        Ok((lost != Permissions::NONE).then_some(Self::Permissions(lost, of_users)))
    }

    /// Returns true if a holding has a lost permission or role.
    pub(super) fn is_in(&self, holding: &Holding) -> bool {
        let has_any = |lost: &Roles| holding.role_ids().iter().any(|id| lost.contains(*id));
        match *self {
            Self::Membership => true,
            Self::TimeAfter(_) => false,
            Self::Permissions(lost, of_users) => {
                given_by(&holding.roles, of_users).intersection(lost) != Permissions::NONE
            }
            Self::ApplicationRoles(lost) | Self::Application(_, lost) => has_any(lost),
        }
    }

    /// Returns the roles in applications that stay. `None` if all do. `is_there` is false below the loss.
    pub(super) fn trim_access(&self, holding: &Holding, is_there: bool) -> Option<Vec<Uuid>> {
        let is_lost = |(application, role): &(Uuid, Uuid)| match *self {
            Self::Membership => true,
            Self::TimeAfter(_) | Self::Permissions(..) => false,
            Self::Application(id, _) if is_there => *application == id,
            Self::Application(_, lost) | Self::ApplicationRoles(lost) => lost.contains(*role),
        };
        let all = holding.access.iter();
        let all = all.flat_map(|(id, access)| access.roles.iter().map(|role| (*id, role.id)));
        let (lost, kept): (Vec<_>, Vec<_>) = all.partition(is_lost);
        (!lost.is_empty()).then(|| kept.into_iter().map(|(_, role)| role).collect())
    }

    pub(super) fn reason(&self) -> AuditReason {
        match self {
            Self::Membership | Self::TimeAfter(_) => AuditReason::MembershipEnded,
            Self::Permissions(..) | Self::ApplicationRoles(_) => AuditReason::RoleLost,
            Self::Application(..) => AuditReason::AccessWithdrawn,
        }
    }
}

fn given_by(roles: &Roles, user_permissions: Permissions) -> Permissions {
    Rights { user_permissions, ..Rights::default() }.given_by_all(roles)
}
