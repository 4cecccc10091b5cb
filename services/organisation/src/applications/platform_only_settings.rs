//! The settings of an application that need `applications.manage` at the platform.

use api::organisation::v1::ApplicationRegistration::{Everybody, Nobody};
use kernel::{Fields, Malformed};
use sea_orm::ActiveValue::Set;

use crate::{
    Organisations,
    domain::{client_scope, permission::Permission},
    entity::{application, organisation::PLATFORM},
    error::Error,
    foundation::{call::Call, change::Change},
};

/// Checks that the caller may add the scope `api` or `api.manage` to an application, if a change does that.
///
/// The application then acts for everybody who signs in to it. So this needs `applications.manage` at the
/// platform, and not only at the application's organisation. `before` and `after` have one scope on each
/// line.
pub(super) async fn require_api(
    service: &Organisations,
    call: &Call,
    change: &Change<'_>,
    before: &str,
    after: &str,
) -> Result<(), Error> {
    let is_added =
        |scope: &str| after.lines().any(|it| it == scope) && before.lines().all(|it| it != scope);
    if !client_scope::FOR_API.into_iter().any(is_added) {
        return Ok(());
    }
    let rights = service.rights(call, change, PLATFORM).await?;
    if !rights.allow(Permission::ApplicationsManage) {
        return Err(Error::ApiReserved);
    }
    Ok(())
}

/// Checks that the caller may change the `subject_source` of an application, if `row` does that.
///
/// A source reveals the identifiers that people had in another system. So this needs `applications.manage` at the
/// platform.
pub(super) async fn require_subject_source(
    service: &Organisations,
    call: &Call,
    change: &Change<'_>,
    before: &str,
    row: &application::ActiveModel,
) -> Result<(), Error> {
    if row.subject_source.try_as_ref().is_none_or(|after| after == before) {
        return Ok(());
    }
    let rights = service.rights(call, change, PLATFORM).await?;
    if rights.allow(Permission::ApplicationsManage) {
        Ok(())
    } else {
        Err(Error::SubjectSourceReserved)
    }
}

/// Checks that the caller may let more people create an account, if a change does that. Ends the registration of an
/// application that stops being open.
///
/// Every open application takes such accounts. So this needs `applications.manage` at the platform. `field` is the
/// name of the setting in the request.
pub(super) async fn settle_registration(
    service: &Organisations,
    call: &Call,
    change: &Change<'_>,
    row: &mut application::ActiveModel,
    stored: Option<&application::Model>,
    field: &str,
) -> Result<(), Error> {
    let was_open = stored.is_some_and(|it| it.is_open);
    let is_open = row.is_open.try_as_ref().copied().unwrap_or(was_open);
    let before = stored.map_or(Nobody, application::Model::registration);
    let is_wider =
        match (row.has_registration.try_as_ref(), row.has_directory_registration.try_as_ref()) {
            (Some(true), _) => before != Everybody,
            (_, Some(true)) => before == Nobody,
            _ => false,
        };
    if !is_wider {
        if !is_open || before == Nobody {
            row.has_registration = Set(false);
            row.has_directory_registration = Set(false);
        }
        let closed = match before {
            Everybody => &row.has_registration,
            _ => &row.has_directory_registration,
        };
        if before != Nobody && closed.try_as_ref() == Some(&false) {
            row.registration_closed_at = Set(Some(change.now));
        }
        return Ok(());
    }
    if !is_open {
        return Err(
            Fields::rejected(field, Malformed("nobody, unless the application is open")).into()
        );
    }
    let rights = service.rights(call, change, PLATFORM).await?;
    if rights.allow(Permission::ApplicationsManage) {
        Ok(())
    } else {
        Err(Error::RegistrationReserved)
    }
}
