use std::{fmt::Write as _, time::Duration};

use sea_orm::DatabaseConnection;
use tokio::time::Instant;

use crate::{caller::Reach, page::Search, people, posts};

const ROUNDS: usize = 41;

/// Times pages of lists, and returns a table of the medians.
///
/// Each round asks without the condition, for one trust and for ten. So other load hits all three alike.
pub async fn measure(database: &DatabaseConnection) -> anyhow::Result<String> {
    let mut table =
        "| Page | Without the condition | One trust | Ten trusts |\n|---|--:|--:|--:|\n".to_owned();
    for (title, search, page) in [
        ("People, first page", "", 0),
        ("People, page 20", "", 19),
        ("People, search", "ab", 0),
        ("Posts, first page", "", 0),
    ] {
        let query = Search { search: search.to_owned(), page };
        let mut times = [(); 3].map(|()| Vec::<Duration>::new());
        for round in 1..=ROUNDS {
            let trusts =
                |count| Reach::Trusts((round..round + count).map(|n| format!("T{n}")).collect());
            for (reach, times) in [Reach::Everything, trusts(1), trusts(10)].iter().zip(&mut times)
            {
                let begun = Instant::now();
                if title.starts_with("People") {
                    people::find(database, reach, &query).await?;
                } else {
                    posts::find(database, reach, &query).await?;
                }
                times.push(begun.elapsed());
            }
        }
        let medians = times.map(|mut times| {
            times.sort();
            format!("{:.1} ms", times[ROUNDS / 2].as_secs_f64() * 1000.0)
        });
        writeln!(table, "| {title} | {} |", medians.join(" | "))?;
    }
    Ok(table)
}
