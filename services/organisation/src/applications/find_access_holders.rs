use std::collections::BTreeSet;

use api::organisation::v1::{FindAccessHoldersRequest, FindAccessHoldersResponse};
use kernel::{Fields, parse_id};
use sea_orm::{QuerySelect as _, entity::prelude::*};

use super::SCOPE;
use crate::{
    Organisations,
    entity::{
        ancestor, application,
        application_access::{self, Column as Access},
        applies_below,
    },
    error::Error,
    foundation::call::Call,
};

/// Internal: people and open applications whose sign-ins are checked after an archive; with more, all sign-ins are.
const MAX_ACCESS_HOLDERS: u64 = 50_000;

/// Returns the people and the open applications whose sign-ins depend on an organisation, or on one below it.
///
/// Needs the scope `clients.read`.
pub(crate) async fn find_access_holders(
    service: &Organisations,
    call: &Call,
    request: FindAccessHoldersRequest,
) -> Result<FindAccessHoldersResponse, Error> {
    let FindAccessHoldersRequest { organisation_id } = request;
    let top = Fields::only("organisation_id", parse_id(&organisation_id))?;
    call.require_scope(SCOPE).map_err(Error::ScopeMissing)?;
    Ok(find(service.database.read(), top, MAX_ACCESS_HOLDERS).await?)
}

async fn find(
    database: &db::Connection,
    top: Uuid,
    limit: u64,
) -> Result<FindAccessHoldersResponse, DbErr> {
    let inside = application_access::Entity::find()
        .select_only()
        .column(Access::SubjectId)
        .distinct()
        .filter(db::among(database, Access::OrganisationId, ancestor::subtree(top)));
    let above = applies_below::sources()
        .select_only()
        .column(Access::SubjectId)
        .distinct()
        .filter(db::among(database, Access::OrganisationId, ancestor::chain(top)));
    let mut users = BTreeSet::<Uuid>::new();
    for people in [inside, above] {
        users.extend(people.limit(limit + 1).into_tuple::<Uuid>().all(database).await?);
    }
    let open = application::Entity::find()
        .select_only()
        .column(application::Column::Id)
        .filter(db::among(database, application::Column::OrganisationId, ancestor::subtree(top)))
        .filter(application::Column::IsOpen.eq(true));
    let open: Vec<Uuid> = open.limit(limit + 1).into_tuple().all(database).await?;
    if (users.len() + open.len()) as u64 > limit {
        return Ok(FindAccessHoldersResponse { has_too_many: true, ..Default::default() });
    }
    Ok(FindAccessHoldersResponse {
        user_ids: users.iter().map(Uuid::to_string).collect(),
        open_application_ids: open.iter().map(Uuid::to_string).collect(),
        has_too_many: false,
    })
}

#[cfg(test)]
mod tests {
    use api::organisation::v1::{ArchiveOrganisationRequest, CreateApplicationRequest};
    use testkit::TestInfra;

    use super::*;
    use crate::{
        applications::tests::{create, grant, new},
        testing::reason,
        tree::organisations::tests::deep,
    };

    testkit::on_both_databases!(an_archive_concerns_only_access_and_open_applications_below);

    async fn an_archive_concerns_only_access_and_open_applications_below(test_infra: TestInfra) {
        let (fixture, owner, north, south) = deep(test_infra).await;
        let school = fixture.organisation(&owner, "School", &north).await;
        let populate = async |place: &str, email: &str| {
            let member = fixture.member(email, place, &["user"]).await;
            let request = grant(&create(&owner, place).await.id, place, &member, &[]);
            owner.applications().grant_application_access(request).await.unwrap();
            let request = CreateApplicationRequest { open: true, ..new(place) };
            let open = owner.applications().create_application(request).await.unwrap();
            FindAccessHoldersResponse {
                user_ids: vec![member.id.to_string()],
                open_application_ids: vec![open.into_inner().application.unwrap().id],
                has_too_many: false,
            }
        };
        let expected = populate(&school, "ada@example.com").await;
        populate(&south, "bob@example.com").await;
        let archive = ArchiveOrganisationRequest { id: north.clone(), ..Default::default() };
        owner.organisations().archive_organisation(archive).await.unwrap();

        let request = FindAccessHoldersRequest { organisation_id: north.clone() };
        let identity = fixture.account("identity", SCOPE);
        let found = identity.applications().find_access_holders(request.clone()).await;
        assert_eq!(found.unwrap().into_inner(), expected);
        assert_eq!(
            reason(owner.applications().find_access_holders(request).await),
            "SCOPE_MISSING"
        );
        for limit in [1, 2] {
            let found = find(fixture.service.database.read(), north.parse().unwrap(), limit).await;
            assert_eq!(found.unwrap().has_too_many, limit == 1);
        }
    }
}
