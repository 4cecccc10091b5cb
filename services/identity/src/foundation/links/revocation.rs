//! Ends the open links and codes of an account when it changes.

use db::{DbErr, Transaction};
use kernel::{Time, Uuid};
use sea_orm::{ColumnTrait as _, ExprTrait as _};

use super::single_use::use_where;
use crate::entity::ticket::{Column, Purpose};

/// Ends the open tickets of a user for one purpose.
pub(crate) async fn end_purpose(
    tx: &Transaction,
    user: Uuid,
    purpose: Purpose,
    now: Time,
) -> Result<(), DbErr> {
    let of_user = Column::UserId.eq(user).and(Column::Purpose.eq(purpose));
    use_where(tx, of_user, now).await.map(|_| ())
}

/// Ends the open tickets of a user, but for those that undo a change of the address or keep the factors. A replacement
/// of the address that still waits ends too.
///
/// Call it when somebody else may know the password. Otherwise an address that they have asked for could
/// still be confirmed later.
pub(crate) async fn end_all(tx: &Transaction, user: Uuid, now: Time) -> Result<(), DbErr> {
    let ends = Column::Purpose
        .is_not_in([Purpose::UndoEmail, Purpose::KeepFactors])
        .or(Column::Replacement.ne(""));
    let of_user = Column::UserId.eq(user).and(ends);
    use_where(tx, of_user, now).await.map(|_| ())
}

/// Ends the password links that were sent to an address which the account no longer has.
pub(crate) async fn end_elsewhere(
    tx: &Transaction,
    account: &crate::entity::user::Model,
    now: Time,
) -> Result<(), DbErr> {
    let elsewhere = Column::UserId
        .eq(account.id)
        .and(Column::Purpose.eq(Purpose::Password))
        .and(Column::Address.is_not_in([&account.email, &account.recovery_email]));
    use_where(tx, elsewhere, now).await.map(|_| ())
}

/// Ends all links and codes that were sent to an address which has left the account, and may pass to somebody else.
pub(crate) async fn end_sent_to(
    tx: &Transaction,
    user: Uuid,
    address: &str,
    now: Time,
) -> Result<(), DbErr> {
    use_where(tx, Column::UserId.eq(user).and(Column::Address.eq(address)), now).await.map(drop)
}
