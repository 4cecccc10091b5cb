//! The actions that a page offers, and what a person would type for them.

use super::{
    kind_of,
    page::{Button, Field, Form, Page},
};

/// The buttons and hidden fields whose value names the action. Other values, such as roles, only vary it.
const VERBS: [&str; 4] = ["action", "decision", "row", "step"];

/// The buttons that only change what a form shows.
const EDITING_BUTTONS: [&str; 3] = ["insert", "preview", "switch_to"];

/// The forms that are left out: two need an identity provider, and the last would lock the crawl out.
const SKIPPED_FORMS: [&str; 3] =
    ["/platform/directories/new", "/platform/social-providers/new", "/account/password"];

/// One button of a form, with one of its radio buttons if a choice is open.
pub(super) struct Action {
    /// The path that the form is sent to, without its query.
    pub path: String,
    /// Tells the action from the others with that path, also when the page is read again.
    pub name: String,
    /// The path and the name, without the identifiers of their resource or row.
    pub kind: String,
    pub form: Form,
    pub button: usize,
    /// True if the button acts on the ticked rows.
    pub is_bulk: bool,
}

impl Action {
    pub fn all_of(page: &Page) -> Vec<Self> {
        let mut actions = Vec::new();
        for form in page.forms.iter().filter(|it| it.is_post) {
            for (index, button) in form.buttons.iter().enumerate() {
                let url = if button.action.is_empty() { &form.action } else { &button.action };
                let path = url.split(['?', '#']).next().unwrap_or_default();
                if SKIPPED_FORMS.contains(&path) || EDITING_BUTTONS.contains(&&*button.name) {
                    continue;
                }
                for (choice, form) in with_each_choice(form) {
                    let name = name_of(&form, button);
                    let verbs = Vec::from_iter(name.split(' ').filter(|word| !is_id(word)));
                    let kind = format!("{} {} {choice}", kind_of(path), verbs.join(" "));
                    let name = format!("{name} {choice}");
                    let is_bulk = is_bulk(&form, button);
                    let path = path.to_owned();
                    actions.push(Self { path, name, kind, form, button: index, is_bulk });
                }
            }
        }
        actions
    }

    pub fn label(&self) -> &str {
        &self.form.buttons[self.button].label
    }

    /// Fills in the fields that need a value, and ticks all rows for a bulk action. `number` makes names and addresses unique.
    pub fn fill_in(&mut self, password: &str, number: usize) {
        let email = format!("crawl{number}@northfield.example");
        // These forms refuse the value that they show.
        let is_correction = self.path.ends_with("/name") || self.path.ends_with("/email");
        let is_join_link = self.path.ends_with("/join-links/new");
        for field in &mut self.form.fields {
            if self.is_bulk && field.name == "all" {
                field.value = Some("1".to_owned());
            }
            let Some(value) = &field.value else { continue };
            if !value.trim().is_empty() && !is_correction {
                continue;
            }
            field.value = Some(match (field.kind.as_str(), field.name.as_str()) {
                // A role that is in use can be deleted only with another one in its place.
                ("select", "replacement") => field.choice.clone().unwrap_or_default(),
                ("hidden" | "select" | "radio" | "checkbox", _) => continue,
                ("password", _) => password.to_owned(),
                ("date", "until") => "2041-01-01".to_owned(),
                (_, "email" | "emails") => email.clone(),
                // A join link needs a domain, unless the organisation requires approval.
                (_, "allowed_domains") if is_join_link => "northfield.example".to_owned(),
                ("textarea", "domains") => format!("crawl{number}.example"),
                ("text", "organisation") if field.is_required => "Hillside School".to_owned(),
                // A person needs one of their names, so none of these fields is marked as required.
                (_, "given_name") => format!("crawl{number}"),
                _ if !field.is_required && !is_correction => continue,
                ("file", _) => format!("email\n{email}"),
                _ if field.is_email => email.clone(),
                _ => format!("crawl{number}"),
            });
        }
    }
}

/// Returns true for a button that acts on the ticked rows.
fn is_bulk(form: &Form, button: &Button) -> bool {
    let has_ticks = form.fields.iter().any(|it| it.name == "all" && it.kind == "checkbox");
    has_ticks && (button.name == "application" || !button.value.split(' ').any(is_id))
}

fn is_id(word: &str) -> bool {
    kind_of(word) == "*"
}

fn name_of(form: &Form, button: &Button) -> String {
    let is_verb = VERBS.contains(&&*button.name);
    let mut words = vec![button.name.as_str()];
    words.extend(button.value.split(' ').filter(|word| is_verb || is_id(word)));
    let verbs = form.fields.iter().filter(|it| VERBS.contains(&&*it.name));
    words.extend(verbs.filter_map(|it| it.value.as_deref()));
    words.join(" ")
}

/// Returns the form once for each radio button of a group without a default, or else as it is.
fn with_each_choice(form: &Form) -> Vec<(String, Form)> {
    let has_default =
        |field: &Field| form.fields.iter().any(|it| it.name == field.name && it.value.is_some());
    let mut forms = Vec::new();
    for (index, field) in form.fields.iter().enumerate() {
        if let Some(choice) = field.choice.as_ref().filter(|_| !has_default(field)) {
            let mut chosen = form.clone();
            chosen.fields[index].value = Some(choice.clone());
            forms.push((choice.clone(), chosen));
        }
    }
    if forms.is_empty() {
        forms.push((String::new(), form.clone()));
    }
    forms
}
