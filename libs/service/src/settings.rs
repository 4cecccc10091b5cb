//! The settings (configuration) of a process. Each has the same name in the file, the environment and the flags.
//!
//! A process starts only if all its settings are valid. The error names every wrong one with its expected
//! form.

mod file;
mod parse;
mod raw;
mod reader;
mod status_target;
mod table;

use std::{fmt, sync::Arc};

use bus::BusUrl;
use cache::CacheUrl;
use db::DatabaseUrl;
use kernel::{MailDomain, is_loopback};
use url::Url;

use mail::{Dkim, MailUrl, SmsUrl, SmtpOptions};
pub use raw::RawSettings;
use reader::Reader;
pub use status_target::StatusTarget;
pub use table::{SETTINGS, Setting, Settings};

const PUBLIC_DEVELOPMENT: &str = "environment is development, but public_url is not loopback: before real people \
                                  use Usher, set environment to production, as in docs/setup/install.md";

const PLAINTEXT_GRPC: &str = "grpc_host is not loopback, so passwords and tokens cross the network in plaintext: \
                              set tls_certificate_file and tls_key_file, as in docs/setup/proxy-and-tls.md";

/// The kind of process that the settings are for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProcessKind {
    /// `usher up`: everything in one process.
    AllInOne,
    /// `usher migrate`.
    Migrate,
    /// `usher serve identity`.
    Identity,
    /// `usher serve organisation`.
    Organisation,
    /// `usher serve notification`.
    Notification,
    /// `usher serve mailer`.
    Mailer,
    /// `usher serve gateway`.
    Gateway,
    /// `usher serve keycloak`.
    Keycloak,
}

impl ProcessKind {
    /// Returns the name of the service, which is also the name of its account.
    pub fn name(self) -> &'static str {
        match self {
            Self::AllInOne => "usher",
            Self::Migrate => "migrate",
            Self::Identity => "identity",
            Self::Organisation => "organisation",
            Self::Notification => "notification",
            Self::Mailer => "mailer",
            Self::Gateway => "gateway",
            Self::Keycloak => "keycloak",
        }
    }

    fn default_ports(self) -> (u16, u16) {
        match self {
            Self::Identity => (50051, 9464),
            Self::Organisation => (50052, 9465),
            Self::Notification => (50053, 9466),
            Self::Mailer => (0, 9467),
            Self::Gateway => (8080, 9468),
            Self::Keycloak => (8081, 9469),
            Self::AllInOne | Self::Migrate => (8080, 9464),
        }
    }

    pub(crate) fn reads(self, setting: &Setting) -> bool {
        match self {
            // `usher up` has no Keycloak service, and the secret of each account is in `service_secrets`.
            Self::AllInOne => {
                setting.read_by != [Self::Keycloak] && setting.name != "service_secret"
            }
            Self::Migrate => ["environment", "allow_embedded", "database_url", "database_pool"]
                .contains(&setting.name),
            process_kind => setting.read_by.contains(&process_kind),
        }
    }
}

/// The kind of deployment. Production has stricter rules for the settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Environment {
    /// Refuses the secrets of the example file, and embedded parts that `allow_embedded` does not name.
    Production,
    /// Accepts any configuration.
    Development,
}

/// The visitors who can read the embedded mailbox. Its links let them take over any account.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MailboxAccess {
    /// Every visitor.
    Open,
    /// Visitors on this machine, and operators who have signed in.
    Local,
    /// Only operators who have signed in.
    Operators,
}

/// The format of log lines.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LogFormat {
    /// Human-readable text.
    Pretty,
    /// One JSON object for each line.
    Json,
}

/// All errors in the settings, one line for each.
#[derive(Debug)]
pub struct SettingsError(Vec<String>);

impl fmt::Display for SettingsError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the settings are invalid:")?;
        self.0.iter().try_for_each(|line| write!(f, "\n  {line}"))
    }
}

impl std::error::Error for SettingsError {}

impl Settings {
    /// Parses the settings of one kind of process. Those of others may be present, because one file can serve a whole
    /// platform.
    pub fn parse(raw: &RawSettings, process_kind: ProcessKind) -> Result<Self, SettingsError> {
        let mut reader = Reader { raw, process_kind, wrong: Vec::new() };
        reader.reject_unknown();
        let mut settings = reader.settings();
        settings.warnings.extend(reader.ignored_by_up());
        settings.warnings.extend(settings.database_url.warnings());
        if settings.mail_sender_domains.is_empty() {
            settings.mail_sender_domains.extend(settings.mail_domain());
        }
        if reader.reads("dkim_key") && reader.has("dkim_key") != reader.has("dkim_selector") {
            let missing = if reader.has("dkim_key") { "dkim_selector" } else { "dkim_key" };
            reader.reject(missing);
        }
        let has = |name| reader.reads(name) && reader.has(name);
        let has_certificate = has("tls_certificate_file");
        if has_certificate && !has("tls_key_file") {
            reader.reject("tls_key_file");
        } else if !has_certificate && (has("tls_key_file") || has("tls_client_authority_file")) {
            reader.reject("tls_certificate_file");
        }
        let has_mailbox = matches!(settings.smtp_url, MailUrl::Mailbox(_));
        if reader.reads("smtp_url") && settings.sms_url == Some(SmsUrl::Mailbox) && !has_mailbox {
            // SMS share the mailbox of the emails.
            reader.reject("sms_url");
        }
        if settings.access_request_overdue_days >= settings.access_request_expiry_days {
            // An access request must become overdue before it expires.
            reader.reject("access_request_overdue_days");
        }
        if settings.environment == Environment::Production {
            // If a proxy is not listed, all people behind it seem to have the same IP address.
            reader.require("trusted_proxies");
            reader.reject_examples();
            if settings.open_mailbox {
                reader.reject("open_mailbox");
            }
        }
        if settings.environment == Environment::Development && !settings.is_local_development() {
            settings.warnings.push(PUBLIC_DEVELOPMENT.to_owned());
        }
        if !has_certificate && settings.grpc_host.is_some_and(|ip| !ip.is_loopback()) {
            settings.warnings.push(PLAINTEXT_GRPC.to_owned());
        }
        settings.refuse_embedded(&mut reader);
        if reader.wrong.is_empty() { Ok(settings) } else { Err(SettingsError(reader.wrong)) }
    }

    /// Returns the visitors who can read the embedded mailbox.
    ///
    /// A proxy on this machine can make every visitor seem local, so nobody counts as local if the settings suggest one.
    pub fn mailbox_access(&self) -> MailboxAccess {
        if self.open_mailbox {
            MailboxAccess::Open
        } else if self.is_local_development() && self.trusted_proxies.is_empty() {
            MailboxAccess::Local
        } else {
            MailboxAccess::Operators
        }
    }

    /// Returns true in development, if `public_url` names this machine.
    pub(crate) fn is_local_development(&self) -> bool {
        let public_url = Url::parse(&self.public_url).ok();
        let host = public_url.as_ref().and_then(Url::host);
        self.environment == Environment::Development && host.is_some_and(|host| is_loopback(&host))
    }

    /// Returns the settings of the SMTP transport.
    pub fn smtp_options(&self) -> SmtpOptions {
        SmtpOptions {
            ca: self.smtp_ca.clone(),
            dkim: self.dkim(),
            hello_name: self.smtp_hello_name.clone(),
            public_url: self.public_url.clone(),
            bounce_address: self.bounce_address.clone(),
            max_idle: self.mails_at_once.into(),
            http: None,
        }
    }

    /// Returns the DKIM signer, or `None` if no key is set.
    fn dkim(&self) -> Option<Arc<Dkim>> {
        let domain = self.dkim_domain.clone().or_else(|| self.mail_domain())?;
        let (key, selector) = (self.dkim_key.clone()?, self.dkim_selector.clone()?);
        Some(Arc::new(Dkim::new(key, selector, domain)))
    }

    /// The domain of the default sender address.
    fn mail_domain(&self) -> Option<MailDomain> {
        MailDomain::parse(self.mail_from.domain()).ok()
    }

    /// Refuses embedded parts in production, unless `allow_embedded` names them.
    ///
    /// Otherwise emails could end in a mailbox that nobody reads, and data in a place that nobody backs up.
    fn refuse_embedded(&self, reader: &mut Reader<'_>) {
        if self.environment == Environment::Development {
            return;
        }
        let parts = [
            ("database_url", "database", matches!(self.database_url, DatabaseUrl::Sqlite(_))),
            ("bus_url", "bus", self.bus_url == BusUrl::Memory),
            ("cache_url", "cache", self.cache_url == CacheUrl::Memory),
            ("smtp_url", "mail", matches!(self.smtp_url, MailUrl::Mailbox(_))),
            ("sms_url", "mail", self.sms_url == Some(SmsUrl::Mailbox)),
        ];
        for (name, part, is_embedded) in parts {
            let is_allowed = self.allow_embedded.iter().any(|allowed| allowed == part);
            // A malformed value is already reported, and the parser falls back to the embedded default. The operator
            // did not choose that default, so it gets no second error.
            let is_chosen = reader.has(name) && !reader.has_rejected(name);
            if is_embedded && !is_allowed && is_chosen && reader.reads(name) {
                reader.wrong.push(format!(
                    "{}: production refuses an embedded {part}; expected a server, or \
                     USHER_ALLOW_EMBEDDED={part}, or USHER_ENVIRONMENT=development",
                    reader.place(name)
                ));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use ipnet::IpNet;
    use testkit::certificates::FIRST;

    use super::{parse::parse_lifetime, *};

    fn raw(pairs: &[(&str, &str)]) -> RawSettings {
        let mut raw = RawSettings::default();
        let mut wrong = Vec::new();
        raw.read_environment(
            pairs.iter().map(|(name, value)| (format!("USHER_{name}"), (*value).to_owned())),
            &mut wrong,
        );
        assert!(wrong.is_empty());
        raw
    }

    fn refusal(pairs: &[(&str, &str)], process_kind: ProcessKind) -> String {
        Settings::parse(&raw(pairs), process_kind).map(|_| ()).unwrap_err().to_string()
    }

    #[test]
    fn every_wrong_setting_is_named_at_once_with_its_expected_form() {
        let text = refusal(
            &[("BUS_URL", "http://rabbit"), ("LOG_FORMAT", "xml"), ("DATABSE_URL", "x")],
            ProcessKind::Mailer,
        );
        for part in [
            "USHER_BUS_URL: expected amqp://",
            "USHER_LOG_FORMAT: expected pretty or json",
            "USHER_DATABSE_URL: there is no such setting",
            "USHER_SMTP_URL: missing; expected smtps://",
            "USHER_SERVICE_SECRET: missing",
        ] {
            assert!(text.contains(part), "{part:?} is not in {text}");
        }
        assert!(!text.contains("DATABASE_URL: missing"), "the mailer has no tables: {text}");
    }

    #[test]
    fn variables_that_kubernetes_sets_for_its_services_are_ignored() {
        let kinds = [
            "SERVICE_HOST",
            "SERVICE_PORT",
            "SERVICE_PORT_GRPC",
            "PORT",
            "PORT_8080_TCP",
            "PORT_8080_TCP_ADDR",
        ];
        for service in ["", "ORGANISATION_"] {
            for kind in kinds {
                let name = format!("{service}{kind}");
                let pairs =
                    [(&*name, "tcp://10.0.0.1:80"), ("DATABASE_URL", "postgres://localhost/usher")];
                Settings::parse(&raw(&pairs), ProcessKind::Migrate).unwrap();
            }
        }
    }

    #[test]
    fn production_refuses_an_open_mailbox() {
        let text = refusal(&[("OPEN_MAILBOX", "true")], ProcessKind::AllInOne);
        let expected = "USHER_OPEN_MAILBOX: expected false, or true in development";
        assert!(text.contains(expected), "{text}");
    }

    #[test]
    fn usher_up_warns_of_each_setting_that_it_ignores() {
        let secret = "0123456789abcdef0123456789abcdef";
        let accounts = format!("mailer={secret}");
        let pairs = [
            ("ENVIRONMENT", "development"),
            ("DATABASE_URL", "sqlite:data"),
            ("BUS_URL", "memory:"),
            ("CACHE_URL", "memory:"),
            ("SMTP_URL", "mailbox:data"),
            ("SECRET_KEY", secret),
            ("SERVICE_SECRETS", &accounts),
            ("HTTP", "0.0.0.0:80"),
            ("MANAGEMENT", "0.0.0.0:81"),
            ("LISTEN", "0.0.0.0:80"),
            ("IDENTITY_URL", "http://identity"),
            ("KEYCLOAK_GROUP", "/trusts"),
        ];
        let warnings = |kind| Settings::parse(&raw(&pairs), kind).unwrap().warnings;
        let expected = [
            "USHER_LISTEN has no effect on `usher up`: set USHER_HTTP, or pass --http",
            "USHER_IDENTITY_URL has no effect on `usher up`: its services call each other within the process",
            "USHER_KEYCLOAK_GROUP has no effect on `usher up`: run `usher serve keycloak` beside it",
        ];
        assert_eq!(warnings(ProcessKind::AllInOne), expected);
        assert_eq!(warnings(ProcessKind::Identity), [""; 0]);
    }

    #[test]
    fn public_development_gets_a_warning() {
        for (environment, url, warning) in [
            ("development", "https://people.example.com", Some(PUBLIC_DEVELOPMENT)),
            ("development", "http://localhost:8080", None),
            ("production", "https://people.example.com", None),
        ] {
            let pairs = [
                ("ENVIRONMENT", environment),
                ("PUBLIC_URL", url),
                ("CACHE_URL", "redis://127.0.0.1"),
                ("SERVICE_SECRET", "0123456789abcdef0123456789abcdef"),
                ("TRUSTED_PROXIES", "none"),
            ];
            let settings = Settings::parse(&raw(&pairs), ProcessKind::Gateway).unwrap();
            assert_eq!(settings.warnings, Vec::from_iter(warning), "{environment} at {url}");
        }
    }

    #[test]
    fn a_malformed_url_is_not_called_an_embedded_part() {
        let pairs = [
            ("DATABASE_URL", "postgres://a,/usher"),
            ("BUS_URL", "amqp://a,b:port/usher"),
            ("CACHE_URL", "redis://a,b"),
        ];
        let text = refusal(&pairs, ProcessKind::Identity);
        for (name, _) in pairs {
            assert!(text.contains(&format!("USHER_{name}: expected")), "{text}");
        }
        assert!(!text.contains("embedded"), "{text}");
    }

    #[test]
    fn production_refuses_an_embedded_part_unless_told_by_name() {
        let secret = "0123456789abcdef0123456789abcdef";
        let mut pairs = vec![
            ("BUS_URL", "memory:"),
            ("CACHE_URL", "redis://127.0.0.1"),
            ("SMTP_URL", "smtp://127.0.0.1:25"),
            ("SERVICE_SECRET", secret),
        ];
        assert!(refusal(&pairs, ProcessKind::Mailer).contains("refuses an embedded bus"));
        pairs.push(("ALLOW_EMBEDDED", "bus"));
        assert!(Settings::parse(&raw(&pairs), ProcessKind::Mailer).is_ok());
        pairs.pop();
        pairs.push(("ENVIRONMENT", "development"));
        assert!(Settings::parse(&raw(&pairs), ProcessKind::Mailer).is_ok());
    }

    #[test]
    fn emails_are_signed_if_there_is_a_dkim_key_and_a_selector() {
        let key = include_str!("../../mail/src/dkim/tests/ed25519.pem");
        let mailer = |pairs: &[(&str, &str)]| {
            let basis = [
                ("BUS_URL", "memory:"),
                ("ENVIRONMENT", "development"),
                ("CACHE_URL", "memory:"),
                ("SMTP_URL", "smtps://mx.example"),
                ("MAIL_FROM", "usher@platform.example"),
                ("SERVICE_SECRET", "0123456789abcdef0123456789abcdef"),
            ];
            let settings = Settings::parse(&raw(&[&basis, pairs].concat()), ProcessKind::Mailer);
            settings.map(|settings| settings.dkim().map(|dkim| format!("{dkim:?}")))
        };
        let (key, selector) = (("DKIM_KEY", key), ("DKIM_SELECTOR", "mails2026"));
        assert_eq!(mailer(&[]).unwrap(), None);
        let signs = |domain: &str| Some(format!("mails2026 at {domain}"));
        assert_eq!(mailer(&[key, selector]).unwrap(), signs("platform.example"));
        let other = ("DKIM_DOMAIN", "example.com");
        assert_eq!(mailer(&[key, selector, other]).unwrap(), signs("example.com"));
        // One file may serve all processes, and the key only the mailer.
        let gateway = refusal(&[selector], ProcessKind::Gateway);
        assert!(!gateway.contains("DKIM"), "{gateway}");
        for (pairs, wrong) in [
            (&[key][..], "USHER_DKIM_SELECTOR: expected"),
            (&[selector], "USHER_DKIM_KEY: expected"),
            (&[key, ("DKIM_SELECTOR", "a b; d=evil.example")], "USHER_DKIM_SELECTOR: expected"),
            (&[("DKIM_KEY", "hunter2"), selector], "USHER_DKIM_KEY: expected"),
        ] {
            let text = mailer(pairs).unwrap_err().to_string();
            assert!(text.contains(wrong) && !text.contains("hunter2"), "{text}");
            assert_eq!(text.lines().count(), 2, "{text}");
        }
    }

    #[test]
    fn a_private_ca_is_given_by_its_certificate() {
        for name in ["SMTP_CA", "BUS_CA", "CACHE_CA"] {
            let mailer = |ca: &str| refusal(&[(name, ca)], ProcessKind::Mailer);
            assert!(!mailer(FIRST.authority).contains(name));
            for wrong in ["", "hunter2", FIRST.key] {
                let text = mailer(wrong);
                let refusal = format!("USHER_{name}: expected");
                assert_eq!(text.contains(&refusal), !wrong.is_empty(), "{text}");
            }
        }
    }

    #[test]
    fn a_certificate_and_its_key_belong_together() {
        let folder = tempfile::tempdir().unwrap();
        let files = FIRST.write(folder.path());
        let [certificate, key, authority] = files.each_ref().map(|file| file.to_str().unwrap());
        let certificate = ("TLS_CERTIFICATE_FILE", certificate);
        let key = ("TLS_KEY_FILE", key);
        let authority = ("TLS_CLIENT_AUTHORITY_FILE", authority);
        let identity = |pairs: &[(&str, &str)]| {
            let text = refusal(pairs, ProcessKind::Identity);
            text.lines().filter(|line| line.contains("TLS")).count()
        };
        assert_eq!(identity(&[certificate, key, authority]), 0);
        for incomplete in [&[certificate][..], &[key], &[authority], &[key, authority]] {
            assert_eq!(identity(incomplete), 1, "{incomplete:?}");
        }
        // Only services that take calls read it.
        assert!(!refusal(&[authority], ProcessKind::Gateway).contains("TLS"));
    }

    #[test]
    fn production_says_which_proxies_it_trusts() {
        let secret = "0123456789abcdef0123456789abcdef";
        let gateway = |proxies: &str| {
            let cache = ("CACHE_URL", "redis://127.0.0.1");
            let pairs = [cache, ("SERVICE_SECRET", secret), ("TRUSTED_PROXIES", proxies)];
            let settings = Settings::parse(&raw(&pairs), ProcessKind::Gateway);
            let networks = |it: Settings| it.trusted_proxies.iter().map(IpNet::to_string).collect();
            settings.map(networks).map_err(|error| error.to_string())
        };
        assert_eq!(gateway("none"), Ok(Vec::new()));
        let two = ["10.0.0.0/8", "2001:db8::1/128"].map(str::to_owned).to_vec();
        assert_eq!(gateway("10.0.0.0/8, 2001:db8::1"), Ok(two));
        assert!(gateway("").unwrap_err().contains("TRUSTED_PROXIES: missing"));
        assert!(gateway("10.0.0.0/33").unwrap_err().contains("TRUSTED_PROXIES: expected none"));
    }

    #[test]
    fn the_lifetime_of_a_link_is_hours_or_days() {
        for (text, hours) in [("1h", 1), ("48h", 48), ("14d", 336), ("90d", 2_160)] {
            assert_eq!(parse_lifetime(text), Ok(kernel::Duration::hours(hours)), "{text}");
        }
        for bad in ["", "0", "h", "48", "0h", "59m", "91d", "2161h", "-1h", "1.5d", "99999999d"] {
            assert!(parse_lifetime(bad).is_err(), "{bad:?}");
        }
    }

    #[test]
    fn what_has_expired_cannot_become_overdue() {
        let text = refusal(&[("ACCESS_REQUEST_EXPIRY_DAYS", "5")], ProcessKind::Organisation);
        assert!(text.contains("USHER_ACCESS_REQUEST_OVERDUE_DAYS: expected 2 to 60"), "{text}");
        let text = refusal(&[("ACCESS_REQUEST_EXPIRY_DAYS", "6")], ProcessKind::Organisation);
        assert!(!text.contains("OVERDUE"), "{text}");
    }

    #[test]
    fn every_earlier_secret_key_is_as_long_as_the_current_one() {
        let key = "0123456789abcdef0123456789abcdef";
        for (keys, is_right) in [
            (key.to_owned(), true),
            (format!("{key}, {key}"), true),
            (format!("{key},hunter2"), false),
            (format!("{key},"), false),
        ] {
            let text = refusal(&[("EARLIER_SECRET_KEYS", &*keys)], ProcessKind::Notification);
            assert_eq!(!text.contains("USHER_EARLIER_SECRET_KEYS: expected"), is_right, "{text}");
        }
    }

    #[test]
    fn a_secret_comes_from_a_file_and_is_not_repeated_in_an_error() {
        let file = std::env::temp_dir().join(format!("usher-secret-{}", std::process::id()));
        std::fs::write(&file, "hunter2\n").unwrap();
        let text = refusal(
            &[("SERVICE_SECRET_FILE", file.to_str().unwrap()), ("CACHE_URL", "redis://x")],
            ProcessKind::Gateway,
        );
        std::fs::remove_file(&file).unwrap();
        assert!(text.contains("USHER_SERVICE_SECRET_FILE: expected at least 32"), "{text}");
        assert!(!text.contains("hunter2"));
    }
}
