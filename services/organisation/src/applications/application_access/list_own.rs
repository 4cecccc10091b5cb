use api::organisation::v1::{
    ListOwnApplicationsRequest, ListOwnApplicationsResponse, OwnApplication,
};
use db::PageRequest;
use kernel::{Fields, parse_id};
use sea_orm::{Condition, ExprTrait as _, QuerySelect as _, QueryTrait as _, entity::prelude::*};

use crate::{
    Organisations,
    entity::{
        application::{self, Column},
        application_access,
    },
    error::Error,
    foundation::call::Call,
    members::memberships::accounts::account_of,
};

/// Lists the applications to which the caller has access now, on behalf of any organisation.
///
/// The list also has the application for which the caller has created their account, as long as it is open.
pub(crate) async fn list_own(
    service: &Organisations,
    call: &Call,
    request: ListOwnApplicationsRequest,
) -> Result<ListOwnApplicationsResponse, Error> {
    let ListOwnApplicationsRequest { page_size, page_token } = request;
    let mut fields = Fields::default();
    let page =
        PageRequest::parse(&mut fields, page_size, &page_token).ok_or(Error::Invalid(fields))?;
    let own = application_access::active(service.clock.now())
        .select_only()
        .column(Column::Id)
        .filter(application_access::Column::SubjectId.eq(call.subject));
    // Without the identity service, the rest of the list is still of use.
    let account = match call.is_person() {
        true => account_of(service, call.subject, false).await.ok(),
        false => None,
    };
    let registered_with = account.and_then(|it| parse_id(&it.sign_up?.application_id).ok());
    let database = service.database.read();
    let is_listed = Condition::any()
        .add(db::among(database, Column::Id, own.into_query()))
        .add_option(registered_with.map(|id| Column::Id.eq(id).and(Column::IsOpen.eq(true))));
    let rows = application::Entity::find().filter(is_listed);
    let rows = page.apply(rows, None::<Column>, Column::Id).all(database).await?;
    let page = page.cut(rows, |row| row.id);
    let applications = page.rows.into_iter().map(|row| OwnApplication {
        id: row.id.to_string(),
        url: row.entrance_url(&service.public_url).unwrap_or_default(),
        display_name: row.display_name,
    });
    Ok(ListOwnApplicationsResponse {
        applications: applications.collect(),
        next_page_token: page.next_page_token,
    })
}
