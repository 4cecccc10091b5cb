//! The rules for the APIs that an application gets tokens for: its list `apis`, and `api_application_id`.

use api::organisation::v1::ListedApi;
use kernel::{Fields, Malformed, Uuid, parse_id};
use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*, sea_query::LockType};

use super::settings::MAX_ENTRIES;
use crate::{
    entity::{
        application::{self, ApiList, Column},
        organisation::PLATFORM,
    },
    error::Error,
    foundation::{change::Change, writers::Update},
};

/// Otherwise an application could get tokens for the API of strangers.
const OWN_API: Malformed = Malformed("an application of the same organisation");

/// Parses a list of APIs. After a violation it must not be used.
pub(super) fn read(fields: &mut Fields, path: &str, entries: &[ListedApi]) -> ApiList {
    let mut list = ApiList::default();
    if entries.len() > MAX_ENTRIES {
        fields.reject(path, Malformed("at most 20"));
        return list;
    }
    for (index, entry) in entries.iter().enumerate() {
        let field = format!("{path}[{index}].application_id");
        if let Some(id) = fields.read(field.as_str(), parse_id(&entry.application_id))
            && list.0.insert(id, entry.client_permissions).is_some()
        {
            fields.reject(field, Malformed("an application that is listed only once"));
        }
    }
    list
}

/// Notes a violation unless the application `id` of `organisation` may get tokens for the APIs that `row` names.
///
/// They cannot be removed before the transaction ends. Call it before locking the application, as a removal does.
pub(super) async fn lock_named(
    change: &Change<'_>,
    fields: &mut Fields,
    prefix: &str,
    row: &application::ActiveModel,
    id: Uuid,
    organisation: Uuid,
) -> Result<(), DbErr> {
    let unlisted =
        if organisation == PLATFORM { unlisted_default(change, row, id).await? } else { None };
    let default = row.api_application_id.try_as_ref().copied().flatten().or(unlisted);
    let default = default.filter(|it| *it != id);
    let mut list = ApiList::parse(row.apis.try_as_ref().map_or("", String::as_str));
    list.0.remove(&id);
    if default.is_none() && list.0.is_empty() {
        return Ok(());
    }
    let found = application::Entity::find()
        .filter(Column::Id.is_in(list.0.keys().copied().chain(default)))
        .filter(Column::OrganisationId.eq(organisation))
        .order_by_asc(Column::Id)
        .lock(LockType::KeyShare)
        .all(change.connection())
        .await?;
    let is_unknown = |api: Uuid| found.iter().all(|it| it.id != api);
    if default.is_some_and(is_unknown) {
        fields.reject(format!("{prefix}api_application_id"), OWN_API);
    }
    if list.0.keys().copied().any(is_unknown) {
        fields.reject(format!("{prefix}apis"), OWN_API);
    } else if organisation == PLATFORM && bypasses_bookings(change, &list, unlisted, id).await? {
        let expected = Malformed(
            "each limited API listed without client_permissions, so that its bookings count",
        );
        fields.reject(format!("{prefix}apis"), expected);
    }
    Ok(())
}

/// Returns `api_application_id` if a change of the APIs leaves it without a list. Its tokens need no access to it.
async fn unlisted_default(
    change: &Change<'_>,
    row: &application::ActiveModel,
    client: Uuid,
) -> Result<Option<Uuid>, DbErr> {
    let default = row.api_application_id.try_as_ref().copied();
    let stored = application::Entity::find_by_id(client);
    Ok(match (default, row.apis.try_as_ref().map(String::is_empty)) {
        (Some(default), Some(true)) => default,
        (Some(Some(api)), None) => {
            stored.one(change.connection()).await?.filter(|it| it.apis.is_empty()).map(|_| api)
        }
        (None, Some(true)) => {
            stored.one(change.connection()).await?.and_then(|it| it.api_application_id)
        }
        _ => None,
    })
}

/// Returns true if a limited API is unlisted or has `client_permissions`. Nobody limits one until the transaction ends.
///
/// One statement also locks the client, so that two applications that list each other cannot deadlock.
async fn bypasses_bookings(
    change: &Change<'_>,
    list: &ApiList,
    unlisted: Option<Uuid>,
    client: Uuid,
) -> Result<bool, DbErr> {
    let apis = list.0.keys().copied().filter(|it| list.has_client_permissions(*it));
    let ids = Vec::from_iter(apis.chain(unlisted).chain([client]));
    let locked = application::Entity::find()
        .filter(Column::Id.is_in(ids))
        .order_by_asc(Column::Id)
        .lock(LockType::NoKeyUpdate)
        .all(change.connection())
        .await?;
    Ok(locked.iter().any(|it| it.is_limited && it.id != client))
}

/// Notes a violation if a change leaves `api_application_id` outside a list, which must name every API.
pub(super) fn check_default(
    fields: &mut Fields,
    prefix: &str,
    row: &application::ActiveModel,
    stored: Option<&application::Model>,
) {
    let default = row.api_application_id.try_as_ref();
    let list = row.apis.try_as_ref();
    if (default.is_some() || list.is_some())
        && let Some(Some(default)) = default.or(stored.map(|it| &it.api_application_id))
        && let Some(list) = list.or(stored.map(|it| &it.apis))
        && !list.is_empty()
        && !ApiList::parse(list).0.contains_key(default)
    {
        let expected = Malformed("a list that includes api_application_id");
        fields.reject(format!("{prefix}apis"), expected);
    }
}

/// Notes a violation if a change leaves `access_from_api` beside a setting that needs access to the client itself.
pub(super) fn check_access_from_api(
    fields: &mut Fields,
    prefix: &str,
    row: &application::ActiveModel,
    stored: Option<&application::Model>,
) {
    let is_on =
        row.has_access_from_api.try_as_ref().or(stored.map(|stored| &stored.has_access_from_api));
    let is_limited = row.is_limited.try_as_ref().or(stored.map(|stored| &stored.is_limited));
    let list = row.apis.try_as_ref().or(stored.map(|stored| &stored.apis));
    let has_client_permissions =
        list.is_some_and(|list| ApiList::parse(list).0.into_values().any(|has_them| has_them));
    if is_on == Some(&true) && (has_client_permissions || is_limited == Some(&true)) {
        let expected = Malformed(
            "false while the application is limited, or lists an API with client_permissions",
        );
        fields.reject(format!("{prefix}access_from_api"), expected);
    }
}

/// Refuses to limit an API that takes a client's permissions: customers without a booking would keep using it.
///
/// The API must be locked, so that no client lists it meanwhile.
pub(super) async fn require_own_permissions(
    connection: &db::Connection,
    api: &application::Model,
) -> Result<(), Error> {
    let clients = clients_of(api).all(connection).await?;
    if clients
        .iter()
        .any(|it| it.apis.is_empty() || ApiList::parse(&it.apis).has_client_permissions(api.id))
    {
        let expected = Malformed(
            "false while a client calls this API with client_permissions, or without listing it",
        );
        return Err(Fields::rejected("application.limited", expected).into());
    }
    Ok(())
}

/// Takes an API away from the applications that name it.
pub(super) async fn remove_from_clients(
    change: &Change<'_>,
    api: &application::Model,
) -> Result<(), DbErr> {
    for client in clients_of(api).lock(LockType::NoKeyUpdate).all(change.connection()).await? {
        let mut list = ApiList::parse(&client.apis);
        list.0.remove(&api.id);
        Update::new(application::Entity, Column::Id.eq(client.id), change.now)
            .set(Column::Apis, list.to_text())
            .set(Column::ApiApplicationId, client.api_application_id.filter(|id| *id != api.id))
            .exec_without_webhook(change)
            .await?;
    }
    Ok(())
}

/// Selects the other applications that name an API.
fn clients_of(api: &application::Model) -> Select<application::Entity> {
    let names_it = sea_orm::Condition::any()
        .add(Column::ApiApplicationId.eq(api.id))
        .add(Column::Apis.contains(api.id.to_string()));
    application::Entity::find()
        .filter(Column::OrganisationId.eq(api.organisation_id))
        .filter(Column::Id.ne(api.id))
        .filter(names_it)
        .order_by_asc(Column::Id)
}
