//! The facts of the settings, from the help of `usher serve` and from refused starts.

use std::{collections::BTreeSet, path::Path};

use super::program::{errors, run};

/// A setting that no version has. With it, a start is always refused.
const UNKNOWN: (&str, &str) = ("USHER_NO_SUCH_SETTING", "1");

/// Lists each setting with its default, its readers, and its form as a file if it is a secret.
pub(super) fn list(program: &Path) -> anyhow::Result<BTreeSet<String>> {
    let page = String::from_utf8(run(program, &["serve", "--help"], &[])?.stdout)?;
    let services: Vec<_> = page
        .lines()
        .filter_map(|line| line.trim_start().strip_prefix("- ")?.split(':').next())
        .collect();
    let mut facts = BTreeSet::new();
    let mut name = "";
    for line in page.lines().map(str::trim_start) {
        if line.starts_with("USHER_") {
            let default = line.split_once(" [default: ");
            name = default.map_or(line, |(name, _)| name);
            facts.insert(name.to_owned());
            if let Some((_, default)) = default {
                facts.insert(format!("{name} default {}", default.trim_end_matches(']')));
            }
        }
        for reader in line.strip_prefix("read by: ").into_iter().flat_map(|it| it.split(", ")) {
            let readers = if reader == "all" { &services[..] } else { &[reader] };
            facts.extend(readers.iter().map(|reader| format!("{name} read by {reader}")));
        }
    }
    let files: Vec<_> = facts
        .iter()
        .filter(|fact| !fact.contains(' '))
        .map(|name| format!("{name}_FILE"))
        .collect();
    let absent: Vec<_> = files.iter().map(|file| (file.as_str(), "/no/such/file")).collect();
    // Only secrets can come from a file, and these files do not exist.
    let refusal = errors(&run(program, &["migrate"], &absent)?);
    facts.extend(
        files.into_iter().filter(|file| refusal.contains(&format!("{file}: /no/such/file"))),
    );
    for service in services {
        let refusal = errors(&run(program, &["serve", service], &[UNKNOWN])?);
        let missing = refusal.lines().filter_map(|line| line.trim_start().split_once(": missing"));
        facts.extend(missing.map(|(name, _)| format!("usher serve {service} requires {name}")));
    }
    Ok(facts)
}
