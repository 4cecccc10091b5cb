//! The commands and options of `usher`.

use std::{fmt::Write as _, io::BufWriter, net::SocketAddr, path::PathBuf};

use clap::{Parser, Subcommand, ValueEnum};
use service::{ProcessKind, SETTINGS};

use crate::{
    accounts::AccountsCommand,
    client::{
        self, ApplicationsCommand, AuditCommand, DeadLettersCommand, DeliveriesCommand,
        InvitationsCommand, OutboxCommand, SendersCommand, SuppressionsCommand, TemplatesCommand,
    },
    demo,
    doctor::{self, DoctorOptions, Target},
    manual, migrate, serve,
    status::{self, StatusOptions},
    up,
};

/// Usher invites people into organisations, and knows what each person may do there.
///
/// New here? `usher demo` shows an invitation from start to end in a few seconds. `usher up` starts
/// everything on this machine, so that you can try it yourself.
#[derive(Parser)]
#[command(version = crate::VERSION, propagate_version = true)]
pub struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Start all services in one process. No other servers are needed.
    ///
    /// The services use SQLite, a message bus and a cache in this process, and a mailbox that you can read
    /// in a browser. The command prints the addresses and how to sign in. The data stay in a folder and are
    /// there again after a restart. Press Ctrl-C to stop.
    Up {
        /// Folder for the data. It is created if it does not exist.
        #[arg(long, default_value = "usher-data")]
        data_dir: PathBuf,
        /// Address for the web pages and the REST API.
        #[arg(long, default_value = "127.0.0.1:8080")]
        http: SocketAddr,
        /// First of three gRPC ports in a row: identity, organisation, notification. 0 chooses free ports.
        #[arg(long, default_value_t = 50051)]
        grpc_port: u16,
        /// Address for /livez, /readyz and /metrics.
        #[arg(long, default_value = "127.0.0.1:9464")]
        management: SocketAddr,
        /// TOML file with settings. Environment variables override it.
        #[arg(long, env = "USHER_CONFIG")]
        config: Option<PathBuf>,
    },
    /// Show an invitation from start to end, with a temporary folder and free ports.
    ///
    /// The demo invites a person, accepts the invitation and checks the person's rights. It uses only the
    /// public HTTP and gRPC interfaces. It exits with 1 at the first step that fails.
    Demo,
    /// Run one service, as in production.
    ///
    /// It connects to the database, the message broker, the cache and the mail server in its settings.
    #[command(after_long_help = settings_help())]
    Serve {
        /// Service to run.
        service: Service,
        /// TOML file with settings. Environment variables override it.
        #[arg(long, env = "USHER_CONFIG")]
        config: Option<PathBuf>,
    },
    /// Create the database tables of all services, or bring them to the format of this version.
    ///
    /// Run it before you start a new version of the services. It is safe to run it again: tables that are up
    /// to date stay as they are. A lock in the database prevents two migrations at the same time. If it fails,
    /// the tables of that service are unchanged.
    Migrate {
        /// Only say what would happen.
        #[arg(long)]
        dry_run: bool,
        /// Folder with the data of `usher up`, in place of the setting database_url. `usher up` also migrates
        /// them at its start.
        #[arg(long)]
        data_dir: Option<PathBuf>,
        /// TOML file with settings. Environment variables override it.
        #[arg(long, env = "USHER_CONFIG")]
        config: Option<PathBuf>,
    },
    /// Check settings, servers, tables, queues, secrets and certificates, and say what to do.
    ///
    /// Name a service, and give the settings that `usher serve` gets. In a container, `usher doctor` is enough:
    /// it finds out what runs there. It changes nothing, prints no secret, and takes 15 seconds at most. It exits
    /// with 1 if a check has failed.
    Doctor(DoctorOptions),
    /// Show on one screen whether invitations go out, what waits, and what to do.
    ///
    /// It reads the metrics of the processes, so you need not sign in. Numbers are up to 15 seconds old.
    /// `watch usher status` renews the screen. It exits with 1 unless invitations go out in time.
    Status(StatusOptions),
    /// Sign in with your browser, for the commands that ask running services.
    ///
    /// It prints the address of a page and a code. Open the page on any device, enter the code and approve. So
    /// you type no password into a terminal. The session lasts until `usher logout`, or until you do not use it
    /// for 14 days. Only you can read its file: usher/session.json in $XDG_CONFIG_HOME or ~/.config.
    Login {
        /// Address of the identity service, which signs you in.
        #[arg(
            long,
            value_name = "URL",
            env = "USHER_IDENTITY_URL",
            default_value = client::LOCAL_IDENTITY
        )]
        identity: String,
        #[command(flatten)]
        certificates: client::Certificates,
    },
    /// End the session of `usher login`.
    Logout {
        #[command(flatten)]
        certificates: client::Certificates,
    },
    /// Let people in who cannot sign in.
    Accounts {
        #[command(subcommand)]
        command: AccountsCommand,
    },
    /// Register the applications that people sign in to, and give members access to them.
    Applications {
        #[command(flatten)]
        options: client::Options,
        #[command(subcommand)]
        command: ApplicationsCommand,
    },
    /// Show the audit history, and verify that no record was changed or removed.
    Audit {
        #[command(flatten)]
        options: client::Options,
        #[command(subcommand)]
        command: AuditCommand,
    },
    /// Show events that a service could not handle, and replay or discard them.
    DeadLetters {
        #[command(flatten)]
        options: client::Options,
        #[command(subcommand)]
        command: DeadLettersCommand,
    },
    /// Show the mails to each recipient and their state, and send a mail again.
    Deliveries {
        #[command(flatten)]
        options: client::Options,
        #[command(subcommand)]
        command: DeliveriesCommand,
    },
    /// Show events that wait to be published, and retry those that are stuck.
    Outbox {
        #[command(flatten)]
        options: client::Options,
        #[command(subcommand)]
        command: OutboxCommand,
    },
    /// Show and change the list of addresses that get no mails.
    Suppressions {
        #[command(flatten)]
        options: client::Options,
        #[command(subcommand)]
        command: SuppressionsCommand,
    },
    /// Show or change the sender of an organisation's mails.
    Senders {
        #[command(flatten)]
        options: client::Options,
        #[command(subcommand)]
        command: SendersCommand,
    },
    /// Show, preview and change the texts of mails.
    Templates {
        #[command(flatten)]
        options: client::Options,
        #[command(subcommand)]
        command: TemplatesCommand,
    },
    /// Invite people, one by one or from a file, and manage their invitations.
    Invitations {
        #[command(flatten)]
        options: client::Options,
        #[command(subcommand)]
        command: InvitationsCommand,
    },
    /// Write the manual pages, and the completions for bash, fish and zsh, to a folder.
    #[command(hide = true)]
    Manual {
        /// Folder for the files. It must exist.
        folder: PathBuf,
    },
}

/// A service that can run in its own process.
#[derive(Clone, Copy, Debug, ValueEnum)]
pub enum Service {
    /// Users, sessions and service accounts.
    Identity,
    /// Organisations, memberships, roles and invitations.
    Organisation,
    /// Deliveries of mails, mail templates and senders.
    Notification,
    /// Sends the mails.
    Mailer,
    /// Web pages and the REST API.
    Gateway,
    /// Optional: keeps the users of a Keycloak in step with one application.
    Keycloak,
}

impl From<Service> for ProcessKind {
    fn from(service: Service) -> Self {
        match service {
            Service::Identity => Self::Identity,
            Service::Organisation => Self::Organisation,
            Service::Notification => Self::Notification,
            Service::Mailer => Self::Mailer,
            Service::Gateway => Self::Gateway,
            Service::Keycloak => Self::Keycloak,
        }
    }
}

impl Cli {
    /// Returns what the first process of this container runs, and its file of settings. Returns `None` outside
    /// containers, where the first process is not Usher.
    pub(crate) fn of_this_container() -> Option<(Target, Option<PathBuf>)> {
        Self::of_process(&std::fs::read_to_string("/proc/1/cmdline").ok()?)
    }

    /// Reads a command line in which each word ends with a zero byte.
    fn of_process(words: &str) -> Option<(Target, Option<PathBuf>)> {
        match Self::try_parse_from(words.split_terminator('\0')).ok()?.command {
            Command::Up { data_dir, config, .. } => Some((Target::Up(data_dir), config)),
            Command::Serve { service, config } => Some((Target::Service(service.into()), config)),
            _ => None,
        }
    }

    /// Runs the command.
    pub async fn run(self) -> anyhow::Result<()> {
        match self.command {
            Command::Up { data_dir, http, grpc_port, management, config } => {
                up::up(&data_dir, http, grpc_port, management, config.as_deref()).await
            }
            Command::Demo => demo::demo().await,
            Command::Serve { service, config } => serve::serve(service.into(), config).await,
            Command::Migrate { dry_run, data_dir, config } => {
                migrate::migrate(dry_run, data_dir.as_deref(), config.as_deref()).await
            }
            Command::Doctor(options) => doctor::doctor(options, &mut std::io::stdout()).await,
            Command::Status(options) => status::status(options, &mut std::io::stdout()).await,
            Command::Login { identity, certificates } => {
                client::login(&identity, &certificates, &mut std::io::stdout()).await
            }
            Command::Logout { certificates } => {
                client::logout(&certificates, &mut std::io::stdout()).await
            }
            Command::Accounts { command } => command.run().await,
            Command::Applications { options, command } => {
                command.run(&options, &mut std::io::stdout()).await
            }
            Command::Audit { options, command } => {
                command.run(&options, &mut BufWriter::new(std::io::stdout())).await
            }
            Command::DeadLetters { options, command } => {
                command.run(&options, &mut std::io::stdout()).await
            }
            Command::Deliveries { options, command } => {
                command.run(&options, &mut std::io::stdout()).await
            }
            Command::Outbox { options, command } => {
                command.run(&options, &mut std::io::stdout()).await
            }
            Command::Suppressions { options, command } => {
                command.run(&options, &mut std::io::stdout()).await
            }
            Command::Senders { options, command } => {
                command.run(&options, &mut std::io::stdout()).await
            }
            Command::Templates { options, command } => {
                command.run(&options, &mut std::io::stdout()).await
            }
            Command::Invitations { options, command } => {
                command.run(&options, &mut std::io::stdout()).await
            }
            Command::Manual { folder } => manual::write(&folder),
        }
    }
}

/// Lists every setting, for the help of `usher serve`.
fn settings_help() -> String {
    let mut help = "\
Settings are environment variables. In the file of --config, write their names in lower
case and without USHER_.
A secret can also come from a file: set USHER_…_FILE to its path.
"
    .to_owned();
    for setting in SETTINGS {
        let name = setting.name.to_uppercase();
        let default = match setting.default {
            "" => String::new(),
            default => format!(" [default: {default}]"),
        };
        let _ = write!(
            help,
            "\n  USHER_{name}{default}\n      {}\n      expected: {}\n      read by: {}\n",
            setting.about,
            setting.expected,
            readers(setting),
        );
    }
    help
}

/// Names the services that read a setting.
fn readers(setting: &service::Setting) -> String {
    let names: Vec<_> = setting.read_by.iter().map(|process_kind| process_kind.name()).collect();
    if names.len() == Service::value_variants().len() { "all".to_owned() } else { names.join(", ") }
}

#[cfg(test)]
mod tests {
    use std::{collections::BTreeSet, path::Path};

    use clap::{CommandFactory as _, ValueEnum as _};

    use super::*;

    #[test]
    fn the_commands_and_options_are_consistent() {
        Cli::command().debug_assert();
    }

    #[test]
    fn the_version_names_the_commit() {
        let version = Cli::command().get_version().unwrap().to_owned();
        let commit = version.strip_prefix(concat!(env!("CARGO_PKG_VERSION"), "+")).unwrap();
        let is_commit = commit.len() == 7 && u32::from_str_radix(commit, 16).is_ok();
        // The sources may come from an archive, which does not tell the commit.
        let has_history = Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../../.git")).exists();
        assert!(is_commit || !has_history && commit == "unknown", "{version}");
    }

    /// Each pod gets the secret settings of its own service, and no others.
    #[test]
    fn the_chart_gives_each_service_its_secrets() {
        let template = include_str!("../../../deploy/chart/templates/services.yaml");
        let process_kinds =
            Service::value_variants().iter().map(|service| ProcessKind::from(*service));
        // It runs beside a Keycloak, once for each application, so the chart does not have it.
        for process_kind in
            process_kinds.filter(|process_kind| *process_kind != ProcessKind::Keycloak)
        {
            let (_, part) =
                template.split_once(&format!("\"{}\" (dict", process_kind.name())).unwrap();
            let (_, list) = part.split_once("\"secrets\" (list").unwrap();
            let (list, _) = list.split_once(')').unwrap();
            let entries = list.split('"').skip(1).step_by(2);
            let given: BTreeSet<_> =
                entries.map(|it| it.split(['=', '?']).next().unwrap()).collect();
            let secrets =
                SETTINGS.iter().filter(|it| it.secret && it.read_by.contains(&process_kind));
            let needed: BTreeSet<_> = secrets.map(|it| it.name).collect();
            assert_eq!(given, needed, "{}", process_kind.name());
        }
    }

    /// Returns the rows of the table in `deploy/settings.md`.
    fn rows() -> Vec<String> {
        let row = |setting: &service::Setting| {
            let mark = if setting.secret { " \u{25cf}" } else { "" };
            let default = match setting.default {
                "" => String::new(),
                default => format!("`{default}`"),
            };
            let name = setting.name.to_uppercase();
            let (expected, about) = (setting.expected, setting.about);
            format!(
                "| `USHER_{name}`{mark} | {default} | {expected} | {about} | {} |",
                readers(setting)
            )
        };
        SETTINGS.iter().map(row).collect()
    }

    #[test]
    fn the_page_of_settings_lists_exactly_the_settings() {
        let page = include_str!("../../../deploy/settings.md");
        // The first two lines of the table are its heading.
        let shown: Vec<_> = page.lines().filter(|line| line.starts_with('|')).skip(2).collect();
        let rows = rows();
        assert!(shown == rows, "deploy/settings.md must have these rows:\n{}", rows.join("\n"));
    }

    #[test]
    fn the_example_settings_are_valid_for_every_service() {
        let text = include_str!("../../../deploy/usher.toml");
        let file = tempfile::NamedTempFile::new().unwrap();
        // The optional Keycloak service has its own example in `docs/integrate/keycloak-sync.md`.
        for service in
            Service::value_variants().iter().filter(|it| !matches!(it, Service::Keycloak))
        {
            let parse = |text: &str| {
                std::fs::write(file.path(), text).unwrap();
                let raw = service::RawSettings::load(Some(file.path())).unwrap();
                service::Settings::parse(&raw, (*service).into())
            };
            let settings = parse(&text.replace("change-me", "0b1c9d4e7"));
            assert!(settings.is_ok(), "{service:?}: {}", settings.unwrap_err());
            // Everybody knows the example secrets.
            let refused = parse(text).unwrap_err().to_string();
            assert!(refused.contains("service_secret"), "{service:?}: {refused}");
            assert!(!refused.contains("change-me-please"), "{refused}");
        }
    }

    #[test]
    fn client_commands_accept_valid_arguments_and_refuse_wrong_ones() {
        let id = "01890a5d-ac96-774b-bcce-b302099a8057";
        let head = format!("7:{}", "0".repeat(64));
        for valid in [
            "applications show x",
            &format!("applications list --organisation {id} --limit 7"),
            &format!(
                "applications create --organisation {id} --name Payroll --open --algorithm ES256"
            ),
            &format!("applications update {id} --open false --scope email --scope api --etag v1"),
            &format!("applications rotate-secret {id} --overlap 7d --output json"),
            &format!("applications grant --application {id} --organisation {id} --user {id}"),
            &format!("applications access {id} --organisation {id}"),
            "audit list",
            "audit --output json list --refused --limit 7 --email ada@example.com",
            "audit list --since 2026-01-31T12:00:00Z --until 2026-02-01T00:00:00+01:00",
            &format!(
                "audit list --organisation {id} --actor {id} --action invitations. --account portal"
            ),
            "audit export --server http://organisation:50052 --identity http://identity:50051",
            &format!("audit verify --file history.jsonl --head {head} --output json"),
            &format!(
                "invitations import people.csv --organisation {id} --dry-run --results out.csv"
            ),
            &format!(
                "invitations create ada@example.com --organisation {id} --role user --role teacher"
            ),
            &format!("invitations list --organisation {id} --state pending --recursive"),
            &format!("invitations revoke {id}"),
            &format!("invitations reissue {id} --output table"),
            "dead-letters list --queue mailer.invitations --state replayed --limit 7",
            &format!("dead-letters show {id}"),
            &format!("dead-letters replay {id} {id}"),
            "dead-letters replay --all --queue mailer.invitations",
            &format!("dead-letters discard {id} --output json"),
            &format!("deliveries list --organisation {id} --invitation {id} --state failed"),
            "deliveries list --state failed --recipient ada@example.com --limit 7",
            &format!("deliveries show {id} --output json"),
            &format!("deliveries resend {id} {id} --force"),
            "suppressions list ada@example.com",
            "suppressions list --limit 7",
            "suppressions add ada@example.com --note asked",
            "suppressions remove ada@example.com",
            "doctor",
            "doctor identity --config usher.toml --output json",
            "doctor mailer --mail-to ada@example.com",
            "doctor --data-dir usher-data",
            "outbox status --notification http://notification:50053",
            "login --identity https://identity.example.com",
            "logout",
            &format!("outbox retry --event {id}"),
        ] {
            let words = format!("usher {valid}");
            let parsed = Cli::try_parse_from(words.split(' '));
            assert!(parsed.is_ok(), "{valid}: {}", parsed.err().unwrap());
        }
        for wrong in [
            "applications create --name Payroll",
            "applications create --organisation x --name Payroll --algorithm HS256",
            "applications update x --open",
            "applications update x --public",
            "applications rotate-secret x --overlap week",
            "audit",
            "audit list --limit 0",
            "audit list --since yesterday",
            "audit list --email ada@example.com --account portal",
            "audit verify --head 7:abc",
            "audit list --output yaml",
            "invitations import people.csv",
            "dead-letters replay",
            &format!("dead-letters discard {id} --all"),
            "dead-letters list --state lost",
            "deliveries list --state lost",
            "deliveries resend",
            "doctor up",
            "doctor identity --data-dir usher-data",
            "doctor mailer --mail-to ada",
            "outbox",
            "invitations list --organisation x --state lost",
        ] {
            let words = format!("usher {wrong}");
            let refused = Cli::try_parse_from(words.split(' ')).err();
            assert_eq!(refused.map(|refused| refused.exit_code()), Some(2), "{wrong}");
        }
    }

    #[test]
    fn in_a_container_the_doctor_knows_what_runs_there() {
        let found = |words: &str| Cli::of_process(&words.replace(' ', "\0")).map(|it| it.0);
        // The arguments are those of the chart.
        let mailer = found("/usr/bin/usher serve mailer ");
        assert_eq!(mailer, Some(Target::Service(ProcessKind::Mailer)));
        let up = found("/usr/bin/usher up --data-dir /data/usher --management 0.0.0.0:9464 ");
        assert_eq!(up, Some(Target::Up("/data/usher".into())));
        for other in ["/sbin/init ", "sh -c usher ", "usher demo ", ""] {
            assert_eq!(found(other), None, "{other}");
        }
    }

    #[test]
    fn the_help_of_serve_names_every_setting() {
        let help = settings_help();
        assert!(SETTINGS.iter().all(|setting| help.contains(&setting.name.to_uppercase())));
    }
}
