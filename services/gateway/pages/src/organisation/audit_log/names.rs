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
        let place = application(record).unwrap_or(&record.organisation_id);
        let name = |key: &&str| {
            let name = self.names.get(&format!("{place}/{key}")).map_or(*key, String::as_str);
            if application(record).is_some() {
                application_role_name(name)
            } else {
                role_name(name)
            }
        };
        let names = keys.iter().map(name).map(|it| kernel::isolate(&it).into_owned());
        plain(names.collect::<Vec<_>>().join(", "))
    }
}

/// Returns the identifier of the application that a record's details name.
pub(super) fn application(record: &AuditRecord) -> Option<&str> {
    AuditDetail::find_application(&record.details)
}

/// Returns the value of a detail such as `roles=admin user`; empty if the record does not have it.
pub(super) fn detail(record: &AuditRecord, kind: DetailKind) -> &str {
    kind.find(&record.details).unwrap_or_default()
}
