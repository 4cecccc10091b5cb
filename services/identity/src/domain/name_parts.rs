//! The given and family name of an account stay only while they fit its display name.
//!
//! Parts that arrive with a name need not fit it, because Robert may be called Bob. Releases up to 0.4.0 do not know
//! the parts, so a trigger clears them at each of their renames.

use kernel::{DisplayName, Malformed, PersonName};

/// Returns true if the parts of a name fit a display name: it is the same, or ends with them, up to a comma.
///
/// So a title or a degree keeps them, but a second family name does not.
fn fits(name: &PersonName, display_name: &str) -> bool {
    display_name == name.display_name
        || format!(" {display_name},").contains(&format!(" {},", name.joined()))
}

/// Gives a name without parts those of another, if they [fit](fits).
///
/// They stay or go together, because an application would take a remaining half for the whole name.
pub(crate) fn with_fitting_parts(name: PersonName, other: &PersonName) -> PersonName {
    if name.has_parts() || !fits(other, &name.display_name) {
        return name;
    }
    PersonName { display_name: name.display_name, ..other.clone() }
}

/// Returns the name that a directory has sent. An invalid part is left out, so that it locks nobody out.
pub(crate) fn from_directory(name: DisplayName, given_name: &str, family_name: &str) -> PersonName {
    PersonName {
        display_name: name.into(),
        given_name: PersonName::parse_field(given_name).unwrap_or_default(),
        family_name: PersonName::parse_field(family_name).unwrap_or_default(),
    }
}

/// The parsed fields of a name in an update. `None` if the mask lacks the field.
pub(crate) struct NameUpdate {
    pub display_name: Option<String>,
    pub given_name: Option<String>,
    pub family_name: Option<String>,
}

impl NameUpdate {
    /// Returns the name after the update. A display name that consisted of the parts follows them.
    ///
    /// Errors: the display name would be empty or too long.
    pub(crate) fn apply(self, present: &PersonName) -> Result<PersonName, Malformed> {
        let name = PersonName {
            display_name: present.display_name.clone(),
            given_name: self.given_name.as_ref().unwrap_or(&present.given_name).clone(),
            family_name: self.family_name.as_ref().unwrap_or(&present.family_name).clone(),
        };
        let display_name = match self.display_name {
            Some(wanted) => wanted,
            None if name.has_parts() && present.display_name == present.joined() => String::new(),
            None => return Ok(name),
        };
        if display_name.is_empty() || fits(&name, &display_name) {
            return PersonName { display_name, ..name }.or_joined();
        }
        Ok(PersonName {
            display_name,
            given_name: self.given_name.unwrap_or_default(),
            family_name: self.family_name.unwrap_or_default(),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Names are written as `display|given|family`. A `*` is not in the mask.
    fn updated(present: &str, update: &str) -> String {
        let field = |text: &str, index| text.split('|').nth(index).unwrap().to_owned();
        let [display_name, given_name, family_name] = [0, 1, 2].map(|it| field(present, it));
        let present = PersonName { display_name, given_name, family_name };
        let [display_name, given_name, family_name] =
            [0, 1, 2].map(|it| Some(field(update, it)).filter(|it| it != "*"));
        let name = NameUpdate { display_name, given_name, family_name }.apply(&present);
        name.map_or("refused".into(), |it| {
            [it.display_name, it.given_name, it.family_name].join("|")
        })
    }

    #[test]
    fn parts_that_no_longer_fit_are_dropped() {
        let maria = "Maria Berg|Maria|Berg";
        for name in
            ["Maria Jansen", "Maria Berger", "Maria Berg Smit", "Maria van der Berg", "Berg Maria"]
        {
            assert_eq!(updated(maria, &format!("{name}|*|*")), format!("{name}||"));
        }
        assert_eq!(updated(maria, "Dr Maria Berg, MA|*|*"), "Dr Maria Berg, MA|Maria|Berg");
        assert_eq!(updated(maria, "Maria Smit|*|Smit"), "Maria Smit|Maria|Smit");
        assert_eq!(updated(maria, "Eva Smit|*|Smit"), "Eva Smit||Smit");
        assert_eq!(updated("Bob|Robert|Ray", "Bob|*|*"), "Bob|Robert|Ray");
        assert_eq!(updated("Ming|小明|王", "王小明|*|*"), "王小明|小明|王");
    }

    #[test]
    fn only_a_joined_name_follows_its_parts() {
        assert_eq!(updated("Bob Ray|Bob|Ray", "*|*|King"), "Bob King|Bob|King");
        assert_eq!(updated("Bob Ray|Bob|Ray", "*||"), "Bob Ray||");
        assert_eq!(updated("Bobby|Bob|Ray", "*|*|King"), "Bobby|Bob|King");
        assert_eq!(updated("Bobby|Bob|Ray", "|*|King"), "Bob King|Bob|King");
        assert_eq!(updated("Bobby|Bob|Ray", "||"), "refused");
        assert_eq!(updated("||", "*|*|*"), "||");
    }
}
