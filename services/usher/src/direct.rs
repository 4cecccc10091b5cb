//! The settings of the commands that work directly on the databases.

use std::path::PathBuf;

use clap::Args;
use db::DatabaseUrl;
use kernel::Clock;
use service::{Infra, ProcessKind, RawSettings, Settings};

use crate::{VERSION, all_in_one};

/// Where the databases and the secret key are.
#[derive(Args)]
pub struct Databases {
    /// Data folder of `usher up`. Without it, the settings of the identity service apply. If `usher up` runs with
    /// database_url, set it here too.
    #[arg(long)]
    pub data_dir: Option<PathBuf>,
    /// TOML settings file. Environment variables override it.
    #[arg(long, env = "USHER_CONFIG")]
    config: Option<PathBuf>,
}

impl Databases {
    /// Reads the settings. `public_url` is the default for a data folder.
    pub(crate) async fn open(&self, public_url: Option<String>) -> anyhow::Result<Infra> {
        let mut raw = RawSettings::load(self.config.as_deref())?;
        let settings = match &self.data_dir {
            Some(folder) if folder.is_dir() => {
                if let Some(url) = public_url {
                    raw.set_default("public_url", url);
                }
                let settings = all_in_one::embedded(folder, raw, false).await?;
                if settings.database_url != DatabaseUrl::Sqlite(folder.clone()) {
                    // `usher up` also takes only the secret key from the folder then.
                    let folder = folder.display();
                    eprintln!("Using the database in database_url, not {folder}.");
                }
                settings
            }
            Some(folder) => anyhow::bail!("{}: no such folder", folder.display()),
            None => {
                let mut settings =
                    Settings::parse(&raw, ProcessKind::Identity).map_err(|error| {
                        anyhow::anyhow!("{error}\nFor `usher up`, pass its --data-dir.")
                    })?;
                // An import also creates organisations.
                if let Ok(depth @ 1..=8) = raw.text("organisation_depth").parse() {
                    settings.organisation_depth = depth;
                }
                settings
            }
        };
        Infra::open(settings, Clock::System, VERSION)
    }
}
