//! A mistake in a mapping takes everybody's role away.

use api::organisation::v1::{DeleteGroupMappingRequest, UndoGroupMappingChangeRequest};
use testkit::with_token;

use super::*;

/// One more than the most people whose removal raises no alert.
const PEOPLE: i32 = 21;

async fn expect_gauge(platform: &Platform, value: &str) {
    let url = format!("{}/metrics", platform.management_of("usher"));
    eventually(&format!("the gauge of mass removals is {value}"), async || {
        let metrics = testkit::http::get(&url).await.ok()?.text().await.ok()?;
        let line = metrics.lines().find(|it| it.starts_with("usher_directory_mass_removals"))?;
        (line.rsplit(' ').next() == Some(value)).then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_mass_removal_is_carried_out_reported_and_undone() {
    let platform = Platform::up(&[]).await;
    let staff = Provisioning::at(&platform).await;
    let token = staff.owner.token();
    let school = staff.owner.create_organisation("School", None).await;
    let mut people = Vec::new();
    for number in 0..PEOPLE {
        people.push(staff.scim.create_user(&format!("p{number}@staff.example"), "Pat").await);
    }
    staff.scim.create_group("Teachers", &Vec::from_iter(people.iter().map(String::as_str))).await;
    let id = staff.map("Teachers", &school, "approver").await;
    let expect_roles = async |roles: &[&str]| {
        for person in &people {
            staff.expect_roles(&school, person, roles).await;
        }
    };
    expect_roles(&["approver"]).await;
    expect_gauge(&platform, "0").await;

    for validate_only in [true, false] {
        assert_eq!(staff.notices().await.mapping_changes, []);
        let request =
            DeleteGroupMappingRequest { id: id.clone(), validate_only, ..Default::default() };
        let deleted = staff.mappings().delete_group_mapping(with_token(token, request)).await;
        let impact = deleted.unwrap().into_inner().impact.unwrap();
        assert_eq!([impact.gaining, impact.losing], [0, PEOPLE]);
    }
    expect_roles(&[]).await;
    expect_gauge(&platform, "1").await;
    let notices = staff.notices().await;
    let [removal] = &notices.mass_removals[..] else { panic!("{notices:?}") };
    assert_eq!((&removal.directory_id, removal.people), (&staff.directory, PEOPLE));
    let [change] = &notices.mapping_changes[..] else { panic!("{notices:?}") };
    assert!(change.is_deletion && change.losing == PEOPLE, "{change:?}");

    let request = UndoGroupMappingChangeRequest { id: change.id.clone() };
    let undone = staff.mappings().undo_group_mapping_change(with_token(token, request)).await;
    assert_eq!(undone.unwrap().into_inner().impact.unwrap().gaining, PEOPLE);
    expect_roles(&["approver"]).await;
    assert_eq!(staff.notices().await.mapping_changes, []);
}
