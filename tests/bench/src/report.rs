//! The report of the measurements.

use std::{
    collections::BTreeSet,
    fmt::{Display, Formatter, Result},
};

use crate::{plans::Query, population::Population, scale::Measurements};

/// The best possible times of the machine, in milliseconds.
pub struct Baseline {
    /// The time of the shortest query to the database.
    pub statement: f64,
    /// The time of the shortest gRPC call, which uses no database.
    pub call: f64,
    /// The time of reading one page of memberships directly from the database.
    pub page: f64,
}

/// The times of a permission check, in milliseconds.
pub struct CheckTimes {
    pub what: &'static str,
    pub median: f64,
    /// The 99th percentile.
    pub p99: f64,
}

/// The times of the first and last page of a list, in milliseconds.
pub struct ListingTimes {
    pub what: &'static str,
    pub rows: usize,
    pub first: f64,
    pub last: f64,
    /// The page token of the last page.
    pub token: String,
}

impl ListingTimes {
    /// Returns the times of a list that was not answered in time.
    pub fn timed_out(what: &'static str) -> Self {
        Self { what, rows: 0, first: f64::INFINITY, last: f64::INFINITY, token: String::new() }
    }
}

/// All measurements, printed as Markdown.
pub struct Report {
    baseline: Baseline,
    sizes: [u32; 2],
    /// The small population alone, then the large one, then the small one again next to the large one.
    measured: [Measurements; 3],
    checks: Vec<(&'static str, Vec<Query>)>,
    listings: Vec<[Vec<Query>; 2]>,
}

impl Report {
    pub fn new(baseline: Baseline, of: [&Population; 2], measured: [Measurements; 3]) -> Self {
        let sizes = of.map(|population| population.members);
        Self { baseline, sizes, measured, checks: Vec::new(), listings: Vec::new() }
    }

    /// Returns the page token of the last page of a list in the large population.
    pub fn last_page(&self, index: usize) -> &str {
        &self.measured[1].listings[index].token
    }

    /// Adds the queries of a check.
    pub fn explain_check(&mut self, what: &'static str, queries: Vec<Query>) {
        self.checks.push((what, queries));
    }

    /// Adds the queries of the first and the last page of the list with this number.
    pub fn explain_listing(&mut self, index: usize, queries: [Vec<Query>; 2]) {
        assert_eq!(index, self.listings.len(), "the lists are added in order");
        self.listings.push(queries);
    }

    fn fmt_checks(&self, f: &mut Formatter<'_>) -> Result {
        let [small, large] = self.sizes;
        writeln!(f, "## Checks\n")?;
        writeln!(f, "Median and 99th percentile in ms.\n")?;
        writeln!(
            f,
            "| check | {small} members alone | {large} members | {small} members beside them | in round trips | \
             blocks |"
        )?;
        writeln!(f, "|---|--:|--:|--:|--:|--:|")?;
        let [alone, large_times, beside] = &self.measured;
        for (index, check) in large_times.checks.iter().enumerate() {
            let cell = |it: &CheckTimes| format!("{:.2}, {:.2}", it.median, it.p99);
            let blocks = self.checks.get(index).map(|(_, queries)| blocks(queries));
            writeln!(
                f,
                "| {} | {} | {} | {} | {:.1} | {} |",
                check.what,
                cell(&alone.checks[index]),
                cell(check),
                cell(&beside.checks[index]),
                check.median / self.baseline.statement,
                blocks.unwrap_or_default(),
            )?;
        }
        Ok(())
    }

    fn fmt_listings(&self, f: &mut Formatter<'_>) -> Result {
        let [small, large] = self.sizes;
        writeln!(f, "\n## Lists\n")?;
        writeln!(
            f,
            "Median times in ms of the first and the last page. A page has at most 100 rows, or 1000 for \
             permitted organisations. `inf` means that there was no answer in time. Blocks and queries \
             are those of the organisation with {large} members. The database also has a third, younger \
             organisation with a fifth as many members.\n"
        )?;
        writeln!(
            f,
            "| list | rows, {small} members alone | first | last | beside {large}: first | last | \
             rows, {large} members | first | last | in round trips | blocks: first | last | queries |"
        )?;
        writeln!(f, "|---{}|", "|--:".repeat(12))?;
        let [alone, large_times, beside] = &self.measured;
        for (index, list) in large_times.listings.iter().enumerate() {
            let (alone, beside) = (&alone.listings[index], &beside.listings[index]);
            let worse = list.first.max(list.last) / self.baseline.statement;
            write!(
                f,
                "| {} | {} | {:.2} | {:.2} ",
                list.what, alone.rows, alone.first, alone.last
            )?;
            write!(f, "| {:.2} | {:.2} | {} ", beside.first, beside.last, list.rows)?;
            write!(f, "| {:.2} | {:.2} | {worse:.0} ", list.first, list.last)?;
            match self.listings.get(index) {
                Some([first, last]) => {
                    let count = first.len().max(last.len());
                    writeln!(f, "| {} | {} | {count} |", blocks(first), blocks(last))?;
                }
                None => writeln!(f, "| | | |")?,
            }
        }
        Ok(())
    }

    /// Prints each query plan once, even if several lists have it.
    fn fmt_plans(&self, f: &mut Formatter<'_>) -> Result {
        let mut printed = BTreeSet::new();
        let lists = self.listings.iter().zip(&self.measured[1].listings);
        let lists = lists.flat_map(|([first, last], list)| {
            [
                (format!("{}, first page", list.what), first),
                (format!("{}, last page", list.what), last),
            ]
        });
        let checks = self.checks.iter().map(|(what, queries)| (format!("check {what}"), queries));
        for (what, queries) in checks.chain(lists) {
            let fresh: Vec<_> = queries
                .iter()
                .filter(|query| printed.insert((query.text.clone(), query.shape())))
                .collect();
            if fresh.is_empty() {
                continue;
            }
            writeln!(f, "\n### {what}\n")?;
            for query in fresh {
                writeln!(f, "```text\n{}\n\n{}\n```", shortened(&query.text), query.plan)?;
            }
        }
        Ok(())
    }
}

impl Display for Report {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        let Baseline { statement, call, page } = self.baseline;
        writeln!(f, "## Best possible times on this machine\n")?;
        writeln!(f, "| | ms |\n|---|--:|")?;
        writeln!(f, "| a round trip to the database (`SELECT 1`) | {statement:.3} |")?;
        writeln!(f, "| 101 rows of `memberships`, read directly from the database | {page:.3} |")?;
        writeln!(f, "| a gRPC call that uses no database (health) | {call:.3} |\n")?;
        self.fmt_checks(f)?;
        self.fmt_listings(f)?;
        if !self.checks.is_empty() {
            writeln!(f, "\n## Query plans with {} members", self.sizes[1])?;
        }
        self.fmt_plans(f)
    }
}

/// Returns the number of table and index pages that the queries read.
fn blocks(queries: &[Query]) -> u64 {
    queries.iter().map(Query::blocks).sum()
}

/// Returns a query without its list of columns.
fn shortened(text: &str) -> String {
    match text.split_once(" FROM ") {
        Some((_, rest)) => format!("SELECT … FROM {rest}"),
        None => text.to_owned(),
    }
}
