use api::identity::v1::{AccountMail, ProposeFactorResetRequest, ProposeFactorResetResponse};
use kernel::{DisplayName, Fields, parse_id};
use sea_orm::{IntoActiveModel as _, entity::prelude::*};
use service::Caller;

use super::reset_state;
use crate::{
    Identity,
    domain::mfa_reset_periods::RESET_REQUEST_LIFETIME,
    entity::{
        ticket::{self, Column, Purpose},
        user,
    },
    error::Error,
    foundation::{links, permissions::require_organisation_service},
};

/// Administrators of the platform who are emailed when an organisation asks for an MFA reset.
const MAX_NOTIFIED_MANAGERS: usize = 20;

/// Stores an organisation's request for a member's MFA reset, and emails the platform's administrators.
///
/// The answer is the same if there is nothing to reset. Only the organisation service can call it, which also writes
/// the audit record. Event: `identity.account.mail.v1`.
pub(crate) async fn propose_reset(
    identity: &Identity,
    caller: &Caller,
    request: ProposeFactorResetRequest,
) -> Result<ProposeFactorResetResponse, Error> {
    require_organisation_service(caller)?;
    let ProposeFactorResetRequest {
        user_id,
        requester_id,
        organisation_id,
        organisation_display_name,
        manager_ids,
    } = request;
    let id = Fields::only("user_id", parse_id(&user_id))?;
    let requester = Fields::only("requester_id", parse_id(&requester_id))?;
    let organisation = Fields::only("organisation_id", parse_id(&organisation_id))?;
    let name = DisplayName::parse(&organisation_display_name).map(String::from);
    let name = Fields::only("organisation_display_name", name)?;
    let managers = manager_ids.iter().take(MAX_NOTIFIED_MANAGERS).map(|id| parse_id(id));
    let managers = Fields::only("manager_ids", managers.collect::<Result<Vec<_>, _>>())?;

    let now = identity.clock.now();
    let tx = identity.database.begin().await?;
    let user = user::lock(&tx, id).await?;
    let Some(user) = user.filter(|it| reset_state::has_factors(it) && it.reset_due_at.is_none())
    else {
        return Ok(ProposeFactorResetResponse {});
    };
    let ticket_for = |account: user::Model, purpose| ticket::Model {
        user_id: Some(account.id),
        organisation_id: Some(organisation),
        organisation_name: name.clone(),
        ..ticket::Model::new(identity.clock.new_id(), purpose, account.email, now)
    };
    let earlier = ticket::Entity::delete_many()
        .filter(Column::UserId.eq(id))
        .filter(Column::Purpose.eq(Purpose::KeepFactors))
        .filter(Column::RequesterId.eq(requester));
    earlier.exec(&*tx).await?;
    let proposal = ticket::Model {
        requester_id: Some(requester),
        expires_at: now + RESET_REQUEST_LIFETIME,
        ..ticket_for(user, Purpose::KeepFactors)
    };
    ticket::Entity::insert(proposal.into_active_model()).exec_without_returning(&*tx).await?;

    for manager in user::Entity::find().filter(user::Column::Id.is_in(managers)).all(&*tx).await? {
        let notice = ticket::Model {
            return_to: format!("platform/users/{id}"),
            // The ticket only carries the email's contents, and must never work as a link.
            used_at: Some(now),
            ..ticket_for(manager, Purpose::FactorNotice)
        };
        // The ticket's purpose tells this email from the one to the person.
        links::send(identity, &tx, notice, AccountMail::FactorReset).await?;
    }
    tx.commit().await?;
    Ok(ProposeFactorResetResponse {})
}
