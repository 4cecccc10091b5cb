use std::time::Duration;

use serde_json::{Value, json};
use tokio::sync::OnceCell;

use crate::PASSWORD;

/// A client of the REST API and the web pages.
#[derive(Clone)]
pub struct Client {
    base: String,
    http: reqwest::Client,
    token: Option<String>,
}

/// A response of the REST API.
#[derive(Clone, Debug, PartialEq)]
pub struct Answer {
    /// The HTTP status.
    pub status: u16,
    /// The JSON body. Null for an empty body.
    pub body: Value,
}

/// The response to a submitted form. Redirects are not followed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FormResponse {
    /// The HTTP status.
    pub status: u16,
    /// The `Location` header: where the browser is redirected.
    pub location: Option<String>,
    /// The cookie that was set, as `name=value`.
    pub cookie: Option<String>,
    /// The HTML page.
    pub page: String,
}

impl Answer {
    /// Returns the body, and fails with it if the status is not `status`.
    pub fn expect(self, status: u16) -> Value {
        assert_eq!(self.status, status, "{}", self.body);
        self.body
    }

    /// Returns the reason of a problem, or an empty string.
    pub fn reason(&self) -> &str {
        self.body["reason"].as_str().unwrap_or_default()
    }
}

impl Client {
    /// Returns a client that has not signed in.
    pub fn anonymous(base: &str) -> Self {
        // The gateway closes a connection after ten idle seconds. A request that comes just then would fail.
        let http = testkit::http::builder().pool_idle_timeout(Duration::from_secs(5));
        Self { base: base.to_owned(), http: http.build().expect("a client"), token: None }
    }

    /// Returns a copy of this client with an access token.
    pub fn with_token(&self, token: &str) -> Self {
        Self { token: Some(token.to_owned()), ..self.clone() }
    }

    /// Returns the access token. Fails if the client has not signed in.
    pub fn token(&self) -> &str {
        self.token.as_deref().expect("a client that has signed in")
    }

    /// Signs in, and returns a client with the access token.
    pub async fn sign_in(&self, email: &str, password: &str) -> Self {
        let tokens = self.try_sign_in(email, password).await.expect(201);
        self.with_token(tokens["access_token"].as_str().expect("an access token"))
    }

    /// Tries to sign in, and returns the response.
    pub async fn try_sign_in(&self, email: &str, password: &str) -> Answer {
        self.post("/api/sessions", &json!({ "email": email, "password": password })).await
    }

    /// Gives a service account a new secret, and signs it in.
    pub async fn act_as_service_account(&self, id: &str, name: &str) -> Self {
        let rotated = self.post(&format!("/api/service-accounts/{id}/secret"), &json!({})).await;
        let credentials = json!({ "name": name, "secret": rotated.expect(200)["secret"] });
        let issued = self.post("/api/service-accounts/token", &credentials).await.expect(200);
        self.with_token(issued["access_token"].as_str().expect("a token"))
    }

    /// Sends a GET request.
    pub async fn get(&self, path: &str) -> Answer {
        self.send(self.http.get(self.url(path))).await
    }

    /// Sends a POST request with a JSON body.
    pub async fn post(&self, path: &str, body: &Value) -> Answer {
        self.send(self.http.post(self.url(path)).json(body)).await
    }

    /// Sends a PUT request with a JSON body.
    pub async fn put(&self, path: &str, body: &Value) -> Answer {
        self.send(self.http.put(self.url(path)).json(body)).await
    }

    /// Sends a PATCH request with a JSON body.
    pub async fn patch(&self, path: &str, body: &Value) -> Answer {
        self.send(self.http.patch(self.url(path)).json(body)).await
    }

    /// Sends a DELETE request.
    pub async fn delete(&self, path: &str) -> Answer {
        self.send(self.http.delete(self.url(path))).await
    }

    /// Sends a POST request with any text as its JSON body, valid or not.
    pub async fn post_raw(&self, path: &str, body: &str) -> Answer {
        let request = self.http.post(self.url(path)).header("content-type", "application/json");
        self.send(request.body(body.to_owned())).await
    }

    /// Creates an organisation, and returns its id.
    pub async fn create_organisation(&self, name: &str, parent: Option<&str>) -> String {
        let body = json!({ "display_name": name, "parent_id": parent });
        let created = self.post("/api/organisations", &body).await.expect(201);
        id_of(&created)
    }

    /// Tries to invite a person, and returns the response.
    pub async fn try_invite(&self, organisation: &str, email: &str, role: &str) -> Answer {
        let path = format!("/api/organisation-invitations?organisation_id={organisation}");
        let body = json!({ "organisation_id": organisation, "email": email, "role": role });
        self.post(&path, &body).await
    }

    /// Adds the service accounts `job-000`, `job-001` … to an organisation: members who need no enrolment.
    pub async fn add_service_accounts(&self, organisation: &str, count: usize) -> Vec<String> {
        let members = format!("/api/organisations/{organisation}/members");
        let mut ids = Vec::new();
        for number in 0..count {
            let account = json!({ "name": format!("job-{number:03}") });
            let id = self.post("/api/service-accounts", &account).await.expect(201)["id"].take();
            let member = json!({ "user_id": id, "roles": ["user"], "is_service_account": true });
            self.post(&members, &member).await.expect(201);
            ids.push(id.as_str().expect("an id").to_owned());
        }
        ids
    }

    /// Starts an access review of a new organisation and all below it, and returns its id.
    pub async fn start_review(&self, organisation: &str) -> String {
        let path = format!("/api/organisations/{organisation}");
        // The platform may have a clock of its own.
        let found = self.get(&path).await.expect(200);
        let now: kernel::Time =
            found["created_at"].as_str().expect("a text").parse().expect("a time");
        let due_at = api::stamp(&(now + kernel::Duration::days(14)));
        let review = json!({ "recursive": true, "due_at": due_at, "repeat_months": 6 });
        id_of(&self.post(&format!("{path}/access-reviews"), &review).await.expect(201))
    }

    /// Invites a person, and returns the id of the invitation.
    pub async fn invite(&self, organisation: &str, email: &str, role: &str) -> String {
        id_of(&self.try_invite(organisation, email, role).await.expect(201))
    }

    /// Returns an invitation's state.
    pub async fn state_of(&self, invitation: &str) -> String {
        let found = self.get(&format!("/api/organisation-invitations/{invitation}")).await;
        found.expect(200)["status"].as_str().expect("a status").to_owned()
    }

    /// Changes an invitation's state.
    pub async fn set_state(&self, invitation: &str, state: &str) -> Answer {
        let path = format!("/api/organisation-invitations/{invitation}");
        self.patch(&path, &json!({ "status": state })).await
    }

    /// Opens a link as a browser does, and returns the status and the page.
    pub async fn open(&self, link: &str) -> (u16, String) {
        let answer = self.http.get(link).header("accept", "text/html").send().await;
        let answer = answer.expect("an answer");
        (answer.status().as_u16(), answer.text().await.expect("a page"))
    }

    /// Asks for the headers of a page, as mail scanners do.
    pub async fn scan(&self, link: &str) {
        let answer = self.http.head(link).send().await.expect("an answer");
        assert_eq!(answer.status().as_u16(), 200, "{link}");
    }

    /// Submits the enrolment form of a link, and returns the status and the page. Follows redirects.
    pub async fn enrol(&self, link: &str, name: &str, password: &str) -> (u16, String) {
        let form = [("display_name", name), ("password", password), ("password_again", password)];
        self.submit(&format!("{link}/enrol"), &form).await
    }

    /// Submits a form, and returns the status and the page. Follows redirects.
    pub async fn submit(&self, url: &str, form: &[(&str, &str)]) -> (u16, String) {
        let answer = self.http.post(url).form(form).send().await.expect("an answer");
        (answer.status().as_u16(), answer.text().await.expect("a page"))
    }

    /// Submits the enrolment form of a link, and returns the response without following a redirect.
    pub async fn submit_form(&self, link: &str, name: &str) -> FormResponse {
        let form = [("display_name", name), ("password", PASSWORD), ("password_again", PASSWORD)];
        self.submit_with_cookie(&format!("{link}/enrol"), &form, "").await
    }

    /// Signs in with the form of the web page, and returns the session cookie.
    pub async fn sign_in_at_the_page(&self, email: &str, password: &str) -> String {
        let form = [("email", email), ("password", password)];
        let submitted = self.submit_with_cookie(&self.url("/sign-in"), &form, "").await;
        assert_eq!(submitted.status, 303, "{}", submitted.page);
        submitted.cookie.expect("a session")
    }

    /// Submits a form with a cookie, as if from one of Usher's own pages. Does not follow redirects.
    pub async fn submit_with_cookie(
        &self,
        url: &str,
        form: &[(&str, &str)],
        cookie: &str,
    ) -> FormResponse {
        let browser = testkit::http::builder().redirect(reqwest::redirect::Policy::none());
        let browser = browser.build().expect("a browser");
        let request = browser.post(url).form(&form).header("sec-fetch-site", "same-origin");
        let request = request.header("accept", "text/html").header("cookie", cookie);
        let answer = request.send().await.expect("an answer");
        let header = |name| {
            let value = answer.headers().get(name)?;
            Some(value.to_str().expect("a header of text").to_owned())
        };
        let cookies = answer.headers().get_all("set-cookie").iter();
        let mut cookies = cookies.filter_map(|it| it.to_str().ok()?.split(';').next());
        // After an acceptance, this cookie comes before the session's.
        let cookie = cookies.find(|it| !it.contains("usher_joined=")).map(str::to_owned);
        FormResponse {
            status: answer.status().as_u16(),
            location: header("location"),
            cookie,
            page: answer.text().await.expect("a page"),
        }
    }

    /// Opens a page with a cookie, and returns the page.
    pub async fn open_with_cookie(&self, path: &str, cookie: &str) -> String {
        let request = self.http.get(self.url(path)).header("cookie", cookie);
        let answer = request.header("accept", "text/html").send().await.expect("an answer");
        answer.text().await.expect("a page")
    }

    /// Returns the URL of a path.
    pub fn url(&self, path: &str) -> String {
        format!("{}{path}", self.base)
    }

    async fn send(&self, request: reqwest::RequestBuilder) -> Answer {
        let request = match &self.token {
            Some(token) => request.bearer_auth(token),
            None => request,
        };
        let request = request.build().expect("a request");
        let operation = (request.method().clone(), request.url().path().to_owned());
        let answer = self.http.execute(request).await.expect("an answer");
        let status = answer.status().as_u16();
        let text = answer.text().await.expect("a body");
        let answer = Answer { status, body: serde_json::from_str(&text).unwrap_or(Value::Null) };
        if status >= 400 {
            let (method, path) = operation;
            self.expect_documented(&method.as_str().to_lowercase(), &path, &answer).await;
        }
        answer
    }

    /// Fails if the OpenAPI document does not list the reason of an error response at its operation.
    async fn expect_documented(&self, method: &str, path: &str, answer: &Answer) {
        static DOCUMENT: OnceCell<Value> = OnceCell::const_new();
        let read = async || {
            let answer = self.http.get(self.url("/api/openapi.json")).send().await?;
            answer.error_for_status()?.json::<Value>().await
        };
        // If the document cannot be read, the next error response tries again.
        let Ok(document) = DOCUMENT.get_or_try_init(read).await else { return };
        let parts = |path: &str| path.split('/').map(str::to_owned).collect::<Vec<_>>();
        let asked = parts(path);
        let fits = |template: &str| {
            let template = parts(template);
            template.len() == asked.len()
                && template.iter().zip(&asked).all(|(it, part)| it == part || it.starts_with('{'))
        };
        let paths = document["paths"].as_object().expect("paths").iter();
        // `/sessions/current` takes precedence over `/sessions/{id}`.
        let found = paths.filter(|(template, _)| fits(template));
        let found = found.min_by_key(|(template, _)| template.matches('{').count());
        let Some(operation) = found.and_then(|(_, operations)| operations.get(method)) else {
            return;
        };
        let responses = &operation["responses"];
        let named = [&responses[answer.status.to_string()], &responses["default"]];
        let named = named.iter().filter_map(|it| it["description"].as_str());
        let is_named = named.flat_map(|it| it.split(", ")).any(|reason| reason == answer.reason());
        assert!(
            is_named,
            "the OpenAPI document does not list this response of {method} {path}: {}",
            answer.body
        );
    }
}

fn id_of(value: &Value) -> String {
    value["id"].as_str().expect("an id").to_owned()
}
