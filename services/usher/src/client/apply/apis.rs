//! The APIs that an application lists.

use std::collections::BTreeMap;

use api::{
    descriptors::reflect,
    organisation::v1::{Application, ListedApi},
};
use prost_reflect::{DynamicMessage, Value};
use serde::Serialize;
use toml::de::DeValue;

use super::{kind::Kind, remote::Remote, value::Source};

/// The entries of a list, by the key of their API.
pub(super) type Apis = BTreeMap<String, ApiOptions>;

/// The fields of one entry.
#[derive(Serialize)]
pub(super) struct ApiOptions {
    client_permissions: bool,
}

impl Source<'_> {
    /// Reads `API = {}` or `API.client_permissions = true` for each API.
    pub fn apis(&self, value: &DeValue<'_>) -> Result<Apis, String> {
        const EXPECTED: &str = "expected apis.KEY = {}, or apis.KEY.client_permissions = true";
        let mut all = Apis::new();
        for (key, options) in value.as_table().ok_or(EXPECTED)?.iter() {
            let mut client_permissions = false;
            for (name, value) in options.get_ref().as_table().ok_or(EXPECTED)?.iter() {
                let name: &str = name.get_ref();
                if name != "client_permissions" {
                    return Err(EXPECTED.to_owned());
                }
                client_permissions = self.flag(value.get_ref())?;
            }
            let key: &str = key.get_ref();
            all.insert(key.to_owned(), ApiOptions { client_permissions });
        }
        Ok(all)
    }
}

impl Remote {
    /// Returns the value of `Application.apis`, in the service's order. `None` if an API does not exist yet.
    pub fn listed_apis(&self, all: &Apis) -> Option<Value> {
        let mut by_id = BTreeMap::new();
        for (key, options) in all {
            by_id.insert(self.id(Kind::Application, key)?, options.client_permissions);
        }
        let entries = by_id.into_iter().map(|(application_id, client_permissions)| {
            Value::Message(reflect(&ListedApi { application_id, client_permissions }))
        });
        Some(Value::List(entries.collect()))
    }

    /// Returns the APIs of a stored application, as a file writes them.
    pub fn apis_of(&self, application: &DynamicMessage) -> Apis {
        let all = application.transcode_to::<Application>().unwrap_or_default().apis;
        let entries = all.into_iter().map(|ListedApi { application_id, client_permissions }| {
            let key = self.key_of(&application_id).unwrap_or(&application_id).to_owned();
            (key, ApiOptions { client_permissions })
        });
        entries.collect()
    }
}
