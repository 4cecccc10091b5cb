//! Decides which changes bring a Keycloak user in sync with Usher. No I/O.

use std::sync::LazyLock;

use anyhow::{bail, ensure};

use crate::{
    desired::DesiredUser,
    realm::{Group, Profile, Role, User},
};

static NO_ACCESS: LazyLock<DesiredUser> = LazyLock::new(DesiredUser::default);

/// The part of a realm that the service manages. Other groups and roles are never changed.
pub(crate) struct Scope {
    /// The group above the managed groups.
    pub parent: Group,
    /// All roles of the role client.
    pub roles: Vec<Role>,
    /// The attributes without which the realm refuses to write a user.
    pub required: Vec<String>,
}

/// Keycloak's state for one person.
pub(crate) struct Actual<'a> {
    pub scope: &'a Scope,
    /// The users that are linked to the person, whoever created them.
    pub linked: Vec<User>,
    /// The managed user of the person, linked or not.
    pub user: Option<ActualUser>,
}

/// A user with its groups and roles.
pub(crate) struct ActualUser {
    pub user: User,
    pub groups: Vec<Group>,
    /// The roles of the role client that the user lacks.
    pub lacking_roles: Vec<Role>,
}

/// One write to a user.
pub(crate) enum Change<'a> {
    EndSessions,
    RemoveGroup(&'a Group),
    RemoveRole(&'a Role),
    /// Adds the user to the group of this name directly below the parent.
    AddGroup(&'a str),
    AddRole(&'a Role),
    /// Sends nothing but `enabled: false`, so that no refused field keeps the user enabled.
    Disable,
    /// Replaces the profile, which also enables the user.
    SetProfile(Profile),
}

impl Change<'_> {
    pub(crate) fn is_removal(&self) -> bool {
        !matches!(self, Self::AddGroup(_) | Self::AddRole(_) | Self::SetProfile(_))
    }
}

/// The changes to make, in order.
pub(crate) struct Plan<'a> {
    pub changes: Vec<Change<'a>>,
    /// An error if the user differs even after the changes, until an operator acts.
    pub outcome: anyhow::Result<()>,
}

/// Returns true if a user must be created before [`plan`], which needs to see the realm's default groups and roles on it.
pub(crate) fn needs_user(linked: &[User], desired: &DesiredUser) -> bool {
    linked.is_empty() && desired.profile.enabled
}

/// Returns the changes that turn the actual user into the desired one.
pub(crate) fn plan<'a>(actual: &'a Actual<'a>, desired: &'a DesiredUser) -> Plan<'a> {
    let Actual { scope, linked, user } = actual;
    let own = user.as_ref();
    // A user can lose its link, for example by hand. It then proves nothing, and must not keep any rights.
    let is_linked = own.is_some_and(|own| linked.iter().any(|user| user.id == own.user.id));
    let target = if is_linked { desired } else { &NO_ACCESS };
    let check = || match own {
        _ if desired.lacks_address => Ok(()),
        None if !desired.profile.enabled && linked.iter().any(|it| it.profile.enabled) => {
            bail!("an unmanaged Keycloak user is linked to a person without access: disable it")
        }
        _ if !desired.profile.enabled => Ok(()),
        Some(_) if is_linked => require_roles(scope, desired),
        Some(own) => bail!("the user {} has lost its link to Usher: delete it", own.user.username),
        None if linked.is_empty() => bail!("an unmanaged Keycloak user has the email address"),
        None => bail!("an unmanaged Keycloak user is linked to the person"),
    };
    Plan { changes: own.map(|it| changes(scope, it, target)).unwrap_or_default(), outcome: check() }
}

/// Removes rights before it grants any, so that a failure leaves the person with too few.
fn changes<'a>(
    scope: &'a Scope,
    actual: &'a ActualUser,
    desired: &'a DesiredUser,
) -> Vec<Change<'a>> {
    let ActualUser { user, groups, lacking_roles } = actual;
    let below = format!("{}/", scope.parent.path);
    let (kept, lost): (Vec<_>, Vec<_>) =
        groups.iter().filter(|group| group.path.starts_with(&below)).partition(|group| {
            group.parent_id.as_ref() == Some(&scope.parent.id)
                && desired.groups.contains(&group.name)
        });
    let is_desired = |role: &&Role| desired.roles.contains(&role.name);
    let surplus = scope.roles.iter().filter(|it| !lacking_roles.contains(it) && !is_desired(it));
    let mut changes: Vec<_> =
        lost.into_iter().map(Change::RemoveGroup).chain(surplus.map(Change::RemoveRole)).collect();
    let loses_access = user.profile.enabled && !desired.profile.enabled && !desired.lacks_address;
    if !changes.is_empty() || loses_access {
        // Before: after a crash, the retry could find nothing to remove, and would leave the sessions.
        changes.insert(0, Change::EndSessions);
        // After: the person may have signed in meanwhile.
        changes.push(Change::EndSessions);
    }
    if desired.lacks_address {
        return changes;
    }
    let missing = desired.groups.iter().filter(|name| !kept.iter().any(|it| it.name == **name));
    changes.extend(missing.map(|name| Change::AddGroup(name)));
    changes.extend(lacking_roles.iter().filter(is_desired).map(Change::AddRole));
    changes.extend(loses_access.then_some(Change::Disable));
    let profile =
        if desired.profile.enabled { desired.profile.clone() } else { blank(scope, user) };
    changes.extend((user.profile != profile).then_some(Change::SetProfile(profile)));
    changes
}

/// Returns a profile without personal data, which frees the address. Required fields get placeholders.
fn blank(scope: &Scope, user: &User) -> Profile {
    let fill = |name: &str, placeholder: &str| {
        if scope.required.iter().any(|it| it == name) { placeholder } else { "" }.to_owned()
    };
    Profile {
        email: fill("email", &format!("{}@usher.invalid", user.id)),
        first_name: fill("firstName", "-"),
        last_name: fill("lastName", "-"),
        ..Profile::default()
    }
}

fn require_roles(scope: &Scope, desired: &DesiredUser) -> anyhow::Result<()> {
    let unknown: Vec<_> =
        desired.roles.iter().filter(|key| !scope.roles.iter().any(|it| it.name == **key)).collect();
    ensure!(
        unknown.is_empty(),
        "the client of keycloak_role_client lacks the roles {unknown:?}: create them"
    );
    Ok(())
}

#[cfg(test)]
mod tests;
