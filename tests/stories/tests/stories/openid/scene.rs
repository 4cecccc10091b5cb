use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use kernel::Duration;
use reqwest::{RequestBuilder, redirect::Policy};
use serde_json::{Value, json};
use stories::{Answer, Client, PASSWORD, Platform};
use url::Url;

pub const ADA: &str = "ada@example.com";
pub const CALLBACK: &str = "https://wiki.example/callback";
pub const GOODBYE: &str = "https://wiki.example/goodbye";

/// A trust with a school below it. Ada is a member of both, and is signed in to Usher in her browser.
pub struct Scene {
    pub platform: Platform,
    pub owner: Client,
    pub trust: String,
    pub school: String,
    pub ada: String,
    pub cookie: String,
    pub http: reqwest::Client,
}

/// An application with the roles `user`, which is the default, `editor` and `admin`.
pub struct Application {
    pub id: String,
    pub secret: String,
}

/// A response. Redirects are not followed.
#[derive(Debug)]
pub struct Reply {
    pub status: u16,
    pub location: String,
    pub body: String,
}

pub struct Tokens {
    pub access: String,
    pub refresh: String,
    pub id: String,
}

impl Scene {
    pub async fn set() -> Self {
        Self::on(Platform::on_sqlite().await).await
    }

    pub async fn on(platform: Platform) -> Self {
        let owner = platform.owner().await;
        let trust = owner.create_organisation("Trust", None).await;
        let school = owner.create_organisation("School", Some(&trust)).await;
        let ada = platform.member(&owner, &school, ADA, "user").await;
        let ada = text(&ada.get("/api/me").await.expect(200)["id"]);
        let cookie = platform.anonymous().sign_in_at_the_page(ADA, PASSWORD).await;
        let http = testkit::http::builder().redirect(Policy::none()).pool_max_idle_per_host(0);
        let http = http.build().expect("a client");
        let scene = Self { platform, owner, trust, school, ada, cookie, http };
        scene.add_member(&scene.trust).await;
        scene
    }

    /// Makes Ada a member of an organisation.
    pub async fn add_member(&self, organisation: &str) {
        let member = json!({ "user_id": self.ada, "roles": ["user"] });
        let members = format!("/api/organisations/{organisation}/members");
        self.owner.post(&members, &member).await.expect(201);
    }

    /// Registers an application of the trust with these settings.
    pub async fn register(&self, mut settings: Value) -> Application {
        settings["display_name"] = json!("Wiki");
        settings["redirect_urls"] = json!([CALLBACK]);
        settings["logout_urls"] = json!([GOODBYE]);
        let path = format!("/api/organisations/{}/applications", self.trust);
        let created = self.owner.post(&path, &settings).await.expect(201);
        let id = text(&created["application"]["id"]);
        for key in ["editor", "admin"] {
            let roles = format!("/api/applications/{id}/roles");
            self.owner.post(&roles, &json!({ "key": key })).await.expect(201);
        }
        Application { id, secret: text(&created["client_secret"]) }
    }

    /// Registers an application, and makes Ada an editor there on behalf of the trust.
    pub async fn register_for_ada(&self, settings: Value) -> Application {
        let application = self.register(settings).await;
        self.grant(&application, &self.trust, "editor").await;
        application
    }

    pub async fn grant(&self, application: &Application, organisation: &str, role: &str) {
        let path = self.access_path(application, organisation);
        self.owner.put(&path, &json!({ "roles": [role] })).await.expect(200);
    }

    pub async fn withdraw(&self, application: &Application, organisation: &str) {
        self.owner.delete(&self.access_path(application, organisation)).await.expect(204);
    }

    /// Invites a person into the school, for an application and with these roles in it.
    pub async fn invite(
        &self,
        by: &Client,
        email: &str,
        application: &Application,
        roles: &[&str],
    ) -> Answer {
        let offer = json!({ "organisation_id": self.school, "email": email, "application_id": application.id, "application_roles": roles });
        by.post("/api/organisation-invitations?view=full", &offer).await
    }

    /// Returns the people of an application: the address, the state and the roles of each.
    pub async fn people(
        &self,
        application: &Application,
        organisation: &str,
        query: &str,
    ) -> Vec<String> {
        let path = format!(
            "/api/organisations/{organisation}/applications/{}/access?{query}",
            application.id
        );
        let listed = self.owner.get(&path).await.expect(200);
        let line = |it: &Value| {
            let roles = it["roles"].as_array().expect("roles").iter().map(text);
            Vec::from_iter([text(&it["email"]), text(&it["status"])].into_iter().chain(roles))
                .join(" ")
        };
        listed["access"].as_array().expect("a list").iter().map(line).collect()
    }

    /// Lets time pass. The access token of the owner would expire, so they sign in again.
    pub async fn pass(&mut self, time: Duration) {
        self.platform.clock.as_ref().expect("a clock").advance(time);
        self.owner = self.platform.owner().await;
    }

    fn access_path(&self, application: &Application, organisation: &str) -> String {
        format!(
            "/api/organisations/{organisation}/applications/{}/access/{}",
            application.id, self.ada
        )
    }

    /// Opens a path in Ada's browser.
    pub async fn open(&self, path: &str) -> Reply {
        let request = self.http.get(self.owner.url(path)).header("accept", "text/html");
        send(request.header("cookie", &self.cookie)).await
    }

    /// Returns true if Ada's browser still has a session at Usher.
    pub async fn has_session(&self) -> bool {
        self.open("/account").await.status == 200
    }

    /// Signs Ada in to an application. `query` has the scopes and what else the application asks for.
    pub async fn sign_in(&self, application: &Application, query: &str) -> Tokens {
        self.redeem(application, &self.confirm(&request(application, query)).await).await
    }

    /// Sends the consent page of the authorisation request at this path.
    pub async fn confirm(&self, path: &str) -> Reply {
        let url = Url::parse(&self.owner.url(path)).expect("a URL");
        let mut form: Vec<_> = url.query_pairs().collect();
        form.push(("confirmed".into(), "yes".into()));
        let confirm = self.http.post(self.owner.url("/oauth2/authorize")).form(&form);
        send(confirm.header("cookie", &self.cookie)).await
    }

    /// Exchanges the code with which a browser has come back to the application.
    pub async fn redeem(&self, application: &Application, reply: &Reply) -> Tokens {
        let code = reply.code().unwrap_or_else(|| panic!("no code: {reply:?}"));
        let exchange =
            [("grant_type", "authorization_code"), ("code", &code), ("redirect_uri", CALLBACK)];
        Tokens::of(&self.call(application, "token", &exchange).await)
    }

    pub async fn refresh(&self, application: &Application, tokens: &Tokens) -> Reply {
        let form = [("grant_type", "refresh_token"), ("refresh_token", &tokens.refresh)];
        self.call(application, "token", &form).await
    }

    pub async fn introspect(&self, application: &Application, token: &str) -> Value {
        self.call(application, "introspect", &[("token", token)]).await.json()
    }

    /// Calls an endpoint as the server of an application.
    pub async fn call(
        &self,
        application: &Application,
        endpoint: &str,
        form: &[(&str, &str)],
    ) -> Reply {
        let request = self.http.post(self.owner.url(&format!("/oauth2/{endpoint}")));
        send(request.basic_auth(&application.id, Some(&application.secret)).form(form)).await
    }

    pub async fn user_info(&self, access_token: &str) -> Reply {
        send(self.http.get(self.owner.url("/oauth2/userinfo")).bearer_auth(access_token)).await
    }
}

impl Reply {
    pub fn json(&self) -> Value {
        assert_eq!(self.status, 200, "{self:?}");
        serde_json::from_str(&self.body).expect("JSON")
    }

    /// Returns the code with which the browser goes back to the application.
    pub fn code(&self) -> Option<String> {
        let url = Url::parse(&self.location).ok()?;
        url.query_pairs().find(|(name, _)| name == "code").map(|(_, code)| code.into_owned())
    }
}

impl Tokens {
    pub fn of(reply: &Reply) -> Self {
        let tokens = reply.json();
        assert_eq!(tokens["session_state"], claims_of(&text(&tokens["id_token"]))["sid"]);
        Self {
            access: text(&tokens["access_token"]),
            refresh: text(&tokens["refresh_token"]),
            id: text(&tokens["id_token"]),
        }
    }
}

/// Returns the path of an authorisation request.
pub fn request(application: &Application, query: &str) -> String {
    let id = &application.id;
    format!("/oauth2/authorize?client_id={id}&redirect_uri={CALLBACK}&response_type=code&{query}")
}

pub async fn send(request: RequestBuilder) -> Reply {
    let answer = request.send().await.expect("an answer");
    let location = answer.headers().get("location").and_then(|it| it.to_str().ok());
    let location = location.unwrap_or_default().to_owned();
    Reply { status: answer.status().as_u16(), location, body: answer.text().await.expect("a body") }
}

pub fn header_of(jwt: &str) -> Value {
    part_of(jwt, 0)
}

pub fn claims_of(jwt: &str) -> Value {
    part_of(jwt, 1)
}

fn part_of(jwt: &str, index: usize) -> Value {
    let part = URL_SAFE_NO_PAD.decode(jwt.split('.').nth(index).expect("a JWT")).expect("base64");
    serde_json::from_slice(&part).expect("JSON")
}

pub fn text(value: &Value) -> String {
    value.as_str().expect("a text").to_owned()
}
