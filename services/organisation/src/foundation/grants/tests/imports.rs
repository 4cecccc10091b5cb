//! Lists with one person and no role, which are uploaded in one step and started in another.

use api::organisation::v1::{
    CreateInvitationImportRequest, Invitation, InvitationImportState as State,
};
use kernel::Uuid;
use testkit::eventually;

use super::{
    World,
    snapshot::Snapshot,
    steps::{Kind, Step},
};
use crate::{
    invitations::invitation_imports::{
        run::run,
        tests::{get, start},
    },
    testing::{Account, reason},
};

impl World {
    /// Makes the call of a step, and waits for its work. Returns the reason of the answer.
    pub(super) async fn call_import(
        &mut self,
        by: &Account,
        step: &Step,
        now: &Snapshot,
    ) -> String {
        if step.kind == Kind::StartImport {
            let answer = start(by, &step.id.to_string()).await;
            if answer.is_ok() {
                self.uploads.retain(|(id, ..)| *id != step.id);
                self.await_import(by, step.id).await;
            }
            return reason(answer);
        }
        // Only the applications of roots assign their default role.
        let root = now.organisations[&step.at].root_id;
        let own = now.applications.iter().find(|application| application.organisation_id == root);
        let application = own.unwrap_or(&now.applications[0]).id;
        let defaults = Invitation { application_id: application.to_string(), ..Default::default() };
        let request = CreateInvitationImportRequest {
            organisation_id: step.at.to_string(),
            content: format!("email\n{}", self.accounts[&step.subject].1.email).into(),
            defaults: Some(defaults),
            ..Default::default()
        };
        let import = match by.invitation_imports().create_invitation_import(request).await {
            Ok(answer) => answer.into_inner().invitation_import.unwrap(),
            refusal => return reason(refusal),
        };
        let id = import.id.parse().unwrap();
        if self.await_import(by, id).await == State::Ready {
            self.shown.note_upload(id, now, step.at, application);
            let target = (id, step.subject, step.at);
            self.uploads.push(target);
            let change = step.choose(2, &[Kind::SetDefault, Kind::SetDefaultRole]);
            self.tries.extend([
                (change, (application, step.subject, step.at)),
                (Kind::StartImport, target),
            ]);
        }
        "OK".to_owned()
    }

    async fn await_import(&self, by: &Account, id: Uuid) -> State {
        eventually("the import rests", async || {
            run(&self.fixture.service).await.unwrap();
            let state = get(by, &id.to_string()).await.unwrap().state();
            (!matches!(state, State::Checking | State::Running)).then_some(state)
        })
        .await
    }
}
