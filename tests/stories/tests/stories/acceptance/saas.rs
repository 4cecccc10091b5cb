//! A platform with independent customers: its back office, and the checks of its services.

use serde_json::{Value, json};
use stories::Client;
use testkit::eventually;

use super::example::{Example, INVITATIONS, SOPHIE};

const GRACE: &str = "grace@acme.example";
const PLATFORM: &str = "00000000-0000-0000-0000-000000000000";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_back_office_appoints_administrators_and_services_get_true_answers() {
    let example = Example::start("saas", &[]).await;
    assert_eq!(example.open_as(GRACE, "/example").await.claims()["roles"], json!(["manager"]));
    permission_checks_tell_the_truth(&example).await;
    let back_office = example.service_account("back-office").await;
    it_appoints_no_owner_and_no_staff(&example, &back_office).await;
    its_join_link_needs_an_invitable_role(&example, &back_office).await;
    an_acceptance_needs_the_scope(&example, &back_office).await;
}

async fn it_appoints_no_owner_and_no_staff(example: &Example, back_office: &Client) {
    let acme = example.id("organisations.acme");
    let owner = example.owner().await;
    let account = example.id("service_accounts.back-office");
    let membership = format!("/api/organisations/{PLATFORM}/members/{account}");
    // Even an owner's permissions do not widen the scope.
    owner.patch(&membership, &json!({"roles": ["owner"]})).await.expect(200);
    for (place, role) in [(acme, "owner"), (acme, "sso-admin"), (PLATFORM, "auditor")] {
        let refused = back_office.try_invite(place, SOPHIE, role).await;
        assert_eq!(refused.reason(), "ROLE_NOT_INVITABLE", "{role}");
    }
    let root = format!("/api/organisations/{acme}");
    owner.patch(&root, &json!({"reserved_roles": ["approver"]})).await.expect(200);
    assert_eq!(back_office.try_invite(acme, SOPHIE, "approver").await.status, 403);
    let lifted = back_office.patch(&root, &json!({"reserved_roles": []})).await;
    assert_eq!(lifted.reason(), "ROLES_RESERVED");
    let branch = owner.create_organisation("Branch", Some(acme)).await;
    let other = owner.create_organisation("Other", None).await;
    let moving = format!("/api/organisations/{branch}/move-preview?new_parent_id={other}");
    assert_eq!(back_office.get(&moving).await.reason(), "ROLES_RESERVED");
    let permissions = [
        "organisations.read",
        "members.read",
        "members.remove",
        "invitations.read",
        "requests.read",
        "requests.decide",
        "applications.grant",
    ];
    let copy = json!({"key": "deputy", "permissions": permissions});
    assert_eq!(back_office.post(&format!("{root}/roles"), &copy).await.reason(), "ROLES_RESERVED");

    let invoices = example.id("applications.invoices");
    let roles = format!("/api/applications/{invoices}/roles");
    owner.post(&roles, &json!({"key": "auditor"})).await.expect(201);
    let offer = json!({"organisation_id": acme, "email": SOPHIE, "application_id": invoices, "application_roles": ["auditor"]});
    assert_eq!(back_office.post(INVITATIONS, &offer).await.reason(), "ROLE_NOT_INVITABLE");
    let invitable = json!({"key": "clerk", "invitable": true});
    let refused = back_office.post(&format!("{root}/roles"), &invitable).await;
    assert_eq!(refused.reason(), "ROLE_NOT_INVITABLE");
    let guest = json!({"key": "guest", "permissions": ["organisations.read"]});
    let guest = back_office.post(&format!("{root}/roles"), &guest).await.expect(201);
    let replacing =
        format!("/api/roles/{}?replacement=admin", guest["id"].as_str().expect("an id"));
    assert_eq!(back_office.delete(&replacing).await.reason(), "ROLE_NOT_INVITABLE");
    let link = json!({"roles": ["guest"], "allowed_domains": ["acme.example"]});
    let refused = back_office.post(&format!("{root}/join-links"), &link).await;
    assert_eq!(refused.reason(), "ROLE_NOT_INVITABLE");
    owner.post(&format!("{root}/join-links"), &link).await.expect(201);
    let listed = back_office.get(&format!("{root}/join-links")).await.expect(200).to_string();
    assert!(listed.contains("guest") && !listed.contains("/join/"), "{listed}");
    owner.patch(&membership, &json!({"roles": ["admin"]})).await.expect(200);
}

async fn its_join_link_needs_an_invitable_role(example: &Example, back_office: &Client) {
    let owner = example.owner().await;
    let acme = example.id("organisations.acme");
    let root = format!("/api/organisations/{acme}");
    let visitor =
        json!({"key": "visitor", "permissions": ["organisations.read"], "invitable": true});
    let role = owner.post(&format!("{root}/roles"), &visitor).await.expect(201);
    let link = json!({"roles": ["visitor"], "allowed_domains": ["acme.example"]});
    let link = back_office.post(&format!("{root}/join-links"), &link).await.expect(201);
    let url = link["url"].as_str().expect("a URL");
    Client::anonymous(&owner.url("")).submit(url, &[("email", "tom@acme.example")]).await;
    let invitation = eventually("the visitor's invitation", async || {
        let listed = owner.get(&format!("{INVITATIONS}?organisation_id={acme}")).await.expect(200);
        let tom =
            listed["invitations"].as_array()?.iter().find(|it| it["email"] == "tom@acme.example");
        tom?["id"].as_str().map(str::to_owned)
    })
    .await;

    let invitation = format!("{INVITATIONS}/{invitation}");
    let edited = back_office.patch(&invitation, &json!({"roles": ["guest"]})).await;
    assert_eq!(edited.reason(), "ROLE_NOT_INVITABLE");
    let role = format!("/api/roles/{}", role["id"].as_str().expect("an id"));
    owner.patch(&role, &json!({"invitable": false})).await.expect(200);
    let shown = owner.get(&format!("{invitation}?view=full")).await.expect(200);
    assert!(shown.to_string().contains("inviter_lost_right"), "{shown}");
    let reissued = back_office.post(&format!("{invitation}/reissue"), &json!({})).await;
    assert_eq!(reissued.reason(), "ROLE_NOT_INVITABLE");
}

async fn an_acceptance_needs_the_scope(example: &Example, back_office: &Client) {
    let customer = json!({"display_name": "Initech", "owner": {"email": "peter@initech.example"}});
    let onboarded = back_office.post("/api/onboardings", &customer).await.expect(201);
    let initech = onboarded["organisation"]["id"].as_str().expect("an id");
    let invitation = back_office.invite(initech, GRACE, "admin").await;

    let owner = example.owner().await;
    let grace = example.client(GRACE).await;
    let account = format!("/api/service-accounts/{}", example.id("service_accounts.back-office"));
    let change_scopes = async |scopes: Value, is_orphan: bool| {
        owner.patch(&account, &json!({"scopes": scopes})).await.expect(200);
        eventually("the organisation service knows the scopes", async || {
            let shown = owner.get(&format!("{INVITATIONS}/{invitation}?view=full")).await;
            let has_lost = shown.expect(200).to_string().contains("inviter_lost_right");
            (has_lost == is_orphan).then_some(())
        })
        .await;
    };
    change_scopes(json!([]), true).await;
    assert_eq!(grace.set_state(&invitation, "accepted").await.reason(), "INVITER_LOST_RIGHT");
    let without_scope = example.service_account("back-office").await;
    let refused = without_scope.try_invite(initech, SOPHIE, "admin").await;
    assert_eq!(refused.reason(), "ROLE_NOT_INVITABLE");

    change_scopes(json!(["administrators.appoint"]), false).await;
    grace.set_state(&invitation, "accepted").await.expect(200);
    grace.invite(initech, SOPHIE, "user").await;
}

async fn permission_checks_tell_the_truth(example: &Example) {
    let acme = example.id("organisations.acme");
    let grace = example.client(GRACE).await;
    let check = async |by: &Client, permissions: &[&str]| {
        let check = |permission| json!({"organisation_id": acme, "permission": permission});
        let checks = json!({"checks": Vec::from_iter(permissions.iter().map(check))});
        by.post("/api/permission-checks", &checks).await.expect(200)
    };
    let listed = async |query: &str| {
        let path = format!("/api/subject-permissions?organisation_id={acme}&{query}");
        let answer = grace.get(&path).await.expect(200);
        super::example::column(&answer["permissions"], "permission").join(" ")
    };

    let of_platform = ["users.manage", "users.support", "operations.manage"];
    assert_eq!(check(&grace, &of_platform).await["allowed"], json!([false, false, false]));
    assert_eq!(
        check(&example.owner().await, &of_platform).await["allowed"],
        json!([true, true, true])
    );
    let own = listed("").await;
    assert!(own.contains("owners.manage") && !own.contains("users."), "{own}");
    let places = grace.get("/api/permitted-organisations?permission=users.manage").await;
    assert_eq!(places.expect(200)["organisation_ids"], json!([]));
    let explanation = format!("/api/permission-explanation?organisation_id={acme}&permission");
    let explained = grace.get(&format!("{explanation}=users.manage")).await.expect(200);
    assert_eq!(explained["missing"], "permission");

    assert_eq!(listed("application_id=invoices").await, "invoices.pay invoices.read");
    // Grace cannot see the staff's application, so she does not learn which permissions it has.
    let internal = json!({"display_name": "Ledger", "client_id": "ledger"});
    let applications = format!("/api/organisations/{PLATFORM}/applications");
    example.owner().await.post(&applications, &internal).await.expect(201);
    let asked = ["invoices:invoices.pay", "invoices:invoice.pay", "ledger:books.read"];
    let expected = json!({"allowed": [true, false, false], "unknown_permissions": [asked[1]]});
    assert_eq!(check(&grace, &asked).await, expected);
    let explained = grace.get(&format!("{explanation}={}", asked[1])).await.expect(200);
    assert_eq!(explained["is_unknown"], true);
}
