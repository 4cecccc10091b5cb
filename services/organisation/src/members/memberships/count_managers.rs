use api::organisation::v1::{CountAccountManagersRequest, CountAccountManagersResponse};
use kernel::{Fields, parse_id};

use crate::{Organisations, entity::membership, error::Error, foundation::call::Call};

const SCOPE: &str = "clients.read";

/// Counts the people who have `users.manage` at the platform now, except one. Needs the scope `clients.read`.
pub(crate) async fn count_managers(
    service: &Organisations,
    call: &Call,
    request: CountAccountManagersRequest,
) -> Result<CountAccountManagersResponse, Error> {
    let CountAccountManagersRequest { excluded_user_id } = request;
    let excluded = Fields::only("excluded_user_id", parse_id(&excluded_user_id))?;
    call.require_scope(SCOPE).map_err(Error::ScopeMissing)?;
    let managers = membership::find_managers(service.database.read(), service.clock.now()).await?;
    let count = managers.iter().filter(|id| **id != excluded).count();
    Ok(CountAccountManagersResponse { count: i32::try_from(count).unwrap_or(i32::MAX) })
}

#[cfg(test)]
mod tests {
    use kernel::Uuid;
    use testkit::TestInfra;

    use super::*;
    use crate::{entity::organisation::PLATFORM, testing::TestService};

    testkit::on_both_databases!(only_other_people_who_manage_accounts_are_counted);

    async fn only_other_people_who_manage_accounts_are_counted(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (tenant, _) = fixture.root("ABC Holdings").await;
        let platform = PLATFORM.to_string();
        fixture.member("support@example.com", &platform, &["support"]).await;
        fixture.grant(&fixture.account("robot", ""), PLATFORM, &["owner"]).await;
        let count = async |excluded: Uuid| {
            let request = CountAccountManagersRequest { excluded_user_id: excluded.to_string() };
            let mut identity = fixture.account("identity", SCOPE).memberships();
            identity.count_account_managers(request).await.unwrap().into_inner().count
        };
        assert_eq!(count(tenant.id).await, 1);
        let second = fixture.member("second@example.com", &platform, &["owner"]).await;
        assert_eq!((count(tenant.id).await, count(second.id).await), (2, 1));
    }
}
