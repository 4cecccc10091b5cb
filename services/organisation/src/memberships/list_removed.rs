use api::organisation::v1::{
    ListRemovedMembershipsRequest, ListRemovedMembershipsResponse, Membership, MembershipState,
};
use kernel::{Fields, parse_id};
use sea_orm::{
    ExprTrait as _, QueryOrder as _, QuerySelect as _, QueryTrait as _, entity::prelude::*,
};

use crate::{
    Organisations,
    call::Call,
    domain::permission::Permission,
    entity::{membership, person, removal},
    error::Error,
};

/// Removed memberships that are listed for restoring.
const MAX_REMOVALS: u64 = 100;

/// Lists the latest hundred members whose removal can be undone. Needs `members.read` at the organisation.
pub(crate) async fn list_removed(
    service: &Organisations,
    call: &Call,
    request: ListRemovedMembershipsRequest,
) -> Result<ListRemovedMembershipsResponse, Error> {
    let ListRemovedMembershipsRequest { organisation_id } = request;
    let organisation = Fields::only("organisation_id", parse_id(&organisation_id))?;
    let database = service.database.read();
    service.rights(call, database, organisation).await?.require(Permission::MembersRead)?;

    let members = membership::Entity::find()
        .select_only()
        .column(membership::Column::SubjectId)
        .filter(membership::Column::OrganisationId.eq(organisation))
        .filter(
            Expr::col(membership::Column::SubjectId.as_column_ref())
                .equals(removal::Column::SubjectId.as_column_ref()),
        );
    let rows = removal::undoable(organisation, service.clock.now())
        .filter(Expr::exists(members.into_query()).not())
        .order_by_desc(removal::Column::RemovedAt)
        .limit(MAX_REMOVALS)
        .all(database)
        .await?;
    let people =
        person::of(database, &Vec::from_iter(rows.iter().map(|row| row.subject_id))).await?;
    let to_proto = |row: removal::Model| {
        // An erased account has no name and no address any more.
        let person = people
            .get(&row.subject_id)
            .filter(|it| row.is_service_account || !it.email.is_empty())?;
        Some(Membership {
            organisation_id: organisation.to_string(),
            user_id: row.subject_id.to_string(),
            email: person.email.clone(),
            display_name: person.display_name.clone(),
            roles: row.roles.split_whitespace().map(str::to_owned).collect(),
            created_at: Some(api::timestamp(row.joined_at)),
            state: MembershipState::Expired.into(),
            expires_at: Some(api::timestamp(row.removed_at)),
            is_service_account: row.is_service_account,
            ..Default::default()
        })
    };
    Ok(ListRemovedMembershipsResponse {
        memberships: rows.into_iter().filter_map(to_proto).collect(),
    })
}
