//! Join links over REST, from the command line, and on their page.

use serde_json::json;
use service::RawSettings;
use stories::{PASSWORD, Platform, Process};
use testkit::race;

/// The settings of a gateway that has fewer places than the school has visitors.
fn small_gateway() -> RawSettings {
    let mut raw = RawSettings::default();
    raw.set("concurrent_streams", "24");
    raw
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_school_joins_at_once_on_sqlite() {
    a_school_joins_at_once(Platform::embedded(small_gateway(), None).await).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn a_school_joins_at_once_on_postgres() {
    a_school_joins_at_once(Platform::embedded_on_postgres(small_gateway(), None).await).await;
}

/// Everybody is served, and those who find no place get no account.
async fn a_school_joins_at_once(platform: Platform) {
    const PUPILS: usize = 48;
    const PLACES: usize = 30;
    let owner = platform.owner().await;
    let school = owner.create_organisation("Oakwood", None).await;
    let wish = json!({ "allowed_domains": ["pupils.example"], "max_uses": PLACES });
    let links = format!("/api/organisations/{school}/join-links");
    let link = owner.post(&links, &wish).await.expect(201);
    let address = |number: usize| format!("pupil{number}@pupils.example");

    let entered = race(PUPILS, |number| {
        let visitor = platform.anonymous();
        let url = link["url"].as_str().expect("a URL").to_owned();
        async move { visitor.submit(&url, &[("email", &address(number))]).await.0 }
    });
    assert_eq!(entered.await, [200; PUPILS]);
    let mut invitations = Vec::new();
    for number in 0..PUPILS {
        invitations.push(platform.link_mailed_to(&address(number)).await);
    }
    let answers = race(PUPILS, |number| {
        let visitor = platform.anonymous();
        let invitation = invitations[number].clone();
        async move { visitor.enrol(&invitation, "Ada", PASSWORD).await }
    })
    .await;

    assert_eq!(answers.iter().filter(|(status, _)| *status == 200).count(), PLACES);
    for (number, (status, page)) in answers.iter().enumerate() {
        if *status != 200 {
            assert!(*status == 410 && page.contains("taken the last places"), "{status} {page}");
            platform.anonymous().try_sign_in(&address(number), PASSWORD).await.expect(401);
        }
    }
    let path = format!("/api/join-links/{}", link["id"].as_str().expect("an id"));
    assert_eq!(owner.get(&path).await.expect(200)["accepted_count"], PLACES);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_program_manages_links_and_their_page_answers_all_addresses_alike() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let school = owner.create_organisation("Oakwood", None).await;
    platform.member(&owner, &school, "member@pupils.example", "user").await;
    let links = format!("/api/organisations/{school}/join-links");
    assert_eq!(owner.post(&links, &json!({})).await.reason(), "JOIN_LINK_UNRESTRICTED");
    let wish = json!({ "allowed_domains": ["pupils.example"], "max_uses": 1 });
    let link = owner.post(&links, &wish).await.expect(201);
    let id = link["id"].as_str().expect("an id");
    let url = link["url"].as_str().expect("a URL");

    let visitor = platform.anonymous();
    let enter = async |email: &str| {
        let (status, page) = visitor.submit(url, &[("email", email)]).await;
        (status, page.replace(email, "ADDRESS"))
    };
    let answer = enter("ada@pupils.example").await;
    assert!(answer.0 == 200 && answer.1.contains("an invitation is on its way"), "{answer:?}");
    assert_eq!(enter("member@pupils.example").await, answer);
    assert_eq!(enter("ada@pupils.example").await, answer);
    assert_eq!(enter("ada").await.0, 422);
    assert_eq!(enter("bob@pupils.example").await, answer);
    let of_ada = platform.link_mailed_to("ada@pupils.example").await;
    platform.anonymous().enrol(&of_ada, "Ada", PASSWORD).await;
    let (status, page) = enter("eve@pupils.example").await;
    assert!(status == 403 && page.contains("no places left"), "{page}");
    let of_bob = platform.link_mailed_to("bob@pupils.example").await;
    for form in ["enrol", "renew"] {
        let (status, page) = visitor.submit(&format!("{of_bob}/{form}"), &[]).await;
        assert!(status == 410 && page.contains("no places left"), "{page}");
    }
    assert_eq!(visitor.submit(&url[..url.len() - 1], &[]).await.0, 404);

    let accepted =
        format!("/api/organisation-invitations?organisation_id={school}&status=accepted&view=full");
    let accepted = owner.get(&accepted).await.expect(200);
    let invitations = accepted["invitations"].as_array().expect("a list");
    assert!(invitations.iter().any(|invitation| invitation["join_link_id"] == id));
    assert_eq!(
        owner.get(&format!("/api/join-links/{id}")).await.expect(200)["obstacle"],
        "JOIN_LINK_FULL"
    );

    let [identity, organisation] = platform.identity_and_organisation_urls();
    let run = async |command: &str| {
        let line = format!("join-links {command} --identity {identity} --server {organisation}");
        let ended =
            Process::run(&Vec::from_iter(line.split(' ')), &[("USHER_TOKEN", owner.token())], "")
                .await;
        assert!(ended.status.success(), "{ended:?}");
        String::from_utf8_lossy(&ended.stdout).into_owned()
    };
    let created =
        run("create --organisation Oakwood --domain staff.example --life 2h --max-uses 9").await;
    assert!(created.contains("0 of 9") && created.contains("/join/"), "{created}");
    assert!(run("list --organisation Oakwood").await.contains(url));

    let listed = owner.get(&links).await.expect(200);
    let newest = &listed["join_links"][0];
    visitor.submit(newest["url"].as_str().expect("a URL"), &[("email", "eve@staff.example")]).await;
    let id = newest["id"].as_str().expect("an id");
    let path = format!("/api/join-links/{id}");
    for (option, pending) in [(" --keep-invitations", 1), ("", 0)] {
        assert!(run(&format!("revoke {id}{option}")).await.contains("revoked"));
        assert_eq!(owner.get(&path).await.expect(200)["pending_count"], pending);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_retry_gets_the_same_link_without_its_secret_url() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let school = owner.create_organisation("Oakwood", None).await;
    let url = owner.url(&format!("/api/organisations/{school}/join-links"));
    let http = testkit::http::builder().build().expect("a client");
    let create = async || {
        let request = http.post(&url).bearer_auth(owner.token());
        let request = request.header("idempotency-key", "4d0c6c24-7c3a-7d6e-9d5c-000000000001");
        let answer = request.json(&json!({ "allowed_domains": ["pupils.example"] })).send().await;
        answer.expect("an answer").json::<serde_json::Value>().await.expect("a link")
    };
    let first = create().await;
    let second = create().await;
    assert!(first.to_string().contains("/join/"), "{first}");
    assert!(second["id"] == first["id"] && !second.to_string().contains("/join/"), "{second}");
}
