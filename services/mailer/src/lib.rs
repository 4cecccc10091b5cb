//! The mailer: it sends the mails about invitations, access requests and new members, each exactly once.
//!
//! - [`consumers`]: the events that ask for mails, with one file for each kind of mail.
//! - [`attempt`]: one attempt to send a mail: claim the delivery, fill the template, send, record.
//! - [`calls`]: the calls for a mail, which mails that go out together share.
//! - [`groups`]: lets invitation mails make those calls together.
//! - [`message`]: the mail as the mail server gets it.
//! - [`pause`]: stops sending while the mail server refuses the account.
//!
//! It has no tables. The notification service keeps the deliveries, so an event that arrives twice still
//! leads to one mail.

mod attempt;
mod calls;
mod consumers;
mod groups;
mod message;
mod pause;
mod peers;
#[cfg(test)]
mod testing;
mod transmit;

use std::sync::{
    Arc, Mutex, MutexGuard, PoisonError,
    atomic::{AtomicBool, Ordering},
};

use anyhow::Context as _;
use bus::RetrySteps;
use kernel::{Clock, EmailAddress};
use service::{Chore, Gauge, Infra, Mail, Module, Peers, Sms};

use crate::{groups::Groups, pause::Pause};

const NAME: &str = "mailer";

/// The parts that every consumer works with, such as the mail server and the other services.
struct Mailer {
    peers: Peers,
    waiting: calls::Waiting,
    groups: Groups,
    message_bytes: usize,
    mail: Mail,
    sms: Option<Sms>,
    clock: Clock,
    from: EmailAddress,
    retry_steps: RetrySteps,
    pause: Mutex<Pause>,
    paused: Gauge,
    connected: Gauge,
    /// True if the mail server did not answer the last time.
    is_cut_off: AtomicBool,
}

impl Mailer {
    fn pause(&self) -> MutexGuard<'_, Pause> {
        self.pause.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Records whether the mail server answers. During a pause, it is of no use even if it does.
    fn note_mail_server(&self, answers: bool) {
        self.is_cut_off.store(!answers, Ordering::Relaxed);
        let is_paused = self.pause().is_on();
        self.paused.set(&[], f64::from(u8::from(is_paused)));
        self.note_server("mail-server", answers && !is_paused);
    }

    fn note_server(&self, server: &str, is_usable: bool) {
        self.connected.set(&[("service", NAME), ("to", server)], f64::from(u8::from(is_usable)));
    }
}

/// Asks a mail server that did not answer again and again. Otherwise only the next mail would show that it is back.
fn ask_mail_server(mailer: &Arc<Mailer>) -> Chore {
    let mailer = mailer.clone();
    Arc::new(move || {
        let mailer = mailer.clone();
        Box::pin(async move {
            // During a pause, only its trials reach the server.
            let may_ask = mailer.is_cut_off.load(Ordering::Relaxed) && !mailer.pause().is_on();
            if may_ask && mailer.mail.log_in().await.is_ok() {
                mailer.note_mail_server(true);
            }
            Ok(())
        })
    })
}

/// Builds the worker.
pub fn build(infra: &Infra) -> anyhow::Result<Module> {
    let mailer = Arc::new(Mailer {
        peers: infra.peers(NAME)?,
        waiting: calls::Waiting::default(),
        groups: Groups::new(),
        message_bytes: infra.settings.message_bytes,
        mail: infra.mail.clone().context("the mailer needs a mail server; set USHER_SMTP_URL")?,
        sms: Sms::open(&infra.settings, infra.mail.as_ref()),
        clock: infra.clock.clone(),
        from: infra.settings.mail_from.clone(),
        retry_steps: infra.settings.retry_steps.clone(),
        pause: Mutex::default(),
        paused: Gauge::new("usher_mail_paused", "1 while the mail server refuses the account"),
        connected: Gauge::connected(),
        is_cut_off: AtomicBool::new(false),
    });
    mailer.mail.prepare().context("the mailbox cannot be used")?;
    let consumers = consumers::all(&mailer, infra.settings.mails_at_once);
    let measurements = vec![ask_mail_server(&mailer)];
    Ok(Module { consumers, measurements, ..Module::new(NAME) })
}
