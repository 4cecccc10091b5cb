//! The settings that are stored with a key: the version of a resource's secrets, and its protection.
//!
//! Increasing the version replaces each secret that differs from the current one. An older file or an adoption rotates
//! nothing. Rotating again without an overlap ends an earlier overlap. A directory has no overlap, since its identity
//! provider decides which secrets are valid.

use api::operations::v1::{ProtectResourceRequest, RotateResourceSecretsRequest};
use prost_reflect::{DynamicMessage, FieldDescriptor, Value};
use serde_json::json;

use super::{
    file::{Entry, Given, Problems, Setting},
    kind::Kind,
    message::{descriptor, text},
    plan::Change,
    remote::Remote,
};

/// The start of the note about a secret that differs from the one in force.
pub(super) const NOT_IN_FORCE: &str = "not in force";
const PROTECTED: &str = "protected";
const VERSION: &str = "secret_version";
const OVERLAP: &str = "secret_overlap";
const ROTATION: &str = "RotateResourceSecretsRequest";

/// The secrets of an entry, compared with those in force.
#[derive(Default)]
struct SecretComparison<'a> {
    stored_version: i32,
    differing: Vec<&'a Setting>,
}

impl Kind {
    /// Only the platform owner can delete service accounts and directories, so they need no protection.
    fn key_settings(self) -> &'static [&'static str] {
        match self {
            Self::Organisation => &[PROTECTED],
            Self::Application => &[PROTECTED, VERSION, OVERLAP],
            Self::ServiceAccount => &[VERSION, OVERLAP],
            Self::Directory | Self::SocialProvider => &[VERSION],
            _ => &[],
        }
    }

    /// Returns the descriptors of the settings that are stored with a key of this kind.
    pub(super) fn key_fields(self) -> impl Iterator<Item = FieldDescriptor> {
        self.key_settings().iter().filter_map(|name| {
            let request = if *name == PROTECTED { "ProtectResourceRequest" } else { ROTATION };
            descriptor(request).get_field_by_name(name)
        })
    }
}

impl Setting {
    /// Returns true if this is no field of the resource itself.
    pub fn is_of_key(&self) -> bool {
        [PROTECTED, VERSION, OVERLAP].contains(&self.path.as_str())
    }
}

impl Entry {
    pub fn value(&self, path: &str) -> Option<&Value> {
        match &self.setting(path)?.given {
            Given::Value(value) => Some(value),
            _ => None,
        }
    }

    fn secret_version(&self) -> i32 {
        self.value(VERSION).and_then(Value::as_i32).unwrap_or_default()
    }

    fn has_secrets(&self) -> bool {
        self.kind.key_settings().contains(&VERSION)
            && self.settings.iter().any(|it| matches!(it.given, Given::Secret(_)))
    }
}

/// Notes a version that has no secret to rotate to.
pub(super) fn check_rotation(entry: &Entry, problems: &mut Problems) {
    if entry.secret_version() != 0 && !entry.has_secrets() {
        problems.at(entry, VERSION, "needs a secret in the same table");
    }
}

/// Returns these settings as the plan of a new resource shows them.
pub(super) fn first_values(entry: &Entry) -> Vec<Change> {
    let protected =
        entry.value(PROTECTED).map(|it| Change::new(PROTECTED, json!(null), json!(it.as_bool())));
    let version =
        entry.value(VERSION).map(|it| Change::new(VERSION, json!(null), json!(it.as_i32())));
    protected.into_iter().chain(version).collect()
}

/// Returns a note if a directory's client secret or certificate is refused or expiring, and the changes leave it so.
pub(super) fn renewal_note(current: &DynamicMessage, changes: &[Change]) -> Option<String> {
    const EXPIRY: &str = "client_secret_expires_on";
    let keeps = |field: &str| changes.iter().all(|it| it.field != field);
    if current.has_field_by_name("is_secret_refused") && keeps("client_secret") {
        return Some("the identity provider refuses client_secret; renew it".to_owned());
    }
    if !current.has_field_by_name("is_secret_expiring") {
        return None;
    }
    if current.has_field_by_name("saml_metadata") {
        let day = text(current, "saml_certificate_expires_on");
        return (keeps("saml_metadata") && keeps("saml_metadata_url"))
            .then(|| format!("renew saml_metadata, whose certificate's expiry date is {day}"));
    }
    keeps(EXPIRY)
        .then(|| format!("renew client_secret, whose expiry date is {}", text(current, EXPIRY)))
}

impl Remote {
    /// Notes a malformed version or overlap of a new resource.
    pub async fn check_first_version(
        &mut self,
        entry: &Entry,
        problems: &mut Problems,
    ) -> anyhow::Result<()> {
        if (entry.value(VERSION).is_some() || entry.value(OVERLAP).is_some())
            && let Err(error) = self.rotate(entry, "?", true).await
        {
            problems.refused(entry, error, "resource_id")?;
        }
        Ok(())
    }

    /// Adds the changes of these settings to those of an existing resource. Returns a note about its secrets.
    pub async fn plan_key_settings(
        &mut self,
        entry: &Entry,
        id: &str,
        changes: &mut Vec<Change>,
    ) -> anyhow::Result<Option<String>> {
        if let Some(protected) = self.changed_protection(entry, id) {
            changes.push(Change::new(PROTECTED, json!(!protected), json!(protected)));
        }
        let SecretComparison { stored_version, differing } = self.rotate(entry, id, true).await?;
        let mut names: Vec<_> = differing.iter().map(|it| it.name.as_str()).collect();
        // A directory's secret is also sent with a changed client ID.
        names.retain(|name| changes.iter().all(|it| it.field != *name));
        if entry.secret_version() <= stored_version {
            let names = names.join(" and ");
            let note = format!(
                "{NOT_IN_FORCE}: the file's {names}; to rotate, raise {VERSION} above {stored_version}"
            );
            return Ok((!names.is_empty()).then_some(note));
        }
        changes.push(Change::new(VERSION, json!(stored_version), json!(entry.secret_version())));
        changes.extend(
            names.iter().map(|it| Change::new(it, json!("(another secret)"), json!("(secret)"))),
        );
        let note = "the file's secrets are in force already, so nothing is rotated";
        Ok(differing.is_empty().then(|| note.to_owned()))
    }

    /// Returns the secrets that an update must send, because their version is raised.
    pub async fn due_foreign_secrets<'a>(
        &mut self,
        entry: &'a Entry,
        id: &str,
    ) -> anyhow::Result<Vec<&'a Setting>> {
        if !entry.kind.has_foreign_secrets() || entry.secret_version() == 0 {
            return Ok(Vec::new());
        }
        let SecretComparison { stored_version, differing } = self.rotate(entry, id, true).await?;
        Ok(if entry.secret_version() > stored_version { differing } else { Vec::new() })
    }

    /// Makes these settings of a resource match its entry.
    pub async fn apply_key_settings(&mut self, entry: &Entry, id: &str) -> anyhow::Result<()> {
        if entry.secret_version() > 0 {
            self.rotate(entry, id, false).await?;
        }
        if let Some(protected) = self.changed_protection(entry, id) {
            let kind = entry.kind.key_kind().unwrap_or_default().to_owned();
            let request = ProtectResourceRequest { kind, resource_id: id.to_owned(), protected };
            self.keys(entry.kind).await?.protect_resource(request).await?;
        }
        Ok(())
    }

    fn changed_protection(&self, entry: &Entry, id: &str) -> Option<bool> {
        entry.value(PROTECTED)?.as_bool().filter(|it| *it != self.protected.contains(id))
    }

    async fn rotate<'a>(
        &mut self,
        entry: &'a Entry,
        id: &str,
        validate_only: bool,
    ) -> anyhow::Result<SecretComparison<'a>> {
        if !entry.has_secrets() {
            return Ok(SecretComparison::default());
        }
        let given: RotateResourceSecretsRequest =
            self.fill((ROTATION, ""), entry.settings.iter()).transcode_to()?;
        let kind = entry.kind.key_kind().unwrap_or_default().to_owned();
        let request = RotateResourceSecretsRequest {
            kind,
            resource_id: id.to_owned(),
            validate_only,
            ..given
        };
        let response =
            self.keys(entry.kind).await?.rotate_resource_secrets(request).await?.into_inner();
        let differing =
            response.differing_secrets.iter().filter_map(|it| entry.setting(it)).collect();
        Ok(SecretComparison { stored_version: response.previous_version, differing })
    }
}
