use sea_orm::EntityTrait as _;
use testkit::TestInfra;

use super::*;
use crate::{
    entity::audit_record,
    testing::{reason, violations},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    only_the_platform_changes_a_reservation
);

async fn only_the_platform_changes_a_reservation(test_infra: TestInfra) {
    let (fixture, platform, north, south) = &deep(test_infra).await;
    let owner = &fixture.member("ada@example.com", north, &["owner"]).await;
    fixture.member("ada@example.com", south, &["owner"]).await;
    let school = &fixture.organisation(owner, "School", north).await;
    let office = &fixture.organisation(owner, "Office", south).await;
    assert_eq!(reason(reserve(owner, north, &["approver"]).await), "ROLES_RESERVED");
    let below = reserve(platform, school, &["approver"]).await;
    assert_eq!(violations(below), ["organisation.reserved_roles"]);
    let unknown = reserve(platform, north, &["support"]).await;
    assert_eq!(violations(unknown), ["organisation.reserved_roles[0]"]);
    for who in [&fixture.provisioning(), owner] {
        assert_eq!(reserve(who, north, &["Approver", "approver"]).await.unwrap(), ["approver"]);
    }
    assert_eq!(reason(reserve(owner, north, &[]).await), "ROLES_RESERVED");
    assert!(get(platform, north).await.unwrap().may_reserve_roles);
    assert!(!get(owner, north).await.unwrap().may_reserve_roles);

    assert_eq!(reason(preview(owner, school, south).await), "ROLES_RESERVED");
    assert_eq!(reason(preview(owner, office, north).await), "ROLES_RESERVED");
    preview(&fixture.person("eve@example.com"), school, south).await.unwrap_err();
    let records = audit_record::Entity::find().all(fixture.service.database.read()).await.unwrap();
    let previews = records.into_iter().filter(|it| it.action == "organisations.preview_move");
    assert_eq!(Vec::from_iter(previews.map(|it| it.refusal)), ["ORGANISATION_NOT_FOUND"]);
    preview(owner, &fixture.organisation(owner, "Class", north).await, school).await.unwrap();
    let etag = preview(platform, north, south).await.unwrap().etag;
    let moved = move_organisation(platform, north, south, &etag).await.unwrap();
    assert!(moved.reserved_roles.is_empty());
}
