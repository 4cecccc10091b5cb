use std::collections::BTreeMap;

use api::organisation::v1::{Membership, UpdateMembershipRequest, UpdateMembershipResponse};
use kernel::{Fields, Malformed, Mask, Time, Uuid, parse_id};
use prost_types::Timestamp;

use super::{
    bound_service_accounts::require_credential_roles,
    validity_fields::{AFTER_BEGINNING, read_moment},
    view,
    who_may_change::Rules,
};
use crate::{
    Organisations,
    domain::{permission::Permission, role::RoleKey, validity::Validity},
    entity::{organisation, role},
    error::Error,
    foundation::{
        call::Call,
        facts,
        grants::{Holding, Member, last_owner},
    },
    shared_rules::{
        consequences::{self, Cause, settlement},
        credential_approval,
    },
};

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
/// Event: `organisation.membership.updated.v1`.
pub(crate) async fn update(
    service: &Organisations,
    call: &Call,
    request: UpdateMembershipRequest,
) -> Result<UpdateMembershipResponse, Error> {
    let UpdateMembershipRequest { membership, update_mask, request_id: _ } = request;
    let mut fields = Fields::default();
    let mask = Mask::read(
        &mut fields,
        update_mask.unwrap_or_default().paths,
        &["roles", "valid_from", "expires_at", "attributes"],
    );
    let membership = membership.unwrap_or_default();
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

    let change = service.begin(call).await?;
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
            rights.require_not_suspended()?;
            return Err(Error::ApprovalRequired);
        }
    }
    let difference = change.write(&grant.naming(Holding::new(after, validity))).await?;
    if !last_owner::lock_and_check_owner(&change, found, before, change.now).await? {
        return Err(Error::LastOwner);
    }
    consequences::apply(&change, difference, Cause::Update(&mask, validity, offered)).await?;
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
