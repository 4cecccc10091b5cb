//! Grants the offer of an invitation or an access request.

use kernel::Uuid;
use sea_orm::DbErr;

use crate::{
    entity::invitation,
    error::Error,
    foundation::{
        change::Change,
        grants::{Grantor, Holding, Member, bookkeeping, last_owner},
    },
    shared_rules::consequences::{self, Cause, endings, settlement::Offered},
};

/// A person who gets roles or access at an organisation.
pub(crate) struct Recipient {
    pub subject: Uuid,
    pub organisation: Uuid,
    /// True if existing access to an application stays as it is: the offer then adds no role in that application.
    pub keeps_access: bool,
}

/// Gives an invitee what an invitation offers.
///
/// A new member gets the roles for the period that the invitation states, and the invitation's attributes. An existing
/// member keeps their attributes and roles, and normally their validity period. The exception is a membership whose
/// roles all come from groups: if the offer adds anything, the membership ends no later than the offer does.
///
/// The invitee gets the application roles that the invitation names. If the invitation names none, an invitee without
/// access gets the application's default role, provided that the application has `assign_on_invite`.
pub(crate) async fn fulfil_invitation(
    change: &Change<'_>,
    found: &invitation::Model,
    grantor: &Grantor<'_>,
    offer: Holding,
    offered: Offered,
) -> Result<(), Error> {
    let subject = found.invitee_id;
    let organisation = found.organisation_id;
    let keeps_access = found.application_roles.is_empty();
    let invitee = Recipient { subject, organisation, keeps_access };
    let offer =
        Holding { validity: found.validity(), attributes: found.member_attributes(), ..offer };
    invitee
        .give(change, grantor, offer, Cause::Invitation(found.id, offered.without(found.id)))
        .await
}

impl Recipient {
    /// Grants an offer to the person.
    ///
    /// A member gets it in addition ([`Grantor::extend`]). Anybody else becomes a member for the time of the offer. An
    /// ended membership is replaced by a new one without the old rights.
    pub(crate) async fn give(
        &self,
        change: &Change<'_>,
        grantor: &Grantor<'_>,
        mut offer: Holding,
        cause: Cause<'_>,
    ) -> Result<(), Error> {
        let mut member = self.lock(change).await?;
        if member.is_none() {
            let new = change.new_member(self.subject, self.organisation);
            match change.write(&grantor.admit(new, offer.clone())?).await {
                // Another call has just created the membership.
                Err(Error::AlreadyMember { .. }) => member = self.lock(change).await?,
                difference => return Ok(consequences::apply(change, difference?, cause).await?),
            }
        }
        let member = member.ok_or(Error::EtagMismatch)?;
        if self.keeps_access {
            offer.access.retain(|id, _| !member.holding().access.contains_key(id));
        }
        let difference = change.write(&grantor.extend(&member, &offer, change.now)?).await?;
        let before = member.holding();
        // A membership whose roles all come from groups takes on the offer's expiry date. That must not leave the
        // organisation without a permanent owner.
        if before.rests_on_groups()
            && offer.validity.expires_at.is_some()
            && !last_owner::lock_and_check_owner(change, member.row(), &before.roles, change.now)
                .await?
        {
            return Err(Error::LastOwner);
        }
        if member.row().lacks_consent && matches!(cause, Cause::Invitation(..)) {
            bookkeeping::note_consent(change, member.row()).await?;
        }
        Ok(consequences::apply(change, difference, cause).await?)
    }

    /// Locks the person's membership. One that has ended is deleted.
    async fn lock(&self, change: &Change<'_>) -> Result<Option<Member>, DbErr> {
        match Member::lock(change, self.subject, self.organisation).await? {
            Some(ended) if ended.row().expires_at.is_some_and(|end| end <= change.now) => {
                endings::end(change, ended.row(), Cause::Renewal).await?;
                Ok(None)
            }
            member => Ok(member),
        }
    }
}
