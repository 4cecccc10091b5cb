//! The page of one person: why they are stuck, where they belong, and what has happened to them.
//!
//! Staff see it with the account (`platform/user.rs`). An organisation's administrators see it with the membership
//! (`organisation/member.rs`), and nothing there is read from the account. Both extend `person/page.html`.

mod diagnosis;

use std::collections::HashSet;

use api::{
    identity::v1::{User, UserStatus},
    notification::v1::{Delivery, DeliveryState, ListDeliveriesRequest},
    organisation::v1::{
        AuditFilter, GetOrganisationRequest, Invitation, InvitationState, ListAuditRecordsRequest,
        ListInvitationsRequest, ListMembershipsRequest, ListOwnInvitationsRequest,
        ListSubjectMembershipsRequest, Membership,
    },
};
use kernel::{Duration, Time};
use prost_types::Timestamp;
use service::{Auth, deadline};
use tonic::Status;

pub(super) use self::diagnosis::Diagnosis;
use super::{
    organisation::{audit_log, has_bounced, invitations::words::with_reason},
    platform::deliveries,
    tabs::{Tabs, name_or_address},
};
use crate::{
    http::{
        clients::{Gateway, OPTIONAL_CALL_TIMEOUT},
        timestamp::moment,
    },
    translate,
    web::form::request_id_for,
};

/// The number of the newest emails, sign-ins and audit records on the page.
pub(super) const NEWEST: i32 = 5;
/// The number of the newest invitations among which the page looks for open ones.
const INVITATIONS: i32 = 20;
/// For this long, an ended membership or an expired invitation is a diagnosis although the person belongs elsewhere.
const RECENT: Duration = Duration::days(30);

/// What the reader may see of a person, in the parts that staff and administrators share.
#[derive(Default)]
pub(super) struct Profile {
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
    /// The memberships whose end may be why the person is stuck.
    ended: Vec<Membership>,
    pub invitations: Vec<OpenInvitation>,
    pub shows_emails: bool,
    /// The newest emails. `None` if they cannot be read at the moment.
    pub emails: Option<Vec<Delivery>>,
    /// The newest email, if it did not arrive.
    pub lost_email: Option<Delivery>,
    /// The newest audit records in words, each with its time.
    pub activity: Vec<(String, Option<Timestamp>)>,
    /// A suspended account makes all its memberships look suspended.
    is_account_suspended: bool,
    /// True if the reader may resume the membership whose page this is.
    may_resume: bool,
    request_id: String,
}

/// A pending or expired invitation.
pub(super) struct OpenInvitation {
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
            show_ended: true,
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
            async { Ok(read_emails(gateway, person, "", email).await) },
            read_activity(gateway, person, tabs, &user.id),
        )?;
        let listed = listed.into_inner();
        let profile = Self {
            id: user.id.clone(),
            name: name_or_address(name, name_or_address(email, &translate("history-whom"))).into(),
            email: email.clone(),
            shows_emails: !email.is_empty(),
            path: format!("/platform/users/{}", user.id),
            is_account: true,
            memberships: listed.memberships,
            has_more: !listed.next_page_token.is_empty(),
            ended: listed.ended_memberships,
            invitations,
            emails,
            activity,
            is_account_suspended: user.status() == UserStatus::Suspended,
            request_id: gateway.clock.new_id().to_string(),
            ..Self::default()
        };
        Ok(profile.keep_relevant(gateway.clock.now()))
    }

    /// Reads a member in the organisation of the tabs and in those below it.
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
            && tabs.may(if tabs.is_platform { "users.support" } else { "deliveries.read" });
        let emails = async {
            let email = if shows_emails { &*member.email } else { "" };
            Ok(read_emails(gateway, person, here, email).await)
        };
        let ((memberships, has_more), invitations, emails, activity) = tokio::try_join!(
            read_memberships(gateway, person, tabs, member),
            read_invitations(gateway, person, tabs, &member.email),
            emails,
            read_activity(gateway, person, tabs, &member.user_id),
        )?;
        let mut profile = Self {
            id: member.user_id.clone(),
            name: name_or_address(&member.display_name, &member.email).to_owned(),
            email: member.email.clone(),
            path: format!("/organisations/{here}/members/{}", member.user_id),
            memberships,
            has_more,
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

    /// Drops the invitations and the ends that no longer matter, and notes an email that did not arrive.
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
        let invitations = || self.invitations.iter().map(|it| &it.invitation);
        self.ended.retain(|ended| {
            matters(ended.expires_at)
                && invitations().all(|it| it.organisation_id != ended.organisation_id)
        });
        // An open invitation has a diagnosis of its own.
        let newest = self.emails.iter().flatten().next();
        self.lost_email = newest
            .filter(|email| is_lost(email) && invitations().all(|it| it.id != email.invitation_id))
            .cloned();
        self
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

    pub fn has_applications(&self) -> bool {
        self.memberships.iter().any(|it| !it.applications.is_empty())
    }
}

/// Returns true if an email should have arrived, and has not.
pub(super) fn is_lost(email: &Delivery) -> bool {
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
pub(super) fn email_subject(email: &Delivery) -> String {
    // This name hides whether the invitee has an account.
    if email.template == "invitation" {
        return translate("mail-invitation");
    }
    deliveries::subject_in_words(email)
}

/// Says what became of an email, with the reason if there is one.
pub(super) fn email_state(email: &Delivery) -> String {
    with_reason(deliveries::state_in_words(email), &email.reason)
}

/// Returns a member's memberships here and below, this one first, and whether there are more.
async fn read_memberships(
    gateway: &Gateway,
    person: &Auth,
    tabs: &Tabs,
    member: &Membership,
) -> Result<(Vec<Membership>, bool), Status> {
    let organisation_display_name = tabs.organisation.display_name.clone();
    let mut own = Membership { organisation_display_name, ..member.clone() };
    // People can open their own page without this permission.
    if !tabs.may("members.read") {
        let request = ListSubjectMembershipsRequest {
            show_applications: true,
            page_size: 100,
            ..Default::default()
        };
        let listed = gateway.memberships(person.clone()).list_subject_memberships(request).await?;
        let listed = listed.into_inner().memberships.into_iter();
        let here = listed.filter(|it| it.organisation_id == own.organisation_id);
        own.applications = here.flat_map(|it| it.applications).collect();
        return Ok((vec![own], false));
    }
    let request = ListMembershipsRequest {
        organisation_id: tabs.organisation.id.clone(),
        user_id: member.user_id.clone(),
        recursive: !tabs.is_platform,
        show_applications: true,
        page_size: 100,
        ..Default::default()
    };
    let listed = gateway.memberships(person.clone()).list_memberships(request).await?.into_inner();
    let (here, below): (Vec<_>, _) =
        listed.memberships.into_iter().partition(|it| it.organisation_id == own.organisation_id);
    own.applications = here.into_iter().flat_map(|it| it.applications).collect();
    Ok(([vec![own], below].concat(), !listed.next_page_token.is_empty()))
}

/// Returns the newest invitations of an address, here and below, without the names of their organisations.
async fn read_invitations(
    gateway: &Gateway,
    person: &Auth,
    tabs: &Tabs,
    email: &str,
) -> Result<Vec<OpenInvitation>, Status> {
    if email.is_empty() || !tabs.may("invitations.read") || !tabs.may("organisations.read") {
        return Ok(Vec::new());
    }
    let request = ListInvitationsRequest {
        organisation_id: tabs.organisation.id.clone(),
        recursive: !tabs.is_platform,
        email: email.to_owned(),
        order_by: "created_at desc".to_owned(),
        page_size: INVITATIONS,
        ..Default::default()
    };
    let listed = gateway.invitations(person.clone()).list_invitations(request).await?.into_inner();
    let open = listed.invitations.into_iter().map(|invitation| OpenInvitation {
        may_resend: invitation.may_reissue,
        organisation: String::new(),
        invitation,
    });
    Ok(open.collect())
}

/// Returns the newest emails of an organisation to an address, or without an organisation, all emails to it. The page
/// is useful without them, so an error gives `None`.
async fn read_emails(
    gateway: &Gateway,
    person: &Auth,
    organisation: &str,
    email: &str,
) -> Option<Vec<Delivery>> {
    // Without a recipient, the list would have everybody's emails.
    if email.is_empty() {
        return Some(Vec::new());
    }
    let request = ListDeliveriesRequest {
        organisation_id: organisation.to_owned(),
        recipient: email.to_owned(),
        order_by: "created_at desc".to_owned(),
        page_size: NEWEST,
        ..Default::default()
    };
    let mut service = gateway.deliveries(person.clone());
    let listed =
        deadline::within(OPTIONAL_CALL_TIMEOUT, service.list_deliveries(request)).await?.ok()?;
    Some(listed.into_inner().deliveries)
}

/// Returns the newest audit records about a person, here and below, in words.
async fn read_activity(
    gateway: &Gateway,
    person: &Auth,
    tabs: &Tabs,
    user: &str,
) -> Result<Vec<(String, Option<Timestamp>)>, Status> {
    if !tabs.may("audit.read") {
        return Ok(Vec::new());
    }
    let filter = AuditFilter {
        organisation_id: tabs.organisation.id.clone(),
        person_id: user.to_owned(),
        ..Default::default()
    };
    let request =
        ListAuditRecordsRequest { filter: Some(filter), page_size: NEWEST, ..Default::default() };
    let listed = gateway.audit(person.clone()).list_audit_records(request).await?;
    Ok(audit_log::in_words(listed.into_inner()))
}
