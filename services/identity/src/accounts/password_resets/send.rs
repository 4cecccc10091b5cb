use api::identity::v1::{SendPasswordResetRequest, SendPasswordResetResponse, UserChange};
use kernel::{Fields, parse_id};
use sea_orm::EntityTrait as _;
use service::Caller;

use crate::{
    Identity,
    authentication::sign_in::sso,
    entity::{
        directory_conflict, domain_claim,
        ticket::Purpose,
        user::{self, Status},
    },
    error::Error,
    foundation::{
        events::publish_names,
        idempotency::request_key,
        links,
        permissions::{require_manager, require_support},
    },
};

/// Emails a password reset link to the address of an account. The caller does not see the link.
///
/// It counts like a link that the person has asked for ([`links::admit`]).
///
/// Needs `users.support` or `users.manage` at the platform. At a work domain, the caller vouches that the mailbox is
/// still the holder's. That needs `users.manage`, and no conflict may name the account.
///
/// Events: `identity.account.mail.v1`, `identity.user.changed.v1`.
pub(crate) async fn send(
    identity: &Identity,
    caller: &Caller,
    request: SendPasswordResetRequest,
) -> Result<SendPasswordResetResponse, Error> {
    let mut fields = Fields::default();
    let key = request_key(identity, caller, &request, &request.request_id, &mut fields);
    let SendPasswordResetRequest { id, request_id: _ } = request;
    let id = fields.read("id", parse_id(&id));
    let (Some(id), []) = (id, fields.violations()) else {
        return Err(Error::Invalid(fields));
    };
    require_support(identity, caller).await?;
    if let Some(first) = key.replay(&identity.database, identity.clock.now()).await? {
        return Ok(first);
    }
    let user = resettable(user::Entity::find_by_id(id).one(identity.database.read()).await?)?;
    let is_vouched = domain_claim::is_work_address(identity.database.read(), &user.email).await?;
    if is_vouched {
        require_manager(identity, caller).await?;
    }
    if sso::required::prevents_reset(identity, &user).await? {
        return Err(Error::DirectoryRequired);
    }
    let by = caller.subject.to_string();
    let retry_after = links::admit(identity, Purpose::Password, &user.email, &by).await?;
    if !retry_after.is_zero() {
        return Err(Error::TooManyAttempts { retry_after });
    }

    let tx = identity.database.begin().await?;
    if let Some(first) = key.claim(&tx, identity.clock.now()).await? {
        return Ok(first);
    }
    let user = resettable(user::lock(&tx, id).await?)?;
    if !is_vouched {
        links::send_password_link(identity, &tx, &user).await?;
    } else if directory_conflict::names(&tx, &user).await? {
        return Err(Error::ConflictOpen);
    } else {
        links::send_vouched_link(identity, &tx, &user).await?;
    }
    let fields = vec!["password_reset".to_owned()];
    publish_names(identity, &tx, UserChange::Updated, id, fields, Some(caller)).await?;
    Ok(key.commit(tx, SendPasswordResetResponse {}).await?)
}

/// Refuses a user whom a new password would not let in.
fn resettable(user: Option<user::Model>) -> Result<user::Model, Error> {
    let user = user.ok_or(Error::UserNotFound)?;
    match user.status {
        Status::Invited => Err(Error::NotEnrolled),
        Status::Suspended => Err(Error::UserSuspended),
        Status::Active if user.is_disputed() => Err(Error::EmailDisputed),
        Status::Active if user.needs_directory() => Err(Error::DirectoryRequired),
        Status::Active => Ok(user),
    }
}
