use std::collections::BTreeSet;

use api::organisation::v1::{
    InvitationDeliveryState, InvitationState, ListInvitationsRequest, ListInvitationsResponse,
};
use db::PageRequest;
use kernel::{EmailAddress, Fields, Malformed, Uuid, parse_id};
use sea_orm::{
    ExprTrait as _, JoinType, QuerySelect as _, QueryTrait as _, entity::prelude::*,
    sea_query::SelectStatement,
};

use crate::{
    Organisations,
    domain::{permission::Permission, source_id::parse_source_id},
    entity::{
        ancestor,
        invitation::{self, Column},
        invitation_word, organisation,
    },
    error::Error,
    foundation::call::Call,
    invitations::{answers::acceptance, diagnosis, inviters_own, platform_callback},
};

/// Lists the invitations of an organisation, and on request of all organisations below it.
///
/// The order is oldest first, or newest first. Filters: state, delivery state, inviter, name or address,
/// application, source and obstacle.
///
/// Needs `invitations.read` there. A caller who may only invite gets those that they have sent.
pub(crate) async fn list(
    service: &Organisations,
    call: &Call,
    request: ListInvitationsRequest,
) -> Result<ListInvitationsResponse, Error> {
    let ListInvitationsRequest {
        organisation_id,
        states,
        page_size,
        page_token,
        recursive,
        inviter_id,
        email,
        application_id,
        source_id,
        order_by,
        delivery_states,
        obstacle,
        query,
        show_total,
        only_total,
        exclude_archived,
        exclude_replaced,
    } = request;
    let mut fields = Fields::default();
    let id = fields.read("organisation_id", parse_id(&organisation_id));
    let states: Option<Vec<InvitationState>> = read_states(&mut fields, "states", states);
    let delivered: Option<Vec<InvitationDeliveryState>> =
        read_states(&mut fields, "delivery_states", delivery_states);
    let inviter = fields.read_optional("inviter_id", &inviter_id, parse_id);
    let email = fields.read_optional("email", &email, EmailAddress::parse);
    let application = fields.read_optional("application_id", &application_id, parse_id);
    let source = fields.read_optional("source_id", &source_id, parse_source_id);
    let page = PageRequest::parse_ordered(&mut fields, page_size, &page_token, &order_by, &[]);
    let (Some(id), Some(states), Some(inviter), Some(email), Some(application), Some(source)) =
        (id, states, inviter, email, application, source)
    else {
        return Err(Error::Invalid(fields));
    };
    let Some((page, delivered)) = page.zip(delivered) else { return Err(Error::Invalid(fields)) };
    let database = service.database.read();
    let rights = service.rights(call, database, id).await?;
    inviters_own::or_require(call, &rights, call.subject, Permission::InvitationsRead)?;
    let only_from = (!rights.allow(Permission::InvitationsRead)).then_some(call.subject);
    let now = service.clock.now();
    let place = match recursive && call.acts_below() {
        true => {
            let sees_archived = !exclude_archived && rights.allow(Permission::OrganisationsArchive);
            Extent::Subtree(Box::new(at_and_below(id, sees_archived).into_query()))
        }
        false => Extent::Organisation(id),
    };
    let is_filtered =
        inviter.or(only_from).or(application).is_some() || source.is_some() || !query.is_empty();
    let planned = match is_filtered || recursive && !only_total {
        true => service.database.read_with_custom_plans(),
        false => database,
    };
    let mut wanted = invitation::Entity::find()
        .filter(place.contains(Column::OrganisationId))
        .filter(call.sees_invitation())
        .filter(invitation::in_delivery_states(&delivered))
        .apply_if(only_from, |rows, caller| rows.filter(Column::InviterId.eq(caller)))
        .apply_if(inviter, |rows, inviter| rows.filter(Column::InviterId.eq(inviter)))
        .apply_if(email, |rows, email| rows.filter(Column::Email.eq(email.as_str())))
        .apply_if(application, |rows, it| rows.filter(Column::ApplicationId.eq(it)))
        .apply_if(source, |rows, source| rows.filter(invitation::of_source(source)));
    if !source_id.is_empty() && !platform_callback::may_read(database, call, now).await? {
        wanted = wanted.filter(Column::PlatformCallbackHash.is_null());
    }
    if exclude_replaced {
        let is_current = invitation::is_latest().and(Column::Email.ne(""));
        wanted = wanted.filter(Column::State.ne(invitation::State::Expired).or(is_current));
    }
    for term in invitation_word::terms(&query) {
        let here = place.contains(invitation_word::Column::OrganisationId);
        let found = invitation_word::invitations_with(&term, here);
        wanted = wanted.filter(Column::Id.in_subquery(found));
    }
    let in_states = states.into_iter().flat_map(|state| invitation::in_state(state, now));
    let parts: Vec<_> = in_states.map(|in_state| wanted.clone().filter(in_state)).collect();
    if only_total {
        let total_size = count(planned, parts).await?;
        return Ok(ListInvitationsResponse { total_size, ..Default::default() });
    }
    let mut rows = Vec::new();
    for part in &parts {
        let some = page.apply(part.clone(), None::<Column>, Column::Id);
        rows.extend(some.all(planned).await?);
    }
    rows.sort_by_key(|row| row.id);
    rows.dedup_by_key(|row| row.id);
    if page.descending() {
        rows.reverse();
    }
    let is_first = page.after.is_none();
    let page = page.cut(rows, |row| row.id);
    let is_all = is_first && page.next_page_token.is_empty();
    let found = is_all.then(|| Ord::min(page.rows.len(), 1_000) as i32);
    let places: Vec<_> = page.rows.iter().map(|row| row.organisation_id).collect();
    let mut invitations =
        acceptance::build_protos(service, database, page.rows, Some(call), now).await?;
    if recursive {
        let names = organisation::names(database, &places).await?;
        for (invitation, place) in invitations.iter_mut().zip(places) {
            invitation.organisation_display_name = names.get(&place).cloned().unwrap_or_default();
        }
    }
    invitations.retain(|it| obstacle.is_empty() || it.obstacle == obstacle);
    diagnosis::mark_suppressed(service, call, &mut invitations).await;
    let total_size = match found {
        _ if !show_total => 0,
        Some(found) => found,
        None => count(planned, parts).await?,
    };
    Ok(ListInvitationsResponse { invitations, next_page_token: page.next_page_token, total_size })
}

/// The organisations whose invitations are listed.
enum Extent {
    Organisation(Uuid),
    Subtree(Box<SelectStatement>),
}

impl Extent {
    /// Returns the condition that a column names one of these organisations.
    fn contains(&self, column: impl ColumnTrait) -> Expr {
        match self {
            Self::Organisation(id) => column.eq(*id),
            Self::Subtree(within) => column.in_subquery((**within).clone()),
        }
    }
}

/// Counts the rows of all parts, up to 1000. No row is in two parts.
async fn count(
    connection: &db::Connection,
    parts: Vec<Select<invitation::Entity>>,
) -> Result<i32, DbErr> {
    let mut total = 0;
    for part in parts {
        total += db::count(connection, part).await?;
    }
    Ok(Ord::min(total, 1_000))
}

/// Reads the states of a filter, each of them once. An empty list means all states.
fn read_states<S: TryFrom<i32>>(
    fields: &mut Fields,
    field: &str,
    numbers: Vec<i32>,
) -> Option<Vec<S>> {
    let mut numbers: BTreeSet<_> = numbers.into_iter().collect();
    if numbers.is_empty() {
        numbers.insert(0);
    }
    let has_unspecified = numbers.first() == Some(&0);
    let read = numbers.into_iter().map(S::try_from).collect::<Result<Vec<_>, _>>();
    let mut states = fields.read(field, read.map_err(|_| Malformed("states of an invitation")))?;
    if has_unspecified {
        // It matches all rows. With another state beside it, some rows would be listed twice.
        states.truncate(1);
    }
    Some(states)
}

/// Selects an organisation and those below it. Archived ones are included only for callers who could restore
/// them.
fn at_and_below(id: Uuid, archived_too: bool) -> Select<ancestor::Entity> {
    let below = ancestor::Entity::find()
        .select_only()
        .column(ancestor::Column::OrganisationId)
        .filter(ancestor::Column::AncestorId.eq(id));
    if archived_too {
        return below;
    }
    below
        .join(JoinType::InnerJoin, organisation::of_ancestor_row())
        .filter(organisation::Column::ArchivedBy.is_null())
}

#[cfg(test)]
mod tests;
