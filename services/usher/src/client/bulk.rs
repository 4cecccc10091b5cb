//! `usher suppressions lift` and `usher deliveries resend-failed`: bulk actions after a fault of the mail server.

use std::collections::BTreeMap;

use anyhow::Context as _;
use api::notification::v1::{
    BulkResult, LiftSuppressionsRequest, ResendFailedDeliveriesRequest, SuppressionReason,
    delivery_service_client::DeliveryServiceClient,
    suppression_service_client::SuppressionServiceClient,
};
use clap::Args;
use kernel::{Clock, Time, parse_duration};

use super::{
    output::{Out, Output, Table, json_list, plain},
    refusal::response,
    session::Session,
};

#[derive(Args, Debug)]
pub struct LiftOptions {
    /// Only addresses suppressed from this time on, such as 2026-01-31T12:00:00Z, or 2d for two days ago.
    #[arg(long, value_name = "TIME", value_parser = parse_time, required_unless_present_any = ["until", "status"])]
    since: Option<Time>,
    /// Only addresses suppressed before this time.
    #[arg(long, value_name = "TIME", value_parser = parse_time)]
    until: Option<Time>,
    /// Only bounces with this enhanced status code, such as 5.1.90.
    #[arg(long, value_name = "CODE", value_parser = clap::builder::NonEmptyStringValueParser::new())]
    status: Option<String>,
    /// Only addresses suppressed for this reason.
    #[arg(long, default_value = "bounced", value_parser = ["bounced", "complained", "manual", "unsubscribed"])]
    reason: String,
    /// Show what would be lifted, and change nothing.
    #[arg(long)]
    dry_run: bool,
}

#[derive(Args, Debug)]
pub struct ResendOptions {
    /// Only emails that failed from this time on, such as 2026-01-31T12:00:00Z, or 2d for two days ago.
    #[arg(long, value_name = "TIME", value_parser = parse_time)]
    since: Time,
    /// Only emails that failed before this time.
    #[arg(long, value_name = "TIME", value_parser = parse_time)]
    until: Option<Time>,
    /// Show what would be resent, and change nothing.
    #[arg(long)]
    dry_run: bool,
}

impl LiftOptions {
    pub(super) async fn run(
        self,
        session: &mut Session,
        output: Output,
        out: Out<'_>,
    ) -> anyhow::Result<()> {
        let reason = format!("SUPPRESSION_REASON_{}", self.reason.to_uppercase());
        let reason = SuppressionReason::from_str_name(&reason).context("unknown reason")?;
        run_pages("lifted", self.dry_run, output, out, async |page_token| {
            let request = LiftSuppressionsRequest {
                since: self.since.map(api::timestamp),
                until: self.until.map(api::timestamp),
                enhanced_status: self.status.clone().unwrap_or_default(),
                reason: reason.into(),
                dry_run: self.dry_run,
                page_token,
            };
            let mut client = SuppressionServiceClient::new(session.notification().await?);
            let page = response(client.lift_suppressions(request).await)?;
            Ok((page.results, page.next_page_token))
        })
        .await
    }
}

impl ResendOptions {
    pub(super) async fn run(
        self,
        session: &mut Session,
        output: Output,
        out: Out<'_>,
    ) -> anyhow::Result<()> {
        run_pages("queued", self.dry_run, output, out, async |page_token| {
            let request = ResendFailedDeliveriesRequest {
                since: Some(api::timestamp(self.since)),
                until: self.until.map(api::timestamp),
                dry_run: self.dry_run,
                page_token,
                request_id: String::new(),
            };
            let mut client = DeliveryServiceClient::new(session.notification().await?);
            let page = response(client.resend_failed_deliveries(request).await)?;
            Ok((page.results, page.next_page_token))
        })
        .await
    }
}

/// Runs an action page by page, and prints its results, also if a later page fails.
async fn run_pages(
    action: &str,
    dry_run: bool,
    output: Output,
    out: Out<'_>,
    mut run_page: impl AsyncFnMut(String) -> anyhow::Result<(Vec<BulkResult>, String)>,
) -> anyhow::Result<()> {
    let (mut results, mut token) = run_page(String::new()).await?;
    let mut outcome = Ok(());
    while !token.is_empty() && outcome.is_ok() {
        outcome = run_page(token.clone()).await.map(|(page, next)| {
            results.extend(page);
            token = next;
        });
    }
    match output {
        Output::Json => json_list(out, &results)?,
        Output::Table if dry_run => print(&results, &format!("would be {action}"), out)?,
        Output::Table => print(&results, action, out)?,
    }
    outcome.context("the command stopped early; run it again to finish")
}

fn print(results: &[BulkResult], action: &str, out: Out<'_>) -> std::io::Result<()> {
    let mut table = Table::new(["ADDRESS", "DELIVERY", "RESULT", "LAST ERROR"]);
    let mut counts = BTreeMap::from([("", 0)]);
    let result = |skip_reason: &str| match skip_reason {
        "" => action.to_owned(),
        reason => format!("skipped: {}", plain(reason)),
    };
    for it in results {
        table.row([&it.email, &it.delivery_id, &result(&it.skip_reason), &it.last_error]);
        *counts.entry(it.skip_reason.as_str()).or_default() += 1;
    }
    table.print(out)?;
    writeln!(out)?;
    for (reason, count) in counts {
        let meaning = meaning(reason).map(|it| format!(" ({it})")).unwrap_or_default();
        writeln!(out, "{count} {}{meaning}", result(reason))?;
    }
    Ok(())
}

/// Says why an address or an email was skipped, and what to do about it.
fn meaning(skip_reason: &str) -> Option<&'static str> {
    Some(match skip_reason {
        "bounced" | "complained" | "manual" | "unsubscribed" => {
            "name it as --reason; for an address with two reasons, use `usher suppressions remove`"
        }
        "other_status" => "the stored reply has another status",
        "unknown_status" => "no status is stored; without --status, only the time counts",
        "address_suppressed" => "lift the suppression first",
        "obsolete" => "no longer needed; if its invitation has expired, reissue it",
        "short_lived" => "a code, password reset or sign-up; the person can request another",
        "unwanted" => "a complaint, an unsubscribe or an operator stopped the email",
        "duplicate" => "another email brings the same link",
        "rate_limited" => "the address has reached mails_per_recipient_day",
        "resent_too_often" => "the email was resent 19 times",
        "changed" => "another call has just changed the delivery",
        _ => return None,
    })
}

fn parse_time(text: &str) -> Result<Time, &'static str> {
    let time = match parse_duration(text) {
        Some(ago) => Clock::System.now().checked_sub_signed(ago),
        None => text.parse().ok(),
    };
    time.ok_or("expected a time such as 2026-01-31T12:00:00Z, or an age such as 90m, 12h or 2d")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_run_that_fails_reports_its_earlier_pages() {
        let mut out = Vec::new();
        let run = run_pages("lifted", false, Output::Table, &mut out, async |token: String| {
            if token == "++" {
                anyhow::bail!("unavailable");
            }
            Ok((vec![BulkResult::default()], token + "+"))
        });
        let error = format!("{:#}", run.await.unwrap_err());
        assert!(error.contains("run it again") && error.contains("unavailable"), "{error}");
        assert!(out.ends_with(b"\n2 lifted\n"));
    }
}
