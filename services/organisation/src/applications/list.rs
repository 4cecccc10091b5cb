mod search;

use api::organisation::v1::{
    Application, ApplicationOffer, ListApplicationsRequest, ListApplicationsResponse,
};
use db::PageRequest;
use kernel::{Fields, parse_id, search_terms};

use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{
        application::{self, UsableApplication},
        applies_below, role,
    },
    error::Error,
    foundation::{
        call::Call,
        grants::{Grantor, Holding},
    },
};

/// Lists the applications that an organisation can use: its own, and those of the organisations above it.
///
/// They are in order of creation, each with the access that the caller can offer. Needs `organisations.read` there.
/// A search without an organisation finds applications wherever the caller has that permission.
pub(crate) async fn list(
    service: &Organisations,
    call: &Call,
    request: ListApplicationsRequest,
) -> Result<ListApplicationsResponse, Error> {
    let ListApplicationsRequest { organisation_id, page_size, page_token, query } = request;
    let terms = search_terms(&query);
    let mut fields = Fields::default();
    let id = match terms.is_empty() || call.acts_only_in.is_some() {
        true => fields.read("organisation_id", parse_id(&organisation_id)).map(Some),
        false => fields.read_optional("organisation_id", &organisation_id, parse_id),
    };
    let page = PageRequest::parse(&mut fields, page_size, &page_token);
    let (Some(id), Some(page)) = (id, page) else {
        return Err(Error::Invalid(fields));
    };
    let (database, now) = (service.database.read(), service.clock.now());
    let Some(id) = id else {
        return Ok(search::everywhere(&service.database, call.subject, &terms, page, now).await?);
    };
    let rights = service.rights(call, database, id).await?;
    rights.require(Permission::OrganisationsRead)?;
    let rows = search::page_of(application::usable_at(id), &terms, &page);
    let rows = application::with_organisation(rows).into_model::<UsableApplication>();
    let planned =
        if terms.is_empty() { database } else { service.database.read_with_custom_plans() };
    let page = page.cut(rows.all(planned).await?, |row| row.application.id);
    let defaults = page.rows.iter().map(|row| row.application.default_role_id);
    let defaults = role::by_id(database, defaults).await?;
    let applications = Vec::from_iter(page.rows.iter().map(|row| &row.application));
    let listed = application::used_through_clients(database, &applications).await?;
    let grantor = Grantor { kind: call.grantor_kind(), rights: &rights, to_self: false };
    let mut response =
        ListApplicationsResponse { next_page_token: page.next_page_token, ..Default::default() };
    for row in page.rows {
        let default = defaults.iter().find(|role| role.id == row.application.default_role_id);
        let access = Holding::default().with_access(&row, default.into_iter().cloned().collect());
        response.offers.push(ApplicationOffer {
            application_id: row.application.id.to_string(),
            default_role_display_name: default
                .map(|it| it.display_name.clone())
                .unwrap_or_default(),
            may_grant_default_role: default.is_some() && grantor.require(&access).is_ok(),
            may_grant_to_self: default.is_some()
                && call.grantor(&rights, call.subject).require(&access).is_ok(),
            default_role_applies_below: default
                .is_some_and(|it| applies_below::is_passed_down(it, &row.application, id)),
            needs_role: !application::admits_invitee(
                Some(&row.application),
                row.application.assign_on_invite,
            ),
        });
        let key = default.map(|it| it.key.clone()).unwrap_or_default();
        let is_manager = rights.allow_from(row.distance, Permission::ApplicationsManage);
        let is_used_through_clients = listed.contains(&row.application.id);
        let application = row.application.for_reader(is_manager).into_proto(key, now);
        response.applications.push(Application { is_used_through_clients, ..application });
    }
    Ok(response)
}
