use api::organisation::v1::{MoveMembershipRequest, MoveMembershipResponse};
use kernel::{AuditAction, Fields, parse_id};

use super::{admission::Admission, departure, view, who_may_change::Rules};
use crate::{
    Organisations,
    domain::permission::Permission,
    error::Error,
    foundation::{
        call::Call,
        grants::{Holding, Member},
    },
    shared_rules::consequences::settlement,
};

/// Moves a member to another organisation: an addition and a removal in one transaction, with the checks of both.
///
/// The member keeps their roles, dates, attributes, a suspension, and the applications that they can use there.
pub(crate) async fn move_to(
    service: &Organisations,
    call: &Call,
    request: MoveMembershipRequest,
) -> Result<MoveMembershipResponse, Error> {
    let MoveMembershipRequest { organisation_id, user_id, new_organisation_id, request_id: _ } =
        request;
    let mut fields = Fields::default();
    let from = fields.read("organisation_id", parse_id(&organisation_id));
    let subject = fields.read("user_id", parse_id(&user_id));
    let to = fields.read("new_organisation_id", parse_id(&new_organisation_id));
    let (Some(from), Some(subject), Some(to)) = (from, subject, to) else {
        return Err(Error::Invalid(fields));
    };
    let database = service.database.read();
    let rights = service.rights(call, database, from).await?;
    rights.require(Permission::MembersRemove)?;
    let there = service.rights(call, database, to).await?;
    there.require(Permission::MembersCreate)?;
    // The action is that of a removal, but a move also gives.
    rights.require_not_archived()?;
    there.require_not_archived()?;
    departure::require_tenants(from, to)?;
    let Some(member) = Member::read(database, subject, from).await? else {
        service.replay_if_repeated(call).await?;
        return Err(Error::MembershipNotFound);
    };
    Rules { call, rights: &rights, member: &member, now: service.clock.now() }.remove()?;
    let Holding { roles, validity, attributes, .. } = member.holding().clone();
    let offer = Holding { attributes, ..Holding::new(roles, validity) };
    let is_service_account = member.row().is_service_account;
    let admission =
        Admission::prepare(service, call, &there, (subject, to), is_service_account, &offer)
            .await?;
    // Each organisation's audit log, and its replay after a restore, sees an ordinary addition or removal.
    let mut addition = call.for_row();
    addition.action = AuditAction::MembersCreate;

    let mut change = service.begin(call).await?;
    let offered = settlement::lock_offered_for_move(&change, subject, from, to).await?;
    let now = change.now;
    let member = Member::lock(&change, subject, from).await?;
    let member = member.filter(|it| it.row().expires_at.is_none_or(|end| end > now));
    let mut held = departure::describe(call, &member.ok_or(Error::MembershipNotFound)?, now);
    held.organisation_id = to;
    held.valid_from.take_if(|start| *start <= now);
    let offer = departure::lock_holding(&change, &held).await?;
    // The addition comes first, because the old membership stands for the person's consent.
    change.act_for(&addition);
    admission.write(&change, call, offer, offered, true).await?;
    change.act_for(call);
    let rights = service.rights(call, &change, from).await?;
    departure::end(call, &change, &rights, subject, from, Some(to)).await?;
    let membership = view::find_proto(&change, subject, to, now).await?;
    change.commit(MoveMembershipResponse { membership }).await
}
