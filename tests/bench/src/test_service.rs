//! The platform that is measured, and its callers.

use std::{
    cell::{Cell, RefCell},
    collections::HashMap,
    time::{Duration, Instant},
};

use anyhow::Result;
use api::organisation::v1::{
    CheckPermissionRequest, permission_service_client::PermissionServiceClient,
};
use db::{Database, DatabaseUrl};
use sea_orm::ConnectionTrait as _;
use serde_json::json;
use service::RawSettings;
use stories::{PASSWORD, Platform};
use testkit::{
    servers::{self, PostgresDatabase},
    with_token,
};
use tonic::transport::Channel;

use crate::{
    application::Application,
    plans::{Plans, set_for_database},
    population::Population,
};

/// The age at which a token is replaced. Tokens are valid for ten minutes.
const FRESH: Duration = Duration::from_secs(300);
/// The depth of the organisation tree.
const TIERS: u32 = 8;

/// The user who calls the service.
#[derive(Clone, Copy)]
pub enum Caller {
    /// The owner of the platform.
    Owner,
    /// An approver of the population's root, who sees no archived organisation.
    Approver,
    /// A member of every child of the population's root.
    Everywhere,
}

/// A running platform on PostgreSQL, with a direct connection to its database.
pub struct TestService {
    pub platform: Platform,
    pub channel: Channel,
    pub database: Database,
    tokens: RefCell<HashMap<String, (Instant, String)>>,
    checkers: Cell<u32>,
    _own: PostgresDatabase,
}

impl TestService {
    /// Starts the platform on a new database with these settings of PostgreSQL.
    ///
    /// `with_plans` also returns access to the query plans, if the log of the database server is known. That changes
    /// settings of the whole server.
    pub async fn start(with_plans: bool, settings: &[&str]) -> Result<(Self, Option<Plans>)> {
        let own = servers::postgres().await;
        let url = own.url();
        // This connection uses the tables of the organisation service, and has no limit for long statements.
        let database =
            Database::connect_to_migrate(&DatabaseUrl::parse(&url)?, "organisation").await?;
        for setting in ["statement_timeout = 0", "application_name = 'bench'"] {
            database.write().execute_unprepared(&format!("SET {setting}")).await?;
        }
        for setting in settings {
            set_for_database(database.write(), setting).await?;
        }
        let plans = if with_plans { Plans::prepare(database.read()).await? } else { None };
        let mut raw = RawSettings::default();
        raw.set("database_url", url);
        raw.set("organisation_depth", TIERS.to_string());
        let platform = Platform::embedded(raw, None).await;
        // A full sync would suspend the populations, because the identity service does not know them.
        database.write().execute_unprepared("UPDATE full_sync SET due_at = NULL").await?;
        let channel = platform.organisation();
        let (tokens, checkers) = (RefCell::default(), Cell::default());
        Ok((Self { platform, channel, database, tokens, checkers, _own: own }, plans))
    }

    /// Returns the direct connection to the database.
    pub fn connection(&self) -> &db::Connection {
        self.database.read()
    }

    /// Creates a population. The service creates the few special records, and SQL statements the many others.
    pub async fn populate(&self, tag: u8, members: u32) -> Result<Population> {
        let mut population = Population::of(tag, members);
        let owner = self.platform.owner().await;
        let root = owner.create_organisation(&format!("{members} people"), None).await;
        let mut deepest = root.clone();
        for tier in 2..=TIERS {
            deepest = owner.create_organisation(&format!("Tier {tier}"), Some(&deepest)).await;
        }
        let first = owner.create_organisation("First", Some(&root)).await;
        let platform = &self.platform;
        let approver = platform.member(&owner, &root, &email("approver", tag), "approver").await;
        let me = approver.get("/api/me").await.expect(200);
        me["id"].as_str().unwrap_or_default().clone_into(&mut population.approver);
        let everywhere = platform.member(&owner, &first, &email("everywhere", tag), "user").await;
        let me = everywhere.get("/api/me").await.expect(200);
        me["id"].as_str().unwrap_or_default().clone_into(&mut population.everywhere);
        let application = Application::create(platform, &owner, &root, "RS256").await?.id;
        let role = json!({ "key": "head", "permissions": ["things.read"], "applies_below": true });
        owner.post(&format!("/api/applications/{application}/roles"), &role).await.expect(201);
        let access = format!(
            "/api/organisations/{root}/applications/{application}/access/{}",
            population.approver
        );
        owner.put(&access, &json!({ "roles": ["head"] })).await.expect(200);
        population.inherited_permission = format!("{application}:things.read");
        (population.root, population.deepest) = (root, deepest);
        population.write(self.connection()).await?;
        Ok(population)
    }

    /// Returns a token of this caller that is valid for at least five more minutes.
    pub async fn token(&self, caller: Caller, tag: u8) -> String {
        let email = match caller {
            Caller::Owner => "owner@example.com".to_owned(),
            Caller::Approver => email("approver", tag),
            Caller::Everywhere => email("everywhere", tag),
        };
        let known = self.tokens.borrow().get(&email).cloned();
        match known {
            Some((since, token)) if since.elapsed() < FRESH => token,
            _ => {
                let client = self.platform.anonymous().sign_in(&email, PASSWORD).await;
                let token = client.token().to_owned();
                self.tokens.borrow_mut().insert(email, (Instant::now(), token.clone()));
                token
            }
        }
    }

    /// Creates a service account that may check the permissions of all users, and returns its token.
    pub async fn checker(&self) -> String {
        let number = self.checkers.get() + 1;
        self.checkers.set(number);
        self.platform.service_token(&format!("bench-{number}"), &["permissions.check"]).await
    }

    /// Returns true if the subject has the permission at the organisation.
    pub async fn check(
        &self,
        bearer: &str,
        subject: String,
        organisation: &str,
        permission: &str,
    ) -> Result<bool> {
        let request = CheckPermissionRequest {
            subject_id: subject,
            organisation_id: organisation.to_owned(),
            permission: permission.to_owned(),
        };
        let mut permissions = PermissionServiceClient::new(self.channel.clone());
        let answer = permissions.check_permission(with_token(bearer, request)).await?;
        Ok(answer.into_inner().allowed)
    }
}

fn email(name: &str, tag: u8) -> String {
    format!("{name}{tag}@example.com")
}
