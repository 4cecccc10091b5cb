use std::collections::HashSet;

use api::organisation::v1::{FindRolePermissionsRequest, FindRolePermissionsResponse};
use kernel::{Fields, Malformed, parse_id};
use sea_orm::{QuerySelect as _, entity::prelude::*};

use super::{SCOPE, settings::MAX_ENTRIES};
use crate::{Organisations, entity::role, error::Error, foundation::call::Call};

/// Returns those of some permissions that a role of one of the applications has. Needs the scope `clients.read`.
pub(crate) async fn find_role_permissions(
    service: &Organisations,
    call: &Call,
    request: FindRolePermissionsRequest,
) -> Result<FindRolePermissionsResponse, Error> {
    let FindRolePermissionsRequest { application_ids, mut permissions } = request;
    call.require_scope(SCOPE).map_err(Error::ScopeMissing)?;
    let applications = match application_ids.len() > MAX_ENTRIES + 1 {
        true => Err(Malformed("at most 21")),
        false => application_ids.iter().map(|id| parse_id(id)).collect(),
    };
    let applications: Vec<Uuid> = Fields::only("application_ids", applications)?;
    let lists = role::Entity::find()
        .select_only()
        .column(role::Column::ApplicationPermissions)
        .filter(role::Column::OwnerId.is_in(applications));
    let lists: Vec<String> = lists.into_tuple().all(service.database.read()).await?;
    let known: HashSet<&str> = lists.iter().flat_map(|list| list.split_whitespace()).collect();
    permissions.retain(|permission| known.contains(permission.as_str()));
    Ok(FindRolePermissionsResponse { permissions })
}
