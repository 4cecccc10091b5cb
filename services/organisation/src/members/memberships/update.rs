use std::collections::BTreeMap;

use api::organisation::v1::{
    MemberApplication, Membership, UpdateMembershipRequest, UpdateMembershipResponse,
};
use kernel::{AuditAction, Fields, Malformed, Mask, Time, Uuid, parse_id};
use prost_types::Timestamp;

use super::{
    bound_accounts::require_credential_roles,
    validity_fields::{AFTER_BEGINNING, read_moment},
    view,
    who_may_change::Rules,
};
use crate::{
    Organisations,
    domain::{permission::Permission, rights::Denied, role::RoleKey, validity::Validity},
    entity::{application, organisation, role},
    error::Error,
    foundation::{
        call::Call,
        change::Change,
        facts,
        grants::{Holding, Member, last_owner},
    },
    shared_rules::{
        access,
        consequences::{self, Cause, settlement},
        credential_approval,
    },
};

/// The path of the mask that names [`AddedAccess`].
const APPLICATIONS: &str = "applications";
const ADDED_ROLES: &str = "membership.applications[0].roles";

/// Changes the fields of a membership that the mask names: `roles`, `valid_from`, `expires_at`, `attributes`
/// (AIP-134). A non-empty etag must be the current one (AIP-154).
///
/// Needs `members.update` at the organisation and every permission of the roles, both before and after the
/// change. A service account adds only invitable roles. Nobody can add permissions to their own membership or
/// prolong it, and nobody can grant rights for longer than they have them. A longer membership also needs the
/// right to grant the member's roles in applications.
///
/// If the organisation requires approvals, a person must request additional rights instead. A longer
/// membership with the same rights needs no approval. The last owner of a root must stay owner without an
/// end.
///
/// With `applications`, the member also gets [`AddedAccess`]. If either part is refused, nothing changes.
///
/// Event: `organisation.membership.updated.v1`.
pub(crate) async fn update(
    service: &Organisations,
    call: &Call,
    request: UpdateMembershipRequest,
) -> Result<UpdateMembershipResponse, Error> {
    let UpdateMembershipRequest { membership, update_mask, request_id: _ } = request;
    let mut fields = Fields::default();
    let mut paths = update_mask.unwrap_or_default().paths;
    let mask = Mask::read(
        &mut fields,
        paths.clone(),
        &["roles", "valid_from", "expires_at", "attributes", APPLICATIONS],
    );
    let membership = membership.unwrap_or_default();
    let added_access = AddedAccess::read(&mut fields, &mask, &membership.applications);
    let Requested {
        organisation,
        subject,
        keys,
        valid_from,
        expires_at,
        attributes,
        etag: expected,
    } = read_request(&mut fields, membership, &mask, service.clock.now());
    let Some(organisation) = organisation else { return Err(Error::Invalid(fields)) };

    let granting = call.with_action(AuditAction::ApplicationsGrantAccess);
    let mut change = service.begin(call).await?;
    let offered =
        settlement::lock_offered_below(&change, subject.unwrap_or_default(), organisation).await?;
    let rights = service.rights(call, &change, organisation).await?;
    rights.require(Permission::MembersUpdate)?;
    let after = match keys {
        Some(keys) => {
            let among = role::assignable_at(organisation);
            let found = role::find(&change, among, "membership.roles", &keys).await?;
            found.map_err(|unknown| fields.append(unknown)).ok()
        }
        None => None,
    };
    let (Some(subject), true) = (subject, fields.violations().is_empty()) else {
        return Err(Error::Invalid(fields));
    };
    let member = Member::lock(&change, subject, organisation).await?;
    let member = &member.ok_or(Error::MembershipNotFound)?;
    let found = member.row();
    call.require_to_provision(found.is_service_account)?;
    let before = &member.holding().roles;
    let after = after.unwrap_or_else(|| before.clone());
    let validity = Validity {
        valid_from: valid_from.unwrap_or(found.valid_from),
        expires_at: expires_at.unwrap_or(found.expires_at),
    };
    let held = &member.holding().attributes;
    let attributes = Fields::only("membership.attributes", held.merge(&attributes))?;
    let rules = Rules { call, rights: &rights, member, now: change.now };
    let grant = rules.update(&after, validity, attributes)?;
    if !db::etag_matches(&expected, found.version) {
        return Err(Error::EtagMismatch);
    }
    if !validity.ends_after_beginning() {
        fields.reject("membership.expires_at", AFTER_BEGINNING);
        return Err(Error::Invalid(fields));
    }
    rules.require_no_own_gain(&after, validity)?;
    if after.iter().any(|role| !before.contains(role.id))
        && found.is_service_account
        && facts::is_api_credential(&change, subject).await?
    {
        require_credential_roles("membership.roles", &after)?;
        credential_approval::require(&change, &rights, organisation).await?;
    }
    if rules.needs_approval(&after) {
        let policy = organisation::invitation_policy(&change, organisation).await?;
        if policy.approval_required() {
            rights.require_active()?;
            return Err(Error::ApprovalRequired);
        }
    }
    let difference = change.write(&grant.naming(Holding::new(after, validity))).await?;
    if !last_owner::lock_and_check_owner(&change, found, before, change.now).await? {
        return Err(Error::LastOwner);
    }
    // The added access has an audit record of its own.
    paths.retain(|path| path != APPLICATIONS);
    let mask = Mask::of(&Vec::from_iter(paths.iter().map(String::as_str)));
    consequences::apply(&change, difference, Cause::Update(&mask, offered)).await?;
    if let Some(added_access) = added_access {
        change.act_for(&granting);
        // Boxed, so that the future of every other update stays small.
        Box::pin(added_access.write(&change, &granting, subject, organisation)).await?;
        change.act_for(call);
    }
    let membership = view::find_proto(&change, subject, organisation, change.now).await?;
    change.commit(UpdateMembershipResponse { membership }).await
}

/// The fields of a request. `None` if the mask does not name a field, or if it is malformed.
struct Requested {
    organisation: Option<Uuid>,
    subject: Option<Uuid>,
    keys: Option<Vec<RoleKey>>,
    valid_from: Option<Option<Time>>,
    expires_at: Option<Option<Time>>,
    /// The changes of attributes. Empty if the mask does not name them.
    attributes: BTreeMap<String, String>,
    etag: String,
}

fn read_request(fields: &mut Fields, membership: Membership, mask: &Mask, now: Time) -> Requested {
    let Membership {
        organisation_id,
        user_id,
        email: _,
        display_name: _,
        roles,
        created_at: _,
        state: _,
        valid_from,
        expires_at,
        etag,
        invitation_id: _,
        is_service_account: _,
        organisation_display_name: _,
        time_zone: _,
        suspended_at: _,
        role_display_names: _,
        applications: _,
        offered_applications: _,
        last_sign_in_date: _,
        has_mfa: _,
        email_unverified: _,
        role_origins: _,
        invitation_diagnosis: _,
        updated_at: _,
        given_name: _,
        family_name: _,
        attributes,
    } = membership;
    let organisation = fields.read("membership.organisation_id", parse_id(&organisation_id));
    let subject = fields.read("membership.user_id", parse_id(&user_id));
    if mask.has("roles") && roles.is_empty() {
        fields.reject(
            "membership.roles",
            Malformed("at least one role; remove the membership instead"),
        );
    }
    let keys = mask.has("roles").then(|| RoleKey::read_all(fields, "membership.roles", &roles));
    let mut moment = |path: &str, field: &str, at: Option<Timestamp>| {
        mask.has(path).then(|| read_moment(fields, field, at, now)).flatten()
    };
    let valid_from = moment("valid_from", "membership.valid_from", valid_from);
    let expires_at = moment("expires_at", "membership.expires_at", expires_at);
    let attributes = if mask.has("attributes") { attributes } else { BTreeMap::new() };
    Requested {
        organisation,
        subject,
        keys: keys.flatten(),
        valid_from,
        expires_at,
        attributes,
        etag,
    }
}

/// Roles to add to those that a member has in an application.
struct AddedAccess {
    application: Uuid,
    keys: Vec<RoleKey>,
}

impl AddedAccess {
    /// Reads `membership.applications`. `None` if the mask does not name it, or if it is malformed.
    fn read(fields: &mut Fields, mask: &Mask, entries: &[MemberApplication]) -> Option<Self> {
        match entries {
            _ if !mask.has(APPLICATIONS) => None,
            [entry] if mask.has("roles") && !entry.roles.is_empty() => {
                let application = fields.read("membership.applications[0].id", parse_id(&entry.id));
                let keys = RoleKey::read_all(fields, ADDED_ROLES, &entry.roles);
                Some(Self { application: application?, keys: keys? })
            }
            _ => {
                let expected = Malformed("one application with roles, and `roles` in the mask");
                fields.reject("membership.applications", expected);
                None
            }
        }
    }

    /// Adds the roles, with the checks of `GrantApplicationAccess`. The call has the action of that RPC.
    async fn write(
        self,
        change: &Change<'_>,
        call: &Call,
        subject: Uuid,
        organisation: Uuid,
    ) -> Result<(), Error> {
        let rights = change.service.rights(call, change, organisation).await?;
        rights.require(Permission::ApplicationsGrant)?;
        // An application with the scope `api` can update a membership, but cannot grant access.
        if !call.acts_below() {
            return Err(Denied::Missing(Permission::ApplicationsGrant).into());
        }
        call.require_no_other_application(Some(self.application))?;
        // The update holds both locks already, but has changed these rows.
        let offered = settlement::lock_offered_below(change, subject, organisation).await?;
        let member = Member::lock(change, subject, organisation).await?;
        let member = member.ok_or(Error::MembershipNotFound)?;

        let usable = application::find_usable(change, self.application, organisation).await?;
        let usable = usable.ok_or(Error::ApplicationNotFound)?;
        let among = role::of_application(self.application);
        let added =
            role::find(change, among, ADDED_ROLES, &self.keys).await?.map_err(Error::Invalid)?;
        let held = member.holding().access.get(&self.application);
        let kept = held.iter().flat_map(|held| held.roles.iter());
        let roles = kept.chain(added.iter()).cloned().collect();
        access::set_roles(change, call, &rights, &member, &usable, &roles, offered).await
    }
}
