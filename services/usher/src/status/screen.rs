//! The report as text for a terminal.

use std::io;

use super::report::{Backlog, Problem, Report, Totals};
use crate::client::{Out, Table};

pub(super) fn print(report: &Report, out: Out<'_>) -> io::Result<()> {
    let Report { verdict, problems, processes, totals, backlogs } = report;
    writeln!(out, "Do invitations go out? {verdict:?}")?;
    for Problem { message, hint, .. } in problems {
        writeln!(out, "✗ {message}: {hint}")?;
    }

    writeln!(out, "\nSince each process started:")?;
    let Totals { invited, attempts, sent, failed, bounced, accepted } = totals;
    let counts = [invited, attempts, sent, failed, bounced, accepted].map(|count| number(*count));
    let mut table =
        Table::new(["INVITED", "DELIVERY ATTEMPTS", "SENT", "FAILED", "BOUNCED", "ACCEPTED"]);
    table.row(counts.each_ref().map(String::as_str));
    table.print(out)?;

    writeln!(out)?;
    let mut table = Table::new(["BACKLOG", "COUNT", "OLDEST"]);
    for Backlog { label, count, oldest_seconds, .. } in backlogs {
        let oldest = oldest_seconds.filter(|_| *count != Some(0)).map(age);
        table.row([label, &number(*count), &oldest.unwrap_or_default()]);
    }
    table.print(out)?;

    let processes = processes.iter().map(|(service, count)| format!("{service} {count}"));
    writeln!(out, "\nRunning: {}", processes.collect::<Vec<_>>().join(", "))
}

fn number(count: Option<u64>) -> String {
    count.map_or_else(|| "?".to_owned(), |count| count.to_string())
}

fn age(seconds: u64) -> String {
    match seconds {
        0..120 => format!("{seconds} s"),
        120..7_200 => format!("{} min", seconds / 60),
        _ => format!("{} h", seconds / 3_600),
    }
}
