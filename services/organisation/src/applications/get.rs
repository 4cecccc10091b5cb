use api::organisation::v1::{GetApplicationRequest, GetApplicationResponse};
use kernel::{Fields, parse_id};

use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{application, role},
    error::Error,
    foundation::{application_lookup, call::Call, resource_keys::protection},
};

/// Returns one application. Needs `organisations.read` at its organisation, or at one below where it can be
/// used. The queries of the URLs that Usher calls need `applications.manage`.
pub(crate) async fn get(
    service: &Organisations,
    call: &Call,
    request: GetApplicationRequest,
) -> Result<GetApplicationResponse, Error> {
    let GetApplicationRequest { id } = request;
    let id = Fields::only("id", parse_id(&id))?;
    let (database, now) = (service.database.read(), service.clock.now());
    let visible = application_lookup::find_visible_to(database, id, call, now).await?;
    let (found, rights) = visible.ok_or(Error::ApplicationNotFound)?;
    let found = found.for_reader(rights.allow_from(0, Permission::ApplicationsManage));
    let default = role::by_id(database, [found.default_role_id]).await?.to_string();
    let listed = application::used_through_clients(database, &[&found]).await?;
    let mut application = found.into_proto(default, now);
    application.is_used_through_clients = listed.contains(&id);
    let manage = Permission::ApplicationsManage;
    application.removal_reserved = rights.allow(manage)
        && protection::refuses(database, call, protection::of(id), manage, now).await?;
    Ok(GetApplicationResponse { application: Some(application) })
}
