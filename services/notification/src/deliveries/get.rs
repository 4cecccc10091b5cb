use api::notification::v1::{GetDeliveryRequest, GetDeliveryResponse};
use kernel::{Fields, parse_id};
use service::Caller;

use super::{may_read, may_see_all, to_api};
use crate::{
    Notification,
    entity::{attempt, delivery},
    error::Error,
};

/// Returns one delivery with its last attempts.
///
/// Needs `deliveries.read` at its organisation, or the scope of that name. A delivery that the caller may not
/// read answers exactly like one that does not exist. Only workers and platform operators see its `Message-ID`.
pub(crate) async fn get_delivery(
    notification: &Notification,
    caller: &Caller,
    request: GetDeliveryRequest,
) -> Result<GetDeliveryResponse, Error> {
    let GetDeliveryRequest { id } = request;
    let id = Fields::only("id", parse_id(&id))?;
    // The organisation of the delivery decides who may read it, so it is loaded first.
    let row = delivery::find(notification.database.read(), id).await?;
    let row = row.ok_or(Error::DeliveryNotFound)?;
    if !may_read(notification, caller, row.organisation_id).await? {
        return Err(Error::DeliveryNotFound);
    }
    let sees_all = may_see_all(notification, caller).await?;
    let attempts = attempt::list_last(notification.database.read(), id).await?;
    let attempts = attempts.into_iter().map(Into::into).collect();
    Ok(GetDeliveryResponse { delivery: Some(to_api(row, sees_all)), attempts })
}

#[cfg(test)]
mod tests {
    use api::notification::v1::ClaimDeliveryRequest;
    use testkit::TestInfra;

    use super::*;
    use crate::testing::{TestService, reason};

    testkit::on_both_databases!(
        a_readers_permission_is_checked_with_their_own_token,
        a_foreign_delivery_answers_like_a_missing_one,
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
