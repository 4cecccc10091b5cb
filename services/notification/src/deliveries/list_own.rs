use std::collections::BTreeSet;

use api::{
    identity::v1::{CheckRecentSignInRequest, session_service_client::SessionServiceClient},
    notification::v1::{
        DeliveryState, ListOwnDeliveriesRequest, ListOwnDeliveriesResponse, OwnDelivery,
        Suppression,
    },
    organisation::v1::{
        AccessRequestMailDue, ListOwnInvitationsRequest,
        invitation_service_client::InvitationServiceClient,
    },
};
use db::PageRequest;
use kernel::{Fields, Uuid, parse_id};
use prost::Message as _;
use sea_orm::{ColumnTrait as _, Condition, EntityTrait as _, QueryFilter as _};
use service::Caller;
use tonic::Code;

use crate::{
    Notification,
    entity::{
        delivery::{self, Column},
        suppression,
    },
    error::Error,
};

/// The most pages of invitations that are read, as in the download.
const INVITATION_PAGES: usize = 10;

/// Returns the emails to the caller's present and former addresses, the newest first, and their suppressions.
///
/// An address may have belonged to somebody else. So emails about other accounts are left out, unless the caller has
/// replaced them. Needs no permission, but a recent sign-in, which the identity service confirms.
pub(crate) async fn list_own_deliveries(
    notification: &Notification,
    caller: &Caller,
    request: ListOwnDeliveriesRequest,
) -> Result<ListOwnDeliveriesResponse, Error> {
    let ListOwnDeliveriesRequest { page_size, page_token } = request;
    let mut fields = Fields::default();
    let page =
        PageRequest::parse_ordered(&mut fields, page_size, &page_token, "created_at desc", &[]);
    let Some(page) = page else { return Err(Error::Invalid(fields)) };
    let mut sessions = SessionServiceClient::new(notification.peers.identity(caller.auth()));
    let checked = match sessions.check_recent_sign_in(CheckRecentSignInRequest {}).await {
        Ok(answer) => answer.into_inner(),
        Err(status) => {
            return Err(match status.code() {
                Code::FailedPrecondition | Code::Unauthenticated => Error::RecentSignInRequired,
                code => Error::PeerUnavailable(code),
            });
        }
    };

    let user = checked.user.unwrap_or_default();
    let present = [user.email.as_str(), user.recovery_email.as_str()];
    let held = checked.addresses;
    let emails = BTreeSet::from_iter(held.iter().map(|it| it.email.as_str()).chain(present));
    let since = user.created_at.as_ref().and_then(api::time).unwrap_or_default();
    // Emails about access requests name no account, nor do invitations that 0.3.0 has sent. An unverified
    // address has no period, so it counts since the account's creation.
    let unverified = held.is_empty().then(|| Column::Recipient.eq(&user.email));
    let was_held = held.iter().fold(Condition::any().add_option(unverified), |any, it| {
        let (start, end) = it.period().into_inner();
        any.add(
            Condition::all()
                .add(Column::Recipient.eq(&it.email))
                .add(Column::EventAt.between(start, end)),
        )
    });
    let invitations = Column::InvitationId.is_in(list_invitations(notification, caller).await?);
    let is_unnamed = Condition::all()
        .add(Column::UserId.is_null())
        .add(Column::InviteeId.is_null())
        .add(Condition::any().add(Column::InvitationId.is_null()).add(invitations))
        .add(Column::CreatedAt.gte(since))
        .add(was_held);
    let replaced = checked.replaced_user_ids.iter().filter_map(|it| parse_id(it).ok());
    let accounts = Vec::from_iter(replaced.chain([caller.subject]));
    let is_own = Condition::any()
        .add(Column::UserId.is_in(accounts.clone()))
        .add(Column::InviteeId.is_in(accounts))
        .add(is_unnamed);
    let own =
        delivery::Entity::find().filter(Column::Recipient.is_in(emails.clone())).filter(is_own);
    let database = notification.database.read();
    let rows = page.apply(own, None::<Column>, Column::Id).all(database).await?;
    let mut page = page.cut(rows, |row| row.id);
    page.rows.retain(|row| {
        row.access_request_id.is_none()
            || AccessRequestMailDue::decode(row.cause_payload.as_slice())
                .is_ok_and(|it| it.recipient_id == user.id)
    });
    let deliveries = page.rows.into_iter().map(|row| OwnDelivery {
        id: row.id.to_string(),
        recipient: row.recipient,
        template: row.template,
        state: DeliveryState::from(row.state).into(),
        reason: row.reason,
        created_at: Some(api::timestamp(row.created_at)),
    });
    let listed = suppression::Entity::find().filter(suppression::Column::Email.is_in(emails));
    let mut listed = listed.all(database).await?;
    listed.retain(|row| {
        present.contains(&row.email.as_str())
            || held.iter().any(|it| it.email == row.email && it.period().contains(&row.created_at))
    });
    let suppressions = listed.into_iter().map(|row| Suppression {
        note: String::new(),
        delivery_id: String::new(),
        ..Suppression::from(row)
    });
    Ok(ListOwnDeliveriesResponse {
        suppressions: suppressions.collect(),
        deliveries: deliveries.collect(),
        next_page_token: page.next_page_token,
    })
}

/// Returns the caller's invitations. An address does not tell them, because its previous holder may be unknown.
async fn list_invitations(
    notification: &Notification,
    caller: &Caller,
) -> Result<Vec<Uuid>, Error> {
    let mut client = InvitationServiceClient::new(notification.peers.organisation(caller.auth()));
    let mut request = ListOwnInvitationsRequest { page_size: 100, ..Default::default() };
    let mut ids = Vec::new();
    for _ in 0..INVITATION_PAGES {
        let page = client.list_own_invitations(request.clone()).await;
        let page = page.map_err(|status| Error::PeerUnavailable(status.code()))?.into_inner();
        ids.extend(page.invitations.into_iter().filter_map(|it| parse_id(&it.invitation?.id).ok()));
        if page.next_page_token.is_empty() {
            break;
        }
        request.page_token = page.next_page_token;
    }
    Ok(ids)
}
