//! The steps that change what a role means, for all who hold it or are offered it.

use api::organisation::v1::*;
use kernel::Uuid;

use super::{
    World,
    snapshot::Snapshot,
    steps::{Kind, Step, mask},
};
use crate::testing::{Account, reason};

/// The permissions of each root's role `helper` at the beginning.
const HELPER: [&str; 4] =
    ["organisations.read", "members.create", "members.update", "members.suspend"];

pub(super) async fn create_helper(by: &Account, root: &str) {
    let request = CreateRoleRequest {
        organisation_id: root.to_owned(),
        key: "helper".to_owned(),
        permissions: HELPER.map(str::to_owned).into(),
        invitable: true,
        ..Default::default()
    };
    by.roles().create_role(request).await.unwrap();
}

impl Step {
    /// Returns the key of the role that takes the place of `helper`.
    pub(super) fn replacement(&self) -> &'static str {
        self.choose(0, &["user", "approver", "owner", "owner"])
    }
}

impl World {
    /// Makes the call of a step, and returns the reason of the answer.
    pub(super) async fn redefine(&mut self, by: &Account, step: &Step, now: &Snapshot) -> String {
        let root = now.organisations[&step.at].root_id;
        let helper = now.roles.values().find(|role| role.owner_id == root && role.key == "helper");
        let id = helper.map_or(Uuid::nil(), |role| role.id).to_string();
        match step.kind {
            Kind::ChangeRole => {
                let more = step.choose(
                    0,
                    &[
                        "applications.grant",
                        "roles.manage",
                        "owners.manage",
                        "organisations.update",
                    ],
                );
                let permissions = HELPER.into_iter().chain([more]).map(str::to_owned).collect();
                let request = UpdateRoleRequest {
                    role: Some(Role { id, permissions, ..Default::default() }),
                    update_mask: mask(&["permissions"]),
                    ..Default::default()
                };
                reason(by.roles().update_role(request).await)
            }
            Kind::ReplaceRole => {
                let key = step.replacement();
                let request =
                    DeleteRoleRequest { id, replacement: key.to_owned(), ..Default::default() };
                let answer = by.roles().delete_role(request).await;
                if answer.is_ok() {
                    self.directory.note_replacement(root, key, now);
                    // Later steps need the role.
                    create_helper(&self.fixture.operator(), &root.to_string()).await;
                }
                reason(answer)
            }
            _ => {
                let application = step.application(now).unwrap_or(&now.applications[0]);
                let is_user = now.roles[&application.default_role_id].key == "user";
                let default_role = if is_user { "chief" } else { "user" }.to_owned();
                let id = application.id.to_string();
                let request = UpdateApplicationRequest {
                    application: Some(Application { id, default_role, ..Default::default() }),
                    update_mask: mask(&["default_role"]),
                    ..Default::default()
                };
                let answer = by.applications().update_application(request).await;
                if answer.is_ok() {
                    self.default_setters.insert((application.id, step.actor));
                }
                reason(answer)
            }
        }
    }
}
