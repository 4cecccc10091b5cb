//! Edits and take-overs of invitations, which make their caller the inviter.

use api::organisation::v1::{Invitation, TakeOverInvitationsRequest};

use super::{
    World,
    invariants::{Outcome, require},
    snapshot::Snapshot,
    steps::{Kind, Step},
};
use crate::{
    domain::permission::Permission,
    invitations::tests::{invite_with, update},
    testing::{Account, reason},
};

impl Step {
    /// Returns the field of an invitation that the step names.
    fn named_field(&self) -> &'static str {
        match self.kind {
            Kind::Edit => {
                self.choose(2, &["roles", "roles", "application_roles", "personal_message"])
            }
            Kind::GrantAccess => "application_roles",
            _ => "",
        }
    }
}

/// Makes the call of an edit or a take-over, and returns the reason of the answer.
pub(super) async fn call(by: &Account, step: &Step) -> String {
    if step.kind == Kind::TakeOver {
        let request = TakeOverInvitationsRequest {
            organisation_id: step.at.to_string(),
            ..Default::default()
        };
        return reason(by.invitations().take_over_invitations(request).await);
    }
    let wanted = Invitation {
        id: step.id.to_string(),
        roles: vec![step.role()],
        application_roles: vec![step.application_role().to_owned()],
        ..Default::default()
    };
    reason(update(by, wanted, &[step.named_field()]).await)
}

impl World {
    /// Adds an administrator of the root, whose invitation outlasts many steps and offers more than a page shows.
    pub(super) async fn invite_by_deputy(&mut self, root: &str, application: &str) {
        let deputy = self.fixture.member("deputy@example.com", root, &["admin"]).await;
        self.join("deputy", &deputy, "north", root);
        let as_chief = |offer: &mut Invitation| {
            application.clone_into(&mut offer.application_id);
            offer.application_roles = vec!["chief".to_owned()];
        };
        invite_with(&deputy, root, "north-a-user@example.com", as_chief).await.unwrap();
    }

    /// (k) An invitation to its inviter passes to nobody. An orphan passes on only by a resend, or by a call that
    /// names all its privileged parts.
    pub(super) fn adopters_chose_what_they_revived(
        &self,
        step: &Step,
        before: &Snapshot,
        after: &Snapshot,
    ) -> Outcome {
        for (earlier, offer) in before.invitations.iter().zip(&after.invitations) {
            let inviter = earlier.inviter_id;
            if offer.inviter_id == inviter {
                continue;
            }
            require(!earlier.is_to_inviter(), || {
                "an invitation to its inviter has passed on".to_owned()
            })?;
            if step.kind == Kind::Reissue
                || before.has(inviter, offer.organisation_id, Permission::InvitationsCreate)
            {
                continue;
            }
            let application =
                after.applications.iter().find(|one| Some(one.id) == offer.application_id);
            let has_usual_access = application.is_none_or(|application| {
                let default = &after.roles[&application.default_role_id].key;
                ["", default].contains(&offer.offered_application_roles())
                    && !self.default_setters.contains(&(application.id, inviter))
            });
            let is_chosen = (offer.roles == "user" || step.named_field() == "roles")
                && (has_usual_access || step.named_field() == "application_roles")
                && offer.attributes.is_empty();
            require(is_chosen, || format!("an orphan was revived unseen: {offer:?}"))?;
        }
        Ok(())
    }
}
