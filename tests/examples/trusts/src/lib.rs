//! A people-and-posts service whose administrators see only their trusts. `README.md` says how to run it.
//!
//! - [`sign_in`] and [`caller`]: all that it asks of Usher.
//! - [`sql`]: the one condition that every statement has.
//! - [`people`] and [`posts`]: lists, single records and changes.

mod caller;
mod data;
mod measure;
mod page;
mod people;
mod posts;
mod sign_in;
mod sql;

use std::sync::Arc;

use axum::{
    Router,
    routing::{get, post},
};
pub use data::fill;
pub use measure::measure;
use sea_orm::DatabaseConnection;

/// The application as Usher knows it.
#[derive(clap::Args)]
pub struct Settings {
    /// Public URL of Usher.
    #[arg(long)]
    pub usher: String,
    /// URL of this service, without a path.
    #[arg(long, default_value = "http://localhost:3000")]
    pub url: String,
    /// Identifier of the application.
    #[arg(long)]
    pub client_id: String,
    /// Client secret of the application.
    #[arg(long, env = "CLIENT_SECRET", hide_env_values = true)]
    pub client_secret: String,
    /// Identifier of the organisation above all trusts.
    #[arg(long)]
    pub root: String,
}

struct Service {
    settings: Settings,
    database: DatabaseConnection,
    http: reqwest::Client,
}

type Shared = axum::extract::State<Arc<Service>>;

/// Returns all pages of the service.
pub fn routes(settings: Settings, database: DatabaseConnection) -> Router {
    let _ = tokio_rustls::rustls::crypto::aws_lc_rs::default_provider().install_default();
    let http = reqwest::Client::default();
    Router::new()
        .route("/", get(page::home))
        .route("/sign-in", get(sign_in::begin))
        .route("/callback", get(sign_in::finish))
        .route("/people", get(people::list))
        .route("/people/{id}", get(people::show).post(people::save))
        .route("/people/{id}/placements", post(people::place))
        .route("/placements/{id}/end", post(people::end_placement))
        .route("/posts", get(posts::list))
        .route("/posts/{id}", get(posts::show).post(posts::save))
        .with_state(Arc::new(Service { settings, database, http }))
}
