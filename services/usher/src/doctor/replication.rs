//! Whether PostgreSQL is the primary, and whether a failover can lose commits.

use db::{Database, DatabaseUrl, DbErr};
use sea_orm::{ConnectionTrait as _, FromQueryResult, Statement};

use super::{finding::Finding, servers::with_timeout};

/// Without the role `pg_read_all_stats`, `sync_state` is null. Then only the setting tells the mode.
const QUERY: &str = "SELECT pg_is_in_recovery() AS is_standby,
    current_setting('transaction_read_only') = 'on' AS is_read_only,
    current_setting('synchronous_standby_names') <> ''
        AND current_setting('synchronous_commit') NOT IN ('off', 'local') AS commit_waits,
    count(*) AS standbys,
    count(*) FILTER (WHERE sync_state IN ('sync', 'quorum') OR sync_state IS NULL) AS synchronous
    FROM pg_stat_replication";

#[derive(Clone, Copy, FromQueryResult)]
struct Replication {
    is_standby: bool,
    is_read_only: bool,
    commit_waits: bool,
    standbys: i64,
    synchronous: i64,
}

/// Returns `None` if the server is a primary that shows no standby.
pub(super) async fn check(url: &DatabaseUrl) -> Option<Finding> {
    let ask = async {
        let database = Database::connect(url, "doctor", 1).await?;
        let query = Replication::find_by_statement(Statement::from_string(
            database.read().get_database_backend(),
            QUERY,
        ));
        let found = query.one(database.read()).await?;
        database.close().await;
        Ok::<_, DbErr>(found)
    };
    match with_timeout(ask).await.and_then(|it| it.map_err(|error| error.to_string())) {
        Ok(found) => assess(found?),
        Err(error) => Some(Finding::warning("replication", &error, "check the PostgreSQL log")),
    }
}

fn assess(server: Replication) -> Option<Finding> {
    const CHECK: &str = "replication";
    Some(match server {
        Replication { is_standby: true, .. } => Finding::bad(
            CHECK,
            "the database is a read-only standby",
            "point database_url at the primary, or list all hosts in it",
        ),
        Replication { is_read_only: true, .. } => Finding::bad(
            CHECK,
            "the database is read-only",
            "turn off default_transaction_read_only; managed servers set it when their disk is full",
        ),
        Replication { synchronous: 0, commit_waits: true, .. } => Finding::bad(
            CHECK,
            "commits wait for a synchronous standby, and none is connected",
            "start a standby, or clear synchronous_standby_names and accept that a failover loses commits",
        ),
        Replication { standbys: 0, .. } => return None,
        Replication { commit_waits: true, .. } => {
            Finding::good(CHECK, "commits wait for a synchronous standby")
        }
        _ => Finding::warning(
            CHECK,
            "replication is asynchronous, so a failover can lose acknowledged invitations",
            "set synchronous_standby_names (in Patroni, synchronous_mode), and leave synchronous_commit on",
        ),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_primary_with_a_synchronous_standby_has_no_hint() {
        let safe = Replication {
            is_standby: false,
            is_read_only: false,
            commit_waits: true,
            standbys: 2,
            synchronous: 1,
        };
        for (server, ok, hint) in [
            (safe, true, ""),
            (Replication { synchronous: 0, ..safe }, false, "start a standby"),
            (Replication { commit_waits: false, ..safe }, true, "set synchronous_standby_names"),
            (Replication { is_read_only: true, ..safe }, false, "turn off default_transaction"),
            (
                Replication { is_standby: true, is_read_only: true, ..safe },
                false,
                "point database_url",
            ),
        ] {
            let finding = assess(server).unwrap();
            assert_eq!((finding.ok, finding.hint.is_empty()), (ok, hint.is_empty()), "{finding:?}");
            assert!(finding.hint.starts_with(hint), "{finding:?}");
        }
        assert_eq!(assess(Replication { standbys: 0, commit_waits: false, ..safe }), None);
    }

    #[tokio::test]
    #[ignore = "needs PostgreSQL: cargo xtask test"]
    async fn a_read_only_database_is_reported() {
        let server = testkit::servers::postgres().await;
        assert_eq!(check(&DatabaseUrl::Postgres(server.url())).await, None);
        let url = format!("{}?options[default_transaction_read_only]=on", server.url());
        let finding = check(&DatabaseUrl::Postgres(url)).await.unwrap();
        assert_eq!((finding.ok, &*finding.message), (false, "the database is read-only"));
    }
}
