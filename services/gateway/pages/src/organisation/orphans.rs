//! The banner about invitations whose inviter has lost their rights, and its button that takes them over.

use api::organisation::v1::{
    CountOrphanedInvitationsRequest, CountOrphanedInvitationsResponse, TakeOverInvitationsRequest,
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::Response,
};
use gateway_web::{
    Submitted,
    http::{clients::Gateway, problem::Problem},
    page,
};
use kernel::Permission;
use service::Auth;

use crate::tabs::Tabs;

/// The banner. It is empty if there are no such invitations.
#[derive(Default, Template)]
#[template(path = "parts/orphans.html")]
pub(super) struct Orphans {
    request: CountOrphanedInvitationsRequest,
    counted: CountOrphanedInvitationsResponse,
    request_id: String,
}

impl Orphans {
    /// Counts here and below; without inviters, for all. An error must not hide the result of a removal, so it
    /// only leaves the banner out.
    pub async fn read(
        gateway: &Gateway,
        person: &Auth,
        tabs: &Tabs,
        inviter_ids: Vec<String>,
    ) -> Self {
        if !tabs.may(Permission::InvitationsRead) {
            return Self::default();
        }
        let organisation_id = tabs.organisation.id.clone();
        let request =
            CountOrphanedInvitationsRequest { organisation_id, recursive: true, inviter_ids };
        let found =
            gateway.invitations(person.clone()).count_orphaned_invitations(request.clone()).await;
        let counted = found.map(|it| it.into_inner()).unwrap_or_default();
        Self { request, counted, request_id: gateway.clock.new_id().to_string() }
    }

    fn has_unlisted(&self) -> bool {
        self.counted.privileged_count as usize > self.counted.privileged.len()
    }
}

#[derive(Template)]
#[template(path = "organisation/taken_over.html")]
struct TakenOver {
    tabs: Tabs,
    taken_over: i32,
    rest: Orphans,
}

/// `POST /organisations/{id}/take-over`: takes over the invitations of each `inviter`, or of all, here and below.
///
/// Those with more than default roles must be ticked as `privileged`.
///
/// Errors: 403 without the permission `invitations.update`.
pub(super) async fn take_over(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let inviters: Vec<_> = form.texts("inviter").map(str::to_owned).collect();
    let request = TakeOverInvitationsRequest {
        organisation_id: id.clone(),
        recursive: true,
        request_id: form.text("request_id").to_owned(),
        inviter_ids: inviters.clone(),
        // Serves 0.6: without this, its service takes over all privileged invitations.
        skip_privileged: true,
        privileged_ids: form.texts("privileged").map(str::to_owned).collect(),
    };
    let mut invitations = gateway.invitations(person.clone());
    let taken_over = match form.submit(invitations.take_over_invitations(request)).await {
        Ok(answer) => answer.into_inner().taken_over,
        Err(rejection) => rejection.fail_unless_kept().map(|()| 0)?,
    };
    let tabs = Tabs::read(&gateway, &person, &id, "invitations").await?;
    let rest = Orphans::read(&gateway, &person, &tabs, inviters).await;
    Ok(page(StatusCode::OK, TakenOver { tabs, taken_over, rest }))
}

#[cfg(test)]
mod tests {
    use api::organisation::v1::Invitation;

    use super::*;

    #[test]
    fn the_banner_names_the_inviter_of_a_privileged_invitation() {
        let invitation = Invitation {
            inviter_display_name: "Mary".to_owned(),
            assigned_role_display_name: "Boss".to_owned(),
            ..Default::default()
        };
        let counted = CountOrphanedInvitationsResponse {
            count: 1,
            takeable: 1,
            privileged_count: 1,
            privileged: vec![invitation],
            ..Default::default()
        };
        let banner = Orphans { counted, ..Default::default() }.render().unwrap();
        assert!(banner.contains("Invited by <bdi>Mary</bdi>"), "{banner}");
        assert!(banner.contains("Boss"), "{banner}");
        assert!(banner.contains("It is taken over only if you tick it."), "{banner}");
    }
}
