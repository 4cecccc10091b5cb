use api::identity::v1::{AccountMail, ReplaceEmailRequest, ReplaceEmailResponse, UserChange};
use kernel::{Duration, EmailAddress, Fields, Malformed, parse_id};
use sea_orm::{ColumnTrait as _, EntityTrait as _, ExprTrait as _, IntoActiveModel as _};
use service::Caller;

use crate::{
    Identity,
    authentication::passwords::reauthentication::parse_current,
    entity::{
        ticket::{self, Column, Purpose},
        user,
    },
    error::Error,
    foundation::{
        device::network::ClientNetwork,
        email_addresses::find_invited_holder,
        events::publish_names,
        links::{send, single_use},
        permissions::require_owner,
    },
};

/// Time to object before the platform owner's replacement of an email address takes effect.
const REPLACEMENT_OBJECTION_TIMEOUT: Duration = Duration::hours(24);

/// Begins to give another address to a person who has lost their password and their mailbox.
///
/// Whoever controls the new address gets the account. So only the platform owner can do this, with their own password.
/// The present address can object for 24 hours. After that, [`super::replace_due`] makes the change. An
/// unverified address cannot, because its mailbox may be a stranger's.
///
/// Events: `identity.account.mail.v1`, `identity.user.changed.v1`.
pub(crate) async fn replace(
    identity: &Identity,
    caller: &Caller,
    from: ClientNetwork,
    request: ReplaceEmailRequest,
) -> Result<ReplaceEmailResponse, Error> {
    let ReplaceEmailRequest { user_id, email, password } = request;
    let mut fields = Fields::default();
    let id = fields.read("user_id", parse_id(&user_id));
    let email = fields.read("email", EmailAddress::parse(&email));
    let password = fields.read("password", parse_current(&password));
    let (Some(id), Some(email), Some(password)) = (id, email, password) else {
        return Err(Error::Invalid(fields));
    };
    require_owner(identity, caller).await?;
    identity.require_password(caller, from, password).await?;

    let now = identity.clock.now();
    let tx = identity.database.begin().await?;
    let user = user::lock(&tx, id).await?.ok_or(Error::UserNotFound)?;
    match user.status {
        _ if user.is_platform_owner => return Err(Error::PlatformOwner),
        _ if user.provisioned_by.is_some() => return Err(Error::ProvisionedByDirectory),
        _ if user.is_disputed() => return Err(Error::EmailDisputed),
        user::Status::Invited => return Err(Error::NotEnrolled),
        // A suspended account gets no email, so nobody could object.
        user::Status::Suspended => {
            return Err(
                Fields::rejected("user_id", Malformed("an account that is not suspended")).into()
            );
        }
        user::Status::Active => {}
    }
    if user.email == email.as_str() {
        return Err(
            Fields::rejected("email", Malformed("another address than the present one")).into()
        );
    }
    find_invited_holder(&tx, &email, id).await?;

    single_use::use_where(&tx, Column::UserId.eq(id).and(Column::Replacement.ne("")), now).await?;
    let objection = ticket::Model {
        user_id: Some(id),
        replacement: email.into(),
        expires_at: now + REPLACEMENT_OBJECTION_TIMEOUT,
        ..ticket::Model::new(identity.clock.new_id(), Purpose::UndoEmail, user.email, now)
    };
    if user.is_email_unverified {
        let due = ticket::Model { expires_at: now, ..objection };
        ticket::Entity::insert(due.into_active_model()).exec_without_returning(&*tx).await?;
    } else {
        send(identity, &tx, objection, AccountMail::EmailReplaced).await?;
    }
    publish_names(
        identity,
        &tx,
        UserChange::Updated,
        id,
        vec!["email_replacement".to_owned()],
        Some(caller),
    )
    .await?;
    tx.commit().await?;
    Ok(ReplaceEmailResponse {})
}
