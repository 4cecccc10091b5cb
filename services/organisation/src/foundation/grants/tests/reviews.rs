//! The decisions of access reviews. The reviews start during test setup, so all other steps change their members.

use api::organisation::v1::{AccessReviewDecision::*, *};
use kernel::Duration;

use super::{
    World,
    invariants::{Outcome, require},
    snapshot::Snapshot,
    steps::{Kind, Step},
};
use crate::{
    domain::permission::Permission,
    testing::{Account, reason},
};

impl Step {
    fn decision(&self) -> AccessReviewDecision {
        self.choose(0, &[Keep, Remove, Suspend])
    }

    fn reviews_application(&self) -> bool {
        self.choose(1, &[true, false, false])
    }
}

impl World {
    pub(super) async fn start_reviews(&mut self, owner: &Account, root: &str, application: &str) {
        for application in ["", application] {
            let request = CreateAccessReviewRequest {
                organisation_id: root.to_owned(),
                recursive: true,
                application_id: application.to_owned(),
                due_at: Some(api::timestamp(self.fixture.now() + Duration::days(1))),
                ..Default::default()
            };
            let answer = owner.access_reviews().create_access_review(request).await.unwrap();
            let id = answer.into_inner().access_review.unwrap().id;
            self.reviews.push((id, !application.is_empty()));
        }
    }

    /// Decides the subject's item. The actor knows it and its etag, even without the right to list it.
    pub(super) async fn decide(&self, by: &Account, step: &Step) -> String {
        let reader = self.fixture.renew(&self.fixture.person("owner@example.com"));
        for (id, _) in self.reviews.iter().filter(|it| it.1 == step.reviews_application()) {
            let request = ListAccessReviewItemsRequest { id: id.clone(), ..Default::default() };
            let items = reader.access_reviews().list_access_review_items(request).await;
            let items = items.map(|it| it.into_inner().items).unwrap_or_default();
            let item = items.into_iter().find(|item| {
                let it = item.membership.as_ref().unwrap();
                it.user_id == step.subject.to_string() && it.organisation_id == step.at.to_string()
            });
            let Some(AccessReviewItem { id: item_id, etag, .. }) = item else { continue };
            let choices =
                vec![AccessReviewChoice { item_id, decision: step.decision().into(), etag }];
            let request =
                DecideAccessReviewItemsRequest { id: id.clone(), choices, ..Default::default() };
            let answer = by.access_reviews().decide_access_review_items(request).await;
            let refusal =
                answer.as_ref().ok().and_then(|it| it.get_ref().refusals.first().cloned());
            return refusal.map_or(reason(answer), |it| it.reason);
        }
        "no item".to_owned()
    }
}

/// (h) Only another person who may remove members decides, and the decision has exactly its effect.
pub(super) fn a_decision_did_what_it_says(
    step: &Step,
    before: &Snapshot,
    after: &Snapshot,
) -> Outcome {
    if step.kind != Kind::Review {
        return Ok(());
    }
    let may_decide =
        step.actor != step.subject && before.has(step.actor, step.at, Permission::MembersRemove);
    require(may_decide, || "the actor may not decide".to_owned())?;
    let earlier = &before.memberships[&(step.subject, step.at)];
    let held = after.memberships.get(&(step.subject, step.at));
    let has_effect = match step.decision() {
        Keep => before.has_rights_of(after),
        Suspend => held.is_some_and(|it| it.is_suspended),
        _ if step.reviews_application() => held.is_some_and(|it| {
            let mut lost = earlier.roles.difference(&it.roles);
            it.roles != earlier.roles && lost.all(|id| before.roles[id].is_application_role)
        }),
        _ => held.is_none_or(|it| it.id != earlier.id),
    };
    require(has_effect, || format!("{:?} has led from {earlier:?} to {held:?}", step.decision()))
}
