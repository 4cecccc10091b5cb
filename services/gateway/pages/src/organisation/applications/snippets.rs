//! The configuration that a developer pastes into a sign-in library. `cargo xtask clients` runs each snippet.
//!
//! A snippet ends up in version control, so it never has the client secret.

use api::organisation::v1::Application;
use askama::Template;
use gateway_web::translate;

pub(super) struct Snippet {
    pub id: &'static str,
    pub library: String,
    pub instructions: String,
    pub code: String,
    /// The path at which the library expects people back, if no redirect URL ends with it.
    pub missing_path: Option<&'static str>,
}

/// Returns the snippets of an application. Without a redirect URL, it signs nobody in and has none.
pub(super) fn snippets(application: &Application, issuer: &str) -> Vec<Snippet> {
    let urls = &application.redirect_urls;
    let Some(redirect_url) = urls.first() else { return Vec::new() };
    let if_missing = |path: &'static str| urls.iter().all(|it| !it.ends_with(path)).then_some(path);
    vec![
        Snippet {
            id: "authjs",
            library: "Auth.js".to_owned(),
            instructions: translate("application-snippets.authjs"),
            code: AuthJs { application, issuer }.to_string(),
            missing_path: if_missing("/auth/callback/usher"),
        },
        Snippet {
            id: "allauth",
            library: "django-allauth".to_owned(),
            instructions: translate("application-snippets.allauth"),
            code: Allauth { application, issuer }.to_string(),
            missing_path: if_missing("/accounts/oidc/usher/login/callback/"),
        },
        Snippet {
            id: "other",
            library: translate("application-snippets.other"),
            instructions: translate("application-snippets.other-about"),
            code: OtherLibrary { application, issuer, redirect_url }.to_string(),
            missing_path: None,
        },
    ]
}

#[derive(Template)]
#[template(path = "organisation/application/snippets/authjs.txt")]
struct AuthJs<'a> {
    application: &'a Application,
    issuer: &'a str,
}

#[derive(Template)]
#[template(path = "organisation/application/snippets/allauth.txt")]
struct Allauth<'a> {
    application: &'a Application,
    issuer: &'a str,
}

#[derive(Template)]
#[template(path = "organisation/application/snippets/other.txt")]
struct OtherLibrary<'a> {
    application: &'a Application,
    issuer: &'a str,
    redirect_url: &'a str,
}

/// Returns a string literal of JSON, which is also one of JavaScript and Python.
fn quote(text: &str) -> String {
    serde_json::Value::from(text).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_stay_text() {
        let url = r#"https://shop.example/?a="\&b=/auth/callback/usher"#;
        let mut application =
            Application { client_id: "shop:web".to_owned(), ..Default::default() };
        assert!(snippets(&application, "https://usher.example").is_empty());

        application.redirect_urls.push(url.to_owned());
        let all = snippets(&application, "https://usher.example");
        assert!(all.iter().all(|it| it.code.contains("\"shop:web\"")));
        assert!(all[0].missing_path.is_none() && all[1].missing_path.is_some());
        let other: serde_json::Value = serde_json::from_str(&all[2].code).unwrap();
        assert_eq!(other["redirect_uri"], url);
    }
}
