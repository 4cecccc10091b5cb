//! `usher status`: the dashboard *Usher: Invitations* as one screen.
//!
//! It reads the metrics of the processes, as Prometheus does. So it also works while nobody can sign in.

mod fetch;
mod metrics;
mod report;
mod screen;

use anyhow::ensure;
use clap::Args;
use kernel::Clock;

use crate::client::{Out, Output, json};
use fetch::Target;
use report::{Report, Verdict};

/// The options of `usher status`.
#[derive(Args)]
pub(crate) struct StatusOptions {
    /// Management addresses of the processes. A host name expands to all its IP addresses. Without a port, 9464 to
    /// 9468 are tried.
    #[arg(value_name = "HOST[:PORT]", default_value = "127.0.0.1", value_parser = Target::parse)]
    targets: Vec<Target>,
    /// Output format.
    #[arg(long, value_enum, default_value_t = Output::Table)]
    output: Output,
}

/// Prints whether invitations go out, the backlogs, and suggested fixes.
///
/// Errors: no process answers, or the answer is not "yes".
pub(crate) async fn status(options: StatusOptions, out: Out<'_>) -> anyhow::Result<()> {
    let report = Report::new(&fetch::metrics(&options.targets).await?, Clock::System.now());
    match options.output {
        Output::Table => screen::print(&report, out)?,
        Output::Json => json(out, &report)?,
    }
    ensure!(report.verdict == Verdict::Yes, "invitations are delayed or not being sent");
    Ok(())
}
