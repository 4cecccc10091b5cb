use clap::{Parser, Subcommand};
use sea_orm::Database;
use tokio::net::TcpListener;
use trusts::Settings;
use url::Url;

/// A people-and-posts service whose administrators see only their trusts.
#[derive(Parser)]
struct Cli {
    /// A database of PostgreSQL.
    #[arg(long, env = "DATABASE_URL", hide_env_values = true)]
    database_url: String,
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Create the tables in an empty database, and fill them with invented data.
    Fill {
        #[arg(long, default_value_t = 300_000, value_parser = clap::value_parser!(u32).range(100..))]
        people: u32,
        #[arg(long, default_value_t = 2_000_000)]
        placements: u32,
    },
    /// Time the pages of lists, with the condition and without it.
    Measure,
    /// Serve the pages on this machine.
    Serve(Settings),
}

#[tokio::main]
async fn main() -> anyhow::Result<()> {
    let cli = Cli::parse();
    let database = Database::connect(cli.database_url).await?;
    match cli.command {
        Command::Fill { people, placements } => trusts::fill(&database, people, placements).await?,
        Command::Measure => print!("{}", trusts::measure(&database).await?),
        Command::Serve(settings) => {
            let port = Url::parse(&settings.url)?.port().unwrap_or(3000);
            let listener = TcpListener::bind(("127.0.0.1", port)).await?;
            println!("{}", settings.url);
            axum::serve(listener, trusts::routes(settings, database)).await?;
        }
    }
    Ok(())
}
