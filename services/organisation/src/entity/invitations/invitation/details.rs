use std::collections::{HashMap, hash_map::Entry};

use kernel::Uuid;
use sea_orm::{
    ExprTrait as _, FromQueryResult as _, QuerySelect as _, QueryTrait as _, entity::prelude::*,
};

use super::{Column, Entity, Model};
use crate::entity::{application, organisation, person};

/// An invitation with the names that its email and its page show.
pub(crate) struct InvitationDetails {
    pub invitation: Model,
    pub organisation_name: String,
    /// The name of the inviter, who may be a service account. If `people` does not contain the inviter, it is
    /// empty for a service account, and otherwise the name of the organisation.
    pub inviter_name: String,
    /// Empty for a service account, and if the inviter's account is suspended or erased.
    pub inviter_email: String,
    /// The application that the person is invited to, if the organisation can still use it.
    pub application: Option<application::Model>,
}

impl InvitationDetails {
    pub(crate) async fn find(connection: &db::Connection, id: Uuid) -> Result<Option<Self>, DbErr> {
        Ok(Self::find_all(connection, [id]).await?.pop())
    }

    /// Finds invitations with one query, and one for each application of an organisation.
    pub(crate) async fn find_all(
        connection: &db::Connection,
        ids: impl IntoIterator<Item = Uuid>,
    ) -> Result<Vec<Self>, DbErr> {
        let is_inviter = person::Column::UserId.into_expr().equals((Entity, Column::InviterId));
        let inviter = person::Entity::find().select_only().filter(is_inviter);
        let name = inviter.clone().column(person::Column::DisplayName);
        let email =
            inviter.column(person::Column::Email).filter(person::Column::IsSuspended.eq(false));
        let query = db::by_keys::<Entity, _>(connection, &[Column::Id], ids)
            .inner_join(organisation::Entity)
            .column_as(organisation::Column::DisplayName, "organisation_name")
            .expr_as(Expr::from(name.into_query()), "inviter_name")
            .expr_as(Expr::from(email.into_query()), "inviter_email")
            .into_query();
        let found = connection.query_all(&query).await?;
        let mut applications = HashMap::new();
        let mut all = Vec::with_capacity(found.len());
        for row in found {
            let invitation = Model::from_query_result(&row, "")?;
            let organisation_name: String = row.try_get("", "organisation_name")?;
            let inviter_name: Option<String> = row.try_get("", "inviter_name")?;
            let inviter_email: Option<String> = row.try_get("", "inviter_email")?;
            let place = invitation.application_id.map(|id| (id, invitation.organisation_id));
            if let Some((id, at)) = place
                && let Entry::Vacant(new) = applications.entry(place)
            {
                let usable = application::find_usable(connection, id, at).await?;
                new.insert(usable.map(|found| found.application));
            }
            all.push(Self {
                inviter_name: match (inviter_name, invitation.inviter_kind) {
                    (Some(name), _) => name,
                    (None, super::InviterKind::ServiceAccount) => String::new(),
                    (None, super::InviterKind::Person) => organisation_name.clone(),
                },
                inviter_email: inviter_email.unwrap_or_default(),
                organisation_name,
                application: applications.get(&place).cloned().flatten(),
                invitation,
            });
        }
        Ok(all)
    }
}
