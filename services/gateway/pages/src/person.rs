//! The page of one person: why they are stuck, where they belong, and what has happened to them.
//!
//! Staff see it with the account (`platform/user.rs`). An organisation's administrators see it with the membership
//! (`organisation/member.rs`), and nothing there is read from the account. Both extend `person/page.html`.

mod diagnosis;
mod read;
pub(crate) mod reasons;

use std::collections::HashSet;

use api::{
    identity::v1::{User, UserStatus},
    notification::v1::{Delivery, DeliveryState},
    organisation::v1::{
        ExplainAccessResponse, GetOrganisationRequest, Invitation, InvitationState,
        ListOwnInvitationsRequest, ListSubjectMembershipsRequest, Membership,
    },
};
use kernel::{Duration, Permission, Time};
use service::Auth;
use tonic::Status;

pub(crate) use self::diagnosis::{AccountActions, Banner};
use gateway_web::{
    form::request_id_for,
    http::{clients::Gateway, timestamp::moment},
    translate,
};

use crate::{
    organisation::{audit_log::Activity, has_bounced, invitations::words::with_reason},
    platform::deliveries,
    rights::denied_at,
    role_origins::RoleOrigins,
    tabs::{Tabs, name_or_address},
};

/// The number of the newest emails, sign-ins and audit records on the page.
pub(crate) const NEWEST: i32 = 5;
/// The number of the newest invitations among which the page looks for open ones.
const INVITATIONS: i32 = 20;
/// For this long, an expired invitation is listed although the person belongs elsewhere.
const RECENT: Duration = Duration::days(30);

/// What the reader may see of a person, in the parts that staff and administrators share.
#[derive(Default)]
pub(crate) struct Profile {
    pub id: String,
    pub name: String,
    pub email: String,
    /// The path of the page.
    pub path: String,
    /// True on the page for staff.
    pub is_account: bool,
    /// The first hundred memberships, with their applications.
    pub memberships: Vec<Membership>,
    pub has_more: bool,
    /// `None` if the diagnosis is unavailable.
    explanation: Option<ExplainAccessResponse>,
    /// The organisations whose diagnoses cover a member's other memberships.
    other_subtrees: Vec<String>,
    /// True if one of them has no diagnosis.
    has_unchecked: bool,
    pub invitations: Vec<OpenInvitation>,
    /// The archived organisations among those of the memberships and invitations. Only for staff.
    archived: HashSet<String>,
    /// The other organisations of a member in which the reader cannot grant applications.
    read_only: HashSet<String>,
    pub shows_emails: bool,
    /// The newest emails. `None` if they cannot be read at the moment.
    pub emails: Option<Vec<Delivery>>,
    /// The newest audit records.
    pub activity: Vec<Activity>,
    /// A suspended account makes all its memberships look suspended.
    pub is_account_suspended: bool,
    /// True if a directory provisions the account. Only for staff.
    is_provisioned: bool,
    /// True if the reader may resume the membership whose page this is.
    may_resume: bool,
    request_id: String,
}

/// A pending or expired invitation.
pub(crate) struct OpenInvitation {
    pub invitation: Invitation,
    /// The name of its organisation.
    pub organisation: String,
    pub may_resend: bool,
}

impl OpenInvitation {
    pub fn path(&self) -> String {
        let Invitation { organisation_id, id, .. } = &self.invitation;
        format!("/organisations/{organisation_id}/invitations/{id}")
    }
}

impl Profile {
    /// Reads a person in all organisations, for staff.
    pub async fn of_account(
        gateway: &Gateway,
        person: &Auth,
        tabs: &Tabs,
        user: &User,
    ) -> Result<Self, Status> {
        let of_user = ListSubjectMembershipsRequest {
            user_id: user.id.clone(),
            page_size: 100,
            show_applications: true,
            ..Default::default()
        };
        let of_invitee = ListOwnInvitationsRequest {
            user_id: user.id.clone(),
            page_size: INVITATIONS,
            order_by: "created_at desc".to_owned(),
            ..Default::default()
        };
        let received = gateway.invitations(person.clone()).list_own_invitations(of_invitee).await?;
        let received = received.into_inner().invitations.into_iter().map(|it| OpenInvitation {
            invitation: it.invitation.unwrap_or_default(),
            organisation: it.organisation_display_name,
            may_resend: it.may_resend,
        });
        let invitations: Vec<_> = received.collect();
        // An unused account is removed soon after its invitation has expired. The invitation still names the person.
        let (name, email) = match invitations.first().filter(|_| user.email.is_empty()) {
            Some(newest) => (&newest.invitation.display_name, &newest.invitation.email),
            None => (&user.display_name, &user.email),
        };
        let mut memberships = gateway.memberships(person.clone());
        let (listed, emails, activity) = tokio::try_join!(
            memberships.list_subject_memberships(of_user),
            async { Ok(read::emails(gateway, person, "", email).await) },
            read::activity(gateway, person, tabs, &user.id),
        )?;
        let mut listed = listed.into_inner();
        let places = listed
            .memberships
            .iter()
            .map(|it| &*it.organisation_id)
            .chain(invitations.iter().map(|it| &*it.invitation.organisation_id))
            .collect();
        // A permission of the platform holds everywhere but in archived organisations.
        let archived = match tabs.may(Permission::UsersSupport) {
            true => denied_at(gateway, person, Permission::UsersSupport, places).await?,
            false => HashSet::new(),
        };
        if !user.provisioned_by_id.is_empty() && tabs.may(Permission::MembersRead) {
            read::origins(gateway, person, &user.id, &mut listed.memberships, &archived).await;
        }
        let profile = Self {
            id: user.id.clone(),
            name: name_or_address(name, name_or_address(email, &translate("history-whom"))).into(),
            email: email.clone(),
            shows_emails: !email.is_empty(),
            path: format!("/platform/users/{}", user.id),
            is_account: true,
            memberships: listed.memberships,
            has_more: !listed.next_page_token.is_empty(),
            archived,
            invitations,
            emails,
            activity,
            is_account_suspended: user.status() == UserStatus::Suspended,
            is_provisioned: !user.provisioned_by_id.is_empty(),
            request_id: gateway.clock.new_id().to_string(),
            ..Self::default()
        };
        Ok(profile.keep_relevant(gateway.clock.now()))
    }

    /// Reads a member of the organisation of the tabs, with all memberships that the reader may see.
    pub async fn of_member(
        gateway: &Gateway,
        person: &Auth,
        tabs: &Tabs,
        member: &Membership,
        may_resume: bool,
    ) -> Result<Self, Status> {
        let here = &tabs.organisation.id;
        // The emails of the platform are those of accounts.
        let shows_emails = !member.email.is_empty()
            && tabs.may(if tabs.is_platform {
                Permission::UsersSupport
            } else {
                Permission::DeliveriesRead
            });
        let emails = async {
            let email = if shows_emails { &*member.email } else { "" };
            Ok(read::emails(gateway, person, here, email).await)
        };
        let ((memberships, has_more), invitations, emails, activity) = tokio::try_join!(
            read::memberships(gateway, person, tabs, member),
            read::invitations(gateway, person, tabs, &member.email),
            emails,
            read::activity(gateway, person, tabs, &member.user_id),
        )?;
        let others = memberships.iter().skip(1).map(|it| &*it.organisation_id).collect();
        let (read_only, other_subtrees) = tokio::try_join!(
            denied_at(gateway, person, Permission::ApplicationsGrant, others),
            read::other_subtrees(gateway, person, tabs, &memberships[1..]),
        )?;
        let mut profile = Self {
            id: member.user_id.clone(),
            name: name_or_address(&member.display_name, &member.email).to_owned(),
            email: member.email.clone(),
            path: format!("/organisations/{here}/members/{}", member.user_id),
            memberships,
            has_more,
            read_only,
            other_subtrees,
            invitations,
            shows_emails,
            emails,
            activity,
            may_resume,
            request_id: gateway.clock.new_id().to_string(),
            ..Self::default()
        }
        .keep_relevant(gateway.clock.now());
        for open in &mut profile.invitations {
            let request = GetOrganisationRequest { id: open.invitation.organisation_id.clone() };
            let found = gateway.organisations(person.clone()).get_organisation(request).await?;
            open.organisation = found.into_inner().organisation.unwrap_or_default().display_name;
        }
        Ok(profile)
    }

    /// Drops the invitations that no longer matter.
    fn keep_relevant(mut self, now: Time) -> Self {
        let belongs_nowhere = self.memberships.is_empty();
        let matters = |at| belongs_nowhere || moment(at).is_some_and(|at| now - at < RECENT);
        // An expired invitation is superseded by a membership, and by a newer invitation.
        let mut seen: HashSet<_> =
            self.memberships.iter().map(|it| it.organisation_id.clone()).collect();
        self.invitations.retain(|OpenInvitation { invitation, .. }| {
            let is_newest = seen.insert(invitation.organisation_id.clone());
            match invitation.state() {
                InvitationState::Pending => true,
                InvitationState::Expired => is_newest && matters(invitation.expires_at),
                _ => false,
            }
        });
        self
    }

    pub fn is_archived(&self, organisation: &str) -> bool {
        self.archived.contains(organisation)
    }

    /// Returns true if the reader can open the pages of one of the person's organisations.
    pub fn may_open(&self, tabs: &Tabs, organisation: &str) -> bool {
        !self.is_archived(organisation) || tabs.may(Permission::OrganisationsArchive)
    }

    pub fn may_grant_at(&self, tabs: &Tabs, organisation: &str) -> bool {
        tabs.may(Permission::ApplicationsGrant) && !self.read_only.contains(organisation)
    }

    /// Returns the path of a membership's page.
    pub fn path_of(&self, member: &Membership) -> String {
        format!("/organisations/{}/members/{}", member.organisation_id, self.id)
    }

    /// Returns the path that resends an invitation. Staff keep its inviter; an administrator becomes the inviter.
    pub fn resend_path(&self, open: &OpenInvitation) -> String {
        if self.is_account { self.path.clone() } else { open.path() }
    }

    /// Returns the request id of the button with this value, so that a second click sends no second email.
    pub fn request_id(&self, value: &str) -> String {
        request_id_for(&self.request_id, value)
    }

    pub fn role_origins(&self, tabs: &Tabs) -> RoleOrigins {
        RoleOrigins::of(&self.memberships, tabs)
    }

    pub fn has_applications(&self) -> bool {
        self.memberships.iter().any(|it| !it.applications.is_empty())
    }
}

/// Returns true if an email should have arrived, and has not.
pub(crate) fn is_lost(email: &Delivery) -> bool {
    match email.state() {
        DeliveryState::Failed | DeliveryState::Bounced => true,
        DeliveryState::Suppressed => is_blocked(&email.reason),
        _ => false,
    }
}

/// Returns true if the reason of a delivery says that its address is on the suppression list.
fn is_blocked(reason: &str) -> bool {
    has_bounced(reason) || matches!(reason, "complained" | "manual")
}

/// Says what an email is about.
pub(crate) fn email_subject(email: &Delivery) -> String {
    // This name hides whether the invitee has an account.
    if email.template == "invitation" {
        return translate("mail-invitation");
    }
    deliveries::subject_in_words(email)
}

/// Says what became of an email, with the reason if there is one.
pub(crate) fn email_state(email: &Delivery) -> String {
    with_reason(deliveries::state_in_words(email), &email.reason)
}
