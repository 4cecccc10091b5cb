//! An API credential, and a keeper who manages credentials but lacks its permissions.

use api::organisation::v1::*;
use kernel::Uuid;

use super::{
    World,
    invariants::{Outcome, require},
    snapshot::Snapshot,
    steps::{Kind, Step},
};
use crate::{
    domain::{
        MAX_UNDO_TIME,
        permission::{Permission, Permissions},
        role::BuiltIn,
    },
    testing::{Account, reason},
};

/// Adds an API credential with this role to a root.
pub(super) async fn add(by: &Account, root: &str, credential: &Account, role: &str) {
    let request = CreateMembershipRequest {
        organisation_id: root.to_owned(),
        user_id: credential.id.to_string(),
        roles: vec![role.to_owned()],
        is_service_account: true,
        ..Default::default()
    };
    by.memberships().create_membership(request).await.unwrap();
}

/// Asks whether the caller may replace a credential's secret, and returns the reason of the answer.
pub(super) async fn rotate(by: &Account, root: &str, credential: Uuid) -> String {
    let request = CheckApiCredentialAccessRequest {
        organisation_id: root.to_owned(),
        action: ApiCredentialAction::Rotate.into(),
        credential_ids: vec![credential.to_string()],
        ..Default::default()
    };
    reason(by.applications().check_api_credential_access(request).await)
}

impl World {
    pub(super) async fn create_credential(&mut self, owner: &Account, name: &str, root: &str) {
        let request = CreateRoleRequest {
            organisation_id: root.to_owned(),
            key: "keeper".to_owned(),
            permissions: ["organisations.read", "owners.manage"].map(str::to_owned).into(),
            ..Default::default()
        };
        owner.roles().create_role(request).await.unwrap();
        let keeper = self.fixture.member("keeper@example.com", root, &["keeper"]).await;
        self.join("keeper", &keeper, name, root);
        let credential = self.fixture.api_credential(root);
        add(owner, root, &credential, "helper").await;
        self.join("credential", &credential, name, root);
        self.credential = (credential.id, root.parse().unwrap());
    }

    /// (l) The credential is no owner. A rotation needs the right to grant its roles, also those of a removal.
    pub(super) fn no_secret_gave_too_much(&self, step: &Step, now: &Snapshot) -> Outcome {
        let (credential, root) = self.credential;
        let mut holdings = Vec::new();
        for ((_, at), held) in now.memberships.iter().filter(|(key, _)| key.0 == credential) {
            require(!held.roles.contains(&BuiltIn::Owner.id()), || {
                "a credential is an owner".to_owned()
            })?;
            holdings.push((*at, Vec::from_iter(held.roles.iter().map(|id| &now.roles[id]))));
        }
        for removal in now.removals.iter().filter(|removal| removal.subject_id == credential) {
            if now.now < removal.removed_at + MAX_UNDO_TIME && removal.expires_at.is_none() {
                let named = now.roles.values().filter(|role| {
                    removal.roles == role.key
                        && (role.owner_id == root || BuiltIn::of(role.id).is_some())
                });
                holdings.push((removal.organisation_id, named.collect()));
            }
        }
        holdings.retain(|(at, _)| step.kind == Kind::Rotate && now.path(*at).contains(&step.at));
        for (at, roles) in holdings {
            let each = roles.iter().map(|role| role.role().permissions);
            let mut needed = each.fold(Permissions::NONE, Permissions::union);
            if now.path(at).iter().any(|id| now.organisations[id].approval_required) {
                needed = needed.union(Permissions::of(&[Permission::RequestsDecide]));
            }
            let held = now.permissions_until(step.actor, at, Some(now.now));
            require(needed.is_subset_of(held), || {
                format!("a secret gives {}", needed.without(held))
            })?;
        }
        Ok(())
    }
}
