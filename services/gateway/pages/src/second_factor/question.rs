use api::identity::v1::{
    FactorChallenge, FactorGoal, FactorKind, FactorStep, SocialProviderChoice,
};
use askama::Template;
use axum::response::Response;
use gateway_web::{
    FormErrors,
    http::{
        clients::Gateway,
        security_headers::{allow_redirects, allow_script},
    },
    page, request_context,
    second_factor::{PATH, allow_passkeys},
    session::path_with_next,
    translate,
};

use super::ReturnTo;
use crate::{
    invitation::{link::Link, steps::Steps},
    sign_in::help_contact,
};

/// The script that shows a refused SMS. Without scripts, a reload shows it.
const SMS_SCRIPT: &str = include_str!("../../../assets/sms.js");

/// The page of one step.
#[derive(Template)]
#[template(path = "second_factor/question.html")]
pub(super) struct Question {
    pub challenge: FactorChallenge,
    pub return_to: ReturnTo,
    /// True if the person wants this browser to be remembered.
    pub remember: bool,
    /// The chosen kind of a new factor: `passkey` or `app`. Anything else is no choice.
    pub method: String,
    /// The typed name of a new factor.
    pub display_name: String,
    /// True if the person has just asked for another code.
    pub is_sent_again: bool,
    /// The social providers at which the person can prove that the account is theirs.
    pub providers: Vec<SocialProviderChoice>,
    pub help_contact: String,
    pub errors: FormErrors,
}

impl Question {
    pub(super) async fn new(
        gateway: &Gateway,
        challenge: FactorChallenge,
        return_to: ReturnTo,
    ) -> Self {
        let mut providers = Vec::new();
        if !challenge.social_provider_ids.is_empty() {
            providers = gateway.sign_in_options("").await.social_providers;
            providers.retain(|provider| challenge.social_provider_ids.contains(&provider.id));
        }
        Self {
            challenge,
            return_to,
            remember: false,
            method: String::new(),
            display_name: String::new(),
            is_sent_again: false,
            providers,
            help_contact: help_contact(),
            errors: FormErrors::default(),
        }
    }

    /// Shows the page. Its form can end at an application.
    pub(super) fn show(self) -> Response {
        request_context::set_help(self.challenge.help_text.clone());
        let has_passkey = self.offers(FactorKind::Passkey);
        let waits_for_sms = self.waits_for_sms();
        let page = allow_redirects(page(self.errors.status(), self));
        let page = if waits_for_sms { allow_script(page, SMS_SCRIPT) } else { page };
        if has_passkey { allow_passkeys(page) } else { page }
    }

    fn waits_for_sms(&self) -> bool {
        self.challenge.code_sent && self.challenge.by_phone
    }

    /// Returns true if the step is the emailed code for an unverified address.
    fn confirms_address(&self) -> bool {
        let challenge = &self.challenge;
        challenge.email_unverified && challenge.step() == FactorStep::Code && !challenge.by_phone
    }

    /// Returns true if an SSO sign-in has met an account in use, whose holder must prove that it is theirs.
    fn asks_for_proof(&self) -> bool {
        self.challenge.proves_holder && self.challenge.step() == FactorStep::Password
    }

    fn heading(&self) -> String {
        translate(match self.challenge.step() {
            FactorStep::Password if self.asks_for_proof() => "holder-proof",
            FactorStep::Code if self.confirms_address() => "factor-confirm-address",
            FactorStep::Code => "factor-code",
            FactorStep::Phone => "factor-phone",
            FactorStep::ConfirmPhone => "factor-confirm-phone",
            FactorStep::Consent if self.challenge.proves_holder => "managed-account",
            FactorStep::Consent => "managed-account.required",
            FactorStep::SetUp => match self.chosen() {
                "passkey" => "factor-set-up-passkey",
                "app" => "factor-set-up-app",
                _ => "factor-set-up",
            },
            FactorStep::Done if !self.challenge.recovery_codes.is_empty() => "recovery-codes",
            FactorStep::Done if self.challenge.used_recovery_code => "recovery-code-used",
            FactorStep::Done => "factor-done",
            FactorStep::Password | FactorStep::Strong | FactorStep::Unspecified => "factor-prove",
        })
    }

    /// Returns the path of this page. Its forms go there, so that a reload still knows where it leads.
    fn path(&self) -> String {
        let path = path_with_next(PATH, &self.return_to.next);
        match self.chosen() {
            "" => path,
            method if path == PATH => format!("{path}?method={method}"),
            method => format!("{path}&method={method}"),
        }
    }

    /// Returns the kind of factor that the person sets up. Empty until they have chosen, and at other steps.
    fn chosen(&self) -> &'static str {
        match &*self.method {
            _ if self.challenge.step() != FactorStep::SetUp => "",
            _ if self.challenge.passwordless => "passkey",
            _ if !self.offers(FactorKind::Passkey) => "app",
            "passkey" => "passkey",
            "app" => "app",
            _ => "",
        }
    }

    /// Returns true at the page after the choice. With only one kind of factor, there is no choice.
    fn has_chosen(&self) -> bool {
        !self.chosen().is_empty()
            && self.offers(FactorKind::Passkey)
            && !self.challenge.passwordless
    }

    /// Returns the HTTP method of the forms that lead to the choice and from it.
    ///
    /// A phone may reload the page when the person comes back from their app, which needs `get`. But the fields of a
    /// kept form must not get into a URL.
    fn choice_verb(&self) -> &'static str {
        if self.return_to.kept.is_empty() && !self.remember { "get" } else { "post" }
    }

    /// Returns the invitation that the person is about to accept.
    fn link(&self) -> Option<&Link> {
        let link = self.return_to.link.as_deref();
        link.filter(|link| link.invitation.invitee_id == self.challenge.user_id)
    }

    /// Returns the progress of an enrolment. Its recovery codes come just before the last step.
    fn steps(&self) -> Option<Steps> {
        // After SSO, the challenge leads straight to the acceptance.
        let has_password_step = self.return_to.next.ends_with("/enrol");
        let count = self
            .link()
            .filter(|link| !link.is_enrolled && has_password_step)?
            .step_count(self.challenge.passwordless);
        let current = if self.challenge.step() == FactorStep::Done { count - 1 } else { 2 };
        Some(Steps { current, count })
    }

    fn offers(&self, kind: FactorKind) -> bool {
        self.challenge.kinds().any(|it| it == kind)
    }

    /// Returns true if the person wants to get in, and does not change their account.
    fn is_sign_in(&self) -> bool {
        [FactorGoal::SignIn, FactorGoal::Strengthen].contains(&self.challenge.goal())
    }

    /// Returns true if the challenge ends in a session, with which the person can secure their account at once.
    fn has_session(&self) -> bool {
        match self.challenge.goal() {
            FactorGoal::SignIn => true,
            FactorGoal::UseLink => false,
            _ => request_context::user().is_some(),
        }
    }

    /// Returns the secret of a new authenticator app (TOTP) in groups of four characters, for people who cannot scan it.
    fn secret(&self) -> String {
        let url = url::Url::parse(&self.challenge.app_url).ok();
        let secret =
            url.as_ref().and_then(|url| url.query_pairs().find(|(name, _)| name == "secret"));
        let secret = Vec::from_iter(secret.unwrap_or_default().1.chars());
        Vec::from_iter(secret.chunks(4).map(String::from_iter)).join(" ")
    }
}
