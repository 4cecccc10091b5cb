use api::organisation::v1::{
    ListRemovedMembershipsRequest, ListRemovedMembershipsResponse, Membership, MembershipState,
};
use db::PageRequest;
use kernel::{Fields, parse_id};
use sea_orm::{ExprTrait as _, QuerySelect as _, QueryTrait as _, entity::prelude::*};

use crate::{
    Organisations,
    call::Call,
    domain::permission::Permission,
    entity::{membership, person, removal},
    error::Error,
};

/// Lists the members whose removal can be undone, the latest first. Needs `members.read` at the organisation.
pub(crate) async fn list_removed(
    service: &Organisations,
    call: &Call,
    request: ListRemovedMembershipsRequest,
) -> Result<ListRemovedMembershipsResponse, Error> {
    let ListRemovedMembershipsRequest { organisation_id, page_size, page_token } = request;
    let mut fields = Fields::default();
    let organisation = fields.read("organisation_id", parse_id(&organisation_id));
    let page_size = if page_size == 0 { 100 } else { page_size };
    let keys = &[db::CREATED_AT];
    let page =
        PageRequest::parse_ordered(&mut fields, page_size, &page_token, "created_at desc", keys);
    let (organisation, page) = organisation.zip(page).ok_or(Error::Invalid(fields))?;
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
        .filter(Expr::exists(members.into_query()).not());
    let rows = page.apply(rows, Some(removal::Column::RemovedAt), removal::Column::SubjectId);
    let rows = rows.all(database).await?;
    let db::Page { rows, next_page_token } =
        page.cut_ordered(rows, |row| (db::time_key(row.removed_at), row.subject_id));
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
        next_page_token,
    })
}
