//! Grants the offer of an invitation or an access request, and announces that.

use kernel::Uuid;
use sea_orm::DbErr;

use crate::{
    Organisations, access_webhooks,
    announcements::{announce, announce_access, announce_change},
    audit::write::Record,
    change::Change,
    consequences::settlement,
    entity::invitation,
    error::Error,
    grants::{Grantor, Holding, Member, NewMember, bookkeeping, ownership, withdrawal},
};

/// A person who gets roles or access at an organisation.
pub(crate) struct Recipient {
    pub subject: Uuid,
    pub organisation: Uuid,
    pub origin: Origin,
    /// True if the person gets no further role in an application to which they have access.
    pub keeps_access: bool,
}

/// The origin of a grant. The audit log names it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Origin {
    /// An accepted invitation.
    Invitation(Uuid),
    /// An approved access request.
    AccessRequest(Uuid),
}

/// Gives an invitee what an invitation offers.
///
/// A new member gets the roles for the time that the invitation states. An existing membership keeps its
/// validity period, unless it rests on groups. The invitee gets the roles in the application that the invitation
/// names. Without any, they get its default role if it is assigned on invitation and they have no access yet. An
/// invitation takes no role away.
///
/// Other pending invitations of the invitee in the organisation are accepted if they offer nothing more.
/// Events: see [`Recipient`].
pub(crate) async fn fulfil_invitation(
    service: &Organisations,
    change: &Change<'_>,
    found: &invitation::Model,
    grantor: &Grantor<'_>,
    offer: Holding,
) -> Result<(), Error> {
    let subject = found.invitee_id;
    let organisation = found.organisation_id;
    let origin = Origin::Invitation(found.id);
    let keeps_access = found.application_roles.is_empty();
    let invitee = Recipient { subject, organisation, origin, keeps_access };
    invitee.give(service, change, grantor, Holding { validity: found.validity(), ..offer }).await?;
    Ok(settlement::settle_offered(change, subject, organisation).await?)
}

impl Recipient {
    /// Grants an offer to the person.
    ///
    /// A member gets it in addition ([`Grantor::extend`]). Anybody else becomes a member for the time of the offer. An
    /// ended membership is replaced by a new one without the old rights.
    ///
    /// Events: `organisation.membership.created.v1` or `organisation.membership.updated.v1` for roles, and
    /// `organisation.application_access.granted.v1` for access.
    pub(crate) async fn give(
        &self,
        service: &Organisations,
        change: &Change<'_>,
        grantor: &Grantor<'_>,
        mut offer: Holding,
    ) -> Result<(), Error> {
        let mut member = self.lock(change).await?;
        if member.is_none() {
            let new = NewMember {
                subject: self.subject,
                organisation: self.organisation,
                id: service.clock.new_id(),
                is_service_account: false,
                lacks_consent: false,
                joined_at: change.now,
            };
            if grantor.admit(new, offer.clone())?.write(change, change.now).await? {
                return Ok(self.announce(change, &offer, true).await?);
            }
            // Another call has just created the membership.
            member = self.lock(change).await?;
        }
        let member = member.ok_or(Error::EtagMismatch)?;
        if self.keeps_access {
            offer.access.retain(|id, _| !member.holding().access.contains_key(id));
        }
        change.write(&grantor.extend(&member, &offer, change.now)?).await?;
        let before = member.holding();
        // Only such a membership takes the offer's end.
        if before.rests_on_groups()
            && offer.validity.expires_at.is_some()
            && !ownership::lock_and_check_owner(change, member.row(), &before.roles, change.now)
                .await?
        {
            return Err(Error::LastOwner);
        }
        if member.row().lacks_consent && matches!(self.origin, Origin::Invitation(_)) {
            bookkeeping::note_consent(change, member.row()).await?;
        }
        Ok(self.announce(change, &offer, false).await?)
    }

    /// Locks the person's membership. One that has ended is deleted.
    async fn lock(&self, change: &Change<'_>) -> Result<Option<Member>, DbErr> {
        match Member::lock(change, self.subject, self.organisation).await? {
            Some(ended) if ended.row().expires_at.is_some_and(|end| end <= change.now) => {
                access_webhooks::about_member(change, self.subject, self.organisation).await?;
                withdrawal::delete(change, ended.row(), change.now).await?;
                Ok(None)
            }
            member => Ok(member),
        }
    }

    async fn announce(
        &self,
        change: &Change<'_>,
        offer: &Holding,
        is_new: bool,
    ) -> Result<(), DbErr> {
        let Self { subject, organisation, .. } = *self;
        if !offer.roles.is_empty() {
            if is_new {
                let key = "organisation.membership.created.v1";
                announce(change, key, subject, organisation).await?;
            } else {
                let key = "organisation.membership.updated.v1";
                announce_change(change, key, subject, organisation).await?;
            }
            change
                .record(self.record("membership").detail(format!("roles={}", offer.roles)))
                .await?;
        }
        for (application, access) in &offer.access {
            let key = "organisation.application_access.granted.v1";
            announce_access(change, key, (subject, organisation, *application)).await?;
            let details = format!("application={application}\nroles={}", access.roles);
            change.record(self.record("application_access").detail(details)).await?;
        }
        Ok(())
    }

    fn record(&self, kind: &'static str) -> Record {
        let record = Record::of(kind, self.subject, self.organisation);
        match self.origin {
            Origin::Invitation(id) => record.invitation(id),
            Origin::AccessRequest(id) => record.access_request(id),
        }
    }
}
