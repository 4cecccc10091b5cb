//! The originals with which the organisation service compares its copies.

use api::identity::v1::{
    DirectoryState, ExportDirectoriesRequest, ExportDirectoriesResponse, ExportUserIdsRequest,
    ExportUserIdsResponse,
};
use kernel::{Fields, parse_id};
use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*};
use service::{Caller, batch};

use crate::{
    Identity,
    entity::{directory, directory_domain, user},
    error::Error,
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
    Ok(ExportUserIdsResponse {
        ids: ids.iter().map(Uuid::to_string).collect(),
        has_older_process: db::migration::has_process_without_log(&identity.database).await?,
    })
}

/// Returns all directories.
pub(crate) async fn export_directories(
    identity: &Identity,
    caller: &Caller,
    _: ExportDirectoriesRequest,
) -> Result<ExportDirectoriesResponse, Error> {
    require_organisation_service(caller)?;
    let database = identity.database.read();
    let mut directories = Vec::new();
    // The domains are read last, so they are never older than the version.
    for row in directory::Entity::find().all(database).await? {
        directories.push(DirectoryState {
            id: row.id.to_string(),
            version: row.version,
            domains: directory_domain::of(database, row.id).await?,
            display_name: row.display_name,
        });
    }
    Ok(ExportDirectoriesResponse { directories })
}

/// Refuses all other callers. Usher's own services have no session, and only this one of them invites users.
fn require_organisation_service(caller: &Caller) -> Result<(), Error> {
    for scope in ["users.read", "users.invite"] {
        if caller.session.is_some() || !caller.has_scope(scope) {
            return Err(Error::ScopeMissing(scope));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use service::CallerKind;
    use testkit::TestInfra;

    use super::*;
    use crate::{
        domain::scope,
        testing::{TestService, reason},
    };

    testkit::on_both_databases!(users_and_directories_are_exported_to_a_service);

    async fn users_and_directories_are_exported_to_a_service(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (_issuer, directory) = fixture.with_directory(false).await;
        let client_of = |name| fixture.account(&scope::built_in(name).unwrap().join(" ")).copies();
        let mut client = client_of("organisation");
        let after = |id: &str| ExportUserIdsRequest { after_id: id.to_owned() };
        let all = client.export_user_ids(after(&Uuid::nil().to_string())).await;
        let all = all.unwrap().into_inner();
        assert!(all.ids.len() == 2 && all.ids.is_sorted() && !all.has_older_process, "{all:?}");
        let rest = client.export_user_ids(after(&all.ids[0])).await.unwrap().into_inner();
        assert_eq!(rest.ids, all.ids[1..]);

        let exported = client.export_directories(ExportDirectoriesRequest {}).await.unwrap();
        let expected = DirectoryState {
            id: directory.id,
            version: 1,
            domains: directory.domains,
            display_name: directory.display_name,
        };
        assert_eq!(exported.into_inner().directories, [expected]);
        for mut other in ["gateway", "mailer", "notification"].map(client_of) {
            assert_eq!(reason(other.export_user_ids(after(&all.ids[0])).await), "SCOPE_MISSING");
        }
    }

    #[test]
    fn a_customers_service_account_cannot_list_users() {
        let kind = CallerKind::Service {
            scopes: vec!["users.read".to_owned(), "users.invite".to_owned()],
        };
        let mut caller = Caller::background(Uuid::max(), kind, kernel::Time::UNIX_EPOCH);
        assert!(require_organisation_service(&caller).is_ok());
        caller.session = Some(Uuid::max());
        assert!(require_organisation_service(&caller).is_err());
    }
}
