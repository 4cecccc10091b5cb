//! Group mappings: their applications, and the people whom a change affects.

use std::collections::BTreeMap;

use api::{
    descriptors::reflect,
    organisation::v1::{
        ErrorReason, GroupMapping, ListGroupMappingsRequest, MappedApplication, MappingImpact,
    },
};
use kernel::{Uuid, parse_key};
use prost_reflect::{DynamicMessage, Value};
use serde::Serialize;
use toml::de::DeValue;
use usher_client::Reason;

use super::{
    file::{Entry, Given, Problems, Setting},
    kind::Kind,
    message::{get, put, text},
    remote::{Remote, has_code, has_reason},
    request::REFUSALS,
    value::Source,
};

const NOT_COUNTED: &str = "its people cannot be counted before the earlier steps are done";

/// The keys of roles by the key of their application. An empty list means its default role.
pub(super) type Applications = BTreeMap<String, Vec<String>>;

/// The numbers of people who gain and who lose a role.
#[derive(Serialize)]
pub(super) struct Impact {
    pub gaining: i32,
    pub losing: i32,
}

impl Source<'_> {
    /// Reads `APPLICATION.roles = [...]` or `APPLICATION = {}` for each application.
    pub fn applications(&self, value: &DeValue<'_>) -> Result<Applications, String> {
        const EXPECTED: &str = r#"expected applications.KEY.roles = ["ROLE"], and no other field"#;
        let mut all = Applications::new();
        for (key, application) in value.as_table().ok_or(EXPECTED)?.iter() {
            let mut roles = Vec::new();
            for (name, value) in application.get_ref().as_table().ok_or(EXPECTED)?.iter() {
                let name: &str = name.get_ref();
                if name != "roles" {
                    return Err(EXPECTED.to_owned());
                }
                roles = self.list(value.get_ref(), false, |it| self.text(it))?;
            }
            let key: &str = key.get_ref();
            all.insert(key.to_owned(), roles);
        }
        Ok(all)
    }
}

/// Writes out the default roles that the file names. Otherwise a mapping would follow a new one only in the next run.
pub(super) fn add_default_roles(entries: &mut [Entry]) {
    let applications = entries.iter().filter(|it| it.kind == Kind::Application);
    let defaults: BTreeMap<_, _> = applications
        .filter_map(|it| Some((it.key().to_owned(), parse_key(it.text("default_role")?).ok()?)))
        .collect();
    for setting in entries.iter_mut().flat_map(|it| &mut it.settings) {
        let Given::Applications(all) = &mut setting.given else { continue };
        for (key, roles) in all.iter_mut().filter(|(_, roles)| roles.is_empty()) {
            roles.extend(defaults.get(key).cloned());
        }
    }
}

/// Returns the note for a stored mapping that a move has disabled.
pub(super) fn disabled_note(entry: &Entry, current: &DynamicMessage) -> Option<&'static str> {
    let is_disabled = entry.kind == Kind::GroupMapping
        && current.transcode_to::<GroupMapping>().is_ok_and(|it| it.disabled);
    is_disabled
        .then_some("a move has disabled it; it stays so until the platform owner confirms it")
}

/// Returns true if the refusal of a mapping may only mean that it needs an earlier step, such as a new role.
pub(super) fn may_pass_later(entry: &Entry, error: &anyhow::Error, is_settled: bool) -> bool {
    // The organisation service learns of a new directory by an event.
    entry.kind == Kind::GroupMapping
        && (has_reason(error, &[Reason::Organisation(ErrorReason::DirectoryNotFound)])
            || !is_settled && has_code(error, &REFUSALS))
}

impl Remote {
    /// Returns the value of `GroupMapping.applications`. `None` if one does not exist yet, and gets no placeholder.
    pub fn mapped_applications(&self, all: &Applications, has_placeholders: bool) -> Option<Value> {
        let mut by_id = BTreeMap::new();
        for (number, (key, roles)) in (1..).zip(all) {
            let placeholder = has_placeholders.then(|| Uuid::from_u128(number).to_string());
            by_id.insert(self.id(Kind::Application, key).or(placeholder)?, roles.clone());
        }
        let mapped = by_id.into_iter().map(|(application_id, mut roles)| {
            roles.sort();
            Value::Message(reflect(&MappedApplication { application_id, roles }))
        });
        Some(Value::List(mapped.collect()))
    }

    /// Returns the applications of a stored mapping, as a file writes them.
    pub fn applications_of(&self, mapping: &DynamicMessage) -> Applications {
        let all = mapping.transcode_to::<GroupMapping>().unwrap_or_default().applications;
        let key = |id: &str| self.key_of(id).unwrap_or(id).to_owned();
        all.into_iter().map(|it| (key(&it.application_id), it.roles)).collect()
    }

    /// Tries to create a mapping, or to update these settings of it. Returns the impact, or why it is not known.
    pub async fn preview(
        &mut self,
        entry: &Entry,
        update: Option<(&DynamicMessage, &[&Setting])>,
        is_settled: bool,
        problems: &mut Problems,
    ) -> anyhow::Result<(Option<Impact>, Option<&'static str>)> {
        if entry.kind != Kind::GroupMapping {
            return Ok((None, None));
        }
        let mut request = match update {
            Some((current, changed)) => self.update_request(entry, Some(current), changed),
            None => self.create_request(entry),
        };
        put(&mut request, "validate_only", Value::Bool(true));
        let error = match self.call(&request).await {
            Ok(response) => {
                let impact = get(&response, "impact").and_then(|(_, it)| it);
                let impact = impact.and_then(|it| it.as_message()?.transcode_to().ok());
                let MappingImpact { gaining, losing } = impact.unwrap_or_default();
                return Ok((Some(Impact { gaining, losing }), None));
            }
            Err(error) => error,
        };
        if update.is_none()
            && has_reason(&error, &[Reason::Organisation(ErrorReason::GroupMappingExists)])
            && let Some(id) = self.same_mapping(entry).await?
        {
            let text = format!("the group has this mapping; to adopt it, set id = \"{id}\"");
            problems.at(entry, "", text);
        } else if !may_pass_later(entry, &error, is_settled) {
            return Err(error);
        }
        Ok((None, Some(NOT_COUNTED)))
    }

    /// Returns the identifier of the mapping that has the group and the organisation of an entry, and no key.
    async fn same_mapping(&mut self, entry: &Entry) -> anyhow::Result<Option<String>> {
        let id = |kind, path| entry.text(path).and_then(|key| self.id(kind, key));
        let directory_id = id(Kind::Directory, "directory_id").unwrap_or_default();
        let organisation = id(Kind::Organisation, "organisation_id").unwrap_or_default();
        let group = entry.text("group_name").unwrap_or_default().trim().to_lowercase();
        let request = ListGroupMappingsRequest { directory_id, ..Default::default() };
        let all = self.list(request).await?;
        let same = all.iter().find(|it| {
            let names = ["group_name", "group_display_name"].map(|path| text(it, path));
            text(it, "organisation_id") == organisation
                && names.iter().any(|name| name.to_lowercase() == group)
        });
        Ok(same.map(|it| text(it, "id")).filter(|id| self.key_of(id).is_none()))
    }
}
