use std::collections::BTreeSet;

use api::organisation::v1::{FindAdministratorsRequest, FindAdministratorsResponse};
use kernel::{Fields, Malformed, parse_id};
use sea_orm::{QuerySelect as _, entity::prelude::*};

use crate::{
    Organisations,
    entity::{
        membership_role::{self, Column},
        organisation::PLATFORM,
        role,
    },
    error::Error,
    foundation::call::Call,
};

/// Internal: users in one check for administrators.
const MAX_USERS: usize = 500;

/// Returns those of some users who hold a role at the platform, or an administrative role at an organisation.
///
/// A membership counts even if it is not active, because it can become so. Needs the scope `clients.read`.
pub(crate) async fn find(
    service: &Organisations,
    call: &Call,
    request: FindAdministratorsRequest,
) -> Result<FindAdministratorsResponse, Error> {
    let FindAdministratorsRequest { user_ids } = request;
    let users = match user_ids.len() > MAX_USERS {
        true => Err(Malformed("at most 500 users")),
        false => user_ids.iter().map(|id| parse_id(id)).collect(),
    };
    let users: Vec<Uuid> = Fields::only("user_ids", users)?;
    call.require_scope("clients.read").map_err(Error::ScopeMissing)?;

    let database = service.database.read();
    let held = membership_role::Entity::find()
        .select_only()
        .columns([Column::SubjectId, Column::OrganisationId, Column::RoleId])
        .filter(Column::SubjectId.is_in(users));
    let held: Vec<(Uuid, Uuid, Uuid)> = held.into_tuple().all(database).await?;
    let roles = role::by_id(database, BTreeSet::from_iter(held.iter().map(|row| row.2))).await?;
    let roles = roles.iter().filter(|role| role.is_administrative());
    let administrative = BTreeSet::from_iter(roles.map(|role| role.id));
    let found = held
        .into_iter()
        .filter(|(_, place, role)| *place == PLATFORM || administrative.contains(role));
    let found = found.map(|(user, ..)| user.to_string());
    Ok(FindAdministratorsResponse { user_ids: Vec::from_iter(BTreeSet::from_iter(found)) })
}

#[cfg(test)]
mod tests {
    use api::organisation::v1::SuspendMembershipRequest;
    use testkit::TestInfra;

    use super::*;
    use crate::testing::{TestService, reason};

    testkit::on_both_databases!(staff_and_suspended_administrators_are_found_but_no_plain_member);

    async fn staff_and_suspended_administrators_are_found_but_no_plain_member(
        test_infra: TestInfra,
    ) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC").await;
        let staff = fixture.member("staff@example.com", &PLATFORM.to_string(), &["auditor"]).await;
        let approver = fixture.member("ada@example.com", &root, &["approver", "admin"]).await;
        let member = fixture.member("bob@example.com", &root, &["user"]).await;
        let suspension = SuspendMembershipRequest {
            organisation_id: root.clone(),
            user_id: approver.id.to_string(),
            ..Default::default()
        };
        owner.memberships().suspend_membership(suspension).await.unwrap();

        let user_ids = [&staff, &approver, &member].map(|user| user.id.to_string()).to_vec();
        let request = FindAdministratorsRequest { user_ids };
        let mut identity = fixture.account("identity", "clients.read").memberships();
        let found = identity.find_administrators(request.clone()).await.unwrap().into_inner();
        let mut expected = [staff.id.to_string(), approver.id.to_string()];
        expected.sort();
        assert_eq!(found.user_ids, expected);
        assert_eq!(reason(owner.memberships().find_administrators(request).await), "SCOPE_MISSING");
    }
}
