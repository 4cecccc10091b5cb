//! `usher deliveries`: lists emails with their state and attempts, and resends them.

use std::{fmt, io::Read};

use anyhow::Context as _;
use api::notification::v1::{
    AttemptOutcome, Delivery, DeliveryAttempt, DeliveryState, GetDeliveryRequest,
    ListDeliveriesRequest, ReportBounceRequest, ResendDeliveryRequest, RetryDeliveriesRequest,
    delivery_service_client::DeliveryServiceClient,
};
use clap::{Subcommand, ValueEnum};
use serde::Serialize;

use super::{
    Options,
    bulk::ResendOptions,
    lookup,
    output::{Out, Output, Table, format_time, json, plain, word},
    paging::{Limit, Listing},
    refusal::to_error,
    session::Session,
};

#[derive(Subcommand, Debug)]
pub enum DeliveriesCommand {
    /// List deliveries, newest first. A delivery is one email to one recipient.
    List {
        /// Only deliveries of this organisation. Without it, the command lists all deliveries, which requires
        /// permission at the platform.
        #[arg(long, value_name = "NAME_OR_ID")]
        organisation: Option<String>,
        /// Only deliveries of this invitation.
        #[arg(long, value_name = "ID")]
        invitation: Option<String>,
        /// Only deliveries in this state.
        #[arg(long, value_enum)]
        state: Option<State>,
        /// Only emails to this address.
        #[arg(long, value_name = "ADDRESS")]
        recipient: Option<String>,
        #[command(flatten)]
        limit: Limit,
    },
    /// Show one delivery with all its attempts, and the mail server's reply to each.
    Show {
        /// ID of the delivery, from `usher deliveries list`.
        id: String,
    },
    /// Record a bounce from a delivery status notification (DSN) on standard input.
    ///
    /// Configure your mail server to pipe email for the sender's address into this command. It exits with 75 if the
    /// report could not be processed, so that the mail server retries later.
    Bounce,
    /// Resend emails that failed, bounced or were suppressed.
    ///
    /// Fix the cause first. If the address is on the suppression list, run `usher suppressions remove ADDRESS`.
    Resend {
        /// IDs of the deliveries, from `usher deliveries list`.
        #[arg(required = true)]
        ids: Vec<String>,
        /// Also resend emails that were sent successfully. The recipient gets a duplicate.
        #[arg(long)]
        force: bool,
    },
    /// Resend all emails that failed, bounced or were suppressed after a bounce in a period.
    ///
    /// Fix the cause first, and run `usher suppressions lift`. Codes, password resets and obsolete emails are skipped.
    /// Running the command again sends no duplicates.
    ResendFailed(ResendOptions),
    /// Retry all delayed emails now, skipping their backoff.
    ///
    /// The mailer does this automatically when the mail server recovers from an outage. No email is sent twice.
    Retry,
}

/// The state of a delivery.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum State {
    /// The email is waiting for its next attempt.
    Queued,
    /// A mailer is sending the email now.
    Sending,
    /// The mail server accepted the email.
    Sent,
    /// The email could not be sent, and will not be retried.
    Failed,
    /// The email bounced after it was sent.
    Bounced,
    /// The email was not sent: its address is on the suppression list, or it is no longer needed.
    Suppressed,
}

/// A bounce report was not processed, and the mail server must deliver it again.
///
/// The command exits with 75 (`EX_TEMPFAIL` of `sysexits.h`). Then the mail server keeps the report and tries
/// again later.
#[derive(Debug)]
pub struct TryAgain;

impl fmt::Display for TryAgain {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("the report was not processed; try again later")
    }
}

impl DeliveriesCommand {
    pub(crate) async fn run(self, options: &Options, out: Out<'_>) -> anyhow::Result<()> {
        let is_bounce = matches!(self, Self::Bounce);
        let outcome = self.call(options, out).await;
        // Every error asks for a retry. Otherwise the mail server would discard the report.
        if is_bounce { outcome.context(TryAgain) } else { outcome }
    }

    async fn call(self, options: &Options, out: Out<'_>) -> anyhow::Result<()> {
        let mut session = Session::of(options)?;
        let output = options.output;
        let outcome = match self {
            Self::List { organisation, invitation, state, recipient, limit } => {
                let request = ListDeliveriesRequest {
                    invitation_id: invitation.unwrap_or_default(),
                    state: state.map_or(DeliveryState::Unspecified, Into::into).into(),
                    recipient: recipient.unwrap_or_default(),
                    order_by: "created_at desc".to_owned(),
                    ..Default::default()
                };
                match list(&mut session, &organisation.unwrap_or_default(), request, limit).await {
                    Ok(deliveries) => deliveries.print(print, output, out),
                    Err(error) => Err(error),
                }
            }
            Self::Show { id } => show(&mut session, id, output, out).await,
            Self::Bounce => bounce(&mut session, std::io::stdin(), out).await,
            Self::Resend { ids, force } => resend(&mut session, ids, force, output, out).await,
            Self::ResendFailed(resend) => resend.run(&mut session, output, out).await,
            Self::Retry => retry(&mut session, output, out).await,
        };
        session.sign_out().await;
        out.flush()?;
        outcome
    }
}

async fn list(
    session: &mut Session,
    organisation: &str,
    mut request: ListDeliveriesRequest,
    limit: Limit,
) -> anyhow::Result<Listing<Delivery>> {
    request.organisation_id = lookup::organisation(session, organisation).await?;
    limit
        .read(async |page_size, page_token| {
            let request = ListDeliveriesRequest { page_size, page_token, ..request.clone() };
            let mut client = DeliveryServiceClient::new(session.notification().await?);
            let page =
                client.list_deliveries(request).await.map_err(|it| to_error(&it))?.into_inner();
            Ok((page.deliveries, page.next_page_token))
        })
        .await
}

async fn show(
    session: &mut Session,
    id: String,
    output: Output,
    out: Out<'_>,
) -> anyhow::Result<()> {
    let mut client = DeliveryServiceClient::new(session.notification().await?);
    let answer = client.get_delivery(GetDeliveryRequest { id }).await;
    let answer = answer.map_err(|it| to_error(&it))?.into_inner();
    let attempts = answer.attempts.into_iter().map(Attempt::from).collect();
    let line = Line { attempts, ..Line::from(answer.delivery.unwrap_or_default()) };
    if output == Output::Json {
        return Ok(json(out, &line)?);
    }
    for (name, value) in [
        ("id", &line.id),
        ("event", &line.event_id),
        ("organisation", &line.organisation_id),
        ("invitation", &line.invitation_id),
        ("request", &line.access_request_id),
        ("user", &line.user_id),
        ("recipient", &line.recipient),
        ("template", &line.template),
        ("locale", &line.locale),
        ("message id", &line.message_id),
        ("state", &line.state),
        ("reason", &line.reason),
        ("last error", &line.last_error),
        ("created", &line.created_at),
        ("updated", &line.updated_at),
    ] {
        if !value.is_empty() {
            writeln!(out, "{name:<12}  {}", plain(value))?;
        }
    }
    writeln!(out)?;
    let mut table =
        Table::new(["ATTEMPT", "STARTED", "ENDED", "OUTCOME", "REASON", "REPLY", "REPLY TEXT"]);
    for attempt in &line.attempts {
        let Attempt { number, begun_at, ended_at, outcome, reason, reply_code, words, .. } =
            attempt;
        let number = number.to_string();
        let reply = if *reply_code == 0 { String::new() } else { reply_code.to_string() };
        let outcome: &str = if outcome == IN_PROGRESS { "in progress" } else { outcome };
        table.row([&number, begun_at, ended_at, outcome, reason, &reply, words]);
    }
    Ok(table.print(out)?)
}

/// Part of a bounce report that `usher deliveries bounce` reads. The rest holds only the returned email.
const MAX_BOUNCE_REPORT_BYTES: u64 = 1_000_000;

async fn bounce(session: &mut Session, report: impl Read, out: Out<'_>) -> anyhow::Result<()> {
    let mut raw = Vec::new();
    report.take(MAX_BOUNCE_REPORT_BYTES).read_to_end(&mut raw)?;
    let mut client = DeliveryServiceClient::new(session.notification().await?);
    let answer = client.report_bounce(ReportBounceRequest { raw }).await;
    let answer = answer.map_err(|it| to_error(&it))?.into_inner();
    let outcome = word(answer.outcome().as_str_name(), "BOUNCE_OUTCOME_");
    writeln!(out, "{outcome} {}", answer.delivery_id)?;
    Ok(())
}

async fn resend(
    session: &mut Session,
    ids: Vec<String>,
    force: bool,
    output: Output,
    out: Out<'_>,
) -> anyhow::Result<()> {
    let mut deliveries = Vec::new();
    for id in ids {
        let mut client = DeliveryServiceClient::new(session.notification().await?);
        let request = ResendDeliveryRequest { id, force, ..Default::default() };
        match client.resend_delivery(request).await {
            Ok(answer) => deliveries.extend(answer.into_inner().delivery),
            Err(status) => {
                // The earlier ones stay resent, so the error must not hide them.
                if !deliveries.is_empty() {
                    print(deliveries, output, out)?;
                }
                return Err(to_error(&status));
            }
        }
    }
    print(deliveries, output, out)
}

async fn retry(session: &mut Session, output: Output, out: Out<'_>) -> anyhow::Result<()> {
    let (mut count, mut page_token) = (0, String::new());
    loop {
        let mut client = DeliveryServiceClient::new(session.notification().await?);
        let page = client.retry_deliveries(RetryDeliveriesRequest { page_token }).await;
        let page = page.map_err(|it| to_error(&it))?.into_inner();
        count += page.retried_count;
        page_token = page.next_page_token;
        if page_token.is_empty() {
            break;
        }
    }
    match output {
        Output::Json => json(out, &serde_json::json!({ "retried_count": count }))?,
        _ => writeln!(out, "Delayed emails retried: {count}")?,
    }
    Ok(())
}

/// A delivery as JSON.
#[derive(Serialize)]
struct Line {
    id: String,
    event_id: String,
    organisation_id: String,
    invitation_id: String,
    access_request_id: String,
    user_id: String,
    issue: i32,
    recipient: String,
    template: String,
    locale: String,
    state: String,
    reason: String,
    attempt_count: i32,
    last_error: String,
    message_id: String,
    generation: i32,
    created_at: String,
    updated_at: String,
    /// The attempts; empty in a list.
    attempts: Vec<Attempt>,
}

/// The released JSON value for an attempt without an outcome.
const IN_PROGRESS: &str = "goes on";

/// An attempt to send an email, as JSON.
#[derive(Serialize)]
struct Attempt {
    number: i32,
    generation: i32,
    begun_at: String,
    ended_at: String,
    outcome: String,
    reason: String,
    reply_code: i32,
    enhanced_status: String,
    words: String,
}

impl From<Delivery> for Line {
    fn from(delivery: Delivery) -> Self {
        Self {
            state: word(delivery.state().as_str_name(), "DELIVERY_STATE_"),
            id: delivery.id,
            event_id: delivery.event_id,
            organisation_id: delivery.organisation_id,
            invitation_id: delivery.invitation_id,
            access_request_id: delivery.access_request_id,
            user_id: delivery.user_id,
            issue: delivery.issue,
            recipient: delivery.recipient,
            template: delivery.template,
            locale: delivery.locale,
            reason: delivery.reason,
            attempt_count: delivery.attempts,
            last_error: delivery.last_error,
            message_id: delivery.message_id,
            generation: delivery.generation,
            created_at: format_time(delivery.created_at),
            updated_at: format_time(delivery.updated_at),
            attempts: Vec::new(),
        }
    }
}

impl From<DeliveryAttempt> for Attempt {
    fn from(attempt: DeliveryAttempt) -> Self {
        let outcome = match attempt.outcome() {
            AttemptOutcome::Unspecified => IN_PROGRESS.to_owned(),
            outcome => word(outcome.as_str_name(), "ATTEMPT_OUTCOME_"),
        };
        Self {
            number: attempt.number,
            generation: attempt.generation,
            begun_at: format_time(attempt.begun_at),
            ended_at: format_time(attempt.ended_at),
            outcome,
            reason: attempt.reason,
            reply_code: attempt.reply_code,
            enhanced_status: attempt.enhanced_status,
            words: attempt.words,
        }
    }
}

impl From<State> for DeliveryState {
    fn from(state: State) -> Self {
        match state {
            State::Queued => Self::Queued,
            State::Sending => Self::Sending,
            State::Sent => Self::Sent,
            State::Failed => Self::Failed,
            State::Bounced => Self::Bounced,
            State::Suppressed => Self::Suppressed,
        }
    }
}

fn print(deliveries: Vec<Delivery>, output: Output, out: Out<'_>) -> anyhow::Result<()> {
    let lines: Vec<_> = deliveries.into_iter().map(Line::from).collect();
    if output == Output::Json {
        return Ok(json(out, &lines)?);
    }
    let mut table =
        Table::new(["ID", "RECIPIENT", "TEMPLATE", "STATE", "REASON", "ATTEMPTS", "UPDATED"]);
    for Line { id, recipient, template, state, reason, attempt_count, updated_at, .. } in &lines {
        table.row([id, recipient, template, state, reason, &attempt_count.to_string(), updated_at]);
    }
    Ok(table.print(out)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_table_has_the_main_fields_and_the_json_has_every_field() {
        let delivery = Delivery {
            id: "7".to_owned(),
            recipient: "ada@example.com".to_owned(),
            template: "invitation-new-user".to_owned(),
            state: DeliveryState::Failed.into(),
            reason: "refused".to_owned(),
            attempts: 1,
            last_error: "550 no".to_owned(),
            ..Default::default()
        };
        let printed = |output| {
            let mut out = Vec::new();
            print(vec![delivery.clone()], output, &mut out).unwrap();
            String::from_utf8(out).unwrap()
        };
        let expected = "\
ID  RECIPIENT        TEMPLATE             STATE   REASON   ATTEMPTS  UPDATED
7   ada@example.com  invitation-new-user  failed  refused  1
";
        assert_eq!(printed(Output::Table), expected);
        let lines: serde_json::Value = serde_json::from_str(&printed(Output::Json)).unwrap();
        assert_eq!(
            (&lines[0]["state"], &lines[0]["last_error"]),
            (&"failed".into(), &"550 no".into())
        );
    }
}
