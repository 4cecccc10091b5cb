//! Finds the entries that cannot be applied, because somebody has deleted, archived, moved or taken something.
//!
//! In a suspended root, the plan skips only what is missing. A change is tried, because only the service knows
//! whether it gives a new right: a demotion works there.

use std::collections::BTreeMap;

use api::organisation::v1::{ErrorReason, Organisation, UpdateOrganisationRequest};
use prost_types::FieldMask;
use tonic::Status;
use tonic_types::StatusExt as _;
use usher_client::Reason;

use super::{
    file::{Entry, File, Given},
    kind::Kind,
    message::text,
    remote::{Remote, has_reason},
};
use crate::client::plain;

/// The reason why an entry whose key has outlived its resource cannot be applied.
pub(super) const DELETED: &str = "it was deleted with its root; remove it from the file";

pub(super) const SUSPENDED: &str = "its root is suspended; resume that";

const DEFAULT_APPLICATION: &str = "invitation_policy.default_application_id";

impl Remote {
    /// Returns the reasons for skipping entries, by their names.
    pub async fn skipped(&mut self, file: &File) -> anyhow::Result<BTreeMap<String, String>> {
        let mut skipped = BTreeMap::new();
        for entry in &file.entries {
            match self.own_reason(entry).await? {
                Some(SUSPENDED) => {
                    let missing = self.missing_in(file, entry).await?;
                    skipped.extend(missing.into_iter().map(|name| (name, SUSPENDED.to_owned())));
                }
                Some(reason) => drop(skipped.insert(entry.name.clone(), reason.to_owned())),
                None => {}
            }
        }
        self.skip_dependants(file, &mut skipped);
        // Other entries can still depend on an existing resource that only lacks a role, an application or its
        // external ID.
        let mut usable = BTreeMap::new();
        for entry in &file.entries {
            let exists = self.id(entry.kind, entry.key()).is_some();
            if skipped.contains_key(&entry.name) || exists && entry.kind.update().is_none() {
                continue;
            }
            let unknown = self.unknown_roles(file, entry).await?;
            let default =
                entry.text(DEFAULT_APPLICATION).and_then(|key| file.find(Kind::Application, key));
            let skipped_default =
                default.filter(|application| skipped.contains_key(&application.name));
            let list = if exists { &mut usable } else { &mut skipped };
            if let Some(roles) = unknown.iter().find(|it| it.may_be_deleted) {
                list.insert(entry.name.clone(), plain(&roles.description));
            } else if let Some(application) = skipped_default {
                let reason = format!("it needs {}, which is skipped", application.name);
                list.insert(entry.name.clone(), reason);
            } else if self.is_external_id_taken(file, entry).await? {
                let reason = "another organisation of its root has its external_id";
                list.insert(entry.name.clone(), reason.to_owned());
            }
        }
        self.skip_dependants(file, &mut skipped);
        skipped.extend(usable);
        Ok(skipped)
    }

    /// Returns the names of the entries in a suspended organisation that do not exist, and cannot be created there.
    async fn missing_in(
        &mut self,
        file: &File,
        organisation: &Entry,
    ) -> anyhow::Result<Vec<String>> {
        let mut inside = BTreeMap::from([(organisation.name.clone(), String::new())]);
        self.skip_dependants(file, &mut inside);
        inside.remove(&organisation.name);
        let mut missing = Vec::new();
        for entry in file.entries.iter().filter(|entry| inside.contains_key(&entry.name)) {
            let is_missing = match entry.kind {
                Kind::Booking | Kind::GroupMapping => false,
                Kind::Role
                | Kind::ApplicationRole
                | Kind::Membership
                | Kind::Access
                | Kind::PersonAccess => self.read(entry).await?.is_none(),
                _ => self.id(entry.kind, entry.key()).is_none(),
            };
            if is_missing {
                missing.push(entry.name.clone());
            }
        }
        Ok(missing)
    }

    /// Dry-runs an update of the organisation or its nearest existing ancestor: provisioning cannot list organisations.
    async fn is_external_id_taken(&mut self, file: &File, entry: &Entry) -> anyhow::Result<bool> {
        let wanted = entry.text("external_id").filter(|_| entry.kind == Kind::Organisation);
        let Some(wanted) = wanted else { return Ok(false) };
        let nearest = file.chain(entry.key()).into_iter().find_map(|it| {
            let id = self.id(it.kind, it.key()).or(it.given_id().map(|id| id.to_string()))?;
            Some((it, id))
        });
        let Some((nearest, id)) = nearest else { return Ok(false) };
        let Some(found) = self.get(entry.kind, id.clone()).await? else { return Ok(false) };
        if text(&found, "external_id") == wanted {
            return Ok(nearest.name != entry.name);
        }
        let request = UpdateOrganisationRequest {
            organisation: Some(Organisation {
                id,
                external_id: wanted.to_owned(),
                ..Default::default()
            }),
            update_mask: Some(FieldMask { paths: vec!["external_id".to_owned()] }),
            validate_only: true,
            ..Default::default()
        };
        // The entry's own step reports any other error.
        let taken = [Reason::Organisation(ErrorReason::ExternalIdExists)];
        Ok(self.send(request).await.is_err_and(|error| has_reason(&error, &taken)))
    }

    fn skip_dependants(&self, file: &File, skipped: &mut BTreeMap<String, String>) {
        // An application can name a later one as its API, so one pass is not enough.
        let mut count = 0;
        while count < skipped.len() {
            count = skipped.len();
            for entry in &file.entries {
                let needed =
                    self.needed_by(file, entry).into_iter().find(|it| skipped.contains_key(*it));
                if let Some(needed) = needed {
                    let reason = format!("it needs {needed}, which is skipped");
                    skipped.entry(entry.name.clone()).or_insert(reason);
                }
            }
        }
    }

    /// Returns true if the entry is an organisation or an application, and its key is in use or left by a deleted root.
    pub fn has_lasting_key(&self, entry: &Entry) -> bool {
        matches!(entry.kind, Kind::Organisation | Kind::Application)
            && self.id(entry.kind, entry.key()).is_some()
    }

    async fn own_reason(&mut self, entry: &Entry) -> anyhow::Result<Option<&'static str>> {
        let bound = self.id(entry.kind, entry.key());
        if self.has_lasting_key(entry) && self.read(entry).await?.is_none() {
            // From here on it counts as missing, so that no step names its identifier.
            self.ids.retain(|_, id| Some(&*id) != bound.as_ref());
            return Ok(Some(DELETED));
        }
        let given = entry.given_id();
        let given = given.filter(|id| !kernel::is_reserved_id(*id)).map(|id| id.to_string());
        let given = given.filter(|id| self.key_of(id).is_none());
        if entry.kind == Kind::Organisation {
            let Some(id) = bound.or(given) else { return Ok(None) };
            let Some(found) = self.get(entry.kind, id).await? else { return Ok(None) };
            if found.has_field_by_name("archived") {
                return Ok(Some("it is archived; restore it, or remove it from the file"));
            }
            let parent = entry.text("parent_id").and_then(|key| self.id(entry.kind, key));
            if parent.is_some_and(|it| it != text(&found, "parent_id")) {
                return Ok(Some("it has another parent; move it, or change the file"));
            }
            return Ok(found.has_field_by_name("suspended").then_some(SUSPENDED));
        }
        // A key is deleted with its resource. Without a fixed identifier, the run creates the resource again.
        let (None, Some(id)) = (bound, given) else { return Ok(None) };
        if self.get(entry.kind, id).await?.is_some() {
            return Ok(None);
        }
        if entry.kind != Kind::Application {
            return Ok(Some(
                "nothing has its id; if it was deleted, remove the id to create it again",
            ));
        }
        for (request, _) in self.spoilt_requests(entry) {
            let Err(error) = self.call(&request).await else { continue };
            let refusal = error.downcast_ref::<Status>().and_then(Status::get_details_bad_request);
            if refusal.ok_or(error)?.field_violations.iter().any(|it| it.field == "client_id") {
                return Ok(Some("its client_id is used up; if it was removed, choose a new one"));
            }
        }
        Ok(None)
    }

    /// Returns the names of the entries without which this one cannot be applied.
    fn needed_by<'a>(&self, file: &'a File, entry: &'a Entry) -> Vec<&'a str> {
        let mut needed = Vec::new();
        // All else in an organisation works without its default application.
        for setting in entry.settings.iter().filter(|setting| setting.path != DEFAULT_APPLICATION) {
            let kind = match setting.given {
                Given::Reference { kind, .. } => kind,
                Given::Applications(_) | Given::Apis(_) => Kind::Application,
                _ => continue,
            };
            needed.extend(
                entry.texts(&setting.path).into_iter().filter_map(|key| file.find(kind, key)),
            );
        }
        // These can be changed while their organisation is archived, so a tenant cannot hold up their rotation.
        if matches!(entry.kind, Kind::ServiceAccount | Kind::Directory) {
            needed.retain(|it| self.id(it.kind, it.key()).is_none());
        }
        let membership = entry.name.rsplitn(3, '.').nth(2).filter(|_| entry.kind == Kind::Access);
        needed.into_iter().map(|it| it.name.as_str()).chain(membership).collect()
    }
}
