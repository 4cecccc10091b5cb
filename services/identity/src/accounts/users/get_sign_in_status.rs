use api::{
    identity::v1::{GetSignInStatusRequest, GetSignInStatusResponse, SignInStatus},
    organisation::v1::{Diagnosis, DiagnosisReason as Reason},
};
use kernel::{Duration, EmailAddress, Fields, Strength, Uuid, parse_id};
use sea_orm::{
    ColumnTrait as _, Condition, DbErr, EntityTrait as _, QueryFilter as _, QueryOrder as _,
};
use service::Caller;

use super::blocked_devices::next_attempts;
use crate::{
    Identity,
    authentication::{authenticators::sign_in_methods, sign_in::Policy},
    entity::{
        directory, directory_conflict, directory_domain, session,
        user::{self, Cause},
    },
    error::Error,
    foundation::{email_addresses::is_placeholder, permissions::require_support},
};

/// Returns what keeps a person from signing in. Needs `users.support` or `users.manage` at the platform.
pub(crate) async fn get_sign_in_status(
    identity: &Identity,
    caller: &Caller,
    request: GetSignInStatusRequest,
) -> Result<GetSignInStatusResponse, Error> {
    let GetSignInStatusRequest { id, email } = request;
    if id.is_empty() && !email.is_empty() {
        let email = Fields::only("email", EmailAddress::parse(&email))?;
        require_support(identity, caller).await?;
        let conflict = find_conflict(identity.database.read(), None, email.as_str()).await?;
        let diagnoses = Vec::from_iter(conflict);
        let status = SignInStatus { diagnoses, ..Default::default() };
        return Ok(GetSignInStatusResponse { sign_in_status: Some(status) });
    }
    let id = Fields::only("id", parse_id(&id))?;
    require_support(identity, caller).await?;

    let database = identity.database.read();
    let now = identity.clock.now();
    let user = user::Entity::find_by_id(id).one(database).await?.ok_or(Error::UserNotFound)?;
    let mut longest = std::time::Duration::ZERO;
    for mut attempt in next_attempts(identity, &user).await? {
        longest = longest.max(attempt.remaining().await);
    }
    let by_passwords = now + Duration::from_std(longest).unwrap_or_default();
    let locked_until = by_passwords.max(user.codes_paused_until.unwrap_or(now));

    let directory =
        match user.directory_id.or(user.provisioned_by).filter(|_| user.needs_directory()) {
            Some(id) => directory::Entity::find_by_id(id).one(database).await?,
            None => None,
        };
    let mut is_domain_removed = false;
    if let Some(directory) = &directory {
        is_domain_removed = !user.is_at(&directory_domain::of(database, directory.id).await?);
    }
    let lacks_mfa = user.status == user::Status::Active
        && !user.has_strong_factor()
        && !directory.as_ref().is_some_and(|it| it.trusts_mfa);
    let lacks_required_mfa =
        lacks_mfa && Policy::fetch(identity, id, None).await?.strength == Strength::Strong;
    let has_password = user.has_password && user.status != user::Status::Invited;
    let sessions = session::open(now).filter(session::Column::UserId.eq(id));
    let mut status = SignInStatus {
        locked_until: (locked_until > now).then(|| api::timestamp(locked_until)),
        is_locked_by_codes: locked_until > by_passwords,
        password_changed_at: user.password_changed_at.filter(|_| has_password).map(api::timestamp),
        lacks_mfa,
        lacks_required_mfa,
        directory_display_name: directory.map(|it| it.display_name).unwrap_or_default(),
        is_domain_removed,
        sessions: db::count(database, sessions).await?,
        diagnoses: Vec::from_iter(find_conflict(database, Some(id), &user.email).await?),
    };
    let of_account = diagnose(identity, &user, &status).await?;
    status.diagnoses.extend(of_account);
    Ok(GetSignInStatusResponse { sign_in_status: Some(status) })
}

/// Returns the states of an account in which a sign-in is refused, or asks for more first.
async fn diagnose(
    identity: &Identity,
    user: &user::Model,
    status: &SignInStatus,
) -> Result<Vec<Diagnosis>, DbErr> {
    let connection = identity.database.read();
    let is_locked = status.locked_until.is_some();
    let is_released = is_placeholder(&user.email);
    let uses_password = !user.needs_directory();
    // A directory with the address's domain links the account at its first sign-in.
    let has_sso = directory_domain::holder(connection, user).await?.is_some();
    let lacks_method = user.status == user::Status::Active
        && user.is_passwordless()
        && !has_sso
        && sign_in_methods::usable(identity, connection, user).await?.is_empty();
    let needs_password = uses_password && (user.must_change_password || lacks_method);
    // Wrong passwords lock neither a passkey nor a linked identity.
    let is_password_locked = is_locked && !status.is_locked_by_codes && user.has_password;
    let states = [
        (Reason::AccountDeactivated, user.has_cause(Cause::Directory)),
        (Reason::AccountSuspended, user.has_cause(Cause::Administrator)),
        (Reason::EmailDisputed, user.is_disputed()),
        (Reason::LockedByPasswords, is_password_locked && uses_password),
        (Reason::LockedByCodes, is_locked && status.is_locked_by_codes),
        (Reason::DomainRemoved, status.is_domain_removed && !is_released),
        (Reason::AddressReleased, is_released),
        (Reason::AddressUnverified, user.is_email_unverified && !is_released),
        (Reason::PasswordRequired, needs_password && !user.is_disputed() && !is_released),
        (Reason::MfaNotSetUp, status.lacks_required_mfa),
    ];
    let directory = user.directory_id.or(user.provisioned_by);
    let to_diagnosis = |(reason, _): (Reason, bool)| Diagnosis {
        reason: reason.into(),
        is_blocking: reason != Reason::DomainRemoved || !has_sso,
        directory_id: directory.map(|id| id.to_string()).unwrap_or_default(),
        directory_display_name: status.directory_display_name.clone(),
        time: status
            .locked_until
            .filter(|_| matches!(reason, Reason::LockedByPasswords | Reason::LockedByCodes)),
        ..Default::default()
    };
    Ok(states.into_iter().filter(|(_, applies)| *applies).map(to_diagnosis).collect())
}

/// Finds an open conflict about an account or its person or, without an account, about the person at an address.
///
/// It blocks if it has refused a sign-in, or keeps SCIM from creating the account.
async fn find_conflict(
    connection: &db::Connection,
    user: Option<Uuid>,
    email: &str,
) -> Result<Option<Diagnosis>, DbErr> {
    use directory_conflict::{Column, Entity};
    let about = match user {
        Some(id) => Condition::any().add(Column::AccountId.eq(id)).add(Column::OwnAccountId.eq(id)),
        None => Condition::all().add(Column::ClaimantEmail.eq(email)),
    };
    let undecided = Entity::find().filter(about).filter(Column::IsSamePerson.is_null());
    let undecided = undecided.filter(directory_conflict::is_about_matching());
    for conflict in undecided.order_by_desc(Column::IsSso).all(connection).await? {
        let account = user::Entity::find_by_id(conflict.account_id).one(connection).await?;
        let Some(account) = account else { continue };
        if conflict.is_open(connection, &account).await? {
            let directory = directory::Entity::find_by_id(conflict.directory_id).one(connection);
            let name = directory.await?.map(|it| it.display_name);
            return Ok(Some(Diagnosis {
                reason: Reason::DirectoryConflict.into(),
                is_blocking: user.is_none() || conflict.is_sso && conflict.own_account_id.is_none(),
                directory_id: conflict.directory_id.to_string(),
                directory_display_name: name.unwrap_or_default(),
                ..Default::default()
            }));
        }
    }
    Ok(None)
}
