//! The body fields that creating and changing an invitation share.

use api::organisation::v1::Invitation;

use crate::{api::openapi::Field, http::input::Object};

/// Reads what an inviter can say in an invitation: the fields that [`fields`] describes.
pub(super) fn read(body: &mut Object) -> Invitation {
    Invitation {
        roles: roles(body),
        first_name: body.text("first_name"),
        last_name: body.text("last_name"),
        institution: body.text("institution"),
        application_id: body.text("application_id"),
        locale: body.text("locale"),
        personal_message: body.text("personal_message"),
        membership_valid_from: body.time("membership_valid_from"),
        membership_expires_at: body.time("membership_expires_at"),
        source_id: body.text("source_id"),
        callback_url: body.text("callback_url"),
        ..Default::default()
    }
}

/// Reads the offered roles: `role` as in `sources/002` (several keys separated by spaces), or the list
/// `roles`.
fn roles(body: &mut Object) -> Vec<String> {
    if body.present(&["role", "roles"]).len() == 2 {
        body.fields.reject("role", "expected either role or roles, not both");
    }
    let roles = body.texts("roles");
    let role = body.text("role");
    if roles.is_empty() { role.split_whitespace().map(str::to_owned).collect() } else { roles }
}

/// Describes the fields for the OpenAPI document.
pub(super) fn fields() -> [Field; 12] {
    [
        Field::text("role", "The role's key; the organisation's default role if left out."),
        Field::texts("roles", "The keys of several roles, instead of `role`."),
        Field::text("first_name", "The person's first name."),
        Field::text("last_name", "The person's last name."),
        Field::text("institution", "The person's workplace or school."),
        Field::id("application_id", "The application for which the person is invited.").nullable(),
        Field::text("locale", "The language of the mail (BCP 47); `en` if left out."),
        Field::text("personal_message", "At most 1000 characters of plain text."),
        Field::time("membership_valid_from", "When the membership begins.").nullable(),
        Field::time("membership_expires_at", "When the membership ends.").nullable(),
        Field::text("source_id", "Your own identifier for the invitation, at most 200 characters.")
            .nullable(),
        Field::text("callback_url", "An https URL at one of the application's `callback_hosts`.")
            .nullable(),
    ]
}
