use std::collections::BTreeSet;

use anyhow::{Context as _, bail, ensure};
use http::Method;
use kernel::{Uuid, parse_id};
use serde_json::json;

use crate::{
    Service,
    desired::{DesiredUser, Usher},
    realm::{Group, Realm, Role, User},
};

/// Brings users in step. It changes only the groups below one group, and the roles of one client.
pub(crate) struct Reconciler<'a> {
    usher: &'a Usher,
    realm: &'a Realm,
    parent: Group,
    /// The beginning of each user name: the provider's alias and a hyphen. The person's identifier follows it.
    ///
    /// Users with other names are never changed.
    prefix: String,
    /// The UUID of the client with the roles.
    client: String,
    roles: Vec<Role>,
}

impl<'a> Reconciler<'a> {
    /// Reads the parent group and the roles.
    pub(crate) async fn prepare(service: &'a Service) -> anyhow::Result<Self> {
        let Service { usher, realm, .. } = service;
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
            usher,
            realm,
            parent,
            prefix: format!("{}-", settings.keycloak_provider.to_lowercase()),
            client: settings.keycloak_role_client.to_string(),
            roles: Vec::new(),
        };
        reconciler.roles = reconciler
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

    /// Brings the user of a person in step with Usher. Logs the differences, and returns true if there were any.
    ///
    /// It asks Usher again after it has written. So if two calls overlap, the older state never stays.
    pub(crate) async fn reconcile(&self, person: Uuid) -> anyhow::Result<bool> {
        let mut desired = self.usher.desired(person).await?;
        for round in 0..5 {
            let mut changed = Vec::new();
            let outcome = self.apply(person, &desired, &mut changed).await;
            if changed.is_empty() {
                return outcome.map(|()| round > 0);
            }
            tracing::info!(user = %person, differences = changed.join(", "), "a user in Keycloak was mended");
            outcome?;
            let newer = self.usher.desired(person).await?;
            if newer == desired {
                return Ok(true);
            }
            desired = newer;
        }
        bail!("the access of the person keeps changing")
    }

    /// Finds or creates the user of a person, and brings it in step.
    async fn apply(
        &self,
        person: Uuid,
        desired: &DesiredUser,
        changed: &mut Vec<String>,
    ) -> anyhow::Result<()> {
        let name = format!("{}{person}", self.prefix);
        let mut linked = self.linked_to(person).await?;
        if linked.is_empty() && desired.profile.enabled {
            self.create(person, &name, desired).await?;
            linked = self.linked_to(person).await?;
            changed.extend(linked.first().map(|_| "created".to_owned()));
        }
        if let Some(user) = linked.iter().find(|user| user.username == name) {
            return self.align(user, desired, changed).await;
        }
        // A user can lose its link, for example by hand. It then proves nothing, and must not keep any rights.
        if let Some(user) = named(self.realm, &name).await? {
            self.align(&user, &DesiredUser::default(), changed).await?;
            ensure!(
                !desired.profile.enabled,
                "the user {name} has lost its link to Usher: delete it"
            );
        }
        let conflict =
            if linked.is_empty() { "has the address" } else { "is linked to the person" };
        ensure!(
            !desired.profile.enabled,
            "a user of Keycloak that this service has not made {conflict}"
        );
        Ok(())
    }

    /// Takes rights away before it gives any, so that a failure leaves the person with too few.
    async fn align(
        &self,
        user: &User,
        desired: &DesiredUser,
        changed: &mut Vec<String>,
    ) -> anyhow::Result<()> {
        let groups: Vec<Group> = self.realm.list(&["users", &user.id, "groups"], &[]).await?;
        let below = format!("{}/", self.parent.path);
        let (kept, lost): (Vec<_>, Vec<_>) =
            groups.iter().filter(|group| group.path.starts_with(&below)).partition(|group| {
                group.parent_id.as_ref() == Some(&self.parent.id)
                    && desired.groups.contains(&group.name)
            });
        let lacking = self.roles_lacking(user).await?;
        let surplus: Vec<_> = self
            .roles
            .iter()
            .filter(|role| !lacking.contains(role) && !desired.roles.contains(&role.name))
            .collect();
        if !lost.is_empty()
            || !surplus.is_empty()
            || user.profile.enabled && !desired.profile.enabled
        {
            self.take(user, &lost, &surplus, changed).await?;
        }

        for name in
            desired.groups.iter().filter(|name| !kept.iter().any(|group| group.name == **name))
        {
            let group = self.group(name).await?;
            self.realm.change(Method::PUT, &["users", &user.id, "groups", &group.id], None).await?;
            changed.push(format!("+group {}", group.path));
        }
        for role in lacking.iter().filter(|role| desired.roles.contains(&role.name)) {
            self.realm.change(Method::POST, &self.role_path(user), Some(json!([role]))).await?;
            changed.push(format!("+role {}", role.name));
        }
        if user.profile != desired.profile {
            self.realm
                .change(Method::PUT, &["users", &user.id], Some(json!(desired.profile)))
                .await?;
            changed.push(if desired.profile.enabled { "profile" } else { "disabled" }.to_owned());
        }
        let unknown: Vec<_> = desired
            .roles
            .iter()
            .filter(|key| !self.roles.iter().any(|role| role.name == **key))
            .collect();
        ensure!(
            unknown.is_empty(),
            "the client of keycloak_role_client lacks the roles {unknown:?}: create them"
        );
        Ok(())
    }

    /// Takes groups and roles away, and ends the sessions of the user.
    async fn take(
        &self,
        user: &User,
        groups: &[&Group],
        roles: &[&Role],
        changed: &mut Vec<String>,
    ) -> anyhow::Result<()> {
        let logout = ["users", &user.id, "logout"];
        // After a crash, the repeated call could find nothing to take, and would leave the sessions.
        self.realm.change(Method::POST, &logout, None).await?;
        for group in groups {
            self.realm
                .change(Method::DELETE, &["users", &user.id, "groups", &group.id], None)
                .await?;
            changed.push(format!("-group {}", group.path));
        }
        for role in roles {
            self.realm.change(Method::DELETE, &self.role_path(user), Some(json!([role]))).await?;
            changed.push(format!("-role {}", role.name));
        }
        // The person may have signed in meanwhile.
        self.realm.change(Method::POST, &logout, None).await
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
        let path = ["groups", &self.parent.id, "children"];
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
            .with_context(|| format!("Keycloak does not take the name {name:?} for a group"))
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
