//! The three columns of a user's name, which change together.

use kernel::PersonName;

use super::Model;

impl Model {
    pub(crate) fn name(&self) -> PersonName {
        PersonName {
            display_name: self.display_name.clone(),
            given_name: self.given_name.clone(),
            family_name: self.family_name.clone(),
        }
    }

    /// Replaces the name. The caller stores the row and its [words](super::WORDS).
    pub(crate) fn set_name(&mut self, name: PersonName) {
        if name != self.name() {
            self.display_name = name.display_name;
            self.given_name = name.given_name;
            self.family_name = name.family_name;
            self.name_version += 1;
        }
    }

    /// Returns true if the name is not the directory's, and was stored with its parts. Empty parts are then intended.
    pub(crate) fn has_edited_name(&self) -> bool {
        self.name_version > 0 && self.display_name != self.directory_name
    }

    /// Sets a name that was entered in Usher. SSO leaves it alone, even if only its parts are new.
    pub(crate) fn set_edited_name(&mut self, name: PersonName) {
        if name.display_name == self.display_name && name != self.name() {
            self.directory_name.clear();
        }
        self.set_name(name);
    }
}
