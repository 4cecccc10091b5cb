use kernel::{Time, Uuid};
use sea_orm::{
    ExprTrait as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{Expr, OnConflict, Query},
};

use super::{Difference, Replacement};
use crate::entity::{
    ancestor,
    application_access::{self, Column as Access},
    feed_queue, membership, membership_role,
};

impl Replacement {
    /// Exchanges a role for the members of an organisation, and of those below it.
    pub(crate) async fn write_below(
        &self,
        tx: &db::Transaction,
        top: Uuid,
        now: Time,
    ) -> Result<Difference, DbErr> {
        use membership_role::Column as HeldRole;
        let is_held = HeldRole::RoleId
            .eq(self.old())
            .and(HeldRole::OrganisationId.in_subquery(ancestor::subtree(top)));
        let holders = membership_role::Entity::find()
            .select_only()
            .columns([HeldRole::SubjectId, HeldRole::OrganisationId])
            .filter(is_held.clone());
        let key = [HeldRole::SubjectId, HeldRole::OrganisationId, HeldRole::RoleId];
        let rows = holders.clone().expr(Expr::value(self.role().id)).column(HeldRole::IsFromGroup);
        let insert = Query::insert()
            .into_table(membership_role::Entity)
            .columns(key.into_iter().chain([HeldRole::IsFromGroup]))
            .select_from(rows.into_query())
            .map_err(|error| DbErr::Custom(error.to_string()))?
            .on_conflict(prefer_direct(key, HeldRole::IsFromGroup))
            .to_owned();
        tx.execute(&insert).await?;
        let key = [membership::Column::SubjectId, membership::Column::OrganisationId]
            .map(|it| it.into_expr());
        let is_holder = Expr::tuple(key).in_subquery(holders.into_query());
        membership::Entity::update_many()
            .col_expr(membership::Column::Version, Expr::col(membership::Column::Version).add(1))
            .col_expr(membership::Column::UpdatedAt, Expr::value(now))
            .filter(is_holder.clone())
            .exec(&**tx)
            .await?;
        feed_queue::add_members(tx, is_holder, None).await?;
        membership_role::Entity::delete_many().filter(is_held).exec(&**tx).await?;
        Ok(Difference::default())
    }

    /// Exchanges a role of an application for all who have it.
    pub(crate) async fn write_access(&self, tx: &db::Transaction) -> Result<Difference, DbErr> {
        self.exchange(tx, Access::RoleId.eq(self.old())).await
    }

    /// Exchanges a role of an application for one batch of its holders. Does nothing if fewer are left.
    pub(crate) async fn write_batch(
        &self,
        tx: &db::Transaction,
    ) -> Result<Option<Difference>, DbErr> {
        match application_access::batch(tx, Access::RoleId.eq(self.old())).await? {
            Some(batch) => self.exchange(tx, batch).await.map(Some),
            None => Ok(None),
        }
    }

    async fn exchange(&self, tx: &db::Transaction, which: Expr) -> Result<Difference, DbErr> {
        let copied = [Access::CreatedAt, Access::GrantedAt, Access::IsFromGroup];
        let holders = Query::select()
            .columns([Access::SubjectId, Access::OrganisationId, Access::ApplicationId])
            .expr(Expr::value(self.role().id))
            .columns(copied)
            .from(application_access::Entity)
            .and_where(which.clone())
            .to_owned();
        let key =
            [Access::SubjectId, Access::OrganisationId, Access::ApplicationId, Access::RoleId];
        let insert = Query::insert()
            .into_table(application_access::Entity)
            .columns(key.into_iter().chain(copied))
            .select_from(holders)
            .map_err(|error| DbErr::Custom(error.to_string()))?
            .on_conflict(prefer_direct(key, Access::IsFromGroup))
            .to_owned();
        tx.execute(&insert).await?;
        feed_queue::add_access(tx, which.clone(), None).await?;
        let old = application_access::Entity::delete_many().filter(which);
        old.exec(&**tx).await?;
        Ok(Difference::default())
    }
}

/// For a holder of both roles, the remaining one counts as granted directly if either did.
fn prefer_direct<C: ColumnTrait, const N: usize>(key: [C; N], is_from_group: C) -> OnConflict {
    let is_direct = Expr::col(("excluded", is_from_group)).eq(false);
    OnConflict::columns(key).update_column(is_from_group).action_and_where(is_direct).to_owned()
}
