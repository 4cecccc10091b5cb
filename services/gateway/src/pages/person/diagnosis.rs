//! Why a person cannot sign in or has got no email, and what the reader can do about it.

use api::{
    notification::v1::Delivery,
    organisation::v1::{InvitationDeliveryState, InvitationState, Membership, MembershipState},
};
use kernel::Permission;
use prost_types::Timestamp;

use super::{OpenInvitation, Profile, email_state, email_subject, is_blocked};
use crate::{
    http::timestamp::moment,
    markup_with,
    pages::{
        organisation::{has_bounced, invitations::words::mail_in_words},
        tabs::Tabs,
    },
    translate,
    web::language::{self, find_message},
};

/// The number of diagnoses about memberships, and about invitations. The lists of the page have the others.
const OF_A_KIND: usize = 3;

/// A banner at the top of the page.
pub(in crate::pages) struct Diagnosis {
    pub icon: &'static str,
    /// Markup.
    pub title: String,
    /// The explanation and the advice, as markup.
    pub about: String,
    /// The most helpful action comes first.
    pub actions: Vec<Action>,
}

/// A link, or a button that submits a form.
pub(in crate::pages) struct Action {
    pub words: String,
    pub path: String,
    /// The name of the button. Empty for a link.
    pub name: &'static str,
    pub value: String,
}

impl Diagnosis {
    /// The message is the title, and its attribute `about` the explanation.
    pub fn new(icon: &'static str, message: &str, values: &[(&str, &str)]) -> Self {
        Self {
            icon,
            title: markup_with(message, 1, values),
            about: markup_with(&format!("{message}.about"), 1, values),
            actions: Vec::new(),
        }
    }

    /// Explains an unverified address. One under `.invalid` stands for an address that went to a new account.
    pub fn of_unverified(email: &str) -> Self {
        let message = match email.ends_with(".invalid") {
            true => "diagnosis-address-released",
            false => "diagnosis-address-unverified",
        };
        Self::new("mail", message, &[])
    }

    /// Adds a sentence without variables, if it applies.
    pub fn advice(mut self, applies: bool, message: &str) -> Self {
        if let Some(advice) = find_message(message).filter(|_| applies) {
            self.about = format!("{} {advice}", self.about);
        }
        self
    }

    /// Adds a button, if the reader may use it.
    pub fn button(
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
    pub fn link(self, is_allowed: bool, message: &str, path: &str) -> Self {
        self.button(is_allowed, message, path, ("", ""))
    }
}

impl Profile {
    /// Returns what is wrong with the person's memberships, invitations and emails.
    pub fn diagnoses(&self, tabs: &Tabs) -> Vec<Diagnosis> {
        let memberships = self.memberships.iter().chain(&self.ended);
        let memberships = memberships.filter_map(|it| self.diagnose_membership(tabs, it));
        let invitations =
            self.invitations.iter().filter_map(|it| self.diagnose_invitation(tabs, it));
        let email = self.lost_email.as_ref().map(|it| self.diagnose_email(tabs, it));
        memberships.take(OF_A_KIND).chain(invitations.take(OF_A_KIND)).chain(email).collect()
    }

    fn diagnose_membership(&self, tabs: &Tabs, member: &Membership) -> Option<Diagnosis> {
        let id = &member.organisation_id;
        if self.is_archived(id) {
            return self.diagnose_archived(tabs, id, &member.organisation_display_name);
        }
        let date = day(member.expires_at);
        let values = [("organisation", &*member.organisation_display_name), ("date", &*date)];
        let path = self.path_of(member);
        let is_here = path == self.path;
        let may_invite = tabs.may(Permission::InvitationsCreate);
        Some(match member.state() {
            MembershipState::Suspended if !self.is_account_suspended => {
                Diagnosis::new("alert", "diagnosis-membership-suspended", &values)
                    .advice(!tabs.may(Permission::MembersSuspend), "diagnosis-ask-organisation")
                    .button(
                        is_here && self.may_resume,
                        "member-resume",
                        &path,
                        ("action", "resume"),
                    )
                    .link(!is_here, "person-open-membership", &path)
            }
            MembershipState::Expired if self.is_provisioned => {
                let about = markup_with("diagnosis-membership-ended.provisioned", 1, &[]);
                let is_offered = may_invite && !self.is_account_suspended;
                let ended = Diagnosis::new("clock", "diagnosis-membership-ended", &values);
                let invite = format!("/invite/{id}");
                Diagnosis { about, ..ended }.link(is_offered, "invitation-repeat", &invite)
            }
            MembershipState::Expired => {
                Diagnosis::new("clock", "diagnosis-membership-ended", &values)
                    .advice(!may_invite, "diagnosis-ask-organisation")
                    .link(may_invite, "invitation-repeat", &format!("/invite/{id}"))
                    .link(!may_invite, "member-gone.next", &format!("/organisations/{id}/members"))
            }
            _ => return None,
        })
    }

    fn diagnose_invitation(&self, tabs: &Tabs, open: &OpenInvitation) -> Option<Diagnosis> {
        use InvitationDeliveryState::{Bounced, Failed, Suppressed};
        let invitation = &open.invitation;
        if self.is_archived(&invitation.organisation_id) {
            return self.diagnose_archived(tabs, &invitation.organisation_id, &open.organisation);
        }
        let reason = &invitation.delivery_reason;
        let date = day(invitation.expires_at);
        let state = mail_in_words(invitation);
        let values = [("organisation", &*open.organisation), ("date", &*date), ("state", &*state)];
        let is_lost = match invitation.delivery_state() {
            Failed | Bounced => true,
            Suppressed => is_blocked(reason) || reason.starts_with("restore_"),
            _ => false,
        };
        let diagnosis = if is_lost {
            Diagnosis::new("mail", "diagnosis-invitation-bounced", &values)
                .advice(true, &format!("mail-reason-{reason}.next"))
        } else if invitation.state() == InvitationState::Expired {
            Diagnosis::new("clock", "diagnosis-invitation-expired", &values)
        } else if self.memberships.is_empty() {
            Diagnosis::new("mail", "diagnosis-invitation-pending", &values)
        } else {
            return None;
        };
        // Another email to a blocked address would not be sent.
        let may_resend = open.may_resend && !is_blocked(reason);
        let may_correct = is_lost
            && tabs.may(Permission::InvitationsRevoke)
            && tabs.may(Permission::InvitationsCreate);
        // An organisation cannot lift a block by the platform.
        let needs_organisation = !may_resend && !may_correct && reason != "manual";
        let resend = ("resend", &*invitation.id);
        Some(
            diagnosis
                .advice(needs_organisation, "diagnosis-ask-organisation")
                .button(may_resend, "invitation-again", &self.resend_path(open), resend)
                .link(may_correct, "invitation-correct", &format!("{}/email", open.path()))
                .link(!may_resend, "person-open-invitation", &open.path()),
        )
    }

    /// An archived organisation is a diagnosis only for a person who belongs to no other.
    fn diagnose_archived(&self, tabs: &Tabs, id: &str, name: &str) -> Option<Diagnosis> {
        let may_restore = self.may_open(tabs, id);
        self.memberships.iter().all(|it| self.is_archived(&it.organisation_id)).then(|| {
            Diagnosis::new("alert", "diagnosis-archived", &[("organisation", name)])
                .advice(!may_restore, "diagnosis-ask-organisation")
                .link(may_restore, "settings", &format!("/organisations/{id}/settings"))
        })
    }

    fn diagnose_email(&self, tabs: &Tabs, email: &Delivery) -> Diagnosis {
        let subject = email_subject(email);
        let state = email_state(email);
        let may_allow = !self.is_account
            && has_bounced(&email.reason)
            && tabs.may(Permission::DeliveriesResend);
        let path = format!("/platform/deliveries/{}", email.id);
        Diagnosis::new("mail", "diagnosis-email", &[("subject", &subject), ("state", &state)])
            .advice(may_allow, "allow-member-about")
            .button(may_allow, "allow", &self.path, ("allow", &email.id))
            .link(self.is_account, "person-open-email", &path)
    }
}

fn day(at: Option<Timestamp>) -> String {
    moment(at).map(|at| language::date(&at)).unwrap_or_default()
}
