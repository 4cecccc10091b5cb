use std::collections::BTreeSet;

use kernel::{Time, Uuid};
use sea_orm::{
    ExprTrait as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{Expr, OnConflict, Query},
};

use super::{Difference, Effect, MemberKey, Replacement};
use crate::{
    domain::{role::Roles, validity::Validity},
    entity::{
        ancestor,
        application_access::{self, Column as Access},
        feed_queue, membership,
        membership_role::{self, Column as HeldRole},
        role,
    },
};

impl Replacement {
    /// Exchanges a role for one with the same key, for the members of an organisation and of those below it.
    pub(crate) async fn write_below(
        &self,
        tx: &db::Transaction,
        top: Uuid,
        now: Time,
    ) -> Result<Difference, DbErr> {
        let is_held = HeldRole::RoleId
            .eq(self.old())
            .and(HeldRole::OrganisationId.in_subquery(ancestor::subtree(top)));
        self.exchange_held(tx, is_held, now).await.map(|()| Difference::default())
    }

    /// Exchanges a role that is being deleted for one batch of its holders. Does nothing if fewer are left.
    ///
    /// The `caller` keeps the role until [`Self::write_rest`], because they may need it to finish.
    pub(crate) async fn write_batch(
        &self,
        tx: &db::Transaction,
        old: &role::Model,
        caller: Uuid,
        now: Time,
    ) -> Result<Option<Difference>, DbErr> {
        let batch = if old.is_application_role {
            application_access::batch(tx, Access::RoleId.eq(old.id)).await?
        } else {
            let held = membership_role::Entity::find()
                .filter(HeldRole::RoleId.eq(old.id))
                .filter(HeldRole::SubjectId.ne(caller));
            application_access::batch_of(tx, held, HeldRole::SubjectId).await?
        };
        match batch {
            Some(batch) => self.write_for(tx, old, batch, now).await.map(Some),
            None => Ok(None),
        }
    }

    /// Exchanges a role that is being deleted for the holders that no batch has reached.
    pub(crate) async fn write_rest(
        &self,
        tx: &db::Transaction,
        old: &role::Model,
        now: Time,
    ) -> Result<Difference, DbErr> {
        self.write_for(tx, old, Expr::value(true), now).await
    }

    async fn write_for(
        &self,
        tx: &db::Transaction,
        old: &role::Model,
        which: Expr,
        now: Time,
    ) -> Result<Difference, DbErr> {
        let holders;
        if old.is_application_role {
            let which = Access::RoleId.eq(old.id).and(which);
            let columns = [Access::SubjectId, Access::OrganisationId, Access::RoleId];
            holders = self.find_holders::<application_access::Entity>(tx, columns, &which).await?;
            self.exchange_access(tx, which).await?;
        } else {
            let which = HeldRole::RoleId.eq(old.id).and(which);
            let columns = [HeldRole::SubjectId, HeldRole::OrganisationId, HeldRole::RoleId];
            holders = self.find_holders::<membership_role::Entity>(tx, columns, &which).await?;
            self.exchange_held(tx, which, now).await?;
        }
        let effects = holders.into_iter().map(|(key, had_both)| (key, self.effect(old, had_both)));
        Ok(Difference(effects.collect()))
    }

    /// Returns the members whom a condition selects, each with true if they have the new role already.
    async fn find_holders<E: EntityTrait>(
        &self,
        tx: &db::Transaction,
        [subject, organisation, role]: [E::Column; 3],
        which: &Expr,
    ) -> Result<Vec<(MemberKey, bool)>, DbErr> {
        let members = || E::find().select_only().columns([subject, organisation]);
        let holders = members().filter(which.clone());
        let key = Expr::tuple([subject, organisation].map(|column| column.into_expr()));
        let with_both = members()
            .filter(ColumnTrait::eq(&role, self.role().id))
            .filter(key.in_subquery(holders.clone().into_query()));
        let with_both = BTreeSet::<MemberKey>::from_iter(with_both.into_tuple().all(&**tx).await?);
        let holders = BTreeSet::<MemberKey>::from_iter(holders.into_tuple().all(&**tx).await?);
        Ok(holders.into_iter().map(|key| (key, with_both.contains(&key))).collect())
    }

    fn effect(&self, old: &role::Model, had_both: bool) -> Effect {
        let roles = Roles::from_iter([self.role().clone()]);
        if old.is_application_role {
            return Effect::AccessGranted {
                application: old.owner_id,
                added: if had_both { Roles::default() } else { roles.clone() },
                roles,
                lost: Roles::from_iter([old.role()]),
                is_demotion: false,
            };
        }
        Effect::Updated {
            before: had_both.then(|| self.role().clone()).into_iter().chain([old.role()]).collect(),
            after: roles.clone(),
            roles,
            validity_before: Validity::default(),
            validity: Validity::default(),
            earlier_end: None,
        }
    }

    async fn exchange_held(
        &self,
        tx: &db::Transaction,
        is_held: Expr,
        now: Time,
    ) -> Result<(), DbErr> {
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
        membership_role::Entity::delete_many().filter(is_held).exec(&**tx).await.map(drop)
    }

    async fn exchange_access(&self, tx: &db::Transaction, which: Expr) -> Result<(), DbErr> {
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
        old.exec(&**tx).await.map(drop)
    }
}

/// For a holder of both roles, the remaining one counts as granted directly if either did.
fn prefer_direct<C: ColumnTrait, const N: usize>(key: [C; N], is_from_group: C) -> OnConflict {
    let is_direct = Expr::col(("excluded", is_from_group)).eq(false);
    OnConflict::columns(key).update_column(is_from_group).action_and_where(is_direct).to_owned()
}
