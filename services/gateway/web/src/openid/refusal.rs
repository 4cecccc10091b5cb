//! Tells a person why an application does not let them in, and what they can do.

use api::organisation::v1::{
    Diagnosis, DiagnosisReason as Reason, ExplainAccessRequest, GetOrganisationRequest,
    Organisation, OrganisationName,
};
use kernel::Permission;
use service::Auth;

use super::{authorisation::PATH, parameters::Parameters};
use crate::{days, http::clients::Gateway, markup_with};

/// The number of reasons on the page.
const SHOWN: usize = 5;

/// The reasons why a person has no access.
pub struct Refusal {
    /// As markup.
    pub sentences: Vec<String>,
    /// True if asking for access can help, or if that is not known.
    pub may_ask: bool,
    /// True if a membership is suspended or has ended, or its organisation is archived or suspended.
    pub is_withdrawn: bool,
    /// The organisations at which the person may grant themselves access.
    pub grantable_at: Vec<OrganisationName>,
    /// A suspended organisation that the person administers, with the platform's message.
    pub administered: Option<Organisation>,
}

impl Refusal {
    /// Asks the services about the sign-in `next`. Without an answer, the page offers the form to ask for access.
    pub async fn read(gateway: &Gateway, person: &Auth, application: &str, next: &str) -> Self {
        let request =
            ExplainAccessRequest { application_id: application.to_owned(), ..Default::default() };
        let answer = gateway.permissions(person.clone()).explain_access(request).await;
        let answer = answer.map(|it| it.into_inner()).unwrap_or_default();
        let mut grantable_at = answer.self_grant_organisations;
        // If the application has named an organisation, access at another one would not help.
        let parameters = Parameters::of_path(next, PATH);
        let named = parameters.as_ref().map_or("", |it| it.text("organisation"));
        grantable_at.retain(|it| named.is_empty() || it.id == named);
        let mut found = answer.diagnoses;
        found.retain(|it| it.is_blocking);
        if let Some(first) = found.iter().find(|it| !it.organisation_id.is_empty()) {
            super::follow_help(gateway, &first.organisation_id).await;
        }
        let withdrawn = [
            Reason::MembershipSuspended,
            Reason::MembershipEnded,
            Reason::OrganisationSuspended,
            Reason::OrganisationArchived,
        ];
        Self {
            grantable_at,
            administered: find_administered(gateway, person, &found).await,
            is_withdrawn: found.iter().any(|it| withdrawn.contains(&it.reason())),
            may_ask: found.is_empty()
                || found.iter().any(|it| it.reason() == Reason::NoApplicationAccess),
            sentences: found.iter().filter_map(sentence).take(SHOWN).collect(),
        }
    }
}

/// Returns the first suspended organisation whose members the person may see.
///
/// The organisation service decides whether they get the platform's message with it.
async fn find_administered(
    gateway: &Gateway,
    person: &Auth,
    found: &[Diagnosis],
) -> Option<Organisation> {
    let suspended =
        found.iter().filter(|diagnosis| diagnosis.reason() == Reason::OrganisationSuspended);
    for Diagnosis { organisation_id: id, .. } in suspended.take(SHOWN) {
        if gateway.allows(person.clone(), id, Permission::MembersRead).await.ok()? {
            let request = GetOrganisationRequest { id: id.clone() };
            let answer = gateway.organisations(person.clone()).get_organisation(request).await;
            return answer.ok()?.into_inner().organisation;
        }
    }
    None
}

fn sentence(found: &Diagnosis) -> Option<String> {
    let message = match found.reason() {
        Reason::AwaitingApproval => "refusal-approval",
        Reason::NotApproved => "refusal-not-approved",
        Reason::MembershipNotStarted => "refusal-later",
        Reason::MembershipSuspended => "refusal-suspended",
        Reason::MembershipEnded => "refusal-ended",
        Reason::OrganisationArchived => "refusal-archived",
        Reason::OrganisationSuspended => "refusal-organisation-suspended",
        Reason::NoMappedGroup => "refusal-no-group",
        Reason::NoMembership => "access-ask-unusable",
        Reason::ApplicationNotBooked => "refusal-not-booked",
        Reason::InvitationDeclined => "refusal-declined",
        Reason::InvitationExpired
        | Reason::InvitationRevoked
        | Reason::InviterLostRights
        | Reason::ApplicationUnavailable
        | Reason::JoinLinkUnusable
        | Reason::MembershipOutlastsOffer
        | Reason::DomainNotAllowed => "refusal-invitation",
        // The page offers pending invitations and the form. A person with a session has passed the account's checks.
        _ => return None,
    };
    let date = days::date(&found.time, &found.time_zone);
    let values = [("organisation", &*found.organisation_display_name), ("date", &*date)];
    Some(markup_with(message, 1, &values))
}
