use super::{MAX_DEPTH, Membership, Model, Node, OWNER, Role, Roles};
use crate::domain::{permission::Permission, role::BuiltIn};

impl Model {
    /// Returns an organisation and all above it, the nearest first.
    pub(super) fn chain(&self, node: usize) -> Vec<usize> {
        std::iter::successors(Some(node), |node| self.nodes[*node].parent).collect()
    }

    pub(in crate::tests) fn root_of(&self, node: usize) -> usize {
        *self.chain(node).last().unwrap()
    }

    /// Returns an organisation and all below it.
    pub(in crate::tests) fn at_and_below(&self, node: usize) -> Vec<usize> {
        (0..self.nodes.len()).filter(|other| self.chain(*other).contains(&node)).collect()
    }

    /// Returns true if a person has a permission at an organisation, or at the platform for `None`. Only the
    /// platform owner has permissions at the platform.
    pub(in crate::tests) fn may_at(
        &self,
        person: usize,
        node: Option<usize>,
        it: Permission,
    ) -> bool {
        node.map_or(person == OWNER, |node| self.may(person, node, it))
    }

    pub(in crate::tests) fn can_create(&self, by: usize, parent: Option<usize>) -> bool {
        let depth = parent.map_or(0, |parent| self.chain(parent).len());
        self.may_at(by, parent, Permission::OrganisationsCreate) && depth < MAX_DEPTH
    }

    /// The creator of a root becomes its owner.
    pub(in crate::tests) fn create(&mut self, by: usize, parent: Option<usize>, id: String) {
        if parent.is_none() {
            let roles = Roles::from([Role::BuiltIn(BuiltIn::Owner)]);
            let owner = Membership {
                roles,
                suspended: false,
                lacks_consent: false,
                from: None,
                until: None,
            };
            self.memberships.insert((by, self.nodes.len()), owner);
        }
        self.nodes.push(Node { id, parent, archived_by: None });
    }

    pub(in crate::tests) fn can_archive(&self, by: usize, node: usize) -> bool {
        self.may(by, node, Permission::OrganisationsArchive)
    }

    /// Archives an organisation and all below it, except those that were archived on their own. They stay
    /// archived when an archived organisation above is restored.
    pub(in crate::tests) fn archive(&mut self, node: usize) {
        let as_it_is = self.nodes[node].archived_by;
        for below in self.at_and_below(node) {
            if self.nodes[below].archived_by == as_it_is {
                self.nodes[below].archived_by = Some(node);
            }
        }
    }

    pub(in crate::tests) fn can_restore(&self, by: usize, node: usize) -> bool {
        let above = self.nodes[node].parent;
        let closed = above.is_some_and(|above| self.nodes[above].archived_by.is_some());
        self.can_archive(by, node) && !closed
    }

    /// Restores all organisations that were archived with this one.
    pub(in crate::tests) fn restore(&mut self, node: usize) {
        for it in &mut self.nodes {
            it.archived_by = it.archived_by.filter(|by| *by != node);
        }
    }

    /// Returns true if a person has the permissions for a move, and the new place makes sense. They need not
    /// see the old parent.
    pub(in crate::tests) fn may_move(&self, by: usize, node: usize, to: Option<usize>) -> bool {
        let from = self.nodes[node].parent;
        let takes = from.map_or(by == OWNER, |from| {
            self.held(by, from).contains(Permission::OrganisationsMove)
        });
        self.may(by, node, Permission::OrganisationsRead)
            && takes
            && self.may_at(by, to, Permission::OrganisationsMove)
            && from != to
            && to.is_none_or(|to| !self.at_and_below(node).contains(&to))
    }

    pub(in crate::tests) fn can_move(&self, by: usize, node: usize, to: Option<usize>) -> bool {
        self.may_move(by, node, to) && self.fits(node, to)
    }

    fn fits(&self, node: usize, to: Option<usize>) -> bool {
        let moved = self.at_and_below(node);
        let closed = |node: usize| self.nodes[node].archived_by.is_some();
        if to.is_some_and(closed) || closed(node) {
            return false;
        }
        let tiers = moved.iter().map(|it| self.chain(*it).len()).max().unwrap();
        let height = tiers - self.chain(node).len() + 1;
        let depth = to.map_or(0, |to| self.chain(to).len());
        let root = to.map_or(node, |to| self.root_of(to));
        // Custom roles belong to a root, so an organisation that uses one cannot leave it.
        let leaves_roles = root != self.root_of(node) && self.custom_in_use(&moved);
        let orphan = to.is_none() && !self.has_permanent_owner(node);
        depth + height <= MAX_DEPTH && !leaves_roles && !orphan
    }

    /// Moves an organisation. A root that becomes a sub-organisation loses its custom roles.
    pub(in crate::tests) fn move_node(&mut self, node: usize, to: Option<usize>) {
        if to.is_some() {
            self.custom.retain(|_, role| role.root != node);
        }
        self.nodes[node].parent = to;
    }
}
