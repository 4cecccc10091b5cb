//! The message for each reason why a person cannot get in.

use api::organisation::v1::{Diagnosis, DiagnosisReason as Reason};

/// Returns the icon and the message of a diagnosis. The message is the title, and its attribute `about` the advice.
pub(crate) fn message_of(found: &Diagnosis) -> (&'static str, &'static str) {
    match found.reason() {
        Reason::Unspecified | Reason::NoAccount => ("alert", "diagnosis-other"),
        Reason::AccountDeactivated => ("alert", "diagnosis-deactivated"),
        Reason::AccountSuspended => ("alert", "diagnosis-suspended"),
        Reason::EmailDisputed => ("mail", "diagnosis-disputed"),
        Reason::LockedByPasswords => ("key", "diagnosis-locked"),
        Reason::LockedByCodes => ("key", "diagnosis-locked-codes"),
        Reason::DomainRemoved => ("shield", "diagnosis-domain"),
        Reason::DirectoryConflict => ("shield", "diagnosis-conflict"),
        Reason::AddressReleased => ("mail", "diagnosis-address-released"),
        Reason::AddressUnverified => ("mail", "diagnosis-address-unverified"),
        Reason::PasswordRequired => ("key", "diagnosis-password"),
        Reason::MfaNotSetUp => ("shield", "diagnosis-mfa"),
        Reason::OrganisationArchived => ("alert", "diagnosis-archived"),
        Reason::OrganisationSuspended => ("alert", "diagnosis-root-suspended"),
        Reason::MembershipSuspended => ("alert", "diagnosis-membership-suspended"),
        Reason::MembershipNotStarted => ("clock", "diagnosis-membership-later"),
        Reason::MembershipEnded => ("clock", "diagnosis-membership-ended"),
        Reason::NoMembership => ("alert", "diagnosis-no-membership"),
        Reason::NoMappedGroup => ("alert", "diagnosis-no-group"),
        Reason::NoApplicationAccess => ("apps", "diagnosis-no-access"),
        Reason::ApplicationNotBooked => ("apps", "diagnosis-not-booked"),
        Reason::AwaitingApproval if found.application_id.is_empty() => {
            ("inbox", "diagnosis-approval")
        }
        Reason::AwaitingApproval => ("inbox", "diagnosis-access-approval"),
        Reason::NotApproved => ("inbox", "diagnosis-not-approved"),
        Reason::InvitationPending => ("mail", "diagnosis-invitation-pending"),
        Reason::InvitationExpired => ("clock", "diagnosis-invitation-expired"),
        Reason::InvitationRevoked => ("alert", "diagnosis-invitation-revoked"),
        Reason::InvitationDeclined => ("alert", "diagnosis-invitation-declined"),
        Reason::InviterLostRights => ("alert", "diagnosis-inviter"),
        Reason::ApplicationUnavailable => ("apps", "diagnosis-invitation-application"),
        Reason::JoinLinkUnusable => ("alert", "diagnosis-join-link"),
        Reason::MembershipOutlastsOffer => ("alert", "diagnosis-invitation-dates"),
        Reason::DomainNotAllowed => ("alert", "diagnosis-invitation-domain"),
        Reason::EmailQueued => ("clock", "diagnosis-email-queued"),
        Reason::EmailDelayed => ("clock", "diagnosis-email-delayed"),
        Reason::EmailUndelivered if found.invitation_id.is_empty() => ("mail", "diagnosis-email"),
        Reason::EmailUndelivered => ("mail", "diagnosis-invitation-bounced"),
        Reason::AddressSuppressed => ("mail", "diagnosis-suppressed"),
    }
}
