//! Who can clear each reason, and how.

use api::organisation::v1::{Diagnosis, DiagnosisActor as Actor, DiagnosisReason as Reason};

/// Sets the actor and the message of a diagnosis.
pub(super) fn add_to(diagnosis: &mut Diagnosis) {
    let (actor, message) = of(diagnosis.reason());
    // An organisation can allow its own emails again after a bounce, and can resend only those.
    let is_of_organisation = !diagnosis.organisation_id.is_empty();
    let actor = match (diagnosis.reason(), diagnosis.delivery_reason.as_str()) {
        (Reason::AddressSuppressed, "bounced" | "address") if is_of_organisation => {
            Actor::OrganisationAdministrator
        }
        (Reason::EmailUndelivered, _) if !is_of_organisation => Actor::PlatformAdministrator,
        _ => actor,
    };
    diagnosis.set_actor(actor);
    diagnosis.message = message.to_owned();
}

#[rustfmt::skip]
fn of(reason: Reason) -> (Actor, &'static str) {
    use Actor::{Approver, HelpDesk, IdentityProvider, OrganisationAdministrator, Person, PlatformAdministrator, PlatformOwner};
    match reason {
        Reason::Unspecified => (PlatformAdministrator, "A later release has given a reason that this one does not know."),
        Reason::NoAccount => (OrganisationAdministrator, "No account has this address. Check the spelling, or invite the person."),
        Reason::AccountDeactivated => (IdentityProvider, "The directory has deactivated the account. Reactivate the person at the identity provider."),
        Reason::AccountSuspended => (PlatformAdministrator, "The account is suspended. Resume it."),
        Reason::EmailDisputed => (PlatformAdministrator, "Two addresses dispute the account. Decide which one keeps it."),
        Reason::LockedByPasswords => (HelpDesk, "The account is locked after wrong passwords. Verify the caller, and unlock it."),
        Reason::LockedByCodes => (HelpDesk, "The account is locked after wrong MFA codes. Verify the caller, and unlock it."),
        Reason::DomainRemoved => (PlatformOwner, "The address's domain was removed from the directory. If another directory has it, the person signs in there. Otherwise add it again, separate the account, or have the provider send an address at a remaining domain."),
        Reason::DirectoryConflict => (PlatformOwner, "A person of the directory may or may not own an existing account. Resolve the conflict."),
        Reason::AddressReleased => (PlatformOwner, "The address has gone to another account. Give this one a new address."),
        Reason::AddressUnverified => (Person, "The imported address is not confirmed. The next sign-in emails a code."),
        Reason::PasswordRequired => (Person, "The person must choose a new password. A password reset emails the link."),
        Reason::MfaNotSetUp => (Person, "MFA is required, but not set up. The next sign-in guides the person through it."),
        Reason::OrganisationArchived => (OrganisationAdministrator, "The organisation is archived. Restore it."),
        Reason::OrganisationSuspended => (PlatformAdministrator, "The platform has suspended the organisation. Only the platform can resume it."),
        Reason::MembershipSuspended => (OrganisationAdministrator, "The membership is suspended. Resume it."),
        Reason::MembershipNotStarted => (OrganisationAdministrator, "The membership starts later. Wait, or change its start."),
        Reason::MembershipEnded => (OrganisationAdministrator, "The membership has ended. A removal can be undone within a day. Otherwise, invite the person again."),
        Reason::NoMembership => (OrganisationAdministrator, "The person has no membership that could give access. Invite them."),
        Reason::NoMappedGroup => (IdentityProvider, "The person is provisioned, but no group gives them access. Add them to a mapped group."),
        Reason::NoApplicationAccess => (OrganisationAdministrator, "The member has no access to the application. Grant it."),
        Reason::ApplicationNotBooked => (PlatformAdministrator, "The application is not booked for this customer. Book it."),
        Reason::AwaitingApproval => (Approver, "An access request awaits approval. Decide on it."),
        Reason::NotApproved => (OrganisationAdministrator, "The request to join was rejected or withdrawn, or has expired. Invite the person again."),
        Reason::InvitationPending => (Person, "The invitation was sent, and is not accepted yet. It may be in the spam folder."),
        Reason::InvitationExpired => (OrganisationAdministrator, "The invitation's link has expired. Resend it, or invite the person again."),
        Reason::InvitationRevoked => (OrganisationAdministrator, "The invitation was revoked. Invite the person again."),
        Reason::InvitationDeclined => (OrganisationAdministrator, "The person has declined the invitation. Invite them again."),
        Reason::InviterLostRights => (OrganisationAdministrator, "The link does not work, because the inviter has lost their rights. If they invited themselves, revoke the invitation. Otherwise, check its address and roles, and take it over."),
        Reason::ApplicationUnavailable => (OrganisationAdministrator, "The link does not work until the organisation can use the offered application again. Or revoke the invitation, and send one without it."),
        Reason::JoinLinkUnusable => (OrganisationAdministrator, "The invitation is from a join link that is full, or whose role has become administrative. Revoke it, and invite the person."),
        Reason::MembershipOutlastsOffer => (OrganisationAdministrator, "The link does not work, because the person is a member for longer than the invitation offers. Change the dates of one of them."),
        Reason::DomainNotAllowed => (OrganisationAdministrator, "The link does not work, because the address's domain is no longer allowed. Allow it, or correct the address."),
        Reason::EmailQueued => (PlatformAdministrator, "The email has not left yet. If that lasts, check `usher status`."),
        Reason::EmailDelayed => (PlatformAdministrator, "The email is delayed: the mail server is down or busy, or has deferred it. Usher retries; check `usher status`."),
        Reason::EmailUndelivered => (OrganisationAdministrator, "The email did not arrive. Check the address, and resend it."),
        Reason::AddressSuppressed => (PlatformAdministrator, "The address is suppressed, and gets no email. Lift the suppression and resend, or correct the address."),
    }
}
