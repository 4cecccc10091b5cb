//! The rule whether an organisation's administrator counts as the first of the two who agree on an MFA reset.
//!
//! An account takeover gives all of the account's access. So an administrator counts only if they could grant all of
//! that anyway, and if no other tenant relies on the account.

use api::organisation::v1::{FindAccountAdministratorsRequest, FindAccountAdministratorsResponse};
use kernel::{Fields, Malformed, Time, parse_id};
use sea_orm::entity::prelude::*;

use crate::{
    Organisations,
    domain::{permission::Permission, rights::GrantorKind},
    entity::{
        membership,
        organisation::{self, PLATFORM},
    },
    error::Error,
    foundation::{call::Call, grants::Grantor},
    shared_rules::{
        consequences::waiting::{self, Right, Scope},
        exclusive_accounts::{Ownership, fetch_exclusive},
    },
};

/// Internal: people in one check for the administrators of an account.
const MAX_CANDIDATES: usize = 10;
/// Memberships, invitations, requests and undoable removals of a person whose own administrator can count towards their MFA reset.
const MAX_PLACES: usize = 50;

/// Returns the candidates who administer the whole account now. Needs the scope `clients.read`.
pub(crate) async fn find(
    service: &Organisations,
    call: &Call,
    request: FindAccountAdministratorsRequest,
) -> Result<FindAccountAdministratorsResponse, Error> {
    let FindAccountAdministratorsRequest { user_id, candidate_ids } = request;
    let user = Fields::only("user_id", parse_id(&user_id))?;
    if candidate_ids.len() > MAX_CANDIDATES {
        return Err(Fields::rejected("candidate_ids", Malformed("at most 10 users")).into());
    }
    let candidates: Result<Vec<_>, _> = candidate_ids.iter().map(|id| parse_id(id)).collect();
    let candidates = Fields::only("candidate_ids", candidates)?;
    call.require_scope("clients.read").map_err(Error::ScopeMissing)?;

    let database = service.database.read();
    let now = service.clock.now();
    let mut administrator_ids = Vec::new();
    let limit = Some(MAX_PLACES as u64 + 1);
    let held = waiting::read(database, Scope::Below(&[user], PLATFORM), limit, now).await?;
    if held.len() <= MAX_PLACES && belongs_to_one_root(service, user).await? {
        for candidate in candidates {
            if candidate != user && could_grant(database, candidate, &held, now).await? {
                administrator_ids.push(candidate.to_string());
            }
        }
    }
    Ok(FindAccountAdministratorsResponse { administrator_ids })
}

async fn belongs_to_one_root(service: &Organisations, user: Uuid) -> Result<bool, Error> {
    let database = service.database.read();
    // Adding a stranger does not make their account the tenant's, and the platform is no tenant.
    let home = membership::Entity::find()
        .filter(membership::Column::SubjectId.eq(user))
        .filter(membership::Column::LacksConsent.eq(false))
        .filter(membership::Column::OrganisationId.ne(PLATFORM));
    let Some(home) = home.one(database).await? else { return Ok(false) };
    let root = organisation::root(database, home.organisation_id).await?;
    let ownership = Ownership::read(database, root).await?;
    Ok(!fetch_exclusive(service, &ownership, &[user]).await?.is_empty())
}

/// Returns true if the candidate could grant all these holdings alone, which nobody can where approval is required.
async fn could_grant(
    connection: &db::Connection,
    candidate: Uuid,
    held: &[Right],
    now: Time,
) -> Result<bool, DbErr> {
    for &Right { member: (_, place), ref holding, .. } in held {
        let rights = membership::rights(connection, candidate, place, now).await?;
        let grantor = Grantor { kind: GrantorKind::Person, rights: &rights, to_self: false };
        if !rights.allow(Permission::MembersUpdate)
            || grantor.require(holding).is_err()
            || organisation::invitation_policy(connection, place).await?.approval_required()
        {
            return Ok(false);
        }
    }
    Ok(true)
}

#[cfg(test)]
mod tests {
    use testkit::TestInfra;

    use super::*;
    use crate::{
        applications::tests as applications,
        entity::role,
        invitations::tests::{accept, application, demote, invite, policy, revoke},
        testing::{Account, TestService},
        tree::organisations::tests::reserve,
    };

    testkit::on_both_databases!(
        #[long_on_postgres]
        an_administrator_must_cover_all_rights,
        reserved_and_application_roles_count_too,
        an_undo_and_the_need_for_approval_count_too,
        #[long_on_postgres]
        a_shared_account_has_no_administrator
    );

    async fn counts(fixture: &TestService, candidate: &Account, person: &Account) -> bool {
        let request = FindAccountAdministratorsRequest {
            user_id: person.id.to_string(),
            candidate_ids: vec![candidate.id.to_string()],
        };
        let mut identity = fixture.account("identity", "clients.read").memberships();
        let answer = identity.find_account_administrators(request).await.unwrap().into_inner();
        !answer.administrator_ids.is_empty()
    }

    async fn an_administrator_must_cover_all_rights(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("Trust").await;
        let north = fixture.organisation(&owner, "North", &root).await;
        let south = fixture.organisation(&owner, "South", &root).await;
        let admin = fixture.member("admin@example.com", &north, &["admin"]).await;
        let head = fixture.member("head@example.com", &north, &["owner"]).await;
        let ada = fixture.member("ada@example.com", &north, &["user"]).await;
        assert!(counts(&fixture, &admin, &ada).await);
        assert!(!counts(&fixture, &admin, &head).await, "a higher role");
        assert!(!counts(&fixture, &admin, &admin).await, "their own account");
        demote(&fixture, &admin, &north).await;
        fixture.grant(&admin, north.parse().unwrap(), &["user"]).await;
        assert!(!counts(&fixture, &admin, &ada).await, "a mere colleague");

        let offer = invite(&owner, &south, &ada.email, &["user"]).await.unwrap();
        assert!(!counts(&fixture, &head, &ada).await, "an invitation to another school");
        assert!(counts(&fixture, &owner, &ada).await);
        accept(&ada, &offer.id).await.unwrap();
        assert!(!counts(&fixture, &head, &ada).await, "a membership in another school");
        assert!(counts(&fixture, &owner, &ada).await);
    }

    async fn reserved_and_application_roles_count_too(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("Trust").await;
        let school = fixture.organisation(&owner, "School", &root).await;
        let head = fixture.member("head@example.com", &school, &["owner"]).await;
        let ada = fixture.member("ada@example.com", &school, &["approver"]).await;
        let bob = fixture.member("bob@example.com", &school, &["user"]).await;
        let wiki = application(&fixture, &root, "Wiki", false).await;
        applications::add_role(&fixture, &wiki, "editor", false).await;
        let mark = role::Entity::update_many()
            .col_expr(role::Column::AppliesBelow, Expr::value(true))
            .filter(role::Column::FoldedKey.eq("customer"));
        mark.exec(fixture.service.database.write()).await.unwrap();
        let grant = async |to: &Account, at: &str, key: &str| {
            let request = applications::grant(&wiki, at, to, &[key]);
            owner.applications().grant_application_access(request).await.unwrap();
        };

        grant(&ada, &school, "customer").await;
        assert!(counts(&fixture, &head, &ada).await);
        grant(&ada, &school, "editor").await;
        assert!(!counts(&fixture, &head, &ada).await, "a role that only the trust grants");
        fixture.grant(&bob, root.parse().unwrap(), &["user"]).await;
        grant(&bob, &root, "customer").await;
        assert!(!counts(&fixture, &head, &bob).await, "a role from above");
        assert!(counts(&fixture, &owner, &bob).await);

        assert!(counts(&fixture, &owner, &ada).await);
        let staff = fixture.operator();
        reserve(&staff, &root, &["approver"]).await.unwrap();
        assert!(!counts(&fixture, &owner, &ada).await, "a reserved role");
        let college = fixture.organisation(&owner, "College", &root).await;
        invite(&staff, &college, &bob.email, &["approver"]).await.unwrap();
        assert!(!counts(&fixture, &owner, &bob).await, "an invitation to a reserved role");
    }

    async fn an_undo_and_the_need_for_approval_count_too(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("Trust").await;
        let school = fixture.organisation(&owner, "School", &root).await;
        let head = fixture.member("head@example.com", &school, &["owner"]).await;
        let ada = fixture.member("ada@example.com", &school, &["user"]).await;
        fixture.grant(&ada, root.parse().unwrap(), &["admin"]).await;
        let request = api::organisation::v1::RemoveMembershipRequest {
            organisation_id: root.clone(),
            user_id: ada.id.to_string(),
            ..Default::default()
        };
        owner.memberships().remove_membership(request).await.unwrap();
        assert!(!counts(&fixture, &head, &ada).await, "a removal that can be undone");
        assert!(counts(&fixture, &owner, &ada).await);

        policy(&fixture, &school, |row| row.approval_required = true).await;
        assert!(!counts(&fixture, &owner, &ada).await, "a role that needs approval");
    }

    async fn a_shared_account_has_no_administrator(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("Trust").await;
        let (_, other) = fixture.root("XYZ").await;
        fixture.grant(&owner, other.parse().unwrap(), &["owner"]).await;
        let ada = fixture.member("ada@example.com", &root, &["user"]).await;
        let offer = invite(&owner, &other, &ada.email, &["user"]).await.unwrap();
        assert!(!counts(&fixture, &owner, &ada).await, "even for an owner of both roots");
        revoke(&owner, &offer.id).await.unwrap();
        assert!(counts(&fixture, &owner, &ada).await);

        let as_stranger = membership::Entity::update_many()
            .col_expr(membership::Column::LacksConsent, Expr::value(true))
            .filter(membership::Column::SubjectId.eq(ada.id));
        as_stranger.exec(fixture.service.database.write()).await.unwrap();
        assert!(!counts(&fixture, &owner, &ada).await, "she was added without her consent");

        let staff = fixture.member("staff@example.com", &PLATFORM.to_string(), &["support"]).await;
        assert!(!counts(&fixture, &fixture.platform_owner().await, &staff).await);
    }
}
