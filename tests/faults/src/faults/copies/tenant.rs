use api::organisation::v1::MappedApplication;
use serde_json::{Value, json};
use stories::{Platform, Provisioning};
use testkit::{HttpSink, eventually};

/// A change of one person.
#[derive(Clone, Copy, Debug)]
pub(super) enum Step {
    Suspend,
    Resume,
    Deactivate,
    Reactivate,
    Rename,
    LeaveGroup,
    JoinGroup,
    Erase,
}

/// A root whose people are administrators, and use its application, through a group of a directory.
pub(super) struct Tenant<'a> {
    pub people: Vec<String>,
    /// The application's endpoint.
    pub webhooks: HttpSink,
    staff: &'a Provisioning,
    name: String,
    root: String,
    application: String,
    group: String,
    /// A service account that is an administrator, too.
    robot: String,
    renames: u32,
}

fn id(resource: &Value) -> String {
    resource["id"].as_str().expect("an id").to_owned()
}

impl<'a> Tenant<'a> {
    /// Creates the tenant, and waits until its people have their rights.
    pub async fn new(
        platform: &Platform,
        staff: &'a Provisioning,
        name: &str,
        people: usize,
    ) -> Self {
        let owner = &staff.owner;
        let root = owner.create_organisation(name, None).await;
        let (webhooks, url) = HttpSink::start(&[]).await;
        let host = url.split('/').nth(2);
        let wiki = json!({ "display_name": "Wiki", "callback_hosts": [host], "access_url": url });
        let wiki = owner.post(&format!("/api/organisations/{root}/applications"), &wiki).await;
        let application = id(&wiki.expect(201)["application"]);
        let role = json!({ "key": "editor" });
        owner.post(&format!("/api/applications/{application}/roles"), &role).await.expect(201);
        let mut mapping = staff.draft(name, &root, "admin");
        let roles = vec!["editor".to_owned()];
        mapping.applications.push(MappedApplication { application_id: application.clone(), roles });
        staff.create_mapping(mapping).await;
        let (robot, _) = platform.service_account(name, &[]).await;
        let member = json!({ "user_id": robot, "roles": ["admin"], "is_service_account": true });
        owner.post(&format!("/api/organisations/{root}/members"), &member).await.expect(201);
        let mut this = Self {
            people: Vec::new(),
            webhooks,
            staff,
            name: name.to_owned(),
            root,
            application,
            group: staff.scim.create_group(name, &[]).await,
            robot,
            renames: 0,
        };
        for _ in 0..people {
            this.join().await;
        }
        this.until_allowed(&Vec::from_iter(0..people)).await;
        this
    }

    /// Provisions one more person, and adds them to the group.
    pub async fn join(&mut self) {
        let number = self.people.len();
        let email = format!("{}.{number}@staff.example", self.name);
        // Without a stable identifier, a reactivated user would wait for a sign-in.
        let user =
            json!({ "userName": email, "displayName": "Ada", "externalId": kernel::random_id() });
        self.people.push(self.staff.scim.create("/Users", &user).await);
        assert!(self.apply(Step::JoinGroup, number).await);
    }

    /// Makes a change. Returns false if it is refused, as for an erased person.
    pub async fn apply(&mut self, step: Step, person: usize) -> bool {
        let Provisioning { owner, scim, .. } = self.staff;
        let id = &self.people[person];
        let account = format!("/api/users/{id}");
        let replace = async |value: Value| {
            scim.patch(&format!("/Users/{id}"), json!([{ "op": "replace", "value": value }])).await
        };
        let members = async |op: &str| {
            let change = json!([{ "op": op, "path": "members", "value": [{ "value": id }] }]);
            scim.patch(&format!("/Groups/{}", self.group), change).await
        };
        let answer = match step {
            Step::Suspend => owner.patch(&account, &json!({ "status": "suspended" })).await,
            Step::Resume => owner.patch(&account, &json!({ "status": "active" })).await,
            Step::Deactivate => replace(json!({ "active": false })).await,
            Step::Reactivate => replace(json!({ "active": true })).await,
            Step::Rename => {
                self.renames += 1;
                let name = format!("renamed{}", self.renames);
                let email = format!("{}.{name}@staff.example", self.name);
                replace(json!({ "userName": email, "displayName": name })).await
            }
            Step::LeaveGroup => members("remove").await,
            Step::JoinGroup => members("add").await,
            Step::Erase => owner.delete(&account).await,
        };
        assert!(answer.status < 500 && answer.status != 429, "{step:?}: {answer:?}");
        answer.status < 300
    }

    /// Deletes the service account.
    pub async fn delete_robot(&self) {
        self.staff.owner.delete(&format!("/api/service-accounts/{}", self.robot)).await.expect(204);
    }

    /// Waits until exactly these people may invite, and use the application.
    pub async fn until_allowed(&self, people: &[usize]) {
        for (number, person) in self.people.iter().enumerate() {
            let should = people.contains(&number);
            eventually(&format!("person {number} has rights: {should}"), async || {
                (self.checks(person).await == [should; 2]).then_some(())
            })
            .await;
        }
    }

    /// Returns whether a subject may invite, and whether it has the application's role.
    async fn checks(&self, subject: &str) -> [bool; 2] {
        let owner = &self.staff.owner;
        let check = json!({ "organisation_id": self.root, "permission": "invitations.create", "subject_id": subject });
        let check = owner.post("/api/permission-checks", &json!({ "checks": [check] })).await;
        let access = format!("/api/applications/{}/access/{subject}", self.application);
        let access = owner.get(&access).await;
        assert!(matches!(access.status, 200 | 404), "{access:?}");
        [check.expect(200)["allowed"][0] == true, access.body["roles"][0] == "editor"]
    }

    /// Describes each person and the service account, without anything that tells two tenants apart.
    pub async fn rights(&self) -> Vec<String> {
        let mut lines = Vec::new();
        for subject in self.people.iter().chain([&self.robot]) {
            let member = self.staff.membership(&self.root, subject).await;
            let member = member.map(|it| (it.state(), it.roles, it.email, it.display_name));
            lines.push(
                format!("{:?} {member:?}", self.checks(subject).await).replace(&self.name, ""),
            );
        }
        lines
    }

    /// Returns the audit log's changes of each person's account, in alphabetical order.
    pub async fn audit_actions(&self) -> Vec<Vec<String>> {
        let mut all = Vec::new();
        for person in &self.people {
            let path = format!("/api/audit-records?target_id={person}&page_size=100");
            let page = self.staff.owner.get(&path).await.expect(200);
            let records = page["records"].as_array().expect("records").iter();
            // The way to the same memberships may differ. An erasure also records the end of one that came late.
            let records = records.filter(|it| it["target_kind"] == "user");
            let actions = records.filter_map(|it| it["action"].as_str()).map(str::to_owned);
            let mut actions = Vec::from_iter(actions.filter(|it| it.starts_with("users.")));
            actions.sort();
            all.push(actions);
        }
        all
    }
}
