//! The lists, records and changes of the example, without a browser.

use std::collections::BTreeSet;

use futures::{StreamExt as _, future::join_all, stream};
use reqwest::{Response, redirect::Policy};
use serde_json::json;
use stories::{PASSWORD, Platform};

use super::{HELEN, Staffbook, TESS};

/// A person who is signed in at the example.
struct Visitor {
    http: reqwest::Client,
    url: String,
    cookie: String,
}

fn header(answer: &Response, name: &str) -> String {
    let value = answer.headers().get(name).unwrap_or_else(|| panic!("no {name} in {answer:?}"));
    value.to_str().expect("text").to_owned()
}

impl Visitor {
    async fn sign_in(staffbook: &Staffbook, email: &str) -> Self {
        let http = testkit::http::builder().redirect(Policy::none()).build().expect("a client");
        let open = async |url: String, cookie: &str| {
            http.get(url).header("cookie", cookie).send().await.expect("an answer")
        };
        let cookie_of = |answer: &Response| {
            header(answer, "set-cookie").split(';').next().expect("a cookie").to_owned()
        };
        let session =
            staffbook.northcare.platform.anonymous().sign_in_at_the_page(email, PASSWORD).await;
        let begun = open(format!("{}/sign-in", staffbook.url), "").await;
        let callback = header(&open(header(&begun, "location"), &session).await, "location");
        assert_eq!(open(callback.clone(), "verifier=of-another-browser").await.status(), 403);
        let cookie = cookie_of(&open(callback, &cookie_of(&begun)).await);
        Self { http, url: staffbook.url.clone(), cookie }
    }

    async fn get(&self, path: &str) -> Response {
        self.http
            .get(format!("{}{path}", self.url))
            .header("cookie", &self.cookie)
            .send()
            .await
            .expect("an answer")
    }

    async fn page(&self, path: &str) -> String {
        self.get(path).await.error_for_status().expect("a page").text().await.expect("text")
    }

    async fn post(&self, path: &str, form: &[(&str, &str)]) -> u16 {
        let request =
            self.http.post(format!("{}{path}", self.url)).header("cookie", &self.cookie).form(form);
        request.send().await.expect("an answer").status().as_u16()
    }

    async fn sees(&self, person: i32) -> bool {
        let status = self.get(&format!("/people/{person}")).await.status().as_u16();
        assert!([200, 403].contains(&status), "{status}");
        status == 200
    }

    /// Returns the people on all pages of the list.
    async fn listed(&self) -> BTreeSet<i32> {
        let mut people = BTreeSet::new();
        for number in 0.. {
            let page = self.page(&format!("/people?page={number}")).await;
            let links = page.split("href=\"/people/").skip(1);
            people.extend(links.map(|rest| {
                rest.split('"').next().and_then(|id| id.parse::<i32>().ok()).expect("a number")
            }));
            if !page.contains("Next page") {
                break;
            }
        }
        people
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL: cargo xtask test --all"]
async fn lists_and_single_records_agree_for_a_thousand_people() {
    let staffbook = Staffbook::start(Platform::on_sqlite().await).await;
    let northcare = &staffbook.northcare;
    let id = northcare.person(&northcare.trusts[0], TESS, &["trust-admin"]).await;
    northcare.add_member(&northcare.trusts[1], &id, "user", false).await;
    northcare.grant(&northcare.trusts[1], &id, &["trust-admin"]).await;
    // At the third trust, she has access without the permission.
    northcare.add_member(&northcare.trusts[2], &id, "user", false).await;
    northcare.grant(&northcare.trusts[2], &id, &["user"]).await;
    let tess = &Visitor::sign_in(&staffbook, TESS).await;
    let listed = tess.listed().await;
    let expected =
        staffbook.numbers("SELECT person_id FROM ways WHERE trust IN ('T1', 'T2')").await;
    assert_eq!(listed, BTreeSet::from_iter(expected));

    let chosen =
        staffbook.numbers("SELECT id FROM people ORDER BY md5('seed' || id) LIMIT 1000").await;
    let answers = stream::iter(chosen).map(|id| async move { (id, tess.sees(id).await) });
    let answers: Vec<_> = answers.buffer_unordered(4).collect().await;
    let disagreements: Vec<_> =
        answers.iter().filter(|(id, sees)| *sees != listed.contains(id)).collect();
    let seen = answers.iter().filter(|(_, sees)| *sees).count();
    println!(
        "{} people, {seen} of them visible, {} disagreements",
        answers.len(),
        disagreements.len()
    );
    assert!(disagreements.is_empty(), "{disagreements:?}");
    assert!(answers.len() == 1000 && (100..900).contains(&seen));

    // The last person has no placement.
    northcare.person(&northcare.root, HELEN, &["national-admin"]).await;
    assert!(!tess.sees(3000).await);
    assert!(Visitor::sign_in(&staffbook, HELEN).await.sees(3000).await);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, Chromium: cargo xtask test --all"]
async fn changes_stay_inside_the_trusts_and_permissions_of_the_caller() {
    let staffbook = Staffbook::start(Platform::on_sqlite().await).await;
    let northcare = &staffbook.northcare;
    let id = northcare.person(&northcare.trusts[0], TESS, &["trust-admin"]).await;
    northcare.add_member(&northcare.trusts[1], &id, "user", false).await;
    northcare.grant(&northcare.trusts[1], &id, &["trust-admin", "sensitive"]).await;
    let tess = Visitor::sign_in(&staffbook, TESS).await;

    // The permission at T2 does not count for a person at T1.
    for (person, has_permission) in [
        (staffbook.person_at("T1", "T2").await, false),
        (staffbook.person_at("T2", "T1").await, true),
    ] {
        let path = format!("/people/{person}");
        assert_eq!(tess.page(&path).await.contains("Belief"), has_permission);
        assert_eq!(tess.post(&path, &[("name", "<b>New"), ("disability", "changed")]).await, 303);
        assert!(!tess.page(&path).await.contains("<b>"));
        let changed =
            format!("SELECT id FROM people WHERE id = {person} AND disability = 'changed'");
        assert_eq!(staffbook.numbers(&changed).await.len(), usize::from(has_permission));
    }

    let own = staffbook.person_at("T1", "T2").await;
    let sensitive_post = staffbook.posts_at("T2").await[0].to_string();
    let own_post = staffbook.posts_at("T1").await[0].to_string();
    let foreign_post = staffbook.posts_at("T3").await[0].to_string();
    let placement = staffbook
        .numbers(&format!("SELECT id FROM placements WHERE post_id = {foreign_post}"))
        .await[0];
    for (path, field) in [
        ("/people/3000".to_owned(), ("name", "Mine")),
        ("/people/3000/placements".to_owned(), ("post", &own_post)),
        (format!("/people/{own}/placements"), ("post", &foreign_post)),
        (format!("/people/{own}/placements"), ("post", &sensitive_post)),
        (format!("/placements/{placement}/end"), ("", "")),
        (format!("/posts/{foreign_post}"), ("title", "Mine")),
    ] {
        assert_eq!(tess.post(&path, &[field]).await, 403, "{path}");
    }

    // A token that the example has not signed could be one of another application.
    let token = tess.cookie.split_once('.').expect("a token").1;
    let forger = Visitor { cookie: format!("token=AAAA.{token}"), ..tess };
    assert_eq!(header(&forger.get("/people").await, "location"), "/sign-in");

    // An administrator of a trust cannot give the sensitive role.
    let other = northcare.person(&northcare.trusts[0], "other@example.com", &["user"]).await;
    let at_usher = northcare.platform.anonymous().sign_in(TESS, PASSWORD).await;
    let access = northcare.access(&northcare.trusts[0], &other);
    at_usher.put(&access, &json!({"roles": ["sensitive"]})).await.expect(403);
    at_usher.put(&access, &json!({"roles": ["trust-admin"]})).await.expect(200);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL: cargo xtask test --all"]
async fn trusts_follow_simultaneous_placements_and_moved_posts() {
    let staffbook = Staffbook::start(Platform::on_sqlite().await).await;
    let changes = (1..=200).map(|post| match post % 3 {
        0 => format!("UPDATE placements SET post_id = {post} WHERE id = {post} RETURNING id"),
        _ => format!(
            "INSERT INTO placements (person_id, post_id) VALUES (3000, {post}) RETURNING id"
        ),
    });
    join_all(changes.map(async |change| staffbook.numbers(&change).await)).await;
    staffbook.numbers("UPDATE posts SET site_id = 100 WHERE id <= 3 RETURNING id").await;
    staffbook.numbers("UPDATE sites SET trust = 'T9' WHERE id = 1 RETURNING id").await;
    let differences = "SELECT person_id FROM ways FULL JOIN person_trusts USING (person_id, trust) \
                       WHERE ways.trust IS NULL OR person_trusts.trust IS NULL";
    assert_eq!(staffbook.numbers(differences).await, [0; 0]);
}
