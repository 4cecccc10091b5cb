//! The field that chooses the application of an invitation, together with the roles in it.
//!
//! An entry's value is the application's id, followed by the keys of its roles. So the form needs no script.

use std::slice::from_ref;

use api::organisation::v1::{Application, Invitation};
use askama::Template;
use gateway_web::{Form, FormErrors, translate, translate_count};

use super::{
    application_choice::{TICKED_ROLES, Ticks},
    offers::Offers,
};
use crate::rights::{application_role_list, name_with_reach};

#[derive(Template)]
#[template(path = "organisation/application_field.html")]
pub(in super::super) struct ApplicationField<'a> {
    entries: Vec<Entry>,
    /// The value of the selected entry.
    chosen: String,
    errors: &'a FormErrors,
}

struct Entry {
    value: String,
    label: String,
    gives_no_access: bool,
}

impl<'a> ApplicationField<'a> {
    /// Lists each application with its default role, if the person may grant it. Entries without a role come last.
    pub fn new(offers: &Offers, chosen: &Invitation, errors: &'a FormErrors) -> Self {
        let mut entries = Vec::new();
        let mut without_role = Vec::new();
        for application in &offers.applications {
            let chosen_roles =
                (application.id == chosen.application_id).then_some(&*chosen.application_roles);
            if !application.takes_invitees() && chosen_roles.is_none() {
                continue;
            }
            let offer = offers.access_to(&application.id);
            let grantable = offer.filter(|it| it.may_grant_default_role);
            // A stored invitation can have a role that it does not name: the default at the time when it was made.
            let is_unnamed = chosen_roles.is_some_and(<[_]>::is_empty);
            let assigned = Some(&chosen.assigned_role_display_name)
                .filter(|name| is_unnamed && !name.is_empty());
            entries
                .extend(assigned.map(|name| Entry::with_roles(application, &[], from_ref(name))));
            if let Some(offer) =
                grantable.filter(|offer| assigned != Some(&offer.default_role_display_name))
            {
                let name = name_with_reach(
                    &offer.default_role_display_name,
                    offer.default_role_applies_below,
                );
                let keys = from_ref(&application.default_role);
                entries.push(Entry::with_roles(application, keys, &[name]));
            }
            if let Some(keys @ [_, ..]) = chosen_roles
                && entries.iter().all(|it| it.value != value_of(&application.id, keys))
            {
                let names = &*chosen.application_role_display_names;
                let names = if names.is_empty() { keys } else { names };
                entries.push(Entry::with_roles(application, keys, names));
            }
            if assigned.is_some() {
                continue;
            }
            let value = application.id.clone();
            if grantable.is_none() || !application.assign_on_invite {
                let label = label_without_role(application, offers);
                without_role.push(Entry {
                    value,
                    label,
                    gives_no_access: offers.needs_role(&application.id),
                });
            } else if is_unnamed {
                // The invitation is older than the setting, so it gives no role.
                let gives_no_access = chosen.gives_no_access;
                let note =
                    if gives_no_access { "invite-entry-no-access" } else { "invite-entry-no-role" };
                let label = format!("{} ({})", application.display_name, translate(note));
                without_role.push(Entry { value, label, gives_no_access });
            }
        }
        entries.append(&mut without_role);
        Self {
            entries,
            chosen: value_of(&chosen.application_id, &chosen.application_roles),
            errors,
        }
    }
}

impl Entry {
    fn with_roles(application: &Application, keys: &[String], names: &[String]) -> Self {
        let roles = translate_count("invite-entry-roles", names.len());
        Self {
            value: value_of(&application.id, keys),
            label: format!(
                "{} ({roles}: {})",
                application.display_name,
                application_role_list(names)
            ),
            gives_no_access: false,
        }
    }
}

/// Names an application, and says what an invitation without roles gives in it.
pub(super) fn label_without_role(application: &Application, offers: &Offers) -> String {
    let name = &application.display_name;
    let note = match offers.access_to(&application.id) {
        Some(offer) if offer.needs_role => "invite-entry-no-access",
        Some(_) if !application.assign_on_invite => "invite-entry-no-role",
        Some(offer) if !offer.may_grant_default_role => "invite-entry-not-grantable",
        _ => return name.clone(),
    };
    format!("{name} ({})", translate(note))
}

/// Returns the value of the entry for an application with these roles.
pub(in super::super) fn value_of(application: &str, roles: &[String]) -> String {
    format!("{application} {}", roles.join(" ")).trim_end().to_owned()
}

/// Returns an invitation that has only the application and the roles of an entry.
pub(in super::super) fn parse(value: &str) -> Invitation {
    let mut words = value.split_whitespace().map(str::to_owned);
    Invitation {
        application_id: words.next().unwrap_or_default(),
        application_roles: words.collect(),
        ..Default::default()
    }
}

/// Reads the chosen entry of a form, and adds the roles that are ticked separately.
pub(in super::super) fn read(form: &Form) -> Invitation {
    let mut chosen = parse(form.text("application"));
    if chosen.application_roles == [TICKED_ROLES] {
        chosen.application_roles = Ticks::read(form, &chosen.application_id).into_roles();
    }
    chosen.application_roles.extend(form.texts("application_roles").map(str::to_owned));
    chosen
}

#[cfg(test)]
mod tests {
    use api::organisation::v1::ApplicationOffer;

    use super::*;

    /// Returns the entries for one application, as `value: label`. `chosen` can end with ` as ` and an assigned role.
    fn entries(setting: &str, may_grant_default_role: bool, chosen: &str) -> Vec<String> {
        let application = Application {
            id: "a1".to_owned(),
            display_name: "Wiki".to_owned(),
            default_role: "reader".to_owned(),
            assign_on_invite: setting == "assigned",
            redirect_urls: Vec::from_iter(
                (setting != "api").then(|| "https://wiki.example/".to_owned()),
            ),
            ..Default::default()
        };
        let offer = ApplicationOffer {
            application_id: "a1".to_owned(),
            default_role_display_name: "Reader".to_owned(),
            may_grant_default_role,
            needs_role: setting == "closed",
            default_role_applies_below: false,
            may_grant_to_self: false,
        };
        let access = vec![offer];
        let offers = Offers { roles: Vec::new(), applications: vec![application], access };
        let (value, assigned) = chosen.split_once(" as ").unwrap_or((chosen, ""));
        let chosen = Invitation { assigned_role_display_name: assigned.to_owned(), ..parse(value) };
        let entries = ApplicationField::new(&offers, &chosen, &FormErrors::default()).entries;
        entries.iter().map(|it| format!("{}: {}", it.value, it.label)).collect()
    }

    const IMPLIED: &str = "a1: Wiki (role: Reader)";
    const READER: &str = "a1 reader: Wiki (role: Reader)";

    #[test]
    fn an_application_without_a_redirect_url_is_not_offered() {
        assert!(entries("api", true, "").is_empty());
    }

    #[test]
    fn an_application_comes_with_its_default_role_if_the_inviter_may_grant_it() {
        assert_eq!(entries("assigned", true, ""), [READER]);
        assert_eq!(entries("closed", true, ""), [READER, "a1: Wiki (no access)"]);
        assert_eq!(entries("open", true, ""), [READER, "a1: Wiki (access without a role)"]);
        assert_eq!(entries("closed", false, ""), ["a1: Wiki (no access)"]);
        assert_eq!(
            entries("assigned", false, ""),
            ["a1: Wiki (you cannot grant its default role)"]
        );
    }

    #[test]
    fn the_present_offer_of_an_invitation_has_exactly_one_entry() {
        assert_eq!(entries("assigned", true, "a1 as Reader"), [IMPLIED]);
        assert_eq!(entries("assigned", true, "a1 as Pupil"), ["a1: Wiki (role: Pupil)", READER]);
        assert_eq!(entries("assigned", true, "a1"), [READER, "a1: Wiki (access without a role)"]);
        assert_eq!(entries("assigned", true, "a1 reader"), [READER]);
        assert_eq!(
            entries("assigned", true, "a1 editor"),
            [READER, "a1 editor: Wiki (role: editor)"]
        );
    }
}
