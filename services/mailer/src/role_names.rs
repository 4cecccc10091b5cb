//! Names roles in the language of an email.

use std::collections::HashSet;

use api::organisation::v1::{Invitation, MemberApplication};
use languages::{Language, Languages};

/// Internal: characters in a list of roles. A variable takes 2000, and may have two lists and two names.
const MAX_LIST_CHARS: usize = 700;
/// Internal: characters in a template variable.
const MAX_VARIABLE_CHARS: usize = 2_000;

/// Lists roles of an organisation by their display names.
pub(crate) fn of_organisation(display_names: &[String], language: &Language) -> String {
    list(display_names, |name| language.role_name(name))
}

/// Lists roles of an application by their display names.
pub(crate) fn of_application(display_names: &[String], language: &Language) -> String {
    list(display_names, |name| language.application_role_name(name))
}

/// Returns the variables from which a template says what an invitation offers.
///
/// Nearly everybody has the role `user`, so it is named only if there is no other.
pub(crate) fn of_offer(
    invitation: &Invitation,
    access: Option<&MemberApplication>,
    language: &Language,
) -> Vec<(&'static str, String)> {
    let offered = &invitation.application_role_display_names;
    let keys = access.map_or(&[][..], |access| &access.roles);
    let passed_down = access.map_or(&[][..], |access| &access.roles_applying_below);
    let below = keys.iter().zip(offered).filter(|(key, _)| passed_down.contains(key));
    let below = Vec::from_iter(below.map(|(_, name)| name.clone()));
    let mut in_application = without_user(keys, offered);
    let mut at_organisation = without_user(&invitation.roles, &invitation.role_display_names);
    if in_application.is_empty() && at_organisation.is_empty() {
        in_application.clone_from(offered);
    }
    if in_application.is_empty() && at_organisation.is_empty() {
        at_organisation.clone_from(&invitation.role_display_names);
    }
    vec![
        ("application_roles", of_application(&in_application, language)),
        ("organisation_roles", of_organisation(&at_organisation, language)),
        ("roles_applying_below", of_application(&below, language)),
    ]
}

/// Returns the names of the roles other than `user`. The keys are in the order of the names, if they are known.
fn without_user(keys: &[String], display_names: &[String]) -> Vec<String> {
    let is_user =
        |index: usize| keys.get(index).is_some_and(|key| key.eq_ignore_ascii_case("user"));
    let others = display_names.iter().enumerate().filter(|(index, _)| !is_user(*index));
    others.map(|(_, name)| name.clone()).collect()
}

/// Lists the roles of an invitation. If its email names an application, each list says where it applies.
///
/// Both lists share one variable, because stored templates know no other.
pub(crate) fn of_invitation(
    invitation: &Invitation,
    organisation: &str,
    application: &str,
    languages: &Languages,
    locale: &str,
) -> String {
    let language = languages.find_or_default(locale);
    let installed = if locale.is_empty() { Some(language) } else { languages.find(locale) };
    let at_organisation = of_organisation(&invitation.role_display_names, language);
    if application.is_empty() {
        return at_organisation;
    }
    let in_application = of_application(&invitation.application_role_display_names, language);
    let phrase = |id: &str, values: &[(&str, &str)]| as_variable(&installed?.text(id, values));
    let lists = [
        ("email-roles-in-application", in_application.as_str(), application),
        ("email-roles-in-organisation", at_organisation.as_str(), organisation),
    ];
    let lists = lists.into_iter().filter(|(_, roles, _)| !roles.is_empty());
    let places = Vec::from_iter(lists.map(|(id, roles, name)| {
        // An organisation can have templates in a language that is not installed.
        phrase(id, &[("roles", roles), ("name", name)])
            .unwrap_or_else(|| format!("{roles} ({name})"))
    }));
    let both = match places.as_slice() {
        [first, second] => {
            let values = [("application", first.as_str()), ("organisation", second.as_str())];
            phrase("email-roles-in-both", &values)
        }
        _ => None,
    };
    both.or_else(|| as_variable(&places.join("; "))).unwrap_or_default()
}

/// Joins names. Two roles can have the same name, which then appears once.
fn list(display_names: &[String], translate: impl Fn(&str) -> String) -> String {
    let names =
        display_names.iter().map(|it| as_variable(&translate(it)).unwrap_or_else(|| it.clone()));
    let mut seen = HashSet::new();
    let names = Vec::from_iter(names.filter(|name| seen.insert(name.clone())));
    names.join(", ").chars().take(MAX_LIST_CHARS).collect()
}

/// Fits an operator's wording into a variable. An empty or long value, or a line break, would fail the email.
fn as_variable(text: &str) -> Option<String> {
    let line = text.replace(|c: char| c.is_control() || matches!(c, '\u{2028}' | '\u{2029}'), " ");
    let line: String = line.trim().chars().take(MAX_VARIABLE_CHARS).collect();
    (!line.is_empty()).then_some(line)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mail_names_roles_in_its_language() {
        let names = ["owner", "user", "Prüfer", "Prüfer"].map(str::to_owned);
        let named =
            |locale: &str| of_organisation(&names, Languages::built_in().find_or_default(locale));
        assert_eq!(named("de-AT"), "Inhaber, Mitglied, Prüfer");
        for locale in ["en", "it", ""] {
            assert_eq!(named(locale), "Owner, Member, Prüfer", "{locale}");
        }
    }

    #[test]
    fn an_invitation_says_which_role_is_which() {
        for (locale, roles, expected) in [
            ("", "teacher", "teacher in the application Studio; teacher in the organisation ABC"),
            ("de-AT", "user", "Benutzer in der Anwendung Studio; teacher in der Organisation ABC"),
            ("it", "teacher", "teacher (Studio); teacher (ABC)"),
            ("en", "", "teacher in the organisation ABC"),
        ] {
            let invitation = Invitation {
                role_display_names: vec!["teacher".to_owned()],
                application_role_display_names: roles
                    .split_whitespace()
                    .map(str::to_owned)
                    .collect(),
                ..Default::default()
            };
            assert_eq!(
                of_invitation(&invitation, "ABC", "Studio", Languages::built_in(), locale),
                expected
            );
            assert_eq!(
                of_invitation(&invitation, "ABC", "", Languages::built_in(), locale),
                "teacher"
            );
        }
    }

    #[test]
    fn the_longest_names_fit_into_a_variable_in_any_wording() {
        let names = Vec::from_iter((0..20).map(|it| format!("{it:ä>200}")));
        let invitation = Invitation {
            role_display_names: names.clone(),
            application_role_display_names: names.clone(),
            ..Default::default()
        };
        let folder = tempfile::tempdir().unwrap();
        std::fs::create_dir(folder.path().join("en")).unwrap();
        let wordy = "email-roles-in-application = As { $roles }, yes, { $roles } in { $name }\n";
        std::fs::write(folder.path().join("en/language.ftl"), wordy).unwrap();
        let languages = Languages::load(Some(folder.path()));
        let roles = of_invitation(&invitation, &names[0], &names[0], languages, "en");
        assert!(roles.starts_with("As ä"), "{roles}");
        assert!(roles.chars().count() <= 2_000);
    }
}
