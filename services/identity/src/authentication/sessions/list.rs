use std::collections::HashMap;

use api::identity::v1::{ListSessionsRequest, ListSessionsResponse, Session, SessionApplication};
use db::PageRequest;
use kernel::Fields;
use sea_orm::{ExprTrait as _, QuerySelect as _, entity::prelude::*};
use service::Caller;

use super::own_session;
use crate::{
    Identity,
    entity::{
        client_session,
        session::{self, Column},
    },
    error::Error,
};

/// Lists the sessions of the caller, the newest first, with the applications that they have signed in to.
///
/// Sessions that have ended are there for a day, if the caller wants to see them.
pub(crate) async fn list(
    identity: &Identity,
    caller: &Caller,
    request: ListSessionsRequest,
) -> Result<ListSessionsResponse, Error> {
    let ListSessionsRequest { page_size, page_token, show_ended } = request;
    let current = own_session(caller)?;
    let mut fields = Fields::default();
    let order = "created_at desc";
    let page = PageRequest::parse_ordered(&mut fields, page_size, &page_token, order, &[]);
    let page = page.ok_or(Error::Invalid(fields))?;
    let (database, now) = (identity.database.read(), identity.clock.now());
    let shown = match show_ended {
        true => {
            let is_shown = Column::RevokedAt.is_not_null().or(Column::ExpiresAt.gt(now));
            session::Entity::find().filter(is_shown)
        }
        false => session::open(now),
    };
    let own = shown.filter(Column::UserId.eq(caller.subject));
    let rows = page.apply(own, None::<Column>, Column::Id).all(database).await?;
    let page = page.cut(rows, |row| row.id);
    let ids = page.rows.iter().map(|row| row.id).collect();
    let mut applications = find_applications(database, ids).await?;
    let sessions = page.rows.into_iter().map(|row| Session {
        is_current: row.id == current,
        id: row.id.to_string(),
        device_name: row.device_name,
        created_at: Some(api::timestamp(row.created_at)),
        last_used_at: Some(api::timestamp(row.last_used_at)),
        ended_at: row.revoked_at.map(api::timestamp),
        applications: applications.remove(&row.id).unwrap_or_default(),
    });
    Ok(ListSessionsResponse { sessions: sessions.collect(), next_page_token: page.next_page_token })
}

/// Returns the applications that people have signed in to with these sessions, in the order of their names.
async fn find_applications(
    connection: &db::Connection,
    sessions: Vec<Uuid>,
) -> Result<HashMap<Uuid, Vec<SessionApplication>>, DbErr> {
    use client_session::Column;
    let found = client_session::Entity::find()
        .select_only()
        .columns([
            Column::SessionId,
            Column::ApplicationId,
            Column::ApplicationName,
            Column::LogoutConfirmedAt,
        ])
        .distinct()
        .filter(Column::SessionId.is_in(sessions))
        .filter(Column::Generation.gt(0));
    let mut found: Vec<(Uuid, Uuid, String, Option<DateTimeUtc>)> =
        found.into_tuple().all(connection).await?;
    found.sort_by_cached_key(|(_, _, name, _)| kernel::sort_key(name));
    let mut by_session = HashMap::<_, Vec<SessionApplication>>::new();
    for (session, id, display_name, confirmed_at) in found {
        let (application_id, known) = (id.to_string(), by_session.entry(session).or_default());
        let logout_confirmed_at = confirmed_at.map(api::timestamp);
        // An application has two rows if it was renamed, or if it knows the session by two names (`sid`).
        match known.iter_mut().find(|it| it.application_id == application_id) {
            Some(other) if logout_confirmed_at.is_none() => other.logout_confirmed_at = None,
            Some(_) => {}
            None => {
                known.push(SessionApplication {
                    application_id,
                    display_name,
                    logout_confirmed_at,
                });
            }
        }
    }
    Ok(by_session)
}
