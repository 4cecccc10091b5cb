//! What Okta sends, according to its documentation. No live tenant was recorded.

use stories::PASSWORD;

use super::*;

stories::on_both_databases!(
    #[long_on_sqlite]
    okta_provisions_from_its_catalogue,
    #[long_on_sqlite]
    okta_provisions_from_its_wizard
);

async fn okta_provisions_from_its_catalogue(platform: Platform) {
    provision(&platform, false).await;
}

async fn okta_provisions_from_its_wizard(platform: Platform) {
    provision(&platform, true).await;
}

/// Okta's client. An integration from the wizard sends PUT where one from the catalogue sends PATCH.
struct Okta<'a> {
    scim: &'a ScimClient,
    uses_put: bool,
}

impl Okta<'_> {
    async fn find_user(&self, email: &str) -> Vec<String> {
        let path = format!("/Users?filter=userName eq \"{email}\"&startIndex=1&count=100");
        find(self.scim, &path).await
    }

    async fn assign(&self, email: &str, given_name: &str, family_name: &str) -> String {
        assert!(self.find_user(email).await.is_empty());
        let user = json!({
            "schemas": [ScimClient::USER],
            "userName": email,
            "name": { "givenName": given_name, "familyName": family_name },
            "emails": [{ "primary": true, "value": email, "type": "work" }],
            "displayName": format!("{given_name} {family_name}"),
            "locale": "en-GB",
            "externalId": format!("00u7{given_name}"),
            "groups": [],
            "password": PASSWORD,
            "active": true,
        });
        let created = self.scim.post("/Users", &user).await.expect(201);
        for sent in ["userName", "name", "emails", "externalId", "active"] {
            assert_eq!(created[sent], user[sent], "{sent}");
        }
        assert!(!created.to_string().contains(PASSWORD));
        text(&created["id"])
    }

    /// Reads a user, and sends all of it back with one change.
    async fn put_user(&self, user: &str, attribute: &str, value: Value) -> Value {
        let path = format!("/Users/{user}");
        let mut whole = self.scim.get(&path).await.expect(200);
        whole[attribute] = value;
        whole["groups"] = json!([]);
        self.scim.put(&path, &whole).await.expect(200)
    }

    async fn set_active(&self, user: &str, is_active: bool) {
        let changed = if self.uses_put {
            self.put_user(user, "active", json!(is_active)).await
        } else {
            let change = json!([{ "op": "replace", "value": { "active": is_active } }]);
            self.scim.patch(&format!("/Users/{user}"), change).await.expect(200)
        };
        assert_eq!(changed["active"], is_active);
    }

    /// Pushes a group, so that it has these members. `operations` say the same as a PATCH.
    async fn push(&self, id: &str, name: &str, users: &[&str], operations: Value) {
        let path = format!("/Groups/{id}");
        if self.uses_put {
            let group = json!({ "schemas": [ScimClient::GROUP], "id": id, "displayName": name, "members": members(users) });
            assert_eq!(self.scim.put(&path, &group).await.expect(200)["displayName"], name);
        } else {
            // The name comes with every change.
            let rename = json!([{ "op": "replace", "value": { "id": id, "displayName": name } }]);
            self.scim.patch(&path, rename).await.expect(204);
            self.scim.patch(&path, operations).await.expect(204);
        }
        assert_members(self.scim, id, users).await;
    }
}

fn members(users: &[&str]) -> Value {
    users.iter().map(|id| json!({ "value": id, "display": "somebody@staff.example" })).collect()
}

async fn provision(platform: &Platform, uses_put: bool) {
    let staff = Provisioning::at(platform).await;
    let scim = &staff.scim;
    let okta = Okta { scim, uses_put };

    // The test of the credentials. The platform owner has an account, which is not listed.
    assert!(find(scim, "/Users?startIndex=1&count=2").await.is_empty());
    assert!(find(scim, "/Groups?startIndex=1&count=100").await.is_empty());

    let grace = &*okta.assign(GRACE, "Grace", "Hopper").await;
    let alan = &*okta.assign(ALAN, "Alan", "Turing").await;
    let joan = &*okta.assign("joan@staff.example", "Joan", "Clarke").await;
    assert_eq!(okta.find_user(&GRACE.to_uppercase()).await, [grace]);
    // The password was a placeholder.
    assert_ne!(platform.anonymous().try_sign_in(GRACE, PASSWORD).await.status, 201);

    // An import reads page after page.
    let mut imported = Vec::new();
    for start in [1, 3] {
        let page = scim.get(&format!("/Users?startIndex={start}&count=2")).await.expect(200);
        assert!(page["totalResults"] == 3 && page["startIndex"] == start, "{page}");
        let users = page["Resources"].as_array().expect("users");
        imported.extend(users.iter().map(|it| text(&it["id"])));
    }
    let mut all = [grace, alan, joan];
    all.sort_unstable();
    imported.sort();
    assert_eq!(imported, all);

    okta.put_user(grace, "name", json!({ "givenName": "Grace", "familyName": "Murray" })).await;
    assert_eq!(account(&staff, grace).await["display_name"], "Grace Murray");

    let by_name = "/Groups?filter=displayName eq \"Teachers\"&startIndex=1&count=100";
    assert!(find(scim, by_name).await.is_empty());
    let group = &*scim.create_group("Teachers", &[]).await;
    let add = json!([{ "op": "add", "path": "members", "value": members(&[grace, alan]) }]);
    okta.push(group, "Teachers", &[grace, alan], add).await;
    assert_eq!(find(scim, by_name).await, [group]);

    // The mapping finds a group that has members already.
    let school = staff.owner.create_organisation("School", None).await;
    staff.map("Teachers", &school, "approver").await;
    for user in [grace, alan] {
        staff.expect_roles(&school, user, &["approver"]).await;
    }

    let exchange = json!([
        { "op": "remove", "path": format!("members[value eq \"{alan}\"]") },
        { "op": "add", "path": "members", "value": members(&[joan]) },
    ]);
    okta.push(group, "Faculty", &[grace, joan], exchange).await;
    staff.expect_roles(&school, alan, &[]).await;
    staff.expect_roles(&school, joan, &["approver"]).await;
    let replace = json!([{ "op": "replace", "path": "members", "value": members(&[grace]) }]);
    okta.push(group, "Faculty", &[grace], replace).await;
    staff.expect_roles(&school, joan, &[]).await;

    // Okta never deletes a user, and finds her again when she is reassigned.
    okta.set_active(grace, false).await;
    assert_eq!(account(&staff, grace).await["status"], "suspended");
    staff.expect_roles(&school, grace, &[]).await;
    assert_eq!(okta.find_user(GRACE).await, [grace]);
    okta.set_active(grace, true).await;
    staff.expect_roles(&school, grace, &["approver"]).await;

    scim.delete(&format!("/Groups/{group}")).await.expect(204);
    staff.expect_roles(&school, grace, &[]).await;
}
