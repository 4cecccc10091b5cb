//! Each reader sees only their part of a person: on pages, over REST and over gRPC.

use api::{
    identity::v1::{
        GetSignInStatusRequest, GetUserRequest, ListSignInsRequest, UnlockUserRequest,
        session_service_client::SessionServiceClient, user_service_client::UserServiceClient,
    },
    notification::v1::{ListDeliveriesRequest, delivery_service_client::DeliveryServiceClient},
    organisation::v1::{
        ListMembershipsRequest, ListOwnInvitationsRequest, ListSubjectMembershipsRequest,
        Membership, invitation_service_client::InvitationServiceClient,
        membership_service_client::MembershipServiceClient,
    },
};
use kernel::Uuid;
use serde_json::{Value, json};
use stories::{Client, OWNER, PASSWORD, Platform};
use testkit::{eventually, with_token};
use tonic::Code;

use crate::openid::scene::text;

const TOM: &str = "tom@example.com";
const ADMIN: &str = "admin@example.com";
const HELP_DESK: &str = "hal@example.com";
/// What only staff see on Tom's page: other tenants, his lockout, his network and his account's emails.
const FOR_STAFF: [&str; 6] = [
    "Rival Trust",
    "Third Trust",
    "Locked after wrong passwords",
    "Wrong password",
    "127.0.0.1</span>",
    "Link to choose a new password",
];

/// Tom belongs to a trust, its school and a rival, and is invited by a third tenant. He is locked out.
struct Scene {
    platform: Platform,
    trust: String,
    school: String,
    rival: String,
    tom: String,
    admin: Client,
    help_desk: Client,
}

impl Scene {
    async fn set() -> Self {
        let platform = Platform::on_sqlite().await;
        let owner = platform.owner().await;
        let trust = owner.create_organisation("North Trust", None).await;
        let school = owner.create_organisation("Hillside", Some(&trust)).await;
        let nursery = owner.create_organisation("Nursery", Some(&trust)).await;
        let rival = owner.create_organisation("Rival Trust", None).await;
        let third = owner.create_organisation("Third Trust", None).await;
        let admin = platform.member(&owner, &trust, ADMIN, "admin").await;
        let help_desk =
            platform.member(&owner, &Uuid::nil().to_string(), HELP_DESK, "helpdesk").await;
        let tom = platform.member(&owner, &trust, TOM, "user").await;
        for organisation in [&school, &rival] {
            let invitation = owner.invite(organisation, TOM, "user").await;
            tom.set_state(&invitation, "accepted").await.expect(200);
        }
        owner.invite(&third, TOM, "user").await;
        owner.invite(&nursery, TOM, "user").await;
        // Only one of these two invitees has an account that has been used.
        platform.member(&owner, &rival, "known@example.com", "user").await;
        for email in ["known@example.com", "fresh@example.com"] {
            admin.invite(&trust, email, "user").await;
        }
        let tom = text(&tom.get("/api/me").await.expect(200)["id"]);
        platform.anonymous().post("/api/forgotten-password", &json!({ "email": TOM })).await;
        Self { platform, trust, school, rival, tom, admin, help_desk }
    }

    async fn members(&self, request: ListMembershipsRequest) -> Vec<Membership> {
        let request = ListMembershipsRequest { organisation_id: self.trust.clone(), ..request };
        let mut memberships = MembershipServiceClient::new(self.platform.organisation());
        let listed = memberships.list_memberships(with_token(self.admin.token(), request)).await;
        listed.expect("the members").into_inner().memberships
    }

    async fn check_pages(&self) {
        let visitor = self.platform.anonymous();
        let admin = visitor.sign_in_at_the_page(ADMIN, PASSWORD).await;
        let help_desk = visitor.sign_in_at_the_page(HELP_DESK, PASSWORD).await;
        let account = format!("/platform/users/{}", self.tom);
        eventually("staff see everything", async || {
            // The first lockout is short.
            visitor.try_sign_in(TOM, "not the password of Tom").await;
            let page = visitor.open_with_cookie(&account, &help_desk).await;
            FOR_STAFF.iter().all(|it| page.contains(it)).then_some(())
        })
        .await;

        let member = format!("/organisations/{}/members/{}", self.trust, self.tom);
        let own = [
            "Hillside</a>",
            "Nursery</a>",
            "<strong>Invitation</strong>",
            "<dd>No authenticator app or passkey",
        ];
        let page = eventually("the administrator sees their part", async || {
            let page = visitor.open_with_cookie(&member, &admin).await;
            own.iter().all(|it| page.contains(it)).then_some(page)
        })
        .await;
        for offer in ["name=\"recursive\"", "Propose a corrected name", "name=\"resend\""] {
            assert!(page.contains(offer), "{offer}: {page}");
        }
        for secret in FOR_STAFF.iter().chain(&["/platform/"]) {
            assert!(!page.contains(secret), "{secret}: {page}");
        }
        for path in [account.clone(), format!("{account}/sign-ins")] {
            let page = visitor.open_with_cookie(&path, &admin).await;
            assert!(!page.contains(TOM) && !page.contains("Wrong password"), "{page}");
        }
    }

    /// A missing factor is a diagnosis only if an organisation in the reader's subtree requires one.
    async fn check_policy(&self) {
        let visitor = self.platform.anonymous();
        let admin = visitor.sign_in_at_the_page(ADMIN, PASSWORD).await;
        let expect = async |is_required: bool| {
            for organisation in [&self.school, &self.trust] {
                let member = format!("/organisations/{organisation}/members/{}", self.tom);
                let page = visitor.open_with_cookie(&member, &admin).await;
                assert_eq!(page.contains("is required, but not set up"), is_required, "{page}");
            }
        };
        // Without a code of their own, the administrator can set an organisation's policy only once.
        let annex = self.admin.create_organisation("Annex", Some(&self.trust)).await;
        let ann = self.platform.member(&self.admin, &annex, "ann@example.com", "user").await;
        let ann = text(&ann.get("/api/me").await.expect(200)["id"]);
        let codes = json!({ "sign_in_policy": { "sign_in_factor": "code" } });
        self.admin.patch(&format!("/api/organisations/{annex}"), &codes).await.expect(200);
        let member = format!("/organisations/{annex}/members/{ann}");
        eventually("Ann's enrolment is copied", async || {
            let page = visitor.open_with_cookie(&member, &admin).await;
            page.contains("<dd>Codes by SMS or email").then_some(())
        })
        .await;

        let policy = json!({ "sign_in_policy": { "sign_in_factor": "strong" } });
        let owner = self.platform.owner().await;
        owner.patch(&format!("/api/organisations/{}", self.rival), &policy).await.expect(200);
        expect(false).await;
        self.admin.patch(&format!("/api/organisations/{}", self.school), &policy).await.expect(200);
        expect(true).await;
    }

    async fn check_rest(&self) {
        for part in ["", "/sign-ins", "/sign-in-status", "/factors"] {
            let path = format!("/api/users/{}{part}", self.tom);
            let answer = self.help_desk.get(&path).await.expect(200);
            // Generated clients refuse a value that the OpenAPI document does not list.
            assert!(!answer.to_string().contains(r#":"unknown""#), "{answer}");
            self.admin.get(&path).await.expect(403);
        }
        for action in ["unlock", "password-reset"] {
            let path = format!("/api/users/{}/{action}", self.tom);
            self.admin.post(&path, &json!({})).await.expect(403);
        }
        let path = format!("/api/organisations/{}/members?recursive=true", self.trust);
        let listed = eventually("the day of Tom's sign-in is copied", async || {
            let listed = self.admin.get(&path).await.expect(200);
            let is_copied = |it: &Value| {
                it["email"] == TOM
                    && it["last_sign_in_date"].as_str().is_some_and(|day| !day.is_empty())
            };
            let has_day = listed["members"].as_array().expect("members").iter().any(is_copied);
            has_day.then_some(listed)
        })
        .await;
        assert!(!listed.to_string().contains("Rival"), "{listed}");
        let facts = |email: &str| {
            let mut members = listed["members"].as_array().expect("members").iter();
            let member = members.find(|it| it["email"] == email).expect("a row");
            (member["has_mfa"].clone(), member["last_sign_in_date"].as_str().unwrap_or_default())
        };
        assert_eq!(facts(TOM), (json!(false), "2026-01-01"));
        assert_eq!(facts("known@example.com"), (Value::Null, ""));
        assert_eq!(facts("fresh@example.com"), (Value::Null, ""));
    }

    /// Returns the outcome of each call that only staff may make.
    async fn calls_of_staff(&self, token: &str) -> Vec<Option<Code>> {
        let id = || self.tom.clone();
        let mut users = UserServiceClient::new(self.platform.identity());
        let mut sessions = SessionServiceClient::new(self.platform.identity());
        let mut memberships = MembershipServiceClient::new(self.platform.organisation());
        let mut invitations = InvitationServiceClient::new(self.platform.organisation());
        let mut deliveries = DeliveryServiceClient::new(self.platform.notification());
        let status = GetSignInStatusRequest { id: id(), ..Default::default() };
        let sign_ins = ListSignInsRequest { user_id: id(), ..Default::default() };
        let places = ListSubjectMembershipsRequest { user_id: id(), ..Default::default() };
        let received = ListOwnInvitationsRequest { user_id: id(), ..Default::default() };
        let emails = ListDeliveriesRequest { recipient: TOM.to_owned(), ..Default::default() };
        let refusals = [
            users
                .get_user(with_token(token, GetUserRequest { id: id(), ..Default::default() }))
                .await
                .err(),
            users.get_sign_in_status(with_token(token, status)).await.err(),
            sessions.list_sign_ins(with_token(token, sign_ins)).await.err(),
            memberships.list_subject_memberships(with_token(token, places)).await.err(),
            invitations.list_own_invitations(with_token(token, received)).await.err(),
            deliveries.list_deliveries(with_token(token, emails)).await.err(),
            users.unlock_user(with_token(token, UnlockUserRequest { id: id() })).await.err(),
        ];
        refusals.iter().map(|it| it.as_ref().map(tonic::Status::code)).collect()
    }

    async fn check_grpc(&self) {
        let refused = self.calls_of_staff(self.admin.token()).await;
        assert_eq!(refused, [Some(Code::PermissionDenied); 7]);
        assert_eq!(self.calls_of_staff(self.help_desk.token()).await, [None; 7]);

        let user_id = self.tom.clone();
        let of_tom = ListMembershipsRequest { user_id, recursive: true, ..Default::default() };
        let places = self.members(of_tom).await;
        let names: Vec<_> = places.iter().map(|it| &*it.organisation_display_name).collect();
        assert_eq!(names, ["North Trust", "Hillside"]);

        let request = ListDeliveriesRequest {
            organisation_id: self.trust.clone(),
            recipient: TOM.to_owned(),
            ..Default::default()
        };
        let mut deliveries = DeliveryServiceClient::new(self.platform.notification());
        let listed = deliveries.list_deliveries(with_token(self.admin.token(), request)).await;
        let emails = listed.expect("the emails").into_inner().deliveries;
        assert_eq!(Vec::from_iter(emails.iter().map(|it| &*it.template)), ["invitation"]);

        // Nothing tells the two invitees apart, and no filter finds one of them.
        let everybody = self.members(ListMembershipsRequest::default()).await;
        let invited: Vec<_> = everybody.iter().filter(|it| !it.invitation_id.is_empty()).collect();
        assert_eq!(invited.len(), 2);
        for invitee in invited {
            let facts = (&*invitee.display_name, &*invitee.last_sign_in_date, invitee.has_mfa);
            assert_eq!(facts, ("", "", None));
            let user_id = invitee.user_id.clone();
            let found =
                self.members(ListMembershipsRequest { user_id, ..Default::default() }).await;
            assert_eq!(found, []);
        }
        for filter in [
            ListMembershipsRequest { without_mfa: true, ..Default::default() },
            ListMembershipsRequest { inactive_days: 1, ..Default::default() },
            // Every account that has been used has this name.
            ListMembershipsRequest { query: "Lovelace".to_owned(), ..Default::default() },
        ] {
            let found = self.members(filter).await;
            assert!(found.iter().all(|it| it.invitation_id.is_empty()), "{found:?}");
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn t10_each_reader_sees_only_their_part_of_a_person() {
    let scene = Scene::set().await;
    for _ in 0..10 {
        scene.platform.anonymous().try_sign_in(TOM, "not the password of Tom").await;
    }
    scene.check_pages().await;
    scene.check_rest().await;
    scene.check_grpc().await;
    scene.check_policy().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn the_help_desk_sees_an_archived_organisation_without_a_link() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let trust = owner.create_organisation("North Trust", None).await;
    let school = owner.create_organisation("Hillside", Some(&trust)).await;
    let nursery = owner.create_organisation("Nursery", Some(&trust)).await;
    platform.member(&owner, &Uuid::nil().to_string(), HELP_DESK, "helpdesk").await;
    let tom = platform.member(&owner, &school, TOM, "user").await;
    owner.invite(&nursery, TOM, "user").await;
    let account = format!("/platform/users/{}", text(&tom.get("/api/me").await.expect(200)["id"]));
    let audit_log = format!("/organisations/{trust}/history");
    let help_desk = owner.sign_in_at_the_page(HELP_DESK, PASSWORD).await;

    for archived in [false, true] {
        for id in [&school, &nursery].into_iter().filter(|_| archived) {
            let path = format!("/api/organisations/{id}");
            owner.patch(&path, &json!({ "archived": true })).await.expect(200);
        }
        for path in [&account, &audit_log] {
            let page = owner.open_with_cookie(path, &help_desk).await;
            assert!(page.contains("Hillside") && !page.contains("was refused"), "{page}");
            for id in [&school, &nursery] {
                assert_eq!(page.contains(&format!("/organisations/{id}")), !archived, "{page}");
            }
            assert_eq!(page.contains(" is closed"), archived && *path == account, "{page}");
        }
    }
    let cookie = owner.sign_in_at_the_page(OWNER, PASSWORD).await;
    let page = owner.open_with_cookie(&account, &cookie).await;
    assert!(page.contains(&format!("/organisations/{school}/settings")), "{page}");
}
