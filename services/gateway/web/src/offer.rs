//! What an invitation offers, in words for the invitee.

use api::{
    identity::v1::{FindDirectoryRequest, FindDirectoryResponse, GetUserRequest, User},
    organisation::v1::{Invitation, OwnInvitation},
};
use kernel::Time;
use service::Auth;
use tonic::Status;

use crate::{
    days,
    http::{clients::Gateway, timestamp::moment},
    language::{application_role_list, role_list},
    markup_with, translate, translate_with,
};

/// An invitation that waits for the person's answer.
pub struct Offer {
    pub id: String,
    organisation: String,
    /// The display name of the application. Empty if the invitation gives access to none.
    pub application: String,
    pub application_id: String,
    /// The root of the organisation.
    pub root: String,
    /// The display names of the offered roles.
    roles: Vec<String>,
    /// The sentence about the roles in the application, as markup. It may be empty.
    pub access: String,
    /// The approval, the beginning and the end of the offered membership, each as a sentence.
    pub terms: Vec<String>,
}

impl Offer {
    /// Returns the offers of those of a person's invitations that they can accept.
    pub async fn of_all(
        gateway: &Gateway,
        person: &Auth,
        invitations: Vec<OwnInvitation>,
    ) -> Result<Vec<Self>, Status> {
        let first = invitations.iter().find_map(|own| own.invitation.clone());
        let now = gateway.clock.now();
        let mut offers =
            Vec::from_iter(invitations.into_iter().filter_map(|own| Self::of(own, now)));
        let Some(Invitation { email, invitee_id: id, .. }) = first else { return Ok(offers) };
        let mut directories = gateway.directories(Auth::Anonymous);
        let directory =
            directories.find_directory(FindDirectoryRequest { email }).await?.into_inner();
        if !directory.root_id.is_empty() {
            let request = GetUserRequest { id, ..Default::default() };
            let user = gateway.users(person.clone()).get_user(request).await?.into_inner().user;
            let user = user.unwrap_or_default();
            for offer in &mut offers {
                offer.terms.extend(managed_term(&user, &directory, &offer.root));
            }
        }
        Ok(offers)
    }

    fn of(invitation: OwnInvitation, now: Time) -> Option<Self> {
        let organisation = invitation.organisation_display_name;
        let mut application = invitation.application_display_name;
        let zone = invitation.time_zone;
        let root = invitation.root_id;
        let mut invitation = invitation.invitation.filter(|invitation| invitation.acceptable)?;
        if invitation.gives_no_access {
            application.clear();
            invitation.application_id.clear();
        }
        let terms = terms(&invitation, &zone, now);
        Some(Self {
            access: access(&invitation, &application),
            id: invitation.id,
            organisation,
            application,
            application_id: invitation.application_id,
            root,
            roles: invitation.role_display_names,
            terms,
        })
    }

    /// Says what the invitation offers.
    pub fn sentence(&self) -> String {
        let count = self.roles.len();
        let roles = role_list(&self.roles);
        let values = [("roles", &*roles), ("organisation", &self.organisation)];
        markup_with("home-invitation", count, &values)
    }
}

/// Returns the display names of the roles that the invitee gets in the application.
pub fn application_roles(invitation: &Invitation) -> &[String] {
    match &invitation.assigned_role_display_name {
        name if name.is_empty() => &invitation.application_role_display_names,
        name => std::slice::from_ref(name),
    }
}

/// Says which roles the invitee gets in the application with this name, as markup. Empty without access.
pub fn access(invitation: &Invitation, application: &str) -> String {
    let roles = application_roles(invitation);
    if application.is_empty() || invitation.gives_no_access {
        return String::new();
    }
    if roles.is_empty() {
        return markup_with("access-invitation-application", 1, &[("application", application)]);
    }
    let names = application_role_list(roles);
    markup_with("join-access", roles.len(), &[("roles", &names), ("application", application)])
}

/// Says what applies to the offered membership besides its roles: their reach, an approval, its beginning and its end.
///
/// An empty `zone` means the time zone of the page's organisation.
pub fn terms(invitation: &Invitation, zone: &str, now: Time) -> Vec<String> {
    let approval = invitation.approval_required.then(|| translate("term-approval"));
    let say = |message: &str, at| translate_with(message, "date", &days::date(&Some(at), zone));
    let from = invitation.membership_valid_from.filter(|from| moment(Some(*from)) > Some(now));
    let from = from.map(|from| say("term-from", from));
    let until = invitation.membership_expires_at.map(|until| say("term-until", until));
    let below = invitation.applies_below.then(|| translate("term-below"));
    [below, approval, from, until].into_iter().flatten().collect()
}

/// Says who manages an account, if that is another root than the one which has invited it.
pub fn managed_term(user: &User, directory: &FindDirectoryResponse, root: &str) -> Option<String> {
    let is_bound = !user.directory_id.is_empty() || !user.provisioned_by_id.is_empty();
    (is_bound && !directory.root_id.is_empty() && directory.root_id != root)
        .then(|| translate_with("join-managed", "directory", &directory.display_name))
}
