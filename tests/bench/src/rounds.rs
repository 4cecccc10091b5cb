//! Usher and a plain program take turns, so that a noisy machine disturbs both alike.

use std::time::Duration;

use anyhow::{Result, ensure};
use tokio::time::{Instant, interval};

/// Prints the head of the table whose rows [`compare`] prints.
pub fn print_head() {
    println!("| what | rounds | per second | plain | ratio | lowest | highest |");
    println!("|---{}|", "|--:".repeat(6));
}

/// Measures Usher and the plain program in an odd number of rounds, and prints a row for each rate of Usher.
pub async fn compare<const N: usize>(
    rows: [String; N],
    rounds: usize,
    mut ours: impl AsyncFnMut(usize) -> Result<[f64; N]>,
    mut plain: impl AsyncFnMut() -> Result<f64>,
) -> Result<()> {
    let mut measured = Vec::new();
    for round in 1..=rounds {
        // They take turns in going first, because work that the first leaves behind slows down the second.
        let (rates, best) = if round % 2 == 1 {
            (ours(round).await?, plain().await?)
        } else {
            let best = plain().await?;
            (ours(round).await?, best)
        };
        eprintln!("bench: {}, round {round}: {rates:.0?} per second, plain {best:.0}", rows[0]);
        measured.push(rates.map(|rate| [rate, best, rate / best]));
    }
    for (index, row) in rows.iter().enumerate() {
        let [rates, bests, ratios] = [0, 1, 2].map(|column| {
            let mut sorted: Vec<f64> = measured.iter().map(|round| round[index][column]).collect();
            sorted.sort_by(f64::total_cmp);
            sorted
        });
        let [rate, best, ratio] = [&rates, &bests, &ratios].map(|sorted| sorted[rounds / 2]);
        let lowest = ratios[0];
        let highest = ratios[rounds - 1];
        println!(
            "| {row} | {rounds} | {rate:.0} | {best:.0} | {ratio:.3} | {lowest:.3} | {highest:.3} |"
        );
    }
    Ok(())
}

/// Waits until `count` reaches the goal. Returns the count and the time.
///
/// # Errors
///
/// The count did not grow for ten minutes. A mail that is delayed for the third time waits five minutes.
pub async fn until(
    goal: usize,
    mut count: impl AsyncFnMut() -> Result<usize>,
) -> Result<(usize, Instant)> {
    let mut look = interval(Duration::from_millis(10));
    let mut grown = (0, Instant::now());
    loop {
        look.tick().await;
        let now = (count().await?, Instant::now());
        if now.0 >= goal {
            return Ok(now);
        }
        if now.0 > grown.0 {
            grown = now;
        }
        ensure!(grown.1.elapsed().as_secs() < 600, "the count stopped at {} of {goal}", grown.0);
    }
}
