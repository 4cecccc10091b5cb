//! Clears the texts about an erased person. Every step can be repeated.

use std::ops::RangeInclusive;

use api::operations::v1::HeldAddress;
use db::Transaction;
use kernel::{AuditAction, Duration, Time};
use sea_orm::{
    ExprTrait as _, QueryOrder as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{Func, LockType},
};

use crate::{
    entity::{
        access_request, audit_record,
        invitation::{Column, Entity, State},
        invitation_import, invitation_import_row as import_row, invitation_word, person,
    },
    writers::Update,
};

/// Internal: time after its end in which an erased person's invitation keeps what its webhook needs. The second pass of
/// the erasure comes later.
const ERASED_CALLBACK_RETENTION: Duration = Duration::hours(1);

/// Clears a user's settled invitations, their rows in uploaded files, and the reasons of their access requests.
pub(crate) async fn erase_user(tx: &Transaction, user: Uuid, now: Time) -> Result<(), DbErr> {
    let is_settled = || Column::InviteeId.eq(user).and(Column::State.ne(State::Pending));
    let is_named = || is_settled().and(Column::Email.ne(""));
    let named = Entity::find().filter(is_named()).order_by_asc(Column::Id);
    // The lock also keeps the timer from indexing the words again.
    for invitation in named.lock(LockType::NoKeyUpdate).all(&**tx).await? {
        let is_linked = import_row::Column::InvitationId.eq(invitation.id);
        let files = import_row::Entity::find().select_only().column(import_row::Column::ImportId);
        let files = files.filter(is_linked.clone()).into_query();
        let is_in_same_file = import_row::Column::ImportId.in_subquery(files);
        erase_rows(tx, is_unlinked(&invitation.email).and(is_in_same_file)).await?;
        erase_rows(tx, is_linked).await?;
        // Only its invitations tell the address of an account that was removed as unused.
        erase_address(tx, &invitation.email, invitation.created_at..=invitation.updated_at).await?;
        let words = invitation_word::Column::InvitationId.eq(invitation.id);
        invitation_word::Entity::delete_many().filter(words).exec(&**tx).await?;
    }
    Update::keeping_etag(Entity, is_named())
        .set(Column::Email, "")
        .set(Column::DisplayName, "")
        .set(Column::FirstName, "")
        .set(Column::LastName, "")
        .set(Column::Institution, "")
        .set(Column::Phone, "")
        .set(Column::PersonalMessage, "")
        .set(Column::SearchName, Vec::<u8>::new())
        .set(Column::LastNameKey, Vec::<u8>::new())
        .exec(tx)
        .await?;

    let is_old = Column::UpdatedAt.lte(now - ERASED_CALLBACK_RETENTION);
    Update::keeping_etag(Entity, is_settled())
        .set(Column::SourceId, "")
        .set(Column::CallbackUrl, "")
        .set(Column::PlatformCallbackHash, None::<Vec<u8>>)
        .filter(Column::SourceId.ne("").or(Column::CallbackUrl.ne("")))
        .filter(Column::CallbackUrl.eq("").or(is_old))
        .exec(tx)
        .await?;

    access_request::Entity::update_many()
        .col_expr(access_request::Column::Reason, Expr::value(""))
        .col_expr(access_request::Column::DecisionReason, Expr::value(""))
        .filter(access_request::Column::RequesterId.eq(user))
        .exec(&**tx)
        .await
        .map(drop)
}

/// Moves the start of each period in which a user held an address past the last evidence that another person held it.
///
/// The identity service has no record of addresses given up under 0.3.0 or earlier. Another account's invitation is
/// evidence if it was accepted, or that account now has another address. It counts until their next address change.
pub(crate) async fn exclude_earlier_holders(
    connection: &db::Connection,
    user: Uuid,
    addresses: &mut [HeldAddress],
) -> Result<(), DbErr> {
    for held in addresses {
        let (since, until) = held.period().into_inner();
        let moved = person::Entity::find()
            .filter(person::Column::UserId.into_expr().eq(Column::InviteeId.into_expr()))
            .filter(person::Column::Email.is_not_in(["", held.email.as_str()]));
        // The correction of an address that was never the account's revokes its invitations.
        let has_moved = Column::State.ne(State::Revoked).and(Expr::exists(moved.into_query()));
        let proofs = Entity::find()
            .filter(Column::Email.eq(&held.email))
            .filter(Column::InviteeId.ne(user))
            .filter(Column::CreatedAt.gte(since))
            // A later reissue can have given the invitation to the next holder.
            .filter(Column::UpdatedAt.lte(until))
            .filter(Column::State.eq(State::Accepted).or(has_moved))
            .order_by_desc(Column::CreatedAt);
        let Some(proof) = proofs.one(connection).await? else { continue };
        let changes = audit_record::Entity::find()
            .filter(audit_record::Column::TargetId.eq(proof.invitee_id))
            .filter(audit_record::Column::Action.eq(AuditAction::UsersChangeEmail.as_str()))
            .filter(audit_record::Column::Refusal.eq(""))
            .filter(audit_record::Column::At.between(proof.created_at, until))
            .order_by_asc(audit_record::Column::Id);
        let change = changes.one(connection).await?;
        held.since = Some(api::timestamp(change.map_or(proof.created_at, |it| it.at)));
    }
    Ok(())
}

/// Clears the rows with an address in the files that were uploaded in a period.
pub(crate) async fn erase_address(
    connection: &db::Connection,
    email: &str,
    period: RangeInclusive<Time>,
) -> Result<(), DbErr> {
    use invitation_import::Column::{CreatedAt, Id};
    let file = invitation_import::Entity::find()
        .select_only()
        .column(Id)
        .filter(Expr::col(Id.as_column_ref()).equals(import_row::Column::ImportId.as_column_ref()))
        .filter(CreatedAt.between(*period.start(), *period.end()));
    erase_rows(connection, is_unlinked(email).and(Expr::exists(file.into_query()))).await
}

/// Returns the condition for rows with an address. A row that has an invitation belongs to its invitee instead.
fn is_unlinked(email: &str) -> Expr {
    let has_address = Func::lower(Expr::col(import_row::Column::Email)).is_in([email]);
    has_address.and(import_row::Column::InvitationId.is_null())
}

/// Clears rows of uploaded files. A row that waits is refused later, because it has no address any more.
async fn erase_rows(connection: &db::Connection, which: Expr) -> Result<(), DbErr> {
    use import_row::Column::{Content, DisplayName, Email, Message};
    import_row::Entity::update_many()
        .col_expr(Email, Expr::value(""))
        .col_expr(DisplayName, Expr::value(""))
        // The message of a wrong row can quote its cells.
        .col_expr(Message, Expr::value(""))
        .col_expr(Content, Expr::value(Vec::<u8>::new()))
        .filter(which)
        .exec(connection)
        .await
        .map(drop)
}
