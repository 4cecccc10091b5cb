//! MFA codes (email, SMS, TOTP and recovery codes), and the lockout after wrong ones.

use api::identity::v1::AccountMail;
use db::Transaction;
use kernel::{Duration, Malformed, Time, normalise_code};
use sea_orm::{ActiveModelTrait, ColumnTrait, DbErr, EntityTrait, IntoActiveModel, QueryFilter};

use super::Challenge;
use crate::{
    Identity,
    authentication::{
        authenticators::{
            changes::{self, Change},
            recovery_codes, totp,
        },
        sessions::methods::Method,
    },
    domain::required_factors::{Channel, Step},
    entity::{
        factor::{self, Kind},
        ticket::{self, Purpose},
        user,
    },
    error::Error,
    foundation::{
        events::publish_used_code,
        links::{self, codes::is_code_of, single_use},
    },
};

/// First lockout after wrong MFA codes; each further one is twice as long.
const MIN_CODE_LOCKOUT: Duration = Duration::seconds(30);
/// Longest lockout after wrong MFA codes.
const MAX_CODE_LOCKOUT: Duration = Duration::hours(1);

/// Wrong MFA codes of one account before its first lockout.
const MAX_WRONG_CODES: i32 = 5;

/// Parses a typed code. People type spaces, hyphens, capitals and digits of any script.
pub(super) fn parse(typed: &str) -> Result<String, Malformed> {
    let code = normalise_code(typed);
    match code.len() {
        1..=100 => Ok(code.to_lowercase()),
        _ => Err(Malformed("six digits, or a recovery code")),
    }
}

/// Returns the address or the number to which the code of this step goes. `None` for a step without one.
pub(super) fn recipient(challenge: &Challenge, step: Step) -> Option<&str> {
    match step {
        Step::Code(Channel::Sms) => Some(&challenge.user.phone),
        Step::Code(_) => Some(&challenge.user.email),
        Step::ConfirmPhone => challenge.progress.phone.as_deref(),
        _ => None,
    }
}

/// Returns the codes of this challenge that were sent for this step, and still work.
pub(super) async fn find_sent(
    connection: &db::Connection,
    challenge: &Challenge,
    step: Step,
    now: Time,
) -> Result<Vec<ticket::Model>, DbErr> {
    use ticket::Column;
    let Some(recipient) = recipient(challenge, step) else { return Ok(Vec::new()) };
    ticket::Entity::find()
        .filter(Column::Id.is_in(challenge.progress.codes.iter().copied()))
        .filter(Column::Address.eq(recipient))
        .filter(Column::UsedAt.is_null())
        .filter(Column::ExpiresAt.gt(now))
        .all(connection)
        .await
}

/// Uses up the code of a step. Returns its method, or `None` if it is wrong. Commit in both cases.
///
/// Wrong codes are counted in the locked row of the user, so the limit holds for all networks, and without the cache.
/// The first lockout is announced by email (`identity.account.mail.v1`).
///
/// Errors: [`Error::TooManyAttempts`] during a lockout.
pub(super) async fn use_code(
    identity: &Identity,
    tx: &Transaction,
    challenge: &mut Challenge,
    step: Step,
    code: &str,
) -> Result<Option<Method>, Error> {
    let now = identity.clock.now();
    // Nobody can guess a recovery code. So it lets the person in, even if a thief of the password keeps up the lockout.
    let is_recovery_code =
        step == Step::Strong && use_recovery_code(identity, tx, &challenge.user, code).await?;
    if !is_recovery_code
        && let Some(until) = challenge.user.codes_paused_until.filter(|until| now < *until)
    {
        return Err(Error::TooManyAttempts {
            retry_after: (until - now).to_std().unwrap_or_default(),
        });
    }
    let method = match step {
        Step::Strong if is_recovery_code => Some(Method::RecoveryCode),
        Step::Strong => use_totp_code(identity, tx, &challenge.user, code).await?,
        _ => use_sent_code(identity, tx, challenge, step, code).await?,
    };
    let user = &mut challenge.user;
    if method.is_some() && matches!(step, Step::Code(_)) && user.has_strong_factor() {
        // The count stays. Otherwise each emailed code would give the mailbox new guesses at the app's code.
        return Ok(method);
    }
    if method.is_none() || user.wrong_codes > 0 {
        let before = user.clone();
        user.wrong_codes = if method.is_some() { 0 } else { user.wrong_codes.saturating_add(1) };
        user.codes_paused_until = lockout_after(user.wrong_codes).map(|lockout| now + lockout);
        user::save(tx, &before, user).await?;
    }
    if user.wrong_codes == MAX_WRONG_CODES && user.status == user::Status::Active {
        // Nobody is asked for a code without a first factor. So if this is not the owner, they must act.
        let notice = changes::ticket_to(identity, user, &user.email, Purpose::FactorNotice);
        links::send(identity, tx, notice, AccountMail::CodeLockout).await?;
    }
    Ok(method)
}

fn lockout_after(wrong_codes: i32) -> Option<Duration> {
    let beyond = u32::try_from(wrong_codes - MAX_WRONG_CODES).ok()?;
    Some((MIN_CODE_LOCKOUT * (1 << beyond.min(7))).min(MAX_CODE_LOCKOUT))
}

async fn use_sent_code(
    identity: &Identity,
    tx: &Transaction,
    challenge: &Challenge,
    step: Step,
    code: &str,
) -> Result<Option<Method>, Error> {
    let now = identity.clock.now();
    let sent = find_sent(tx, challenge, step, now).await?;
    if !sent.iter().any(|it| is_code_of(identity, it.id, code)) {
        return Ok(None);
    }
    single_use::use_where(tx, ticket::Column::Id.is_in(sent.iter().map(|it| it.id)), now).await?;
    Ok(Some(if step == Step::Code(Channel::Email) { Method::Email } else { Method::Sms }))
}

/// Errors: [`Error::CodeWrong`] for a code of an app that was used before. That is no guess, so it is not counted.
async fn use_totp_code(
    identity: &Identity,
    tx: &Transaction,
    user: &user::Model,
    code: &str,
) -> Result<Option<Method>, Error> {
    for row in factor::of_user(tx, user.id).await? {
        if row.kind == Kind::App
            && let Some(last_step) = totp::check(identity, &row, code)
        {
            if last_step <= row.last_step {
                return Err(Error::CodeWrong);
            }
            let used = factor::Model { last_step, last_used_at: Some(identity.clock.now()), ..row };
            used.into_active_model().reset_all().update(&**tx).await?;
            return Ok(Some(Method::Totp));
        }
    }
    Ok(None)
}

async fn use_recovery_code(
    identity: &Identity,
    tx: &Transaction,
    user: &user::Model,
    code: &str,
) -> Result<bool, DbErr> {
    let used = factor::Entity::delete_many()
        .filter(factor::Column::UserId.eq(user.id))
        .filter(factor::Column::Kind.eq(Kind::RecoveryCode))
        .filter(factor::Column::Data.eq(recovery_codes::hash(user.id, code)));
    let Some(used) = used.exec_with_returning(&**tx).await?.pop() else { return Ok(false) };
    publish_used_code(identity, tx, user.id, used.id).await?;
    changes::notify(identity, tx, user, Change::CodeUsed).await?;
    Ok(true)
}
