//! A program without a browser signs Ada in with a code.

use api::identity::v1::{
    AuthoriseRequest, DeviceLoginState, FinishDeviceLoginRequest, StartDeviceLoginRequest,
    device_login_service_client::DeviceLoginServiceClient,
    open_id_service_client::OpenIdServiceClient,
};
use kernel::Duration;
use serde_json::{Value, json};
use service::RawSettings;
use stories::{PASSWORD, Platform, stopped_clock};
use testkit::{eventually, with_token};

use super::{
    many_apis::error_of,
    scene::{ADA, Application, CALLBACK, Reply, Scene, Tokens, claims_of, send, text},
};

/// The codes of a device grant, and the path at which Ada authorises it.
struct Started {
    device_code: String,
    user_code: String,
    path: String,
}

impl Scene {
    async fn start_device(&self, application: &Application, form: &[(&str, &str)]) -> Started {
        let codes: Value = self.call(application, "device", form).await.json();
        let user_code = text(&codes["user_code"]);
        let path = self.open(&format!("/device?code={}", user_code.to_lowercase())).await.location;
        Started { device_code: text(&codes["device_code"]), user_code, path }
    }

    async fn poll(&self, application: &Application, device_code: &str) -> Reply {
        let form = [("grant_type", kernel::DEVICE_GRANT), ("device_code", device_code)];
        self.call(application, "token", &form).await
    }

    async fn post_as_ada(&self, path: &str, form: &[(&str, &str)]) -> Reply {
        send(self.http.post(self.owner.url(path)).form(form).header("cookie", &self.cookie)).await
    }
}

const OPENID: [(&str, &str); 1] = [("scope", "openid")];

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_device_grant_asks_each_time_and_has_the_rules_of_any_sign_in() {
    let platform = Platform::embedded(RawSettings::default(), Some(stopped_clock())).await;
    let mut scene = Scene::on(platform).await;
    let plain = scene.register_for_ada(json!({})).await;
    assert_eq!(error_of(&scene.call(&plain, "device", &OPENID).await), "unauthorized_client");
    let tool = scene.register(json!({ "device_grant": true, "organisation_needed": true })).await;

    let started = scene.start_device(&tool, &OPENID).await;
    let code = &started.device_code;
    // Go's x/oauth2 sends each poll twice.
    for _ in 0..2 {
        assert_eq!(error_of(&scene.poll(&tool, code).await), "authorization_pending");
    }
    scene.pass(Duration::seconds(3)).await;
    assert_eq!(error_of(&scene.poll(&tool, code).await), "slow_down");
    assert_eq!(scene.confirm(&started.path).await.status, 403, "Ada has no access");
    for organisation in [&scene.trust, &scene.school] {
        scene.grant(&tool, organisation, "editor").await;
    }
    assert!(scene.open(&started.path).await.body.contains("School"));
    // The address bar cannot add a scope, or confirm.
    let chosen =
        format!("{}&organisation={}&scope=openid+email&confirmed=yes", started.path, scene.school);
    let consent = scene.open(&chosen).await.body;
    for fact in ["Sign in to Wiki?", &started.user_code, "127.0.0.1"] {
        assert!(consent.contains(fact), "{fact}: {consent}");
    }
    for _double_click in 0..2 {
        let approved = scene.confirm(chosen.trim_end_matches("&confirmed=yes")).await;
        assert!(approved.body.contains("The program is signed in"), "{approved:?}");
    }
    scene.cookie = scene.platform.anonymous().sign_in_at_the_page(ADA, PASSWORD).await;
    let in_another_session = scene.open(&chosen).await;
    assert!(in_another_session.location.starts_with("/device?"), "{in_another_session:?}");
    scene.pass(Duration::minutes(2)).await;
    let answer = scene.poll(&tool, code).await;
    assert_eq!(answer.json()["scope"], "openid");
    let tokens = Tokens::of(&answer);
    assert_eq!(claims_of(&tokens.id)["organisation_id"], scene.school);
    assert_eq!(error_of(&scene.poll(&tool, code).await), "invalid_grant");

    let denied = scene.start_device(&tool, &OPENID).await;
    assert_eq!(
        scene
            .post_as_ada(
                "/device/answer",
                &[("state", &denied.user_code), ("error_description", "The person has gone back.")]
            )
            .await
            .status,
        200
    );
    let chosen = format!("{}&organisation={}", denied.path, scene.school);
    assert!(scene.open(&chosen).await.location.starts_with("/device?"));
    assert!(scene.confirm(&chosen).await.location.starts_with("/device?"));
    assert_eq!(scene.open(&format!("/device?code={}", denied.user_code)).await.location, "");
    assert_eq!(error_of(&scene.poll(&tool, &denied.device_code).await), "access_denied");

    // The person cannot choose another organisation than the program has named.
    let by_name = scene.call(&tool, "device", &[OPENID[0], ("organisation", "Trust")]).await;
    assert_eq!(error_of(&by_name), "invalid_request");
    let named = scene.start_device(&tool, &[OPENID[0], ("organisation", &scene.trust)]).await;
    scene.confirm(&format!("{}&organisation={}", named.path, scene.school)).await;
    let tokens = Tokens::of(&scene.poll(&tool, &named.device_code).await);
    assert_eq!(claims_of(&tokens.id)["organisation_id"], scene.trust);

    let strong = scene.start_device(&tool, &[OPENID[0], ("acr_values", "3")]).await;
    let challenge = scene.confirm(&strong.path).await;
    assert!(
        challenge.status == 303 && challenge.location.starts_with("/second-factor"),
        "{challenge:?}"
    );
    scene.pass(Duration::minutes(10)).await;
    assert_eq!(error_of(&scene.poll(&tool, &strong.device_code).await), "expired_token");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_devices_codes_work_only_for_their_own_client() {
    let scene = Scene::set().await;
    let tool = scene.register_for_ada(json!({ "device_grant": true })).await;
    let other = scene.register_for_ada(json!({ "device_grant": true })).await;
    let started = scene.start_device(&tool, &OPENID).await;
    assert_eq!(error_of(&scene.poll(&other, &started.device_code).await), "invalid_grant");
    let as_other = scene.confirm(&started.path.replace(&tool.id, &other.id)).await;
    assert!(as_other.location.starts_with("/device?"), "{as_other:?}");
    let (before, _) = started.path.split_once("&redirect_uri=").expect("a redirect URL");
    assert_eq!(scene.confirm(&format!("{before}&redirect_uri={CALLBACK}")).await.status, 400);

    // `usher login` would give the program all of Ada's rights.
    let approval = [("code", started.user_code.as_str()), ("decision", "approve")];
    assert_eq!(scene.post_as_ada("/device", &approval).await.status, 422);
    let by_program = AuthoriseRequest {
        client_id: tool.id.clone(),
        user_code: started.user_code.clone(),
        redirect_uri: scene.owner.url(kernel::DEVICE_ANSWER_PATH),
        confirmed: true,
        ..Default::default()
    };
    let program = scene.platform.anonymous().sign_in(ADA, PASSWORD).await;
    let mut provider = OpenIdServiceClient::new(scene.platform.identity());
    let refused = provider.authorise(with_token(program.token(), by_program)).await;
    assert_eq!(refused.expect_err("it is no browser").code(), tonic::Code::Unauthenticated);
    scene.confirm(&started.path).await;
    let mut logins = DeviceLoginServiceClient::new(scene.platform.identity());
    let request = FinishDeviceLoginRequest { device_code: started.device_code.clone() };
    let finished = logins.finish_device_login(request).await.expect("an answer").into_inner();
    assert_eq!(finished.state(), DeviceLoginState::Expired);
    let login = logins
        .start_device_login(StartDeviceLoginRequest::default())
        .await
        .expect("codes")
        .into_inner();
    assert_eq!(error_of(&scene.poll(&tool, &login.device_code).await), "invalid_grant");

    let waiting = scene.start_device(&tool, &OPENID).await;
    let path = format!("/api/applications/{}", tool.id);
    scene.owner.patch(&path, &json!({ "device_grant": false })).await.expect(200);
    assert_eq!(scene.confirm(&waiting.path).await.status, 400);
    assert_eq!(error_of(&scene.poll(&tool, &started.device_code).await), "unauthorized_client");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn turning_the_device_grant_off_ends_its_sign_ins_and_no_others() {
    let scene = Scene::set().await;
    let tool = scene.register_for_ada(json!({ "device_grant": true })).await;
    let approve = async || {
        let started = scene.start_device(&tool, &OPENID).await;
        scene.confirm(&started.path).await;
        started.device_code
    };
    let refreshed = Tokens::of(&scene.poll(&tool, &approve().await).await);
    let idle = Tokens::of(&scene.poll(&tool, &approve().await).await);
    let approved = approve().await;
    let in_browser = scene.sign_in(&tool, "scope=openid").await;

    let path = format!("/api/applications/{}", tool.id);
    scene.owner.patch(&path, &json!({ "device_grant": false })).await.expect(200);
    assert_eq!(scene.introspect(&tool, &refreshed.access).await["active"], false);
    assert_eq!(error_of(&scene.refresh(&tool, &refreshed).await), "invalid_grant");
    let is_revoked = async || (scene.user_info(&idle.access).await.status == 401).then_some(());
    eventually("the device's sign-in is revoked", is_revoked).await;
    assert_eq!(scene.refresh(&tool, &in_browser).await.status, 200);

    scene.owner.patch(&path, &json!({ "device_grant": true })).await.expect(200);
    assert_eq!(error_of(&scene.refresh(&tool, &idle).await), "invalid_grant");
    assert_eq!(error_of(&scene.poll(&tool, &approved).await), "invalid_grant");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_person_without_access_to_the_devices_api_learns_what_to_ask_for() {
    let scene = Scene::set().await;
    let api = scene.register(json!({})).await;
    let path = format!("/api/applications/{}", api.id);
    scene.owner.patch(&path, &json!({ "display_name": "Bills" })).await.expect(200);
    let settings = json!({ "device_grant": true, "apis": [{ "application_id": api.id }], "access_from_api": true });
    let tool = scene.register(settings).await;
    let started = scene.start_device(&tool, &[("resource", &api.id)]).await;
    let next = url::form_urlencoded::byte_serialize(started.path.as_bytes()).collect::<String>();
    let form = scene.open(&format!("/requests/application?next={next}")).await;
    assert!(form.body.contains("access to Bills"), "{form:?}");

    let error = [
        ("state", started.user_code.as_str()),
        ("error_description", "the person has no access to the API"),
    ];
    let answer = scene.post_as_ada(kernel::DEVICE_ANSWER_PATH, &error).await;
    assert!(answer.body.contains("Ask an administrator for access"), "{answer:?}");
}

/// The tool is an assistant too: all its access comes from one API.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_loss_of_access_reaches_an_approved_device_and_its_tokens() {
    let mut scene = Scene::set().await;
    let api = scene.register(json!({})).await;
    scene.grant(&api, &scene.school, "editor").await;
    let apis = json!([{ "application_id": api.id }]);
    let settings = json!({ "device_grant": true, "apis": apis, "access_from_api": true });
    let tool = scene.register(settings.clone()).await;
    let school = format!("/api/organisations/{}", scene.school);
    let suspension = [json!({ "status": "suspended" }), json!({ "status": "active" })];
    let losses = [
        (format!("{school}/members/{}", scene.ada), suspension.clone()),
        (format!("/api/users/{}", scene.ada), suspension),
        (school, [true, false].map(|archived| json!({ "archived": archived }))),
        (
            format!("/api/applications/{}", tool.id),
            [json!({ "apis": [], "access_from_api": false }), settings],
        ),
    ];
    for (path, [loss, repair]) in losses {
        let approve = async || {
            let started = scene.start_device(&tool, &[OPENID[0], ("resource", &api.id)]).await;
            assert!(scene.confirm(&started.path).await.body.contains("signed in"), "{path}");
            started.device_code
        };
        let tokens = Tokens::of(&scene.poll(&tool, &approve().await).await);
        let approved = approve().await;

        scene.owner.patch(&path, &loss).await.expect(200);
        assert_eq!(error_of(&scene.poll(&tool, &approved).await), "invalid_grant", "{path}");
        assert_eq!(scene.introspect(&api, &tokens.access).await["active"], false, "{path}");
        assert_eq!(error_of(&scene.refresh(&tool, &tokens).await), "invalid_grant", "{path}");

        scene.owner.patch(&path, &repair).await.expect(200);
        scene.cookie = scene.platform.anonymous().sign_in_at_the_page(ADA, PASSWORD).await;
        let path = scene.start_device(&tool, &[("resource", &api.id)]).await.path;
        let is_asked = async || (scene.open(&path).await.status == 200).then_some(());
        eventually("Ada has access again", is_asked).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis: cargo xtask test --all"]
async fn a_devices_codes_outlast_a_change_of_the_secret_key() {
    let mut scene = Scene::on(Platform::on_real_servers().await).await;
    let tool = scene.register_for_ada(json!({ "device_grant": true })).await;
    let started = scene.start_device(&tool, &OPENID).await;

    let identity = scene.platform.process("identity");
    let earlier = identity.variable("USHER_SECRET_KEY").expect("a key");
    identity.kill();
    identity.start_again_with(&[
        ("USHER_SECRET_KEY", "the second secret key of the identity service"),
        ("USHER_EARLIER_SECRET_KEYS", &earlier),
    ]);
    scene.platform.wait_until_ready().await;
    let is_approved = async || {
        let page = scene.confirm(&started.path).await;
        page.body.contains("The program is signed in").then_some(())
    };
    eventually("the other services know the new key", is_approved).await;
    assert_eq!(scene.poll(&tool, &started.device_code).await.json()["scope"], "openid");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn people_are_invited_to_a_tool_or_its_api_and_need_no_openid() {
    let scene = Scene::set().await;
    let applications = format!("/api/organisations/{}/applications", scene.trust);
    let register = async |mut settings: Value| {
        settings["assign_on_invite"] = json!(true);
        let created = scene.owner.post(&applications, &settings).await.expect(201);
        Application {
            id: text(&created["application"]["id"]),
            secret: text(&created["client_secret"]),
        }
    };
    let api = register(json!({"display_name": "Invoices"})).await;
    let apis = json!([{"application_id": api.id}]);
    let tool =
        register(json!({"display_name": "Reports", "device_grant": true, "apis": apis})).await;
    let refused = scene.invite(&scene.owner, "bob@example.com", &api, &[]).await;
    assert_eq!(refused.reason(), "APPLICATION_WITHOUT_REDIRECT");
    let setting = json!({"access_from_api": true});
    scene.owner.patch(&format!("/api/applications/{}", tool.id), &setting).await.expect(200);

    let staff = scene.platform.anonymous().sign_in_at_the_page(stories::OWNER, PASSWORD).await;
    let form = scene.owner.open_with_cookie(&format!("/invite/{}", scene.school), &staff).await;
    for (email, application, name) in
        [("bob@example.com", &api, "Invoices"), ("eve@example.com", &tool, "Reports")]
    {
        assert!(form.contains(&application.id), "{name}");
        scene.invite(&scene.owner, email, application, &[]).await.expect(201);
        let link = scene.platform.link_mailed_to(email).await;
        let (status, page) = scene.platform.anonymous().enrol(&link, "Bo", PASSWORD).await;
        assert!(status == 200 && page.contains(name), "{page}");
    }

    scene.grant(&tool, &scene.trust, "user").await;
    let started = scene.start_device(&tool, &[]).await;
    scene.confirm(&started.path).await;
    let tokens = scene.poll(&tool, &started.device_code).await.json();
    assert_eq!(tokens.get("id_token"), None);
    assert_eq!(scene.introspect(&tool, &text(&tokens["access_token"])).await["active"], true);
}
