//! The access that the form for a new application offers its creator.

use api::{
    Reason,
    organisation::v1::{Application, GetMembershipRequest, SelfGrant},
};
use gateway_web::{http::clients::Gateway, translate};
use service::Auth;
use tonic::{Code, Status};

use crate::{
    organisation::grant::{self, Outcome},
    tabs::Tabs,
};

/// The box with which the creator asks for the default role.
pub(super) struct CreatorAccess {
    /// False if the form shows only the hint, which then says why.
    pub is_offered: bool,
    pub is_ticked: bool,
    pub hint: String,
}

impl CreatorAccess {
    pub async fn read(
        gateway: &Gateway,
        person: &Auth,
        tabs: &Tabs,
        is_ticked: bool,
    ) -> Result<Self, Status> {
        let request = GetMembershipRequest {
            organisation_id: tabs.organisation.id.clone(),
            show_allowed_changes: true,
            ..Default::default()
        };
        let outcome = match gateway.memberships(person.clone()).get_membership(request).await {
            Err(status) if status.code() == Code::NotFound => SelfGrant::Inactive,
            answer => answer?.into_inner().creator_access(),
        };
        let (is_offered, hint) = match outcome {
            SelfGrant::Inactive => (false, "creator-access-no-member"),
            SelfGrant::Forbidden => (false, "creator-access-forbidden"),
            SelfGrant::NeedsApproval => (true, "creator-access-approval"),
            SelfGrant::Allowed | SelfGrant::Unspecified => (true, "creator-access-hint"),
        };
        Ok(Self { is_offered, is_ticked, hint: translate(hint) })
    }
}

/// Grants or requests the access, and says what became of it.
///
/// It never fails, because an error page would lose the application's secrets.
pub(super) async fn obtain(gateway: &Gateway, person: &Auth, application: &Application) -> String {
    let outcome =
        grant::to_self(gateway, person, &application.organisation_id, &application.id).await;
    translate(match outcome {
        Ok(Outcome::Granted) => "creator-access-granted",
        Ok(Outcome::Proposed(_)) => "creator-access-requested",
        // The form was sent twice.
        Err(problem) if problem.reason() == Reason::AccessRequestPending => {
            "creator-access-requested"
        }
        Err(_) => "creator-access-failed",
    })
}
