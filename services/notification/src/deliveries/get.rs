use api::notification::v1::{DeliveryAttempt, GetDeliveryRequest, GetDeliveryResponse};
use kernel::{Fields, parse_id};
use service::{Caller, CallerKind};

use super::{may_read, may_see_all, resending::find_obstacles, to_api};
use crate::{
    Notification,
    entity::{attempt, delivery},
    error::Error,
    rights::is_help_desk,
};

/// Returns one delivery with its last attempts.
///
/// Needs `deliveries.read` at its organisation, the scope of that name, or `users.support` at the platform. A
/// delivery that the caller may not read answers exactly like one that does not exist. Only workers and platform
/// operators see its `Message-ID`.
pub(crate) async fn get_delivery(
    notification: &Notification,
    caller: &Caller,
    request: GetDeliveryRequest,
) -> Result<GetDeliveryResponse, Error> {
    let GetDeliveryRequest { id } = request;
    let id = Fields::only("id", parse_id(&id))?;
    // The organisation of the delivery decides who may read it, so it is loaded first.
    let row = delivery::find(notification.database.read(), id).await?;
    let not_found = || Error::DeliveryNotFound.naming_scope(caller, super::READ);
    let row = row.ok_or_else(not_found)?;
    let sees_replies = may_read(notification, caller, row.organisation_id).await?;
    if !sees_replies && !is_help_desk(notification, caller).await? {
        return Err(not_found());
    }
    let sees_all = sees_replies && may_see_all(notification, caller).await?;
    let mut delivery = to_api(row.clone(), sees_all);
    if sees_all && matches!(caller.kind, CallerKind::Person { .. }) {
        delivery.resend_obstacle = find_obstacles(notification, &[row]).await?.remove(0);
    }
    let rows = attempt::list_last(notification.database.read(), id).await?;
    let mut attempts: Vec<DeliveryAttempt> = rows.into_iter().map(Into::into).collect();
    if !sees_replies {
        delivery.last_error.clear();
        attempts.iter_mut().for_each(|attempt| attempt.words.clear());
    }
    Ok(GetDeliveryResponse { delivery: Some(delivery), attempts })
}

#[cfg(test)]
mod tests {
    use api::notification::v1::{
        AttemptOutcome, ClaimDeliveryRequest, ListDeliveriesRequest, RecordAttemptRequest,
    };
    use testkit::TestInfra;

    use super::*;
    use crate::{
        rights::PLATFORM,
        testing::{TestService, reason},
    };

    testkit::on_both_databases!(
        #[long_on_postgres]
        a_readers_permission_is_checked_with_their_own_token,
        #[long_on_postgres]
        a_foreign_delivery_answers_like_a_missing_one,
        the_help_desk_sees_every_email_but_no_reply_that_quotes_it,
    );

    async fn delivery_at(fixture: &TestService, organisation_id: &str) -> GetDeliveryRequest {
        let mail = ClaimDeliveryRequest {
            organisation_id: organisation_id.to_owned(),
            ..fixture.new_mail()
        };
        let mut mailer = fixture.account("deliveries.write").deliveries();
        let claim = mailer.claim_delivery(mail).await.unwrap().into_inner();
        GetDeliveryRequest { id: claim.delivery.unwrap().id }
    }

    async fn a_readers_permission_is_checked_with_their_own_token(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let request = delivery_at(&fixture, &fixture.organisation.to_string()).await;
        let ada = fixture.person();
        let answer = ada.deliveries().get_delivery(request).await.unwrap().into_inner();
        assert_eq!(answer.delivery.unwrap().recipient, "ada@example.com");
        let asked = format!("Bearer {}", ada.token);
        assert_eq!(fixture.asked(), [asked.clone(), asked]);
    }

    async fn the_help_desk_sees_every_email_but_no_reply_that_quotes_it(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let elsewhere = "01890a5d-ac96-774b-bcce-b302099a8057".to_owned();
        let mail = ClaimDeliveryRequest { organisation_id: elsewhere, ..fixture.new_mail() };
        let mut mailer = fixture.account("deliveries.write").deliveries();
        let claim = mailer.claim_delivery(mail).await.unwrap().into_inner();
        let id = claim.delivery.unwrap().id;
        let record = RecordAttemptRequest {
            delivery_id: id.clone(),
            claim_id: claim.claim_id,
            outcome: AttemptOutcome::Failed.into(),
            reason: "refused".to_owned(),
            error: "Blocked URL https://usher.example/invitations/secret".to_owned(),
            ..Default::default()
        };
        mailer.record_attempt(record).await.unwrap();
        let request = GetDeliveryRequest { id };
        let mut reader = fixture.account("deliveries.read").deliveries();
        let whole = reader.get_delivery(request.clone()).await.unwrap().into_inner();
        assert!(whole.attempts[0].words.contains("secret"));

        fixture.allow("users.support", PLATFORM);
        let mut help_desk = fixture.person().deliveries();
        let one = help_desk.get_delivery(request).await.unwrap().into_inner();
        assert!(!format!("{one:?}").contains("secret"), "{one:?}");
        let delivery = one.delivery.unwrap();
        assert_eq!((&*delivery.reason, &*delivery.message_id), ("refused", ""));
        for organisation_id in [String::new(), delivery.organisation_id.clone()] {
            let recipient = delivery.recipient.clone();
            let list = ListDeliveriesRequest { organisation_id, recipient, ..Default::default() };
            let listed = help_desk.list_deliveries(list).await.unwrap().into_inner();
            assert_eq!(listed.deliveries, std::slice::from_ref(&delivery));
        }
    }

    async fn a_foreign_delivery_answers_like_a_missing_one(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let foreign = delivery_at(&fixture, "01890a5d-ac96-774b-bcce-b302099a8057").await;
        let nothing = GetDeliveryRequest { id: "01890a5d-ac96-774b-bcce-b302099a8057".to_owned() };
        for caller in [fixture.person(), fixture.account("deliveries.write users.read")] {
            let mut caller = caller.deliveries();
            let foreign = caller.get_delivery(foreign.clone()).await.unwrap_err();
            let nothing = caller.get_delivery(nothing.clone()).await.unwrap_err();
            assert_eq!(reason::<()>(Err(foreign.clone())), "DELIVERY_NOT_FOUND");
            assert_eq!(
                (foreign.code(), foreign.message(), foreign.details()),
                (nothing.code(), nothing.message(), nothing.details()),
            );
        }
        let operator = fixture.account("deliveries.read").deliveries().get_delivery(foreign).await;
        assert_eq!(reason(operator), "OK");
    }
}
