//! `usher up`.

use std::{net::SocketAddr, path::Path, time::Instant};

use anyhow::Context as _;
use db::DatabaseUrl;
use kernel::Clock;
use mail::MailUrl;
use secrecy::ExposeSecret as _;
use service::{Environment, RawSettings, Telemetry};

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
    let wanted = prepared.settings.owner_email.clone();
    let is_chosen = prepared.settings.owner_password.is_some();
    let has_mailbox = matches!(prepared.settings.smtp_url, MailUrl::Mailbox(_));
    let has_own_database = prepared.settings.database_url == DatabaseUrl::Sqlite(data_dir.into());
    let place = place_of_data(&prepared.settings.database_url, data_dir);
    let has_example = prepared.settings.environment == Environment::Development;
    let running = all_in_one::start(prepared, Clock::System, telemetry.registry(), stop).await?;
    print_sign_in(&running, data_dir, has_own_database);
    if is_chosen && running.owner.email != wanted.as_str() {
        println!("  This platform already has another owner, so USHER_OWNER_EMAIL and");
        println!(
            "  USHER_OWNER_PASSWORD have no effect. To start afresh, choose another --data-dir"
        );
        println!("  and database.");
        println!();
    }
    running.ready().await?;
    print_addresses(&running, &place, has_mailbox, has_example, begun);
    let outcome = running.join().await;
    telemetry.stop();
    outcome
}

/// Prints where the pages are, and how to sign in.
///
/// Call this before the steps that may fail, because a generated password is shown only at the first start.
fn print_sign_in(running: &Running, data_dir: &Path, has_own_database: bool) {
    let email = &running.owner.email;
    println!("Open {} in your browser", running.url());
    println!();
    println!("  Sign in as           {email}");
    match &running.owner.generated_password {
        Some(password) => {
            println!("  Password             {}", password.expose_secret());
            println!("                       (generated now; it is not shown again)");
        }
        None => {
            println!("  Password             the one that was set at the first start");
            println!("  Lost it? Run         usher accounts recover {email} \\");
            println!(
                "                         --data-dir {} --http {}",
                data_dir.display(),
                running.addresses.http
            );
            if !has_own_database {
                println!("                       with the same database_url");
            }
        }
    }
    println!();
}

/// Describes where the data are. The setting `database_url` can name another place than the data folder.
fn place_of_data(database_url: &DatabaseUrl, data_dir: &Path) -> String {
    let database = match database_url {
        DatabaseUrl::Sqlite(folder) if folder == data_dir => return data_dir.display().to_string(),
        DatabaseUrl::Sqlite(folder) => folder.display().to_string(),
        DatabaseUrl::Postgres(_) => "PostgreSQL".to_owned(),
    };
    format!("{database}, with other files in {}", data_dir.display())
}

/// Prints the addresses of the services.
fn print_addresses(
    running: &Running,
    place: &str,
    has_mailbox: bool,
    has_example: bool,
    begun: Instant,
) {
    let url = running.url();
    let Addresses { grpc: [identity, organisation, notification], management, .. } =
        running.addresses;
    println!("Usher is ready after {} ms; its data is in {place}", begun.elapsed().as_millis());
    println!();
    println!("  Pages and REST       {url}");
    if has_mailbox {
        println!("  Mailbox              {url}/mailbox");
        println!("                       (emails stay here; to send them, set USHER_SMTP_URL)");
    }
    if has_example {
        println!("  Example application  {url}/example");
    }
    println!(
        "  gRPC                 {identity} identity, {organisation} organisation, {notification} notification"
    );
    println!("  Health and metrics   http://{management}/readyz and /metrics");
    println!();
    println!("Stop with Ctrl-C.");
}

#[cfg(test)]
mod tests {
    use super::*;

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
