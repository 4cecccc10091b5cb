//! An import gives what its preview has shown, or nothing.

use std::collections::BTreeSet;

use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*, sea_query::Expr};

use super::call_of_inviter;
use crate::{
    Organisations,
    entity::{
        invitation_import,
        invitation_import_row::{Column, Entity, Model},
    },
    error::Error,
    foundation::{call::Call, facts},
    invitations::{
        draft::{Destinations, Draft},
        rows::{Defaults, Row},
    },
};

/// The rows that [`resolve_earlier`] completes at once.
const BATCH: u64 = 100;

/// Returns a stored row with the roles and the defaults that its check has found, if it has had one.
pub(super) fn load(call: &Call, stored: &Model) -> Result<Row, DbErr> {
    let mut request = stored.request()?;
    if let Some(offer) = &mut request.invitation {
        // 0.2.0 has read impossible numbers from files. A phone number never stops a row.
        offer.phone = kernel::parse_phone(&offer.phone).unwrap_or_default();
        for key in stored.roles.split_whitespace() {
            if !offer.roles.iter().any(|named| named.eq_ignore_ascii_case(key)) {
                offer.roles.push(key.to_owned());
            }
        }
    }
    let mut row = Row::new(call, request);
    row.defaults = stored.default_application_role.clone().map(|application_role| Defaults {
        application: stored.default_application_id,
        application_role,
    });
    Ok(row)
}

/// Refuses the rows whose organisation has moved since the upload, or whose keys now mean other roles.
///
/// `stored` and `rows` have the same order. Returns the other drafts.
pub(super) async fn refuse_outdated(
    connection: &db::Connection,
    import: Uuid,
    stored: &[Model],
    rows: &mut [Row],
    mut wanted: Vec<(usize, Draft)>,
) -> Result<Vec<(usize, Draft)>, DbErr> {
    let places = BTreeSet::from_iter(wanted.iter().map(|(_, draft)| draft.organisation));
    let moved = facts::moved_since(connection, places, import).await?;
    wanted.retain(|(index, draft)| {
        let previewed = &stored[*index].roles;
        let all = [&draft.roles, &draft.application_roles, &draft.default_role];
        // Identifiers are ordered by time, so a role with a greater one was created after the upload.
        let has_new_role = all.into_iter().flat_map(|roles| roles.iter()).any(|it| it.id > import);
        if moved.contains(&draft.organisation) {
            rows[*index].refuse(Error::OrganisationMoved);
        } else if has_new_role || !previewed.is_empty() && *previewed != draft.roles.to_string() {
            rows[*index].refuse(Error::RoleNotFound);
        } else {
            return true;
        }
        false
    });
    Ok(wanted)
}

/// Stores today's defaults in a batch of the rows that 0.6.0 has checked. Returns false if there are none.
pub(super) async fn resolve_earlier(service: &Organisations) -> Result<bool, DbErr> {
    let database = service.database.read();
    // The planner uses the partial index only if it sees the state as a constant.
    let is_unresolved = || Expr::cust("state = 'invitable' AND default_application_role IS NULL");
    let unresolved = Entity::find().filter(is_unresolved()).order_by_asc(Column::Id);
    let mut batch = unresolved.limit(BATCH).all(database).await?;
    let Some(id) = batch.first().map(|row| row.import_id) else { return Ok(false) };
    batch.retain(|row| row.import_id == id);
    let call = match invitation_import::Entity::find_by_id(id).one(database).await? {
        Some(import) => call_of_inviter(service, &import).await?,
        None => None,
    };
    let mut destinations = Destinations::default();
    for stored in batch {
        let mut defaults = None;
        if let Some(call) = &call {
            let mut row = load(call, &stored)?;
            if let Err(Error::Database(error)) = row.read(service, &mut destinations).await {
                return Err(error);
            }
            defaults = row.defaults;
        }
        // A row that its inviter may not offer now gets no defaults.
        let Defaults { application, application_role } = defaults.unwrap_or_default();
        let update = Entity::update_many()
            .col_expr(Column::DefaultApplicationId, Expr::value(application))
            .col_expr(Column::DefaultApplicationRole, Expr::value(application_role))
            .filter(Column::Id.eq(stored.id))
            .filter(is_unresolved());
        update.exec(service.database.write()).await?;
    }
    Ok(true)
}
