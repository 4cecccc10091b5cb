//! `usher up`: runs the all-in-one process, and prints its start banner.

use std::{net::SocketAddr, path::Path, time::Instant};

use anyhow::Context as _;
use db::DatabaseUrl;
use kernel::Clock;
use mail::MailUrl;
use secrecy::ExposeSecret as _;
use service::{Environment, RawSettings, Settings, Telemetry};

use crate::{
    all_in_one::{self, Addresses, Running},
    lock::lock,
};

/// Runs all services in this process until a signal stops it. One process at a time can do that with a data folder.
pub async fn up(
    data_dir: &Path,
    http: SocketAddr,
    grpc_port: u16,
    management: SocketAddr,
    config: Option<&Path>,
) -> anyhow::Result<()> {
    let begun = Instant::now();
    all_in_one::create_private(data_dir).with_context(|| data_dir.display().to_string())?;
    let _lock = lock(data_dir, http, management)?;
    let mut raw = RawSettings::load(config)?;
    // Fewer log lines keep the printed addresses visible. USHER_LOG_FILTER=info shows every call.
    raw.set_default("log_filter", "warn");
    let port = |offset: u16| if grpc_port == 0 { 0 } else { grpc_port.saturating_add(offset) };
    let grpc = [0, 1, 2].map(|offset| SocketAddr::from(([127, 0, 0, 1], port(offset))));
    let addresses = Addresses { http, grpc, management };
    let prepared = all_in_one::prepare(data_dir, addresses, raw).await?;
    let telemetry = Telemetry::start(&prepared.settings)?;
    let stop = service::stop_on_signal()?;
    let settings = prepared.settings.clone();
    let running = all_in_one::start(prepared, Clock::System, telemetry.registry(), stop).await?;
    // A generated password is shown only at the first start, so print it before anything else can fail.
    println!("{}\n", sign_in_banner(&running, &settings, data_dir));
    if settings.owner_password.is_some() && running.owner.email != settings.owner_email.as_str() {
        println!("  This platform already has another owner, so USHER_OWNER_EMAIL and");
        println!("  USHER_OWNER_PASSWORD have no effect. To start afresh, choose another");
        println!("  --data-dir and database.\n");
    }
    running.ready().await?;
    let place = place_of_data(&settings.database_url, data_dir);
    println!("Usher is ready after {} ms; its data is in {place}\n", begun.elapsed().as_millis());
    println!("{}\n\nStop with Ctrl-C.", address_banner(&running, &settings));
    let outcome = running.join().await;
    telemetry.stop();
    outcome
}

/// Returns the lines that say where and how to sign in. Passkeys work only at the public URL.
fn sign_in_banner(running: &Running, settings: &Settings, data_dir: &Path) -> String {
    let url = &settings.public_url;
    let email = &running.owner.email;
    let mut lines =
        vec![format!("Open {url} in your browser\n"), format!("  Sign in as           {email}")];
    if let Some(password) = &running.owner.generated_password {
        lines.push(format!("  Password             {}", password.expose_secret()));
        lines.push("                       (generated now; it is not shown again)".to_owned());
        return lines.join("\n");
    }
    let variable =
        if *url == running.url() { String::new() } else { format!("USHER_PUBLIC_URL={url} ") };
    let options = format!("--data-dir {} --http {}", data_dir.display(), running.addresses.http);
    lines.push("  Password             the one that was set at the first start".to_owned());
    lines.push(format!("  Lost it? Run         {variable}usher accounts recover {email} \\"));
    lines.push(format!("                         {options}"));
    if settings.database_url != DatabaseUrl::Sqlite(data_dir.into()) {
        lines.push("                       with the same database_url".to_owned());
    }
    lines.join("\n")
}

/// Describes where the data is. The setting `database_url` can name another place than the data folder.
fn place_of_data(database_url: &DatabaseUrl, data_dir: &Path) -> String {
    let database = match database_url {
        DatabaseUrl::Sqlite(folder) if folder == data_dir => return data_dir.display().to_string(),
        DatabaseUrl::Sqlite(folder) => folder.display().to_string(),
        DatabaseUrl::Postgres(_) => "PostgreSQL".to_owned(),
    };
    format!("{database}, with other files in {}", data_dir.display())
}

/// Returns the lines with the addresses of the services.
fn address_banner(running: &Running, settings: &Settings) -> String {
    let url = &settings.public_url;
    let Addresses { http, grpc: [identity, organisation, notification], management } =
        running.addresses;
    let mut lines = vec![format!("  Pages and REST       {url}")];
    if *url != running.url() {
        lines.push(format!("                       (listening on {http})"));
    }
    if matches!(settings.smtp_url, MailUrl::Mailbox(_)) {
        let hint = "emails stay here; to send them, set USHER_SMTP_URL";
        lines.push(format!("  Mailbox              {url}/mailbox"));
        lines.push(format!("                       ({hint})"));
    }
    if settings.environment == Environment::Development {
        lines.push(format!("  Example application  {url}/example"));
    }
    lines.push(format!(
        "  gRPC                 {identity} identity, {organisation} organisation, {notification} notification"
    ));
    lines.push(format!("  Health and metrics   http://{management}/readyz and /metrics"));
    lines.join("\n")
}

#[cfg(test)]
mod tests {
    use prometheus::Registry;
    use tokio_util::sync::CancellationToken;

    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn the_banner_links_to_the_public_url() {
        let folder = tempfile::tempdir().unwrap();
        let mut raw = RawSettings::default();
        raw.set("public_url", "https://usher.example");
        raw.set("owner_email", "owner@example.com");
        raw.set("owner_password", "a difference engine in brass");
        let prepared = all_in_one::prepare(folder.path(), Addresses::free(), raw).await.unwrap();
        let settings = prepared.settings.clone();
        let stop = CancellationToken::new();
        let running =
            all_in_one::start(prepared, Clock::System, Registry::new(), stop).await.unwrap();
        let sign_in = sign_in_banner(&running, &settings, folder.path());
        let banner = format!("{sign_in}\n{}", address_banner(&running, &settings));
        for expected in [
            "Open https://usher.example in your browser",
            "USHER_PUBLIC_URL=https://usher.example usher accounts recover",
            "Pages and REST       https://usher.example\n",
            "https://usher.example/mailbox",
            "https://usher.example/example",
        ] {
            assert!(banner.contains(expected), "{expected}: {banner}");
        }
        assert!(banner.contains(&format!("listening on {}", running.addresses.http)), "{banner}");
        running.stop().await.unwrap();
    }

    #[test]
    fn the_place_of_the_data_is_that_of_the_database() {
        let folder = Path::new("usher-data");
        for (url, place) in [
            ("sqlite:usher-data", "usher-data"),
            ("sqlite:elsewhere", "elsewhere, with other files in usher-data"),
            ("postgres://usher@127.0.0.1/usher", "PostgreSQL, with other files in usher-data"),
        ] {
            assert_eq!(place_of_data(&DatabaseUrl::parse(url).unwrap(), folder), place);
        }
    }
}
