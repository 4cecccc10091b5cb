use std::cmp::Reverse;

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use crate::{
    Error, Meta, Projection, USER_SCHEMA,
    edit::{Edit, Op, Reader, TOO_MANY},
    filter::{Term, UNSUPPORTED},
    json::{self, Object},
};

/// Email addresses, or phone numbers, of a SCIM user.
pub const MAX_VALUES: usize = 20;

/// Changes of stored attributes in one SCIM request for a user.
const MAX_EDITS: usize = 200;

const ATTRIBUTES: &[&str] = &[
    "userName",
    "externalId",
    "active",
    "displayName",
    "name",
    "emails",
    "phoneNumbers",
    "preferredLanguage",
    "locale",
    "timezone",
];

/// The sub-attributes of `name`.
pub(crate) const NAME_PARTS: &[&str] =
    &["formatted", "familyName", "givenName", "middleName", "honorificPrefix", "honorificSuffix"];

/// The sub-attributes of `emails` and `phoneNumbers`.
pub(crate) const ENTRY_PARTS: &[&str] = &["value", "display", "type", "primary"];

const NAME_MISSING: Error = Error::invalid_value("A user needs a `userName`.");

const TOO_MANY_VALUES: Error =
    Error::invalid_value("A user can have at most 20 emails, and 20 phone numbers.");

/// The attributes of a user that Usher keeps, as they were sent. Its JSON is a stored format.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct User {
    pub user_name: String,
    pub external_id: Option<String>,
    pub active: bool,
    /// True if a PATCH has removed `active`. That hides the attribute, but neither grants nor ends access.
    pub is_active_unassigned: bool,
    pub display_name: Option<String>,
    pub name: Map<String, Value>,
    pub emails: Vec<Map<String, Value>>,
    pub phone_numbers: Vec<Map<String, Value>>,
    pub preferred_language: Option<String>,
    pub locale: Option<String>,
    pub timezone: Option<String>,
}

/// A PUT or PATCH of a user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UserChange {
    replaces_all: bool,
    edits: Vec<Edit>,
}

impl User {
    /// Reads the body of a POST. Without `active`, the user is active.
    pub(crate) fn from_post(body: &[u8]) -> Result<Self, Error> {
        let edits = Reader::new(USER_SCHEMA, ATTRIBUTES).resource(body)?;
        UserChange::new(false, edits)?.run(&Self { active: true, ..Self::default() }, false)
    }

    /// Returns the email that filters compare: the work email, else the primary, else the first.
    pub fn email(&self) -> Option<&str> {
        let emails = self.emails.iter();
        part(emails.min_by_key(|it| Reverse((is_work(it), is_primary(it))))?, "value")
    }

    /// Returns the candidates for the account's address: the primary email, work emails, others, and `userName`.
    ///
    /// Entra ID renames a deleted user by putting 32 hex digits in front. Such a name is no candidate.
    pub fn addresses(&self) -> Vec<&str> {
        let mut emails: Vec<_> = self.emails.iter().collect();
        emails.sort_by_key(|it| Reverse((is_primary(it), is_work(it))));
        let emails = emails.into_iter().filter_map(|it| part(it, "value"));
        emails.chain([self.user_name.as_str()]).filter(|it| !is_renamed(it)).collect()
    }

    /// Returns the user with the `userName` that they had before Entra ID renamed them for deletion.
    pub fn with_original_name(mut self) -> Self {
        if is_renamed(&self.user_name) && self.user_name.contains('@') {
            self.user_name.drain(..32);
        }
        self
    }

    /// Returns true if Entra ID has renamed this user for deletion. Its `DELETE` follows within about 30 days.
    pub fn is_soft_deleted(&self) -> bool {
        !self.active && is_renamed(&self.user_name) && self.user_name.contains('@')
    }

    /// Returns the name for the account: given and family name, else `name.formatted`, else `displayName`.
    ///
    /// A given or family name alone is the last choice.
    pub fn name(&self) -> Option<String> {
        let given = self.given_name();
        let family = self.family_name();
        if let Some((given, family)) = given.zip(family) {
            return Some(kernel::full_name(given.trim(), family.trim()));
        }
        let whole = part(&self.name, "formatted").or(self.display_name.as_deref());
        whole.or(given).or(family).map(|name| name.trim().to_owned())
    }

    /// Returns `name.givenName`.
    pub fn given_name(&self) -> Option<&str> {
        part(&self.name, "givenName")
    }

    /// Returns `name.familyName`.
    pub fn family_name(&self) -> Option<&str> {
        part(&self.name, "familyName")
    }

    /// Returns the candidates for the account's language: the first of `preferredLanguage`, and `locale`.
    pub fn languages(&self) -> impl Iterator<Item = &str> {
        let lists = self.preferred_language.iter().chain(&self.locale);
        lists
            .filter_map(|it| it.split([',', ';']).next())
            .map(str::trim)
            .filter(|it| !it.is_empty())
    }

    /// Builds the representation of the user.
    pub fn to_json(&self, meta: &Meta, projection: &Projection) -> Value {
        let entries = |entries: &[Object]| (!entries.is_empty()).then(|| entries.to_vec().into());
        let attributes: [(&str, Option<Value>); 10] = [
            ("userName", Some(self.user_name.as_str().into())),
            ("externalId", self.external_id.as_deref().map(Value::from)),
            ("active", (!self.is_active_unassigned).then_some(Value::Bool(self.active))),
            ("displayName", self.display_name.as_deref().map(Value::from)),
            ("name", (!self.name.is_empty()).then(|| self.name.clone().into())),
            ("emails", entries(&self.emails)),
            ("phoneNumbers", entries(&self.phone_numbers)),
            ("preferredLanguage", self.preferred_language.as_deref().map(Value::from)),
            ("locale", self.locale.as_deref().map(Value::from)),
            ("timezone", self.timezone.as_deref().map(Value::from)),
        ];
        let assigned = attributes.into_iter().filter_map(|(key, it)| Some((key.to_owned(), it?)));
        projection.resource(USER_SCHEMA, "User", meta, assigned.collect())
    }

    fn edit(&mut self, edit: &Edit) -> Result<(), Error> {
        match edit.attribute {
            "userName" => self.user_name = edit.required_text(NAME_MISSING)?,
            "externalId" => self.external_id = json::text(edit.simple_value()?)?,
            "displayName" => self.display_name = json::text(edit.simple_value()?)?,
            "preferredLanguage" => self.preferred_language = preference(edit),
            "locale" => self.locale = preference(edit),
            "timezone" => self.timezone = preference(edit),
            "active" => {
                let active = json::boolean(edit.simple_value()?)?;
                self.is_active_unassigned = active.is_none();
                self.active = active.unwrap_or(self.active);
            }
            "name" if !edit.filter.is_empty() => return Err(UNSUPPORTED),
            "name" => edit_parts(&mut self.name, NAME_PARTS, edit)?,
            "emails" => edit_entries(&mut self.emails, edit)?,
            _ => edit_entries(&mut self.phone_numbers, edit)?,
        }
        Ok(())
    }
}

impl UserChange {
    pub(crate) fn from_put(body: &[u8]) -> Result<Self, Error> {
        Self::new(true, Reader::new(USER_SCHEMA, ATTRIBUTES).resource(body)?)
    }

    pub(crate) fn from_patch(body: &[u8]) -> Result<Self, Error> {
        Self::new(false, Reader::new(USER_SCHEMA, ATTRIBUTES).patch(body)?)
    }

    fn new(replaces_all: bool, edits: Vec<Edit>) -> Result<Self, Error> {
        if edits.len() > MAX_EDITS {
            return Err(TOO_MANY);
        }
        Ok(Self { replaces_all, edits })
    }

    /// Returns the user after the change, or an error if any part of it is refused. A PUT without `active` keeps it.
    ///
    /// A change that sets `active` to false drops unusable values instead. Identity providers repeat them with the
    /// deactivation, so one such value would keep a leaver's access for ever.
    pub fn apply(&self, before: &User) -> Result<User, Error> {
        let edits = self.edits.iter().filter(|it| it.attribute == "active");
        let active = edits.rev().find_map(|it| json::boolean(it.new_value()).ok().flatten());
        self.run(before, active == Some(false))
    }

    fn run(&self, before: &User, is_lenient: bool) -> Result<User, Error> {
        let mut user = match self.replaces_all {
            true => User { active: before.active, ..User::default() },
            false => before.clone(),
        };
        for edit in &self.edits {
            // An edit can fail halfway.
            let fallback = is_lenient.then(|| user.clone());
            let Err(error) = user.edit(edit) else { continue };
            let is_about_value = self.replaces_all || error.scim_type == Some("invalidValue");
            user = fallback.filter(|_| is_about_value).ok_or(error)?;
            if edit.attribute == "userName" {
                user.user_name.clone_from(&before.user_name);
            }
        }
        if user.user_name.is_empty() {
            return Err(NAME_MISSING);
        }
        // Not earlier: one operation can set `primary`, and the next the value.
        user.emails.retain(|it| it.contains_key("value"));
        user.phone_numbers.retain(|it| it.contains_key("value"));
        Ok(user)
    }
}

/// Reads a language or a time zone. An unusable one is dropped, so that it does not stop the provisioning.
fn preference(edit: &Edit) -> Option<String> {
    edit.simple_value().and_then(json::text).ok().flatten()
}

fn part<'a>(complex: &'a Object, name: &str) -> Option<&'a str> {
    complex.get(name)?.as_str()
}

fn is_work(entry: &Object) -> bool {
    part(entry, "type").is_some_and(|kind| kind.eq_ignore_ascii_case("work"))
}

fn is_primary(entry: &Object) -> bool {
    entry.get("primary") == Some(&Value::Bool(true))
}

fn is_renamed(name: &str) -> bool {
    name.split_at_checked(32).is_some_and(|(front, old)| {
        front.bytes().all(|it| it.is_ascii_hexdigit()) && !old.starts_with('@')
    })
}

/// Sets or removes one sub-attribute, if it is among `parts`.
fn set_part(complex: &mut Object, parts: &[&str], name: &str, value: &Value) -> Result<(), Error> {
    let Some(&name) = parts.iter().find(|it| it.eq_ignore_ascii_case(name)) else { return Ok(()) };
    let value = match name {
        "primary" => json::boolean(value)?.map(Value::Bool),
        _ => json::text(value)?.map(Value::String),
    };
    match value {
        Some(value) => complex.insert(name.to_owned(), value),
        None => complex.remove(name),
    };
    Ok(())
}

/// Sets the sub-attributes that a value has, and keeps the others (RFC 7644, section 3.5.2.3).
fn merge(complex: &mut Object, parts: &[&str], value: &Value) -> Result<(), Error> {
    let detail = "`name` and each of `emails` and `phoneNumbers` must be an object.";
    let object = value.as_object().ok_or(Error::invalid_value(detail))?;
    object.iter().try_for_each(|(name, value)| set_part(complex, parts, name, value))
}

/// Applies an edit to one complex value.
fn edit_parts(complex: &mut Object, parts: &[&str], edit: &Edit) -> Result<(), Error> {
    match (&edit.part, edit.new_value()) {
        (Some(name), value) => set_part(complex, parts, name, value)?,
        (None, Value::Null) => complex.clear(),
        (None, value) => merge(complex, parts, value)?,
    }
    Ok(())
}

/// Applies an edit to `emails` or `phoneNumbers`.
fn edit_entries(entries: &mut Vec<Object>, edit: &Edit) -> Result<(), Error> {
    if edit.filter.iter().any(|term| !ENTRY_PARTS.contains(&term.name.as_str())) {
        return Err(UNSUPPORTED);
    }
    if edit.filter.is_empty() && edit.part.is_none() {
        return edit_list(entries, edit);
    }
    let mut selected: Vec<_> =
        (0..entries.len()).filter(|&index| satisfies(&entries[index], &edit.filter)).collect();
    // The RFC demands `noTarget` here, but Entra ID replaces values that do not exist yet.
    if selected.is_empty() && !edit.new_value().is_null() {
        let mut entry = Object::new();
        for term in &edit.filter {
            set_part(&mut entry, ENTRY_PARTS, &term.name, &term.value)?;
        }
        selected.push(push(entries, entry)?);
    }
    for index in selected {
        edit_parts(&mut entries[index], ENTRY_PARTS, edit)?;
        keep_one_primary(entries, index);
    }
    entries.retain(|entry| !entry.is_empty());
    Ok(())
}

/// Applies an edit whose value is a list of entries.
fn edit_list(entries: &mut Vec<Object>, edit: &Edit) -> Result<(), Error> {
    if edit.op == Op::Replace || edit.value.is_none() {
        entries.clear();
    }
    let values = edit.value.as_ref().map(json::list).unwrap_or_default();
    if values.len() > MAX_VALUES {
        return Err(TOO_MANY_VALUES);
    }
    for value in values {
        let mut entry = Object::new();
        merge(&mut entry, ENTRY_PARTS, value)?;
        if !entry.contains_key("value") {
            continue;
        }
        let term =
            |name: &str| Some(Term { name: name.to_owned(), value: entry.get(name)?.clone() });
        let identity: Vec<_> = ["value", "type"].into_iter().filter_map(term).collect();
        if edit.op == Op::Remove {
            entries.retain(|it| !satisfies(it, &identity));
            continue;
        }
        // Adding an entry again, as a retry does, must not double it.
        let known = entries.iter().position(|it| edit.op == Op::Add && satisfies(it, &identity));
        let index = match known {
            Some(index) => {
                entries[index].extend(entry);
                index
            }
            None => push(entries, entry)?,
        };
        keep_one_primary(entries, index);
    }
    Ok(())
}

fn satisfies(entry: &Object, filter: &[Term]) -> bool {
    filter.iter().all(|term| entry.get(&term.name).is_some_and(|it| term.matches(it)))
}

/// Appends an entry, and returns its index.
fn push(entries: &mut Vec<Object>, entry: Object) -> Result<usize, Error> {
    if entries.len() >= MAX_VALUES {
        return Err(TOO_MANY_VALUES);
    }
    entries.push(entry);
    Ok(entries.len() - 1)
}

/// If the changed entry is primary, no other stays so (RFC 7644, section 3.5.2).
fn keep_one_primary(entries: &mut [Object], changed: usize) {
    if !is_primary(&entries[changed]) {
        return;
    }
    for (index, entry) in entries.iter_mut().enumerate() {
        if index != changed && is_primary(entry) {
            entry.insert("primary".to_owned(), false.into());
        }
    }
}
