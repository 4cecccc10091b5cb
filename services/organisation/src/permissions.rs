//! Permissions: checks what a subject may do at an organisation.
//!
//! Nothing is cached. Every answer comes from the tables, so a permission that is taken away is gone at the
//! very next check. A check probes two indexes for the organisation and for each one above it.

pub(crate) mod batch_check;
pub(crate) mod check;
pub(crate) mod explain;
mod held_roles;
pub(crate) mod list_permitted;
pub(crate) mod list_subject;
#[cfg(test)]
mod tests;

use api::organisation::v1::CheckPermissionRequest;
use kernel::{Fields, Uuid, parse_id};

use crate::{
    call::Call,
    domain::{permission::Permission, rights::Rights},
    error::Error,
};

/// The scope with which a service account asks about others.
const SCOPE: &str = "permissions.check";

/// The question whether a subject has a permission at an organisation.
struct Question {
    subject: Uuid,
    organisation: Uuid,
    permission: Permission,
}

impl Question {
    /// Requires that the caller may ask: about themselves, or with the scope `permissions.check`.
    fn require_asker(&self, call: &Call) -> Result<(), Error> {
        let may_ask = self.subject == call.subject || call.has_scope(SCOPE);
        if may_ask { Ok(()) } else { Err(Error::ScopeMissing(SCOPE)) }
    }

    /// Decides the question from the subject's rights. An application learns only what it can use itself.
    fn decide(&self, call: &Call, held: Rights) -> bool {
        call.usable(held, self.organisation).allow(self.permission)
    }
}

/// Reads a question. An empty subject means the caller. `prefix` stands before the names of wrong fields.
fn read_question(
    call: &Call,
    fields: &mut Fields,
    prefix: &str,
    request: &CheckPermissionRequest,
) -> Option<Question> {
    let CheckPermissionRequest { subject_id, organisation_id, permission } = request;
    let subject = fields.read_optional(format!("{prefix}subject_id"), subject_id, parse_id);
    let organisation = fields.read(format!("{prefix}organisation_id"), parse_id(organisation_id));
    let permission = fields.read(format!("{prefix}permission"), Permission::parse(permission));
    Some(Question {
        subject: subject?.unwrap_or(call.subject),
        organisation: organisation?,
        permission: permission?,
    })
}

/// Reads the only question of a request.
fn parse_question(call: &Call, request: &CheckPermissionRequest) -> Result<Question, Error> {
    let mut fields = Fields::default();
    read_question(call, &mut fields, "", request).ok_or(Error::Invalid(fields))
}
