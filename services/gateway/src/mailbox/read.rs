use std::io;

use gateway_web::http::problem::Problem;
use mail::{Mailbox, MailboxEntry};
use tokio::task::{JoinError, spawn_blocking};

use super::MAX_LISTED_EMAILS;

/// Reads the newest emails, at most 100, to one recipient or to all. The newest comes first.
///
/// It reads the files on a thread for blocking work.
pub(super) async fn mails(
    mailbox: Mailbox,
    to: Option<String>,
) -> Result<Vec<MailboxEntry>, Problem> {
    let listed = spawn_blocking(move || mailbox.list(to.as_deref(), MAX_LISTED_EMAILS)).await;
    listed.map_err(ended)?.map_err(unreadable)
}

/// Reads one email.
///
/// Errors: 404 if there is no such email.
pub(super) async fn mail(mailbox: Mailbox, id: kernel::Uuid) -> Result<MailboxEntry, Problem> {
    let read = spawn_blocking(move || mailbox.read(id)).await;
    read.map_err(ended)?.ok_or_else(Problem::path_unknown)
}

fn unreadable(error: io::Error) -> Problem {
    tracing::error!(%error, "the mailbox cannot be read");
    Problem::internal()
}

fn ended(_: JoinError) -> Problem {
    tracing::error!("the task that reads the mailbox did not finish");
    Problem::internal()
}
