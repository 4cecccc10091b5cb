use std::collections::HashSet;

use api::organisation::v1::{Membership, MembershipState, Role};

use crate::pages::head::Head;

/// What the signed-in person may do with a role of a member.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Offer {
    /// The member has the role, and the person may not take it away.
    Held,
    Take,
    Give,
    /// The role needs an approval, and the person may ask for it.
    Ask,
    /// Somebody has asked for the role. Contains the identifier of the access request.
    Waiting(String),
    /// The member does not have the role, and the person may not give it.
    Nothing,
}

/// What the signed-in person may change about a member. It follows the rules of `UpdateMembership`,
/// `SuspendMembership` and `RemoveMembership`.
#[derive(Clone, Debug, Default)]
pub(super) struct Rules {
    pub may_set_end: bool,
    pub may_suspend: bool,
    pub may_resume: bool,
    pub may_remove: bool,
    /// True if the person may take away and give roles of this member.
    may_change: bool,
    /// True if the person may propose roles for this member.
    may_propose: bool,
    is_oneself: bool,
    needs_approval: bool,
    /// The keys of the roles that the person may give until the end of the membership.
    grantable: HashSet<String>,
    /// The permissions of the member's roles.
    had: HashSet<String>,
}

impl Rules {
    /// `roles` are all roles that can be given here. `grantable` are those that the person may give until the
    /// end of the membership.
    pub fn of(
        head: &Head,
        member: &Membership,
        is_oneself: bool,
        roles: &[Role],
        grantable: &[Role],
    ) -> Self {
        let held: Vec<_> = roles.iter().filter(|role| member.roles.contains(&role.key)).collect();
        let had: HashSet<_> = held.iter().flat_map(|role| role.permissions.clone()).collect();
        // Nobody changes a member who has more rights than they do.
        let is_above = held.len() < member.roles.len() || !had.iter().all(|it| head.may(it));
        let may = |permission: &str| head.may(permission) && !is_above;
        let organisation = &head.organisation;
        let effective = organisation.effective_invitation_policy.as_ref();
        let policy = effective.or(organisation.invitation_policy.as_ref());
        let grantable: HashSet<_> = grantable.iter().map(|role| role.key.clone()).collect();
        let is_active = member.state() == MembershipState::Active;
        Self {
            may_set_end: may("members.update") && !is_oneself,
            may_suspend: may("members.suspend") && !is_oneself,
            may_resume: may("members.suspend")
                && !is_oneself
                && member.roles.iter().all(|key| grantable.contains(key)),
            may_remove: may("members.remove") && !is_oneself,
            may_change: may("members.update"),
            may_propose: head.may("members.update") && !is_oneself && is_active,
            is_oneself,
            // Service accounts get their roles without an approval.
            needs_approval: !member.is_service_account
                && policy.is_some_and(|policy| policy.approval_required),
            grantable,
            had,
        }
    }

    /// Returns what the person may do with a role.
    pub fn offer(&self, member: &Membership, role: &Role) -> Offer {
        let raises = role.permissions.iter().any(|permission| !self.had.contains(permission));
        if member.roles.contains(&role.key) {
            let may_take = self.may_change && member.roles.len() > 1;
            if may_take { Offer::Take } else { Offer::Held }
        } else if !self.grantable.contains(&role.key) || (raises && self.is_oneself) {
            Offer::Nothing
        } else if raises && self.needs_approval {
            if self.may_propose { Offer::Ask } else { Offer::Nothing }
        } else if self.may_change {
            Offer::Give
        } else {
            Offer::Nothing
        }
    }
}

#[cfg(test)]
mod tests {
    use api::organisation::v1::{InvitationPolicy, Organisation, SubjectPermission};

    use super::*;

    fn role(key: &str, permissions: &[&str]) -> Role {
        let permissions = permissions.iter().map(|it| (*it).to_owned()).collect();
        Role { key: key.to_owned(), permissions, ..Default::default() }
    }

    /// Returns what an administrator may do with the roles `user`, `reader` (which allows no more), `admin`
    /// and `owner`.
    fn offers(
        member: &[&str],
        is_oneself: bool,
        approval_required: bool,
        state: MembershipState,
    ) -> [Offer; 4] {
        let may = ["organisations.read", "members.read", "members.update", "members.suspend"];
        let roles = [
            role("user", &["organisations.read"]),
            role("reader", &["organisations.read"]),
            role("admin", &may),
            role("owner", &["organisations.read", "owners.manage"]),
        ];
        let policy = InvitationPolicy { approval_required, ..Default::default() };
        let head = Head {
            organisation: Organisation {
                effective_invitation_policy: Some(policy),
                ..Default::default()
            },
            tab: "members",
            permissions: may
                .map(|it| SubjectPermission { permission: it.to_owned(), grounds: None })
                .to_vec(),
            is_platform: false,
        };
        let member = Membership {
            roles: member.iter().map(|it| (*it).to_owned()).collect(),
            state: state.into(),
            ..Default::default()
        };
        let rules = Rules::of(&head, &member, is_oneself, &roles, &roles[..3]);
        roles.each_ref().map(|role| rules.offer(&member, role))
    }

    #[test]
    fn a_role_has_the_button_that_the_service_would_allow() {
        use MembershipState::{Active, Suspended};
        use Offer::{Ask, Give, Held, Nothing, Take};
        for (member, is_oneself, approval, state, expected) in [
            (&["user"][..], false, false, Active, [Held, Give, Give, Nothing]),
            (&["reader", "user"], false, false, Active, [Take, Take, Give, Nothing]),
            // A role that allows no more than the member's roles needs no approval.
            (&["user"], false, true, Active, [Held, Give, Ask, Nothing]),
            // Only an active member can get a role by a request.
            (&["user"], false, true, Suspended, [Held, Give, Nothing, Nothing]),
            // Nobody gives themselves more rights.
            (&["user"], true, false, Active, [Held, Give, Nothing, Nothing]),
            // Nobody changes a member with more rights, but asking for a further role is possible.
            (&["owner", "user"], false, false, Active, [Held, Nothing, Nothing, Held]),
            (&["owner", "user"], false, true, Active, [Held, Nothing, Ask, Held]),
        ] {
            let offered = offers(member, is_oneself, approval, state);
            assert_eq!(offered, expected, "{member:?} {is_oneself} {approval} {state:?}");
        }
    }
}
