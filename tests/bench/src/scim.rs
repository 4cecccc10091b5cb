//! Measures provisioning with SCIM, one request after another. The limit is a request that changes nothing.

use std::{cell::Cell, time::Duration};

use anyhow::{Context as _, Result, ensure};
use db::{Database, DatabaseUrl};
use reqwest::Method;
use sea_orm::{ConnectionTrait as _, Statement};
use serde_json::{Value, json};
use stories::{Platform, Provisioning, ScimClient};
use testkit::{HttpSink, servers::Servers};
use tokio::time::{Instant, MissedTickBehavior, interval, sleep_until, timeout};

use crate::{application::Application, rounds::until, timing::Times};

/// The number of members that one PATCH adds.
const BATCH: usize = 100;
/// The number of times that a single change is measured.
const SAMPLES: usize = 31;
const LONGEST_RUN: Duration = Duration::from_secs(3_600);

/// Runs the measurements, and prints the report.
pub async fn measure(people: usize) -> Result<()> {
    ensure!((100..=20_000).contains(&people), "--people must be from 100 to 20000");
    // The identity provider has no certificate.
    let settings = [
        ("USHER_LOG_FILTER", "warn"),
        ("USHER_ENVIRONMENT", "development"),
        ("USHER_UNLIMITED_NETWORKS", "127.0.0.0/8"),
    ];
    let platform = Platform::on(&Servers::of_this_run(), &settings).await;
    let url = DatabaseUrl::parse(&platform.database_url())?;
    // Before the directory exists, so that its people can sign in with a password.
    let shop = Shop::open(&platform).await?;
    let bench = Bench {
        shop,
        staff: Provisioning::at(&platform).await,
        database: Database::connect(&url, "organisation", 1).await?,
        meter: Cell::default(),
    };
    timeout(LONGEST_RUN, bench.run(people)).await.context("the run took more than an hour")?
}

struct Bench {
    shop: Shop,
    staff: Provisioning,
    database: Database,
    meter: Cell<Meter>,
}

/// What the requests of one step have taken.
#[derive(Clone, Copy, Default)]
struct Meter {
    requests: u32,
    /// The time of the requests that were carried out.
    busy: Duration,
    /// The time that the rate limit has cost.
    waiting: Duration,
}

/// A group whose members have a role in an organisation of their own.
struct Group {
    name: &'static str,
    path: String,
    organisation: String,
}

/// The endpoints of an application to which the future leavers are signed in.
struct Shop {
    logouts: HttpSink,
    webhooks: HttpSink,
}

impl Shop {
    async fn open(platform: &Platform) -> Result<Self> {
        let (logouts, logout_url) = HttpSink::start(&[]).await;
        let (webhooks, access_url) = HttpSink::start(&[]).await;
        let settings = json!({
            "backchannel_logout_url": logout_url,
            "callback_hosts": [access_url.split('/').nth(2)],
            "access_url": access_url,
        });
        let owner = platform.owner().await;
        let root = owner.create_organisation("Traders", None).await;
        let shop = Application::create_with(platform, &owner, &root, settings).await?;
        let access = format!("/api/organisations/{root}/applications/{}/access", shop.id);
        for number in 0..SAMPLES {
            let email = format!("leaver{number}@staff.example");
            let person = platform.member(&owner, &root, &email, "user").await;
            let me = person.get("/api/me").await.expect(200);
            let id = me["id"].as_str().context("an id")?;
            owner.put(&format!("{access}/{id}"), &json!({})).await.expect(200);
            shop.sign_in(person.token()).await?;
        }
        Ok(Self { logouts, webhooks })
    }
}

impl Bench {
    async fn run(&self, people: usize) -> Result<()> {
        let root = self.staff.owner.create_organisation("Acme", None).await;
        let patched = self.create_group("Patched", &root).await;
        let replaced = self.create_group("Replaced", &root).await;
        let small = self.create_group("Small", &root).await;
        let newcomers = self.provision("newcomer", SAMPLES).await?;
        // This adopts their accounts. Its webhooks arrive long before the deactivations.
        let leavers = self.provision("leaver", SAMPLES).await?;
        self.meter.take();

        println!(
            "| what | requests | seconds | waiting for the rate limit, s | per second | without waiting |"
        );
        println!("|---{}|", "|--:".repeat(5));
        for _ in 0..1_000 {
            self.send(Method::GET, "/ServiceProviderConfig", None).await?;
        }
        self.print_rate("the limit: `GET /ServiceProviderConfig`");
        let ids = self.provision("person", people).await?;
        self.print_rate(&format!("{people} people: a filter and a POST for each"));

        let start = Instant::now();
        for batch in ids.chunks(BATCH) {
            self.change_members(&patched, "Add", batch).await?;
        }
        self.print_rate(&format!("a group of all of them: PATCH with {BATCH} members"));
        let after_patch = self.wait_for_roles(&patched, people).await? - start;

        let whole = json!({ "schemas": [ScimClient::GROUP], "displayName": replaced.name, "members": members(&ids) });
        let start = Instant::now();
        self.send(Method::PUT, &replaced.path, Some(&whole)).await?;
        self.print_rate("a group of all of them: one PUT");
        let after_put = self.wait_for_roles(&replaced, people).await? - start;
        self.send(Method::PUT, &replaced.path, Some(&whole)).await?;
        self.print_rate("the same PUT again");

        println!("\n| from the first request until all have their role | seconds |\n|---|--:|");
        println!("| PATCH | {:.1} |", after_patch.as_secs_f64());
        println!("| PUT | {:.1} |", after_put.as_secs_f64());

        self.change_members(&small, "Add", &ids[..10]).await?;
        self.wait_for_roles(&small, 10).await?;
        let [to_large, to_small] = self.add_singly([&patched, &small], &newcomers).await?;
        let deactivation = self.deactivate(&ids[people - SAMPLES..]).await?;
        let [logout, webhook] = self.sign_out(&leavers).await?;
        println!("\n| {SAMPLES} times | median, ms | slowest, ms |\n|---|--:|--:|");
        for (what, times) in [
            (&*format!("add one member to a group of {people}"), to_large),
            ("add one member to a group of 10", to_small),
            ("deactivate, until the memberships are gone", deactivation),
            ("deactivate, until the application has the logout token", logout),
            ("deactivate, until the application has the webhook", webhook),
        ] {
            let times = Times::new(times);
            println!("| {what} | {:.1} | {:.1} |", times.median(), times.at(100));
        }
        Ok(())
    }

    async fn create_group(&self, name: &'static str, root: &str) -> Group {
        let organisation = self.staff.owner.create_organisation(name, Some(root)).await;
        let id = self.staff.scim.create_group(name, &[]).await;
        self.staff.map(name, &organisation, "user").await;
        Group { name, path: format!("/Groups/{id}"), organisation }
    }

    /// Looks for each person and creates them, as Entra ID does. Returns their ids.
    async fn provision(&self, prefix: &str, count: usize) -> Result<Vec<String>> {
        let mut ids = Vec::new();
        for number in 0..count {
            let email = format!("{prefix}{number}@staff.example");
            self.send(Method::GET, &format!("/Users?filter=userName+eq+\"{email}\""), None).await?;
            let user = json!({
                "schemas": [ScimClient::USER],
                "externalId": kernel::random_id(),
                "userName": email,
                "active": true,
                "emails": [{ "primary": true, "type": "work", "value": email }],
                "name": { "givenName": format!("First{}", number % 1_000), "familyName": format!("Last{number}") },
            });
            let (created, _) = self.send(Method::POST, "/Users", Some(&user)).await?;
            ids.push(created["id"].as_str().context("an id")?.to_owned());
        }
        Ok(ids)
    }

    /// Adds each person to both groups, and removes them again. The groups take turns in going first.
    async fn add_singly(&self, groups: [&Group; 2], ids: &[String]) -> Result<[Vec<Duration>; 2]> {
        let mut times = [Vec::new(), Vec::new()];
        for (number, person) in ids.chunks(1).enumerate() {
            for index in [number % 2, 1 - number % 2] {
                times[index].push(self.change_members(groups[index], "Add", person).await?);
                self.change_members(groups[index], "Remove", person).await?;
            }
        }
        Ok(times)
    }

    /// Returns for each person the time from the request until no membership is left.
    async fn deactivate(&self, ids: &[String]) -> Result<Vec<Duration>> {
        let mut times = Vec::new();
        for id in ids {
            let time = self.set_inactive(id).await?;
            let answered = Instant::now();
            let is_out =
                async || Ok(usize::from(self.count_memberships("subject_id", id).await? == 0));
            times.push(time + (until(1, is_out).await?.1 - answered));
        }
        Ok(times)
    }

    /// Deactivates people who are signed in. Returns the times from the request until the logout token and the webhook.
    async fn sign_out(&self, ids: &[String]) -> Result<[Vec<Duration>; 2]> {
        let mut times = [Vec::new(), Vec::new()];
        for id in ids {
            let logouts = || self.shop.logouts.got().len();
            let webhooks =
                || self.shop.webhooks.got().iter().filter(|it| it.body.contains(id)).count();
            let next_logout = until(logouts() + 1, async || Ok(logouts()));
            let next_webhook = until(webhooks() + 1, async || Ok(webhooks()));
            let time = self.set_inactive(id).await?;
            let answered = Instant::now();
            let (logout, webhook) = tokio::try_join!(next_logout, next_webhook)?;
            times[0].push(time + (logout.1 - answered));
            times[1].push(time + (webhook.1 - answered));
        }
        Ok(times)
    }

    async fn set_inactive(&self, id: &str) -> Result<Duration> {
        let change = patch(json!({ "op": "Replace", "path": "active", "value": "False" }));
        Ok(self.send(Method::PATCH, &format!("/Users/{id}"), Some(&change)).await?.1)
    }

    async fn change_members(&self, group: &Group, op: &str, ids: &[String]) -> Result<Duration> {
        let change = patch(json!({ "op": op, "path": "members", "value": members(ids) }));
        Ok(self.send(Method::PATCH, &group.path, Some(&change)).await?.1)
    }

    /// Returns the moment at which so many people have the group's role.
    async fn wait_for_roles(&self, group: &Group, people: usize) -> Result<Instant> {
        // Counting more often would slow down what it counts.
        let mut pace = interval(Duration::from_millis(200));
        pace.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let count = async || {
            pace.tick().await;
            self.count_memberships("organisation_id", &group.organisation).await
        };
        Ok(until(people, count).await?.1)
    }

    async fn count_memberships(&self, column: &str, id: &str) -> Result<usize> {
        let connection = self.database.read();
        let count = Statement::from_sql_and_values(
            connection.get_database_backend(),
            format!("SELECT count(*) FROM memberships WHERE {column} = $1"),
            [id.parse::<kernel::Uuid>()?.into()],
        );
        let row = connection.query_one_raw(count).await?.context("a count")?;
        Ok(usize::try_from(row.try_get_by_index::<i64>(0)?)?)
    }

    /// Sends a request until the rate limit lets it pass. Returns the body, and the time of that last attempt.
    async fn send(
        &self,
        method: Method,
        path: &str,
        body: Option<&Value>,
    ) -> Result<(Value, Duration)> {
        let body = body.map(Value::to_string).unwrap_or_default();
        let first = Instant::now();
        loop {
            let start = Instant::now();
            let (answer, wait) = self.staff.scim.send(method.clone(), path, body.clone()).await;
            let time = start.elapsed();
            if answer.status == 429 {
                sleep_until(Instant::now() + wait.context("429 without Retry-After")?).await;
                continue;
            }
            ensure!(answer.status < 300, "{method} {path}: {}", answer.body);
            let Meter { requests, busy, waiting } = self.meter.get();
            let waiting = waiting + (start - first);
            self.meter.set(Meter { requests: requests + 1, busy: busy + time, waiting });
            return Ok((answer.body, time));
        }
    }

    /// Prints a row for the requests since the last row.
    fn print_rate(&self, what: &str) {
        let Meter { requests, busy, waiting } = self.meter.take();
        let seconds = (busy + waiting).as_secs_f64();
        println!(
            "| {what} | {requests} | {seconds:.1} | {:.1} | {:.1} | {:.1} |",
            waiting.as_secs_f64(),
            f64::from(requests) / seconds,
            f64::from(requests) / busy.as_secs_f64(),
        );
    }
}

fn members(ids: &[String]) -> Value {
    ids.iter().map(|id| json!({ "value": id, "display": "somebody@staff.example" })).collect()
}

fn patch(operation: Value) -> Value {
    json!({ "schemas": [ScimClient::PATCH], "Operations": [operation] })
}
