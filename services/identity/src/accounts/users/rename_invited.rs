use api::identity::v1::{RenameInvitedUserRequest, RenameInvitedUserResponse};
use kernel::{DisplayName, Fields, parse_id};
use sea_orm::{entity::prelude::*, sea_query::Expr};
use service::Caller;

use crate::{
    Identity,
    entity::user::{self, Column, Status},
    error::Error,
};

/// Corrects the name of a person who has not enrolled. After that, only they decide on it.
///
/// Needs the scope `users.invite`.
pub(crate) async fn rename_invited(
    identity: &Identity,
    caller: &Caller,
    request: RenameInvitedUserRequest,
) -> Result<RenameInvitedUserResponse, Error> {
    let RenameInvitedUserRequest { id, display_name } = request;
    let mut fields = Fields::default();
    let id = fields.read("id", parse_id(&id));
    let name = fields.read("display_name", DisplayName::parse_optional(&display_name));
    let (Some(id), Some(name)) = (id, name) else { return Err(Error::Invalid(fields)) };
    caller.require_scope("users.invite").map_err(Error::ScopeMissing)?;
    let name = name.map(String::from).unwrap_or_default();
    let tx = identity.database.begin().await?;
    let renamed = user::Entity::update_many()
        .col_expr(Column::DisplayName, Expr::value(name.as_str()))
        .col_expr(Column::UpdatedAt, user::updated_at(identity.clock.now()))
        .filter(Column::Id.eq(id))
        .filter(Column::Status.eq(Status::Invited))
        .exec(&*tx)
        .await?;
    if renamed.rows_affected == 1 {
        user::WORDS.replace(&tx, id, &name).await?;
    }
    tx.commit().await?;
    Ok(RenameInvitedUserResponse {})
}
