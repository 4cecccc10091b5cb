//! A company whose people have passwords connects its Keycloak.

use stories::{OWNER, PASSWORD};

use super::*;

const PEOPLE: usize = 50;
/// The first people of the company remember their password.
const REMEMBERING: usize = 40;
const PROOF: &str = "You already have an account here";
const SIGNED_IN: &str = "You sign in with your work account";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium, Keycloak: cargo xtask test --all"]
async fn fifty_people_keep_their_accounts_with_one_step_each_or_one_vouch() {
    let people = Vec::from_iter((0..PEOPLE).map(|number| {
        let uid = format!("p{number}");
        LdapPerson::new(&uid, &format!("Pat Number{number}"), &format!("{uid}@staff.example"))
    }));
    let mut settings = service::RawSettings::default();
    // The whole company signs in from one network.
    settings.set("unlimited_networks", "127.0.0.1");
    let platform = Platform::embedded(settings, None).await;
    let owner = platform.owner().await;
    let company = owner.create_organisation("Larkfield", None).await;
    let mut accounts = Vec::new();
    for person in &people {
        let member = platform.member(&owner, &company, &person.mail, "user").await;
        accounts.push(crate::members::id_of(&member).await);
    }
    let keycloak = Keycloak::start(&free_address(), &[realm_of(&people, &owner.url(""))]).await;
    let directory = json!({
        "display_name": "Staff",
        "issuer": keycloak.issuer,
        "client_id": "usher",
        "client_secret": SECRET,
        "domains": ["staff.example"],
    });
    let directory = platform.owner().await.post("/api/directories", &directory).await.expect(201);
    let directory = directory["id"].as_str().expect("an id");
    let browser = Browser::start("en").await;
    let sign_in = async |person: &LdapPerson| {
        browser.clear_cookies().await;
        browser.open(&owner.url("/sign-in?next=/account")).await;
        go_on(&browser, &person.mail, "Continue").await;
        keycloak.sign_in(&browser, person).await;
    };

    let (remembering, forgetful) = people.split_at(REMEMBERING);
    for person in remembering {
        sign_in(person).await;
        browser.sees(PROOF).await;
        browser.fill("password", PASSWORD).await;
        browser.press("Continue").await;
        browser.sees(SIGNED_IN).await;
    }
    // Half of the others ask for help. The rest have not tried yet.
    for person in &forgetful[..5] {
        sign_in(person).await;
        browser.sees(PROOF).await;
        browser.check("holder-proof").await;
        browser.press("Ask an administrator").await;
        browser.sees("An administrator has been asked").await;
    }

    browser.clear_cookies().await;
    browser.open(&owner.url("/sign-in")).await;
    go_on(&browser, OWNER, "Continue").await;
    browser.sign_in(OWNER).await;
    browser.open(&owner.url(&format!("/platform/directories/{directory}"))).await;
    browser.press("Review the accounts").await;
    let ticked = "document.querySelectorAll('[name=ticked]:checked').length";
    assert_eq!(browser.value(ticked).await, forgetful.len());
    browser.check("vouching").await;
    browser.press("Vouch for these accounts").await;
    browser.sees("You have vouched for 10 accounts.").await;

    for (person, account) in people.iter().zip(&accounts) {
        sign_in(person).await;
        browser.sees(SIGNED_IN).await;
        browser.sees("Larkfield").await;
        let user = platform.owner().await.get(&format!("/api/users/{account}")).await.expect(200);
        assert!(user["directory_id"] == directory && user["has_password"] == false, "{user}");
    }
    let conflicts = format!("/api/directories/{directory}/conflicts");
    assert_eq!(platform.owner().await.get(&conflicts).await.expect(200)["conflicts"], json!([]));
}

fn realm_of(people: &[LdapPerson], usher: &str) -> Value {
    let users = people.iter().map(|person| {
        let (given_name, family_name) = person.name.split_once(' ').expect("two names");
        json!({
            "username": person.uid,
            "enabled": true,
            "email": person.mail,
            "emailVerified": true,
            "firstName": given_name,
            "lastName": family_name,
            "credentials": [{ "type": "password", "value": LdapServer::PASSWORD }],
        })
    });
    let redirect_urls = [format!("{usher}/directories/*")];
    json!({
        "realm": "staff",
        "enabled": true,
        "clients": [{ "clientId": "usher", "secret": SECRET, "redirectUris": redirect_urls }],
        "users": Vec::from_iter(users),
    })
}
