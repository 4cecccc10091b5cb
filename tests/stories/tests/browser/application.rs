//! Small applications that sign people in through Usher. Each is a program in `clients/`, and uses a client
//! library that others have written for all providers.

use std::{process::Stdio, time::Duration};

use serde_json::{Value, json};
use stories::{CLIENT_SECRET, Client, free_address};
use tokio::{
    io::{AsyncBufReadExt as _, BufReader},
    process::{Child, Command},
    time::timeout,
};

use crate::browser::{Browser, variable};

/// The library with which an application signs people in, or checks their tokens.
#[derive(Clone, Copy, Debug)]
pub enum Library<'a> {
    /// openid-client, for Node.js.
    OpenidClient,
    /// idpyoidc, for Python.
    Idpyoidc,
    /// Authlib, for Python.
    Authlib,
    /// django-allauth, for Python, with its snippet from Usher's page.
    Allauth { snippet: &'a str },
    /// Auth.js, for Node.js, with its snippet from Usher's page.
    AuthJs { snippet: &'a str },
    /// openid-client, with the snippet for any other library.
    Other { snippet: &'a str },
    /// oidc-client-ts, for browsers. The page calls the API at this URL.
    OidcClientTs { api_url: &'a str },
    /// jose, for Node.js. The application is an API, and has no page.
    Jose,
}

impl Library<'_> {
    /// Returns the command that runs the application with this library.
    fn command(self) -> Command {
        let (program, script, path_name, path_source) = match self {
            Self::OpenidClient => {
                ("node", "openid-client.mjs", "OPENID_CLIENT", "USHER_TEST_OPENID_CLIENT")
            }
            Self::Idpyoidc => {
                ("python3", "idpyoidc_client.py", "PYTHONPATH", "USHER_TEST_IDPYOIDC")
            }
            Self::Authlib => ("python3", "authlib_client.py", "PYTHONPATH", "USHER_TEST_AUTHLIB"),
            Self::Allauth { .. } => {
                ("python3", "allauth_client.py", "PYTHONPATH", "USHER_TEST_ALLAUTH")
            }
            Self::AuthJs { .. } => ("node", "authjs.mjs", "NODE_MODULES", "USHER_TEST_AUTHJS"),
            Self::Other { .. } => {
                ("node", "other-library.mjs", "OPENID_CLIENT", "USHER_TEST_OPENID_CLIENT")
            }
            Self::OidcClientTs { .. } => {
                ("node", "oidc-client-ts.mjs", "OIDC_CLIENT_TS", "USHER_TEST_OIDC_CLIENT_TS")
            }
            Self::Jose => ("node", "jose-api.mjs", "JOSE", "USHER_TEST_JOSE"),
        };
        let mut command = Command::new(program);
        command.arg(format!("{}/clients/{script}", env!("CARGO_MANIFEST_DIR")));
        command.env(path_name, variable(path_source));
        if let Self::OidcClientTs { api_url } = self {
            command.env("API_URL", api_url);
        }
        if let Self::Allauth { snippet } | Self::AuthJs { snippet } | Self::Other { snippet } = self
        {
            command.env("SNIPPET", snippet);
        }
        command
    }
}

/// An application with one page, which shows the claims of the person. It ends when this is dropped.
pub struct Application {
    pub id: String,
    /// The URL of the page.
    pub url: String,
    _process: Child,
}

impl Application {
    /// Registers an application at an organisation, and starts it. `settings` are its name, and what else
    /// differs from the defaults.
    pub async fn start(
        library: Library<'_>,
        administrator: &Client,
        organisation: &str,
        settings: Value,
    ) -> Self {
        let url = Self::free_url();
        let mut application = urls_below(&url);
        for (name, value) in settings.as_object().expect("settings") {
            application[name] = value.clone();
        }
        let path = format!("/api/organisations/{organisation}/applications");
        let created = administrator.post(&path, &application).await.expect(201);
        let id = created["application"]["id"].as_str().expect("an id").to_owned();
        let secret = created["client_secret"].as_str().expect("a secret");
        Self::run(library, &administrator.url(""), url, id, secret).await
    }

    /// Starts an application of [`stories::Platform::apply_example`], and registers its URLs.
    pub async fn start_applied(library: Library<'_>, administrator: &Client, id: &str) -> Self {
        let url = Self::free_url();
        let path = format!("/api/applications/{id}");
        administrator.patch(&path, &urls_below(&url)).await.expect(200);
        Self::run(library, &administrator.url(""), url, id.to_owned(), CLIENT_SECRET).await
    }

    /// Returns a URL for the page. Usher is at 127.0.0.1, so for browsers this is another site, as in production.
    pub fn free_url() -> String {
        let address = free_address();
        let (_, port) = address.split_once(':').expect("a port");
        format!("http://localhost:{port}/")
    }

    /// Starts a registered application.
    pub async fn run(
        library: Library<'_>,
        issuer: &str,
        url: String,
        id: String,
        secret: &str,
    ) -> Self {
        let (_, port) = url.trim_end_matches('/').rsplit_once(':').expect("a port");
        let mut process = library
            .command()
            .env("PORT", port)
            .env("ISSUER", issuer)
            .env("CLIENT_ID", &id)
            .env("CLIENT_SECRET", secret)
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .kill_on_drop(true)
            .spawn()
            .unwrap_or_else(|error| panic!("{library:?}: {error}"));
        let mut lines = BufReader::new(process.stdout.take().expect("its output")).lines();
        let line = timeout(Duration::from_secs(60), lines.next_line()).await;
        let line = line.expect("it starts within a minute").expect("a line");
        assert_eq!(line.as_ref(), Some(&url), "the application with {library:?} has ended");
        Self { id, url, _process: process }
    }
}

/// Returns the URLs that Usher must know of an application with this page.
fn urls_below(page: &str) -> Value {
    json!({
        "redirect_urls": [format!("{page}callback")],
        "logout_urls": [page, format!("{page}signed-out")],
        "initiate_login_url": format!("{page}sign-in"),
    })
}

/// Waits until an application shows the claims of the person, and returns them: those of the ID token, and
/// those of the userinfo endpoint.
pub async fn claims(browser: &Browser) -> Value {
    browser.sees("\"userinfo\"").await;
    let text = browser.text().await;
    let (start, end) = (text.find('{').expect("claims"), text.rfind('}').expect("claims"));
    serde_json::from_str(&text[start..=end]).expect("JSON")
}
