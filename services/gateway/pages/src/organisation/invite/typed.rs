use api::organisation::v1::Invitation;
use gateway_web::{Form, FormErrors, days, request_context, time, translate, translate_count};
use kernel::TimeZone;
use prost_types::Timestamp;

use super::{
    application_choice::Ticks,
    application_field,
    recipients::{MAX_PEOPLE, Recipient},
};
use crate::organisation::attributes::parse_lines;

/// The typed text of the form.
#[derive(Default)]
pub(super) struct TypedInvitation {
    /// One or more addresses, perhaps with names.
    pub email: String,
    /// The people who were ticked in the results of a search, as the field for addresses accepts them.
    pub chosen: Vec<String>,
    pub first_name: String,
    pub last_name: String,
    pub institution: String,
    /// The form has this field only if it repeats an invitation with attributes.
    pub attributes: String,
    pub phone: String,
    /// True if the organisation requires a phone number, so that the form has asked for one.
    pub asks_for_phone: bool,
    /// The key of the role.
    pub role: String,
    /// The id of the offered application. Empty if the offer has no application.
    pub application: String,
    /// True if the form is for this application alone. Then it offers its roles.
    pub is_for_application: bool,
    /// True if one of the application's roles must be ticked, and none is.
    pub lacks_application_role: bool,
    /// The keys of the chosen roles in the application.
    pub application_roles: Vec<String>,
    /// The ids of the other organisations that are ticked.
    pub others: Vec<String>,
    /// True if the form invites only into those, and not into its own organisation.
    pub is_only_elsewhere: bool,
    /// The language of the email (BCP 47).
    pub language: String,
    pub message: String,
    /// The first and the last day of the membership. Either may be empty.
    pub begins: String,
    pub ends: String,
    /// The end of the person's membership, if the form knows it. An invitation without a last day takes it.
    pub member_end: Option<Timestamp>,
    /// The ticked values of [`super::member::Promotion`].
    pub confirmed: Vec<String>,
    /// The id of this form. If it is submitted twice, each person gets only one invitation.
    pub request_id: String,
}

impl TypedInvitation {
    pub fn read(form: &Form) -> Self {
        let text = |name: &str| form.text(name).trim().to_owned();
        let offer = application_field::read(form);
        let lacks_application_role = offer.application_roles.is_empty()
            && (text("for_application") == "roles"
                || Ticks::read(form, &offer.application_id).would_mislead());
        Self {
            email: text("email"),
            chosen: form.texts("chosen").take(MAX_PEOPLE).map(str::to_owned).collect(),
            first_name: text("first_name"),
            last_name: text("last_name"),
            institution: text("institution"),
            attributes: text("attributes"),
            phone: text("phone"),
            asks_for_phone: form.texts("phone").next().is_some(),
            role: text("role"),
            application: offer.application_id,
            is_for_application: !text("application").is_empty()
                && !text("for_application").is_empty(),
            lacks_application_role,
            others: form.texts("also").take(MAX_PEOPLE + 1).map(str::to_owned).collect(),
            is_only_elsewhere: !text("only_elsewhere").is_empty(),
            application_roles: offer.application_roles,
            language: text("language"),
            // Browsers end the lines of a form with CR and LF.
            message: text("message").replace("\r\n", "\n"),
            begins: text("begins"),
            ends: text("ends"),
            member_end: None,
            confirmed: form.texts("promote").take(MAX_PEOPLE).map(str::to_owned).collect(),
            request_id: text("request_id"),
        }
    }

    pub fn has_name(&self) -> bool {
        !self.first_name.chars().chain(self.last_name.chars()).all(kernel::is_blank)
    }

    pub fn has_other_places(&self) -> bool {
        self.is_only_elsewhere || !self.others.is_empty()
    }

    pub fn has_days(&self) -> bool {
        !self.begins.is_empty() || !self.ends.is_empty()
    }

    /// Returns the first moment of the membership in a time zone. `None` if it begins at once.
    pub fn valid_from(&self, zone: TimeZone) -> Option<Timestamp> {
        let is_today = self.begins == zone.day(&request_context::now()).to_string();
        time::start_of(&self.begins, zone).filter(|_| !is_today)
    }

    /// Returns true if an earlier invitation names all the ticked roles, and has the typed days.
    pub fn is_offered_by(&self, earlier: &Invitation, zone: TimeZone) -> bool {
        let has_access = earlier.application_id == self.application
            && self.application_roles.iter().all(|role| earlier.application_roles.contains(role));
        earlier.roles.contains(&self.role)
            && (self.application.is_empty() || has_access)
            && (self.begins.is_empty() || earlier.membership_valid_from == self.valid_from(zone))
            && (self.ends.is_empty()
                || earlier.membership_expires_at == time::end_of(&self.ends, zone))
    }

    /// Checks the rules that the service does not know.
    pub fn errors(&self, recipients: &[Recipient]) -> FormErrors {
        let mut errors = parse_lines(&self.attributes).err().unwrap_or_default();
        match recipients.len() {
            0 => errors.add("email", translate("invite-enter-address")),
            1 => {}
            count if count > MAX_PEOPLE => {
                errors.add("email", translate_count("invite-most", count))
            }
            _ if self.has_name() => errors.add("first_name", translate("invite-one-name")),
            _ => {}
        }
        if let Some(guest) = recipients.iter().find(|it| sheet::is_guest_name(&it.email)) {
            errors.add("email", format!("{}: {}", guest.email, translate("import-wrong-guest")));
        }
        if recipients.len() > 1 && !self.phone.is_empty() {
            errors.add("phone", translate("invite-one-phone"));
        } else if recipients.len() == 1
            && self.asks_for_phone
            && kernel::parse_phone(&self.phone).is_err()
        {
            errors.add("phone", translate("phone-wrong"));
        }
        if !self.begins.is_empty() && days::start_of(&self.begins).is_none() {
            errors.add("begins", translate("invitation-wrong-begin"));
        }
        if !self.ends.is_empty() && days::end_of(&self.ends).is_none() {
            errors.add("ends", translate("invitation-wrong-end"));
        }
        for (field, sentence) in self.offer_errors().all() {
            errors.add(field, sentence.to_owned());
        }
        errors
    }

    /// Checks that the roles are chosen.
    pub fn offer_errors(&self) -> FormErrors {
        let mut errors = FormErrors::default();
        if self.role.is_empty() {
            errors.add("role", translate("invite-choose-role"));
        }
        if self.lacks_application_role {
            errors.add("application", translate("invite-choose-application-role"));
        }
        errors
    }
}
