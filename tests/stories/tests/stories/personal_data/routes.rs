//! The routes by which personal data enters Usher. Each value has a marker.

use std::fs;

use api::{
    identity::v1::{
        ApproveDeviceLoginRequest, CreateSessionRequest, Device, ReplaceEmailRequest,
        StartDeviceLoginRequest, challenge_service_client::ChallengeServiceClient,
        device_login_service_client::DeviceLoginServiceClient,
        session_service_client::SessionServiceClient,
    },
    notification::v1::{
        CreateSuppressionRequest, suppression_service_client::SuppressionServiceClient,
    },
    organisation::v1::MappedApplication,
};
use kernel::{Clock, Duration, ManualClock};
use serde_json::{Value, json};
use service::RawSettings;
use stories::{Client, PASSWORD, Platform, Process, Provisioning, ScimClient};
use testkit::{HttpSink, Reply, SmtpSink, eventually, with_token};

use crate::{
    directories::sign_in_by_sso,
    openid::scene::{Application, Scene, send, text},
    self_help::add_named_app,
    social_sign_in::connect_google,
};

/// The beginning of every marked word, then two phone numbers, an IP address and a time zone.
pub const MARKERS: [&str; 5] = ["planted", "2079460123", "2079460456", IP, "chatham"];
pub const ENROLLED: &str = "plantedenrolled@example.com";
pub const PROVISIONED: &str = "plantedprovisioned@staff.example";
pub const BOUNCED: &str = "plantedbounced@example.com";
pub const DISPOSED: &str = "planteddisposed@example.com";
const IP: &str = "203.0.113.77";

/// A platform without markers. Its member Ada is a bystander.
pub struct Site {
    pub scene: Scene,
    wiki: Application,
    callback_url: String,
    _webhooks: HttpSink,
}

/// A SCIM user and their directory.
pub struct Provisioned {
    pub id: String,
    pub staff: Provisioning,
}

impl Provisioned {
    /// Sends a second user with the same address. It waits with a conflict, and may be another person. Returns its `id`.
    pub async fn add_rival(&self) -> String {
        let user = json!({
            "userName": "plantedduplicate@staff.example", "externalId": "PlantedClaimant",
            "displayName": "PlantedRival", "emails": [{ "value": PROVISIONED, "primary": true }],
        });
        self.staff.scim.create("/Users", &user).await
    }
}

impl Site {
    pub async fn on_sqlite() -> Self {
        Self::on(Platform::embedded).await
    }

    pub async fn on_postgres() -> Self {
        Self::on(Platform::embedded_on_postgres).await
    }

    async fn on(start: impl AsyncFnOnce(RawSettings, Option<ManualClock>) -> Platform) -> Self {
        let sink = SmtpSink::start().await;
        sink.reply_to(BOUNCED, Reply::Line("550 5.1.1 PlantedReply has no mailbox"), usize::MAX);
        let mut raw = RawSettings::default();
        raw.set("smtp_url", format!("smtp://{}", sink.address()));
        raw.set("trusted_proxies", "127.0.0.1");
        // `usher users import` has the system's clock.
        let mut platform = start(raw, Some(ManualClock::running_from(Clock::System.now()))).await;
        platform.sink = Some(sink);
        let scene = Scene::on(platform).await;
        let (webhooks, callback_url) = HttpSink::start(&["200 OK"]).await;
        let wiki = json!({
            "subject_source": "old", "callback_hosts": [callback_url.split('/').nth(2)],
            "attribute_keys": ["institution", "desk"],
        });
        let wiki = scene.register(wiki).await;
        Self { scene, wiki, callback_url, _webhooks: webhooks }
    }

    /// Invites a person in vain, imports and provisions them, and signs them in by SSO in the scene's browser.
    pub async fn provisioned_person(&mut self) -> Provisioned {
        let earlier = self.invite(PROVISIONED, "Earlier").await;
        self.scene.platform.link_mailed_to(PROVISIONED).await;
        self.scene.owner.set_state(&earlier, "revoked").await.expect(200);
        self.import(json!({
            "type": "person", "subject": "PlantedSubject", "display_name": "PlantedImported",
            "given_name": "PlantedOldGiven", "family_name": "PlantedOldFamily",
            "email": PROVISIONED, "email_verified": true,
        }))
        .await;

        let staff = Provisioning::at(&self.scene.platform).await;
        let imported = staff.owner.get(&format!("/api/users?query={PROVISIONED}")).await;
        staff.vouch_for(&text(&imported.expect(200)["users"][0]["id"])).await;
        let user = json!({
            "schemas": [ScimClient::USER], "userName": PROVISIONED, "externalId": "PlantedExternal",
            "displayName": "PlantedGiven PlantedFamily",
            "name": { "givenName": "PlantedScimGiven", "familyName": "PlantedScimFamily" },
            "emails": [{ "value": PROVISIONED, "type": "work", "primary": true }],
        });
        let id = staff.scim.create("/Users", &user).await;
        staff.scim.create_group("Night shift", &[&id]).await;
        staff.scim.create_group("Day shift", &[]).await;
        let mut mapping = staff.draft("Night shift", &self.scene.trust, "user");
        mapping.applications.push(MappedApplication {
            application_id: self.wiki.id.clone(),
            roles: vec!["editor".to_owned()],
        });
        staff.create_mapping(mapping).await;
        staff.expect_roles(&self.scene.trust, &id, &["user"]).await;
        self.set_attributes(&self.scene.trust, &id, "Mapped").await;
        self.scene.cookie = sign_in_by_sso(&self.scene, &staff.issuer, PROVISIONED).await.0;
        self.scene.sign_in(&self.wiki, "scope=openid").await;
        // The log of requests keeps the name of a user who is refused.
        staff.scim.post("/Users", &user).await.expect(409);
        self.upload(PROVISIONED).await;
        Provisioned { id, staff }
    }

    /// Enrols a person, who then uses all that an account offers. Returns their client.
    pub async fn enrolled_person(&self) -> Client {
        let Scene { platform, owner, school, .. } = &self.scene;
        let first = "plantedformer@example.com";
        platform.member(owner, school, first, "user").await;
        self.confirm_address(first, ENROLLED, false).await;
        self.confirm_address(ENROLLED, "plantedrecovery@example.com", true).await;
        Box::pin(connect_google(&self.scene, ENROLLED, "PlantedIdentity")).await;
        let profile = json!({
            "display_name": "Plántedown PlantedName", "phone": "+442079460123", "locale": "de",
            "given_name": "PlantedOwnGiven", "family_name": "PlantedOwnFamily",
            "time_zone": "Pacific/Chatham", "password": PASSWORD,
        });
        owner.sign_in(ENROLLED, PASSWORD).await.patch("/api/me", &profile).await.expect(200);
        self.use_devices().await;

        let person = owner.sign_in(ENROLLED, PASSWORD).await;
        let id = text(&person.get("/api/me").await.expect(200)["id"]);
        self.set_attributes(school, &id, "Member").await;
        let name = json!({ "given_name": "PlantedNewGiven", "family_name": "PlantedNewFamily" });
        let propose = format!("/api/organisations/{school}/members/{id}/propose-name");
        owner.post(&propose, &name).await.expect(204);
        let request =
            json!({ "organisation_id": school, "role": "approver", "reason": "PlantedReason" });
        let request = self.create(&person, "/api/access-requests", &request).await;
        let decision = json!({ "status": "rejected", "reason": "PlantedDecision" });
        owner.patch(&format!("/api/access-requests/{request}"), &decision).await.expect(200);
        add_named_app(platform, &person, ENROLLED, "PlantedFactor").await;
        self.invite(ENROLLED, "Pending").await;
        self.upload(ENROLLED).await;

        let portal =
            owner.with_token(&platform.service_token("portal", &["verifications.create"]).await);
        portal.post("/api/verification-codes", &json!({ "email": ENROLLED })).await.expect(200);
        platform.nth_code_to(ENROLLED, 2).await;
        let suppression = CreateSuppressionRequest {
            email: ENROLLED.to_owned(),
            note: "PlantedNote".to_owned(),
            request_id: Clock::System.new_id().to_string(),
        };
        let mut suppressions = SuppressionServiceClient::new(platform.notification());
        suppressions.create_suppression(with_token(owner.token(), suppression)).await.unwrap();
        person
    }

    /// Keeps the enrolled person in an access review, after its email has arrived. Returns the path of its items.
    pub async fn review(&self) -> String {
        let Scene { platform, owner, school, .. } = &self.scene;
        let review = json!({ "due_at": (Clock::System.now() + Duration::days(300)).to_rfc3339() });
        let id = self
            .create(owner, &format!("/api/organisations/{school}/access-reviews"), &review)
            .await;
        eventually("the reviewer's email", async || {
            platform.texts_mailed_to(stories::OWNER).await.into_iter().find(|it| it.contains(&id))
        })
        .await;
        let path = format!("/api/access-reviews/{id}/items");
        let page = owner.get(&path).await.expect(200);
        let mut items = page["items"].as_array().unwrap().iter();
        let item = items.find(|it| it["membership"]["email"] == ENROLLED).unwrap();
        let choices = json!({ "choices": [{ "item_id": item["id"], "etag": item["etag"], "decision": "keep" }] });
        owner.post(&format!("/api/access-reviews/{id}/decisions"), &choices).await.expect(200);
        path
    }

    /// Keeps the enrolled person in an access review, and closes it. Returns the path of its items.
    pub async fn closed_review(&self) -> String {
        let owner = &self.scene.owner;
        let items = self.review().await;
        let review = items.trim_end_matches("/items");
        owner.post(&format!("{review}/close"), &json!({})).await.expect(200);
        let is_closed = async || (owner.get(review).await.body["status"] == "closed").then_some(());
        eventually("the review is closed", is_closed).await;
        items
    }

    /// Enrols a person whose address is changed, replaced and disputed. Returns their identifier.
    pub async fn disputed_person(&self) -> String {
        let Scene { platform, owner, school, .. } = &self.scene;
        let first = "planteddisputed@example.com";
        let person = platform.member(owner, school, first, "user").await;
        let id = text(&person.get("/api/me").await.expect(200)["id"]);
        self.confirm_address(first, "plantedchanged@example.com", false).await;
        let replacement = ReplaceEmailRequest {
            user_id: id.clone(),
            email: "plantedreplacement@example.com".to_owned(),
            password: PASSWORD.to_owned(),
        };
        let mut challenges = ChallengeServiceClient::new(platform.identity());
        challenges.replace_email(with_token(owner.token(), replacement)).await.unwrap();
        let undo = eventually("the link that undoes the change", async || {
            let mails = platform.texts_mailed_to(first).await.join(" ");
            mails.split_whitespace().find(|it| it.contains("/undo-address/")).map(String::from)
        })
        .await;
        person.submit_with_cookie(&undo, &[], "").await;

        // These two columns copy others of their row, after an SMS code and in the data of earlier releases.
        let copy = "UPDATE users SET confirmed_phone = '+442079460123', given_up_email = email
            WHERE former_email <> ''";
        self.scene.platform.execute("identity", copy).await;
        // Retention leaves such a row only after days.
        let pruned = "INSERT INTO pruned_locales (user_id, locale)
            SELECT invitee_id, 'planted' FROM invitations WHERE email = 'planteddisputed@example.com'";
        self.scene.platform.execute("organisation", pruned).await;
        id
    }

    /// Enrols an administrator who creates a join link. Returns their identifier.
    pub async fn creator_of_join_link(&self) -> String {
        let Scene { platform, owner, school, .. } = &self.scene;
        let person = platform.member(owner, school, "plantedcreator@example.com", "admin").await;
        let link = json!({ "allowed_domains": ["pupils.example"] });
        self.create(&person, &format!("/api/organisations/{school}/join-links"), &link).await;
        text(&person.get("/api/me").await.expect(200)["id"])
    }

    /// Provisions a person who loses two memberships, whose attributes wait for a return. Returns their identifier.
    pub async fn former_member(&self, staff: &Provisioning) -> String {
        let Scene { owner, trust, school, .. } = &self.scene;
        let id = staff.scim.create_user("plantedleaver@staff.example", "PlantedLeaver").await;
        let group = staff.scim.create_group("Late shift", &[&id]).await;
        staff.map("Late shift", trust, "user").await;
        staff.expect_roles(trust, &id, &["user"]).await;
        self.set_attributes(trust, &id, "Lapsed").await;

        let members = format!("/api/organisations/{school}/members");
        owner.post(&members, &json!({ "user_id": id, "roles": ["user"] })).await.expect(201);
        self.set_attributes(school, &id, "Removed").await;
        owner.delete(&format!("{members}/{id}")).await.expect(204);

        let leave = json!([{ "op": "remove", "path": "members" }]);
        assert!(staff.scim.patch(&format!("/Groups/{group}"), leave).await.status < 300);
        staff.expect_roles(trust, &id, &[]).await;
        id
    }

    /// Gives a member attributes. `label` makes the markers unique.
    async fn set_attributes(&self, organisation: &str, member: &str, label: &str) {
        let attributes = json!({
            "institution": format!("Planted{label}Institution"), "desk": format!("Planted{label}Desk"),
        });
        let path = format!("/api/organisations/{organisation}/members/{member}");
        self.scene.owner.patch(&path, &json!({ "attributes": attributes })).await.expect(200);
    }

    /// Invites a person whose mail server refuses the email.
    pub async fn bounced_invitee(&self) {
        self.invite(BOUNCED, "Bounced").await;
        self.upload(BOUNCED).await;
    }

    /// Invites a person, and lets time pass until their unused account is removed. Returns its identifier.
    pub async fn disposed_invitee(&mut self) -> String {
        self.scene.owner = self.scene.platform.owner().await;
        let invitation = self.invite(DISPOSED, "Disposed").await;
        let Scene { platform, owner, .. } = &self.scene;
        platform.link_mailed_to(DISPOSED).await;
        owner.set_state(&invitation, "revoked").await.expect(200);
        let search = format!("/api/users?query={DISPOSED}");
        let id = text(&owner.get(&search).await.expect(200)["users"][0]["id"]);
        let owner = eventually("the unused account is removed", async || {
            platform.clock.as_ref().expect("a clock").advance(Duration::hours(25));
            let owner = platform.owner().await;
            owner.post("/api/users/dispose-unused", &json!({})).await.expect(200);
            let found = owner.get(&search).await.expect(200);
            (found["users"] == json!([])).then_some(owner)
        })
        .await;
        self.scene.owner = owner;
        id
    }

    pub async fn erase(&self, id: &str) {
        self.scene.owner.delete(&format!("/api/users/{id}")).await.expect(204);
    }

    /// Invites a person to the trust with every field. `label` makes the markers unique.
    async fn invite(&self, email: &str, label: &str) -> String {
        let mut invitation = json!({
            "organisation_id": self.scene.trust, "email": email, "role": "user", "phone": "+442079460456",
            "application_id": self.wiki.id, "callback_url": format!("{}/PlantedCallback", self.callback_url),
            "attributes": { "desk": format!("Planted{label}Desk") },
        });
        for field in [
            "display_name",
            "first_name",
            "last_name",
            "institution",
            "personal_message",
            "source_id",
        ] {
            invitation[field] = json!(format!("Planted{label}{field}"));
        }
        self.create(&self.scene.owner, "/api/organisation-invitations", &invitation).await
    }

    /// Creates a resource with an idempotency key, so that the answer is stored. Returns its identifier.
    async fn create(&self, caller: &Client, path: &str, body: &Value) -> String {
        let request = self.scene.http.post(caller.url(path)).bearer_auth(caller.token()).json(body);
        let reply =
            send(request.header("idempotency-key", Clock::System.new_id().to_string())).await;
        assert_eq!(reply.status, 201, "{reply:?}");
        text(&serde_json::from_str::<Value>(&reply.body).unwrap()["id"])
    }

    /// Uploads a list with a valid and a malformed row about a person, and does not start it.
    async fn upload(&self, email: &str) {
        let Scene { owner, school, .. } = &self.scene;
        let upper = email.to_uppercase();
        let content = format!(
            "email,display_name,institution,desk,membership_expires_at\n\
             {email},PlantedRow,PlantedRowInstitution,PlantedRowDesk,\n\
             {upper},PlantedRow,PlantedRowInstitution,PlantedRowDesk,PlantedCell\n"
        );
        let columns = json!([{ "name": "attributes.desk", "header": "desk" }]);
        let path = format!("/api/organisations/{school}/invitation-imports");
        let id =
            self.create(owner, &path, &json!({ "content": content, "columns": columns })).await;
        eventually("the list is checked", async || {
            let import = owner.get(&format!("/api/invitation-imports/{id}")).await.expect(200);
            (import["status"] != "checking").then_some(())
        })
        .await;
    }

    async fn import(&self, person: Value) {
        let folder = self.scene.platform.folder();
        fs::write(folder.join("in.jsonl"), format!("{person}\n")).unwrap();
        let url = self.scene.platform.data_url();
        let arguments = ["users", "import", "in.jsonl", "--source", "old", "--data-dir", "."];
        let mut process =
            Process::start(&folder, "users", &arguments, &[("USHER_DATABASE_URL", url.as_str())]);
        assert!(process.exit().await.success(), "{}{}", process.stdout(), process.stderr());
    }

    pub async fn confirm_address(&self, present: &str, new: &str, is_recovery: bool) {
        let person = self.scene.platform.anonymous().sign_in(present, PASSWORD).await;
        let cookie = person.sign_in_at_the_page(present, PASSWORD).await;
        let change = json!({ "email": new, "password": PASSWORD, "recovery": is_recovery });
        person.post("/api/me/email", &change).await.expect(204);
        let link = self.scene.platform.link_mailed_to(new).await;
        let confirmed = person.submit_with_cookie(&link, &[], &cookie).await;
        assert!(confirmed.status < 400, "{}", confirmed.page);
    }

    /// Signs in from a marked network, and in a marked browser that approves a device login.
    async fn use_devices(&self) {
        let Scene { platform, owner, http, .. } = &self.scene;
        let credentials = json!({ "email": ENROLLED, "password": PASSWORD });
        let request = http.post(owner.url("/api/sessions")).header("x-forwarded-for", IP);
        assert_eq!(send(request.json(&credentials)).await.status, 201);

        let request = CreateSessionRequest {
            email: ENROLLED.to_owned(),
            password: PASSWORD.to_owned(),
            device: Some(Device {
                name: "PlantedBrowser".to_owned(),
                is_browser: true,
                ..Default::default()
            }),
        };
        let session = SessionServiceClient::new(platform.identity()).create_session(request).await;
        let token = session.unwrap().into_inner().tokens.unwrap().access_token;
        let mut logins = DeviceLoginServiceClient::new(platform.identity());
        let start = StartDeviceLoginRequest { device_name: "PlantedTerminal".to_owned() };
        let user_code = logins.start_device_login(start).await.unwrap().into_inner().user_code;
        let approval = with_token(&token, ApproveDeviceLoginRequest { user_code });
        logins.approve_device_login(approval).await.unwrap();
    }
}
