use api::organisation::v1::{ListProvisionedPeopleRequest, ListProvisionedPeopleResponse};
use db::PageRequest;
use kernel::{Fields, parse_id};
use sea_orm::{ExprTrait as _, QuerySelect as _, QueryTrait as _, entity::prelude::*};

use super::provisioned;
use crate::{
    Organisations,
    directory_groups::managers::require_manager,
    entity::{
        group, group_member,
        person::{self, Column},
    },
    error::Error,
    foundation::call::Call,
};

/// Lists the people whom a directory has provisioned, by address. Needs a manager.
pub(crate) async fn list_people(
    service: &Organisations,
    call: &Call,
    request: ListProvisionedPeopleRequest,
) -> Result<ListProvisionedPeopleResponse, Error> {
    let ListProvisionedPeopleRequest { directory_id, page_size, page_token, only_without_group } =
        request;
    let mut fields = Fields::default();
    let directory = fields.read("directory_id", parse_id(&directory_id));
    let page = PageRequest::parse_ordered(&mut fields, page_size, &page_token, "email", &["email"]);
    let (Some(directory), Some(page)) = (directory, page) else {
        return Err(Error::Invalid(fields));
    };
    let database = service.database.read();
    require_manager(database, call, directory, service.clock.now()).await?;

    let mut matching = person::Entity::find()
        .filter(Column::ProvisionedBy.eq(directory))
        // An erased account leaves a copy without an address, and a retired one has a placeholder.
        .filter(Column::Email.ne(""))
        .filter(Column::Email.not_like("%.invalid"));
    if only_without_group {
        let groups = group::of(directory).select_only().column(group::Column::Id);
        let own = group_member::Entity::find()
            .filter(group_member::Column::UserId.into_expr().eq(Column::UserId.into_expr()))
            .filter(group_member::Column::GroupId.in_subquery(groups.into_query()));
        matching = matching.filter(Expr::exists(own.into_query()).not());
    }
    let total_size = matching.clone().count(database).await? as i32;
    let rows =
        page.apply(matching, Some(Column::SearchEmail), Column::UserId).all(database).await?;
    let page = page.cut_ordered(rows, |row| (row.search_email.clone(), row.user_id));
    Ok(ListProvisionedPeopleResponse {
        people: provisioned::describe(database, directory, page.rows).await?,
        next_page_token: page.next_page_token,
        total_size,
    })
}
