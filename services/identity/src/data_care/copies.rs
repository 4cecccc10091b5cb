//! The originals with which the organisation service compares its copies.

use api::identity::v1::{
    DirectoryState, ExportAccountUsageRequest, ExportAccountUsageResponse,
    ExportDirectoriesRequest, ExportDirectoriesResponse, ExportUserIdsRequest,
    ExportUserIdsResponse, RepeatSuspensionRequest, RepeatSuspensionResponse,
};
use kernel::{Fields, parse_id};
use sea_orm::{Condition, QueryOrder as _, QuerySelect as _, entity::prelude::*};
use service::{Caller, batch};

use crate::{
    Identity,
    accounts::users::{suspension, usage},
    entity::{directory, directory_domain, scim_user, user},
    error::Error,
    foundation::{events::Actor, permissions::require_organisation_service},
    sso_and_scim::scim_provisioning::people,
};

/// Returns the identifiers of the next users: as many as `BatchGetUsers` takes.
pub(crate) async fn export_user_ids(
    identity: &Identity,
    caller: &Caller,
    request: ExportUserIdsRequest,
) -> Result<ExportUserIdsResponse, Error> {
    let ExportUserIdsRequest { after_id } = request;
    let after = Fields::only("after_id", parse_id(&after_id))?;
    require_organisation_service(caller)?;
    let ids = user::Entity::find()
        .select_only()
        .column(user::Column::Id)
        .filter(user::Column::Id.gt(after))
        .order_by_asc(user::Column::Id)
        .limit(batch::MAX_REQUESTS as u64);
    let ids = ids.into_tuple::<Uuid>().all(identity.database.read()).await?;
    Ok(ExportUserIdsResponse { ids: ids.iter().map(Uuid::to_string).collect() })
}

/// Returns where up to 100 accounts are used.
pub(crate) async fn export_account_usage(
    identity: &Identity,
    caller: &Caller,
    request: ExportAccountUsageRequest,
) -> Result<ExportAccountUsageResponse, Error> {
    let ExportAccountUsageRequest { user_ids } = request;
    require_organisation_service(caller)?;
    if user_ids.len() > batch::MAX_REQUESTS {
        return Err(Fields::rejected("user_ids", "expected at most 100 users").into());
    }
    let ids: Result<Vec<_>, _> = user_ids.iter().map(|it| parse_id(it)).collect();
    let ids = Fields::only("user_ids", ids)?;
    Ok(ExportAccountUsageResponse { accounts: usage::find(identity.database.read(), &ids).await? })
}

/// Returns the next directories, or one.
pub(crate) async fn export_directories(
    identity: &Identity,
    caller: &Caller,
    request: ExportDirectoriesRequest,
) -> Result<ExportDirectoriesResponse, Error> {
    let ExportDirectoriesRequest { after_id, id } = request;
    let optional = |text: &str| (!text.is_empty()).then(|| parse_id(text)).transpose();
    let after = Fields::only("after_id", optional(&after_id))?;
    let id = Fields::only("id", optional(&id))?;
    require_organisation_service(caller)?;
    let database = identity.database.read();
    let wanted = Condition::all()
        .add_option(after.map(|it| directory::Column::Id.gt(it)))
        .add_option(id.map(|it| directory::Column::Id.eq(it)));
    let page = directory::active().filter(wanted);
    let rows = page.limit(batch::MAX_REQUESTS as u64).all(database).await?;
    // The domains are read last, so they are never older than the version.
    let domains = directory_domain::Entity::find()
        .filter(directory_domain::Column::DirectoryId.is_in(rows.iter().map(|it| it.id)))
        .order_by_asc(directory_domain::Column::Domain);
    let domains = domains.all(database).await?;
    let convert = |row: directory::Model| DirectoryState {
        id: row.id.to_string(),
        version: row.version,
        domains: Vec::from_iter(
            domains.iter().filter(|it| it.directory_id == row.id).map(|it| it.domain.clone()),
        ),
        display_name: row.display_name,
        root_id: api::optional_id(row.root_id),
        is_off: row.is_off,
    };
    Ok(ExportDirectoriesResponse { directories: rows.into_iter().map(convert).collect() })
}

/// Suspends an active user who has never had the suspension that their copy has.
///
/// Events: `identity.user.changed.v1`, `identity.session.logout.v1`.
pub(crate) async fn repeat_suspension(
    identity: &Identity,
    caller: &Caller,
    request: RepeatSuspensionRequest,
) -> Result<RepeatSuspensionResponse, Error> {
    let RepeatSuspensionRequest { user_id, suspended_at, directory_id } = request;
    let id = Fields::only("user_id", parse_id(&user_id))?;
    let lost_at = suspended_at.as_ref().and_then(api::time);
    require_organisation_service(caller)?;

    let is_lost = |user: &user::Model| {
        user.status == user::Status::Active
            && user.suspended_at < lost_at
            && !user.is_platform_owner
    };
    let database = identity.database.read();
    if let Ok(directory) = parse_id(&directory_id)
        && let Some(user) = user::Entity::find_by_id(id).one(database).await?
        && is_lost(&user)
        && scim_user::Entity::find_by_id((id, directory)).one(database).await?.is_some()
    {
        let deactivated = people::deactivate(identity, directory, id).await;
        deactivated.map_err(|error| Error::Internal(error.detail.to_owned()))?;
    }

    let tx = identity.database.begin().await?;
    let mut user = user::lock(&tx, id).await?.ok_or(Error::UserNotFound)?;
    let mut ended = Vec::new();
    if is_lost(&user) {
        // The new suspension must count as the later one, even if this machine's clock is behind.
        user.updated_at = lost_at.unwrap_or_default().max(user.updated_at);
        let usher = Caller::usher(identity.clock.now());
        ended = suspension::add_cause(identity, &tx, &mut user, Actor::Caller(&usher)).await?;
    }
    tx.commit().await?;
    identity.mark_ended(&ended).await;
    Ok(RepeatSuspensionResponse { user: Some(user.into()) })
}

#[cfg(test)]
mod tests {
    use testkit::TestInfra;

    use super::*;
    use crate::{
        domain::service_account_scopes,
        testing::{TestService, reason},
    };

    testkit::on_both_databases!(users_and_directories_are_exported_to_a_service);

    async fn users_and_directories_are_exported_to_a_service(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (_issuer, directory) = fixture.with_directory(false).await;
        let client_of = |name| {
            fixture.account(&service_account_scopes::built_in(name).unwrap().join(" ")).copies()
        };
        let mut client = client_of("organisation");
        let after = |id: &str| ExportUserIdsRequest { after_id: id.to_owned() };
        let all = client.export_user_ids(after(&Uuid::nil().to_string())).await;
        let all = all.unwrap().into_inner();
        assert!(all.ids.len() == 2 && all.ids.is_sorted(), "{all:?}");
        let rest = client.export_user_ids(after(&all.ids[0])).await.unwrap().into_inner();
        assert_eq!(rest.ids, all.ids[1..]);

        let other = Uuid::max().to_string();
        for (after_id, id, count) in
            [("", &*directory.id, 1), ("", &other, 0), (&directory.id, "", 0)]
        {
            let request = ExportDirectoriesRequest { after_id: after_id.into(), id: id.into() };
            let exported = client.export_directories(request).await.unwrap().into_inner();
            assert_eq!(exported.directories.len(), count);
        }
        let exported =
            client.export_directories(ExportDirectoriesRequest::default()).await.unwrap();
        let expected = DirectoryState {
            id: directory.id,
            version: 1,
            domains: directory.domains,
            display_name: directory.display_name,
            ..Default::default()
        };
        assert_eq!(exported.into_inner().directories, [expected]);
        for mut other in ["gateway", "mailer", "notification"].map(client_of) {
            assert_eq!(reason(other.export_user_ids(after(&all.ids[0])).await), "SCOPE_MISSING");
        }
    }
}
