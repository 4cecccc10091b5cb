//! The list of all settings, at the end of this file. The struct [`Settings`], the code that reads it, and
//! the table in `--help` and the documentation come from this list.

use std::{
    net::{IpAddr, SocketAddr},
    ops::RangeInclusive,
    path::PathBuf,
    str::FromStr as _,
    sync::Arc,
    time::Duration,
};

use bus::{BusUrl, RetrySteps};
use cache::CacheUrl;
use db::DatabaseUrl;
use ipnet::IpNet;
use kernel::{EmailAddress, MailDomain, Uuid, parse_id, parse_origin};
use lettre::Address;
use secrecy::SecretString;

use super::{Environment, LogFormat, ProcessKind, StatusTarget, parse::*, reader::Reader};
use crate::{Proxy, SecurityLog};
use ProcessKind::{AllInOne, Gateway, Identity, Keycloak, Mailer, Notification, Organisation};
use mail::{BounceWebhook, DkimKey, MailRate, MailUrl, ReturnTag, SmsUrl};

const ALL: &[ProcessKind] = &[Identity, Organisation, Notification, Mailer, Gateway, Keycloak];
const CACHING: &[ProcessKind] = &[Identity, Organisation, Notification, Mailer, Gateway];
const STORING: &[ProcessKind] = &[Identity, Organisation, Notification];
const QUEUEING: &[ProcessKind] = &[Identity, Organisation, Notification, Mailer];

/// The documentation of one setting.
pub struct Setting {
    /// The name in the file; in the environment it has the prefix `USHER_` and is in upper case.
    pub name: &'static str,
    /// The expected form, as a phrase.
    pub expected: &'static str,
    /// The value that applies if the setting is left out. Empty if the setting has no default.
    pub default: &'static str,
    /// The services that read the setting.
    pub read_by: &'static [ProcessKind],
    /// The purpose.
    pub about: &'static str,
    /// True if the value is never printed, and `USHER_…_FILE` may name a file that holds it.
    pub secret: bool,
    /// The smallest and the largest value, if the setting is a number.
    pub(super) bounds: RangeInclusive<u64>,
}

impl Setting {
    /// Returns a hint if the setting has no effect on `usher up`.
    pub fn why_up_ignores(&self) -> Option<&'static str> {
        match self.name {
            "listen" => Some("set USHER_HTTP, or pass --http"),
            "management_listen" => Some("set USHER_MANAGEMENT, or pass --management"),
            "identity_url" | "organisation_url" | "notification_url" | "service_secret" => {
                Some("its services call each other within the process")
            }
            _ if self.read_by == [Keycloak] => Some("run `usher serve keycloak` beside it"),
            _ => None,
        }
    }
}

const fn plain(
    expected: &'static str,
    default: &'static str,
    read_by: &'static [ProcessKind],
) -> Setting {
    Setting { name: "", expected, default, read_by, about: "", secret: false, bounds: 0..=0 }
}

const fn secret(
    expected: &'static str,
    default: &'static str,
    read_by: &'static [ProcessKind],
) -> Setting {
    Setting { secret: true, ..plain(expected, default, read_by) }
}

/// Describes a number. Its bounds also become the beginning of its expected form: `1 to 500`.
macro_rules! number {
    ($min:literal..=$max:literal $(and $rule:literal)?, $default:literal, $read_by:expr) => {
        Setting { bounds: $min..=$max, ..plain(concat!($min, " to ", $max $(, ", ", $rule)?), $default, $read_by) }
    };
}

/// Takes entries of the form `name: Type = |it| how it is read; form(expected, default, readers), about;`.
macro_rules! settings {
    ($($name:ident: $type:ty = $read:expr; $form:expr, $about:literal;)*) => {
        /// The settings of one process, parsed.
        #[derive(Clone, Debug)]
        pub struct Settings {
            /// The process.
            pub process_kind: ProcessKind,
            /// A warning for each setting that is risky or has no effect.
            pub warnings: Vec<String>,
            $(#[doc = $about] pub $name: $type,)*
        }

        /// The documentation of every setting.
        pub const SETTINGS: &[Setting] = &[$(Setting { name: stringify!($name), about: $about, ..$form },)*];

        impl Reader<'_> {
            /// Reads every setting.
            pub(super) fn settings(&mut self) -> Settings {
                Settings { process_kind: self.process_kind, warnings: Vec::new(), $($name: self.one(stringify!($name), $read),)* }
            }
        }
    };
}

#[rustfmt::skip]
settings! {
    environment: Environment = |it| it.parse(parse_environment);
        plain("production or development", "production", ALL),
        "Kind of deployment. Production refuses embedded parts and the example secrets";
    allow_embedded: Vec<String> = |it| it.parse_or(parse_parts, Vec::new());
        plain("some of database, bus, cache, mail, separated by commas", "", ALL),
        "Embedded parts that are allowed in production";
    database_url: DatabaseUrl = |it| it.needed(DatabaseUrl::parse, DatabaseUrl::Sqlite(PathBuf::new()));
        secret("postgres://USER:PASSWORD@HOST[,HOST…]/DATABASE or sqlite:DIRECTORY", "", STORING),
        "Database. With several hosts, Usher connects to the primary. Each service uses the schema (or file) of its own name";
    bus_url: BusUrl = |it| it.needed(BusUrl::parse, BusUrl::Memory);
        secret("amqp://USER:PASSWORD@HOST[,HOST…]/VHOST, amqps://… or memory:", "", QUEUEING),
        "Message broker (RabbitMQ). With several nodes, Usher connects to any that responds";
    bus_ca: Option<String> = |it| it.optional(parse_certificates);
        secret("certificates in PEM", "", QUEUEING),
        "Certificate authorities (CAs) to trust for the broker, in addition to the public ones";
    cache_url: CacheUrl = |it| it.needed(CacheUrl::parse, CacheUrl::Memory);
        secret("redis://USER:PASSWORD@HOST/DB, redis+sentinel://USER:PASSWORD@HOST[,HOST…]/NAME/DB, the same with rediss, or memory:", "", CACHING),
        "Cache (Redis) for rate limits and ended sessions. With +sentinel, the hosts are Sentinels, and NAME is their name for the primary";
    cache_ca: Option<String> = |it| it.optional(parse_certificates);
        secret("certificates in PEM", "", CACHING),
        "CAs to trust for the cache, instead of the public ones";
    smtp_url: MailUrl = |it| it.needed(MailUrl::parse, MailUrl::Mailbox(PathBuf::new()));
        secret("smtps://USER:PASSWORD@HOST:PORT, smtp://USER:PASSWORD@HOST:PORT?tls=required (without a password also tls=opportunistic or tls=none; on this machine tls is optional) or mailbox:DIRECTORY", "", &[Mailer]),
        "Mail server (SMTP), or a mailbox that a browser can read. For XOAUTH2, add the parameters client_id, token_url and, outside Microsoft 365, scope; the password is then the client secret";
    open_mailbox: bool = |it| it.parse(bool::from_str);
        plain("false, or true in development", "false", &[Gateway]),
        "Lets every visitor read the mailbox of `usher up`, and so take over any account. It is for tests in containers. Without it, the mailbox needs an operator's sign-in behind a proxy or from another machine";
    smtp_ca: Option<String> = |it| it.optional(parse_certificates);
        secret("certificates in PEM", "", &[Mailer]),
        "CAs to trust for the mail server, in addition to the public ones";
    smtp_hello_name: Option<MailDomain> = |it| it.optional(MailDomain::parse);
        plain("a host name such as mail.example.com", "the host of public_url, or else the name of the machine", &[Mailer]),
        "Host name that Usher sends to the mail server in EHLO";
    smtp_shutdown_timeout: Duration = |it| it.parse(parse_shutdown_timeout);
        plain("a duration from 1s to 15m such as 60s", "60s", &[Mailer]),
        "Time after SIGTERM for which the mailer waits for the mail server to confirm emails in flight. Allow the process ten seconds more before it is killed";
    bounce_address: Option<Address> = |it| it.optional(ReturnTag::parse_address);
        plain("an email address with at most 15 characters before the @", "", &[Mailer]),
        "Address for bounces, to which Usher adds +TAG before the @ (VERP). Set it if the mail server replaces the Message-ID";
    bounce_webhook: Option<BounceWebhook> = |it| it.optional(BounceWebhook::parse);
        secret("ses:TOPIC_ARN, sendgrid:VERIFICATION_KEY, mailgun:SIGNING_KEY or postmark:USER:PASSWORD, with a password of at least 32 characters", "", &[Notification, Mailer]),
        "Email provider that reports bounces and complaints to /webhooks/bounces";
    sms_url: Option<SmsUrl> = |it| it.optional(SmsUrl::parse);
        secret("https://USER:PASSWORD@HOST/PATH, twilio://ACCOUNT_SID:TOKEN@HOST?from=SENDER, vonage://KEY:SECRET@HOST?from=SENDER, govuk-notify://API_KEY@HOST?template=ID or mailbox:", "", &[Identity, Mailer]),
        "SMS provider, or a gateway that receives each SMS as JSON. mailbox: shows them with the emails. Without it, codes are sent by email only";
    sms_countries: Option<Vec<kernel::Country>> = |it| it.optional(|text| text.split(',').map(kernel::Country::parse).collect());
        plain("two-letter country codes such as GB,IE, separated by commas", "all countries", &[Identity]),
        "Countries to which codes may be sent by SMS, against toll fraud. Territories such as Jersey (JE) have their own codes";
    mail_from: EmailAddress = |it| it.parse(EmailAddress::parse);
        plain("an email address such as usher@example.com", "usher@localhost.localdomain", &[Notification, Mailer]),
        "Sender address of emails, unless an organisation has its own";
    mail_sender_domains: Vec<MailDomain> = |it| it.parse_or(parse_domains, Vec::new());
        plain("email domains such as example.com, separated by commas", "the domain of mail_from", &[Notification]),
        "Domains that organisations may use for their own sender addresses";
    dkim_key: Option<Arc<DkimKey>> = |it| it.optional(|text| DkimKey::parse(text).map(Arc::new));
        secret("an RSA (2048 to 8192 bits) or Ed25519 private key in PEM, with dkim_selector", "", &[Mailer]),
        "DKIM key that signs emails. Without it, emails are not signed";
    dkim_selector: Option<String> = |it| it.optional(parse_selector);
        plain("a name such as mails2026, with dkim_key", "", &[Mailer]),
        "DKIM selector. Publish the public key in the DNS at SELECTOR._domainkey.DOMAIN";
    dkim_domain: Option<MailDomain> = |it| it.optional(MailDomain::parse);
        plain("an email domain such as example.com", "the domain of mail_from", &[Mailer]),
        "DKIM signing domain. Emails from other domains are not signed";
    mail_rate: Option<MailRate> = |it| it.optional(MailRate::parse);
        plain("a rate such as 14/s, 30/min or 500/h", "found from the mail server's replies", &[Identity, Mailer]),
        "Send rate that the mail provider allows, for all mailers together";
    mails_at_once: u16 = |it| it.number();
        number!(1..=1000, "48", &[Mailer]),
        "Invitation emails that one mailer sends concurrently; each other kind gets an eighth of this. The mail server must allow one and a half times as many connections, plus four";
    public_url: String = |it| it.parse(parse_origin);
        plain("http://HOST or https://HOST, without a path", "http://127.0.0.1:8080", ALL),
        "Public URL of the gateway. Links in emails begin with it";
    listen: SocketAddr = |it| it.address(|ports| ports.0);
        plain("ADDRESS:PORT", "127.0.0.1 and 50051 identity, 50052 organisation, 50053 notification, 8080 gateway", ALL),
        "Listen address of the service. The keycloak service uses port 8081";
    grpc_host: Option<IpAddr> = |it| it.optional(IpAddr::from_str);
        plain("an IP address such as 0.0.0.0", "127.0.0.1, without TLS", &[AllInOne]),
        "Address on which the gRPC ports of `usher up` listen. The TLS settings apply to `usher up` only if this is set";
    trusted_proxies: Vec<IpNet> = |it| it.parse_or(parse_networks, Vec::new());
        plain("none, or addresses and networks such as 10.0.0.0/8, separated by commas", "none in development; production needs it", &[Gateway]),
        "Reverse proxies in front of the gateway. Usher takes the client's IP address from their X-Forwarded-For";
    unlimited_networks: Vec<IpNet> = |it| it.parse_or(parse_networks, Vec::new());
        plain("none, or addresses and networks such as 192.0.2.0/24, separated by commas", "none", &[Identity, Organisation]),
        "Shared networks, such as a school's, with relaxed rate limits. Wrong passwords from there count only for each account, users there can request 1,000 emails an hour instead of 30, and join links take more than 100 addresses in ten minutes from there";
    help_contact: Option<String> = |it| it.optional(|text| kernel::DisplayName::parse(text).map(String::from));
        plain("one line, such as help@example.com", "", &[Gateway]),
        "Support contact that pages show to users who cannot sign in, join or use an application, or are asked for an MFA code";
    languages_dir: Option<PathBuf> = |it| it.optional(PathBuf::from_str);
        plain("the path of a folder", "", &[Notification, Mailer, Gateway]),
        "Folder that adds or rewords languages, with a subfolder for each, such as cy. It is read at start-up. Unusable texts are skipped with a warning";
    default_language: String = |it| it.parse(|text| kernel::Locale::parse(text).map(String::from));
        plain("the tag of an installed language, such as de", "en", &[Notification, Mailer, Gateway]),
        "Language of pages, emails and SMS for people whose own language is unknown or not installed";
    management_listen: SocketAddr = |it| it.address(|ports| ports.1);
        plain("ADDRESS:PORT", "127.0.0.1 and 9464 identity, 9465 organisation, 9466 notification, 9467 mailer, 9468 gateway", ALL),
        "Listen address of /livez, /readyz and /metrics (plain HTTP). The keycloak service uses port 9469";
    status_targets: Vec<StatusTarget> = |it| it.parse(|text| text.split(',').map(|it| StatusTarget::parse(it.trim())).collect());
        plain("HOST or HOST:PORT, separated by commas", "127.0.0.1", &[Gateway]),
        "Management addresses that the status page reads, as `usher status` takes them. `usher up` reads its own";
    identity_url: String = |it| it.parse(parse_origin);
        plain("http://HOST:PORT or https://HOST:PORT", "http://127.0.0.1:50051", ALL),
        "gRPC address of the identity service";
    organisation_url: String = |it| it.parse(parse_origin);
        plain("http://HOST:PORT or https://HOST:PORT", "http://127.0.0.1:50052", ALL),
        "gRPC address of the organisation service";
    notification_url: String = |it| it.parse(parse_origin);
        plain("http://HOST:PORT or https://HOST:PORT", "http://127.0.0.1:50053", ALL),
        "gRPC address of the notification service";
    tls_certificate_file: Option<PathBuf> = |it| it.optional(parse_certificate_file);
        plain("the path of a certificate in PEM, with tls_key_file", "", ALL),
        "TLS certificate of the service. With it, gRPC calls to the service require TLS. It is also the client certificate for calls to other services";
    tls_key_file: Option<PathBuf> = |it| it.optional(parse_key_file);
        plain("the path of a private key in PEM, with tls_certificate_file", "", ALL),
        "Private key of the TLS certificate";
    tls_authority_file: Option<PathBuf> = |it| it.optional(parse_certificate_file);
        plain("the path of certificates in PEM", "", ALL),
        "CAs to trust for other services, instead of the public ones";
    tls_client_authority_file: Option<PathBuf> = |it| it.optional(parse_certificate_file);
        plain("the path of certificates in PEM, with tls_certificate_file", "", STORING),
        "CAs to trust for callers. With it, callers need a client certificate (mutual TLS)";
    secret_key: SecretString = |it| it.needed(parse_secret, SecretString::default());
        secret("at least 32 characters", "", &[Identity, Organisation, Notification]),
        "Key that signs access and refresh tokens (identity) and seals links (organisation, notification). Give each service its own";
    earlier_secret_keys: Vec<SecretString> = |it| it.parse_or(parse_secret_keys, Vec::new());
        secret("secrets of at least 32 characters without commas, separated by commas", "", &[Identity, Organisation, Notification]),
        "Earlier values of secret_key, for key rotation. Tokens and links that were signed or sealed with them stay valid";
    service_secret: SecretString = |it| it.needed(parse_secret, SecretString::default());
        secret("at least 32 characters", "", &[Organisation, Notification, Mailer, Gateway, Keycloak]),
        "Secret of the service's own account";
    service_secrets: Vec<(String, SecretString)> = |it| it.needed(parse_secrets, Vec::new());
        secret("NAME=SECRET pairs, separated by commas; a secret has at least 32 characters and no comma", "", &[Identity]),
        "Secrets of the service accounts organisation, notification, mailer and gateway";
    owner_email: EmailAddress = |it| it.parse(EmailAddress::parse);
        plain("an email address such as ada@example.com", "owner@usher.localhost.localdomain", &[Identity]),
        "Email address of the platform owner, who is created at the first start";
    owner_password: Option<SecretString> = |it| it.optional(parse_password);
        secret("15 to 128 characters", "", &[Identity]),
        "Password of the platform owner. Without it, Usher generates one and prints it once";
    provisioning_secret: Option<SecretString> = |it| it.optional(parse_secret);
        secret("at least 32 characters", "", &[Identity]),
        "Secret of the provisioning account, with which `usher apply` needs no person. It is as powerful as the owner's password. Without it, there is no such account";
    workload_issuers: Vec<String> = |it| it.parse_or(parse_workload_issuers, Vec::new());
        plain("kubernetes or https:// URLs of issuers, separated by commas", "", &[Identity]),
        "Issuers with whose tokens workloads sign in as service accounts. kubernetes stands for the cluster at kubernetes_url";
    kubernetes_url: String = |it| it.parse(parse_issuer_url);
        plain("an https:// URL", "https://kubernetes.default.svc", &[Identity]),
        "API server that has the keys of the workload issuer kubernetes";
    kubernetes_credentials: PathBuf = |it| it.parse(PathBuf::from_str);
        plain("the path of a folder", "/var/run/secrets/kubernetes.io/serviceaccount", &[Identity]),
        "Folder with the files ca.crt and token for kubernetes_url. Renewed files need no restart";
    log_format: LogFormat = |it| it.parse(parse_log_format);
        plain("pretty or json", "pretty", ALL),
        "Log format: human-readable text or JSON";
    log_filter: String = |it| it.parse(parse_filter);
        plain("tracing directives such as info,organisation=debug", "info,lapin=error", ALL),
        "Log level, overall and for each module";
    security_log: Option<SecurityLog> = |it| it.optional(SecurityLog::from_str);
        plain("stdout, or the absolute path of a file", "", &[Identity, Organisation]),
        "Writes a JSON line for each sign-in, failure, sign-out and audit record, for a SIEM. Erasure cannot reach these lines";
    otlp_endpoint: Option<String> = |it| it.optional(parse_origin);
        plain("http://HOST:4317 or https://HOST:4317", "", ALL),
        "OpenTelemetry collector for traces (OTLP over gRPC). Without it, OTEL_EXPORTER_OTLP_ENDPOINT applies, or no traces are exported";
    otlp_ca: Option<String> = |it| it.optional(parse_certificates);
        secret("certificates in PEM", "", ALL),
        "CAs to trust for the collector, instead of the public ones";
    database_pool: u32 = |it| it.number();
        number!(1..=500, "16", STORING),
        "Size of each service's database connection pool. SQLite uses at most two readers for each core";
    hashing_permits: usize = |it| it.number();
        number!(1..=64, "2", &[Identity]),
        "Concurrent password hashes. Each takes 19 MiB and a core";
    session_idle: kernel::Duration = |it| it.parse(parse_session);
        plain("a duration such as 30m, 12h or 7d, from 5m to 90d", "12h", &[Identity]),
        "Idle timeout of a browser session";
    session_life: kernel::Duration = |it| it.parse(parse_session);
        plain("a duration such as 12h or 30d, from 5m to 90d", "30d", &[Identity]),
        "Maximum lifetime of a browser session, even if it is in use";
    sign_in_retention: kernel::Duration = |it| it.parse(parse_retention);
        plain("a duration such as 90d, from 1d to 730d", "90d", &[Identity]),
        "Retention of the sign-in history";
    delivery_retention: kernel::Duration = |it| it.parse(parse_retention_from(30));
        plain("a duration from 30d to 36500d", "180d", &[Notification]),
        "Retention of the delivery record of an email";
    invitation_retention: Option<kernel::Duration> = |it| it.optional(parse_retention_from(90));
        plain("a duration from 90d to 36500d", "", &[Organisation]),
        "Retention of a settled invitation. Without it, all are kept";
    access_request_retention: Option<kernel::Duration> = |it| it.optional(parse_retention_from(30));
        plain("a duration from 30d to 36500d", "", &[Organisation]),
        "Retention of a settled access request. Without it, all are kept";
    audit_retention: Option<kernel::Duration> = |it| it.optional(parse_retention_from(90));
        plain("a duration from 90d to 36500d", "", &[Organisation]),
        "Retention of an audit record, and of a closed access review. Without it, all are kept";
    rpc_timeout: Duration = |it| it.parse(parse_timeout);
        plain("a duration from 1s to 60s such as 10s", "10s", ALL),
        "Timeout of a call. A caller's shorter deadline takes precedence";
    concurrent_streams: u32 = |it| it.number();
        number!(1..=10000, "256", ALL),
        "Concurrent gRPC calls on one connection";
    message_bytes: usize = |it| it.number();
        number!(1024..=16777216, "1048576", ALL),
        "Maximum size of a gRPC message, in bytes";
    body_bytes: usize = |it| it.number();
        number!(1024..=16777216, "524288", &[Gateway]),
        "Maximum size of an HTTP request body, in bytes. The default fits the largest email template, even if each character is escaped";
    retry_steps: RetrySteps = |it| it.parse(RetrySteps::parse);
        plain("1 to 20 durations from 1s to 1d, separated by commas, such as 5s,1m,2h", "5s,1m,5m,30m,2h,5h,10h", QUEUEING),
        "Retry backoff: the delay before each retry of a message or an email. After the last retry, a message is dead-lettered. For a delayed email the last step repeats: until its link or code expires, at most five days, and otherwise for 30 hours";
    relay_window: u64 = |it| it.number();
        number!(1..=5000, "500", STORING),
        "Events that the outbox relay publishes before it waits for the broker's confirmations";
    organisation_depth: u32 = |it| it.number();
        number!(1..=8, "2", &[Organisation]),
        "Maximum depth of the organisation tree";
    api_credentials_per_root: u32 = |it| it.number();
        number!(0..=100, "0", &[Organisation]),
        "API credentials that the owners of a root can create. With 0 they create none, but existing ones keep working";
    join_links: bool = |it| it.parse(bool::from_str);
        plain("true or false", "true", &[Organisation]),
        "Lets people who may invite create join links. With false, existing links pause too";
    invitation_life: kernel::Duration = |it| it.parse(parse_lifetime);
        plain("a duration such as 48h or 14d, from 1h to 90d", "48h", &[Organisation]),
        "Lifetime of an invitation link";
    access_request_overdue_days: i64 = |it| it.number();
        number!(2..=60 and "less than access_request_expiry_days", "5", &[Organisation]),
        "Days after which an undecided access request is overdue";
    access_request_expiry_days: i64 = |it| it.number();
        number!(1..=365, "90", &[Organisation]),
        "Days after which an undecided access request expires";
    invitation_reminder: kernel::Duration = |it| it.parse(parse_reminder);
        plain("0, or a duration such as 90m, 24h or 3d, at most 30d", "24h", &[Organisation]),
        "Time before an invitation expires at which its reminder is sent, if its lifetime is at least twice as long; 0 for no reminder";
    invitations_per_inviter_hour: u64 = |it| it.number();
        number!(1..=1000000000, "20000", &[Organisation]),
        "Rate limit: invitations, resends and direct additions by one user or service account in an hour";
    invitations_per_organisation_day: u64 = |it| it.number();
        number!(1..=1000000000, "50000", &[Organisation]),
        "Rate limit: invitations, resends and direct additions of one organisation in a day";
    mails_per_recipient_day: u64 = |it| it.number();
        number!(1..=1000000000, "20", &[Organisation, Notification]),
        "Rate limit: emails that users cause to one address in a day, by invitations, additions and resends";
    callback_private_networks: bool = |it| it.parse(bool::from_str);
        plain("true or false", "false", &[Identity, Organisation]),
        "Allows webhooks, back-channel logout and customers' own identity providers at private and local addresses, which the SSRF guard otherwise refuses. In development, this machine is always allowed if public_url names it";
    callback_proxy_url: Option<Proxy> = |it| it.optional(Proxy::for_callbacks);
        secret("http://HOST:PORT or http://USER:PASSWORD@HOST:PORT", "", &[Identity, Organisation]),
        "Outbound proxy for webhooks, back-channel logout and customers' own identity providers, except to the hosts in NO_PROXY. The SSRF guard still applies, so the proxy must allow CONNECT to IP addresses";
    dns_server: Option<SocketAddr> = |it| it.optional(SocketAddr::from_str);
        plain("ADDRESS:PORT", "", &[Identity]),
        "Name server for the TXT records with which customers prove their domains. Without it, Usher asks those of this machine";
    use_https_proxy: Option<Proxy> = |it| it.parse(Proxy::of_environment);
        plain("true or false; true needs an http:// or https:// URL in HTTPS_PROXY", "false", ALL),
        "Applies the variables HTTPS_PROXY and NO_PROXY to HTTPS calls to identity providers, SMS and email providers, and Keycloak";
    keycloak_url: String = |it| it.needed(parse_realm_url, String::new());
        plain("https://HOST/realms/REALM", "", &[Keycloak]),
        "Keycloak realm to which users are synchronised";
    keycloak_ca: Option<String> = |it| it.optional(parse_certificates);
        secret("certificates in PEM", "", &[Keycloak]),
        "CAs to trust for Keycloak, in addition to the machine's";
    keycloak_client_id: String = |it| it.parse(String::from_str);
        plain("the client ID of a client in the realm", "usher", &[Keycloak]),
        "Client with which Usher writes to Keycloak. Its service account needs the role manage-users, and no other";
    keycloak_client_secret: SecretString = |it| it.needed(parse_secret, SecretString::default());
        secret("at least 32 characters", "", &[Keycloak]),
        "Secret of the client in keycloak_client_id";
    keycloak_provider: String = |it| it.parse(String::from_str);
        plain("the alias of an identity provider in the realm", "usher", &[Keycloak]),
        "Identity provider through which users sign in with Usher. Each application needs its own provider alias and process, and its own realm if applications share users";
    keycloak_group: String = |it| it.needed(parse_group_path, String::new());
        plain("the path of a group, such as /trusts", "", &[Keycloak]),
        "Parent group. Each organisation becomes a group below it, named by its external ID";
    keycloak_role_client: Uuid = |it| it.needed(parse_id, Uuid::nil());
        plain("the UUID of a client in the realm, not its client ID", "", &[Keycloak]),
        "Client whose roles are named by the keys of the application's roles";
    keycloak_application: Uuid = |it| it.needed(kernel::parse_client_id, Uuid::nil());
        plain("the client ID of an application in Usher", "", &[Keycloak]),
        "Application whose users are synchronised to Keycloak";
    keycloak_callback_secret: SecretString = |it| it.needed(parse_secret, SecretString::default());
        secret("whsec_…", "", &[Keycloak]),
        "Webhook secret of the application in keycloak_application";
}
