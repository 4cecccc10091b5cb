use api::identity::v1::{GetRegistrationRequest, GetRegistrationResponse};
use kernel::{Fields, parse_id};
use sea_orm::entity::prelude::*;
use service::Caller;

use super::{into_registration, require_scope};
use crate::{
    Identity,
    entity::ticket::{Column, Entity, Purpose},
    error::Error,
};

/// Returns a registration that the caller has created. Needs the scope `verifications.create`.
pub(crate) async fn get_registration(
    identity: &Identity,
    caller: &Caller,
    request: GetRegistrationRequest,
) -> Result<GetRegistrationResponse, Error> {
    let GetRegistrationRequest { id } = request;
    let id = Fields::only("id", parse_id(&id))?;
    require_scope(caller)?;
    let found = Entity::find_by_id(id)
        .filter(Column::Purpose.eq(Purpose::Registration))
        .filter(Column::RequesterId.eq(caller.subject));
    let found = found.one(identity.database.read()).await?.ok_or(Error::RegistrationNotFound)?;
    Ok(GetRegistrationResponse { registration: Some(into_registration(found)) })
}
