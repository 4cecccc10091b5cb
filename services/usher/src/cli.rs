//! The commands and options of `usher`.

pub(crate) mod process_options;
pub(crate) mod settings_help;

use std::{io::BufWriter, path::PathBuf, pin::Pin};

use clap::{Parser, Subcommand, ValueEnum};
use service::ProcessKind;

use self::{
    process_options::{ProcessOptions, Target},
    settings_help::settings_help,
};
use crate::{
    accounts::AccountsCommand,
    after_restore::{self, AfterRestoreOptions},
    backup::{self, BackupOptions},
    client::{
        self, ApiCredentialsCommand, ApplicationsCommand, ApplyCommand, AuditCommand,
        DeadLettersCommand, DeliveriesCommand, DirectoriesCommand, ExplainCommand,
        InvitationsCommand, JoinLinksCommand, MembersCommand, MissedEventsCommand,
        OrganisationsCommand, OutboxCommand, RequestsCommand, SendersCommand, SuppressionsCommand,
        TemplatesCommand,
    },
    demo,
    doctor::{self, DoctorOptions},
    language_folder::LanguagesCommand,
    manual, migrate, secret_key, serve,
    status::{self, StatusOptions},
    up,
    users::UsersCommand,
};

/// Invitations, multi-tenant RBAC, SSO and OpenID Connect for your applications.
///
/// To get started, run `usher demo`, which walks through an invitation in a few seconds. `usher up` then runs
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
    /// By default, the services use SQLite, an in-process message bus and cache, and a mailbox that you can read in a
    /// browser. The command prints its URLs and how to sign in. Data is kept in the data folder across restarts.
    /// Press Ctrl-C to stop.
    Up(up::UpOptions),
    /// Walk through an invitation end to end, using a temporary folder and free ports.
    ///
    /// The demo invites a person, accepts the invitation and checks their permissions. It uses only the public HTTP
    /// and gRPC interfaces. It exits with 1 at the first step that fails.
    Demo,
    /// Run one service, as in production.
    ///
    /// The service connects to the database, message broker, cache and mail server that its settings name.
    #[command(after_long_help = settings_help())]
    Serve {
        /// Service to run.
        service: Service,
        /// TOML settings file. Environment variables override it.
        #[arg(long, env = "USHER_CONFIG")]
        config: Option<PathBuf>,
    },
    /// Create or upgrade the database schema of all services.
    ///
    /// Run it before you start a new version of the services. The command is idempotent, and a database lock prevents
    /// concurrent migrations. If a service's migration fails, its tables are left unchanged.
    Migrate {
        /// Print the plan without changing anything.
        #[arg(long)]
        dry_run: bool,
        /// Data folder of `usher up`, used instead of the setting database_url. `usher up` also migrates it on
        /// startup.
        #[arg(long)]
        data_dir: Option<PathBuf>,
        /// Copy the data folder of a stopped `usher up` into the empty PostgreSQL database in database_url, and compare
        /// the result. The folder's databases are not changed.
        #[arg(long, value_name = "FOLDER", conflicts_with = "data_dir")]
        from_data_dir: Option<PathBuf>,
        /// TOML settings file. Environment variables override it.
        #[arg(long, env = "USHER_CONFIG")]
        config: Option<PathBuf>,
    },
    /// Copy the SQLite databases and the secret key of `usher up`, which can keep running.
    ///
    /// All three databases are copied as of one moment, into a private folder. Writes pause briefly, whatever the size
    /// of the data. Settings and the built-in mailbox are not copied. For PostgreSQL, use `pg_dump`.
    ///
    /// The folder appears only when the copy is complete and checked. A killed run leaves a hidden folder
    /// `.usher-incomplete-…` in its parent, which you can delete.
    Backup(BackupOptions),
    /// Make a restored backup safe, directly in the database. Run it before you start the services.
    ///
    /// The command ends all sessions, tokens and one-time links, and asks applications to reconcile. It holds the
    /// queued emails, which may have been sent after the backup, until you decide with --emails. It is safe to repeat.
    AfterRestore(AfterRestoreOptions),
    /// Keep a new secret key in place of a lost or leaked one, directly in the database.
    ///
    /// `usher status` and `usher doctor` report a key that is not that of the stored data. This command ends that
    /// report, but repairs no link or secret. Name the process and its settings as for `usher doctor`. It can keep
    /// running.
    ConfirmKey(ProcessOptions),
    /// Check settings, dependencies, schema, queues, secrets and certificates, and suggest fixes.
    ///
    /// Name a service, and use the same settings as for `usher serve`. In a container, plain `usher doctor` detects
    /// the service. The command changes nothing, prints no secrets, and takes at most 15 seconds (40 for
    /// `keycloak`). It exits with 1 if a check fails.
    Doctor(DoctorOptions),
    /// Show whether invitations go out, the backlogs, and suggested fixes.
    ///
    /// The command reads the metrics of the processes, so it needs no sign-in. Numbers are up to 15 seconds old. It
    /// exits with 1 unless invitations go out on time.
    ///
    /// For a live view: `while :; do clear; usher status; sleep 5; done`.
    Status(StatusOptions),
    /// Export and check the files that add or reword a language, for the setting languages_dir.
    Languages {
        #[command(subcommand)]
        command: LanguagesCommand,
    },
    /// Sign in with your browser, for the commands that call running services.
    ///
    /// The command prints a URL and a code (device flow, which also works with SSO and MFA). Open the URL on any
    /// device, enter the code and approve. The session lasts until `usher logout`, or expires after 14 days without
    /// use. It is stored in `usher/session.json` under `$XDG_CONFIG_HOME` or `~/.config`, readable only by you.
    Login {
        /// URL of the identity service, which signs you in.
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
    /// Recover an account or reset its MFA, directly in the database.
    Accounts {
        #[command(subcommand)]
        command: AccountsCommand,
    },
    /// Find, suspend, resume and unlock accounts. Import or export them directly in the database.
    Users {
        #[command(subcommand)]
        command: UsersCommand,
    },
    /// Explain why a person cannot get in, and who can fix it.
    Explain {
        #[command(flatten)]
        options: client::Options,
        #[command(flatten)]
        command: ExplainCommand,
    },
    /// List, create, rename, suspend, archive and delete organisations.
    Organisations {
        #[command(flatten)]
        options: client::Options,
        #[command(subcommand)]
        command: OrganisationsCommand,
    },
    /// List, add, change, move and remove the members of an organisation.
    Members {
        #[command(flatten)]
        options: client::Options,
        #[command(subcommand)]
        command: MembersCommand,
    },
    /// List, approve and reject access requests.
    Requests {
        #[command(flatten)]
        options: client::Options,
        #[command(subcommand)]
        command: RequestsCommand,
    },
    /// Manage the links with which a whole group asks for invitations.
    JoinLinks {
        #[command(flatten)]
        options: client::Options,
        #[command(subcommand)]
        command: JoinLinksCommand,
    },
    /// Connect a SAML provider, and test or activate SSO directories. Only for the platform owner.
    Directories {
        #[command(flatten)]
        options: client::Options,
        #[command(subcommand)]
        command: DirectoriesCommand,
    },
    /// Register applications (OpenID Connect clients), and grant members access to them.
    Applications {
        #[command(flatten)]
        options: client::Options,
        #[command(subcommand)]
        command: ApplicationsCommand,
    },
    /// Manage the API credentials with which a root's software calls applications.
    ApiCredentials {
        #[command(flatten)]
        options: client::Options,
        #[command(subcommand)]
        command: ApiCredentialsCommand,
    },
    /// Make the platform match a file: organisations, roles, applications, service accounts, directories and first
    /// invitations.
    ///
    /// The command prints a plan and carries it out. It changes only the fields that the file names, and deletes
    /// nothing. With USHER_PROVISIONING_SECRET or USHER_PROVISIONING_SECRET_FILE it signs in as the provisioning
    /// account. Otherwise it needs the platform owner.
    ///
    /// With `--output json`, a successful run prints `resources`, each with `name`, `action`, `id`, `changes` (`field`,
    /// `old`, `new`), `note` and `impact` (`gaining`, `losing`). Errors are always text.
    Apply {
        #[command(flatten)]
        options: client::Options,
        #[command(flatten)]
        command: ApplyCommand,
    },
    /// List, export and verify the audit log.
    Audit {
        #[command(flatten)]
        options: client::Options,
        #[command(subcommand)]
        command: AuditCommand,
    },
    /// List, replay and discard events that a service could not handle.
    DeadLetters {
        #[command(flatten)]
        options: client::Options,
        #[command(subcommand)]
        command: DeadLettersCommand,
    },
    /// List email deliveries, resend emails, and record bounces.
    Deliveries {
        #[command(flatten)]
        options: client::Options,
        #[command(subcommand)]
        command: DeliveriesCommand,
    },
    /// Show the backlog of unpublished events, and retry stuck ones.
    Outbox {
        #[command(flatten)]
        options: client::Options,
        #[command(subcommand)]
        command: OutboxCommand,
    },
    /// List or discard the events that a service fails to catch up on.
    MissedEvents {
        #[command(flatten)]
        options: client::Options,
        #[command(subcommand)]
        command: MissedEventsCommand,
    },
    /// Manage the suppression list: addresses that receive no email.
    Suppressions {
        #[command(flatten)]
        options: client::Options,
        #[command(subcommand)]
        command: SuppressionsCommand,
    },
    /// Show or change the sender of an organisation's emails.
    Senders {
        #[command(flatten)]
        options: client::Options,
        #[command(subcommand)]
        command: SendersCommand,
    },
    /// Show, preview and change email templates.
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
    /// Write man pages, and completions for bash, fish and zsh, to a folder.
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
    /// Email deliveries, templates and senders.
    Notification,
    /// Sends email and SMS.
    Mailer,
    /// Web pages and the REST API.
    Gateway,
    /// Optional: syncs the users of one application to a Keycloak realm.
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
            Command::Up(options) => Some((Target::Up(options.data_dir), options.config)),
            Command::Serve { service, config } => Some((Target::Service(service.into()), config)),
            _ => None,
        }
    }

    /// Runs the command. The future is boxed, because `main` would otherwise compile all commands a second time.
    pub fn run(self) -> Pin<Box<dyn Future<Output = anyhow::Result<()>>>> {
        Box::pin(self.run_command())
    }

    async fn run_command(self) -> anyhow::Result<()> {
        let out = &mut std::io::stdout();
        match self.command {
            Command::Up(options) => up::up(options).await,
            Command::Demo => demo::demo().await,
            Command::Serve { service, config } => serve::serve(service.into(), config).await,
            Command::Migrate { dry_run, from_data_dir: Some(folder), config, .. } => {
                Box::pin(migrate::copy::copy(&folder, dry_run, config.as_deref())).await
            }
            Command::Migrate { dry_run, data_dir, from_data_dir: None, config } => {
                migrate::migrate(dry_run, data_dir.as_deref(), config.as_deref()).await
            }
            Command::Backup(options) => backup::run(options, service::stop_on_signal()?).await,
            Command::AfterRestore(options) => after_restore::run(options).await,
            Command::ConfirmKey(options) => secret_key::confirm(options).await,
            Command::Doctor(options) => doctor::doctor(options, out).await,
            Command::Status(options) => status::status(options, out).await,
            Command::Languages { command } => command.run(out),
            Command::Login { identity, certificates } => {
                client::login(&identity, &certificates, out).await
            }
            Command::Logout { certificates } => client::logout(&certificates, out).await,
            Command::Accounts { command } => command.run().await,
            Command::Users { command } => command.run().await,
            Command::Explain { options, command } => command.run(&options, out).await,
            Command::Organisations { options, command } => command.run(&options, out).await,
            Command::Members { options, command } => command.run(&options, out).await,
            Command::Requests { options, command } => command.run(&options, out).await,
            Command::Applications { options, command } => command.run(&options, out).await,
            Command::Apply { options, command } => command.run(&options, out).await,
            Command::Audit { options, command } => {
                command.run(&options, &mut BufWriter::new(out)).await
            }
            Command::DeadLetters { options, command } => command.run(&options, out).await,
            Command::Deliveries { options, command } => command.run(&options, out).await,
            Command::MissedEvents { options, command } => command.run(&options, out).await,
            Command::Outbox { options, command } => command.run(&options, out).await,
            Command::Suppressions { options, command } => command.run(&options, out).await,
            Command::Directories { options, command } => command.run(&options, out).await,
            Command::JoinLinks { options, command } => command.run(&options, out).await,
            Command::ApiCredentials { options, command } => command.run(&options, out).await,
            Command::Senders { options, command } => command.run(&options, out).await,
            Command::Templates { options, command } => command.run(&options, out).await,
            Command::Invitations { options, command } => command.run(&options, out).await,
            Command::Manual { folder } => manual::write(&folder),
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use clap::CommandFactory as _;
    use service::SETTINGS;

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
        // The sources may come from an archive, and git may be missing.
        let head = std::process::Command::new("git").args(["rev-parse", "HEAD"]).output();
        let has_history = head.is_ok_and(|it| it.status.success());
        assert!(is_commit || !has_history && commit == "unknown", "{version}");
    }

    /// Each pod gets the secret settings of its own service, and no others.
    #[test]
    fn the_chart_gives_each_service_its_secrets() {
        let template = include_str!("../../../deploy/chart/templates/services.yaml");
        let process_kinds =
            Service::value_variants().iter().map(|service| ProcessKind::from(*service));
        for process_kind in process_kinds {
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
            "audit list --limit 7 --all",
            "members list",
            "organisations create Hillside --parent=",
            "organisations update Hillside",
            "requests reject ada@example.com",
            "users export people.jsonl --server http://organisation:50052",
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
            "deliveries resend-failed --dry-run",
            "deliveries resend-failed --since 4000000000d",
            "suppressions lift",
            "suppressions lift --since yesterday",
            "suppressions lift --since 2d --status=",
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
