//! The facts of the help pages of `usher`.
//!
//! Most of them are calls, such as `usher invitations list --state pending`.

use std::{collections::BTreeSet, path::Path};

use anyhow::ensure;

use super::program::{errors, run};

/// Lists a command with its options and arguments, and all commands below it.
///
/// `--help` and `--version` are missing, because every command has them.
pub(super) fn list(program: &Path, command: &str) -> anyhow::Result<BTreeSet<String>> {
    let words: Vec<_> = command.split(' ').skip(1).chain(["--help"]).collect();
    let output = run(program, &words, &[])?;
    ensure!(output.status.success(), "{command} --help: {}", errors(&output));
    let page = String::from_utf8(output.stdout)?;

    let mut facts = BTreeSet::from([command.to_owned()]);
    let mut section = "";
    // The command with all arguments so far, and the option or argument that the next lines describe.
    let (mut arguments, mut name) = (command.to_owned(), String::new());
    for line in page.lines() {
        let text = line.trim_start();
        let first = text.split(' ').next().unwrap_or_default();
        match line.len() - text.len() {
            0 if text.starts_with("Usage: ") => facts.extend(demands(command, text)),
            0 if text.ends_with(':') => section = text,
            2 if section == "Commands:" && first != "help" => {
                facts.extend(list(program, &format!("{command} {first}"))?);
            }
            2 if section == "Arguments:" => {
                name.clone_from(&arguments);
                let value = first.trim_end_matches("...").replace('[', "<").replace(']', ">");
                let count = if first.ends_with("...") { 2 } else { 1 };
                for _ in 0..count {
                    arguments = format!("{arguments} {value}");
                    facts.insert(arguments.clone());
                }
            }
            6 if first.starts_with("--") => {
                name = format!("{command} {first}");
                // A short help page has the description on the same line.
                let option = text.split("  ").next().unwrap_or_default();
                facts.insert(format!("{command} {option}"));
            }
            10 => facts.extend(details(text).into_iter().map(|detail| format!("{name} {detail}"))),
            _ => {}
        }
    }
    Ok(facts)
}

/// Returns the options and arguments that a command needs, from the line with its usage.
fn demands(command: &str, usage: &str) -> Vec<String> {
    let words: Vec<_> = usage.split(' ').collect();
    let needed = words.windows(2).filter_map(|pair| match pair {
        [option, _] if option.starts_with("--") => Some(option),
        // The other values belong to an option.
        [before, value] if value.starts_with('<') && !before.starts_with("--") => Some(value),
        _ => None,
    });
    let needed = needed.filter(|word| **word != "<COMMAND>");
    needed.map(|word| format!("{command} requires {}", word.trim_end_matches("..."))).collect()
}

/// Returns the possible values, the default and the variable that a line of a description names.
fn details(line: &str) -> Vec<String> {
    let within = |start: &str| line.strip_prefix(start)?.strip_suffix(']');
    if let Some(values) = within("[possible values: ") {
        values.split(", ").map(str::to_owned).collect()
    } else if let Some(default) = within("[default: ") {
        vec![format!("default {default}")]
    } else if let Some(variable) = within("[env: ") {
        vec![format!("variable {}", variable.trim_end_matches('='))]
    } else {
        let value = line.strip_prefix("- ").and_then(|line| line.split(':').next());
        value.map(str::to_owned).into_iter().collect()
    }
}
