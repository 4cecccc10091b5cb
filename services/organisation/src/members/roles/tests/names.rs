//! No role of a root gets the name of another.

use api::organisation::v1::*;
use sea_orm::{entity::prelude::*, sea_query::Expr};
use testkit::TestInfra;
use tonic::Status;

use super::update;
use crate::{
    applications,
    entity::role,
    testing::{Account, TestService, reason, violations},
};

testkit::on_both_databases!(
    a_new_role_needs_a_name_of_its_own,
    a_role_from_before_the_rule_keeps_its_name,
    only_one_of_two_simultaneous_roles_gets_a_name,
);

async fn create(by: &Account, root: &str, key: &str, name: &str) -> Result<Role, Status> {
    let request = CreateRoleRequest {
        organisation_id: root.to_owned(),
        key: key.to_owned(),
        display_name: name.to_owned(),
        permissions: vec!["organisations.read".to_owned()],
        ..Default::default()
    };
    Ok(by.roles().create_role(request).await?.into_inner().role.unwrap())
}

async fn a_new_role_needs_a_name_of_its_own(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("north").await;
    create(&owner, &root, "examiner", "Prüfer").await.unwrap();
    for name in ["Member", "MITGLIED", "Miembro", "Proprietaire", "admin", "User", "prufer"] {
        assert_eq!(
            violations(create(&owner, &root, "new", name).await),
            ["display_name"],
            "{name}"
        );
    }
    assert_eq!(violations(create(&owner, &root, "member", "").await), ["display_name"]);
    assert_eq!(reason(create(&owner, &root, "examiner", "Prüfer").await), "ROLE_EXISTS");

    // A root cannot grant the platform's roles, and its own `user` takes the place of the built-in one.
    create(&owner, &root, "auditor", "Auditor").await.unwrap();
    create(&owner, &root, "user", "Member").await.unwrap();
    let (neighbour, south) = fixture.root("south").await;
    create(&neighbour, &south, "examiner", "Prüfer").await.unwrap();
    let request = CreateRoleRequest {
        application_id: applications::tests::create(&owner, &root).await.id,
        key: "member".to_owned(),
        ..Default::default()
    };
    owner.roles().create_role(request).await.unwrap();
}

async fn a_role_from_before_the_rule_keeps_its_name(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("north").await;
    let club = create(&owner, &root, "club", "Club").await.unwrap();
    let rename = role::Entity::update_many()
        .col_expr(role::Column::DisplayName, Expr::value("Member"))
        .filter(role::Column::Key.eq("club"));
    rename.exec(fixture.service.database.write()).await.unwrap();

    let named = |name: &str| Role {
        display_name: name.to_owned(),
        invitable: true,
        etag: String::new(),
        ..club.clone()
    };
    update(&owner, named("Member"), &["display_name", "invitable"]).await.unwrap();
    update(&owner, named("Club"), &["display_name"]).await.unwrap();
    let refused = update(&owner, named("Member"), &["display_name"]).await;
    assert_eq!(violations(refused), ["role.display_name"]);
}

async fn only_one_of_two_simultaneous_roles_gets_a_name(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("north").await;
    for name in ["a", "b", "c", "d"] {
        let keys = [1, 2].map(|number| format!("{name}{number}"));
        let (first, second) = tokio::join!(
            create(&owner, &root, &keys[0], name),
            create(&owner, &root, &keys[1], name)
        );
        assert_ne!(first.is_ok(), second.is_ok());
    }
}
