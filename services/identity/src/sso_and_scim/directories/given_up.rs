//! Given-up addresses stay protected when their domain leaves the directory: their mailboxes may be successors'.

use db::{DbErr, Transaction};
use kernel::Uuid;
use sea_orm::{ColumnTrait, EntityTrait, QueryFilter, sea_query::Expr};

use crate::entity::{directory, scim_user, user};

/// Notes the given-up addresses at the domains that a directory is about to lose.
///
/// At a domain that returns, the SCIM records decide again.
pub(super) async fn change_domains(
    tx: &Transaction,
    row: &directory::Model,
    new_domains: &[String],
) -> Result<(), DbErr> {
    let domains = row.domains(tx).await?;
    for added in new_domains.iter().filter(|it| !domains.contains(it)) {
        user::Entity::update_many()
            .col_expr(user::Column::GivenUpEmail, Expr::value(None::<String>))
            .filter(user::Column::ProvisionedBy.eq(row.id))
            .filter(user::Column::GivenUpEmail.ends_with(format!("@{added}")))
            .exec(&**tx)
            .await?;
    }
    if domains.iter().all(|it| new_domains.contains(it)) {
        return Ok(());
    }
    let mut after = Uuid::nil();
    loop {
        let records = scim_user::batch_after(tx, row.id, after).await?;
        let Some(last) = records.last() else { return Ok(()) };
        after = last.sort_key;
        let ids = user::Column::Id.is_in(records.iter().map(|it| it.user_id));
        let mut given_up = Vec::new();
        for account in user::Entity::find().filter(ids).all(&**tx).await? {
            if let Some(record) = records.iter().find(|it| it.user_id == account.id)
                && !account.is_at(new_domains)
                && record.has_given_up(&account, &domains)?
            {
                given_up.push(account.id);
            }
        }
        user::Entity::update_many()
            .col_expr(user::Column::GivenUpEmail, Expr::col(user::Column::Email))
            .filter(user::Column::Id.is_in(given_up))
            .exec(&**tx)
            .await?;
    }
}
