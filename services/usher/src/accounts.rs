//! `usher accounts`: account recovery and MFA reset.

use std::{net::SocketAddr, path::PathBuf};

use clap::{Args, Subcommand};
use db::DatabaseUrl;
use kernel::Clock;
use service::{Infra, ProcessKind, RawSettings, Settings};

use crate::{VERSION, all_in_one};

/// The commands about accounts that work on the database, without running services.
#[derive(Subcommand)]
pub enum AccountsCommand {
    /// Print a password reset link, for an administrator who cannot sign in or receive email.
    ///
    /// The link works once, and expires after an hour. It begins with USHER_PUBLIC_URL, and Usher must be running
    /// when you open it. If an email change is disputed, the address that you name gets the account.
    Recover(Account),
    /// Reset a person's MFA when two administrators are not available to do it.
    ///
    /// All second factors are removed immediately. The person is signed out everywhere, is notified by email, and can
    /// sign in with their password.
    ResetFactors(Account),
}

/// An account, and where its database is.
#[derive(Args)]
pub struct Account {
    /// Email address of the account.
    address: String,
    /// Data folder of `usher up`. Without it, the settings of the identity service apply. If `usher up` runs with
    /// database_url, set it here too.
    #[arg(long)]
    data_dir: Option<PathBuf>,
    /// Listen address of the pages, as in `usher up --http`.
    #[arg(long, requires = "data_dir", default_value = "127.0.0.1:8080")]
    http: SocketAddr,
    /// TOML settings file. Environment variables override it.
    #[arg(long, env = "USHER_CONFIG")]
    config: Option<PathBuf>,
}

impl AccountsCommand {
    /// Runs the command.
    pub async fn run(self) -> anyhow::Result<()> {
        let (Self::Recover(account) | Self::ResetFactors(account)) = &self;
        let Account { address, data_dir, http, config } = account;
        let mut raw = RawSettings::load(config.as_deref())?;
        let settings = match data_dir {
            Some(folder) if folder.is_dir() => {
                raw.set_default("public_url", format!("http://{}", all_in_one::connectable(*http)));
                let settings = all_in_one::embedded(folder, raw, false).await?;
                if settings.database_url != DatabaseUrl::Sqlite(folder.clone()) {
                    // `usher up` also takes only the secret key from the folder then.
                    let folder = folder.display();
                    eprintln!("Using the database in database_url, not {folder}.");
                }
                settings
            }
            Some(folder) => anyhow::bail!("{}: no such folder", folder.display()),
            None => Settings::parse(&raw, ProcessKind::Identity)?,
        };
        let infra = Infra::open(settings, Clock::System, VERSION)?;
        match self {
            Self::Recover(_) => println!("{}", identity::recover(&infra, address).await?),
            Self::ResetFactors(_) => {
                identity::reset_factors_at_once(&infra, address).await?;
                println!("Removed all second factors of {address}.");
            }
        }
        Ok(())
    }
}
