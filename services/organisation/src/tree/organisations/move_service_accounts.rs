//! The service accounts that a move takes away from the organisation that they are bound to.

use std::collections::{BTreeSet, HashMap};

use kernel::parse_id;
use sea_orm::{QueryOrder as _, entity::prelude::*};

use crate::{
    Organisations,
    entity::{
        ancestor,
        membership::{Column, Entity, Model},
    },
    error::Error,
    foundation::call::Call,
    members::memberships::accounts::account_of,
};

/// The organisation that each service account of a subtree is bound to, if any.
#[derive(Default)]
pub(crate) struct Bindings(HashMap<Uuid, Option<Uuid>>);

impl Bindings {
    /// Asks the identity service, so it comes before the transaction. It asks nothing for a caller who may not move.
    pub(super) async fn read(
        service: &Organisations,
        call: &Call,
        top: Uuid,
    ) -> Result<Self, Error> {
        let database = service.database.read();
        let mut bindings = Self::default();
        if service.rights(call, database, top).await?.require_to_move().is_err() {
            return Ok(bindings);
        }
        let members = service_accounts(top).all(database).await?;
        for id in BTreeSet::from_iter(members.iter().map(|it| it.subject_id)) {
            let bound_to = match account_of(service, id, true).await {
                Err(Error::UserNotFound) => None,
                account => parse_id(&account?.made_for).ok(),
            };
            bindings.0.insert(id, bound_to);
        }
        Ok(bindings)
    }

    /// Returns the memberships in a subtree whose accounts are bound to one of the organisations that it has `left`.
    ///
    /// Fails with [`Error::EtagMismatch`] if another service account has joined since [`Self::read`].
    pub(super) async fn ending(
        &self,
        connection: &db::Connection,
        top: Uuid,
        left: &[Uuid],
    ) -> Result<Vec<Model>, Error> {
        let mut ending = Vec::new();
        for member in service_accounts(top).all(connection).await? {
            let bound_to = self.0.get(&member.subject_id).ok_or(Error::EtagMismatch)?;
            if bound_to.is_some_and(|id| left.contains(&id)) {
                ending.push(member);
            }
        }
        Ok(ending)
    }
}

fn service_accounts(top: Uuid) -> Select<Entity> {
    Entity::find()
        .filter(Column::OrganisationId.in_subquery(ancestor::subtree(top)))
        .filter(Column::IsServiceAccount.eq(true))
        .order_by_asc(Column::SubjectId)
        .order_by_asc(Column::OrganisationId)
}
