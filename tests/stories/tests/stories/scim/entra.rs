//! What Microsoft Entra ID sends, according to its documentation. No live tenant was recorded.

use stories::Answer;

use super::*;

stories::on_both_databases!(
    #[long_on_sqlite]
    entra_id_provisions_by_default,
    #[long_on_sqlite]
    entra_id_provisions_with_its_flag
);

const ENTERPRISE: &str = "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User";
const WORK_EMAIL: &str = "emails[type eq \"work\"].value";
/// The principal name of Grace. Its domain is not one of the directory's.
const PRINCIPAL: &str = "G.Hopper@tenant.example";
const OBJECT_ID: &str = "5d1e7c52-90ab-4f3e-8c11-6b2f0d94a7e3";

async fn entra_id_provisions_by_default(platform: Platform) {
    provision(&platform, None).await;
}

async fn entra_id_provisions_with_its_flag(platform: Platform) {
    provision(&platform, Some("aadOptscim062020")).await;
}

/// Entra ID's client. The flag in its tenant URL chooses the dialect.
struct Entra<'a>(&'a ScimClient);

impl Entra<'_> {
    fn op(&self, name: &str) -> String {
        if self.0.flag.is_some() { name.to_lowercase() } else { name.to_owned() }
    }

    async fn find(&self, endpoint: &str, filter: &str) -> Vec<String> {
        let excluded = if endpoint == "Groups" { "excludedAttributes=members&" } else { "" };
        find(self.0, &format!("/{endpoint}?{excluded}filter={}", filter.replace(' ', "+"))).await
    }

    /// With the flag, all attributes without a filter share one operation.
    async fn replace(&self, resource: &str, changes: &[(&str, Value)]) -> Answer {
        let mut operations = Vec::new();
        let mut together = serde_json::Map::new();
        for (path, value) in changes {
            if self.0.flag.is_some() && !path.contains('[') {
                together.insert((*path).to_owned(), value.clone());
            } else {
                operations.push(json!({ "op": self.op("Replace"), "path": path, "value": value }));
            }
        }
        if !together.is_empty() {
            operations.push(json!({ "op": "replace", "value": together }));
        }
        self.0.patch(resource, operations.into()).await
    }

    fn boolean(&self, value: bool) -> Value {
        match (self.0.flag, value) {
            (Some(_), _) => json!(value),
            (None, true) => json!("True"),
            (None, false) => json!("False"),
        }
    }

    async fn set_active(&self, user: &str, is_active: bool) {
        let value = self.boolean(is_active);
        let change = json!([{ "op": self.op("Replace"), "path": "active", "value": value }]);
        let changed = self.0.patch(&format!("/Users/{user}"), change).await.expect(200);
        assert_eq!(changed["active"], is_active);
    }

    async fn add_members(&self, group: &str, users: &[&str]) {
        let members = Vec::from_iter(users.iter().map(|id| json!({ "$ref": null, "value": id })));
        let change = json!([{ "op": self.op("Add"), "path": "members", "value": members }]);
        self.0.patch(&format!("/Groups/{group}"), change).await.expect(204);
    }

    async fn remove_member(&self, group: &str, user: &str) {
        let change = match self.0.flag {
            Some(_) => json!({ "op": "remove", "path": format!("members[value eq \"{user}\"]") }),
            // By the RFC, this would empty the group.
            None => {
                json!({ "op": "Remove", "path": "members", "value": [{ "$ref": null, "value": user }] })
            }
        };
        self.0.patch(&format!("/Groups/{group}"), json!([change])).await.expect(204);
    }
}

async fn provision(platform: &Platform, flag: Option<&'static str>) {
    let mut staff = Provisioning::at(platform).await;
    staff.scim.flag = flag;
    let entra = Entra(&staff.scim);

    // Test Connection, first with a mistyped token.
    let nobody = "\"c07a41de-22f5-4b69-b3d8-95e0a6c1f274\"";
    let mistyped = ScimClient::new(&staff.scim.url, &format!("{}x", staff.scim.token));
    mistyped.get(&format!("/Users?filter=userName eq {nobody}")).await.expect(401);
    assert!(entra.find("Users", &format!("userName eq {nobody}")).await.is_empty());
    assert!(entra.find("Groups", &format!("displayName eq {nobody}")).await.is_empty());

    let alan = staff.scim.create_user(ALAN, "Alan Turing").await;
    let grace = create_grace(&staff).await;
    change_grace(&staff, &grace, &alan).await;
    grant_and_take_roles(&staff, &grace, &alan).await;
    delete_grace(&staff, &grace).await;
    assert!(platform.texts_mailed_to(GRACE).await.is_empty());
}

async fn create_grace(staff: &Provisioning) -> String {
    let entra = Entra(&staff.scim);
    let by_name = format!("userName eq \"{PRINCIPAL}\"");
    assert!(entra.find("Users", &by_name).await.is_empty());
    let user = json!({
        "schemas": [ScimClient::USER, ENTERPRISE],
        "externalId": OBJECT_ID,
        "userName": PRINCIPAL,
        "active": true,
        "displayName": "Hopper, Grace",
        "emails": [{ "primary": true, "type": "work", "value": GRACE }],
        "meta": { "resourceType": "User" },
        "name": { "formatted": "Grace Hopper", "familyName": "Hopper", "givenName": "Grace" },
        "roles": [],
        ENTERPRISE: { "department": "Computing" },
    });
    let grace = staff.scim.create("/Users", &user).await;
    let read = staff.scim.get(&format!("/Users/{grace}")).await.expect(200);
    for sent in ["externalId", "userName", "active", "displayName", "emails", "name"] {
        assert_eq!(read[sent], user[sent], "{sent}");
    }
    assert_eq!(read["meta"]["location"], format!("{}/Users/{grace}", staff.scim.url));
    assert_eq!(staff.scim.post("/Users", &user).await.expect(409)["scimType"], "uniqueness");
    let by_id = format!("externalId eq \"{OBJECT_ID}\"");
    let by_both = format!("{by_name} and {by_id}");
    for filter in [by_name, by_id, by_both, format!("{WORK_EMAIL} eq \"{GRACE}\"")] {
        assert_eq!(entra.find("Users", &filter).await, [&*grace], "{filter}");
    }
    let created = account(staff, &grace).await;
    assert_eq!([&created["email"], &created["display_name"]], [GRACE, "Grace Hopper"]);
    assert_eq!(created["status"], "active");
    grace
}

/// Grace marries, and gets a phone and a manager.
async fn change_grace(staff: &Provisioning, grace: &str, manager: &str) {
    let entra = Entra(&staff.scim);
    let path = format!("/Users/{grace}");
    let department = format!("{ENTERPRISE}:department");
    let changes = [
        (WORK_EMAIL, json!("murray@staff.example")),
        ("name.familyName", json!("Murray")),
        // She has no phone number yet that could be replaced.
        ("phoneNumbers[type eq \"mobile\"].value", json!("(020) 7946 0000")),
        ("addresses[type eq \"work\"].locality", json!("Arlington")),
        (&*department, json!("Research")),
    ];
    entra.replace(&path, &changes).await.expect(200);
    let manager =
        if staff.scim.flag.is_some() { json!(manager) } else { json!([{ "value": manager }]) };
    let attribute = format!("{ENTERPRISE}:manager");
    let change = json!([{ "op": entra.op("Add"), "path": attribute, "value": manager }]);
    staff.scim.patch(&path, change).await.expect(200);
    let read = staff.scim.get(&path).await.expect(200);
    assert_eq!(read["phoneNumbers"][0]["value"], "(020) 7946 0000");
    assert_eq!(read["emails"].as_array().expect("emails").len(), 1);

    // One refused attribute discards the others.
    let changes = [("name.givenName", json!("Eve")), (WORK_EMAIL, json!("eve@example.com"))];
    assert_eq!(entra.replace(&path, &changes).await.expect(400)["scimType"], "invalidValue");
    assert_eq!(staff.scim.get(&path).await.expect(200)["name"], read["name"]);
    let changed = account(staff, grace).await;
    assert_eq!(changed["email"], "murray@staff.example");
    assert_eq!(changed["display_name"], "Grace Murray");
}

async fn grant_and_take_roles(staff: &Provisioning, grace: &str, alan: &str) {
    let entra = Entra(&staff.scim);
    let school = staff.owner.create_organisation("School", None).await;
    // The mapping waits for its group.
    staff.map("teachers", &school, "approver").await;
    let group = json!({
        "schemas": [ScimClient::GROUP, "http://schemas.microsoft.com/2006/11/ResourceManagement/ADSCIM/2.0/Group"],
        "externalId": "e94b0c6f-3a57-4d20-9f86-17c2d5b8a041",
        "displayName": "Teachers",
        "meta": { "resourceType": "Group" },
    });
    let teachers = staff.scim.create("/Groups", &group).await;
    assert_eq!(staff.scim.post("/Groups", &group).await.expect(409)["scimType"], "uniqueness");
    assert_eq!(entra.find("Groups", "displayName eq \"Teachers\"").await, [&*teachers]);

    entra.add_members(&teachers, &[grace, alan]).await;
    staff.expect_roles(&school, grace, &["approver"]).await;
    staff.expect_roles(&school, alan, &["approver"]).await;
    // Alan gets a role of his own, which no group takes away.
    let member = format!("/api/organisations/{school}/members/{alan}");
    staff.owner.patch(&member, &json!({ "roles": ["approver", "user"] })).await.expect(200);
    let path = format!("/Groups/{teachers}");
    let read = staff.scim.get(&format!("{path}?excludedAttributes=members")).await.expect(200);
    assert!(read["displayName"] == "Teachers" && read.get("members").is_none(), "{read}");

    entra.replace(&path, &[("displayName", json!("Faculty"))]).await.expect(204);
    let origins = staff.membership(&school, alan).await.expect("a member").role_origins;
    let [origin] = &origins[..] else { panic!("{origins:?}") };
    assert_eq!([&origin.role, &origin.directory_display_name], ["approver", "Entra"]);
    assert_eq!(origin.groups, ["Faculty"]);

    let has_alan = format!("id eq \"{teachers}\" and members[value eq \"{alan}\"]");
    assert_eq!(entra.find("Groups", &has_alan).await, [&*teachers]);
    entra.remove_member(&teachers, alan).await;
    assert!(entra.find("Groups", &has_alan).await.is_empty());
    assert_members(&staff.scim, &teachers, &[grace]).await;
    staff.expect_roles(&school, alan, &["user"]).await;

    // Grace is unassigned, and assigned again.
    entra.set_active(grace, false).await;
    staff.expect_roles(&school, grace, &[]).await;
    assert_eq!(entra.find("Users", &format!("userName eq \"{PRINCIPAL}\"")).await, [grace]);
    entra.set_active(grace, true).await;
    staff.expect_roles(&school, grace, &["approver"]).await;

    staff.scim.delete(&path).await.expect(204);
    staff.scim.get(&path).await.expect(404);
    staff.expect_roles(&school, grace, &[]).await;
}

/// Entra ID renames a deleted user, and sends DELETE a month later.
async fn delete_grace(staff: &Provisioning, grace: &str) {
    let entra = Entra(&staff.scim);
    let path = format!("/Users/{grace}");
    let prefix = OBJECT_ID.replace('-', "");
    let changes = [
        ("userName", json!(format!("{prefix}{PRINCIPAL}"))),
        (WORK_EMAIL, json!(format!("{prefix}murray@staff.example"))),
        ("active", entra.boolean(false)),
    ];
    assert_eq!(entra.replace(&path, &changes).await.expect(200)["active"], false);
    staff.scim.delete(&path).await.expect(204);
    staff.scim.get(&path).await.expect(404);
    let kept = account(staff, grace).await;
    assert_eq!([&kept["email"], &kept["status"]], ["murray@staff.example", "suspended"]);
}
