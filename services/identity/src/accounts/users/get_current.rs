use api::identity::v1::{GetCurrentUserRequest, GetCurrentUserResponse};
use sea_orm::EntityTrait as _;
use service::Caller;

use crate::{Identity, entity::user, error::Error};

/// Returns the signed-in user. The token must be that of a person, but needs no scope.
pub(crate) async fn get_current(
    identity: &Identity,
    caller: &Caller,
    request: GetCurrentUserRequest,
) -> Result<GetCurrentUserResponse, Error> {
    let GetCurrentUserRequest {} = request;
    let user = user::Entity::find_by_id(caller.subject).one(identity.database.read()).await?;
    let user = user.filter(|_| caller.is_person()).ok_or(Error::UserNotFound)?;
    Ok(GetCurrentUserResponse { user: Some(user.into()) })
}
