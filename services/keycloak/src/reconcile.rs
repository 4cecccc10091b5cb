use std::collections::BTreeSet;

use anyhow::{Context as _, bail};
use http::Method;
use kernel::{Uuid, parse_id};
use serde_json::json;

use crate::{
    desired::{DesiredUser, Usher},
    plan::{Actual, ActualUser, Change, Plan, Scope, needs_user, plan},
    realm::{Group, Realm, Role, User},
};

/// Keeps users in sync. It changes only the groups below one group, and the roles of one client.
pub(crate) struct Reconciler<'a> {
    realm: &'a Realm,
    scope: Scope,
    /// The prefix of each username: the provider's alias and a hyphen. The person's identifier follows it.
    ///
    /// Users with other names are never changed.
    prefix: String,
    /// The UUID of the client with the roles.
    client: String,
}

impl<'a> Reconciler<'a> {
    /// Reads the parent group and the roles.
    pub(crate) async fn prepare(realm: &'a Realm) -> anyhow::Result<Self> {
        let settings = &realm.settings;
        let path: Vec<_> = ["group-by-path"]
            .into_iter()
            .chain(settings.keycloak_group.split('/').skip(1))
            .collect();
        let parent = realm.get(&path, &[]).await.context("reading the group of keycloak_group")?;
        // `manage-users` cannot read the roles of a client, only those that a user lacks. Our own user lacks all.
        let name = format!("service-account-{}", settings.keycloak_client_id);
        let own =
            named(realm, &name).await?.with_context(|| format!("Keycloak has no user {name}"))?;
        let mut reconciler = Self {
            realm,
            scope: Scope { parent, roles: Vec::new() },
            prefix: format!("{}-", settings.keycloak_provider.to_lowercase()),
            client: settings.keycloak_role_client.to_string(),
        };
        reconciler.scope.roles = reconciler
            .roles_lacking(&own)
            .await
            .context("reading the roles of keycloak_role_client")?;
        Ok(reconciler)
    }

    /// Returns the people who have a user from this service.
    pub(crate) async fn people(&self) -> anyhow::Result<BTreeSet<Uuid>> {
        let query = [("username", &*self.prefix), ("briefRepresentation", "true")];
        let users: Vec<User> = self.realm.list(&["users"], &query).await?;
        Ok(users
            .iter()
            .filter_map(|user| parse_id(user.username.strip_prefix(&self.prefix)?).ok())
            .collect())
    }

    /// Reconciles the user of a person with Usher. Logs the differences, and returns true if there were any.
    ///
    /// It asks Usher again after it has written. So if two runs overlap, the older state never stays.
    pub(crate) async fn reconcile(&self, usher: &Usher, person: Uuid) -> anyhow::Result<bool> {
        let mut desired = usher.desired(person).await?;
        for round in 0..5 {
            let mut changed = Vec::new();
            let outcome = self.apply(person, &desired, &mut changed).await;
            if changed.is_empty() {
                return outcome.map(|()| round > 0);
            }
            tracing::info!(user = %person, differences = changed.join(", "), "a Keycloak user was reconciled");
            outcome?;
            let newer = usher.desired(person).await?;
            if newer == desired {
                return Ok(true);
            }
            desired = newer;
        }
        bail!("the access of the person keeps changing")
    }

    /// Finds or creates the user of a person, and executes its plan. Stops at the first failure.
    async fn apply(
        &self,
        person: Uuid,
        desired: &DesiredUser,
        changed: &mut Vec<String>,
    ) -> anyhow::Result<()> {
        let name = format!("{}{person}", self.prefix);
        let mut linked = self.linked_to(person).await?;
        if needs_user(&linked, desired) {
            self.create(person, &name, desired).await?;
            linked = self.linked_to(person).await?;
            changed.extend(linked.first().map(|_| "created".to_owned()));
        }
        let user = self.read(&name, &linked).await?;
        let actual = Actual { scope: &self.scope, username: &name, linked: &linked, user };
        let Plan { changes, outcome } = plan(&actual, desired);
        if let Some(ActualUser { user, .. }) = &actual.user {
            for change in changes {
                changed.extend(self.execute(user, change).await?);
            }
        }
        outcome
    }

    /// Reads the user with this name, whether it is among the linked ones or not.
    async fn read(&self, name: &str, linked: &[User]) -> anyhow::Result<Option<ActualUser>> {
        let user = match linked.iter().find(|user| user.username == name) {
            Some(user) => Some(user.clone()),
            None => named(self.realm, name).await?,
        };
        let Some(user) = user else { return Ok(None) };
        let groups = self.realm.list(&["users", &user.id, "groups"], &[]).await?;
        let lacking_roles = self.roles_lacking(&user).await?;
        Ok(Some(ActualUser { user, groups, lacking_roles }))
    }

    /// Makes one change. Returns the difference that it has fixed, for the log.
    async fn execute(&self, user: &User, change: Change<'_>) -> anyhow::Result<Option<String>> {
        let realm = self.realm;
        Ok(Some(match change {
            Change::EndSessions => {
                realm.change(Method::POST, &["users", &user.id, "logout"], None).await?;
                return Ok(None);
            }
            Change::RemoveGroup(Group { id, path, .. }) => {
                realm.change(Method::DELETE, &["users", &user.id, "groups", id], None).await?;
                format!("-group {path}")
            }
            Change::RemoveRole(role) => {
                realm.change(Method::DELETE, &self.role_path(user), Some(json!([role]))).await?;
                format!("-role {}", role.name)
            }
            Change::AddGroup(name) => {
                let Group { id, path, .. } = self.group(name).await?;
                realm.change(Method::PUT, &["users", &user.id, "groups", &id], None).await?;
                format!("+group {path}")
            }
            Change::AddRole(role) => {
                realm.change(Method::POST, &self.role_path(user), Some(json!([role]))).await?;
                format!("+role {}", role.name)
            }
            Change::SetProfile(profile) => {
                realm.change(Method::PUT, &["users", &user.id], Some(json!(profile))).await?;
                if profile.enabled { "profile" } else { "disabled" }.to_owned()
            }
        }))
    }

    async fn linked_to(&self, person: Uuid) -> anyhow::Result<Vec<User>> {
        let query = [
            ("idpAlias", &*self.realm.settings.keycloak_provider),
            ("idpUserId", &person.to_string()),
        ];
        self.realm.get(&["users"], &query).await
    }

    async fn create(&self, person: Uuid, name: &str, desired: &DesiredUser) -> anyhow::Result<()> {
        let mut user = json!(desired.profile);
        user["username"] = name.into();
        user["federatedIdentities"] = json!([{"identityProvider": self.realm.settings.keycloak_provider, "userId": person, "userName": person}]);
        self.realm.create(&["users"], user).await
    }

    /// Returns the group with this name directly below the parent, and creates it if necessary.
    async fn group(&self, name: &str) -> anyhow::Result<Group> {
        let path = ["groups", &self.scope.parent.id, "children"];
        let find = async || {
            let found: Vec<Group> =
                self.realm.get(&path, &[("search", name), ("exact", "true")]).await?;
            anyhow::Ok(found.into_iter().find(|group| group.name == name))
        };
        if let Some(group) = find().await? {
            return Ok(group);
        }
        self.realm.create(&path, json!({ "name": name })).await?;
        find()
            .await?
            .with_context(|| format!("Keycloak does not accept the name {name:?} for a group"))
    }

    fn role_path<'b>(&'b self, user: &'b User) -> [&'b str; 5] {
        ["users", &user.id, "role-mappings", "clients", &self.client]
    }

    async fn roles_lacking(&self, user: &User) -> anyhow::Result<Vec<Role>> {
        self.realm.get(&[&self.role_path(user)[..], &["available"]].concat(), &[]).await
    }
}

async fn named(realm: &Realm, name: &str) -> anyhow::Result<Option<User>> {
    Ok(realm.get::<Vec<User>>(&["users"], &[("username", name), ("exact", "true")]).await?.pop())
}

#[cfg(test)]
mod tests;
