use api::organisation::v1::{ListAccessRequestsRequest, ListAccessRequestsResponse};
use db::PageRequest;
use kernel::{Fields, Time, Uuid, parse_id};
use sea_orm::{Condition, entity::prelude::*};

use super::list_filter::{build_protos, count_decidable, filter_decidable};
use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{
        access_request::{self, Column, Entity},
        ancestor, membership,
        organisation::{PLATFORM, open_subtree},
        person, reach,
    },
    error::Error,
    foundation::call::Call,
};

/// Lists the access requests at an organisation and below it, oldest first or newest first.
///
/// Without an organisation, it lists the requests of all organisations where the caller holds `requests.read`
/// and that are not archived. The platform's support thus sees the requests of all roots.
///
/// `decidable` leaves only pending requests that the caller may decide. A page is filtered after it was read,
/// so it can be short.
///
/// Needs `requests.read` at the organisation that is named.
pub(crate) async fn list(
    service: &Organisations,
    call: &Call,
    request: ListAccessRequestsRequest,
) -> Result<ListAccessRequestsResponse, Error> {
    let (database, now) = (service.database.read(), service.clock.now());
    let (filter, page) = Filter::read(&request, now)?;
    let rows = match filter.organisation {
        Some(organisation) => {
            at_and_below(service, call, organisation, request.exclude_archived).await?
        }
        // Every page shows the number of these requests. It costs most people only this query.
        None if filter.decidable
            && !reach::decides_anywhere(database, call.subject, now).await? =>
        {
            return Ok(ListAccessRequestsResponse::default());
        }
        None => at_readable_organisations(service, call, now).await?,
    };
    let rows = filter.apply(rows).filter(call.sees_request());
    let found = page.apply(rows.clone(), None::<Column>, Column::Id).all(database).await?;
    let mut found = page.cut(found, |row| row.id);
    if filter.decidable {
        found.rows = filter_decidable(database, call, found.rows, now).await?;
    }
    let is_all = page.after.is_none() && found.next_page_token.is_empty();
    let total_size = match request.show_total {
        false => 0,
        true if is_all => i32::try_from(found.rows.len()).unwrap_or_default(),
        true if filter.decidable => count_decidable(database, call, &rows, now).await?,
        true => db::count(database, rows).await?,
    };
    Ok(ListAccessRequestsResponse {
        access_requests: build_protos(database, call, found.rows, now).await?,
        next_page_token: found.next_page_token,
        total_size,
    })
}

/// The filters of the list.
struct Filter {
    organisation: Option<Uuid>,
    in_state: Condition,
    overdue: bool,
    no_approvers: bool,
    application: Option<Uuid>,
    requester: Option<Uuid>,
    query: String,
    decidable: bool,
}

impl Filter {
    fn read(request: &ListAccessRequestsRequest, now: Time) -> Result<(Self, PageRequest), Error> {
        let ListAccessRequestsRequest {
            organisation_id,
            state,
            overdue,
            no_approvers,
            application_id,
            order_by,
            page_size,
            page_token,
            decidable,
            show_total: _,
            requester_id,
            query,
            exclude_archived: _,
        } = request;
        let mut fields = Fields::default();
        let organisation = fields.read_optional("organisation_id", organisation_id, parse_id);
        let in_state = fields.read("state", access_request::in_state(*state, now));
        let application = fields.read_optional("application_id", application_id, parse_id);
        let requester = fields.read_optional("requester_id", requester_id, parse_id);
        let page = PageRequest::parse_ordered(&mut fields, *page_size, page_token, order_by, &[]);
        let (
            Some(organisation),
            Some(mut in_state),
            Some(application),
            Some(requester),
            Some(page),
        ) = (organisation, in_state, application, requester, page)
        else {
            return Err(Error::Invalid(fields));
        };
        if *decidable {
            in_state = Condition::all().add(in_state).add(access_request::is_pending(now));
        }
        let (overdue, no_approvers, decidable) = (*overdue, *no_approvers, *decidable);
        let filter = Self {
            organisation,
            in_state,
            overdue,
            no_approvers,
            application,
            requester,
            query: query.trim().to_owned(),
            decidable,
        };
        Ok((filter, page))
    }

    fn apply(&self, rows: Select<Entity>) -> Select<Entity> {
        let mut rows = rows.filter(self.in_state.clone());
        if self.overdue {
            rows = rows.filter(Column::Overdue.eq(true));
        }
        if self.no_approvers {
            rows = rows.filter(Column::NoApprovers.eq(true));
        }
        if let Some(application) = self.application {
            rows = rows.filter(Column::ApplicationId.eq(application));
        }
        if let Some(requester) = self.requester {
            rows = rows.filter(Column::RequesterId.eq(requester));
        }
        if !self.query.is_empty() {
            rows = rows.filter(Column::RequesterId.in_subquery(person::named(&self.query)));
        }
        rows
    }
}

/// Selects the requests at an organisation and below it. All organisations are below the platform.
async fn at_and_below(
    service: &Organisations,
    call: &Call,
    organisation: Uuid,
    exclude_archived: bool,
) -> Result<Select<Entity>, Error> {
    let rights = service.rights(call, service.database.read(), organisation).await?;
    rights.require(Permission::RequestsRead)?;
    if organisation == PLATFORM {
        return at_readable_organisations(service, call, service.clock.now()).await;
    }
    let below =
        if exclude_archived { open_subtree(organisation) } else { ancestor::subtree(organisation) };
    Ok(Entity::find().filter(Column::OrganisationId.in_subquery(below)))
}

/// Selects the requests at all organisations where the caller may read them.
async fn at_readable_organisations(
    service: &Organisations,
    call: &Call,
    now: Time,
) -> Result<Select<Entity>, Error> {
    let (database, subject) = (service.database.read(), call.subject);
    let needed = [Permission::OrganisationsRead, Permission::RequestsRead];
    let at_platform = membership::rights(database, subject, PLATFORM, now).await?;
    if needed.into_iter().all(|permission| at_platform.allow(permission)) {
        let open = reach::open_organisations();
        return Ok(Entity::find().filter(Column::OrganisationId.in_subquery(open)));
    }
    Ok(needed.into_iter().fold(Entity::find(), |rows, permission| {
        let reached = reach::of(database, subject, permission, now);
        rows.filter(Column::OrganisationId.in_subquery(reached))
    }))
}
