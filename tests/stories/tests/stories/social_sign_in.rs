//! People join and sign in through mocks of Google and Microsoft, on the pages of a whole platform.

use kernel::{Clock, Duration};
use serde_json::{Value, json};
use stories::PASSWORD;
use testkit::{Issuer, Signature, eventually};

use crate::{
    directories::{Browser, assert_says},
    openid::scene::{ADA, Application, Reply, Scene, claims_of, request, text},
};

mod applications;
mod invitees;
mod policies;

const MARIA: &str = "maria@example.com";

/// An active social provider whose issuer is a mock.
struct Provider {
    id: String,
    mock: Issuer,
}

impl Provider {
    async fn add(scene: &Scene, preset: &str) -> Self {
        let clock = Clock::Manual(scene.platform.clock.clone().expect("a clock"));
        let mock = match preset {
            "microsoft" => Issuer::microsoft(clock).await,
            _ => Issuer::google(clock).await,
        };
        // Without an issuer, the preset would name the real provider.
        let provider = json!({
            "preset": preset,
            "issuer": mock.url,
            "client_id": Issuer::CLIENT_ID,
            "client_secret": Issuer::CLIENT_SECRET,
        });
        let created = scene.owner.post("/api/social-providers", &provider).await.expect(201);
        assert_eq!(created["issuer"], mock.url);
        Self { id: text(&created["id"]), mock }
    }

    fn answer_with(&self, claims: Value) {
        self.mock.answer_with(claims, Signature::Genuine);
    }

    /// Presses the provider's button on the sign-in page, in a new browser.
    async fn sign_in(&self, scene: &Scene, next: &str) -> Reply {
        let form = [("provider", self.id.as_str()), ("next", next)];
        Browser::of(scene).submit("/sign-in", &form).await
    }
}

/// Connects a member's account to an identity at Google that has their address.
pub async fn connect_google(scene: &Scene, email: &str, subject: &str) {
    let google = Provider::add(scene, "google").await;
    google.answer_with(json!({ "sub": subject, "email": email }));
    let mut browser = Browser::of(scene);
    browser.sign_in_with_password(email).await;
    let form = [("provider", google.id.as_str()), ("password", PASSWORD)];
    assert_says(&browser.submit("/account/social", &form).await, 200, "Disconnect Google");
}

/// Returns an application's request, encoded as the sign-in page accepts it in `next`.
fn return_path(application: &Application, query: &str) -> String {
    request(application, query).replace(':', "%3A").replace('@', "%40")
}

/// Returns the value of a field or button.
fn value_of<'a>(page: &'a Reply, name: &str) -> &'a str {
    let start = format!("name=\"{name}\" value=\"");
    let (_, rest) = page.body.split_once(&start).expect(&page.body);
    rest.split('"').next().expect("a value")
}

/// Waits for an email with these words, and returns its text.
async fn email_with(scene: &Scene, recipient: &str, words: &str) -> String {
    eventually(words, async || {
        scene.platform.texts_mailed_to(recipient).await.into_iter().find(|it| it.contains(words))
    })
    .await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_invitee_joins_with_microsoft_comes_back_and_outlasts_the_provider() {
    let mut scene = Scene::set().await;
    let microsoft = Provider::add(&scene, "microsoft").await;
    let wiki = scene.register(json!({ "initiate_login_url": "https://wiki.example/" })).await;
    scene.invite(&scene.owner, MARIA, &wiki, &["editor"]).await.expect(201);
    let link = scene.platform.link_mailed_to(MARIA).await;
    let oid = "00000000-0000-0000-66f3-3332eca7ea81";
    microsoft
        .answer_with(json!({ "oid": oid, "email": "maria@home.example", "name": "Maria Berg" }));

    let mut maria = Browser::of(&scene);
    assert_says(&maria.open(&link).await, 200, "Sign in with Microsoft");
    let button = [("provider", microsoft.id.as_str())];
    let question = maria.submit(&format!("{link}/social"), &button).await;
    assert_says(&question, 200, MARIA);
    assert_says(&question, 200, "maria@home.example");
    let consent = [("token", value_of(&question, "token"))];
    assert_eq!(Browser::of(&scene).submit("/social/confirm", &consent).await.status, 410);
    let joined = maria.submit("/social/confirm", &consent).await;
    assert!(joined.location.starts_with("https://wiki.example/?iss="), "{joined:?}");
    let authorise = return_path(&wiki, "scope=openid+email");
    let first = scene.redeem(&wiki, &maria.open(&authorise).await).await;

    // The next day, Microsoft sends another member's address for her. That changes nothing.
    scene.pass(Duration::days(1)).await;
    microsoft.answer_with(json!({ "oid": oid, "email": ADA, "xms_edov": true }));
    let second = scene.redeem(&wiki, &microsoft.sign_in(&scene, &authorise).await).await;
    let user_info = scene.user_info(&second.access).await.json();
    assert_eq!(user_info["sub"], claims_of(&first.id)["sub"]);
    assert_eq!(user_info["email"], MARIA);
    assert_eq!(claims_of(&second.id)["acr"], "1");

    let other_tenant = "0b0a8f0e-6a52-4c1d-9a57-3f1c0d7e2b11";
    microsoft.answer_with(json!({ "tid": other_tenant, "oid": oid, "email": MARIA }));
    assert_says(&microsoft.sign_in(&scene, "/account").await, 403, "is not connected");

    scene.owner.delete(&format!("/api/social-providers/{}", microsoft.id)).await.expect(204);
    let visitor = scene.platform.anonymous();
    visitor.post("/api/forgotten-password", &json!({ "email": MARIA })).await.expect(204);
    let email = email_with(&scene, MARIA, "/new-password/").await;
    let reset = email.split_whitespace().find(|it| it.contains("/new-password/")).expect("a link");
    maria.submit(reset, &[("password", PASSWORD), ("password_again", PASSWORD)]).await;
    let account = visitor.sign_in(MARIA, PASSWORD).await.get("/api/me").await.expect(200);
    assert_eq!(account["id"], user_info["sub"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn t23_google_signs_a_member_in_only_while_she_has_it_connected() {
    let scene = Scene::set().await;
    let google = Provider::add(&scene, "google").await;
    google.answer_with(
        json!({ "sub": "1815", "email": ADA, "email_verified": true, "hd": "example.com" }),
    );
    assert_says(&google.sign_in(&scene, "/account").await, 403, "is not connected");

    let mut ada = Browser::of(&scene);
    assert_says(&ada.sign_in_with_password(ADA).await, 200, "Connect Google");
    let connect = [("provider", google.id.as_str()), ("password", PASSWORD)];
    let page = ada.submit("/account/social", &connect).await;
    assert_says(&page, 200, "Disconnect Google");
    assert!(email_with(&scene, ADA, "A sign-in method was added").await.contains("Google"));
    assert_says(&google.sign_in(&scene, "/account").await, 200, "Your account</h1>");

    let disconnect = [("unlink", value_of(&page, "unlink")), ("password", PASSWORD)];
    assert_says(&ada.submit("/account/social", &disconnect).await, 200, "Connect Google");
    email_with(&scene, ADA, "A sign-in method was removed").await;
    assert_says(&google.sign_in(&scene, "/account").await, 403, "is not connected");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_page_offers_a_provider_to_an_address_at_a_directorys_domain() {
    let scene = Scene::set().await;
    let google = Provider::add(&scene, "google").await;
    google.answer_with(json!({ "sub": "1815", "email": ADA }));
    let button = ("provider", google.id.as_str());
    let mut ada = Browser::of(&scene);
    ada.sign_in_with_password(ADA).await;
    ada.submit("/account/social", &[button, ("password", PASSWORD)]).await;

    let clock = Clock::Manual(scene.platform.clock.clone().expect("a clock"));
    let entra = Issuer::start(Issuer::ENTRA, clock).await;
    let directory = json!({
        "display_name": "Entra",
        "issuer": entra.url,
        "client_id": Issuer::CLIENT_ID,
        "client_secret": Issuer::CLIENT_SECRET,
        "domains": ["example.com"],
    });
    scene.owner.post("/api/directories", &directory).await.expect(201);
    assert_says(&ada.open("/account").await, 200, "Does not work with your work address");
    let reset = format!("/api/users/{}/password-reset", scene.ada);
    scene.owner.post(&reset, &json!({})).await.expect(204);
    let email = email_with(&scene, ADA, "/new-password/").await;
    let reset = email.split_whitespace().find(|word| word.contains("/new-password/"));
    let page = Browser::of(&scene).open(reset.expect("a link")).await;
    assert!(page.status == 200 && !page.body.contains("Google"), "{page:?}");

    let wiki = scene.register(json!({})).await;
    let mut browser = Browser::of(&scene);
    for (email, is_offered) in [(ADA, false), ("maria@home.example", true)] {
        let next = return_path(&wiki, &format!("scope=openid&login_hint={email}"));
        let next = String::from_iter(url::form_urlencoded::byte_serialize(next.as_bytes()));
        let hinted = browser.open(&format!("/sign-in?next={next}")).await;
        let form = |step: &'static str, password: &'static str| {
            [
                ("social", "1"),
                ("way", "password"),
                ("email", email),
                ("step", step),
                ("password", password),
            ]
        };
        let second_step = browser.submit("/sign-in", &form("address", "")).await;
        let refused = browser.submit("/sign-in", &form("password", "wrong")).await;
        for page in [hinted, second_step, refused] {
            assert_eq!(page.body.contains("Continue with Google"), is_offered, "{page:?}");
            assert_eq!(value_of(&page, "social"), "1", "another address gets the providers back");
        }
    }

    // She types her address, and presses the button that is still there.
    entra.answer_with(json!({ "oid": "ada", "email": ADA, "xms_edov": true }), Signature::Genuine);
    let form = [button, ("step", "address"), ("email", ADA), ("next", "/account")];
    let proof = browser.submit("/sign-in", &form).await;
    assert_says(&proof, 200, crate::directories::PROOF);
    assert_says(&proof, 200, "Continue with Google");
}
