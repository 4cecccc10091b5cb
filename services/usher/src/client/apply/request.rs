//! Builds the requests for an entry, and assigns their errors to the lines of the file.

use prost_reflect::{DynamicMessage, Value};
use secrecy::ExposeSecret as _;
use tonic::{Code, Status};
use tonic_types::StatusExt as _;

use super::{
    file::{Entry, Given, Problems, Setting},
    kind::{Kind, Request},
    message::{descriptor, put, text},
    remote::{Remote, has_code},
};
use crate::client::refusal;

/// Stands for a resource that does not exist yet.
const PLACEHOLDER: &str = "ffffffff-ffff-4fff-bfff-ffffffffffff";

/// The fields that only an update sets. They depend on roles, applications and policies that may come later.
const SET_LATER: [&str; 4] =
    ["invitation_policy.", "sign_in_policy.", "api_application_id", "apis"];

/// The codes with which a service refuses what a file says.
pub(super) const REFUSALS: [Code; 6] = [
    Code::InvalidArgument,
    Code::NotFound,
    Code::AlreadyExists,
    Code::PermissionDenied,
    Code::FailedPrecondition,
    Code::Aborted,
];

impl Remote {
    /// Returns the value for a request. `None` if it refers to something that does not exist yet.
    pub fn resolve(&self, given: &Given) -> Option<Value> {
        self.resolve_or(given, None)
    }

    fn resolve_or(&self, given: &Given, placeholder: Option<&str>) -> Option<Value> {
        Some(match given {
            Given::Value(value) => value.clone(),
            Given::Secret(secret) => Value::String(secret.expose_secret().to_owned()),
            Given::Logo(png) => Value::Bytes(png.clone().into()),
            Given::Applications(all) => self.mapped_applications(all, placeholder.is_some())?,
            Given::Apis(all) => self.listed_apis(all)?,
            Given::Reference { kind, keys, is_list } => {
                let id =
                    |key: &String| self.referred_id(*kind, key).or(placeholder.map(str::to_owned));
                let mut ids = keys.iter().map(|key| id(key).map(Value::String));
                match is_list {
                    true => Value::List(ids.collect::<Option<_>>()?),
                    false => ids.next().unwrap_or(Some(Value::String(String::new())))?,
                }
            }
        })
    }

    /// Returns a request with those settings for which it has a field.
    pub fn fill<'a>(
        &self,
        (name, prefix): Request,
        settings: impl Iterator<Item = &'a Setting>,
    ) -> DynamicMessage {
        let mut request = DynamicMessage::new(descriptor(name));
        for Setting { path, given, .. } in settings.filter(|it| it.path != "id") {
            if let Some(value) = self.resolve_or(given, Some(PLACEHOLDER)) {
                put(&mut request, &format!("{prefix}{path}"), value);
            }
        }
        request
    }

    /// Returns the request that creates the resource of an entry.
    pub fn create_request(&self, entry: &Entry) -> DynamicMessage {
        let is_now = |it: &&Setting| !SET_LATER.iter().any(|path| it.path.starts_with(path));
        let mut request = self.fill(entry.kind.create(), entry.settings.iter().filter(is_now));
        let key = Value::String(entry.key().to_owned());
        if entry.setting("name").is_none() {
            put(&mut request, "name", key.clone());
        }
        put(&mut request, "resource_key", key);
        put(&mut request, "is_service_account", Value::Bool(true));
        request
    }

    /// Returns the request that changes these settings of a resource, unless somebody else has changed it since.
    pub fn update_request(
        &self,
        entry: &Entry,
        current: Option<&DynamicMessage>,
        changed: &[&Setting],
    ) -> DynamicMessage {
        let update = entry.kind.update().unwrap_or(entry.kind.create());
        let place = entry.settings.iter().filter(|it| it.name.is_empty());
        let mut request = self.fill(update, place.chain(changed.iter().copied()));
        for name in ["id", "etag"] {
            let value = current.map(|it| text(it, name)).unwrap_or_default();
            put(&mut request, &format!("{}{name}", update.1), Value::String(value));
        }
        let paths = changed.iter().map(|it| Value::String(it.path.clone()));
        put(&mut request, "update_mask.paths", Value::List(paths.collect()));
        request
    }

    /// Returns requests that let the services check the fields of a new resource, each with the field that it spoils.
    ///
    /// The resource's parent may not exist yet. But every RPC reports all malformed fields before it reads or changes
    /// anything, so a request with one that is malformed on purpose gets the errors of the others.
    pub fn spoilt_requests(&self, entry: &Entry) -> Vec<(DynamicMessage, &'static str)> {
        let spoil = |mut request: DynamicMessage, path: &'static str| {
            put(&mut request, path, Value::String("?".to_owned()));
            (request, path)
        };
        let path = match entry.kind {
            Kind::Booking | Kind::Membership | Kind::Access | Kind::PersonAccess => {
                return Vec::new();
            }
            Kind::Role | Kind::ApplicationRole => "key",
            Kind::Application => "organisation_id",
            Kind::Invitation | Kind::Person => "invitation.organisation_id",
            Kind::Organisation => "parent_id",
            Kind::ServiceAccount | Kind::Directory | Kind::SocialProvider | Kind::GroupMapping => {
                "resource_key"
            }
        };
        let mut creation = self.create_request(entry);
        // With a spoilt parent, a root could have no `platform.` keys. The reader of the file has checked them.
        if entry.kind == Kind::Organisation && entry.text("parent_id").is_none() {
            creation.clear_field_by_name("attributes");
        }
        let mut requests = vec![spoil(creation, path)];
        let is_value = |it: &&Setting| {
            matches!(it.given, Given::Value(_)) && it.path != "id" && !it.is_of_key()
        };
        let values: Vec<_> = entry.settings.iter().filter(is_value).collect();
        if entry.kind == Kind::Organisation && !values.is_empty() {
            requests.push(spoil(self.update_request(entry, None, &values), "organisation.id"));
        }
        requests
    }
}

impl Problems {
    /// Notes the refusal of a request for an entry, except for a spoilt field. Other errors are returned.
    pub fn refused(
        &mut self,
        entry: &Entry,
        error: anyhow::Error,
        spoilt: &str,
    ) -> anyhow::Result<()> {
        let Some(status) = error.downcast_ref::<Status>().filter(|_| has_code(&error, &REFUSALS))
        else {
            return Err(error);
        };
        let Some(request) = status.get_details_bad_request() else {
            self.at(entry, "", refusal::describe(status));
            return Ok(());
        };
        let prefixes = [Some(entry.kind.create()), entry.kind.update()];
        for violation in request.field_violations.iter().filter(|it| it.field != spoilt) {
            let field = violation.field.as_str();
            let prefixes = prefixes.iter().flatten().filter(|(_, prefix)| !prefix.is_empty());
            let path = prefixes.filter_map(|(_, prefix)| field.strip_prefix(prefix)).next();
            let path = path.unwrap_or(field);
            let description = &violation.description;
            match path.split_once('[').and_then(|(path, it)| Some((path, it.split_once(']')?.0))) {
                Some((list, index)) => {
                    let index = index.parse::<usize>().unwrap_or_default();
                    let number = entry.setting(list).and_then(|it| it.item_numbers.get(index));
                    let number = number.copied().unwrap_or(index + 1);
                    let line = entry.setting(list).map_or(entry.line, |it| it.line);
                    self.add(line, &format!("{}.{list}, item {number}", entry.name), description);
                }
                None if entry.setting(path).is_none() => {
                    self.at(entry, path, format!("is missing: {description}"));
                }
                None if entry.kind == Kind::Application
                    && path == "client_id"
                    && entry.given_id().is_some() =>
                {
                    let advice =
                        "choose a new one, or skip a removed application with --keep-going";
                    self.at(entry, path, format!("{description}; {advice}"));
                }
                None => self.at(entry, path, description),
            }
        }
        Ok(())
    }
}
