//! A browser without JavaScript: it keeps cookies, and sends forms as browsers do.

use std::collections::BTreeMap;

use reqwest::{RequestBuilder, redirect::Policy};

use super::page::{Field, Form, Page};

/// A browser of one person.
pub struct Visitor {
    base: String,
    http: reqwest::Client,
    cookies: BTreeMap<String, String>,
    language: &'static str,
}

/// An answer to a browser.
pub struct Visit {
    pub status: u16,
    /// The path that the browser is redirected to.
    pub location: Option<String>,
    /// `None` for a file that is not a page.
    pub page: Option<Page>,
}

/// The text that rubbish forms have: long, and with characters that break terminals, pages and databases.
const RUBBISH: &str = "\u{0}\u{7}\u{202e}\r\n<script>'\"%00{{7*7}}\u{fffd}🙂";

impl Visitor {
    pub fn new(base: &str, language: &'static str) -> Self {
        let http = testkit::http::builder().redirect(Policy::none()).build().expect("a client");
        Self { base: base.to_owned(), http, cookies: BTreeMap::new(), language }
    }

    pub fn cookie(&self, name: &str) -> &str {
        &self.cookies[name]
    }

    /// Opens a path at Usher, or a whole URL.
    pub async fn open(&mut self, link: &str) -> Visit {
        let base = if link.starts_with("http") { "" } else { &self.base };
        self.send(self.http.get(format!("{base}{link}"))).await
    }

    pub async fn sign_in(&mut self, email: &str, password: &str) -> Visit {
        let page = self.open("/sign-in").await.page.expect("the page to sign in");
        let mut forms = page.forms.into_iter();
        let mut form = forms.find(|form| form.action == "/sign-in").expect("a form to sign in");
        // With a directory, the form would first ask for the address alone.
        for (name, value) in [("email", email), ("password", password), ("step", "password")] {
            form.fields.retain(|field| field.name != name);
            let value = Some(value.to_owned());
            form.fields.push(Field { name: name.to_owned(), value, ..Field::default() });
        }
        self.submit(&form, 0, false).await
    }

    /// Presses a button of a form. With `is_rubbish`, every field has a value that nobody expects.
    pub async fn submit(&mut self, form: &Form, button: usize, is_rubbish: bool) -> Visit {
        let text = |field: &Field| match (is_rubbish, field.kind.as_str()) {
            (false, _) => field.value.clone(),
            (true, "hidden" | "select" | "radio") => Some("-1".to_owned()),
            (true, "number" | "date" | "datetime-local") => {
                Some("-99999999999999999999".to_owned())
            }
            (true, _) => Some(RUBBISH.repeat(if form.is_post { 200 } else { 10 })),
        };
        let fields = form.fields.iter().filter(|field| !field.name.is_empty());
        let fields = fields.filter_map(|field| Some((field.name.clone(), text(field)?)));
        let button = form.buttons.get(button).cloned().unwrap_or_default();
        let pressed = Some((button.name, button.value)).filter(|(name, _)| !name.is_empty());
        let pairs: Vec<_> = fields.chain(pressed).collect();
        let action = if button.action.is_empty() { &form.action } else { &button.action };
        let url = format!("{}{action}", self.base);
        let request = match (form.is_post, form.has_files) {
            (false, _) => self.http.get(url::Url::parse_with_params(&url, &pairs).expect("a URL")),
            (true, false) => self.http.post(url).form(&pairs),
            (true, true) => {
                let part = |(name, value): &(String, String)| {
                    let file = form.fields.iter().any(|it| it.name == *name && it.kind == "file");
                    let file = if file { "; filename=\"people.csv\"" } else { "" };
                    format!(
                        "--b0undary\r\nContent-Disposition: form-data; name=\"{name}\"{file}\r\n\r\n{value}\r\n"
                    )
                };
                let body = pairs.iter().map(part).collect::<String>() + "--b0undary--\r\n";
                let kind = "multipart/form-data; boundary=b0undary";
                self.http.post(url).header("content-type", kind).body(body)
            }
        };
        self.send(request).await
    }

    /// Returns the path of a link on a page, unless it leads to another site, within the page, or to a mail.
    pub fn local(&self, page: &str, link: &str) -> Option<String> {
        let link = link.strip_prefix(&*self.base).unwrap_or(link);
        let link = link.split('#').next().unwrap_or_default();
        if link.starts_with('?') {
            return Some(format!("{}{link}", page.split('?').next().unwrap_or_default()));
        }
        let is_local = link.starts_with('/') && !link.starts_with("//");
        // The mailbox shows the mails of everybody, with texts and links for other people.
        (is_local && !link.starts_with("/mailbox/")).then(|| link.to_owned())
    }

    async fn send(&mut self, request: RequestBuilder) -> Visit {
        let cookies = self.cookies.iter().map(|(name, value)| format!("{name}={value}"));
        let request = request
            .header("accept", "text/html")
            .header("accept-language", self.language)
            .header("sec-fetch-site", "same-origin")
            .header("cookie", cookies.collect::<Vec<_>>().join("; "));
        let answer = request.send().await.expect("an answer");
        let headers = answer.headers().clone();
        let text =
            |name| headers.get(name).and_then(|value| value.to_str().ok()).unwrap_or_default();
        for cookie in headers.get_all("set-cookie").iter().filter_map(|it| it.to_str().ok()) {
            let (pair, attributes) = cookie.split_once(';').unwrap_or((cookie, ""));
            let (name, value) = pair.split_once('=').expect("a cookie");
            if attributes.contains("Max-Age=0") {
                self.cookies.remove(name);
            } else {
                self.cookies.insert(name.to_owned(), value.to_owned());
            }
        }
        let location = Some(text("location").to_owned()).filter(|it| !it.is_empty());
        let is_page = text("content-type").starts_with("text/html");
        let status = answer.status().as_u16();
        let body = answer.text().await.expect("a body");
        Visit { status, location, page: is_page.then(|| Page::read(&body)) }
    }
}
