//! The emails whose link leads into an account. If its mailbox is not enough, an email says what to do instead.

use kernel::Uuid;

use super::{
    Contents, Variables, active_user, link_variables, of_account, pending, stamp, to_address,
    to_own_address,
};
use crate::{
    Identity,
    accounts::users::unenrolled::invitation_mail,
    authentication::sign_in::sso,
    entity::{ticket, user},
    foundation::links::work_mailboxes::{may_reset, may_undo},
};

/// The template without a link.
const WORK_ADDRESS: &str = "work-address";

pub(super) async fn password_reset(identity: &Identity, id: Uuid) -> Contents {
    let Some(link) = pending(identity, id).await? else { return Ok(None) };
    let Some(user) = active_user(identity, link.user_id).await? else {
        return invitation_mail(identity, link).await;
    };
    if user.needs_directory() || ![&user.email, &user.recovery_email].contains(&&link.address) {
        return Ok(None);
    }
    if !may_reset(identity.database.read(), &link, &user).await?
        || sso::required::prevents_reset(identity, &user).await?
    {
        return Ok(Some(to_own_address(link, user, WORK_ADDRESS, Vec::new())));
    }
    let variables = link_variables(identity, &link, "new-password");
    Ok(Some(to_address(link, user, "password-reset", variables)))
}

/// The email goes to the address that the account had before.
pub(super) async fn email_changed(identity: &Identity, id: Uuid) -> Contents {
    let Some((link, user)) = of_account(identity, id).await? else { return Ok(None) };
    let is_recovery = user.email == link.address;
    let new = if is_recovery { user.recovery_email.clone() } else { user.email.clone() };
    if new.is_empty() {
        // The person has removed it again.
        return Ok(None);
    }
    offer_undo(identity, link, user, "address-changed", vec![("new_address", new)]).await
}

/// The email goes to the address that is replaced: once before the change, and once after it.
pub(super) async fn email_replaced(identity: &Identity, id: Uuid) -> Contents {
    let Some((link, user)) = of_account(identity, id).await? else { return Ok(None) };
    let variables = if link.replacement.is_empty() {
        vec![("new_address", user.email.clone()), ("changed_at", stamp(link.created_at))]
    } else {
        vec![("new_address", link.replacement.clone())]
    };
    offer_undo(identity, link, user, "address-replaced", variables).await
}

async fn offer_undo(
    identity: &Identity,
    link: ticket::Model,
    user: user::Model,
    template: &str,
    mut variables: Variables,
) -> Contents {
    if !may_undo(identity.database.read(), &link, &user).await? {
        variables.retain(|(name, _)| *name == "new_address");
        return Ok(Some(to_own_address(link, user, WORK_ADDRESS, variables)));
    }
    variables.extend(link_variables(identity, &link, "undo-address"));
    Ok(Some(to_own_address(link, user, template, variables)))
}
