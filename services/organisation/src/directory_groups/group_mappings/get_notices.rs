use api::organisation::v1::{
    GetDirectoryNoticesRequest, GetDirectoryNoticesResponse, GroupMapping, GroupMappingChange,
    MassRemoval, OwnerlessOrganisation,
};
use kernel::{Fields, Time, parse_id};
use prost::Message as _;
use sea_orm::{Condition, QueryOrder as _, QuerySelect as _, entity::prelude::*};

use crate::{
    Organisations,
    directory_groups::managers::require_manager,
    domain::permission::Permission,
    entity::{
        directory,
        group_mapping_change::{self, MAPPING_CHANGE_RETENTION},
        group_queue,
        organisation::{self, PLATFORM},
        ownerless_root,
    },
    error::Error,
    foundation::call::Call,
};

/// The most entries in each list.
const ENTRIES: u64 = 100;

/// Returns mass removals, roots without an owner, and the changes of mappings that can be undone.
///
/// Needs `users.manage` at the platform, or a manager of the one directory.
pub(crate) async fn get_notices(
    service: &Organisations,
    call: &Call,
    request: GetDirectoryNoticesRequest,
) -> Result<GetDirectoryNoticesResponse, Error> {
    let GetDirectoryNoticesRequest { directory_id } = request;
    let mut fields = Fields::default();
    let only = fields.read_optional("directory_id", &directory_id, parse_id).ok_or(fields)?;
    let database = service.database.read();
    let now = service.clock.now();
    let as_staff =
        service.rights(call, database, PLATFORM).await?.require_at_known(Permission::UsersManage);
    let own_root = match (as_staff, only) {
        (Ok(()), _) => None,
        (Err(denied), None) => return Err(denied.into()),
        (Err(denied), Some(id)) => match require_manager(database, call, id, now).await {
            Err(Error::ScopeMissing(_)) => return Err(denied.into()),
            outcome => outcome?,
        },
    };

    let queued = group_queue::Entity::find().filter(is(group_queue::Column::DirectoryId, only));
    Ok(GetDirectoryNoticesResponse {
        mass_removals: mass_removals(database, only, now).await?,
        ownerless_organisations: ownerless(database, only, own_root, now).await?,
        mapping_changes: changes(database, only, now).await?,
        pending_changes: i32::try_from(queued.count(database).await?).unwrap_or(i32::MAX),
    })
}

/// Returns the condition that a column has this identifier, if there is one.
fn is(column: impl ColumnTrait, id: Option<Uuid>) -> Condition {
    Condition::all().add_option(id.map(|id| column.eq(id)))
}

async fn mass_removals(
    connection: &db::Connection,
    only: Option<Uuid>,
    now: Time,
) -> Result<Vec<MassRemoval>, DbErr> {
    use directory::Column;
    let rows = directory::Entity::find()
        .filter(is(Column::Id, only))
        .filter(Column::MassRemovalAt.gt(now - MAPPING_CHANGE_RETENTION))
        .filter(Column::Domains.ne(""))
        .order_by_desc(Column::MassRemovalAt)
        .limit(ENTRIES);
    let convert = |row: directory::Model| MassRemoval {
        directory_id: row.id.to_string(),
        directory_display_name: row.display_name,
        at: row.mass_removal_at.map(api::timestamp),
        people: row.mass_removal_people,
    };
    Ok(rows.all(connection).await?.into_iter().map(convert).collect())
}

async fn ownerless(
    connection: &db::Connection,
    only: Option<Uuid>,
    own_root: Option<Uuid>,
    now: Time,
) -> Result<Vec<OwnerlessOrganisation>, DbErr> {
    use ownerless_root::Column;
    let rows = ownerless_root::open(connection, now).filter(is(Column::DirectoryId, only));
    // A leaver may have owned another tenant, of which a root must not learn.
    let rows = rows.filter(is(Column::OrganisationId, own_root));
    let rows = rows.order_by_desc(Column::Since).limit(ENTRIES).all(connection).await?;
    let ids = Vec::from_iter(rows.iter().map(|it| it.organisation_id));
    let mut names = organisation::names(connection, &ids).await?;
    let convert = |row: ownerless_root::Model| OwnerlessOrganisation {
        organisation_id: row.organisation_id.to_string(),
        display_name: names.remove(&row.organisation_id).unwrap_or_default(),
        directory_id: row.directory_id.to_string(),
        since: Some(api::timestamp(row.since)),
    };
    Ok(rows.into_iter().map(convert).collect())
}

async fn changes(
    connection: &db::Connection,
    only: Option<Uuid>,
    now: Time,
) -> Result<Vec<GroupMappingChange>, DbErr> {
    use group_mapping_change::Column;
    let rows = group_mapping_change::latest(now).filter(is(Column::DirectoryId, only));
    let convert = |row: group_mapping_change::Model| GroupMappingChange {
        id: row.id.to_string(),
        at: Some(api::timestamp(row.changed_at)),
        before: GroupMapping::decode(row.mapping.as_slice()).ok(),
        is_deletion: row.is_deletion,
        losing: row.losing,
    };
    let rows = rows.order_by_desc(Column::Id).limit(ENTRIES).all(connection).await?;
    Ok(rows.into_iter().map(convert).collect())
}
