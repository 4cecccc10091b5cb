//! `usher users`: manages accounts, and moves people into and out of Usher.

mod export;
mod import;
mod password_trial;
mod report;

use clap::Subcommand;

use crate::client::SupportCommand;

/// The commands for accounts. `import` and `export` need the identity service's own settings, not a token.
#[derive(Subcommand)]
pub enum UsersCommand {
    #[command(flatten)]
    Support(SupportCommand),
    /// Import people with their passwords, TOTP secrets, subjects and rights. No email is sent.
    ///
    /// Refused rows and losses are printed with their lines, and the other rows are imported. The command exits with
    /// 1 if a row was refused. You can stop it, and run it again: a second run adds what is new.
    Import(import::ImportOptions),
    /// Export organisations, roles, people and their rights as JSON Lines, in the format that `import` reads.
    ///
    /// Only you can read the file. The audit log records the export.
    Export(export::ExportOptions),
}

impl UsersCommand {
    /// Runs the command.
    pub async fn run(self) -> anyhow::Result<()> {
        match self {
            Self::Support(command) => command.run(&mut std::io::stdout()).await,
            Self::Import(options) => import::run(options).await,
            Self::Export(options) => export::run(options).await,
        }
    }
}
