use std::collections::HashSet;

use api::organisation::v1::{FindRolePermissionsRequest, FindRolePermissionsResponse};
use kernel::{Fields, Malformed, parse_id};
use sea_orm::{QuerySelect as _, entity::prelude::*};

use super::{SCOPE, settings::MAX_ENTRIES};
use crate::{Organisations, entity::role, error::Error, foundation::call::Call};

/// Returns those of some permissions that a role of one of the applications has. Needs the scope `clients.read`.
///
/// Serves 0.6: its identity service asks this for a scope such as `read:bills`, and without an answer ignores it.
pub(crate) async fn find_role_permissions(
    service: &Organisations,
    call: &Call,
    request: FindRolePermissionsRequest,
) -> Result<FindRolePermissionsResponse, Error> {
    let FindRolePermissionsRequest { application_ids, mut permissions } = request;
    call.require_scope(SCOPE).map_err(Error::ScopeMissing)?;
    let applications = match application_ids.len() > MAX_ENTRIES + 1 {
        true => Err(Malformed("at most 21")),
        false => application_ids.iter().map(|id| parse_id(id)).collect(),
    };
    let applications: Vec<Uuid> = Fields::only("application_ids", applications)?;
    let lists = role::Entity::find()
        .select_only()
        .column(role::Column::ApplicationPermissions)
        .filter(role::Column::OwnerId.is_in(applications));
    let lists: Vec<String> = lists.into_tuple().all(service.database.read()).await?;
    let known: HashSet<&str> = lists.iter().flat_map(|list| list.split_whitespace()).collect();
    permissions.retain(|permission| known.contains(permission.as_str()));
    Ok(FindRolePermissionsResponse { permissions })
}

#[cfg(test)]
mod tests {
    use api::organisation::v1::CreateRoleRequest;
    use testkit::TestInfra;

    use super::*;
    use crate::{applications::tests::create, testing::TestService};

    testkit::on_both_databases!(the_last_release_learns_which_permissions_a_role_has);

    async fn the_last_release_learns_which_permissions_a_role_has(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC").await;
        let id = create(&owner, &root).await.id;
        let clerk = CreateRoleRequest {
            application_id: id.clone(),
            key: "clerk".to_owned(),
            permissions: vec!["read:bills".to_owned()],
            ..Default::default()
        };
        owner.roles().create_role(clerk).await.unwrap();
        let permissions = vec!["read:bill".to_owned(), "read:bills".to_owned()];
        let request = FindRolePermissionsRequest { application_ids: vec![id], permissions };
        let mut identity = fixture.account("identity", SCOPE).applications();
        let found = identity.find_role_permissions(request).await.unwrap().into_inner();
        assert_eq!(found.permissions, ["read:bills"]);
    }
}
