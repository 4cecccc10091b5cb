use std::{
    cell::Cell,
    path::{Path, PathBuf},
    process::Stdio,
    time::Duration,
};

use base64::{Engine as _, prelude::BASE64_STANDARD};
use fantoccini::{
    Client, ClientBuilder, Locator, elements::Element, key::Key, wd::WebDriverCompatibleCommand,
};
use http::Method;
use hyper_util::client::legacy::connect::HttpConnector;
use rustix::process::{Pid, Signal, kill_process_group};
use serde_json::{Value, json};
use stories::PASSWORD;
use testkit::eventually;
use tokio::{
    io::{AsyncBufReadExt as _, BufReader},
    process::{Child, Command},
    time::timeout,
};
use url::{ParseError, Url};

/// A headless Chromium that runs no JavaScript of a page. It ends when this is dropped.
pub struct Browser {
    client: Client,
    driver: Child,
    /// The script of axe. The driver can run scripts, even if pages cannot.
    axe: String,
    /// The folder for pictures.
    pictures: Option<PathBuf>,
    language: &'static str,
    clicks: Cell<u32>,
}

/// Returns an environment variable that `cargo xtask test` or `cargo xtask clients` sets.
pub fn variable(name: &str) -> String {
    std::env::var(name).unwrap_or_else(|_| {
        panic!("{name} is not set: `cargo xtask help` says which command sets it")
    })
}

/// A command of Chromium's developer tools.
#[derive(Debug)]
struct DevTools {
    command: &'static str,
    parameters: Value,
}

impl WebDriverCompatibleCommand for DevTools {
    fn endpoint(&self, base: &Url, session: Option<&str>) -> Result<Url, ParseError> {
        base.join(&format!("session/{}/goog/cdp/execute", session.unwrap_or_default()))
    }

    fn method_and_body(&self, _: &Url) -> (Method, Option<String>) {
        let body = json!({ "cmd": self.command, "params": self.parameters });
        (Method::POST, Some(body.to_string()))
    }
}

/// The rules of axe about colours. All others are the same for light and dark pages.
const COLOUR_RULES: [&str; 2] = ["color-contrast", "link-in-text-block"];

/// The widths of a small telephone and of a computer, in CSS pixels. The computer at 200 % has half of its width.
const WIDTHS: [u32; 2] = [320, 1_280];

impl Browser {
    /// `language` is the preferred one (BCP 47).
    pub async fn start(language: &'static str) -> Self {
        // The driver needs one port on IPv4 and IPv6. One that it chooses itself can belong to a connection.
        let address = stories::free_address();
        let (_, port) = address.split_once(':').expect("a port");
        let mut driver = Command::new(variable("USHER_TEST_CHROMEDRIVER"))
            .arg(format!("--port={port}"))
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            // Chromium is in the same group, so that both end together.
            .process_group(0)
            .spawn()
            .expect("chromedriver");
        let mut lines = BufReader::new(driver.stdout.take().expect("its output")).lines();
        let started = timeout(Duration::from_secs(60), async {
            while let Some(line) = lines.next_line().await.expect("a line") {
                if line.contains("started successfully") {
                    return;
                }
            }
            panic!("chromedriver has ended");
        });
        started.await.expect("chromedriver starts within a minute");
        tokio::spawn(async move { while let Ok(Some(_)) = lines.next_line().await {} });

        let arguments = [
            "--headless=new",
            "--no-sandbox",
            "--disable-gpu",
            "--disable-dev-shm-usage",
            "--disable-component-update",
            // These nearly double the processor time: hidden pages for the address bar, a new frame for each
            // page, and a spare process.
            "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,RenderDocument,BackForwardCache,\
             SpareRendererForSitePerProcess",
            "--hide-scrollbars",
            // A computer with a mouse.
            "--blink-settings=primaryPointerType=4,availablePointerTypes=4",
        ];
        let options = json!({ "args": arguments, "prefs": { "intl.accept_languages": language } });
        let mut builder = ClientBuilder::new(HttpConnector::new());
        builder.capabilities([("goog:chromeOptions".to_owned(), options)].into_iter().collect());
        let client = builder.connect(&format!("http://{address}")).await.expect("Chromium");
        let pictures = std::env::var_os("USHER_TEST_PICTURES").map(PathBuf::from);
        let axe = std::fs::read_to_string(variable("USHER_TEST_AXE")).expect("axe");
        let browser = Self { client, driver, axe, pictures, language, clicks: Cell::new(0) };
        browser.allow_scripts(false).await;
        browser.widen().await;
        browser
    }

    /// Waits until the browser is at a URL, whatever its query.
    pub async fn arrives_at(&self, url: &str) {
        eventually(url, async || {
            let current = self.client.current_url().await.ok()?;
            current.as_str().starts_with(url).then_some(())
        })
        .await;
    }

    /// Allows JavaScript, or blocks it. Scripts of this driver run in any case, but axe also needs timers.
    pub async fn allow_scripts(&self, allow: bool) {
        self.tell("Emulation.setScriptExecutionDisabled", json!({ "value": !allow })).await;
    }

    /// Gives the browser an authenticator that keeps passkeys and verifies its user. Returns its identifier.
    pub async fn add_authenticator(&self) -> Value {
        self.tell("WebAuthn.enable", json!({})).await;
        let options = json!({ "protocol": "ctap2", "transport": "internal", "hasResidentKey": true, "hasUserVerification": true, "isUserVerified": true });
        self.tell("WebAuthn.addVirtualAuthenticator", json!({ "options": options })).await["authenticatorId"].clone()
    }

    /// Lets an authenticator answer at once, as if the person touched it, or lets it wait.
    pub async fn touch(&self, authenticator: &Value, enabled: bool) {
        let parameters = json!({ "authenticatorId": authenticator, "enabled": enabled });
        self.tell("WebAuthn.setAutomaticPresenceSimulation", parameters).await;
    }

    async fn tell(&self, command: &'static str, parameters: Value) -> Value {
        self.client.issue_cmd(DevTools { command, parameters }).await.expect(command)
    }

    pub async fn open(&self, url: &str) {
        self.client.goto(url).await.expect(url);
    }

    /// Shows the HTML part of an email.
    pub async fn open_email(&self, html: &str) {
        self.open(&format!("data:text/html;base64,{}", BASE64_STANDARD.encode(html))).await;
    }

    /// Forgets the sessions at all sites, so that the next person can use this browser.
    pub async fn clear_cookies(&self) {
        self.tell("Network.clearBrowserCookies", json!({})).await;
    }

    pub async fn reload(&self) {
        self.client.refresh().await.expect("a page");
    }

    /// Types a text into the visible field with this name.
    pub async fn fill(&self, name: &str, text: &str) {
        let selector = format!(
            "main [name='{name}']:not([type=hidden], details:not([open]) *, [popover]:not(:popover-open) *)"
        );
        let field = self.client.find(Locator::Css(&selector)).await;
        let field = field.unwrap_or_else(|error| panic!("{name}: {error}"));
        let focused = self.client.active_element().await.expect("the focus");
        self.count(focused.element_id() != field.element_id());
        field.clear().await.expect(name);
        field.send_keys(text).await.expect(name);
    }

    /// Moves the pointer to the middle of an element.
    pub async fn hover(&self, selector: &str) {
        let script = format!(
            "(it => (it.scrollIntoView(), it.getBoundingClientRect()))(document.querySelector('{selector}'))"
        );
        let at = self
            .value(&format!("(it => [it.x + it.width / 2, it.y + it.height / 2])({script})"))
            .await;
        let event = json!({ "type": "mouseMoved", "x": at[0], "y": at[1] });
        self.tell("Input.dispatchMouseEvent", event).await;
    }

    /// Types into the search of the sidebar, and presses Enter.
    pub async fn search(&self, text: &str) {
        let field = self.client.find(Locator::Css(".sidebar input")).await.expect("the search");
        self.count(true);
        field.send_keys(&format!("{text}{}", char::from(Key::Enter))).await.expect(text);
    }

    /// Presses Escape.
    pub async fn escape(&self) {
        self.type_keys(&Key::Escape).await;
    }

    /// Types wherever the focus is.
    pub async fn type_keys(&self, keys: &str) {
        let focused = self.client.active_element().await.expect("the focus");
        focused.send_keys(keys).await.expect(keys);
    }

    /// Chooses a file for the field with this name.
    pub async fn attach(&self, name: &str, file: &Path) {
        let field = self.client.find(Locator::Css(&format!("[name='{name}']"))).await.expect(name);
        field.send_keys(&file.display().to_string()).await.expect(name);
    }

    /// Returns the value of an expression in JavaScript.
    pub async fn value(&self, expression: &str) -> Value {
        self.client.execute(&format!("return {expression}"), Vec::new()).await.expect(expression)
    }

    /// Returns the clicks since the last call. A field without the focus takes one.
    pub fn clicks(&self) -> u32 {
        self.clicks.take()
    }

    fn count(&self, is_click: bool) {
        self.clicks.set(self.clicks.get() + u32::from(is_click));
    }

    /// Fills in and sends the form to sign in, which must be open.
    pub async fn sign_in(&self, email: &str) {
        self.fill("email", email).await;
        self.fill("password", PASSWORD).await;
        self.press(if self.language == "de" { "Anmelden" } else { "Sign in" }).await;
    }

    /// Chooses an entry of the list with this name.
    pub async fn choose(&self, name: &str, entry: &str) {
        let selector = format!("select[name='{name}']");
        let list = self.client.find(Locator::Css(&selector)).await;
        list.expect(name).select_by_label(entry).await.expect(entry);
    }

    /// Ticks the box with this value or label, or removes its tick. A radio button is found by its label.
    pub async fn tick(&self, value: &str) {
        let selector = format!(
            "input[type=checkbox]:is([value='{value}'], [aria-label='{value}']), [type=radio][aria-label='{value}']"
        );
        let found = self.client.find(Locator::Css(&selector)).await;
        self.count(true);
        found.expect(value).click().await.expect(value);
    }

    /// Chooses or ticks the first option whose label has these words.
    pub async fn choose_option(&self, words: &str) {
        let path = format!("//label[contains(normalize-space(.), '{words}')]");
        let found = self.client.find(Locator::XPath(&path)).await;
        found.expect(words).click().await.expect(words);
    }

    /// Presses the first button, link or summary with these words, and waits for the next page. If the button
    /// is in a closed menu, this opens the menu first.
    pub async fn press(&self, words: &str) {
        // The button may be on a page that is still loading.
        let pressed = eventually(words, async || self.press_found(words).await.then_some(()));
        if timeout(Duration::from_secs(60), pressed).await.is_err() {
            panic!("there is no button {words:?}:\n{}", self.text().await);
        }
        let is_there = "return document.readyState === 'complete' \
                        && !document.documentElement.hasAttribute('data-left')";
        let loaded = eventually(words, async || {
            let is_there = self.client.execute(is_there, Vec::new()).await.ok()?;
            (is_there == true).then_some(())
        });
        if timeout(Duration::from_secs(60), loaded).await.is_err() {
            panic!("the button {words:?} leads nowhere:\n{}", self.text().await);
        }
    }

    /// Presses a button in the bar for ticked rows. The rows have buttons with the same words.
    pub async fn press_in_bar(&self, words: &str) {
        let path = format!("//*[@class='actions']//button[.='{words}']");
        self.count(true);
        self.client.find(Locator::XPath(&path)).await.expect(words).click().await.expect(words);
    }

    /// Returns false if the button was not pressed, because its page is not there yet.
    async fn press_found(&self, words: &str) -> bool {
        let find = "const named = [...document.querySelectorAll(':popover-open :is(button, a)'), \
              ...document.querySelectorAll('main :is(button, a, summary)'), ...document.querySelectorAll('button, a')].filter(it => \
              [it.textContent.trim().replace(/\\s+/g, ' '), it.ariaLabel, it.title, \
              it.querySelector('.count')?.previousElementSibling.textContent].includes(arguments[0])); \
            const shown = named.find(it => it.checkVisibility()), menu = named[0]?.closest('details:not([open]), [popover]'); \
            return [shown ?? menu?.querySelector('summary') ?? document.querySelector(`[popovertarget='${menu?.id}']`), !!shown]";
        let Ok(found) = self.client.execute(find, vec![json!(words)]).await else { return false };
        let Some(id) = found[0].as_object().and_then(|it| it.values().next()?.as_str()) else {
            return false;
        };
        let is_shown = found[1] == true;
        let found = Element::from_element_id(self.client.clone(), id.to_owned().into());
        if !is_shown {
            // This opens the menu. The next attempt finds the button.
            self.count(found.click().await.is_ok());
            return false;
        }
        // Marks the page as left, and returns true if it was marked before. Opening a menu does not leave the page.
        let mark = "const page = document.documentElement, was_left = page.hasAttribute('data-left'); \
            if (!arguments[0].matches('summary, [popovertarget]')) page.setAttribute('data-left', ''); \
            return was_left";
        let button = serde_json::to_value(&found).expect("a button");
        let Ok(was_left) = self.client.execute(mark, vec![button]).await else { return false };
        self.count(true);
        match found.click().await {
            // The button has disappeared with its page. If an earlier press had left the page, this one came too
            // late. Otherwise it is the reason, and a second press could do harm.
            Err(error) if error.is_stale_element_reference() => was_left == false,
            clicked => clicked.map(|()| true).expect(words),
        }
    }

    /// Returns the visible text of the page.
    pub async fn text(&self) -> String {
        let body = self.client.find(Locator::Css("body")).await.expect("a page");
        body.text().await.expect("its text")
    }

    /// Waits until the page shows a text.
    pub async fn sees(&self, text: &str) {
        let shown = eventually(text, async || {
            let body = self.client.find(Locator::Css("body")).await.ok()?;
            body.text().await.ok()?.contains(text).then_some(())
        });
        if timeout(Duration::from_secs(60), shown).await.is_err() {
            panic!("the page does not say {text:?}:\n{}", self.text().await);
        }
    }

    /// Checks that the buttons of the page's form are on the first screen of a small telephone.
    pub async fn check_first_screen(&self) {
        self.narrow().await;
        let end = "return document.querySelector('main button').getBoundingClientRect().bottom";
        let end = self.client.execute(end, Vec::new()).await.expect("a button");
        assert!(end.as_f64().expect("a number") <= 640.0, "the button ends at {end}");
    }

    /// Checks that a page has no barriers (axe), and no text beside the window: on a telephone and on a
    /// computer, light and dark. Writes a picture of each, if somebody wants pictures.
    ///
    /// The main suite checks only the light page on a telephone.
    pub async fn check(&self, name: &str) {
        for width in testkit::size(&WIDTHS[..1], &WIDTHS) {
            let size =
                json!({ "width": width, "height": 800, "deviceScaleFactor": 1, "mobile": false });
            self.tell("Emulation.setDeviceMetricsOverride", size).await;
            let schemes = [("light", &[][..]), ("dark", &COLOUR_RULES)];
            for (scheme, rules) in testkit::size(&schemes[..1], &schemes) {
                let feature = json!({ "name": "prefers-color-scheme", "value": scheme });
                self.tell("Emulation.setEmulatedMedia", json!({ "features": [feature] })).await;
                let name = format!("{name}-{width}-{scheme}-{}", self.language);
                self.check_once(&name, rules).await;
            }
        }
        let zoomed =
            json!({ "width": 640, "height": 400, "deviceScaleFactor": 2, "mobile": false });
        self.tell("Emulation.setDeviceMetricsOverride", zoomed).await;
        assert_eq!(
            self.value("document.documentElement.scrollWidth <= 640").await,
            true,
            "{name} at 200 %"
        );
        self.widen().await;
    }

    /// Checks the open email on a telephone. An email has no landmarks, so only some rules of axe apply.
    pub async fn check_email(&self, name: &str) {
        self.narrow().await;
        let rules = ["html-has-lang", "html-lang-valid", "link-name", "color-contrast"];
        self.check_once(name, &rules).await;
        self.widen().await;
    }

    /// Gives the window the size of a small telephone.
    pub async fn narrow(&self) {
        let size = json!({ "width": 360, "height": 640, "deviceScaleFactor": 1, "mobile": false });
        self.tell("Emulation.setDeviceMetricsOverride", size).await;
    }

    /// Gives the window the size of a computer.
    async fn widen(&self) {
        let size =
            json!({ "width": WIDTHS[1], "height": 800, "deviceScaleFactor": 1, "mobile": false });
        self.tell("Emulation.setDeviceMetricsOverride", size).await;
    }

    /// Checks the page as it is, by these rules of axe. An empty list means all.
    async fn check_once(&self, name: &str, rules: &[&str]) {
        if let Some(folder) = &self.pictures {
            std::fs::create_dir_all(folder).expect("a folder for pictures");
            let picture = self.whole_page().await;
            std::fs::write(folder.join(format!("{name}.png")), picture).expect("a picture");
        }
        let width = "return [document.documentElement.scrollWidth, window.innerWidth]";
        let width = self.client.execute(width, Vec::new()).await.expect("the width");
        assert!(width[0].as_u64() <= width[1].as_u64(), "{name} is too wide: {width}");
        let squeezed = "[...document.querySelectorAll('button')] \
             .filter(it => it.offsetHeight > 2 * it.offsetWidth).map(it => it.innerText)";
        assert_eq!(self.value(squeezed).await, json!([]), "{name} has squeezed buttons");
        let is_there = self.client.execute("return 'axe' in window", Vec::new()).await;
        let axe = if is_there.expect("an answer") == true { "" } else { &*self.axe };
        let script = format!(
            "{axe}; const [options, done] = arguments; \
             axe.run(options).then(found => done(found.violations.map(it => \
             [it.id, it.help, it.nodes.map(node => node.html + ' ' + node.failureSummary)])), \
             error => done(String(error)));"
        );
        let mut options = json!({ "resultTypes": ["violations"], "preload": false });
        if !rules.is_empty() {
            options["runOnly"] = json!(rules);
        }
        self.allow_scripts(true).await;
        let found = self.client.execute_async(&script, vec![options]).await.expect("axe");
        self.allow_scripts(false).await;
        assert_eq!(found, Value::Array(Vec::new()), "{name}: {found:#}");
    }

    /// Returns a picture of the light page in a computer's window of this height.
    pub async fn picture(&self, height: u32) -> Vec<u8> {
        let size = json!({ "width": WIDTHS[1], "height": height, "deviceScaleFactor": 1, "mobile": false });
        self.tell("Emulation.setDeviceMetricsOverride", size).await;
        let feature = json!({ "name": "prefers-color-scheme", "value": "light" });
        self.tell("Emulation.setEmulatedMedia", json!({ "features": [feature] })).await;
        let picture = self.client.screenshot().await.expect("a picture");
        self.widen().await;
        picture
    }

    /// Returns a picture of the page, however long it is.
    async fn whole_page(&self) -> Vec<u8> {
        let metrics = self.tell("Page.getLayoutMetrics", json!({})).await;
        let size = &metrics["cssContentSize"];
        // A capture beyond the window can shift a right-to-left page sideways.
        let window = &metrics["cssLayoutViewport"];
        let is_long = size["height"].as_f64() > window["clientHeight"].as_f64();
        let clip = json!({
            "x": 0,
            "y": 0,
            "width": size["width"],
            "height": size["height"],
            "scale": 1,
        });
        let wanted = json!({ "captureBeyondViewport": is_long, "clip": clip });
        let picture = self.tell("Page.captureScreenshot", wanted).await;
        BASE64_STANDARD.decode(picture["data"].as_str().expect("a picture")).expect("Base64")
    }
}

impl Drop for Browser {
    fn drop(&mut self) {
        let id = self.driver.id().and_then(|id| Pid::from_raw(i32::try_from(id).ok()?));
        if let Some(id) = id {
            let _ = kill_process_group(id, Signal::KILL);
        }
    }
}
