use std::collections::HashMap;

use api::identity::v1::*;
use kernel::Uuid;
use prost::Message as _;
use prost_types::FieldMask;
use sea_orm::{
    ColumnTrait as _, ConnectionTrait as _, EntityTrait as _, IntoActiveModel as _,
    QueryFilter as _, QueryOrder as _, sea_query::Expr,
};
use serde_json::{Value, json};
use testkit::{Issuer, TestInfra};

use crate::{
    entity::{scim_user, user},
    testing::{Caller, STAFF, TestService, reason},
};

mod accounts;
mod clean_up;
mod conflicts;
mod deactivation;
mod domains;
mod groups;
mod identifiers;
mod last_release;
mod name_parts;
mod replay;
mod reused_addresses;
mod sign_in;
mod steps;
mod tokens;
mod vouching;
mod waiting;

/// The address of the account that has a password.
const ADA: &str = STAFF.0;
// These addresses at the directory's domain have no account.
const BOB: &str = "bob@staff.example";
const NEW: &str = "byron@staff.example";
const RAY: &str = "ray@staff.example";

// Stable identifiers.
const ANN: &str = "00ub0oNGTSWTBKOLGLNR";
const ALAN: &str = "00u1f96ECLNVOKVMUSEA";
const UUID: &str = "0a21f0f2-8d2a-4f8e-bf98-7363c4aed4ef";

// The outcomes of `Scene::sso` that give no session.
const PROOF: &str = "the holder's proof";
const REUSED: &str = "AddressReused";
const UNUSABLE: &str = "AccountUnusable";

/// A directory for `staff.example` with a SCIM token.
struct Scene {
    fixture: TestService,
    issuer: Issuer,
    directory: Directory,
    owner: Caller,
    token: String,
    /// The account at `ADA`. No directory has bound it.
    ada: String,
}

impl Scene {
    async fn set(test_infra: TestInfra) -> Self {
        Self::on(TestService::without_jobs(test_infra).await).await
    }

    async fn on(fixture: TestService) -> Self {
        let (issuer, directory) = fixture.with_directory(false).await;
        let owner = fixture.owner().await;
        let ada = fixture.id_of(ADA).await;
        let mut scene = Self { fixture, issuer, directory, owner, token: String::new(), ada };
        scene.token = scene.rotate(&scene.directory.id, None).await;
        scene
    }

    async fn rotate(&self, directory_id: &str, overlap_seconds: Option<i64>) -> String {
        let overlap = overlap_seconds.map(|seconds| prost_types::Duration { seconds, nanos: 0 });
        let request = RotateScimTokenRequest { directory_id: directory_id.to_owned(), overlap };
        self.owner.scim().rotate_scim_token(request).await.unwrap().into_inner().secret
    }

    /// Creates another directory for a domain, and returns its token.
    async fn other_directory(&self, domain: &str) -> String {
        let directory = self.directory_at(format!("{}/other", self.issuer.url), domain).await;
        self.rotate(&directory.id, None).await
    }

    async fn directory_at(&self, issuer: String, domain: &str) -> Directory {
        let directory = Some(Directory {
            issuer,
            client_secret: Issuer::CLIENT_SECRET.to_owned(),
            domains: vec![domain.to_owned()],
            requires_equal_ids: None,
            ..self.directory.clone()
        });
        let request = CreateDirectoryRequest { directory, ..Default::default() };
        let created = self.owner.directories().create_directory(request).await.unwrap();
        created.into_inner().directory.unwrap()
    }

    async fn update_directory(&self, field: &str, directory: Directory) -> Directory {
        let request = UpdateDirectoryRequest {
            directory: Some(Directory { id: self.directory.id.clone(), ..directory }),
            update_mask: Some(FieldMask { paths: vec![field.to_owned()] }),
            ..Default::default()
        };
        let updated = self.owner.directories().update_directory(request).await.unwrap();
        updated.into_inner().directory.unwrap()
    }

    async fn set_domains(&self, domains: &[&str]) {
        let domains = domains.iter().map(|domain| (*domain).to_owned()).collect();
        self.update_directory("domains", Directory { domains, ..Default::default() }).await;
    }

    async fn delete_directory(&self, id: &str) {
        let request = DeleteDirectoryRequest { id: id.to_owned() };
        self.owner.directories().delete_directory(request).await.unwrap();
    }

    /// Has staff send a password reset link, and returns the outcome.
    async fn send_reset_link(&self, id: &str) -> String {
        let request = SendPasswordResetRequest { id: id.to_owned(), ..Default::default() };
        reason(self.fixture.manager().users().send_password_reset(request).await)
    }

    /// Changes the tables as another release would.
    async fn execute(&self, sql: &str) {
        self.fixture.database.write().execute_unprepared(sql).await.unwrap();
    }

    /// Stores copies of a linked SCIM user. They come first in every batch, and have names as identifiers.
    async fn add_copies(&self, of: &str, count: usize) {
        let database = self.fixture.database.write();
        let key: (Uuid, Uuid) = (of.parse().unwrap(), self.directory.id.parse().unwrap());
        let account = user::Entity::find_by_id(key.0).one(database).await.unwrap().unwrap();
        let row = scim_user::Entity::find_by_id(key).one(database).await.unwrap().unwrap();
        let record = scim::User { external_id: None, ..row.parse_record().unwrap() };
        for numbers in Vec::from_iter(1..=count as u128).chunks(500) {
            let mut accounts = Vec::new();
            let mut rows = Vec::new();
            for number in numbers {
                let id = Uuid::from_u128(*number);
                let email = format!("{number}@staff.example");
                let record = scim::User { user_name: email.clone(), ..record.clone() };
                let copy = scim_user::Model {
                    user_id: id,
                    sort_key: id,
                    bound_external_id: None,
                    ..row.clone()
                };
                rows.push(copy.with_record(&record).unwrap().into_active_model());
                let copy =
                    user::Model { id, directory_subject: email.clone(), email, ..account.clone() };
                accounts.push(copy.into_active_model());
            }
            user::Entity::insert_many(accounts).exec_without_returning(database).await.unwrap();
            scim_user::Entity::insert_many(rows).exec_without_returning(database).await.unwrap();
        }
    }

    async fn status(&self) -> GetScimStatusResponse {
        let request = GetScimStatusRequest { directory_id: self.directory.id.clone() };
        self.owner.scim().get_scim_status(request).await.unwrap().into_inner()
    }

    /// The detail of the newest request in the log.
    async fn detail(&self) -> String {
        self.status().await.requests.remove(0).detail
    }

    /// The account or group that is the reason of the newest request's refusal.
    async fn conflict(&self) -> String {
        self.status().await.requests.remove(0).conflict_id
    }

    async fn answer(&self, request: AnswerScimRequestRequest) -> AnswerScimRequestResponse {
        self.fixture.scim().answer_scim_request(request).await.unwrap().into_inner()
    }

    /// Sends a request such as `GET /Users?count=2`. Returns the status and the body.
    async fn send_with(&self, token: &str, line: &str, body: Value) -> (i32, Value) {
        let answer = self.answer(request(token, line, &body)).await;
        (answer.status, serde_json::from_slice(&answer.body).unwrap_or_default())
    }

    async fn send(&self, line: &str, body: Value) -> (i32, Value) {
        self.send_with(&self.token, line, body).await
    }

    async fn get(&self, target: &str) -> (i32, Value) {
        self.send(&format!("GET {target}"), Value::Null).await
    }

    async fn post(&self, body: Value) -> i32 {
        self.send("POST /Users", body).await.0
    }

    /// Creates a user, and returns their identifier.
    async fn create(&self, body: Value) -> String {
        let (status, created) = self.send("POST /Users", body).await;
        assert_eq!(status, 201, "{created}");
        created["id"].as_str().unwrap().to_owned()
    }

    /// Replaces some attributes of a user, and returns the status.
    async fn patch(&self, id: &str, value: Value) -> i32 {
        self.send(&format!("PATCH /Users/{id}"), replace(value)).await.0
    }

    async fn set_active(&self, id: &str, active: bool) -> i32 {
        self.patch(id, json!({"active": active})).await
    }

    async fn delete(&self, id: &str) -> i32 {
        self.send(&format!("DELETE /Users/{id}"), Value::Null).await.0
    }

    async fn user(&self, id: &str) -> User {
        let request = GetUserRequest { id: id.to_owned(), ..Default::default() };
        let answer = self.fixture.account("users.read").users().get_user(request).await;
        answer.unwrap().into_inner().user.unwrap()
    }

    async fn invite(&self, email: &str) -> String {
        let request = CreateInvitedUserRequest { email: email.to_owned(), ..Default::default() };
        let mut users = self.fixture.account("users.invite").users();
        users.create_invited_user(request).await.unwrap().into_inner().user.unwrap().id
    }

    /// Changes a column of an account behind the back of the service.
    async fn store(&self, id: &str, column: user::Column, value: Expr) {
        let of_user = user::Column::Id.eq(kernel::parse_id(id).unwrap());
        let update = user::Entity::update_many().col_expr(column, value).filter(of_user);
        update.exec(self.fixture.database.write()).await.unwrap();
    }

    /// The payloads of the events with a routing key, the oldest first.
    async fn events(&self, routing_key: &str) -> Vec<Vec<u8>> {
        let events = db::outbox::Entity::find()
            .filter(db::outbox::Column::RoutingKey.eq(routing_key))
            .order_by_asc(db::outbox::Column::Id);
        let events = events.all(self.fixture.database.read()).await.unwrap();
        events.into_iter().map(|it| it.payload).collect()
    }

    /// The changes that the directory has made to a user, such as `Updated display_name`.
    async fn changes(&self, id: &str) -> Vec<String> {
        let events = self.events("identity.user.changed.v1").await;
        let events = events.iter().map(|it| UserChanged::decode(it.as_slice()).unwrap());
        events
            .filter(|it| it.user_id == id && it.actor_id == self.directory.id)
            .inspect(|it| assert!(it.by_service_account))
            .map(|it| format!("{:?} {}", it.change(), it.fields.join(" ")).trim().to_owned())
            .collect()
    }
}

fn request(token: &str, line: &str, body: &Value) -> AnswerScimRequestRequest {
    let (method, target) = line.split_once(' ').unwrap();
    let (path, query) = target.split_once('?').unwrap_or((target, ""));
    AnswerScimRequestRequest {
        token: token.to_owned(),
        method: method.to_owned(),
        path: path.to_owned(),
        query: query.to_owned(),
        body: if body.is_null() { Vec::new() } else { body.to_string().into_bytes() },
        is_body_too_large: false,
    }
}

/// Returns a user who has only a `userName`.
fn named(user_name: &str) -> Value {
    json!({"userName": user_name})
}

fn identified(user_name: &str, external_id: &str) -> Value {
    json!({"userName": user_name, "externalId": external_id})
}

fn inactive(user_name: &str) -> Value {
    json!({"userName": user_name, "active": false})
}

/// Returns the claims of a token that vouches for an address.
fn verified(subject: &str, email: &str) -> Value {
    json!({"sub": subject, "email": email, "email_verified": true})
}

/// Returns a PATCH that replaces these attributes.
fn replace(value: Value) -> Value {
    json!({"Operations": [{"op": "replace", "value": value}]})
}
