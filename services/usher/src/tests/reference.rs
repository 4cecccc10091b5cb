//! Generates the settings reference and the CLI reference of the manual.

use clap::{Arg, Command, CommandFactory as _};
use service::{SETTINGS, Setting};
use testkit::docs::assert_generated;

use crate::cli::{Cli, settings_help::readers};

const GENERATED: &str =
    "This page is generated. `UPDATE_DOCS=1 cargo xtask test -- reference` rewrites it.";

const SETTINGS_INTRODUCTION: &str = "\
## Environment variables and the settings file

Each setting has one name: `bus_url` in the TOML settings file, and `USHER_BUS_URL` in the environment. \
Pass the file with `--config FILE` or `USHER_CONFIG`. Environment variables override it. `usher up` needs no settings.

In the file, a list can be an array, `service_secrets` a table, and `true` and numbers need no quotes.

## Secrets

Settings marked ● are secrets, and can also be read from a file: `USHER_BUS_URL_FILE=/run/secrets/bus-url`.

## Validation

A process with invalid settings does not start. It lists all of them at once, each with its expected format.

## One process

`usher up` reads the settings of all services, except those marked \"not usher up\". It warns if one of those is set. \
Its addresses come from `USHER_HTTP` and `USHER_MANAGEMENT`, or from [its options](cli.md#usher-up). These defaults differ:

| Setting | Default of `usher up` |
|---|---|
| `environment` | `development` |
| `database_url`, `smtp_url` | SQLite and a mailbox, both in the data folder |
| `sms_url` | The mailbox, unless `smtp_url` names a mail server |
| `bus_url`, `cache_url` | `memory:` |
| `secret_key` | The file `secret.key` in the data folder |
| `service_secrets` | Derived from `secret_key` |
| `public_url`, `status_targets` | Its own addresses |
| `log_filter` | `warn` |

## All settings

| Setting | Default | Expected | Purpose | Read by |
|---|---|---|---|---|";

const CLI_INTRODUCTION: &str = "\
`usher COMMAND --help` prints the same descriptions.

## Exit codes

| Code | Meaning |
|---|---|
| 0 | Success |
| 1 | The command or one of its checks failed |
| 2 | Invalid arguments, or not signed in |
| 3 | `usher apply --dry-run` has found something to change |
| 75 | `usher deliveries bounce` failed, and the mail server should retry |";

/// The heading of the options that all client commands share.
const CLIENT_HEADING: &str = "Connection and output";

#[test]
fn the_settings_reference_is_up_to_date() {
    let rows: Vec<String> = SETTINGS.iter().map(setting_row).collect();
    let rows = rows.join("\n");
    let page = format!("# Settings\n\n{GENERATED}\n\n{SETTINGS_INTRODUCTION}\n{rows}\n");
    assert_generated("reference/settings.md", &page);
}

#[test]
fn the_cli_reference_is_up_to_date() {
    let mut usher = Cli::command();
    usher.build();
    let audit = usher.find_subcommand("audit").unwrap();
    let client: Vec<&Arg> = audit.get_arguments().filter(|it| is_client_option(it)).collect();
    let serve = usher.find_subcommand("serve").unwrap();
    let config: Vec<&Arg> = serve.get_arguments().filter(|it| is_config(it)).collect();
    let mut blocks = vec![
        "# Command line (CLI)".to_owned(),
        GENERATED.to_owned(),
        description(&usher),
        CLI_INTRODUCTION.to_owned(),
        "## Shared options".to_owned(),
        "### Settings file".to_owned(),
        "Commands that read [settings](settings.md) accept this option.".to_owned(),
        table(&config),
        format!("### {CLIENT_HEADING}"),
        "Commands that call running services accept these options.".to_owned(),
        table(&client),
    ];
    blocks.extend(sections(&usher, "usher", 2));
    assert_generated("reference/cli.md", &format!("{}\n", blocks.join("\n\n")));
}

fn setting_row(setting: &Setting) -> String {
    let name = setting.name.to_uppercase();
    let mark = if setting.secret { " ●" } else { "" };
    row(&[
        format!("`USHER_{name}`{mark}"),
        code(setting.default),
        setting.expected.to_owned(),
        setting.about.to_owned(),
        readers(setting) + setting.why_up_ignores().map_or("", |_| "; not usher up"),
    ])
}

/// Returns the Markdown blocks of all visible commands below `parent`, with headings from `level` down.
fn sections(parent: &Command, path: &str, level: usize) -> Vec<String> {
    let mut blocks = Vec::new();
    for command in parent.get_subcommands() {
        if command.is_hide_set() || command.get_name() == "help" {
            continue;
        }
        let path = format!("{path} {}", command.get_name());
        let usage = Command::clone(command).render_usage().to_string();
        blocks.push(format!("{} {path}", "#".repeat(level)));
        blocks.push(description(command));
        blocks.push(format!("```text\n{}\n```", usage.trim_start_matches("Usage: ").trim_end()));

        // `login` and `logout` have only some of the client options, so they list them.
        let is_client = command.get_arguments().any(|it| it.get_long() == Some("server"));
        let mut own = Vec::new();
        for argument in command.get_arguments() {
            let is_built_in = matches!(argument.get_long(), Some("help" | "version"));
            let is_shared = is_config(argument) || (is_client && is_client_option(argument));
            if !is_built_in && !is_shared && !argument.is_hide_set() {
                own.push(argument);
            }
        }
        if !own.is_empty() {
            blocks.push(table(&own));
        }
        if command.get_arguments().any(is_config) {
            blocks.push("Also accepts [`--config`](#settings-file).".to_owned());
        }
        let link = "[connection and output options](#connection-and-output)";
        if is_client && command.has_subcommands() {
            blocks.push(format!("All subcommands accept the {link}."));
        } else if is_client && !parent.get_arguments().any(is_client_option) {
            blocks.push(format!("Also accepts the {link}."));
        }
        blocks.extend(sections(command, &path, level + 1));
    }
    blocks
}

fn is_config(argument: &Arg) -> bool {
    argument.get_long() == Some("config")
}

fn is_client_option(argument: &Arg) -> bool {
    argument.get_help_heading() == Some(CLIENT_HEADING)
}

fn description(command: &Command) -> String {
    let about = command.get_long_about().or(command.get_about());
    sentence(&about.expect("every command has a description").to_string())
}

fn table(arguments: &[&Arg]) -> String {
    let rows: Vec<String> = arguments.iter().copied().map(argument_row).collect();
    format!("| Argument | Default | Description |\n|---|---|---|\n{}", rows.join("\n"))
}

fn argument_row(argument: &Arg) -> String {
    let help = argument.get_long_help().or(argument.get_help());
    let help = help.unwrap_or_else(|| panic!("{argument} has no description"));
    let mut sentences = vec![sentence(&help.to_string())];
    let values = argument.get_possible_values();
    let values: Vec<String> = values.iter().map(|value| code(value.get_name())).collect();
    if !values.is_empty() {
        sentences.push(format!("Values: {}.", values.join(", ")));
    }
    if let Some(variable) = argument.get_env() {
        sentences.push(format!("Environment variable: {}.", code(&variable.to_string_lossy())));
    }
    let default = match argument.get_default_values() {
        [value] if argument.get_action().takes_values() => code(&value.to_string_lossy()),
        _ if argument.is_required_set() => "Required".to_owned(),
        _ => String::new(),
    };
    row(&[code(&argument.to_string()), default, sentences.join(" ")])
}

fn row(cells: &[String]) -> String {
    let cells: Vec<String> =
        cells.iter().map(|cell| cell.replace('|', "\\|").replace('\n', " ")).collect();
    format!("| {} |", cells.join(" | "))
}

fn code(text: &str) -> String {
    if text.is_empty() { String::new() } else { format!("`{text}`") }
}

/// Restores the full stop that clap removes from a short description.
fn sentence(text: &str) -> String {
    format!("{}.", text.trim_end().trim_end_matches('.'))
}
