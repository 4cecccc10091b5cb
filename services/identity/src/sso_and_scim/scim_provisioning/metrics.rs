//! The outcomes of SCIM requests. Their RPC succeeds even if they fail, so its code does not show them.
//!
//! The label `directory` comes only from stored tokens, so a stranger cannot add a series.

use db::DbErr;
use kernel::Uuid;
use sea_orm::{EntityTrait as _, QuerySelect as _};
use service::Counter;

use crate::entity::scim_token;

#[derive(Clone)]
pub(crate) struct RequestCounter(Counter);

impl RequestCounter {
    pub(crate) fn new() -> Self {
        Self(Counter::new("usher_scim_requests", "SCIM requests, by directory and outcome"))
    }

    /// Exports the series of all directories with a token, so that Prometheus sees their first requests after a start.
    pub(crate) async fn begin_all(&self, connection: &db::Connection) -> Result<(), DbErr> {
        let ids = scim_token::Entity::find().select_only().column(scim_token::Column::DirectoryId);
        let ids: Vec<Uuid> = ids.distinct().into_tuple().all(connection).await?;
        for directory in ids.into_iter().map(Some).chain([None]) {
            self.begin(&label(directory));
        }
        Ok(())
    }

    /// Counts a request by the HTTP status of its response. A client that asks for bulk (501) is no failure of Usher.
    pub(super) fn count(&self, directory: Option<Uuid>, status: u16) {
        let outcome = match status {
            200..=299 => "ok",
            401 => "unauthenticated",
            429 => "rate_limited",
            500 | 503 => "failed",
            _ => "refused",
        };
        let directory = label(directory);
        // The directory may have got its first token after the start.
        self.begin(&directory);
        self.0.count(&[("directory", directory.as_str()), ("outcome", outcome)]);
    }

    fn begin(&self, directory: &str) {
        for outcome in ["ok", "refused", "unauthenticated", "rate_limited", "failed"] {
            self.0.begin_at_zero(&[("directory", directory), ("outcome", outcome)]);
        }
    }
}

fn label(directory: Option<Uuid>) -> String {
    directory.map_or_else(|| "unknown".to_owned(), |id| id.to_string())
}
