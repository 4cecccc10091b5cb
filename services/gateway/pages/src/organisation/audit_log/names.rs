use std::collections::HashMap;

use api::organisation::v1::{ActorKind, AuditRecord};
use gateway_web::translate;
use kernel::{AuditDetail, DetailKind};

use super::part::{Part, fill, plain};
use crate::rights::{application_role_name, role_name};

/// The names in some records.
#[derive(Default)]
pub(super) struct Names {
    /// The names by identifier, and of roles by `ID/KEY`. What has no name is deleted, or the reader may not see it.
    pub names: HashMap<String, String>,
    /// For people: an organisation with their membership.
    pub members: HashMap<String, String>,
}

impl Names {
    /// Returns who acted. A service account or an application can act for a person.
    pub fn actor(&self, record: &AuditRecord) -> Part {
        let unnamed = match record.actor_kind() {
            ActorKind::Usher => return plain("Usher".to_owned()),
            _ if record.actor_id == kernel::PROVISIONING_ID.to_string() => "history-provisioning",
            ActorKind::ServiceAccount => "history-service-account",
            ActorKind::Person | ActorKind::Unspecified => "history-somebody",
        };
        let actor = self.named(&record.actor_id).unwrap_or_else(|| plain(translate(unnamed)));
        let application = self.names.get(detail(record, DetailKind::ByApplication));
        let acting = match (application, self.names.get(&record.on_behalf_of_id)) {
            (Some(application), _) => Some((plain(application.clone()), actor.clone())),
            (None, person) => person.map(|person| (actor.clone(), plain(person.clone()))),
        };
        match acting {
            Some((account, person)) => {
                let values = [("account", account), ("person", person)];
                let parts = fill("history-on-behalf", 1, &values).into_iter();
                plain(parts.map(|part| part.text).collect())
            }
            None => actor,
        }
    }

    /// Returns the person whom the action was about: a member, an invitee or a requester.
    pub fn person(&self, record: &AuditRecord) -> Part {
        let id = &record.target_id;
        let named = match record.target_kind.as_str() {
            "invitation" => self.names.get(id).map(|name| Part {
                text: name.clone(),
                link: Some(format!("/organisations/{}/invitations/{id}", record.organisation_id)),
            }),
            "access_request" => self.names.get(id).map(|name| Part {
                text: name.clone(),
                link: Some(format!("/access-requests/{id}")),
            }),
            _ => self.named(id),
        };
        named.unwrap_or_else(|| plain(translate("history-whom")))
    }

    fn named(&self, person: &str) -> Option<Part> {
        let text = self.names.get(person)?.clone();
        let at = self.members.get(person);
        Some(Part { text, link: at.map(|at| format!("/organisations/{at}/members/{person}")) })
    }

    /// Returns the organisation of a record, unless it is the one whose audit log this is.
    pub fn place(&self, here: &str, record: &AuditRecord) -> Option<Part> {
        let id = &record.organisation_id;
        let text = self.names.get(id).filter(|_| id != here)?.clone();
        Some(Part { text, link: Some(format!("/organisations/{id}")) })
    }

    /// Returns the name of the thing that the action was about: an application, a role or an organisation.
    pub fn thing(&self, record: &AuditRecord) -> Part {
        let id = application(record).unwrap_or(&record.target_id);
        let Some(name) = self.names.get(id) else {
            if let Some(role) = deleted_role(record).filter(|_| record.target_kind == "role") {
                return role;
            }
            let key = detail(record, DetailKind::Key);
            return plain(if key.is_empty() {
                translate("history-deleted")
            } else {
                role_name(key)
            });
        };
        let link = (record.target_kind == "organisation").then(|| format!("/organisations/{id}"));
        let is_role = record.target_kind == "role";
        Part { text: if is_role { role_name(name) } else { name.clone() }, link }
    }

    /// Returns the names of roles of the record's application, or else of its organisation.
    pub fn role_list(&self, record: &AuditRecord, keys: &[&str]) -> Part {
        let name = |key: &&str| self.role(record, application(record), key);
        plain(Vec::from_iter(keys.iter().map(name)).join(", "))
    }

    /// Returns the names of roles as [`Self::role_list`] does, and then those in details such as `access=ID:a b`.
    pub fn roles_and_access(&self, record: &AuditRecord, keys: &[&str], kind: DetailKind) -> Part {
        let mut names =
            Vec::from_iter((!keys.is_empty()).then(|| self.role_list(record, keys).text));
        for (id, keys) in kind.access(&record.details) {
            let application = self.names.get(id).cloned();
            let application = application.unwrap_or_else(|| translate("history-deleted"));
            for key in keys.split_whitespace() {
                let role = self.role(record, Some(id), key);
                names.push(format!("{role} ({})", kernel::isolate(&application)));
            }
        }
        plain(names.join(", "))
    }

    fn role(&self, record: &AuditRecord, application: Option<&str>, key: &str) -> String {
        let place = application.unwrap_or(&record.organisation_id);
        let name = self.names.get(&format!("{place}/{key}")).map_or(key, String::as_str);
        let name =
            if application.is_some() { application_role_name(name) } else { role_name(name) };
        kernel::isolate(&name).into_owned()
    }
}

/// Returns the name that a deleted role had. `None` in other records, and in those of earlier releases.
pub(super) fn deleted_role(record: &AuditRecord) -> Option<Part> {
    let name = DetailKind::RoleName.find(&record.details)?;
    let is_of_application =
        application(record).or(DetailKind::Access.find(&record.details)).is_some();
    let name = if is_of_application { application_role_name(name) } else { role_name(name) };
    Some(plain(kernel::isolate(&name).into_owned()))
}

/// Returns the identifier of the application whose roles a record is about. A join link's are the organisation's.
pub(super) fn application(record: &AuditRecord) -> Option<&str> {
    AuditDetail::find_application(&record.details).filter(|_| record.target_kind != "join_link")
}

/// Returns the value of a detail such as `roles=admin user`; empty if the record does not have it.
pub(super) fn detail(record: &AuditRecord, kind: DetailKind) -> &str {
    kind.find(&record.details).unwrap_or_default()
}

/// Returns the role keys in a detail.
pub(super) fn keys(record: &AuditRecord, kind: DetailKind) -> Vec<&str> {
    detail(record, kind).split_whitespace().collect()
}
