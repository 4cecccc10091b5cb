//! The question of a permission check, and who may ask it.

use std::collections::HashSet;

use api::organisation::v1::CheckPermissionRequest;
use db::DbErr;
use kernel::{
    Fields, Malformed, Time, Uuid, parse_application_permission, parse_client_id, parse_id,
};

use super::SCOPE;
use crate::{
    domain::{permission::Permission, rights::Rights},
    entity::{application_access::AccessKey, applies_below},
    error::Error,
    foundation::call::{Call, application_limits::Bounds},
};

/// The question whether a subject has a permission at an organisation.
pub(super) struct Question {
    pub subject: Uuid,
    pub organisation: Uuid,
    pub permission: AnyPermission,
}

/// A permission of Usher, or one that an application has defined.
pub(super) enum AnyPermission {
    Usher(Permission),
    Application(Uuid, String),
}

/// The permissions that subjects have in applications.
pub(super) type ApplicationPermissions = HashSet<(AccessKey, String)>;

impl AnyPermission {
    pub(super) fn parse(text: &str) -> Result<Self, Malformed> {
        let Some((application, key)) = text.split_once(':') else {
            let expected = Malformed(
                "a permission of the catalogue, such as invitations.create, or APPLICATION_ID:payslips.read",
            );
            return Permission::parse(text).map(Self::Usher).map_err(|_| expected);
        };
        let application = parse_client_id(application)
            .map_err(|_| Malformed("the ID or the client ID of an application before the colon"))?;
        Ok(Self::Application(application, parse_application_permission(key)?.to_owned()))
    }

    /// Returns the application and the key, unless it is a permission of Usher.
    pub(super) fn of_application(&self) -> Option<(Uuid, &str)> {
        match self {
            Self::Application(application, key) => Some((*application, key)),
            Self::Usher(_) => None,
        }
    }
}

impl Question {
    /// Reads a question. An empty subject means the caller. `prefix` stands before the names of wrong fields.
    pub(super) fn read(
        call: &Call,
        fields: &mut Fields,
        prefix: &str,
        request: &CheckPermissionRequest,
    ) -> Option<Self> {
        let CheckPermissionRequest { subject_id, organisation_id, permission } = request;
        let subject = fields.read_optional(format!("{prefix}subject_id"), subject_id, parse_id);
        let organisation =
            fields.read(format!("{prefix}organisation_id"), parse_id(organisation_id));
        let permission =
            fields.read(format!("{prefix}permission"), AnyPermission::parse(permission));
        Some(Self {
            subject: subject?.unwrap_or(call.subject),
            organisation: organisation?,
            permission: permission?,
        })
    }

    /// Reads the only question of a request.
    pub(super) fn parse(call: &Call, request: &CheckPermissionRequest) -> Result<Self, Error> {
        let mut fields = Fields::default();
        Self::read(call, &mut fields, "", request).ok_or(Error::Invalid(fields))
    }

    /// Returns true if the question is about somebody else, and the caller lacks the scope for that.
    pub(super) fn needs_permission(&self, call: &Call) -> bool {
        self.subject != call.subject && !call.has_scope(SCOPE)
    }

    /// Requires that the caller may ask about others, with these rights at the organisation.
    ///
    /// The refusal is the same if the organisation does not exist.
    pub(super) fn require_permission(
        &self,
        call: &Call,
        bounds: &Bounds,
        held: Rights,
    ) -> Result<(), Error> {
        if bounds.usable(held, self.organisation).allow(Permission::MembersRead) {
            return Ok(());
        }
        call.set_organisation(self.organisation);
        Err(Error::ScopeOrPermissionMissing(SCOPE, Permission::MembersRead))
    }

    /// Decides the question from the subject's rights. An application learns only what it can use itself.
    pub(super) fn decide(
        &self,
        call: &Call,
        bounds: &Bounds,
        held: Rights,
        granted: &ApplicationPermissions,
    ) -> bool {
        match &self.permission {
            AnyPermission::Usher(permission) => {
                bounds.usable(held, self.organisation).pass_check(*permission)
            }
            AnyPermission::Application(application, key) => {
                bounds.contain(self.organisation)
                    && call.application.is_none_or(|own| own == *application)
                    && granted
                        .contains(&((self.subject, self.organisation, *application), key.clone()))
            }
        }
    }
}

/// Returns the permissions in the applications that the questions name, with at most one query.
pub(super) async fn application_permissions(
    connection: &db::Connection,
    questions: &[Question],
    now: Time,
) -> Result<ApplicationPermissions, DbErr> {
    let keys = questions.iter().filter_map(|question| {
        Some((question.subject, question.organisation, question.permission.of_application()?.0))
    });
    let mut granted = HashSet::new();
    for (access, keys) in applies_below::permissions(connection, keys.collect(), now).await? {
        granted.extend(keys.split_whitespace().map(|key| (access, key.to_owned())));
    }
    Ok(granted)
}
