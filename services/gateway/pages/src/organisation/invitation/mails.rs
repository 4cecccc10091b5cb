use api::{
    notification::v1::{
        Delivery, DeliveryAttempt, DeliveryState, GetDeliveryRequest, ListDeliveriesRequest,
    },
    organisation::v1::Invitation,
};
use futures::future::try_join_all;
use gateway_web::{
    http::{clients::Gateway, timestamp::moment},
    language, time, translate,
};
use service::Auth;
use tonic::Status;

use crate::organisation::invitations::with_reason;

/// Emails that the page of an invitation lists.
const MAX_EMAILS: i32 = 10;

/// An email about an invitation.
pub(super) struct Mail {
    delivery: Delivery,
    attempts: Vec<DeliveryAttempt>,
}

/// Returns the newest emails about an invitation. `None` if they cannot be read at the moment: the page is
/// useful without them.
pub(super) async fn read_mails(
    gateway: &Gateway,
    person: &Auth,
    invitation: &Invitation,
) -> Option<Vec<Mail>> {
    let request = ListDeliveriesRequest {
        organisation_id: invitation.organisation_id.clone(),
        invitation_id: invitation.id.clone(),
        page_size: MAX_EMAILS,
        order_by: "created_at desc".to_owned(),
        ..Default::default()
    };
    let mut deliveries = gateway.deliveries(person.clone());
    let listed = deliveries.list_deliveries(request).await.ok()?.into_inner().deliveries;
    let mails = listed.into_iter().map(|delivery| async {
        let request = GetDeliveryRequest { id: delivery.id.clone() };
        let read = gateway.deliveries(person.clone()).get_delivery(request).await?;
        Ok::<_, Status>(Mail { delivery, attempts: read.into_inner().attempts })
    });
    try_join_all(mails).await.ok()
}

impl Mail {
    pub fn id(&self) -> &str {
        &self.delivery.id
    }

    /// Says what the email is about.
    pub fn subject(&self) -> String {
        translate(match &*self.delivery.template {
            "invitation-reminder" => "mail-reminder",
            "invitation-expired" => "mail-expired",
            _ => "mail-invitation",
        })
    }

    /// Returns the time of the email, as markup.
    pub fn time(&self) -> String {
        time::near(&self.delivery.created_at)
    }

    /// Says what became of the email, with the reason if there is one.
    pub fn state(&self) -> String {
        let state = match self.delivery.state() {
            DeliveryState::Unspecified | DeliveryState::Queued | DeliveryState::Sending => {
                "mail-queued"
            }
            DeliveryState::Sent => return translate("mail-sent"),
            DeliveryState::Failed => "mail-failed",
            DeliveryState::Bounced => "mail-bounced",
            DeliveryState::Suppressed => "mail-suppressed",
        };
        with_reason(translate(state), &self.delivery.reason)
    }

    /// Returns the answers of the mail server, each with the time of the attempt, the newest first.
    pub fn answers(&self) -> Vec<(String, &str)> {
        let said = self.attempts.iter().rev().filter(|attempt| !attempt.words.is_empty());
        said.map(|attempt| {
            let at = moment(attempt.ended_at.or(attempt.begun_at));
            let at = at.map(|at| language::date_and_time(&at)).unwrap_or_default();
            (at, attempt.words.as_str())
        })
        .collect()
    }
}
