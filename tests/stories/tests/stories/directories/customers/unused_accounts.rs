//! An account that a customer's directory has provisioned, and that nobody has used yet, also serves other tenants.

use super::*;

async fn change_id(scim: &ScimClient, user: &str, id: &str) {
    let operations = json!([{"op": "replace", "path": "externalId", "value": id}]);
    scim.patch(&format!("/Users/{user}"), operations).await.expect(200);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_that_it_gives_up_serves_other_tenants_but_no_successor() {
    let customer = Customer::set().await;
    let Customer { scene, it, elsewhere, .. } = &customer;
    let (path, scim) = customer.connect().await;
    let grace = scim.create("/Users", &scim_user(GRACE, FIRST_ID)).await;
    scim.create_group("All", &[&grace]).await;
    let mapping = json!({"group_name": "All", "organisation_id": scene.trust, "roles": ["user"]});
    scene.owner.post(&format!("{path}/group-mappings"), &mapping).await.expect(201);
    eventually("her group's role", async || customer.membership(&scene.trust, &grace).await).await;
    let direct = json!({"user_id": grace, "roles": ["admin"]});
    let members = format!("/api/organisations/{}/members", scene.school);
    scene.owner.post(&members, &direct).await.expect(201);

    change_id(&scim, &grace, SECOND_ID).await;
    let has_ended = async || customer.membership(&scene.school, &grace).await.is_none();
    eventually("the end of her membership", async || has_ended().await.then_some(())).await;
    let needs_staff = async || {
        let listed = it.get(&format!("{path}/conflicts")).await.expect(200);
        listed["conflicts"][0]["needs_staff"].as_bool().expect("a conflict")
    };
    assert!(!needs_staff().await);
    scene.owner.invite(elsewhere, GRACE, "user").await;
    assert!(needs_staff().await);
    let link = customer.wait_for_link(GRACE, "/invitations/").await;
    assert_eq!(scene.platform.anonymous().enrol(&link, "Grace", PASSWORD).await.0, 200);
    assert!(customer.has_password(GRACE).await);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn neither_a_merge_nor_another_provider_ends_its_invitation() {
    const BOB: &str = "bob@staff.example";
    let customer = Customer::set().await;
    let Customer { scene, elsewhere, .. } = &customer;
    let (old, scim) = customer.connect().await;
    scene.owner.invite(&scene.trust, BOB, "user").await;
    customer.issuer.answer_with(vouched(FIRST_ID, BOB), Signature::Genuine);
    let mut bob = Browser::of(scene);
    bob.submit("/sign-in", &[("way", "directory"), ("email", BOB)]).await;
    assert!(bob.is_signed_in().await);
    let grace =
        scim.create("/Users", &json!({"schemas": [ScimClient::USER], "userName": GRACE})).await;
    let invitation = scene.owner.invite(elsewhere, GRACE, "user").await;

    // Bob's identifier would move the user to his account, and her invitation with it.
    change_id(&scim, &grace, FIRST_ID).await;
    assert_eq!(customer.user(&grace).await["email"], GRACE);

    let new = customer.tried().await;
    let old_id = old.rsplit('/').next().expect("an id");
    let activate = format!("{new}/activate?replaced_directory_id={old_id}");
    scene.owner.post(&activate, &json!({})).await.expect(200);
    scene.owner.get(&old).await.expect(404);
    let scim = customer.scim(&new).await;
    scim.set_active(&scim.create_user(GRACE, "Grace Hopper").await, false).await;
    assert_eq!(customer.user(&grace).await["status"], "active");
    assert_eq!(scene.owner.state_of(&invitation).await, "pending");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_revoked_invitation_of_another_tenant_takes_no_scim_user_away() {
    const EVE: &str = "eve@elsewhere.example";
    let mut customer = Customer::set().await;
    let Customer { scene, elsewhere, .. } = &customer;
    let (_, scim) = customer.connect().await;
    scim.set_active(&scim.create_user(GRACE, "Grace Hopper").await, false).await;
    for email in [GRACE, EVE] {
        let invitation = scene.owner.invite(elsewhere, email, "user").await;
        scene.owner.set_state(&invitation, "revoked").await.expect(200);
    }

    customer.scene.pass(kernel::Duration::days(2)).await;
    let dry_run = json!({"dry_run": true});
    let due = customer.scene.owner.post("/api/users/dispose-unused", &dry_run).await.expect(200);
    assert!(due.to_string().contains(EVE) && !due.to_string().contains(GRACE), "{due}");
}
