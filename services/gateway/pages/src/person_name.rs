//! A person's name in a form: first name, last name and display name. One of them is enough.

use api::identity::v1::{UpdateUserRequest, User};
use askama::Template;
use gateway_web::{Form, FormErrors, http::clients::Gateway, translate};
use kernel::{Fields, PersonName, full_name};
use prost_types::FieldMask;
use service::Auth;
use tonic::Status;

/// The texts of the fields.
#[derive(Clone, Debug, Default)]
pub(crate) struct TypedName {
    pub given_name: String,
    pub family_name: String,
    /// The display name. Empty if that is the given and the family name, so that it follows their changes.
    pub custom_name: String,
}

/// The kind of form that asks for a name.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum NameForm {
    /// Enrolment and sign-up. They show the display name only if it has a text or an error.
    NewAccount,
    OwnAccount,
    /// The browser must not fill in the name of its user.
    OtherPerson,
}

impl TypedName {
    pub fn new(display_name: &str, given_name: &str, family_name: &str) -> Self {
        let is_joined = display_name == full_name(given_name, family_name);
        Self {
            given_name: given_name.to_owned(),
            family_name: family_name.to_owned(),
            custom_name: if is_joined { "" } else { display_name }.to_owned(),
        }
    }

    pub fn of(user: &User) -> Self {
        Self::new(&user.display_name, &user.given_name, &user.family_name)
    }

    pub fn read(form: &Form) -> Self {
        let text = |field| {
            let text = form.text(field).trim();
            PersonName::parse_field(text).unwrap_or_else(|_| text.to_owned())
        };
        Self {
            given_name: text("given_name"),
            family_name: text("family_name"),
            custom_name: text("display_name"),
        }
    }

    /// Returns the name for a request. Without a custom name, its display name is the joined parts.
    pub fn for_request(&self) -> PersonName {
        let Self { given_name, family_name, custom_name } = self.clone();
        let display_name =
            if custom_name.is_empty() { full_name(&given_name, &family_name) } else { custom_name };
        PersonName { display_name, given_name, family_name }
    }

    /// Checks the reader's own name.
    pub fn errors(&self) -> FormErrors {
        if self.for_request().display_name.is_empty() {
            return FormErrors::one("given_name", translate("enter-name"));
        }
        let mut fields = Fields::default();
        PersonName::read(&mut fields, &self.custom_name, &self.given_name, &self.family_name);
        let mut errors = FormErrors::default();
        for violation in fields.violations() {
            let is_joined = violation.field == "display_name" && self.custom_name.is_empty();
            errors.add(
                &violation.field,
                translate(if is_joined { "names-too-long" } else { "name-wrong" }),
            );
        }
        errors
    }

    pub fn fields<'a>(&'a self, form: NameForm, errors: &'a FormErrors) -> impl Template {
        NameFields { name: self, form, errors }
    }
}

/// Gives an account the name in a form, and the other fields of `user` that `paths` names.
pub(crate) async fn save(
    gateway: &Gateway,
    person: &Auth,
    form: &Form,
    user: User,
    paths: &[&str],
) -> Result<(), Status> {
    let PersonName { display_name, given_name, family_name } = TypedName::read(form).for_request();
    let user = User { display_name, given_name, family_name, ..user };
    let names = ["display_name", "given_name", "family_name"];
    let paths = names.iter().chain(paths).map(|it| (*it).to_owned()).collect();
    let request = UpdateUserRequest {
        user: Some(user),
        update_mask: Some(FieldMask { paths }),
        ..Default::default()
    };
    gateway.users(person.clone()).update_user(request).await.map(drop)
}

#[derive(Template)]
#[template(path = "person_name.html")]
struct NameFields<'a> {
    name: &'a TypedName,
    form: NameForm,
    errors: &'a FormErrors,
}

impl NameFields<'_> {
    fn autocomplete(&self, purpose: &'static str) -> &'static str {
        if self.form == NameForm::OtherPerson { "off" } else { purpose }
    }

    fn is_compact(&self) -> bool {
        self.form == NameForm::NewAccount
    }

    fn has_focus(&self) -> bool {
        self.form == NameForm::NewAccount && self.errors.is_empty()
    }

    fn shows_display_name(&self) -> bool {
        self.form != NameForm::NewAccount
            || !self.name.custom_name.is_empty()
            || self.errors.of("display_name").is_some()
    }
}
