//! Renders the services' answer to why a person cannot get in, with what this reader can do about it.

use api::organisation::v1::{
    Diagnosis, DiagnosisActor as Actor, DiagnosisReason as Reason, ExplainAccessRequest,
};
use gateway_web::{
    days,
    http::{clients::Gateway, timestamp::moment},
    language::{self, find_message},
    markup_with,
    request_context::user,
    translate, translate_with,
};
use kernel::Permission;
use service::Auth;

use super::{OpenInvitation, Profile, email_state, email_subject, read, reasons::message_of};
use crate::{organisation::invitations::words::mail_in_words, tabs::Tabs};

/// The number of banners for one reason. The lists of the page have the others.
const OF_A_KIND: usize = 3;

/// The actions on an account that the reader may take.
#[derive(Clone, Copy, Default)]
pub(crate) struct AccountActions {
    pub may_change: bool,
    pub may_send_reset: bool,
}

/// A banner at the top of the page.
pub(crate) struct Banner {
    pub icon: &'static str,
    /// Markup.
    pub title: String,
    /// The explanation and the advice, as markup.
    pub about: String,
    /// The most helpful action comes first.
    pub actions: Vec<Action>,
}

/// A link, or a button that submits a form.
pub(crate) struct Action {
    pub words: String,
    pub path: String,
    /// The name of the button. Empty for a link.
    pub name: &'static str,
    pub value: String,
}

impl Banner {
    /// Adds a sentence without variables, if it applies.
    fn advice(mut self, applies: bool, message: &str) -> Self {
        if let Some(advice) = find_message(message).filter(|_| applies) {
            self.about = format!("{} {advice}", self.about);
        }
        self
    }

    /// Adds a button, if the reader may use it.
    fn button(
        mut self,
        is_allowed: bool,
        message: &str,
        path: &str,
        (name, value): (&'static str, &str),
    ) -> Self {
        self.actions.extend(is_allowed.then(|| Action {
            words: translate(message),
            path: path.to_owned(),
            name,
            value: value.to_owned(),
        }));
        self
    }

    /// Adds a link, if the reader may follow it.
    fn link(self, is_allowed: bool, message: &str, path: &str) -> Self {
        self.button(is_allowed, message, path, ("", ""))
    }
}

impl Profile {
    /// Asks for the diagnosis, in the subtree of an organisation or, without one, everywhere.
    ///
    /// The page is useful without it, so an error only shows in [`Self::verdict`].
    pub async fn explain(&mut self, gateway: &Gateway, person: &Auth, organisation: &str) {
        let request = ExplainAccessRequest {
            user_id: self.id.clone(),
            organisation_id: organisation.to_owned(),
            ..Default::default()
        };
        let Ok(answer) = gateway.permissions(person.clone()).explain_access(request).await else {
            return;
        };
        let mut answer = answer.into_inner();
        if !self.is_account {
            self.has_unchecked =
                !read::add_other_diagnoses(gateway, person, self, &mut answer.diagnoses).await;
        }
        for found in &answer.diagnoses {
            let reason = found.reason();
            self.is_account_suspended |=
                matches!(reason, Reason::AccountSuspended | Reason::AccountDeactivated);
            let is_useless = matches!(
                reason,
                Reason::AddressSuppressed | Reason::DomainNotAllowed | Reason::EmailDelayed
            );
            for open in &mut self.invitations {
                open.may_resend &= !(is_useless && open.invitation.id == found.invitation_id);
            }
        }
        self.explanation = Some(answer);
    }

    /// Returns true if banners may be missing. The page then offers *Unlock* and *Resume* itself.
    pub fn lacks_diagnosis(&self) -> bool {
        self.explanation.as_ref().is_none_or(|it| self.is_account && !it.is_complete)
    }

    fn found(&self) -> impl Iterator<Item = &Diagnosis> {
        self.explanation.iter().flat_map(|it| &it.diagnoses)
    }

    /// Says what it means that nothing blocks the person. `None` if something does.
    pub fn verdict(&self) -> Option<String> {
        let message = match &self.explanation {
            _ if self.email.is_empty() || self.found().any(|it| it.is_blocking) => return None,
            Some(answer) if answer.is_complete => "diagnosis-none",
            Some(_) if !self.is_account && !self.has_unchecked => "diagnosis-partial",
            _ => "diagnosis-unavailable",
        };
        Some(translate(message))
    }

    /// Names the applications that the person's organisations have, and the person has not.
    pub fn lacked_applications(&self) -> String {
        let lacked = self.found().filter(|it| it.reason() == Reason::NoApplicationAccess);
        Vec::from_iter(lacked.map(|it| &*it.application_display_name)).join(", ")
    }

    pub fn banners(&self, tabs: &Tabs, account: AccountActions) -> Vec<Banner> {
        let mut shown = Vec::<&Diagnosis>::new();
        for found in self.found() {
            let limit = match found.reason() {
                // A service account signs in to no application.
                Reason::NoApplicationAccess if self.email.is_empty() => 0,
                // One banner names all applications. Lacking only some is routine, and stands beside the verdict.
                Reason::NoApplicationAccess => usize::from(found.is_blocking),
                _ => OF_A_KIND,
            };
            if shown.iter().filter(|it| it.reason == found.reason).count() < limit {
                shown.push(found);
            }
        }
        shown.into_iter().map(|it| self.banner(it, tabs, account)).collect()
    }

    fn invitation_of(&self, found: &Diagnosis) -> Option<&OpenInvitation> {
        self.invitations.iter().find(|it| it.invitation.id == found.invitation_id)
    }

    /// Returns a banner with the reader's actions. If they have none, it says who can act.
    fn banner(&self, found: &Diagnosis, tabs: &Tabs, account: AccountActions) -> Banner {
        let banner = self.add_actions(self.describe(found), found, tabs, account);
        let ask = match found.actor() {
            Actor::OrganisationAdministrator => "diagnosis-ask-organisation",
            Actor::PlatformAdministrator if !account.may_change => "diagnosis-ask-platform",
            Actor::PlatformOwner if !tabs.is_platform_owner => "diagnosis-ask-owner",
            _ => "",
        };
        let needs_others = banner.actions.is_empty();
        let is_waiting =
            matches!(found.reason(), Reason::EmailQueued | Reason::MembershipNotStarted);
        let banner = banner.advice(needs_others && !is_waiting, ask);
        let place = format!("/organisations/{}", found.organisation_id);
        match found.reason() {
            _ if !found.invitation_id.is_empty() => {
                let path = format!("{place}/invitations/{}", found.invitation_id);
                banner.link(needs_others, "person-open-invitation", &path)
            }
            _ if !found.delivery_id.is_empty() => {
                let path = format!("/platform/deliveries/{}", found.delivery_id);
                banner.link(self.is_account, "person-open-email", &path)
            }
            // The list names the administrators.
            Reason::MembershipEnded | Reason::MembershipSuspended | Reason::NoApplicationAccess => {
                let is_useful = needs_others && tabs.may(Permission::MembersRead);
                banner.link(is_useful, "member-gone.next", &format!("{place}/members"))
            }
            _ => banner,
        }
    }

    fn describe(&self, found: &Diagnosis) -> Banner {
        let (icon, message) = message_of(found);
        let at = moment(found.time).unwrap_or_default();
        let time = match found.reason() {
            // A lockout after wrong passwords ends within the hour.
            Reason::LockedByPasswords => language::time(&at),
            _ => language::date_and_time(&at),
        };
        let email = self.emails.iter().flatten().find(|it| it.id == found.delivery_id);
        let state = self.invitation_of(found).map(|it| mail_in_words(&it.invitation));
        let state = state.or(email.map(email_state)).unwrap_or_else(|| translate("mail-failed"));
        let subject = email.map_or_else(|| translate("mail"), email_subject);
        let why = find_message(&format!("mail-reason-{}", found.delivery_reason));
        let why = why.unwrap_or_else(|| translate("diagnosis-email-delayed.why"));
        let date = match found.time_zone.as_str() {
            "" => language::date(&at),
            zone => days::date(&found.time, zone),
        };
        let applications = self.lacked_applications();
        let values = [
            ("organisation", &*found.organisation_display_name),
            ("application", &*found.application_display_name),
            ("applications", &*applications),
            ("directory", &*found.directory_display_name),
            ("domain", self.email.rsplit('@').next().unwrap_or_default()),
            ("message", &*found.message),
            ("date", &*date),
            ("time", &*time),
            ("subject", &*subject),
            ("state", &*state),
            ("why", &*why),
        ];
        let about = match found.reason() {
            Reason::MembershipEnded if self.is_provisioned => "provisioned",
            Reason::EmailUndelivered
                if found.delivery_id.is_empty() && found.delivery_reason.is_empty() =>
            {
                "again"
            }
            _ => "about",
        };
        let about = markup_with(&format!("{message}.{about}"), 1, &values);
        Banner { icon, title: markup_with(message, 1, &values), about, actions: Vec::new() }
    }

    fn add_actions(
        &self,
        banner: Banner,
        found: &Diagnosis,
        tabs: &Tabs,
        account: AccountActions,
    ) -> Banner {
        let path = &self.path;
        let place = format!("/organisations/{}", found.organisation_id);
        let directory = format!("/platform/directories/{}", found.directory_id);
        let sees_directory = tabs.is_platform_owner && !found.directory_id.is_empty();
        match found.reason() {
            Reason::AccountDeactivated | Reason::NoMappedGroup => banner.link(
                sees_directory,
                "user-open-directory",
                &format!("{directory}/provisioning"),
            ),
            Reason::DomainRemoved => banner.link(sees_directory, "user-open-directory", &directory),
            Reason::DirectoryConflict => {
                banner.link(sees_directory, "overview-review", &format!("{directory}/conflicts"))
            }
            Reason::AccountSuspended => {
                let is_deactivated =
                    self.found().any(|it| it.reason() == Reason::AccountDeactivated);
                let banner = banner.advice(is_deactivated, "diagnosis-deactivated.too");
                banner.button(account.may_change, "member-resume", path, ("action", "resume"))
            }
            reason @ (Reason::LockedByPasswords
            | Reason::LockedByCodes
            | Reason::PasswordRequired) => {
                let offers_reset = account.may_send_reset && reason != Reason::LockedByCodes;
                banner
                    .button(
                        reason != Reason::PasswordRequired,
                        "user-unlock",
                        path,
                        ("action", "unlock"),
                    )
                    .button(offers_reset, "user-send-reset", path, ("action", "send-reset"))
            }
            Reason::OrganisationArchived => {
                let may_restore = tabs.may(Permission::OrganisationsArchive);
                banner.link(may_restore, "settings", &format!("{place}/settings"))
            }
            Reason::OrganisationSuspended => {
                // In a suspended root, only the platform's staff keep this permission.
                let is_staff = tabs.may(Permission::OrganisationsUpdate);
                banner.link(is_staff, "settings", &format!("{place}/settings"))
            }
            Reason::MembershipSuspended => match format!("{place}/members/{}", self.id) {
                own if own == *path => {
                    banner.button(self.may_resume, "member-resume", path, ("action", "resume"))
                }
                other => banner.link(
                    tabs.may(Permission::MembersSuspend),
                    "person-open-membership",
                    &other,
                ),
            },
            Reason::MembershipNotStarted => {
                let may_start = tabs.may_add(Permission::MembersUpdate)
                    && user().is_some_and(|it| it.id != self.id);
                match format!("{place}/members/{}", self.id) {
                    own if own == *path => banner.button(
                        may_start,
                        "person-start-membership",
                        path,
                        ("action", "start"),
                    ),
                    other => banner.link(may_start, "person-open-membership", &other),
                }
            }
            Reason::MembershipEnded
            | Reason::NotApproved
            | Reason::InvitationRevoked
            | Reason::InvitationDeclined => {
                let may_invite =
                    tabs.may(Permission::InvitationsCreate) && !self.is_account_suspended;
                let again = if found.invitation_id.is_empty() { "" } else { "?again=" };
                let path =
                    format!("/invite/{}{again}{}", found.organisation_id, found.invitation_id);
                banner.link(may_invite, "invitation-repeat", &path)
            }
            Reason::NoApplicationAccess => {
                let path =
                    format!("{place}/applications/{}/members/{}", found.application_id, self.id);
                let mut banner =
                    banner.link(tabs.may_add(Permission::ApplicationsGrant), "application", &path);
                for action in &mut banner.actions {
                    let name = &found.application_display_name;
                    action.words = translate_with("diagnosis-no-access.grant", "application", name);
                }
                banner
            }
            Reason::AwaitingApproval => {
                let path = format!("/access-requests/{}", found.access_request_id);
                banner.link(tabs.may(Permission::RequestsRead), "overview-review", &path)
            }
            _ => self.add_email_actions(banner, found, tabs),
        }
    }

    fn add_email_actions(&self, banner: Banner, found: &Diagnosis, tabs: &Tabs) -> Banner {
        let reason = found.reason();
        let is_operator = self.is_account && tabs.may(Permission::OperationsManage);
        let is_suppressed = reason == Reason::AddressSuppressed;
        let may_allow = is_suppressed
            && found.actor() == Actor::OrganisationAdministrator
            && tabs.may(Permission::DeliveriesResend);
        let banner = banner
            .link(
                is_operator && is_suppressed,
                "diagnosis-suppressed.open",
                "/platform/suppressions",
            )
            .link(
                is_operator && reason == Reason::EmailDelayed,
                "diagnosis-email-delayed.open",
                "/platform/status",
            );
        let Some(open) = self.invitation_of(found) else {
            let may_allow = may_allow && !found.delivery_id.is_empty();
            let banner = banner.advice(may_allow, "allow-member-about");
            return banner.button(may_allow, "allow", &self.path, ("allow", &found.delivery_id));
        };
        let is_lost = reason == Reason::EmailUndelivered;
        // Another email would wait behind the first.
        let may_resend = open.may_resend && reason != Reason::EmailQueued;
        let may_take_over = reason == Reason::InviterLostRights
            && !may_resend
            && tabs.may(Permission::InvitationsReissue);
        let may_correct = (is_lost || is_suppressed || reason == Reason::DomainNotAllowed)
            && tabs.may(Permission::InvitationsRevoke)
            && tabs.may(Permission::InvitationsCreate);
        banner
            .advice(is_lost, &format!("mail-reason-{}.next", found.delivery_reason))
            .button(
                may_resend,
                "invitation-again",
                &self.resend_path(open),
                ("resend", &found.invitation_id),
            )
            .link(may_correct, "invitation-correct", &format!("{}/email", open.path()))
            .link(may_allow || may_take_over, "person-open-invitation", &open.path())
    }
}
