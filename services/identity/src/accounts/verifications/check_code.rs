use api::identity::v1::{CheckVerificationCodeRequest, CheckVerificationCodeResponse};
use kernel::{Fields, Malformed, normalise_code};
use sea_orm::{
    ExprTrait as _, QuerySelect as _,
    entity::prelude::*,
    sea_query::{Expr, LockType},
};
use service::Caller;

use super::{pending_codes, read_address, require_guesses_left, require_scope};
use crate::{
    Identity,
    entity::ticket::{Column, Entity},
    error::Error,
    foundation::links::{codes::is_code_of, single_use},
};

/// Checks a code that a person has typed.
///
/// Every code for the address that has not expired is right. The wrong ones are counted together, so sending
/// another code allows no further guesses. Of several simultaneous calls with the right code, one succeeds.
///
/// Needs the scope `verifications.create`.
pub(crate) async fn check_code(
    identity: &Identity,
    caller: &Caller,
    request: CheckVerificationCodeRequest,
) -> Result<CheckVerificationCodeResponse, Error> {
    let CheckVerificationCodeRequest { email, phone, code } = request;
    let mut fields = Fields::default();
    let address = read_address(&mut fields, &email, &phone);
    let code = normalise_code(&code);
    let is_code = code.len() == 6 && code.bytes().all(|byte| byte.is_ascii_digit());
    let code = fields.read("code", if is_code { Ok(code) } else { Err(Malformed("six digits")) });
    let (Some(address), Some(code)) = (address, code) else { return Err(Error::Invalid(fields)) };
    require_scope(caller)?;

    let now = identity.clock.now();
    let tx = identity.database.begin().await?;
    let sent = pending_codes(caller, &address, now).lock(LockType::Update).all(&*tx).await?;
    let Some(newest) = sent.last() else { return Err(Error::CodeWrong) };
    require_guesses_left(&sent, now)?;
    let is_right = sent.iter().any(|it| is_code_of(identity, it.id, &code));
    if is_right {
        let ids = sent.iter().map(|it| it.id);
        single_use::use_where(&tx, Column::Id.is_in(ids), now).await?;
    } else {
        Entity::update_many()
            .col_expr(Column::WrongCodes, Expr::col(Column::WrongCodes).add(1))
            .filter(Column::Id.eq(newest.id))
            .exec(&*tx)
            .await?;
    }
    tx.commit().await?;
    if is_right { Ok(CheckVerificationCodeResponse {}) } else { Err(Error::CodeWrong) }
}
