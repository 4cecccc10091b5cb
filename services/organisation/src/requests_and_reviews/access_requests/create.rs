use api::organisation::v1::{CreateAccessRequestRequest, CreateAccessRequestResponse};
use kernel::{Fields, Malformed, Uuid, parse_id};
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _};

use super::{require_domain, view};
use crate::{
    Organisations,
    domain::{
        access_request::{Deadlines, Reason, Target},
        permission::Permission,
        rights::{Denied, HeldRole, Rights},
        role::{Role, RoleKey, Roles},
    },
    entity::{application, application_access, membership, organisation, role},
    error::Error,
    foundation::{call::Call, change::Change, grants::Holding},
    shared_rules::{
        approvals::lifecycle::{self, NewAccessRequest},
        people,
    },
};

/// Asks for a role at an organisation, or for an application. Without a role, the application's default role
/// is requested. With `member_id`, the caller proposes either for another member.
///
/// The caller must be a person, not a service account, with an active membership. For a role, a membership
/// above the organisation is enough, because rights are inherited. For an application it must be at the
/// organisation itself, because the access depends on it.
///
/// A proposal needs `members.update` at the organisation, or `applications.grant` for an application, and the right
/// to grant the role to this member. The proposer cannot decide on the request.
///
/// Nobody can ask for something that the member has, or that is already requested. Event:
/// `organisation.access_request.created.v1`. The requester and the possible approvers get emails.
pub(crate) async fn create(
    service: &Organisations,
    call: &Call,
    request: CreateAccessRequestRequest,
) -> Result<CreateAccessRequestResponse, Error> {
    let ParsedRequest { organisation, key, application, reason, member } = read_request(request)?;
    let member = member.filter(|member| *member != call.subject);
    let requester = member.unwrap_or(call.subject);

    let change = service.begin(call).await?;
    // Nobody can delete or replace the requested role before this is committed.
    organisation::lock_roles(&change, organisation, false).await?;
    let (rights, is_below) =
        lock_caller(&change, call, organisation, application.is_some()).await?;
    call.require_no_other_application(application)?;
    let (role, target) = match (application, key) {
        (Some(application), key) => {
            if let Some(member) = member {
                rights.require(Permission::ApplicationsGrant)?;
                lock_member(&change, member, organisation).await?;
            }
            let (found, role) =
                lock_application_and_find_role(&change, requester, organisation, application, key)
                    .await?;
            if member.is_some() {
                let offer =
                    Holding::default().with_access(&found, Roles::from_iter([role.clone()]));
                call.grantor(&rights, requester).require(&offer)?;
            } else if is_below {
                return Err(Error::MemberRequired);
            }
            (role, Target::Application(application))
        }
        (None, Some(key)) => {
            let role = match member {
                Some(member) => {
                    lock_member_and_find_role(&change, call, &rights, member, organisation, &key)
                        .await?
                }
                None => find_organisation_role(&change, &rights.held, organisation, &key).await?,
            };
            call.grantor_kind().require_no_confirmation(&Roles::from_iter([role.clone()]))?;
            (role, Target::Role(key))
        }
        (None, None) => return Err(unknown_role("a role, or an application")),
    };
    let new = NewAccessRequest {
        id: service.clock.new_id(),
        organisation_id: organisation,
        requester_id: requester,
        proposed_by: member.map(|_| call.subject),
        roles: Roles::from_iter([role]),
        target,
        reason,
        deadlines: Deadlines::starting_at(change.now, service.request_periods),
    };
    // The emails contain the caller's name.
    people::remember_caller(&change, call).await?;
    if application.is_none() {
        require_domain(&change, requester, organisation).await?;
    }
    let opened = lifecycle::open(&change, new).await?;
    let opened = opened.map_err(|id| Error::AccessRequestPending { id })?;
    let access_request = view::build_proto(&change, opened, change.now).await?;
    change.commit(CreateAccessRequestResponse { access_request: Some(access_request) }).await
}

/// The fields of a request.
struct ParsedRequest {
    organisation: Uuid,
    /// `None` for the default role of the application.
    key: Option<RoleKey>,
    application: Option<Uuid>,
    reason: Reason,
    member: Option<Uuid>,
}

fn read_request(request: CreateAccessRequestRequest) -> Result<ParsedRequest, Error> {
    let CreateAccessRequestRequest {
        organisation_id,
        role,
        application_id,
        reason,
        request_id: _,
        member_id,
    } = request;
    let mut fields = Fields::default();
    let organisation = fields.read("organisation_id", parse_id(&organisation_id));
    let key = fields.read_optional("role", &role, RoleKey::parse);
    let application = fields.read_optional("application_id", &application_id, parse_id);
    let reason = fields.read("reason", Reason::parse(&reason));
    let member = fields.read_optional("member_id", &member_id, parse_id);
    if role.is_empty() && application_id.is_empty() {
        fields.reject("role", Malformed("a role, or an application"));
    }
    match (organisation, key, application, reason, member) {
        (Some(organisation), Some(key), Some(application), Some(reason), Some(member))
            if fields.violations().is_empty() =>
        {
            Ok(ParsedRequest { organisation, key, application, reason, member })
        }
        _ => Err(Error::Invalid(fields)),
    }
}

/// Locks the caller's membership. Returns their rights, and true if all of them are inherited.
///
/// The lock lasts until the end of the transaction, so that the membership ends before or after it.
async fn lock_caller(
    change: &Change<'_>,
    call: &Call,
    organisation: Uuid,
    is_for_application: bool,
) -> Result<(Rights, bool), Error> {
    call.set_organisation(organisation);
    let rights = membership::lock_rights(change, call.subject, organisation, change.now).await?;
    let is_below = rights.held.iter().all(|held| held.distance > 0);
    let rights = call.usable(change, rights, organisation).await?;
    // Every member can ask for an application, also with a role that does not show the organisation.
    if !is_for_application || is_below || rights.held.is_empty() {
        rights.require(Permission::OrganisationsRead)?;
    }
    // Nobody asks for rights at the platform: its staff are invited.
    organisation::require_not_platform(organisation)?;
    if rights.archived {
        return Err(Denied::Archived.into());
    }
    rights.require_active()?;
    if call.is_person() || call.manages {
        Ok((rights, is_below))
    } else {
        Err(Error::MemberRequired)
    }
}

/// Returns the requested role of the organisation. Refuses it if it is among the roles `held`.
async fn find_organisation_role(
    change: &Change<'_>,
    held: &[HeldRole],
    organisation: Uuid,
    key: &RoleKey,
) -> Result<Role, Error> {
    let role = role::find_one(change, role::assignable_at(organisation), key).await?;
    let role = role.ok_or_else(|| unknown_role("a role that can be granted here"))?;
    let is_held = held.iter().any(|held| held.role == role.id);
    if is_held { Err(Error::AlreadyGranted) } else { Ok(role) }
}

/// Locks the membership of a person for whom the caller proposes a role, and returns the role.
///
/// Refuses a role that the caller could not give to this member if no approval were needed. A reserved role can be
/// proposed, because the staff decide.
async fn lock_member_and_find_role(
    change: &Change<'_>,
    call: &Call,
    rights: &Rights,
    member: Uuid,
    organisation: Uuid,
    key: &RoleKey,
) -> Result<Role, Error> {
    rights.require(Permission::MembersUpdate)?;
    let (found, held) = lock_member(change, member, organisation).await?;
    let role = find_organisation_role(change, &held, organisation, key).await?;
    rights.require_to_give(
        &Roles::from_iter([role.clone()]),
        call.grantor_kind(),
        found.expires_at,
    )?;
    Ok(role)
}

/// Locks the membership that a proposal is for, and returns it with its roles. It must be a person's, and active.
async fn lock_member(
    change: &Change<'_>,
    member: Uuid,
    organisation: Uuid,
) -> Result<(membership::Model, Vec<HeldRole>), Error> {
    let held = membership::lock_rights(change, member, organisation, change.now).await?.held;
    let held: Vec<_> = held.into_iter().filter(|held| held.distance == 0).collect();
    let found = membership::find_not_ended(change, member, organisation, change.now).await?;
    let found = found.ok_or(Error::MembershipNotFound)?;
    if held.is_empty() || found.is_service_account {
        return Err(Error::MemberRequired);
    }
    Ok((found, held))
}

/// Locks the application and returns it with its requested role, or its default role.
///
/// Refuses the role if the requester has it as a member of this organisation.
async fn lock_application_and_find_role(
    change: &Change<'_>,
    requester: Uuid,
    organisation: Uuid,
    application: Uuid,
    key: Option<RoleKey>,
) -> Result<(application::UsableApplication, Role), Error> {
    let found = application::find_usable(change, application, organisation).await?;
    let found = found.ok_or(Error::ApplicationNotFound)?;
    // With this lock, a removal of the application finds the new request.
    if !application::lock_against_removal(change, application).await? {
        return Err(Error::ApplicationNotFound);
    }
    let role = match &key {
        Some(key) => role::find_one(change, role::of_application(application), key).await?,
        None => {
            let default = role::Entity::find_by_id(found.application.default_role_id);
            default.one(change.connection()).await?.map(|row| row.role())
        }
    };
    let role = role.ok_or_else(|| unknown_role("a role of the application"))?;
    let held = application_access::of(requester, organisation, application)
        .filter(application_access::Column::RoleId.eq(role.id));
    if held.one(change.connection()).await?.is_some() {
        Err(Error::AlreadyGranted)
    } else {
        Ok((found, role))
    }
}

fn unknown_role(expected: &'static str) -> Error {
    Fields::rejected("role", Malformed(expected)).into()
}
