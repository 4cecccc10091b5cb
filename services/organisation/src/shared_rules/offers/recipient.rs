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
    /// If true, and the person already has access to an offered application, they get no further role in it.
    pub keeps_access: bool,
}

/// Gives an invitee what an invitation offers.
///
/// A new member gets the invitation's roles, attributes and validity period. An existing member gets the roles in
/// addition to their own, and keeps their attributes. The new roles never last longer than offered
/// ([`Holding::accepting`]).
///
/// The invitee also gets the application roles that the invitation names. If it names none, an invitee without access
/// gets the default role that the invitation has stored.
///
/// `open_invitations` are the invitee's pending and expired invitations to this organisation, which the caller has
/// locked. Those that the grant makes unnecessary are closed.
pub(crate) async fn fulfil_invitation(
    change: &Change<'_>,
    accepted: &invitation::Model,
    grantor: &Grantor<'_>,
    offer: Holding,
    open_invitations: Offered,
) -> Result<(), Error> {
    let subject = accepted.invitee_id;
    let organisation = accepted.organisation_id;
    let keeps_access = accepted.application_roles.is_empty();
    let invitee = Recipient { subject, organisation, keeps_access };
    let offer = Holding {
        validity: accepted.validity(),
        attributes: accepted.member_attributes(),
        ..offer
    };
    let other_invitations = open_invitations.without(accepted.id);
    invitee.give(change, grantor, offer, Cause::Invitation(accepted, other_invitations)).await
}

impl Recipient {
    /// Grants an offer to the person.
    ///
    /// A member gets the offer in addition to what they have ([`Grantor::extend`]). Anybody else becomes a member for
    /// the offer's validity period. An expired membership is replaced by a new one, without the old roles.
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
                Ok(difference) => return Ok(consequences::apply(change, difference, cause).await?),
                // A concurrent call has just created the membership, so add the offer to that one.
                Err(Error::AlreadyMember { .. }) => member = self.lock(change).await?,
                Err(error) => return Err(error),
            }
        }
        let member = member.ok_or(Error::EtagMismatch)?;
        if self.keeps_access {
            offer.access.retain(|id, _| !member.holding().access.contains_key(id));
        }
        let difference = change.write(&grantor.extend(&member, &offer, change.now)?).await?;
        let before = member.holding();
        // If all of the member's roles came from groups, the membership now expires with the offer. Refuse that if it
        // would leave the organisation without a permanent owner.
        if before.rests_on_groups()
            && offer.validity.expires_at.is_some()
            && !last_owner::lock_and_check_owner(change, member.row(), &before.roles, change.now)
                .await?
        {
            return Err(Error::LastOwner);
        }
        // A member who was added without being asked agrees to the membership by accepting an invitation.
        if member.row().lacks_consent && matches!(cause, Cause::Invitation(..)) {
            bookkeeping::note_consent(change, member.row()).await?;
        }
        Ok(consequences::apply(change, difference, cause).await?)
    }

    /// Locks and returns the person's membership. An expired membership is deleted, and `None` is returned.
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
