use std::process::Command;

use anyhow::ensure;
use xtask::programs::POSTGRES;

/// Returns the SQL that creates the tables of a service, with their rows.
pub(super) fn dump(url: &str, service: &str) -> anyhow::Result<String> {
    let program = POSTGRES.path()?.with_file_name("pg_dump");
    let output = Command::new(program)
        .args(["--inserts", "--no-owner", "--no-privileges", "--schema", service, "--dbname", url])
        .output()?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    Ok(without_noise(&String::from_utf8(output.stdout)?))
}

/// Removes the lines that say nothing about the data: comments, settings of the connection, and commands of
/// `psql`. A text with several lines becomes one line.
fn without_noise(dump: &str) -> String {
    const NOISE: [&str; 4] = ["--", "SET ", "SELECT pg_catalog.set_config", "\\"];
    let mut text = String::new();
    let mut in_literal = false;
    for line in dump.lines() {
        if !in_literal && (line.is_empty() || NOISE.iter().any(|it| line.starts_with(it))) {
            continue;
        }
        in_literal ^= line.matches('\'').count() % 2 == 1;
        text.push_str(line);
        text.push_str(if in_literal { "' || chr(10) || '" } else { "\n" });
    }
    text
}
