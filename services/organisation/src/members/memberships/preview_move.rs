use api::organisation::v1::{PreviewMembershipMoveRequest, PreviewMembershipMoveResponse};
use kernel::{Fields, Malformed, Uuid, parse_id};

use super::{
    accounts::{Account, account_of},
    admission::{require_admissible, require_grantable},
    consent::Addition,
    departure, parse_key,
    who_may_change::Rules,
};
use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{membership, removal},
    error::Error,
    foundation::{
        call::Call,
        grants::{Member, last_owner::is_last_owner},
    },
};

/// Organisations in one preview of a member's move.
const MAX_DESTINATIONS: usize = 100;

/// Says for each of several organisations why a member cannot move there. Needs `members.remove` at their own.
pub(crate) async fn preview_move(
    service: &Organisations,
    call: &Call,
    request: PreviewMembershipMoveRequest,
) -> Result<PreviewMembershipMoveResponse, Error> {
    let PreviewMembershipMoveRequest { organisation_id, user_id, new_organisation_ids } = request;
    let (from, subject) = parse_key(&organisation_id, &user_id)?;
    let destinations =
        Fields::only("new_organisation_ids", parse_destinations(&new_organisation_ids))?;

    let database = service.database.read();
    let now = service.clock.now();
    let rights = service.rights(call, database, from).await?;
    rights.require(Permission::MembersRemove)?;
    let member = Member::read(database, subject, from).await?;
    let member = member.filter(|it| it.row().expires_at.is_none_or(|end| end > now));
    let member = &member.ok_or(Error::MembershipNotFound)?;
    Rules { call, rights: &rights, member, now }.remove()?;
    if is_last_owner(database, member, now).await? {
        return Err(Error::LastOwner);
    }
    let account = account_of(service, subject, member.row().is_service_account).await?;

    let mut obstacles = Vec::new();
    for to in destinations {
        obstacles.push(match require_destination(service, call, member, &account, to).await {
            Ok(()) => String::new(),
            Err(error) => error.reason().ok_or(error)?.to_string(),
        });
    }
    Ok(PreviewMembershipMoveResponse { obstacles })
}

fn parse_destinations(ids: &[String]) -> Result<Vec<Uuid>, Malformed> {
    if ids.len() > MAX_DESTINATIONS {
        return Err(Malformed("at most 100 organisations"));
    }
    ids.iter().map(|id| parse_id(id)).collect()
}

async fn require_destination(
    service: &Organisations,
    call: &Call,
    member: &Member,
    account: &Account,
    organisation: Uuid,
) -> Result<(), Error> {
    let database = service.database.read();
    let now = service.clock.now();
    let subject = member.row().subject_id;
    let rights = &service.rights(call, database, organisation).await?;
    rights.require(Permission::MembersCreate)?;
    departure::require_tenants(member.row().organisation_id, organisation)?;
    if membership::find_not_ended(database, subject, organisation, now).await?.is_some() {
        return Err(Error::AlreadyMember { user: Some(subject) });
    }
    let addition = Addition { call, rights, subject, organisation, now };
    require_admissible(database, &addition, account, member.row().is_service_account).await?;
    let held =
        removal::Model { organisation_id: organisation, ..departure::describe(call, member, now) };
    require_grantable(call, rights, subject, &departure::find_holding(database, &held).await?)
}
