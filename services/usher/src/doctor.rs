//! `usher doctor`: health checks of a process's settings and dependencies, with suggested fixes.
//!
//! The checks run concurrently, are read-only, and have short timeouts.

mod bounces;
mod certificates;
mod collector;
mod directories;
mod finding;
mod integrations;
mod keycloak_sync;
mod process;
mod proxies;
mod replication;
mod secrets;
mod servers;
mod sms;
mod tables;
mod texts;
mod time_limits;
mod workload_issuers;

use anyhow::ensure;
use clap::Args;
use kernel::{Clock, EmailAddress};
use service::{Infra, ProcessKind, RawSettings, Settings};

use crate::{
    VERSION,
    cli::process_options::{ProcessOptions, Target},
    client::{Out, Output, UsageError},
    lock,
};
use finding::Finding;

/// The options of `usher doctor`.
#[derive(Args)]
pub(crate) struct DoctorOptions {
    #[command(flatten)]
    process: ProcessOptions,
    #[command(flatten)]
    recipients: TestRecipients,
    /// Output format.
    #[arg(long, value_enum, default_value_t = Output::Table)]
    output: Output,
}

/// The recipients of test messages.
#[derive(Args)]
struct TestRecipients {
    /// Also send a test email to this address. Only for the mailer and `usher up`.
    #[arg(long, value_name = "ADDRESS", value_parser = EmailAddress::parse)]
    mail_to: Option<EmailAddress>,
    /// Also send a test SMS to this number, such as +442079460000. Only for the mailer and `usher up`.
    #[arg(long, value_name = "NUMBER", value_parser = kernel::parse_phone)]
    sms_to: Option<String>,
}

/// Prints one finding for each check.
///
/// Errors: a check has failed.
pub(crate) async fn doctor(options: DoctorOptions, out: Out<'_>) -> anyhow::Result<()> {
    let DoctorOptions { process, recipients, output } = options;
    let (target, config) = process.resolve("doctor")?;
    let can_send = matches!(target, Target::Up(_) | Target::Service(ProcessKind::Mailer));
    if (recipients.mail_to.is_some() || recipients.sms_to.is_some()) && !can_send {
        return Err(
            UsageError::new("only `usher doctor mailer` can send a test email or SMS").into()
        );
    }
    let findings = match target.settings(config.as_deref()).await {
        Ok((raw, settings)) => run_checks(&target, &raw, settings, &recipients).await,
        Err(error) => {
            let mut finding = Finding::of_settings(&error);
            // The status and the runbooks name a service, even if `usher up` runs it.
            if matches!(target, Target::Service(_)) {
                finding.hint.push_str(
                    "\nfor `usher up`, pass its --data-dir and --config instead of a service",
                );
            }
            vec![finding]
        }
    };
    finding::print(&findings, output, out)?;
    let failed = findings.iter().filter(|finding| !finding.ok).count();
    ensure!(failed == 0, "{failed} of {} checks failed", findings.len());
    Ok(())
}

async fn run_checks(
    target: &Target,
    raw: &RawSettings,
    settings: Settings,
    recipients: &TestRecipients,
) -> Vec<Finding> {
    let (management, should_run) = match target {
        Target::Up(folder) => (lock::last_holder(folder), lock::was_abandoned(folder)),
        Target::Service(_) => (Some(settings.management_listen), false),
    };
    let mut findings = vec![Finding::of_complete_settings(&settings.warnings)];
    if let Target::Up(folder) = target
        && management.is_some()
        && raw.text("database_url").is_empty()
        && !folder.join("identity.db").exists()
    {
        findings.push(Finding::warning(
            "data folder",
            "`usher up` has run here without SQLite, but database_url is not set",
            "pass its --config and variables; otherwise these checks miss its servers",
        ));
    }
    findings.extend(secrets::check(raw, &settings));
    findings.extend(certificates::check(raw, &settings));
    findings.extend(bounces::check(&settings));
    findings.extend(texts::check(settings.languages_dir.as_deref(), &settings.default_language));
    let opened = Infra::open(settings, Clock::System, VERSION).and_then(|infra| {
        let peers = infra.peers(infra.settings.process_kind.name())?;
        anyhow::Ok((infra, peers))
    });
    let (infra, peers) = match opened {
        Ok(opened) => opened,
        Err(error) => {
            let hint = "fix the certificates: the process cannot start without them";
            findings.push(Finding::bad("connections", format!("{error:#}"), hint));
            return findings;
        }
    };
    // Setting up the integrations blocks this task, which could use up the cache's short timeout.
    let cache_first = async {
        let cache = servers::cache(&infra).await;
        (
            cache,
            tokio::join!(
                collector::check(&infra.settings),
                directories::check(&infra),
                workload_issuers::check(&infra),
                integrations::check(&infra, recipients.sms_to.as_deref())
            ),
        )
    };
    let (proxies, tables, broker, mail, services, process, (cache, others)) = tokio::join!(
        proxies::check(&infra.settings),
        tables::check(&infra.settings),
        servers::broker(&infra),
        servers::mail(&infra, recipients.mail_to.as_ref()),
        servers::services(infra.settings.process_kind, &peers),
        process::check(&infra.settings, management, should_run),
        cache_first,
    );
    findings.extend(tables.into_iter().chain(broker).chain(cache).chain(mail).chain(proxies));
    findings.extend(secrets::check_key(&infra).await);
    findings.extend(services.into_iter().chain(process));
    let (collector, directories, workload_issuers, integrations) = others;
    findings.extend(collector);
    findings.extend(directories);
    findings.extend(workload_issuers);
    findings.extend(integrations);
    findings
}
