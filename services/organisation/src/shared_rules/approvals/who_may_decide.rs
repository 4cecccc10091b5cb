//! Who may approve or reject an access request. Nobody decides on their own.

use std::collections::HashMap;

use api::organisation::v1::AccessRequest;
use kernel::{Time, Uuid};
use sea_orm::entity::prelude::*;

use crate::{
    domain::{
        permission::Permission,
        rights::{GrantorKind, Rights},
        role::Roles,
    },
    entity::{
        access_request::{Model, find_roles},
        application::{self, UsableApplication},
        applies_below, invitation, membership, role,
    },
    error::Error,
    foundation::grants::{Grantor, Holding, ResolvedOffer},
};

/// The facts about some requests that say who may decide on them.
pub(crate) struct RequestFacts {
    pub now: Time,
    members: HashMap<(Uuid, Uuid), membership::Model>,
    invitations: HashMap<Uuid, invitation::Model>,
    roles: role::ByPlace,
    /// The applications of the requests and invitations, by organisation and application.
    applications: HashMap<(Uuid, Uuid), UsableApplication>,
    /// The roles in applications that the invitations offer.
    offered_roles: role::ByPlace,
}

impl RequestFacts {
    /// Reads the facts about these requests. Makes at most six queries, however many requests there are.
    pub(crate) async fn read(
        connection: &db::Connection,
        rows: &[Model],
        now: Time,
    ) -> Result<Self, DbErr> {
        let members = membership::Entity::find()
            .filter(membership::Column::SubjectId.is_in(rows.iter().map(|row| row.requester_id)))
            .filter(
                membership::Column::OrganisationId
                    .is_in(rows.iter().map(|row| row.organisation_id)),
            )
            .all(connection)
            .await?;
        let members = members.into_iter().filter(|it| it.expires_at.is_none_or(|end| end > now));
        let members = members.map(|it| ((it.subject_id, it.organisation_id), it)).collect();
        let invited: Vec<_> = rows.iter().filter_map(|row| row.invitation_id).collect();
        let invitations = match invited.is_empty() {
            true => Vec::new(),
            false => {
                let of_requests = invitation::Column::Id.is_in(invited);
                invitation::Entity::find().filter(of_requests).all(connection).await?
            }
        };
        let requested =
            rows.iter().filter_map(|row| Some((row.organisation_id, row.requested_application()?)));
        let offered =
            invitations.iter().filter_map(|it| Some((it.organisation_id, it.application_id?)));
        let places: Vec<_> = requested.chain(offered).collect();
        let applications = application::find_usable_at_each(connection, &places).await?;
        Ok(Self {
            now,
            members,
            offered_roles: invitation::find_application_roles(connection, &invitations).await?,
            invitations: invitations.into_iter().map(|it| (it.id, it)).collect(),
            roles: find_roles(connection, rows).await?,
            applications,
        })
    }

    /// Returns the people who must not decide on a request: the requester, the person who proposed it, and the
    /// inviter if the request belongs to an invitation.
    pub(crate) fn excluded(&self, found: &Model) -> Vec<Uuid> {
        found.people().chain(self.invitation_of(found).map(|it| it.inviter_id)).collect()
    }

    /// Requires the rights to decide on a request: `requests.decide`, and the right to grant everything that it
    /// asks for. For an application, `applications.grant` is needed as well.
    ///
    /// Returns what an approval gives. `None` if a role or the application no longer exists.
    pub(crate) fn require(
        &self,
        found: &Model,
        subject: Uuid,
        rights: &Rights,
        grantor_kind: GrantorKind,
    ) -> Result<Option<Holding>, Error> {
        if self.excluded(found).contains(&subject) {
            return Err(Error::OwnRequest);
        }
        rights.require(Permission::RequestsDecide)?;
        if found.requested_application().is_some() {
            rights.require(Permission::ApplicationsGrant)?;
        }
        // A suspended root keeps its approvers, who can still reject.
        let rights = &Rights { suspended: false, ..rights.clone() };
        let grantor = Grantor { kind: grantor_kind, rights, to_self: false };
        let until = match self.members.get(&(found.requester_id, found.organisation_id)) {
            Some(member) => member.expires_at,
            None => self.invitation_of(found).and_then(|it| it.membership_expires_at),
        };
        Ok(self.resolve(found).map(|offer| offer.authorise(&grantor, until)).transpose()?)
    }

    /// Returns true if a request asks for a reserved role. `rights` are those of anybody at its organisation.
    pub(super) fn is_for_reserved(&self, found: &Model, rights: &Rights) -> bool {
        self.resolve(found)
            .is_some_and(|offer| offer.roles.iter().any(|role| rights.reserved.contains(role)))
    }

    fn invitation_of(&self, found: &Model) -> Option<&invitation::Model> {
        self.invitations.get(&found.invitation_id?)
    }

    /// Says in a request to which application its invitation also gives access now, and whether access applies below.
    pub(crate) fn name_offered(&self, found: &Model, mut request: AccessRequest) -> AccessRequest {
        if let Some(ResolvedOffer { application: Some(usable), access, .. }) = self.resolve(found) {
            let at = found.organisation_id;
            request.applies_below =
                access.iter().any(|it| applies_below::is_passed_down(it, &usable.application, at));
        }
        match self.offered(found) {
            Some((offered, access)) if !access.is_empty() => AccessRequest {
                offered_application_display_name: offered.application.display_name.clone(),
                offered_application_roles: access.keys(),
                ..request
            },
            _ => request,
        }
    }

    /// Returns the application of a request's invitation, and the roles that an approval gives there.
    fn offered(&self, found: &Model) -> Option<(&UsableApplication, Roles)> {
        let invitation = self.invitation_of(found)?;
        let application = invitation.application_id?;
        let offered = self.applications.get(&(found.organisation_id, application))?;
        let keys = invitation.offered_application_roles().split_whitespace();
        Some((offered, self.offered_roles.find(application, keys)?))
    }

    /// Returns what a request asks for, as it is now. `None` if a role or the application no longer exists.
    fn resolve(&self, found: &Model) -> Option<ResolvedOffer> {
        let at = found.organisation_id;
        let keys = found.roles.split_whitespace();
        if let Some(id) = found.requested_application() {
            let application = Some(self.applications.get(&(at, id))?.clone());
            let access = self.roles.find(id, keys)?;
            return Some(ResolvedOffer { roles: Roles::default(), application, access });
        }
        let (application, access) = self.offered(found).unzip();
        Some(ResolvedOffer {
            roles: self.roles.find(at, keys)?,
            application: application.cloned(),
            access: access.unwrap_or_default(),
        })
    }
}
