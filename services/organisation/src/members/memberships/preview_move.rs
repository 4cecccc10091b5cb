use api::organisation::v1::{PreviewMembershipMoveRequest, PreviewMembershipMoveResponse};
use kernel::{Fields, Malformed, Uuid, parse_id};
use sea_orm::{ColumnTrait as _, DbErr, EntityTrait as _, QueryFilter as _};

use super::{
    accounts::{Account, account_of},
    admission::{require_admissible, require_grantable},
    consent::{Addition, require_no_approval},
    departure, parse_key,
    who_may_change::Rules,
};
use crate::{
    Organisations,
    domain::{invitation_policy::InvitationPolicy, permission::Permission, rights::Rights},
    entity::{membership, organisation, removal},
    error::Error,
    foundation::{
        call::Call,
        grants::{Holding, Member, last_owner::is_last_owner},
    },
    shared_rules::offers::require_domain,
};

/// Organisations in one preview of a member's move.
const MAX_DESTINATIONS: usize = 100;

/// Internal: full checks of destinations with `stop_early`. Each costs about ten statements.
const MAX_FULL_CHECKS: usize = 5;

/// Says for each of several organisations why a member cannot move there. Needs `members.remove` at their own.
pub(crate) async fn preview_move(
    service: &Organisations,
    call: &Call,
    request: PreviewMembershipMoveRequest,
) -> Result<PreviewMembershipMoveResponse, Error> {
    let PreviewMembershipMoveRequest { organisation_id, user_id, new_organisation_ids, stop_early } =
        request;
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
    let mut full_checks = 0;
    for to in Destination::read_all(service, call, subject, destinations).await? {
        let mut outcome = to.require_open(call, member, &account);
        if outcome.is_ok() {
            full_checks += 1;
            outcome = to.check_fully(service, call, member, &account).await;
        }
        let is_last = stop_early && (outcome.is_ok() || full_checks == MAX_FULL_CHECKS);
        obstacles.push(match outcome {
            Ok(()) => String::new(),
            Err(error) => error.reason().ok_or(error)?.to_string(),
        });
        if is_last {
            break;
        }
    }
    Ok(PreviewMembershipMoveResponse { obstacles })
}

fn parse_destinations(ids: &[String]) -> Result<Vec<Uuid>, Malformed> {
    if ids.len() > MAX_DESTINATIONS {
        return Err(Malformed("at most 100 organisations"));
    }
    ids.iter().map(|id| parse_id(id)).collect()
}

/// An organisation that the member might join.
struct Destination {
    id: Uuid,
    /// The caller's rights there.
    rights: Rights,
    policy: InvitationPolicy,
    has_member: bool,
}

impl Destination {
    /// Reads any number of destinations with three queries.
    async fn read_all(
        service: &Organisations,
        call: &Call,
        subject: Uuid,
        ids: Vec<Uuid>,
    ) -> Result<Vec<Self>, DbErr> {
        let database = service.database.read();
        let now = service.clock.now();
        let pairs = Vec::from_iter(ids.iter().map(|id| (call.subject, *id)));
        let held = membership::rights_of_all(database, &pairs, now).await?;
        let bounds = call.bounds(database, &ids).await?;
        let chains = organisation::chains(database, ids.clone()).await?;
        let mut joined = membership::Entity::find()
            .filter(membership::Column::SubjectId.eq(subject))
            .filter(membership::Column::OrganisationId.is_in(ids.clone()))
            .all(database)
            .await?;
        joined.retain(|it| it.expires_at.is_none_or(|end| end > now));
        let build = |id: Uuid| Self {
            id,
            rights: bounds.usable(held.get(&(call.subject, id)).cloned().unwrap_or_default(), id),
            policy: organisation::invitation_policy_of(
                chains.get(&id).cloned().unwrap_or_default(),
            ),
            has_member: joined.iter().any(|it| it.organisation_id == id),
        };
        Ok(ids.into_iter().map(build).collect())
    }

    /// Makes the checks that need no further query. They find the usual refusals.
    fn require_open(&self, call: &Call, member: &Member, account: &Account) -> Result<(), Error> {
        let row = member.row();
        self.rights.require(Permission::MembersCreate)?;
        departure::require_tenants(row.organisation_id, self.id)?;
        let Holding { roles, validity, attributes, .. } = member.holding().clone();
        let offer = Holding { attributes, ..Holding::new(roles, validity) };
        require_grantable(call, &self.rights, row.subject_id, &offer)?;
        if self.has_member {
            return Err(Error::AlreadyMember { user: Some(row.subject_id) });
        }
        if !row.is_service_account {
            require_no_approval(&self.policy)?;
            require_domain(&self.policy, &account.email)?;
        }
        Ok(())
    }

    async fn check_fully(
        &self,
        service: &Organisations,
        call: &Call,
        member: &Member,
        account: &Account,
    ) -> Result<(), Error> {
        let database = service.database.read();
        let now = service.clock.now();
        let subject = member.row().subject_id;
        let rights = &self.rights;
        let addition = Addition { call, rights, subject, organisation: self.id, now };
        require_admissible(database, &addition, account, member.row().is_service_account).await?;
        let held =
            removal::Model { organisation_id: self.id, ..departure::describe(call, member, now) };
        require_grantable(call, rights, subject, &departure::find_holding(database, &held).await?)
    }
}
