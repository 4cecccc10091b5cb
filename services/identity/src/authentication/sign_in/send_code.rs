use api::identity::v1::{AccountMail, SendFactorCodeRequest, SendFactorCodeResponse};
use kernel::Duration;
use sea_orm::{ColumnTrait, EntityTrait, QueryFilter, QueryOrder};

use super::{Challenge, mfa_codes_and_lockout, view::describe};
use crate::{
    Identity,
    domain::required_factors::Step,
    entity::ticket::{self, Column, Purpose},
    error::Error,
    foundation::{
        links,
        rate_limits::{CODES_PER_NEW_NUMBER, lockout_duration::Backoff},
    },
};

/// MFA codes sent to one account in an hour. SMS cost money.
const MAX_CODES: usize = 10;
const PERIOD: Duration = Duration::hours(1);

/// Sends the code that the next step of a challenge asks for. It works only in this challenge.
///
/// Earlier codes go on working, because messages can arrive late. Event: `identity.account.mail.v1`.
pub(crate) async fn send_code(
    identity: &Identity,
    request: SendFactorCodeRequest,
) -> Result<SendFactorCodeResponse, Error> {
    let SendFactorCodeRequest { challenge_token } = request;
    limit_new_number(identity, &Challenge::find(identity, &challenge_token).await?).await?;

    let now = identity.clock.now();
    let tx = identity.database.begin().await?;
    let mut challenge = Challenge::lock(identity, &tx, &challenge_token).await?;
    let recipient = mfa_codes_and_lockout::recipient(&challenge, challenge.step(identity))
        .ok_or(Error::StepWrong)?;
    links::codes::require_allowed_country(identity, recipient)?;

    let recent = ticket::Entity::find()
        .filter(Column::UserId.eq(challenge.user.id))
        .filter(Column::Purpose.eq(Purpose::SignInCode))
        .filter(Column::CreatedAt.gt(now - PERIOD))
        .order_by_desc(Column::Id);
    if let Some(oldest) = recent.all(&*tx).await?.get(MAX_CODES - 1) {
        let retry_after = (oldest.created_at + PERIOD - now).to_std().unwrap_or_default();
        return Err(Error::TooManyAttempts { retry_after });
    }

    let code = ticket::Model {
        user_id: Some(challenge.user.id),
        locale: challenge.row.locale.clone(),
        ..ticket::Model::new(
            identity.clock.new_id(),
            Purpose::SignInCode,
            recipient.to_owned(),
            now,
        )
    };
    challenge.progress.codes.push(code.id);
    links::send(identity, &tx, code, AccountMail::SignInCode).await?;
    challenge.save(&tx).await?;
    tx.commit().await?;
    Ok(SendFactorCodeResponse { challenge: Some(describe(identity, &challenge).await?) })
}

/// Limits the codes to a number that nobody has confirmed, over all accounts: its owner may not have asked for them.
async fn limit_new_number(identity: &Identity, challenge: &Challenge) -> Result<(), Error> {
    let number = challenge
        .progress
        .phone
        .as_ref()
        .filter(|_| challenge.step(identity) == Step::ConfirmPhone);
    let Some(number) = number else { return Ok(()) };
    Backoff::new(CODES_PER_NEW_NUMBER, number).require(&identity.cache).await
}
