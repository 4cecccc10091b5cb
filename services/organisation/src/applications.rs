//! Applications, and the access that users have to them.

pub(crate) mod application_access;
mod chosen;
mod client_secret;
pub(crate) mod create;
pub(crate) mod effective_access;
pub(crate) mod find_access_holders;
pub(crate) mod find_lost_access;
pub(crate) mod get;
pub(crate) mod get_client;
pub(crate) mod get_person_access;
pub(crate) mod list;
pub(crate) mod remove;
pub(crate) mod rotate_client_secret;
pub(crate) mod rotate_secrets;
mod settings;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod update;

use api::organisation::v1::ApplicationRegistration::{Everybody, Nobody};
use db::migration::{Feature, is_blocked};
use kernel::{Fields, Malformed, Time, Uuid};
use sea_orm::{ActiveValue::Set, DbErr, EntityTrait as _};
use service::HttpClient;
use url::{Position, Url};

use crate::{
    Organisations,
    domain::{client_scope, permission::Permission},
    entity::{
        application,
        organisation::{self, PLATFORM},
        removed_application,
    },
    error::Error,
    foundation::{call::Call, change::Change},
};

/// The scope that only the identity service has.
const SCOPE: &str = "clients.read";

/// The rule for `api_application_id`. Otherwise an application could get tokens for the API of strangers.
const OWN_API: Malformed = Malformed("an application of the same organisation");

/// Checks that the caller may add the scope `api` to an application, if a change does that.
///
/// The application then acts for everybody who signs in to it. So this needs `applications.manage` at the
/// platform, and not only at the application's organisation. `before` and `after` have one scope on each
/// line.
async fn require_api(
    service: &Organisations,
    call: &Call,
    change: &Change<'_>,
    before: &str,
    after: &str,
) -> Result<(), Error> {
    let has_api = |scopes: &str| scopes.lines().any(|scope| scope == client_scope::API);
    if !has_api(after) || has_api(before) {
        return Ok(());
    }
    let rights = service.rights(call, change, PLATFORM).await?;
    if rights.allow(Permission::ApplicationsManage) { Ok(()) } else { Err(Error::ApiReserved) }
}

/// Checks that the caller may change the `subject_source` of an application, if `row` does that.
///
/// A source reveals the identifiers that people had in another system. So this needs `applications.manage` at the
/// platform.
async fn require_subject_source(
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
async fn settle_registration(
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

/// Returns true if the API that `row` names, if any, is an application of this organisation.
///
/// The API cannot be removed before the transaction ends.
async fn lock_api(
    change: &Change<'_>,
    row: &application::ActiveModel,
    organisation: Uuid,
) -> Result<bool, DbErr> {
    let Some(&Some(id)) = row.api_application_id.try_as_ref() else { return Ok(true) };
    let found = application::Entity::find_by_id(id).one(change.connection()).await?;
    Ok(found.is_some_and(|api| api.organisation_id == organisation)
        && application::lock_against_removal(change, id).await?)
}

/// Refuses to enable `organisations_claim` while Usher 0.3.0 runs, which would leave the claim out of some tokens.
async fn require_claim_support(
    connection: &db::Connection,
    was_enabled: bool,
    row: &application::ActiveModel,
) -> Result<(), Error> {
    let enables = !was_enabled && row.has_organisations_claim.try_as_ref() == Some(&true);
    if enables && is_blocked(connection, Feature::OrganisationsClaim).await? {
        return Err(Error::UpgradeInProgress);
    }
    Ok(())
}

/// Refuses an application of the platform while 0.3.0 runs, which would show its webhooks to every tenant.
async fn require_upgrade(connection: &db::Connection, owner: Uuid) -> Result<(), Error> {
    if owner == PLATFORM && is_blocked(connection, Feature::PlatformApplications).await? {
        return Err(Error::UpgradeInProgress);
    }
    Ok(())
}

/// Creates a client secret. Only its hash is stored.
fn new_client_secret() -> Result<String, Error> {
    let secret = kernel::random_secret();
    secret.ok_or_else(|| Error::Internal("the machine has no random bytes".to_owned()))
}

/// Refuses a server that Usher may not call. Those that `stored` already has can stay.
fn require_callable(
    webhooks: &HttpClient,
    row: &application::ActiveModel,
    stored: Option<&application::Model>,
) -> Result<(), Error> {
    let hosts = row.callback_hosts.try_as_ref().into_iter().flat_map(|hosts| hosts.lines());
    let hosts = hosts.filter(|host| stored.is_none_or(|it| !it.takes_callbacks_at(host)));
    let is_new = |url: &&String| stored.is_none_or(|it| it.backchannel_logout_url != **url);
    let backchannel_url = row.backchannel_logout_url.try_as_ref().filter(is_new).cloned();
    let urls = hosts.map(|host| format!("https://{host}")).chain(backchannel_url);
    for url in urls.filter_map(|url| Url::parse(&url).ok()) {
        webhooks.check(&url).map_err(|why| {
            let host = url[Position::BeforeHost..Position::AfterPort].to_owned();
            Error::AddressForbidden { host, why }
        })?;
    }
    Ok(())
}

/// Returns true if an application is removed, but its last access webhook is still on its way.
///
/// Its back end must be able to learn that nobody has access. It is false for callers without `members.read` at the
/// application's organisation or, if that is deleted, at the platform.
pub(crate) async fn is_removed(
    connection: &db::Connection,
    call: &Call,
    id: Uuid,
    now: Time,
) -> Result<bool, DbErr> {
    let Some(removed) = removed_application::Entity::find_by_id(id).one(connection).await? else {
        return Ok(false);
    };
    let owner = organisation::Entity::find_by_id(removed.organisation_id).one(connection).await?;
    let rights = call.rights(connection, owner.map_or(PLATFORM, |it| it.id), now).await?;
    Ok(rights.allow_from(0, Permission::MembersRead))
}
