use api::organisation::v1::{TakeOverDirectRolesRequest, TakeOverDirectRolesResponse};
use kernel::{AuditDetail, Fields, parse_id};
use sea_orm::{QueryOrder as _, QuerySelect as _, QueryTrait as _, entity::prelude::*};

use super::store;
use crate::{
    Organisations,
    directory_groups::{
        groups::provisioned,
        managers::{directory_of, require_to_change, rights_to_grant},
    },
    domain::permission::Permission,
    entity::{
        group_mapping, group_member, organisation,
        person::{self, Column},
    },
    error::Error,
    foundation::{
        call::Call,
        grants::{entitlements, roles_from_groups},
    },
    shared_rules::consequences::{self, Cause},
};

/// People whom the answer to a takeover of direct roles names. More are only counted.
const MAX_TAKEOVER_NAMES: u64 = 100;

/// Makes the direct roles that a mapping gives too count as given by its group. Needs a manager.
///
/// It concerns the group's active members, and takes no right away until they leave.
pub(crate) async fn take_over(
    service: &Organisations,
    call: &Call,
    request: TakeOverDirectRolesRequest,
) -> Result<TakeOverDirectRolesResponse, Error> {
    let TakeOverDirectRolesRequest { id, etag, validate_only } = request;
    let id = Fields::only("id", parse_id(&id))?;

    let change = service.begin(call).await?;
    let connection = change.connection();
    require_to_change(&change, call, directory_of(&change, id).await?).await?;
    let found = store::lock(&change, id).await?.ok_or(Error::GroupMappingNotFound)?;
    if !db::etag_matches(&etag, found.row.version) {
        return Err(Error::EtagMismatch);
    }
    let place = found.row.organisation_id;
    organisation::lock_roles(&change, place, false).await?;
    let directory = found.row.directory_id;
    rights_to_grant(&change, call, directory, place, change.now)
        .await?
        .require(Permission::MembersUpdate)?;
    let given = entitlements::read(connection, group_mapping::Entity::find_by_id(id)).await?.pop();
    let Some(given) = given else { return Ok(TakeOverDirectRolesResponse::default()) };

    let roles = given.holding.role_ids();
    let active = person::Entity::find()
        .filter(Column::UserId.in_subquery(group_member::users_of([given.group])))
        .filter(Column::ProvisionedBy.eq(directory))
        .filter(Column::IsDeactivated.eq(false));
    let holders = active.clone().filter(roles_from_groups::holds_directly(place, &roles));
    let total_size = holders.clone().count(connection).await? as i32;
    let first = holders.order_by_asc(Column::SearchEmail).limit(MAX_TAKEOVER_NAMES);
    let people = provisioned::describe(connection, directory, first.all(connection).await?).await?;
    let answer = TakeOverDirectRolesResponse { people, total_size };
    if validate_only || total_size == 0 {
        return Ok(answer);
    }

    let subjects = active.select_only().column(Column::UserId).into_query();
    let difference = roles_from_groups::attach(connection, subjects, place, &roles).await?;
    consequences::apply(&change, difference, Cause::TakeOver).await?;
    let details = [AuditDetail::Roles(found.row.roles.clone()), AuditDetail::TakenOver(total_size)];
    change.record(store::record_of(&found.row, &found.shown).details(details)).await?;
    change.commit(answer).await
}
