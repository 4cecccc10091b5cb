//! The templates of emails, and the languages that they are written in.

use kernel::Malformed;

/// The kinds of email that Usher sends. Their variables are in `template_variables.rs`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Template {
    /// An invitation to a person without a usable account.
    InvitationNewUser,
    /// An invitation to a person who can sign in.
    InvitationExistingUser,
    /// A reminder of a pending invitation, to a person with or without an account.
    InvitationReminder,
    /// To the invitee: the invitation has expired.
    InvitationExpired,
    /// To a person who was made a member without being asked.
    MemberAdded,
    /// To a person who did not finish their registration: it was removed.
    RegistrationExpired,
    /// A code that proves that the reader can read emails to the address.
    VerificationCode,
    /// A password reset link.
    PasswordReset,
    /// To a mailbox at a work domain: what to do instead of a password reset, or of undoing a change of address.
    WorkAddress,
    /// To a person who asks for a password reset, but has not enrolled: the link of their pending invitation.
    EnrolmentPending,
    /// The password of an account was changed.
    PasswordChanged,
    /// A person has signed in with a new browser.
    NewDevice,
    /// An MFA code, or a code that confirms a phone number.
    SignInCode,
    /// The MFA factors of an account were changed.
    FactorsChanged,
    /// Administrators remove all MFA factors of an account. With a link to stop that.
    FactorReset,
    /// To the platform's administrators: an organisation asks for a member's MFA reset.
    FactorResetRequested,
    /// An account that was in use was linked to an SSO identity provider.
    DirectoryJoined,
    /// Wrong codes have caused an MFA lockout.
    CodeLockout,
    /// A link that confirms the name that an organisation proposes.
    NameProposed,
    /// An organisation asks a member to update their phone number.
    PhoneRequested,
    /// A link that confirms another address of an account.
    AddressConfirmation,
    /// To the earlier address: the account has another one. With a link to undo that.
    AddressChanged,
    /// The platform owner gives the account another address, or has done so. With a link to object.
    AddressReplaced,
    /// To the present address: an earlier one wants the account back. With a link to object.
    AddressReclaimed,
    /// To one of two addresses that want the same account: the state of the dispute.
    AddressDisputed,
    /// To a person who needs no password: a link that completes the registration.
    AnonymousRegistration,
    /// A link with which a person creates their own account.
    AccountCreation,
    /// To a person who wants to create an account, but has one.
    AccountExists,
    /// To the requester: the request was received.
    AccessRequestReceived,
    /// To the people who can decide: a request waits for them.
    AccessRequestAsked,
    /// To the people who can decide: the request will soon be overdue.
    AccessRequestReminded,
    /// To the requester: the outcome of the request.
    AccessRequestDecided,
    /// To the people who could have decided: the outcome of the request.
    AccessRequestSettled,
    /// To the inviter: nobody can approve the person who accepted.
    AccessRequestUndecidable,
    /// To a reviewer: an access review has started.
    AccessReviewAsked,
    /// To a reviewer: some of their decisions are missing.
    AccessReviewReminded,
    /// To the starter of an access review: its due date has passed.
    AccessReviewEnded,
}

impl Template {
    /// Every template.
    pub(crate) const ALL: [Self; 37] = [
        Self::InvitationNewUser,
        Self::InvitationExistingUser,
        Self::InvitationReminder,
        Self::InvitationExpired,
        Self::MemberAdded,
        Self::RegistrationExpired,
        Self::VerificationCode,
        Self::PasswordReset,
        Self::WorkAddress,
        Self::EnrolmentPending,
        Self::PasswordChanged,
        Self::NewDevice,
        Self::SignInCode,
        Self::FactorsChanged,
        Self::FactorReset,
        Self::FactorResetRequested,
        Self::DirectoryJoined,
        Self::CodeLockout,
        Self::NameProposed,
        Self::PhoneRequested,
        Self::AddressConfirmation,
        Self::AddressChanged,
        Self::AddressReplaced,
        Self::AddressReclaimed,
        Self::AddressDisputed,
        Self::AnonymousRegistration,
        Self::AccountCreation,
        Self::AccountExists,
        Self::AccessRequestReceived,
        Self::AccessRequestAsked,
        Self::AccessRequestReminded,
        Self::AccessRequestDecided,
        Self::AccessRequestSettled,
        Self::AccessRequestUndecidable,
        Self::AccessReviewAsked,
        Self::AccessReviewReminded,
        Self::AccessReviewEnded,
    ];

    /// Returns the name of the template in the API and in the database.
    pub(crate) fn key(self) -> &'static str {
        match self {
            Self::InvitationNewUser => "invitation-new-user",
            Self::InvitationExistingUser => "invitation-existing-user",
            Self::InvitationReminder => "invitation-reminder",
            Self::InvitationExpired => "invitation-expired",
            Self::MemberAdded => "member-added",
            Self::RegistrationExpired => "registration-expired",
            Self::VerificationCode => "verification-code",
            Self::PasswordReset => "password-reset",
            Self::WorkAddress => "work-address",
            Self::EnrolmentPending => "enrolment-pending",
            Self::PasswordChanged => "password-changed",
            Self::NewDevice => "new-device",
            Self::SignInCode => "sign-in-code",
            Self::FactorsChanged => "factors-changed",
            Self::FactorReset => "factor-reset",
            Self::FactorResetRequested => "factor-reset-requested",
            Self::DirectoryJoined => "directory-joined",
            Self::CodeLockout => "code-lockout",
            Self::NameProposed => "name-proposed",
            Self::PhoneRequested => "phone-requested",
            Self::AddressConfirmation => "address-confirmation",
            Self::AddressChanged => "address-changed",
            Self::AddressReplaced => "address-replaced",
            Self::AddressReclaimed => "address-reclaimed",
            Self::AddressDisputed => "address-disputed",
            Self::AnonymousRegistration => "anonymous-registration",
            Self::AccountCreation => "account-creation",
            Self::AccountExists => "account-exists",
            Self::AccessRequestReceived => "access-request-received",
            Self::AccessRequestAsked => "access-request-asked",
            Self::AccessRequestReminded => "access-request-reminded",
            Self::AccessRequestDecided => "access-request-decided",
            Self::AccessRequestSettled => "access-request-settled",
            Self::AccessRequestUndecidable => "access-request-undecidable",
            Self::AccessReviewAsked => "access-review-asked",
            Self::AccessReviewReminded => "access-review-reminded",
            Self::AccessReviewEnded => "access-review-ended",
        }
    }

    /// Returns true if the template of this name is a reminder of something that its reader knows.
    ///
    /// People can unsubscribe only from reminders. Every other email tells its reader something new.
    pub(crate) fn is_reminder(key: &str) -> bool {
        [Self::InvitationReminder, Self::AccessRequestReminded, Self::AccessReviewReminded]
            .iter()
            .any(|it| it.key() == key)
    }

    /// Returns the template of a name, if there is one.
    pub(crate) fn find(key: &TemplateKey) -> Option<Self> {
        Self::ALL.into_iter().find(|template| template.key() == key.0)
    }
}

/// A possible name of a template: 1 to 64 lower-case letters, digits and hyphens.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct TemplateKey(String);

impl TemplateKey {
    /// Parses the name of a template, which need not exist.
    pub(crate) fn parse(text: &str) -> Result<Self, Malformed> {
        let fits = |c: u8| c.is_ascii_lowercase() || c.is_ascii_digit() || c == b'-';
        if (1..=64).contains(&text.len()) && text.bytes().all(fits) {
            Ok(Self(text.to_owned()))
        } else {
            Err(Malformed("a template's name such as invitation-new-user"))
        }
    }
}

/// The language of an email ([`kernel::Locale`]); the empty text means `en`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Locale(String);

impl Locale {
    /// Parses a language tag.
    pub(crate) fn parse(text: &str) -> Result<Self, Malformed> {
        let tag = kernel::Locale::parse(text)?;
        Ok(Self(if text.is_empty() { "en".to_owned() } else { tag.into() }))
    }

    /// Returns the tag as it was written.
    pub(crate) fn as_str(&self) -> &str {
        &self.0
    }

    /// Returns the language of the tag.
    pub(crate) fn language(&self) -> Language {
        Language::new(&self.0)
    }
}

/// A language that a template is written in: a tag in the form of BCP 47, in lower case.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Language(String);

impl Language {
    /// Returns the language of a valid tag.
    pub(crate) fn new(tag: &str) -> Self {
        Self(tag.to_ascii_lowercase())
    }

    /// Returns the tag in the form of BCP 47, in lower case.
    pub(crate) fn tag(&self) -> &str {
        &self.0
    }

    /// Returns this language and the more general ones: `de-at`, then `de`.
    pub(crate) fn with_parents(&self) -> Vec<Self> {
        let parents = self.0.rmatch_indices('-').map(|(end, _)| &self.0[..end]);
        std::iter::once(self.tag()).chain(parents).map(Self::new).collect()
    }
}
