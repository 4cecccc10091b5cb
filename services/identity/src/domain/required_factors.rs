//! The rule that says which step of an MFA challenge comes next.

use kernel::Strength;

/// The reason for a challenge. `FactorGoal` in the proto describes each.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Goal {
    #[default]
    SignIn,
    UseLink,
    Strengthen,
    Confirm,
    AddFactor,
    ChangePhone,
}

/// The next step of a challenge. `FactorStep` in the proto describes each.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Step {
    /// The API calls it `PASSWORD`, with `proves_holder`.
    Holder,
    Password,
    Code(Channel),
    Strong,
    Phone,
    ConfirmPhone,
    SetUp,
    Consent,
    Done,
}

/// The way in which a one-time code is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Channel {
    Email,
    Sms,
}

/// The facts that decide the next step: what is demanded, what the user owns, and what they have proved.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct StepFacts {
    pub goal: Goal,
    pub required: Strength,
    pub requires_phone: bool,
    /// True if codes go by SMS, so that the number must be confirmed.
    pub uses_sms: bool,
    /// True if SSO has met an account in use, and the person has not yet proved that it is theirs.
    pub lacks_holder_proof: bool,
    /// True if a root's own directory would bind the account, and its holder has not agreed yet.
    pub lacks_consent: bool,
    /// True if a code must prove the mailbox first: the address is unverified, or a social sign-in is not recent enough.
    pub needs_mailbox: bool,
    pub has_password: bool,
    /// True if the person has neither a password nor a directory, so a confirmation needs at least an emailed code.
    pub confirms_by_code: bool,
    pub has_strong_factor: bool,
    pub has_phone: bool,
    pub has_confirmed_phone: bool,
    /// True after the password, or after a sign-in at the identity provider.
    pub proved_first_factor: bool,
    pub proved_email: bool,
    pub proved_sms: bool,
    /// True if a remembered browser or the identity provider's MFA stands for a code.
    pub is_code_waived: bool,
    pub proved_strong: bool,
    /// `None` until a number is entered in this challenge. Then true if that number is confirmed.
    pub is_entered_phone_confirmed: Option<bool>,
    /// True if a factor was set up in this challenge.
    pub has_new_factor: bool,
    /// True if an invitee wants a passkey instead of a password.
    pub wants_passkey: bool,
}

/// Returns the next step. The factor that the person has comes before a new number or a new factor.
pub(crate) fn next_step(facts: &StepFacts) -> Step {
    existing_factor(facts)
        .or_else(|| phone(facts))
        .or_else(|| needs_set_up(facts).then_some(Step::SetUp))
        // Last, because its page names the person's other organisations.
        .or_else(|| facts.lacks_consent.then_some(Step::Consent))
        .unwrap_or(Step::Done)
}

/// Returns true if the person still has to set up a strong factor.
pub(crate) fn needs_set_up(facts: &StepFacts) -> bool {
    let is_missing = facts.required == Strength::Strong && !facts.has_strong_factor;
    (facts.goal == Goal::AddFactor || facts.wants_passkey || is_missing) && !facts.has_new_factor
}

fn existing_factor(facts: &StepFacts) -> Option<Step> {
    if facts.lacks_holder_proof {
        return Some(Step::Holder);
    }
    if facts.needs_mailbox && !facts.proved_email {
        return Some(Step::Code(Channel::Email));
    }
    if facts.has_strong_factor {
        return (!facts.proved_strong).then_some(Step::Strong);
    }
    let sets_up = needs_set_up(facts);
    let needs_password = match facts.goal {
        Goal::UseLink => false,
        Goal::SignIn | Goal::ChangePhone => true,
        Goal::Confirm => sets_up || facts.confirms_by_code,
        Goal::Strengthen | Goal::AddFactor => sets_up,
    };
    let lacks_password = needs_password && !facts.proved_first_factor;
    if lacks_password && facts.has_password {
        return Some(Step::Password);
    }
    // The mailbox does not stand in for a confirmed phone: it can also reset the password.
    let (channel, has_code) = match facts.uses_sms && facts.has_confirmed_phone {
        true => (Channel::Sms, facts.proved_sms),
        false => (Channel::Email, facts.proved_email),
    };
    if facts.required > Strength::Password && !has_code && !facts.is_code_waived {
        return Some(Step::Code(channel));
    }
    // A stolen password must not set up its own factor. For a person without a password, the code stands for it.
    ((sets_up || lacks_password) && !facts.proved_email).then_some(Step::Code(Channel::Email))
}

fn phone(facts: &StepFacts) -> Option<Step> {
    if let Some(is_confirmed) = facts.is_entered_phone_confirmed {
        return (facts.uses_sms && !is_confirmed).then_some(Step::ConfirmPhone);
    }
    let is_missing =
        facts.requires_phone && !facts.has_phone || facts.uses_sms && !facts.has_confirmed_phone;
    let is_asked = facts.goal == Goal::ChangePhone || is_missing && facts.goal != Goal::Confirm;
    is_asked.then_some(Step::Phone)
}

#[cfg(test)]
mod tests {
    use kernel::Strength;

    use super::{Channel::*, Goal::*, Step::*, StepFacts as F, next_step};

    #[test]
    #[rustfmt::skip]
    fn each_state_of_a_challenge_has_its_next_step() {
        let new = F { has_password: true, ..F::default() };
        let password = F { proved_first_factor: true, ..new };
        let code = F { required: Strength::Code, ..password };
        let strong = F { required: Strength::Strong, ..password };
        let sms = F { requires_phone: true, uses_sms: true, has_phone: true, has_confirmed_phone: true, ..code };
        let unconfirmed = F { has_confirmed_phone: false, proved_email: true, ..sms };
        let owner = F { has_strong_factor: true, proved_strong: true, ..new };
        let table = [
            ("a sign-in begins with the password", new, Password),
            ("without a policy the password is enough", password, Done),
            ("a link needs no password", F { goal: UseLink, ..new }, Done),
            ("a new number needs the password", F { goal: ChangePhone, ..new }, Password),
            ("a new factor needs the password", F { goal: AddFactor, ..new }, Password),
            ("step-up to a code needs no password", F { goal: Strengthen, required: Strength::Code, ..new }, Code(Email)),
            ("step-up to a first strong factor does", F { goal: Strengthen, required: Strength::Strong, ..new }, Password),
            ("without a factor there is nothing to confirm", F { goal: Confirm, ..new }, Done),
            ("a confirmation that sets up a factor", F { goal: Confirm, required: Strength::Strong, ..new }, Password),
            ("a confirmation without a password needs a code", F { goal: Confirm, confirms_by_code: true, is_code_waived: true, ..F::default() }, Code(Email)),
            ("a code stands for a missing password", F::default(), Code(Email)),
            ("that code is enough", F { proved_email: true, ..F::default() }, Done),
            ("no code or app proves the holder", F { lacks_holder_proof: true, proved_email: true, ..owner }, Holder),
            ("an unverified address is proved first", F { needs_mailbox: true, proved_strong: false, ..owner }, Code(Email)),
            ("the challenge goes on after that", F { needs_mailbox: true, proved_email: true, ..password }, Done),
            ("an owned factor is always asked", F { has_strong_factor: true, ..password }, Strong),
            ("no code replaces it", F { has_strong_factor: true, proved_email: true, proved_sms: true, is_code_waived: true, ..sms }, Strong),
            ("a passkey alone is enough", F { required: Strength::Strong, ..owner }, Done),
            ("a further factor follows the owned one", F { goal: AddFactor, ..owner }, SetUp),
            ("the policy demands a code", code, Code(Email)),
            ("the emailed code meets it", F { proved_email: true, ..code }, Done),
            ("a remembered browser meets it", F { is_code_waived: true, ..code }, Done),
            ("without SMS a confirmed phone gets no code", F { uses_sms: false, ..sms }, Code(Email)),
            ("the mailbox does not replace the phone", F { proved_email: true, ..sms }, Code(Sms)),
            ("the SMS code meets the policy", F { proved_sms: true, ..sms }, Done),
            ("an unconfirmed phone gets no code", F { proved_email: false, ..unconfirmed }, Code(Email)),
            ("a first factor needs the mailbox", F { goal: AddFactor, ..password }, Code(Email)),
            ("also in a remembered browser", F { is_code_waived: true, ..strong }, Code(Email)),
            ("also after an SMS code", F { required: Strength::Strong, proved_sms: true, ..sms }, Code(Email)),
            ("then it is set up", F { proved_email: true, ..strong }, SetUp),
            ("and only once", F { proved_email: true, has_new_factor: true, ..strong }, Done),
            ("a required number is asked", F { requires_phone: true, ..password }, Phone),
            ("unless there is one", F { requires_phone: true, has_phone: true, ..password }, Done),
            ("SMS needs a confirmed one", unconfirmed, Phone),
            ("a confirmation asks for no number", F { goal: Confirm, ..unconfirmed }, Done),
            ("the number comes before the set-up", F { required: Strength::Strong, ..unconfirmed }, Phone),
            ("a change asks for the number", F { goal: ChangePhone, ..password }, Phone),
            ("an entered number is confirmed by SMS", F { is_entered_phone_confirmed: Some(false), ..unconfirmed }, ConfirmPhone),
            ("a confirmed one is taken", F { is_entered_phone_confirmed: Some(true), ..unconfirmed }, Done),
            ("without SMS any is taken", F { goal: ChangePhone, is_entered_phone_confirmed: Some(false), ..password }, Done),
        ];
        for (case, facts, expected) in table {
            assert_eq!(next_step(&facts), expected, "{case}");
        }
    }
}
