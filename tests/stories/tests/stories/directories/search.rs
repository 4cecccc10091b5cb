//! Inviters find staff in a real LDAP server.

use stories::OWNER;
use testkit::{
    LdapPerson, LdapServer,
    certificates::{FIRST, SECOND},
};

use super::*;
use crate::openid::scene::ADA;

impl Staff {
    /// Starts a server with staff, and lets the trust search it.
    async fn with_search(&self) -> LdapServer {
        let mut people = vec![
            LdapPerson::new("s1906", "Grace Hopper", GRACE),
            LdapPerson::new("s1912", "Alan Turing", "a.m.t@staff.example"),
            LdapPerson::new("s1815", "Zoë O'Neill <b>", "zoe@staff.example"),
            LdapPerson::new("s2", "Li Wu", "s2@staff.example"),
            LdapPerson::new("s3", "明 李", "s3@staff.example"),
            LdapPerson::new("s4", "Pat O'Brien", "s4@staff.example"),
            LdapPerson::new("s5", "Sam D’Arcy", "s5@staff.example"),
            LdapPerson::new("s6", "Tess de la Cruz", "s6@staff.example"),
            LdapPerson::new("g1", "Grace Guest", "grace@guests.example"),
        ];
        people.extend((0..30).map(|it| {
            LdapPerson::new(
                &format!("c{it}"),
                &format!("Clerk Number{it}"),
                &format!("clerk{it}@staff.example"),
            )
        }));
        let server = LdapServer::start(&people).await;
        let search = json!({"ldap_url": server.url, "ldap_bind_name": LdapServer::BIND_NAME, "ldap_password": LdapServer::PASSWORD, "ldap_base": LdapServer::BASE, "search_organisation_ids": [self.scene.trust]});
        self.scene.owner.patch(&self.path, &search).await.expect(200);
        server
    }

    async fn find(&self, query: &str) -> stories::Answer {
        search(&self.scene.owner, &self.scene.trust, query).await
    }

    async fn user_names(&self, query: &str) -> Vec<Value> {
        self.find(query).await.expect(200)["people"]
            .as_array()
            .expect("people")
            .iter()
            .map(|it| it["user_name"].clone())
            .collect()
    }
}

async fn search(by: &Client, organisation: &str, query: &str) -> stories::Answer {
    let query = String::from_iter(url::form_urlencoded::byte_serialize(query.as_bytes()));
    by.get(&format!("/api/organisations/{organisation}/directory-people?query={query}")).await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs slapd: cargo xtask test --all"]
async fn staff_are_found_by_a_prefix_of_name_user_name_or_address() {
    let staff = Staff::set().await;
    let _server = staff.with_search().await;
    for (query, found) in [
        ("HOPP", "s1906"),
        ("grace", "s1906"),
        ("Hopper, G", "s1906"),
        ("s191", "s1912"),
        ("a.m.t@sta", "s1912"),
        ("zoë", "s1815"),
        ("Li Wu", "s2"),
        ("Wu Li", "s2"),
        ("李明", "s3"),
        ("O’Brien", "s4"),
        ("d'arcy", "s5"),
        ("de la Cruz, Tess", "s6"),
    ] {
        assert_eq!(staff.user_names(query).await, [found], "{query}");
    }
    assert_eq!(staff.user_names("opper").await, [""; 0]);
    let many = staff.find("clerk").await.expect(200);
    assert_eq!(
        (many["people"].as_array().map(Vec::len), &many["has_more"]),
        (Some(20), &json!(true))
    );
    assert_eq!(staff.find("Number2").await.expect(200)["has_more"], false);
    for short in ["gr", "g r a", "***", " ", "gra\0"] {
        assert_eq!(staff.find(short).await.expect(400)["errors"][0]["field"], "query");
    }
    for hostile in ["gra*", "zzz)(uid=*", "zzz*)(|(uid=*", "gra\\63e"] {
        assert_eq!(staff.user_names(hostile).await, [""; 0], "{hostile}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs slapd: cargo xtask test --all"]
async fn only_inviters_at_a_chosen_organisation_search_and_not_without_end() {
    let staff = Staff::set().await;
    let Scene { owner, platform, trust, school, .. } = &staff.scene;
    assert_eq!(staff.find("grace").await.reason(), "DIRECTORY_SEARCH_OFF");
    let _server = staff.with_search().await;
    let head = platform.member(owner, school, "head@example.com", "admin").await;
    let ada = platform.anonymous().sign_in(ADA, PASSWORD).await;
    for (who, at) in [(&head, school), (&head, trust), (&ada, trust), (owner, school)] {
        assert_eq!(search(who, at, "grace").await.reason(), "DIRECTORY_SEARCH_OFF");
    }
    assert_eq!(
        head.patch(&staff.path, &json!({"search_organisation_ids": [school]})).await.status,
        403
    );

    let admin = platform.member(owner, trust, "admin@example.com", "admin").await;
    for _ in 0..60 {
        search(&admin, trust, "grace").await.expect(200);
    }
    search(&admin, trust, "grace").await.expect(429);
    staff.find("grace").await.expect(200);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs slapd: cargo xtask test --all"]
async fn the_search_verifies_its_server_and_names_the_cause_of_a_failure() {
    let staff = Staff::set().await;
    let server = staff.with_search().await;
    let silent = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let silent = format!("ldap://{}", silent.local_addr().expect("its address"));
    let right = LdapServer::PASSWORD;
    for (url, authority, password, message, cause) in [
        (&server.tls_url, FIRST.authority, right, "finds people", None),
        (&server.url, FIRST.authority, right, "finds people", None),
        (&server.tls_url, SECOND.authority, right, "certificate", Some("tls")),
        (&server.url, SECOND.authority, right, "certificate", Some("tls")),
        (&server.tls_url, "", right, "certificate", Some("tls")),
        (&server.url, "", "wrong", "name or password", Some("credentials")),
        (&silent, "", right, "no answer within 4 s", Some("outage")),
    ] {
        staff
            .scene
            .owner
            .patch(
                &staff.path,
                &json!({"ldap_url": url, "authorities": authority, "ldap_password": password}),
            )
            .await
            .expect(200);
        let findings = staff.scene.owner.get(&format!("{}/findings", staff.path)).await.expect(200);
        assert!(
            findings["findings"][3]["message"].as_str().is_some_and(|it| it.contains(message)),
            "{url} {message}: {findings}"
        );
        let answer = staff.find("grace").await.expect(cause.map_or(200, |_| 409));
        assert_eq!(answer["metadata"]["cause"].as_str(), cause, "{answer}");
    }
}

/// The LDAP server stands for a provider here. It cannot answer, but its certificate is checked first.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs slapd: cargo xtask test --all"]
async fn a_provider_needs_a_certificate_of_a_known_authority() {
    let staff = Staff::set().await;
    let server = LdapServer::start(&[]).await;
    let owner = &staff.scene.owner;
    let directory = json!({"display_name": "Own", "issuer": server.tls_url.replace("ldaps", "https"), "client_id": "a", "client_secret": "b", "domains": ["own.example"]});
    let path = format!(
        "/api/directories/{}",
        owner.post("/api/directories", &directory).await.expect(201)["id"].as_str().expect("an id")
    );
    for (authority, is_trusted) in [("", false), (SECOND.authority, false), (FIRST.authority, true)]
    {
        owner.patch(&path, &json!({"authorities": authority})).await.expect(200);
        let message =
            owner.get(&format!("{path}/findings")).await.expect(200)["findings"][0]["message"]
                .to_string();
        assert_eq!(!message.contains("certificate"), is_trusted, "{message}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs slapd: cargo xtask test --all"]
async fn the_one_field_takes_names_and_whole_addresses() {
    let staff = Staff::set().await;
    let server = staff.with_search().await;
    let mut browser = staff.browser();
    browser.sign_in_with_password(OWNER).await;
    let [trust, school] =
        [&staff.scene.trust, &staff.scene.school].map(|id| format!("/invite/{id}"));
    assert!(!browser.open(&school).await.body.contains("Search the directory"));
    assert_says(
        &browser.submit(&school, &[("email", "Hopper"), ("role", "user")]).await,
        422,
        "Email addresses",
    );
    assert_says(
        &browser.submit(&trust, &[("email", "xy"), ("role", "user")]).await,
        422,
        "at least three letters",
    );
    assert_says(
        &browser.submit(&trust, &[("email", "nobody"), ("role", "user")]).await,
        200,
        "Nobody in the directory matches",
    );

    // A person who was ticked stays during the next search. Names from the directory stay text.
    let grace = ("chosen", "Grace Hopper <grace@staff.example>");
    let page = browser
        .submit(&trust, &[("email", "o'neill"), ("searched", "hopper"), grace, ("role", "user")])
        .await;
    assert!(
        page.body.contains(GRACE)
            && page.body.contains("zoe@staff.example")
            && !page.body.contains("<b>"),
        "{page:?}"
    );
    browser
        .submit(&trust, &[("email", "o'neill"), ("searched", "o'neill"), grace, ("role", "user")])
        .await;
    assert!(staff.scene.platform.nth_mail_to(GRACE, 1).await.contains("Grace"));

    for (change, words) in [
        (json!({"ldap_base": "dc=typo"}), "not set up correctly"),
        (json!({"ldap_password": "wrong"}), "refuses the account"),
    ] {
        staff.scene.owner.patch(&staff.path, &change).await.expect(200);
        assert_says(
            &browser.submit(&trust, &[("email", "turing"), ("role", "user")]).await,
            422,
            words,
        );
    }
    drop(server);
    assert_says(
        &browser.submit(&trust, &[("email", "turing"), ("role", "user")]).await,
        422,
        "is not responding. You can still enter whole addresses",
    );
    browser.submit(&trust, &[("email", "a.m.t@staff.example"), ("role", "user")]).await;
    staff.scene.platform.link_mailed_to("a.m.t@staff.example").await;
}
