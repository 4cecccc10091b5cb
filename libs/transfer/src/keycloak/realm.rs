//! The roles, groups and organisations of a realm. They are held in memory, with the names of the members.
//!
//! That takes about 150 bytes for each membership. The memberships of a disabled organisation arrive suspended.

use std::collections::{BTreeMap, HashMap, HashSet, hash_map::Entry};

use serde::Deserialize;

use super::User;
use crate::{
    Membership,
    mapping::{Name, Rights},
    read::quoted,
};

/// Internal: characters in the name of a Keycloak client or organisation. Each role or membership has a copy.
const MAX_NAME_CHARS: usize = 255;

/// Internal: characters in the path of a Keycloak group. Each subgroup has a copy.
const MAX_PATH_CHARS: usize = 2_000;

/// The names of roles, by their client.
pub(super) type ByClient = BTreeMap<String, Vec<String>>;

/// A realm as the export has it, without its users.
#[derive(Default)]
pub(super) struct Definition {
    pub roles: Roles,
    pub groups: Vec<GroupTree>,
    /// Each with its line.
    pub organisations: Vec<(usize, OrganisationDefinition)>,
    pub has_users: bool,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct Roles {
    realm: Vec<Role>,
    client: BTreeMap<String, Vec<Role>>,
}

#[derive(Deserialize)]
struct Role {
    name: String,
    #[serde(default)]
    composites: Composites,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Composites {
    realm: Vec<String>,
    client: ByClient,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(super) struct GroupTree {
    id: String,
    name: String,
    path: Option<String>,
    realm_roles: Vec<String>,
    client_roles: ByClient,
    sub_groups: Vec<GroupTree>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct OrganisationDefinition {
    id: String,
    name: String,
    alias: Option<String>,
    enabled: Option<bool>,
    members: Vec<Member>,
    groups: Vec<GroupTree>,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Member {
    username: Box<str>,
    membership_type: MembershipType,
    /// The identifiers of groups of the organisation.
    groups: Box<[String]>,
    /// The position in [`Realm::organisations`].
    #[serde(skip)]
    organisation: usize,
}

#[derive(Default, PartialEq, Deserialize)]
#[serde(rename_all = "UPPERCASE")]
enum MembershipType {
    Managed,
    #[default]
    Unmanaged,
}

#[derive(Default)]
pub(super) struct Realm {
    pub organisations: Vec<Organisation>,
    /// Every role, with those that it is composed of.
    roles: HashMap<Name, Vec<Name>>,
    /// By path. The groups of an organisation have `ALIAS:` before theirs.
    groups: HashMap<String, Group>,
    paths_by_id: HashMap<String, String>,
    /// Sorted by `username`.
    members: Vec<Member>,
}

pub(super) struct Organisation {
    pub line: usize,
    pub record: crate::Organisation,
    pub losses: Vec<String>,
    alias: String,
    is_enabled: bool,
}

struct Group {
    parent: Option<String>,
    roles: Vec<Name>,
}

impl Realm {
    /// Builds the realm. `keys` maps the aliases of organisations to their keys in Usher.
    ///
    /// Only the mapping assigns keys. Otherwise a tenant could choose an existing key as their alias, and their members
    /// would join that organisation.
    pub fn new(definition: Definition, keys: &BTreeMap<String, String>) -> Result<Self, String> {
        let mut realm = Self::default();
        let parts = |role: &Role| role_names(&role.composites.realm, &role.composites.client);
        for role in &definition.roles.realm {
            realm.roles.insert(Name::Role(role.name.clone()), parts(role)?);
        }
        for (client, roles) in &definition.roles.client {
            check_length(client, MAX_NAME_CHARS)?;
            for role in roles {
                realm
                    .roles
                    .insert(Name::ClientRole(format!("{client}/{}", role.name)), parts(role)?);
            }
        }
        realm.add_groups(definition.groups, "", None)?;

        for (index, (line, it)) in definition.organisations.into_iter().enumerate() {
            let alias = it.alias.unwrap_or_else(|| it.name.clone());
            check_length(&alias, MAX_NAME_CHARS)?;
            check_length(&it.id, MAX_NAME_CHARS)?;
            realm.add_groups(it.groups, &format!("{alias}:"), None)?;
            let members = it.members.into_iter();
            realm.members.extend(members.map(|member| Member { organisation: index, ..member }));
            let key = keys.get(&alias).cloned().unwrap_or_default();
            let record =
                crate::Organisation { key, id: it.id, display_name: it.name, ..Default::default() };
            let is_enabled = it.enabled.unwrap_or(true);
            realm.organisations.push(Organisation {
                line,
                record,
                losses: Vec::new(),
                alias,
                is_enabled,
            });
        }
        realm.members.sort_unstable_by(|a, b| a.username.cmp(&b.username));

        for it in &mut realm.organisations {
            if !it.is_enabled {
                it.losses
                    .push("the organisation is disabled: its members are suspended".to_owned());
            }
        }
        Ok(realm)
    }

    fn add_groups(
        &mut self,
        trees: Vec<GroupTree>,
        prefix: &str,
        parent: Option<&str>,
    ) -> Result<(), String> {
        for tree in trees {
            let path = match tree.path {
                Some(path) => format!("{prefix}{path}"),
                None => format!("{}/{}", parent.unwrap_or(prefix), tree.name),
            };
            check_length(&path, MAX_PATH_CHARS)?;
            // A name can contain a slash, and users name their groups only by path.
            let Entry::Vacant(entry) = self.groups.entry(path.clone()) else {
                return Err(format!("two groups have the path {}: rename one", quoted(&path)));
            };
            // The roles of an organisation's group hold only there, so only a rule for the group grants something.
            let roles = match prefix {
                "" => role_names(&tree.realm_roles, &tree.client_roles)?,
                _ => Vec::new(),
            };
            entry.insert(Group { parent: parent.map(str::to_owned), roles });
            self.add_groups(tree.sub_groups, prefix, Some(&path))?;
            self.paths_by_id.insert(tree.id, path);
        }
        Ok(())
    }

    pub fn has(&self, name: &Name) -> bool {
        match name {
            Name::Role(_) | Name::ClientRole(_) => self.roles.contains_key(name),
            Name::Group(path) => self.groups.contains_key(path),
            Name::Organisation(alias) => self.organisations.iter().any(|it| it.alias == *alias),
        }
    }

    pub fn keys_by_id(&self) -> BTreeMap<&str, &str> {
        let records = self.organisations.iter().map(|it| &it.record);
        records
            .filter(|it| !it.key.is_empty())
            .map(|it| (it.id.as_str(), it.key.as_str()))
            .collect()
    }

    /// True if the user is managed by a disabled organisation, and so cannot sign in to Keycloak.
    pub fn locks_out(&self, username: &str) -> bool {
        self.memberships(username).any(|it| {
            it.membership_type == MembershipType::Managed
                && !self.organisations[it.organisation].is_enabled
        })
    }

    /// Returns the effective rights: with those of groups, their parents, and composite roles.
    pub fn rights(&self, user: &User) -> Result<Rights, String> {
        let mut rights = Rights::default();
        let mut paths: Vec<&String> = user.groups.iter().collect();
        for member in self.memberships(&user.username) {
            let Organisation { record, alias, is_enabled, .. } =
                &self.organisations[member.organisation];
            rights.memberships.push(Membership {
                organisation: if record.key.is_empty() { &record.id } else { &record.key }.clone(),
                suspended: !is_enabled,
                ..Membership::default()
            });
            if *is_enabled {
                rights.names.insert(Name::Organisation(alias.clone()));
                paths.extend(member.groups.iter().filter_map(|id| self.paths_by_id.get(id)));
            }
        }
        let mut roles = role_names(&user.realm_roles, &user.client_roles)?;
        roles.extend(self.inherit(paths, &mut rights));
        while let Some(role) = roles.pop() {
            if rights.names.insert(role.clone()) {
                roles.extend(self.roles.get(&role).into_iter().flatten().cloned());
                if !is_built_in(&role) {
                    rights.needing_rules.push(vec![role]);
                }
            }
        }
        Ok(rights)
    }

    /// Adds these groups and their parents to `rights`. Returns their roles, once for each group.
    fn inherit(&self, mut paths: Vec<&String>, rights: &mut Rights) -> Vec<Name> {
        let mut roles = Vec::new();
        let mut listed = HashSet::new();
        paths.retain(|it| listed.insert(*it));
        let mut visited = HashSet::new();
        for path in paths {
            let mut names = vec![Name::Group(path.clone())];
            let mut next = self.groups.get_key_value(path);
            while let Some((path, group)) = next {
                if visited.insert(path) {
                    roles.extend_from_slice(&group.roles);
                }
                names.extend(group.parent.clone().map(Name::Group));
                next = group.parent.as_ref().and_then(|parent| self.groups.get_key_value(parent));
            }
            rights.add(names);
        }
        roles
    }

    fn memberships<'a>(&'a self, username: &'a str) -> impl Iterator<Item = &'a Member> {
        let start = self.members.partition_point(|it| &*it.username < username);
        self.members[start..].iter().take_while(move |it| &*it.username == username)
    }
}

fn role_names(realm: &[String], by_client: &ByClient) -> Result<Vec<Name>, String> {
    by_client.keys().try_for_each(|client| check_length(client, MAX_NAME_CHARS))?;
    let of_clients = by_client.iter().flat_map(|(client, roles)| {
        roles.iter().map(move |role| Name::ClientRole(format!("{client}/{role}")))
    });
    Ok(realm.iter().cloned().map(Name::Role).chain(of_clients).collect())
}

fn check_length(name: &str, limit: usize) -> Result<(), String> {
    if name.chars().count() > limit {
        return Err(format!("the name {} is longer than {limit} characters", quoted(name)));
    }
    Ok(())
}

/// True for the roles that Keycloak gives to everybody.
fn is_built_in(role: &Name) -> bool {
    match role {
        Name::Role(name) => {
            name.starts_with("default-roles-")
                || name == "offline_access"
                || name == "uma_authorization"
        }
        Name::ClientRole(name) => name.starts_with("account/"),
        Name::Group(_) | Name::Organisation(_) => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_roles_of_a_group_are_not_copied_for_each_subgroup() {
        let groups = r#"[{"name":"g","realmRoles":["r"],"subGroups":[{"name":"a"},{"name":"b"}]}]"#;
        let mut realm = Realm::default();
        realm.add_groups(serde_json::from_str(groups).unwrap(), "", None).unwrap();
        let paths = ["/g/a", "/g/b", "/g/a"].map(str::to_owned);
        let mut rights = Rights::default();
        let roles = realm.inherit(paths.iter().collect(), &mut rights);
        assert_eq!(roles, [Name::Role("r".to_owned())]);
        assert_eq!(rights.needing_rules.len(), 2);
    }
}
