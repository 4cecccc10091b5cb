//! Ends what a restore may have revived: it could have been used, revoked or stopped after the backup.

use db::Transaction;
use kernel::Time;
use sea_orm::{
    ExprTrait as _, IntoActiveModel as _, Order,
    entity::prelude::*,
    sea_query::{Query, SelectStatement},
};
use service::Infra;

use crate::{
    Identity, TABLES,
    accounts::email_changes::disputes,
    authentication::factors::reset_state,
    clients::service_accounts::begin_session,
    entity::{
        client_session, device_login, former_user, remembered_browser, restore, service_account,
        session,
        ticket::{self, Purpose},
        user,
    },
    error::Error,
    foundation::links::single_use,
};

#[derive(Clone, Copy)]
enum Kind {
    Session,
    ClientSession,
    ServiceAccount,
    DeviceLogin,
    Browser,
    Ticket,
    Replacement,
    FactorReset,
    Dispute,
}

/// Each kind, with its name in the command's output.
const KINDS: [(Kind, &str); 9] = [
    (Kind::Session, "Sessions ended"),
    (Kind::ClientSession, "Sign-ins to applications revoked"),
    (Kind::ServiceAccount, "Service accounts signed out"),
    (Kind::DeviceLogin, "Device logins ended"),
    (Kind::Browser, "Remembered browsers forgotten"),
    (Kind::Ticket, "One-time links and codes expired"),
    (Kind::Replacement, "Email replacements cancelled"),
    (Kind::FactorReset, "MFA resets cancelled"),
    (Kind::Dispute, "Email disputes left to administrators"),
];

/// Ends all sessions and tokens, and the changes that take effect unless a person objects. Returns the name and the
/// number of each kind. Links that are newer than `restored_at` stay. The service must be stopped.
///
/// Events: `identity.session.logout.v1`, `identity.user.changed.v1`, `identity.account.mail.v1`.
pub async fn after_restore(
    infra: &Infra,
    restored_at: Time,
    is_dry_run: bool,
) -> anyhow::Result<Vec<(&'static str, usize)>> {
    let identity = Identity::open(infra, infra.tables(&TABLES).await?)?;
    let mut counts = Vec::new();
    for (kind, name) in KINDS {
        let mut after = Uuid::nil();
        let mut count = 0;
        loop {
            let batch = kind.select_batch(after, restored_at, identity.clock.now());
            let rows = identity.database.read().query_all(&batch).await?;
            let ids: Vec<Uuid> =
                rows.iter().map(|row| row.try_get_by_index(0)).collect::<Result<_, _>>()?;
            let Some(last) = ids.last() else { break };
            after = *last;
            count += ids.len();
            if !is_dry_run {
                let tx = identity.database.begin().await?;
                kind.end(&identity, &tx, &ids).await.map_err(Error::into_db_error)?;
                tx.commit().await?;
            }
        }
        counts.push((name, count));
    }
    if !is_dry_run {
        former_user::repeat_erasures(identity.database.write()).await?;
        let row = restore::Model { id: identity.clock.new_id(), created_at: identity.clock.now() };
        let insert = restore::Entity::insert(row.into_active_model());
        insert.exec_without_returning(identity.database.write()).await?;
    }
    Ok(counts)
}

impl Kind {
    /// Selects the identifiers of the next rows to end.
    fn select_batch(self, after: Uuid, restored_at: Time, now: Time) -> SelectStatement {
        let is_unused =
            ticket::Column::UsedAt.is_null().and(ticket::Column::CreatedAt.lte(restored_at));
        let mut select = Query::select();
        match self {
            Self::Session => select
                .from(session::Entity)
                .and_where(session::Column::RevokedAt.is_null())
                .and_where(session::Column::Generation.ne(session::SERVICE)),
            Self::ClientSession => select
                .from(client_session::Entity)
                .and_where(client_session::Column::RevokedAt.is_null()),
            Self::ServiceAccount => select
                .from(service_account::Entity)
                .and_where(service_account::Column::SessionId.is_not_null()),
            Self::DeviceLogin => select.from(device_login::Entity),
            Self::Browser => select.from(remembered_browser::Entity),
            // Undo links and notices stay. They protect the account's owner, who cannot ask for them again.
            Self::Ticket => select
                .from(ticket::Entity)
                .and_where(is_unused.and(ticket::Column::ExpiresAt.gt(now)))
                .and_where(
                    ticket::Column::Purpose.is_not_in([Purpose::UndoEmail, Purpose::FactorNotice]),
                ),
            Self::Replacement => select
                .from(ticket::Entity)
                .and_where(is_unused.and(ticket::Column::Replacement.ne(""))),
            Self::FactorReset => select.from(user::Entity).and_where(
                user::Column::ResetDueAt
                    .is_not_null()
                    .or(user::Column::ResetRequesterId.is_not_null()),
            ),
            Self::Dispute => {
                select.from(user::Entity).and_where(user::Column::DisputeEndsAt.is_not_null())
            }
        };
        select.column("id").and_where(Expr::col("id").gt(after));
        select.order_by("id", Order::Asc).limit(session::PART as u64).take()
    }

    async fn end(self, identity: &Identity, tx: &Transaction, ids: &[Uuid]) -> Result<(), Error> {
        let now = identity.clock.now();
        let is_listed = Expr::col("id").is_in(ids.iter().copied());
        match self {
            Self::Session => {
                session::lock_and_end(tx, session::Entity::find().filter(is_listed), now).await?;
                identity.tell_applications(tx, ids).await?;
            }
            Self::ClientSession => client_session::revoke(tx, is_listed, now).await?,
            Self::ServiceAccount => {
                for account in service_account::Entity::find().filter(is_listed).all(&**tx).await? {
                    session::end(tx, account.session_id.unwrap_or_default(), now).await?;
                    let session_id = Some(begin_session(identity, tx, account.id).await?);
                    let renewed = service_account::Model { session_id, ..account };
                    let update = renewed.into_active_model().reset_all();
                    service_account::Entity::update(update).exec(&**tx).await?;
                }
            }
            Self::DeviceLogin => {
                device_login::Entity::delete_many().filter(is_listed).exec(&**tx).await?;
            }
            Self::Browser => {
                remembered_browser::Entity::delete_many().filter(is_listed).exec(&**tx).await?;
            }
            // Not marked as used: a used registration link proves its address.
            Self::Ticket => {
                let update = ticket::Entity::update_many().filter(is_listed);
                update.col_expr(ticket::Column::ExpiresAt, Expr::value(now)).exec(&**tx).await?;
            }
            // Not expired: that would replace the address.
            Self::Replacement => {
                single_use::use_where(tx, is_listed, now).await?;
            }
            Self::FactorReset => {
                for user in user::Entity::find().filter(is_listed).all(&**tx).await? {
                    let after = reset_state::end(tx, &user, now).await?;
                    reset_state::save(identity, tx, &user, &after, None).await?;
                }
            }
            Self::Dispute => {
                for user in user::Entity::find().filter(is_listed).all(&**tx).await? {
                    disputes::object(identity, tx, &user).await?;
                }
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests;
