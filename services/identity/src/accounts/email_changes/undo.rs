use api::identity::v1::{UndoEmailChangeRequest, UndoEmailChangeResponse, UserChange};
use kernel::{EmailAddress, Fields};
use sea_orm::{ExprTrait as _, entity::prelude::*};

use super::disputes;
use crate::{
    Identity,
    authentication::{authenticators::sign_in_methods::remove_links, factors::reset_state},
    entity::{
        ticket::{self, Purpose},
        user,
    },
    error::Error,
    foundation::{
        email_addresses::set_addresses,
        events::publish_fields,
        links::{
            parse_token, send_password_link,
            single_use::{self, find_by_token, require_pending, use_link},
            work_mailboxes::may_undo,
        },
    },
};

/// Undoes a change of an account's addresses, with the link in the email about it.
///
/// | The link went to | It |
/// |---|---|
/// | the present address, before the platform owner replaces it | stops that, and does nothing else |
/// | the present address, during a dispute | objects, so that an administrator must decide |
/// | a work domain, or the present address that SSO has linked since | has expired |
/// | an earlier address | begins a dispute with the present one ([`disputes`]) |
/// | the present address | removes the recovery address that was added |
///
/// The change of an address needed the password, so a stranger may know it. Therefore all sessions end, and the
/// person must choose a new password. Their linked identities are removed.
///
/// An undo link also ends all later ones. The earliest link wins, because the owner of the account has it.
/// Events: `identity.user.changed.v1`, `identity.account.mail.v1`.
pub(crate) async fn undo(
    identity: &Identity,
    request: UndoEmailChangeRequest,
) -> Result<UndoEmailChangeResponse, Error> {
    let UndoEmailChangeRequest { link_token } = request;
    let token = Fields::only("link_token", parse_token(link_token))?;
    let found = find_by_token(identity, &token, &[Purpose::UndoEmail]).await?;
    let now = identity.clock.now();
    require_pending(&found, now)?;
    let email = EmailAddress::parse(&found.address).map_err(|_| Error::LinkInvalid)?;

    let tx = identity.database.begin().await?;
    let user = use_link(&tx, &found, now).await?;
    if !may_undo(&tx, &found, &user).await? {
        return Err(Error::LinkExpired);
    }
    if !found.replacement.is_empty() {
        tx.commit().await?;
        return Ok(UndoEmailChangeResponse {});
    }
    let later = ticket::Column::UserId.eq(user.id).and(
        ticket::Column::Purpose
            .ne(Purpose::UndoEmail)
            .or(ticket::Column::CreatedAt.gte(found.created_at)),
    );
    single_use::use_where(&tx, later.and(ticket::Column::Purpose.ne(Purpose::KeepFactors)), now)
        .await?;
    let ended = if email.as_str() != user.email {
        // Only this branch: a recovery address gets no codes, and the mailbox alone must not remove a factor.
        let mut ended =
            reset_state::remove_all_since(identity, &tx, &user, found.created_at).await?;
        ended.extend(disputes::begin(identity, &tx, &user, email).await?);
        ended
    } else if user.is_disputed() {
        disputes::object(identity, &tx, &user).await?;
        Vec::new()
    } else {
        let after = user::Model {
            recovery_email: String::new(),
            must_change_password: true,
            ..user.clone()
        };
        set_addresses(&tx, &user, &after, now).await?;
        remove_links(identity, &tx, &after, None).await?;
        send_password_link(identity, &tx, &after).await?;
        publish_fields(identity, &tx, UserChange::Email, &user, &after, None).await?;
        identity.end_sessions(&tx, user.id, None).await?
    };
    tx.commit().await?;
    identity.mark_ended(&ended).await;
    Ok(UndoEmailChangeResponse {})
}
