use std::collections::{BTreeSet, HashMap};

use sea_orm::EntityTrait as _;

use super::{Account, TestService};
use crate::entity::{ancestor, organisation};

impl TestService {
    /// Creates a root organisation with a new owner. The platform owner creates it, and is an owner too.
    pub(crate) async fn root(&self, name: &str) -> (Account, String) {
        let platform = self.platform_owner().await;
        let root = self.organisation(&platform, name, "").await;
        let owner =
            self.person(&format!("{}-owner@example.com", name.to_lowercase().replace(' ', "-")));
        self.grant(&owner, root.parse().unwrap(), &["owner"]).await;
        (owner, root)
    }

    /// Panics if the tree is inconsistent: the closure table, the depths and the archive marks must match the
    /// parents.
    pub(crate) async fn check_tree(&self) {
        let database = self.service.database.read();
        let nodes = organisation::Entity::find().all(database).await.unwrap();
        let by_id: HashMap<_, _> = nodes.iter().map(|node| (node.id, node)).collect();
        let mut expected = BTreeSet::new();
        for node in &nodes {
            let mut chain = vec![node.id];
            while let Some(above) = by_id[&chain[chain.len() - 1]].parent_id {
                assert!(!chain.contains(&above), "{} is below itself", node.display_name);
                chain.push(above);
            }
            assert_eq!(usize::try_from(node.depth), Ok(chain.len() - 1), "{}", node.display_name);
            // The platform, the last one, is its own root.
            let root = chain[chain.len().saturating_sub(2)];
            assert_eq!(node.root_id, root, "{}", node.display_name);
            assert_eq!(node.is_suspended, by_id[&root].is_suspended, "{}", node.display_name);
            let mut closing = chain.iter().filter(|id| by_id[id].archived_by == Some(**id));
            assert_eq!(node.archived_by.as_ref(), closing.next(), "{}", node.display_name);
            expected.extend((0..).zip(chain).map(|(distance, above)| (node.id, above, distance)));
        }
        let rows = ancestor::Entity::find().all(database).await.unwrap();
        let rows = rows.into_iter().map(|row| (row.organisation_id, row.ancestor_id, row.distance));
        assert_eq!(rows.collect::<BTreeSet<_>>(), expected);
    }
}
