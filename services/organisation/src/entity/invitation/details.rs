use std::collections::{BTreeSet, HashMap, hash_map::Entry};

use kernel::Uuid;
use sea_orm::entity::prelude::*;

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

    /// Finds invitations with two queries, and one for each application of an organisation.
    pub(crate) async fn find_all(
        connection: &db::Connection,
        ids: impl IntoIterator<Item = Uuid>,
    ) -> Result<Vec<Self>, DbErr> {
        let found = db::by_keys::<Entity, _>(connection, &[Column::Id], ids);
        let found = found.find_also_related(organisation::Entity).all(connection).await?;
        let inviters: BTreeSet<_> = found.iter().map(|(it, _)| it.inviter_id).collect();
        let inviters = person::of(connection, &Vec::from_iter(inviters)).await?;
        let mut applications = HashMap::new();
        let mut all = Vec::with_capacity(found.len());
        for (invitation, organisation) in found {
            let Some(organisation) = organisation else { continue };
            let place = invitation.application_id.map(|id| (id, organisation.id));
            if let Some((id, at)) = place
                && let Entry::Vacant(new) = applications.entry(place)
            {
                let usable = application::find_usable(connection, id, at).await?;
                new.insert(usable.map(|found| found.application));
            }
            let inviter = inviters.get(&invitation.inviter_id);
            all.push(Self {
                inviter_name: match (inviter, invitation.inviter_kind) {
                    (Some(inviter), _) => inviter.display_name.clone(),
                    (None, super::InviterKind::ServiceAccount) => String::new(),
                    (None, super::InviterKind::Person) => organisation.display_name.clone(),
                },
                inviter_email: inviter
                    .filter(|it| !it.is_suspended)
                    .map(|it| it.email.clone())
                    .unwrap_or_default(),
                organisation_name: organisation.display_name,
                application: applications.get(&place).cloned().flatten(),
                invitation,
            });
        }
        Ok(all)
    }
}
