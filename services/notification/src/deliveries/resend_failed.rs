use api::notification::v1::{
    BulkResult, ResendFailedDeliveriesRequest, ResendFailedDeliveriesResponse,
};
use db::PageRequest;
use kernel::{Fields, Malformed, Time};
use service::{Caller, RequestKey, rate_limits::hashed};

use super::{
    RESEND,
    resending::{count_mail, requeue, require_needed, require_resendable},
};
use crate::{
    Notification,
    domain::{delivery::Reason, template::Template},
    entity::delivery::{self, Model, State},
    error::Error,
    period,
    rights::{PLATFORM, has_permission, require_operator},
};

/// Each email can cost a call to the organisation service.
const PAGE_SIZE: i32 = 50;
/// On a busy machine, a page ends early after this time, so that the call meets its deadline.
const PAGE_TIME: kernel::Duration = kernel::Duration::seconds(1);

/// Emails that a person waits for, and can request again. Hours later, they would look like an attack.
const SHORT_LIVED: [Template; 6] = [
    Template::VerificationCode,
    Template::SignInCode,
    Template::PasswordReset,
    Template::EnrolmentPending,
    Template::AccountCreation,
    Template::AccountExists,
];

/// Resends one page of the undelivered emails of a period, and reports on each.
///
/// Emails about invitations wait in the organisation service's mail queue. The others go to the mailers at once, as
/// they did the first time.
///
/// Needs `operations.manage` to list the platform's deliveries, and `deliveries.resend` to resend them, at the
/// platform or as scopes. Event: `notification.delivery.held.v1` or `….queued.v1` for each email.
pub(crate) async fn resend_failed_deliveries(
    notification: &Notification,
    caller: &Caller,
    request: ResendFailedDeliveriesRequest,
) -> Result<ResendFailedDeliveriesResponse, Error> {
    let ResendFailedDeliveriesRequest { since, until, dry_run, ref page_token, ref request_id } =
        request;
    let mut fields = Fields::default();
    let since = fields.read("since", since.ok_or(Malformed("the start of the period")));
    let period = since.and(period::parse(&mut fields, since, until));
    let page = PageRequest::parse(&mut fields, PAGE_SIZE, page_token);
    let key = RequestKey::parse(&mut fields, caller, &request, request_id);
    let (Some(period), Some(page), Some(key)) = (period, page, key) else {
        return Err(Error::Invalid(fields));
    };
    require_operator(notification, caller).await?;
    if !has_permission(notification, caller, PLATFORM, RESEND).await? {
        return Err(Error::PermissionMissing(RESEND).naming_scope(caller, RESEND));
    }
    // A retry must not count towards the limits of the addresses.
    if let Some(first) = key.replay(&notification.database, notification.clock.now()).await? {
        return Ok(first);
    }
    let rows = delivery::list_undelivered(notification.database.read(), &period, &page).await?;
    let mut page = page.cut(rows, |row| row.id);
    let now = notification.clock.now();
    let mut results = Vec::new();
    for row in &page.rows {
        let skip_reason = skip_reason(notification, row, period.start, dry_run).await?;
        results.push(BulkResult {
            email: row.recipient.clone(),
            delivery_id: row.id.to_string(),
            last_error: row.last_error.clone(),
            skip_reason: skip_reason.unwrap_or_default().to_owned(),
        });
        if notification.clock.now() - now > PAGE_TIME {
            break;
        }
    }
    if results.len() < page.rows.len() {
        let shorter = PageRequest::parse(&mut fields, results.len() as i32, page_token);
        page = shorter.ok_or(Error::Invalid(fields))?.cut(page.rows, |row| row.id);
    }
    let mut response =
        ResendFailedDeliveriesResponse { results, next_page_token: page.next_page_token };
    if dry_run {
        return Ok(response);
    }

    let tx = notification.database.begin().await?;
    if let Some(first) = key.claim(&tx, now).await? {
        return Ok(first);
    }
    let mut resent = Vec::new();
    for (listed, result) in page.rows.iter().zip(&mut response.results) {
        if !result.skip_reason.is_empty() {
            continue;
        }
        match delivery::lock(&tx, listed.id).await? {
            Some(mut row) if row.version == listed.version => {
                let reason = row.bulk_reason();
                requeue(&tx, notification, &mut row, reason).await?;
                resent.push(row);
            }
            _ => result.skip_reason = "changed".to_owned(),
        }
    }
    let response = key.commit(tx, response).await?;

    resent.iter().for_each(|row| notification.instruments.delivery(row));
    Ok(response)
}

/// Returns the reason not to resend an email. Without one, a real run counts it towards its address's limit.
async fn skip_reason(
    notification: &Notification,
    row: &Model,
    since: Time,
    dry_run: bool,
) -> Result<Option<&'static str>, Error> {
    if row.state == State::Suppressed && row.reason != Reason::Bounced.as_str() {
        let decisions = [Reason::Complained, Reason::Manual, Reason::Unsubscribed];
        let is_unwanted = decisions.iter().any(|it| it.as_str() == row.reason);
        return Ok(Some(if is_unwanted { "unwanted" } else { "obsolete" }));
    }
    if SHORT_LIVED.iter().any(|it| it.key() == row.template) {
        return Ok(Some("short_lived"));
    }
    let database = notification.database.read();
    match require_resendable(database, row, false).await {
        Err(Error::AddressSuppressed) => return Ok(Some("address_suppressed")),
        Err(Error::DeliveryResentTooOften(_)) => return Ok(Some("resent_too_often")),
        other => other?,
    }
    match require_needed(notification, row).await {
        Err(Error::DeliverySuperseded) => return Ok(Some("obsolete")),
        other => other?,
    }
    if row.invitation_id.is_some() {
        let others = delivery::list_with_same_link(database, row).await?;
        if others.iter().any(|other| is_duplicate(row, other, since)) {
            return Ok(Some("duplicate"));
        }
    }
    let is_limited = if dry_run {
        let limit = notification.emails_per_recipient;
        notification.cache.counters().value(&limit.key(hashed(&row.recipient))).await
            >= limit.maximum
    } else {
        count_mail(notification, &row.recipient).await.is_err()
    };
    Ok(is_limited.then_some("rate_limited"))
}

/// Returns true if `other`, which has the same link, makes a resend of `row` needless.
fn is_duplicate(row: &Model, other: &Model, since: Time) -> bool {
    let is_reminder = |it: &Model| it.template == Template::InvitationReminder.key();
    if other.id > row.id {
        return is_reminder(other) && (other.state == State::Sent || !other.state.is_final());
    }
    // An earlier page or run may have resent it already.
    let has_failed = other.state != State::Sent || other.generation > 1;
    is_reminder(row) && has_failed && other.updated_at >= since
}

#[cfg(test)]
mod tests {
    use api::notification::v1::{
        AttemptOutcome, ClaimDeliveryRequest, CreateSuppressionRequest, DeliveryChanged,
        DeliveryHeld, WithdrawDeliveryRequest, WithdrawalReason,
    };
    use kernel::Duration;
    use testkit::TestInfra;

    use super::{ResendFailedDeliveriesRequest as Request, *};
    use crate::testing::{TestService, reason, violations};

    testkit::on_both_databases!(
        the_failures_of_the_period_are_resent_once_and_none_in_a_dry_run,
        emails_that_nobody_needs_are_skipped_with_their_reason,
        parallel_runs_over_several_pages_resend_each_email_once,
        neither_a_dry_run_nor_a_retry_counts_towards_the_daily_limit,
        a_held_email_is_asked_for_daily_and_others_leave_at_once,
        both_permissions_and_a_period_are_required,
    );

    const SCOPES: &str = "operations.manage deliveries.resend";

    fn from_now(fixture: &TestService) -> Request {
        Request {
            since: Some(api::timestamp(fixture.notification.clock.now())),
            ..Default::default()
        }
    }

    async fn fail(fixture: &TestService, mail: &ClaimDeliveryRequest) -> String {
        let id = fixture.attempt(mail, AttemptOutcome::Failed, "refused").await.id;
        fixture.pass(Duration::seconds(1));
        id
    }

    /// Returns the `skip_reason` of each result on all pages.
    async fn resend(fixture: &TestService, request: &Request) -> Vec<String> {
        let mut operator = fixture.account(SCOPES).deliveries();
        let mut request = request.clone();
        let mut reasons = Vec::new();
        loop {
            let page =
                operator.resend_failed_deliveries(request.clone()).await.unwrap().into_inner();
            assert!(page.results.len() <= 50);
            reasons.extend(page.results.into_iter().map(|it| it.skip_reason));
            if page.next_page_token.is_empty() {
                return reasons;
            }
            request.page_token = page.next_page_token;
        }
    }

    /// Returns the deliveries that were handed to the mail queue.
    async fn queued(fixture: &TestService) -> Vec<String> {
        let events = fixture.events::<DeliveryHeld>("notification.delivery.held.v1").await;
        events.into_iter().map(|it| it.delivery.unwrap().delivery_id).collect()
    }

    async fn the_failures_of_the_period_are_resent_once_and_none_in_a_dry_run(
        test_infra: TestInfra,
    ) {
        let fixture = TestService::set(test_infra).await;
        // The time of the failure counts, not that of the first attempt.
        let mail = fixture.new_mail();
        fixture.attempt(&mail, AttemptOutcome::Delayed, "timeout").await;
        fail(&fixture, &fixture.new_mail()).await;
        let mut request = from_now(&fixture);
        fixture.attempt(&fixture.new_mail(), AttemptOutcome::Sent, "").await;
        let id = fail(&fixture, &mail).await;
        request.until = from_now(&fixture).since;
        fail(&fixture, &fixture.new_mail()).await;

        assert_eq!(resend(&fixture, &Request { dry_run: true, ..request.clone() }).await, [""]);
        assert!(queued(&fixture).await.is_empty());
        assert_eq!(resend(&fixture, &request).await, [""]);
        assert!(resend(&fixture, &request).await.is_empty());
        assert_eq!(queued(&fixture).await, [id]);
    }

    async fn emails_that_nobody_needs_are_skipped_with_their_reason(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let mut request = from_now(&fixture);
        let after = |first: &ClaimDeliveryRequest, template: Template| ClaimDeliveryRequest {
            event_id: fixture.id().to_string(),
            template: template.key().to_owned(),
            ..first.clone()
        };
        let [arrived, failed, answered, withdrawn, mut blocked] =
            [(); 5].map(|()| fixture.new_mail());
        fixture.attempt(&arrived, AttemptOutcome::Sent, "").await;
        fixture.pass(Duration::seconds(1));
        fail(&fixture, &after(&arrived, Template::InvitationReminder)).await;
        fail(&fixture, &failed).await;
        fail(&fixture, &after(&failed, Template::InvitationReminder)).await;
        fail(&fixture, &after(&failed, Template::VerificationCode)).await;
        fail(&fixture, &answered).await;
        fixture.settle(&answered.invitation_id);

        fixture.attempt(&withdrawn, AttemptOutcome::Delayed, "timeout").await;
        let reason = WithdrawalReason::AccountClosed.into();
        let withdraw = WithdrawDeliveryRequest { event_id: withdrawn.event_id, reason };
        fixture.account("deliveries.write").deliveries().withdraw_delivery(withdraw).await.unwrap();
        fixture.pass(Duration::seconds(1));

        blocked.recipient = "eve@example.com".to_owned();
        fail(&fixture, &blocked).await;
        let block =
            CreateSuppressionRequest { email: blocked.recipient.clone(), ..Default::default() };
        fixture.account(SCOPES).suppressions().create_suppression(block).await.unwrap();
        fixture.claim(&after(&blocked, Template::InvitationNewUser)).await;

        fixture.pass(Duration::seconds(1));
        let reminded = fixture.new_mail();
        fail(&fixture, &reminded).await;
        fixture
            .attempt(&after(&reminded, Template::InvitationReminder), AttemptOutcome::Sent, "")
            .await;

        let expected = [
            "",
            "",
            "duplicate",
            "short_lived",
            "obsolete",
            "obsolete",
            "address_suppressed",
            "unwanted",
            "duplicate",
        ];
        for dry_run in [true, false] {
            request.dry_run = dry_run;
            assert_eq!(resend(&fixture, &request).await, expected);
        }
        fixture.attempt(&failed, AttemptOutcome::Sent, "").await;
        assert_eq!(resend(&fixture, &request).await, expected[2..]);
        assert_eq!(queued(&fixture).await.len(), 2);
    }

    async fn parallel_runs_over_several_pages_resend_each_email_once(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let request = from_now(&fixture);
        for number in 0..52 {
            let recipient = format!("p{number}@example.com");
            fail(&fixture, &ClaimDeliveryRequest { recipient, ..fixture.new_mail() }).await;
        }
        let (first, second) = tokio::join!(resend(&fixture, &request), resend(&fixture, &request));
        assert_eq!(first.iter().chain(&second).filter(|it| it.is_empty()).count(), 52);
        assert_eq!(queued(&fixture).await.len(), 52);
    }

    async fn neither_a_dry_run_nor_a_retry_counts_towards_the_daily_limit(
        mut test_infra: TestInfra,
    ) {
        std::sync::Arc::make_mut(&mut test_infra.infra.settings).mails_per_recipient_day = 2;
        let fixture = TestService::set(test_infra).await;
        let request = from_now(&fixture);
        let dry_run = Request { dry_run: true, ..request.clone() };
        let with_key = Request { request_id: fixture.id().to_string(), ..request.clone() };
        let mut operator = fixture.account(SCOPES).deliveries();
        let mail = fixture.new_mail();
        fail(&fixture, &mail).await;
        let first = operator.resend_failed_deliveries(with_key.clone()).await.unwrap().into_inner();
        fail(&fixture, &mail).await;
        assert_eq!(operator.resend_failed_deliveries(with_key).await.unwrap().into_inner(), first);
        assert_eq!(resend(&fixture, &dry_run).await, [""]);
        assert_eq!(resend(&fixture, &request).await, [""]);
        fail(&fixture, &mail).await;
        assert_eq!(resend(&fixture, &dry_run).await, ["rate_limited"]);
        assert_eq!(resend(&fixture, &request).await, ["rate_limited"]);
    }

    async fn a_held_email_is_asked_for_daily_and_others_leave_at_once(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let request = from_now(&fixture);
        let invitation = fixture.new_mail();
        let notice = ClaimDeliveryRequest {
            invitation_id: String::new(),
            issue: 0,
            user_id: fixture.id().to_string(),
            ..fixture.new_mail()
        };
        let held = fail(&fixture, &invitation).await;
        let direct = fail(&fixture, &notice).await;
        assert_eq!(resend(&fixture, &request).await, ["", ""]);
        fixture.attempt(&notice, AttemptOutcome::Sent, "").await;
        for _ in 0..4 {
            fixture.pass(Duration::hours(12));
            crate::deliveries::recover::recover(&fixture.notification).await.unwrap();
        }
        assert_eq!(queued(&fixture).await, [held.as_str(); 3]);
        let events = fixture.events::<DeliveryChanged>("notification.delivery.queued.v1").await;
        assert_eq!(Vec::from_iter(events.into_iter().map(|it| it.delivery_id)), [direct]);
        let sent = fixture.attempt(&invitation, AttemptOutcome::Sent, "").await;
        assert_eq!((sent.id, sent.generation), (held, 2));
    }

    async fn both_permissions_and_a_period_are_required(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        fixture.allow(RESEND, fixture.organisation);
        for caller in
            [fixture.person(), fixture.account(RESEND), fixture.account("operations.manage")]
        {
            let refused = caller.deliveries().resend_failed_deliveries(from_now(&fixture)).await;
            assert_eq!(reason(refused), "PERMISSION_MISSING");
        }
        let mut operator = fixture.account(SCOPES).deliveries();
        for since in [None, Some(prost_types::Timestamp { seconds: i64::MAX, nanos: 0 })] {
            let request = Request { since, ..Default::default() };
            assert_eq!(violations(operator.resend_failed_deliveries(request).await), ["since"]);
        }
    }
}
