//! Debian's SimpleSAMLphp, in PHP's own web server.

use std::{cell::RefCell, fs, process::Stdio};

use serde_json::{Value, json};
use stories::{Platform, free_address};
use tempfile::TempDir;
use testkit::{
    eventually,
    saml::{FIRST, Key, SECOND},
};
use tokio::process::{Child, Command};

use super::{SamlProvider, connect_and_join};
use crate::{
    browser::Browser,
    directory::{DEVELOPMENT, GRACE},
};

struct SimpleSamlPhp {
    url: String,
    folder: TempDir,
    /// Usher's entity ID and reply URL.
    service: RefCell<[String; 2]>,
    _process: Child,
}

impl SimpleSamlPhp {
    async fn start() -> Self {
        let folder = tempfile::tempdir().expect("a folder");
        let address = free_address();
        let process = Command::new("php")
            .args(["-S", &address, "-t", "/usr/share/simplesamlphp/www"])
            .env("SIMPLESAMLPHP_CONFIG_DIR", folder.path())
            .stdin(Stdio::null())
            .kill_on_drop(true)
            .spawn()
            .expect("PHP");
        // Usher is at 127.0.0.1, so this makes the provider another site.
        let url = format!("http://{}/", address.replace("127.0.0.1", "localhost"));
        let this = Self { url, folder, service: RefCell::default(), _process: process };
        let path = this.folder.path();
        let settings = json!({
            "baseurlpath": this.url,
            "certdir": path,
            "metadatadir": path,
            "tempdir": path,
            "session.phpsession.savepath": path,
            "session.cookie.secure": false,
            "logging.handler": "errorlog",
            "secretsalt": "the salt of this test",
            "timezone": "UTC",
            "enable.saml20-idp": true,
            "module.enable": {"exampleauth": true},
        });
        this.write("config", "config", &settings);
        let grace =
            json!({"uid": ["s1906"], "mail": [GRACE], "givenName": ["Grace"], "sn": ["Hopper"]});
        let source = json!({"0": "exampleauth:UserPass", "s1906:her password": grace});
        this.write("authsources", "config", &json!({ "staff": source }));
        let hosted = json!({"host": "__DEFAULT__", "privatekey": "key.pem", "certificate": "certificate.pem", "auth": "staff"});
        this.write("saml20-idp-hosted", "metadata", &json!({ this.metadata_url(): hosted }));
        this.use_key(FIRST);
        eventually("SimpleSAMLphp starts", async || {
            testkit::http::get(&this.metadata_url()).await.ok()
        })
        .await;
        this
    }

    /// Writes a PHP file that sets a variable.
    fn write(&self, name: &str, variable: &str, value: &Value) {
        let text = format!("<?php ${variable} = json_decode('{value}', true);");
        fs::write(self.folder.path().join(format!("{name}.php")), text).expect("a file");
    }

    fn use_key(&self, key: Key) {
        fs::write(self.folder.path().join("key.pem"), key.private).expect("a file");
        fs::write(self.folder.path().join("certificate.pem"), key.certificate).expect("a file");
    }

    fn write_service(&self, mut settings: Value) {
        let [entity_id, reply_url] = self.service.borrow().clone();
        settings["AssertionConsumerService"] = reply_url.into();
        self.write("saml20-sp-remote", "metadata", &json!({ entity_id: settings }));
    }
}

impl SamlProvider for SimpleSamlPhp {
    fn metadata_url(&self) -> String {
        format!("{}saml2/idp/metadata.php", self.url)
    }

    fn tile_url(&self, entity_id: &str) -> String {
        format!("{}saml2/idp/SSOService.php?spentityid={entity_id}", self.url)
    }

    async fn register(&self, entity_id: &str, reply_url: &str) {
        self.service.replace([entity_id, reply_url].map(str::to_owned));
        self.write_service(json!({}));
    }

    fn advice(&self) -> &str {
        "as a persistent NameID or in an attribute"
    }

    async fn send_persistent_name(&self) {
        self.write_service(json!({
            "NameIDFormat": "urn:oasis:names:tc:SAML:2.0:nameid-format:persistent",
            "authproc": {"1": {"class": "saml:PersistentNameID", "attribute": "uid"}},
        }));
    }

    async fn roll_over(&self) {
        self.use_key(SECOND);
    }

    async fn sign_in(&self, browser: &Browser) {
        browser.sees("Enter your username and password").await;
        let fill = "document.forms.f.username.value = 's1906', document.forms.f.password.value = 'her password'";
        browser.value(&format!("({fill})")).await;
        browser.value("document.querySelector('#submit_button').click()").await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium, SimpleSAMLphp: cargo xtask test --all"]
async fn staff_sign_in_at_simple_saml_php() {
    let platform = Platform::up(DEVELOPMENT).await;
    connect_and_join(&platform, &SimpleSamlPhp::start().await).await;
}
