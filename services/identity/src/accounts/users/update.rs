use api::identity::v1::{UpdateUserRequest, UpdateUserResponse, User, UserChange};
use kernel::{
    DisplayName, Fields, Locale, Malformed, PersonName, TimeZone, parse_id, parse_phone,
    parse_stored_phone,
};
use service::Caller;

use crate::{
    Identity,
    authentication::{
        authenticators::{
            changes::{self, Change},
            sign_in_methods::remove_links,
        },
        passwords::reauthentication::lock_own,
        sign_in::{PHONE_REQUIRED, recent_factor_step_up::require_recent_factor},
    },
    domain::{etag, name_parts::NameUpdate},
    entity::{former_address, user},
    error::Error,
    foundation::{
        device::network::ClientNetwork,
        events::{Actor, publish_fields},
        links::revocation,
        permissions::require_manager,
    },
};

/// Changes the fields of an account that the mask names.
///
/// People change their own account. For their own phone number and recovery address they need their password,
/// because a message there may let somebody in. For the number, they also need their second factor. Changing the
/// account of another person needs `users.manage` at the platform; a confirmed number stays as it is.
///
/// A person who must change their password is signed out everywhere, and loses their linked identities.
///
/// Event: `identity.user.changed.v1`.
pub(crate) async fn update(
    identity: &Identity,
    caller: &Caller,
    from: ClientNetwork,
    request: UpdateUserRequest,
) -> Result<UpdateUserResponse, Error> {
    let UpdateUserRequest { user, update_mask, password, etag } = request;
    let wanted = user.unwrap_or_default();
    let mask = update_mask.unwrap_or_default().paths;
    let mut fields = Fields::default();
    let id = fields.read_optional("user.id", &wanted.id, parse_id);
    for (index, path) in mask.iter().enumerate().take(20) {
        if !User::CHANGEABLE.contains(&path.as_str()) {
            let [others @ .., last] = User::CHANGEABLE;
            let why = format!("expected {} or {last}", others.join(", "));
            fields.reject(format!("update_mask[{index}]"), why);
        }
    }
    if mask.is_empty() {
        fields.reject("update_mask", Malformed("the fields to change"));
    }
    let [
        has_display_name,
        has_locale,
        has_time_zone,
        has_phone,
        has_recovery_email,
        has_must_change_password,
        has_given_name,
        has_family_name,
    ] = User::CHANGEABLE.map(|path| mask.iter().any(|it| it == path));
    let mut read_name = |is_named: bool, field: &str, text: &str| {
        is_named.then(|| fields.read(field, PersonName::parse_field(text))).flatten()
    };
    let name = NameUpdate {
        display_name: read_name(has_display_name, "user.display_name", &wanted.display_name),
        given_name: read_name(has_given_name, "user.given_name", &wanted.given_name),
        family_name: read_name(has_family_name, "user.family_name", &wanted.family_name),
    };
    // Only beside a part does an empty name ask for the joined one.
    if name.display_name.as_deref() == Some("") && !has_given_name && !has_family_name {
        fields.read("user.display_name", DisplayName::parse(&wanted.display_name));
    }
    let locale = has_locale.then(|| fields.read("user.locale", Locale::parse(&wanted.locale)));
    let phone =
        has_phone.then(|| fields.read_optional("user.phone", &wanted.phone, parse_stored_phone));
    if has_time_zone {
        fields.read_optional("user.time_zone", &wanted.time_zone, TimeZone::parse);
    }
    if has_recovery_email && !wanted.recovery_email.is_empty() {
        let why = Malformed("an empty text; a new address must be confirmed");
        fields.reject("user.recovery_email", why);
    }
    let (Some(id), true) = (id, fields.violations().is_empty()) else {
        return Err(Error::Invalid(fields));
    };
    let id = id.unwrap_or(caller.subject);
    let is_own = id == caller.subject && caller.is_person();
    if !is_own || has_must_change_password {
        require_manager(identity, caller).await?;
    }
    let mut verified = None;
    if is_own && (phone.is_some() || has_recovery_email) {
        verified = Some(identity.require_presence(caller, from, &password).await?);
    }
    if is_own && let Some(Some(number)) = &phone {
        let policy = require_recent_factor(identity, caller).await?;
        if policy.requires_phone && number.is_none() {
            return Err(Fields::rejected("user.phone", PHONE_REQUIRED).into());
        }
    }

    let now = identity.clock.now();
    let tx = identity.database.begin().await?;
    let before = match verified {
        Some(verified) => lock_own(&tx, caller, verified, now).await?,
        None => user::lock(&tx, id).await?.ok_or(Error::UserNotFound)?,
    };
    // Not `user.etag`: a caller may send back the user that it has read, without meaning a precondition.
    if !etag::matches(&etag, &before.etag()) {
        return Err(Error::EtagMismatch);
    }
    let mut after = before.clone();
    after.set_edited_name(Fields::only("user.display_name", name.apply(&before.name()))?);
    if after.display_name != before.display_name {
        user::WORDS.replace(&tx, id, &after.display_name).await?;
    }
    if let Some(locale) = locale.flatten() {
        after.locale = locale.into();
    }
    if has_time_zone {
        after.time_zone = wanted.time_zone;
    }
    // A client may send the stored number back. Only a new one must be possible.
    if let Some(phone) = phone.flatten().filter(|_| wanted.phone != before.phone) {
        let phone = phone.as_deref().map(parse_phone).transpose();
        let phone = phone.map_err(|why| Fields::rejected("user.phone", why))?;
        after.phone = phone.unwrap_or_default();
        if before.is_phone_confirmed() && after.phone != before.phone {
            if !is_own {
                return Err(Error::PhoneConfirmed);
            }
            after.confirmed_phone.clear();
            changes::announce(identity, &tx, &after, Change::Phone, Some(caller)).await?;
        }
    }
    if has_recovery_email {
        after.recovery_email.clear();
        revocation::end_elsewhere(&tx, &after, now).await?;
    }
    if has_must_change_password {
        if wanted.must_change_password && before.needs_directory() {
            return Err(Error::DirectoryRequired);
        }
        after.must_change_password = wanted.must_change_password;
    }
    let mut ended = Vec::new();
    if after.must_change_password && !before.must_change_password {
        // Somebody who knows the password may be signed in.
        revocation::end_all(&tx, id, now).await?;
        remove_links(identity, &tx, &after, Some(Actor::Caller(caller))).await?;
        ended = identity.end_sessions(&tx, id, None).await?;
    }
    if after != before {
        after.updated_at = before.next_update(now);
        former_address::record_lost(&tx, &after, now).await?;
        user::save(&tx, &before, &after).await?;
        publish_fields(identity, &tx, UserChange::Updated, &before, &after, Some(caller)).await?;
    }
    tx.commit().await?;
    identity.mark_ended(&ended).await;
    Ok(UpdateUserResponse { user: Some(after.into()) })
}
