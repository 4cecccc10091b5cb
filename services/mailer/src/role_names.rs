//! Names roles in the language of an email.

use std::collections::HashSet;

use api::organisation::v1::Invitation;

/// Internal: characters in a list of roles. A variable takes 2000, and may have two lists and two names.
const MAX_LIST_CHARS: usize = 700;

/// Lists roles of an organisation by their display names.
pub(crate) fn of_organisation(display_names: &[String], locale: &str) -> String {
    list(display_names.iter().map(|name| kernel::role_name(name, locale)))
}

/// Lists roles of an application by their display names.
pub(crate) fn of_application(display_names: &[String], locale: &str) -> String {
    list(display_names.iter().map(|name| kernel::application_role_name(name, locale)))
}

/// Lists the roles of an invitation. If its email names an application, each list says where it applies.
///
/// Both lists share one variable, because stored templates and earlier notification services know no other.
pub(crate) fn of_invitation(
    invitation: &Invitation,
    organisation: &str,
    application: &str,
) -> String {
    let locale = &invitation.locale;
    let at_organisation = of_organisation(&invitation.role_display_names, locale);
    if application.is_empty() {
        return at_organisation;
    }
    let in_application = of_application(&invitation.application_role_display_names, locale);
    let language = locale.split('-').next().unwrap_or_default().to_ascii_lowercase();
    let places = match language.as_str() {
        "" | "en" => [
            format!("in the application {application}"),
            format!("in the organisation {organisation}"),
        ],
        "de" => [
            format!("in der Anwendung {application}"),
            format!("in der Organisation {organisation}"),
        ],
        // An organisation can have templates in any language.
        _ => [format!("({application})"), format!("({organisation})")],
    };
    let lists = [in_application, at_organisation].into_iter().zip(places);
    let lists = lists.filter(|(roles, _)| !roles.is_empty());
    Vec::from_iter(lists.map(|(roles, place)| format!("{roles} {place}"))).join("; ")
}

/// Joins names. Two roles can have the same name, which then appears once.
fn list<'a>(names: impl Iterator<Item = &'a str>) -> String {
    let mut seen = HashSet::new();
    let names = Vec::from_iter(names.filter(|name| seen.insert(*name)));
    names.join(", ").chars().take(MAX_LIST_CHARS).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mail_names_roles_in_its_language() {
        let names = ["owner", "user", "Prüfer", "Prüfer"].map(str::to_owned);
        assert_eq!(of_organisation(&names, "de-AT"), "Inhaber, Mitglied, Prüfer");
        for locale in ["en", "fr", ""] {
            assert_eq!(of_organisation(&names, locale), "Owner, Member, Prüfer", "{locale}");
        }
    }

    #[test]
    fn an_invitation_says_which_role_is_which() {
        for (locale, roles, expected) in [
            ("", "teacher", "teacher in the application Studio; teacher in the organisation ABC"),
            ("de-AT", "user", "Benutzer in der Anwendung Studio; teacher in der Organisation ABC"),
            ("fr", "teacher", "teacher (Studio); teacher (ABC)"),
            ("en", "", "teacher in the organisation ABC"),
        ] {
            let invitation = Invitation {
                locale: locale.to_owned(),
                role_display_names: vec!["teacher".to_owned()],
                application_role_display_names: roles
                    .split_whitespace()
                    .map(str::to_owned)
                    .collect(),
                ..Default::default()
            };
            assert_eq!(of_invitation(&invitation, "ABC", "Studio"), expected);
            assert_eq!(of_invitation(&invitation, "ABC", ""), "teacher");
        }
    }

    #[test]
    fn the_longest_names_fit_into_a_variable() {
        let names = Vec::from_iter((0..20).map(|it| format!("{it:ä>200}")));
        let invitation = Invitation {
            role_display_names: names.clone(),
            application_role_display_names: names.clone(),
            ..Default::default()
        };
        assert!(of_invitation(&invitation, &names[0], &names[0]).chars().count() <= 2_000);
    }
}
