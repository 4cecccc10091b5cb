pub(crate) mod access;
pub(super) mod platform_callback;
pub(super) mod privilege;
mod role_meaning;

use api::organisation::v1 as proto;
use kernel::{
    Attributes, DisplayName, Fields, Locale, Malformed, Time, Uuid, parse_id, parse_phone,
};
use sea_orm::DbErr;

use crate::{
    domain::{
        note::Note,
        role::{RoleKey, Roles},
        source_id::parse_source_id,
        validity::Validity,
    },
    entity::{application, invitation, last_name, role},
    error::Error,
    foundation::grants::ResolvedOffer,
    members::memberships::validity_fields::{AFTER_BEGINNING, read_moment},
    outbound::webhooks::url_syntax::CallbackUrl,
};

/// The contents of an invitation: the fields that `CreateInvitation` sets and `UpdateInvitation` changes.
#[derive(Clone, Debug, Default)]
pub(crate) struct Offer {
    /// The keys of the roles offered. [`role_meaning`] says whose roles they are.
    pub roles: Vec<RoleKey>,
    pub first_name: String,
    pub last_name: String,
    /// See [`invitation::Model::may_have_split_name`].
    pub may_have_split_name: bool,
    /// The display name that an update sets. An empty one becomes the first and last name.
    pub display_name: Option<String>,
    pub institution: String,
    /// The attributes of a new membership, besides the institution.
    pub attributes: Attributes,
    pub phone: String,
    pub application: Option<Uuid>,
    /// The roles offered in the application. If empty, `default_role` is offered.
    pub application_roles: Vec<RoleKey>,
    /// The key of the application's default role if the offer was made earlier, or empty if it has none.
    /// With `None`, the offer gets the role that the application assigns now.
    pub default_role: Option<String>,
    /// False if `application_roles` are those of the stored invitation.
    pub has_requested_application_roles: bool,
    pub locale: String,
    pub personal_message: String,
    /// The time of the membership that is offered.
    pub validity: Validity,
    pub source_id: String,
    pub callback: Option<CallbackUrl>,
    /// See [`platform_callback`].
    pub platform_callback_hash: Option<Vec<u8>>,
}

impl Offer {
    /// Returns the offer of an existing invitation.
    pub(crate) fn of(row: &invitation::Model) -> Self {
        Self {
            roles: RoleKey::parse_stored(&row.roles),
            application_roles: RoleKey::parse_stored(&row.application_roles),
            default_role: Some(row.default_role().to_owned()),
            has_requested_application_roles: false,
            first_name: row.first_name.clone(),
            last_name: row.last_name.clone(),
            may_have_split_name: row.may_have_split_name,
            display_name: None,
            institution: row.institution.clone(),
            attributes: row.attributes(),
            phone: row.phone.clone(),
            application: row.application_id,
            locale: row.locale.clone(),
            personal_message: row.personal_message.clone(),
            validity: row.validity(),
            source_id: row.source_id.clone(),
            callback: CallbackUrl::parse(&row.callback_url).ok(),
            platform_callback_hash: row.platform_callback_hash.clone(),
        }
    }

    /// Reads one field from a request. Returns false if an offer has no field of this name.
    ///
    /// Violations are added to `fields`, with `prefix` before the field's name. After a violation the offer
    /// must not be used.
    pub(crate) fn read_field(
        &mut self,
        field: &str,
        from: &proto::Invitation,
        now: Time,
        fields: &mut Fields,
        prefix: &str,
    ) -> bool {
        let at = format!("{prefix}{field}");
        let mut name = |text: &str| {
            let name = fields.read(&at, DisplayName::parse_optional(text)).flatten();
            name.map(String::from).unwrap_or_default()
        };
        match field {
            "first_name" => self.first_name = name(&from.first_name),
            "last_name" => {
                self.may_have_split_name &= self.last_name == from.last_name;
                self.last_name = name(&from.last_name);
            }
            "display_name" => self.display_name = Some(name(&from.display_name)),
            "institution" => self.institution = name(&from.institution),
            "attributes" if from.attributes.contains_key(Attributes::INSTITUTION) => {
                fields.reject(at, Malformed("the institution in its own field"));
            }
            "attributes" => {
                let merged = fields.read(at, self.attributes.merge(&from.attributes));
                self.attributes = merged.unwrap_or_default();
            }
            // A stored number stays, even if it would be refused today.
            "phone" if from.phone == self.phone => {}
            "phone" => {
                let phone = fields.read_optional(at, &from.phone, parse_phone);
                self.phone = phone.flatten().unwrap_or_default();
            }
            "roles" => {
                self.roles = RoleKey::read_all(fields, &at, &from.roles).unwrap_or_default();
            }
            "application_id" => {
                let id = fields.read_optional(at, &from.application_id, parse_id);
                self.application = id.flatten();
            }
            "application_roles" => {
                self.has_requested_application_roles = true;
                self.application_roles =
                    RoleKey::read_all(fields, &at, &from.application_roles).unwrap_or_default();
            }
            "locale" => {
                let locale = fields.read(at, Locale::parse(&from.locale));
                self.locale = locale.map(String::from).unwrap_or_default();
            }
            "personal_message" => {
                let note = fields.read(at, Note::parse(&from.personal_message));
                self.personal_message = note.map(String::from).unwrap_or_default();
            }
            "membership_valid_from" => {
                let moment = read_moment(fields, &at, from.membership_valid_from, now);
                self.validity.valid_from = moment.flatten();
            }
            "membership_expires_at" => {
                let moment = read_moment(fields, &at, from.membership_expires_at, now);
                self.validity.expires_at = moment.flatten();
            }
            "source_id" => {
                let id = fields.read(at, parse_source_id(&from.source_id));
                self.source_id = id.unwrap_or_default();
            }
            "callback_url" => {
                let url = fields.read_optional(at, &from.callback_url, CallbackUrl::parse);
                self.callback = url.flatten();
            }
            _ => return false,
        }
        true
    }

    /// Checks rules between fields: a membership ends after it begins, and a callback URL and roles in
    /// an application need an application. The institution counts towards the limits of the attributes.
    pub(crate) fn check(&self, fields: &mut Fields, prefix: &str) {
        if let Err(error) = invitation::with_institution(&self.attributes, &self.institution) {
            fields.reject(format!("{prefix}attributes"), error);
        }
        if !self.validity.ends_after_beginning() {
            fields.reject(format!("{prefix}membership_expires_at"), AFTER_BEGINNING);
        }
        if !self.application_roles.is_empty() && self.application.is_none() {
            fields.reject(
                format!("{prefix}application_id"),
                Malformed("the application of application_roles"),
            );
        }
        if self.callback.is_some() && self.application.is_none() {
            let expected = Malformed("an application that has registered the callback's host");
            fields.reject(format!("{prefix}application_id"), expected);
        }
    }

    /// Adds a violation for each of these fields that is empty.
    pub(crate) fn require<'a>(
        &self,
        required: impl IntoIterator<Item = &'a str>,
        fields: &mut Fields,
        prefix: &str,
    ) {
        for field in required {
            let (name, is_empty) = match field {
                "first_name" => (field, self.first_name.is_empty()),
                "last_name" => (field, self.last_name.is_empty()),
                // The role column of a list can name a role of the application.
                "role"
                    if self.has_requested_application_roles
                        && !self.application_roles.is_empty() =>
                {
                    continue;
                }
                "role" => ("roles", self.roles.is_empty()),
                _ => (field, self.institution.is_empty()),
            };
            let path = format!("{prefix}{name}");
            if is_empty && !fields.violations().iter().any(|it| it.field.starts_with(&path)) {
                fields.reject(path, Malformed("a value: the organisation requires this field"));
            }
        }
    }

    /// Returns the roles in the application that the offer names itself.
    pub(crate) fn named_access(&self, resolved: &ResolvedOffer) -> Roles {
        if self.application_roles.is_empty() { Roles::default() } else { resolved.access.clone() }
    }

    /// Returns the role in the application that the offer has only by default, if there is one.
    pub(crate) fn default_access(&self, resolved: &ResolvedOffer) -> Roles {
        if self.application_roles.is_empty() { resolved.access.clone() } else { Roles::default() }
    }

    /// Returns the invitation with the fields of this offer. Its roles stay as they are.
    pub(crate) fn apply_to(self, row: invitation::Model) -> invitation::Model {
        // If the display name was derived from first and last name, derive it again.
        // Release 0.2.0 put the first name first in every script.
        let derived = row.display_name == Self::of(&row).full_name()
            || row.display_name == format!("{} {}", row.first_name, row.last_name);
        let display_name = match self.display_name.as_deref() {
            Some("") => self.full_name(),
            Some(name) if name != row.display_name => name.to_owned(),
            _ if derived => self.full_name(),
            _ => row.display_name,
        };
        let search_name = invitation::search_name(&display_name, &row.email);
        invitation::Model {
            last_name_key: last_name::key(&self.last_name, &search_name),
            search_name,
            display_name,
            first_name: self.first_name,
            last_name: self.last_name,
            may_have_split_name: self.may_have_split_name,
            institution: self.institution,
            attributes: self.attributes.to_stored(),
            phone: self.phone,
            application_id: self.application,
            locale: self.locale,
            personal_message: self.personal_message,
            membership_valid_from: self.validity.valid_from,
            membership_expires_at: self.validity.expires_at,
            source_id: self.source_id,
            callback_url: self.callback.map(String::from).unwrap_or_default(),
            platform_callback_hash: self.platform_callback_hash,
            ..row
        }
    }

    /// Returns the first name and the last name, in the order of their script.
    pub(crate) fn full_name(&self) -> String {
        kernel::full_name(&self.first_name, &self.last_name)
    }

    /// Loads the roles and the application that the offer names.
    ///
    /// Adds a violation to `fields` for each unknown role, and for an application that the organisation cannot use.
    pub(crate) async fn resolve(
        &mut self,
        connection: &db::Connection,
        organisation: Uuid,
        fields: &mut Fields,
        prefix: &str,
    ) -> Result<ResolvedOffer, DbErr> {
        let application = match self.application {
            Some(id) => application::find_usable(connection, id, organisation).await?,
            None => None,
        };
        let usable = application.as_ref().map(|it| it.application.id);
        let field = format!("{prefix}roles");
        let roles = self.split_roles(connection, organisation, usable, fields, &field).await?;
        if usable != self.application {
            let expected = Malformed("an application that the organisation can use");
            fields.reject(format!("{prefix}application_id"), expected);
        }
        let mut access = Roles::default();
        if let Some(usable) = &application {
            let field = format!("{prefix}application_roles");
            match self.find_access(connection, &usable.application, &field).await? {
                Ok(found) => access = found,
                Err(unknown) => fields.append(unknown),
            }
        }
        Ok(ResolvedOffer { roles, application, access })
    }

    /// Returns the roles that the invitee gets in the application. Each unknown key is a violation of `field`.
    async fn find_access(
        &self,
        connection: &db::Connection,
        application: &application::Model,
        field: &str,
    ) -> Result<Result<Roles, Fields>, DbErr> {
        let keys = match &self.default_role {
            _ if !self.application_roles.is_empty() => self.application_roles.clone(),
            Some(stored) => RoleKey::parse_stored(stored),
            None if application.assign_on_invite => {
                return role::by_id(connection, [application.default_role_id]).await.map(Ok);
            }
            None => Vec::new(),
        };
        role::find(connection, role::of_application(application.id), field, &keys).await
    }

    /// Checks the URLs of the application: people must be able to sign in to it, and the callback's host must be
    /// registered.
    pub(crate) fn require_registered_urls(&self, resolved: &ResolvedOffer) -> Result<(), Error> {
        let Some(usable) = &resolved.application else { return Ok(()) };
        if !usable.takes_invitees() {
            return Err(Error::ApplicationWithoutRedirect);
        }
        let Some(callback) = &self.callback else { return Ok(()) };
        let registered = usable.application.takes_callbacks_at(&callback.host());
        if registered { Ok(()) } else { Err(Error::CallbackNotRegistered) }
    }
}
