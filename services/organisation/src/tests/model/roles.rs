use super::{Model, Role, Roles, State};
use crate::domain::{
    permission::{Permission, Permissions},
    role::BuiltIn,
};

impl Model {
    /// Returns the roles that can be granted at an organisation: the built-in ones and those of its root.
    pub(in crate::tests) fn given_at(&self, node: usize) -> Vec<Role> {
        let root = self.root_of(node);
        let built_in = [BuiltIn::Owner, BuiltIn::Admin, BuiltIn::Approver, BuiltIn::User];
        let custom = self.custom.iter().filter(|(_, role)| role.root == root);
        let custom = custom.map(|(number, _)| Role::Custom(*number));
        built_in.map(Role::BuiltIn).into_iter().chain(custom).collect()
    }

    /// Returns the permissions of several roles together. A deleted role has none.
    pub(super) fn all_of(&self, roles: &Roles) -> Permissions {
        let of = |role: &Role| match role {
            Role::BuiltIn(role) => role.permissions(),
            Role::Custom(number) => {
                self.custom.get(number).map_or(Permissions::NONE, |role| role.permissions)
            }
        };
        roles.iter().fold(Permissions::NONE, |all, role| all.union(of(role)))
    }

    pub(in crate::tests) fn can_create_role(
        &self,
        by: usize,
        root: usize,
        permissions: Permissions,
    ) -> bool {
        self.nodes[root].parent.is_none()
            && self.may(by, root, Permission::RolesManage)
            && permissions.is_subset_of(self.rights(by, root))
    }

    pub(in crate::tests) fn can_change_role(
        &self,
        by: usize,
        number: usize,
        after: Permissions,
    ) -> bool {
        let role = &self.custom[&number];
        let gained = after.without(role.permissions);
        self.can_create_role(by, role.root, role.permissions.union(after))
            && gained.is_subset_of(self.held_until(by, role.root, None))
    }

    pub(in crate::tests) fn can_delete_role(
        &self,
        by: usize,
        number: usize,
        instead: Option<Role>,
    ) -> bool {
        let (role, root) = (Role::Custom(number), self.custom[&number].root);
        let replaced = match instead {
            Some(other) => other != role && self.given_at(root).contains(&other),
            None => !self.at_and_below(root).into_iter().any(|node| self.is_used(role, node)),
        };
        let both = [role].into_iter().chain(instead).collect();
        let given = instead.into_iter().collect();
        self.may(by, root, Permission::RolesManage)
            && self.covers(by, root, &both)
            && self.can_give(by, root, &given, None)
            && replaced
    }

    /// Deletes a role, and replaces it in memberships and pending invitations.
    pub(in crate::tests) fn delete_role(&mut self, number: usize, instead: Option<Role>) {
        let pending = self.invitations.iter_mut().filter(|it| it.stands == State::Pending);
        let offered = pending.map(|it| &mut it.roles);
        let held = self.memberships.values_mut().map(|it| &mut it.roles);
        for roles in held.chain(offered) {
            if roles.remove(&Role::Custom(number)) {
                roles.extend(instead);
            }
        }
        let root = self.custom.remove(&number).unwrap().root;
        for it in self.invitations.clone() {
            if instead.is_some() && it.stands == State::Pending && self.root_of(it.node) == root {
                self.settle(it.person, it.node);
            }
        }
    }

    /// Returns true if members or pending invitations of these organisations have a custom role.
    pub(super) fn custom_in_use(&self, nodes: &[usize]) -> bool {
        let mut custom = self.custom.keys().map(|number| Role::Custom(*number));
        custom.any(|role| nodes.iter().any(|node| self.is_used(role, *node)))
    }

    fn is_used(&self, role: Role, node: usize) -> bool {
        let mut held = self.memberships.iter().filter(|((_, at), _)| *at == node);
        let pending = |stands| stands == State::Pending;
        let mut offered =
            self.invitations.iter().filter(|it| it.node == node && pending(it.stands));
        held.any(|(_, it)| it.roles.contains(&role)) || offered.any(|it| it.roles.contains(&role))
    }
}
