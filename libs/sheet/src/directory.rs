//! Finds the roles and organisations that cells name.

use std::{
    collections::{BTreeSet, HashMap},
    iter::successors,
};

use api::organisation::v1::{Organisation, Role};
use kernel::{Country, TimeZone, fold};

use crate::{
    Row, Sheet,
    cells::{MAX_CELL_CHARS, at_most, excerpt},
};

/// The roles and organisations that rows can name.
#[derive(Clone, Debug, Default)]
pub struct Directory {
    /// The roles of the import's organisation. If there are none, every word counts as a key.
    pub roles: Vec<Role>,
    /// The key of the default role there. Empty means `user`.
    pub default_role: String,
    /// The import's organisation and those below it.
    pub organisations: Vec<Organisation>,
    /// The effective time zone of the import's organisation.
    pub time_zone: TimeZone,
    /// The application of the rows that name none.
    pub application: Option<ChosenApplication>,
}

/// An application whose roles the role column can name. A role of the organisation with the same name goes first.
#[derive(Clone, Debug, Default)]
pub struct ChosenApplication {
    /// The identifier of the application.
    pub id: String,
    /// All its roles.
    pub roles: Vec<Role>,
    /// The key of its default role. Any other role needs a confirmation.
    pub default_role: String,
}

/// A directory, prepared for many searches.
#[derive(Default)]
pub(crate) struct DirectoryIndex {
    /// The keys of roles, by their folded form.
    keys: HashMap<String, String>,
    /// The keys of roles, by folded name.
    role_names: HashMap<String, BTreeSet<String>>,
    /// The keys of roles with a permission that the default role lacks.
    above_default: BTreeSet<String>,
    application: ChosenApplication,
    /// The indexes of the application's roles, by folded key and name.
    application_roles: HashMap<String, Vec<usize>>,
    /// The identifiers of organisations, by identifier and by `external_id`.
    ids: HashMap<String, String>,
    /// The identifiers of organisations, by folded name.
    organisation_names: HashMap<String, BTreeSet<String>>,
    /// The identifier of each organisation's parent.
    parents: HashMap<String, String>,
    default_time_zone: TimeZone,
    /// The time zones of the organisations that have their own.
    time_zones: HashMap<String, TimeZone>,
    pub phone_country: Option<Country>,
}

impl DirectoryIndex {
    pub fn of(sheet: &Sheet) -> Self {
        let directory = &sheet.directory;
        let mut index = Self {
            phone_country: sheet.phone_country,
            default_time_zone: directory.time_zone,
            application: directory.application.clone().unwrap_or_default(),
            ..Self::default()
        };
        let default =
            if directory.default_role.is_empty() { "user" } else { &directory.default_role };
        // A root's own role replaces the built-in one with its key.
        let default = directory.roles.iter().filter(|it| it.key.eq_ignore_ascii_case(default));
        let usual = default.min_by_key(|it| it.built_in).map_or(&[][..], |it| &it.permissions);
        for role in &directory.roles {
            index.keys.insert(fold(&role.key), role.key.clone());
            // A root can have a role of its own that is called Member. The word then means that role.
            let is_taken = |name: &&str| {
                role.key == "user"
                    && directory
                        .roles
                        .iter()
                        .any(|it| it.key != "user" && fold(&it.display_name) == fold(name))
            };
            let names = crate::role_names(&role.display_name).iter().filter(|it| !is_taken(it));
            for name in names.chain([&role.display_name.as_str()]) {
                index.role_names.entry(fold(name)).or_default().insert(role.key.clone());
            }
            if role.permissions.iter().any(|it| !usual.contains(it)) {
                index.above_default.insert(role.key.clone());
            }
        }
        let roles = index.application.roles.iter().enumerate();
        for (at, role) in roles.clone() {
            index.application_roles.entry(fold(&role.display_name)).or_default().push(at);
        }
        index.application_roles.extend(roles.map(|(at, role)| (fold(&role.key), vec![at])));
        for Organisation { id, external_id, display_name, parent_id, appearance, .. } in
            &directory.organisations
        {
            index.parents.insert(id.clone(), parent_id.clone());
            let zone = appearance.as_ref().and_then(|it| TimeZone::parse(&it.time_zone).ok());
            index.time_zones.extend(zone.map(|it| (id.clone(), it)));
            index.ids.insert(id.clone(), id.clone());
            index.ids.insert(id.to_uppercase(), id.clone());
            index.ids.entry(external_id.clone()).or_insert_with(|| id.clone());
            index.organisation_names.entry(fold(display_name)).or_default().insert(id.clone());
        }
        index
    }

    /// Returns the time zone of an organisation: its own, or the nearest one above it.
    pub fn time_zone(&self, id: &str) -> TimeZone {
        // A list that was read during a move can have a cycle.
        let chain = successors(Some(id), |it| self.parents.get(*it).map(String::as_str));
        let own = chain.take(self.parents.len()).find_map(|it| self.time_zones.get(it));
        own.copied().unwrap_or(self.default_time_zone)
    }

    /// Returns the keys of those roles that have a permission which the default role lacks.
    pub fn above_default(&self, keys: &[String]) -> Vec<String> {
        keys.iter().filter(|it| self.above_default.contains(*it)).cloned().collect()
    }

    /// Returns the identifier of an organisation.
    pub fn organisation(&self, text: &str) -> Result<String, String> {
        at_most(text, MAX_CELL_CHARS)?;
        let by_id = self.ids.get(text);
        if let Some(id) = by_id.filter(|id| id.eq_ignore_ascii_case(text)) {
            return Ok(id.clone());
        }
        // The `external_id` of one organisation can be the name of another.
        let by_name = self.organisation_names.get(&fold(text)).into_iter().flatten();
        let mut ids = by_id.into_iter().chain(by_name.filter(|id| Some(*id) != by_id));
        let name = excerpt(text);
        match (ids.next(), ids.next()) {
            (Some(id), None) => Ok(id.clone()),
            (Some(_), Some(_)) => Err(format!(
                "several organisations are called \"{name}\". Write the identifier instead"
            )),
            (None, _) => Err(format!("\"{name}\" is neither this organisation nor one below it")),
        }
    }

    /// Gives a row the roles in a cell: keys with spaces between them, or keys and names with commas.
    ///
    /// Names are not split at spaces: `User Administrator` is one role of another system.
    pub fn read_roles(&self, row: &mut Row, text: &str) -> Result<(), String> {
        at_most(text, MAX_CELL_CHARS)?;
        let folded = fold(text);
        if self.role_names.contains_key(&folded) || self.application_roles.contains_key(&folded) {
            return self.read_role(row, text);
        }
        text.trim_end_matches([',', ';'])
            .split([',', ';'])
            .try_for_each(|it| self.read_role(row, it.trim()))
    }

    /// Adds the application's roles from the role column to the offer, once all cells of the row are read.
    pub fn offer_application_roles(&self, row: &mut Row) {
        let has_other_application = self.has_other_application(row);
        let offer = &mut row.invitation;
        for key in row.application_roles.keys() {
            if offer.application_id.is_empty() {
                offer.application_id.clone_from(&self.application.id);
            }
            if !offer.application_roles.contains(key) {
                offer.application_roles.push(key.clone());
            }
            if has_other_application || *key != self.application.default_role {
                row.roles_above_default.push(key.clone());
                row.roles_to_confirm.push(key.clone());
            }
        }
    }

    /// True if a row names an application whose roles the directory does not have.
    fn has_other_application(&self, row: &Row) -> bool {
        let id = &row.invitation.application_id;
        !id.is_empty() && !id.eq_ignore_ascii_case(&self.application.id)
    }

    fn read_role(&self, row: &mut Row, text: &str) -> Result<(), String> {
        let has_other_application = self.has_other_application(row);
        let roles = &mut row.invitation.roles;
        let folded = fold(text);
        // Keys have always counted in any case, so `Owner` is a key.
        let is_key = |word: &str| {
            self.keys.get(&fold(word)).is_some_and(|key| key.eq_ignore_ascii_case(word))
        };
        // `Member` can be the key of one role and the name of another. Only a word in lower case means the key.
        if let Some((key, named)) = self.keys.get(&folded).zip(self.role_names.get(&folded))
            && text.contains(char::is_uppercase)
            && !named.contains(key)
        {
            let keys = Vec::from_iter(named.iter().chain([key]).map(|key| key.to_lowercase()));
            return Err(ambiguous(text, keys.iter()));
        }
        if let Some(keys) = self.role_names.get(&folded).filter(|_| !text.split(' ').all(is_key)) {
            if keys.len() > 1 {
                return Err(ambiguous(text, keys.iter()));
            }
            roles.extend(keys.iter().cloned());
            row.roles_to_confirm.extend(keys.intersection(&self.above_default).cloned());
        } else if let Some(keys) =
            folded.split(' ').map(|it| self.keys.get(it).cloned()).collect::<Option<Vec<_>>>()
        {
            // `User Admin` may be the name of one role in another system.
            if keys.len() > 1 && keys.join(" ") != text {
                row.roles_to_confirm.extend(self.above_default(&keys));
            }
            roles.extend(keys);
        } else if let Some(found) = self.application_roles.get(&folded)
            && !has_other_application
        {
            let found = Vec::from_iter(found.iter().map(|at| &self.application.roles[*at]));
            let [role] = found[..] else {
                return Err(ambiguous(text, found.iter().map(|it| &it.key)));
            };
            row.application_roles.insert(role.key.clone(), role.display_name.clone());
        } else if self.keys.is_empty() && !text.is_empty() {
            roles.extend(text.split_whitespace().map(str::to_owned));
        } else if has_other_application
            && !text.is_empty()
            && text.bytes().all(|it| it.is_ascii_graphic())
        {
            // The service refuses the row unless its application has this key.
            row.application_roles.insert(text.to_owned(), text.to_owned());
        } else {
            return Err(format!(
                "there is no role \"{}\" here. Correct it, or leave this column out",
                excerpt(text)
            ));
        }
        Ok(())
    }
}

fn ambiguous<'a>(name: &str, keys: impl Iterator<Item = &'a String>) -> String {
    let keys = Vec::from_iter(keys.cloned()).join(" or ");
    format!("several roles are called \"{}\". Write {keys}", excerpt(name))
}
