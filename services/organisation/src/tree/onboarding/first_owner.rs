//! The invitation of a root's first owner.

use api::{
    identity::v1::User,
    organisation::v1::{FirstOwner, Invitation},
};
use kernel::{AuditAction, Fields, Malformed, Uuid};

use crate::{
    Organisations,
    domain::{rights::Denied, role::BuiltIn},
    entity::{onboarding::SCOPE, organisation},
    error::Error,
    foundation::{call::Call, change::Change},
    invitations::{draft::Draft, store::create_one},
    shared_rules::offers,
};

const FIELD: &str = "owner.";

/// Requires the scope, and parses the invitation. `fields` has the violations of the rest of the request.
pub(super) fn read(
    service: &Organisations,
    call: &Call,
    root: Uuid,
    owner: Option<FirstOwner>,
    fields: Fields,
) -> Result<Draft, Error> {
    call.require_scope(SCOPE).map_err(Error::ScopeMissing)?;
    let FirstOwner {
        email,
        display_name,
        first_name,
        last_name,
        institution,
        locale,
        personal_message,
        application_id,
        application_roles,
        attributes,
    } = owner.unwrap_or_default();
    let invitation = Invitation {
        organisation_id: root.to_string(),
        roles: vec![BuiltIn::Owner.key().to_owned()],
        email,
        display_name,
        first_name,
        last_name,
        institution,
        locale,
        personal_message,
        application_id,
        application_roles,
        attributes,
        ..Default::default()
    };
    Draft::of_first_owner(service, call, &invitation, FIELD, fields)
}

/// Stores the invitation, by the root's policy for domains, required fields and lifetime. Returns it with its identifier.
pub(super) async fn invite(
    service: &Organisations,
    change: &Change<'_>,
    call: &Call,
    mut draft: Draft,
    account: User,
) -> Result<(Uuid, Invitation), Error> {
    let policy = organisation::invitation_policy(change, draft.organisation).await?;
    let mut fields = Fields::default();
    draft.offer.require(policy.required_fields(), &mut fields, FIELD);
    if !fields.violations().is_empty() {
        return Err(Error::Invalid(fields));
    }
    add_access(change, &mut draft).await?;
    offers::require_address(change, &policy, draft.email.as_str()).await?;
    draft.root = policy.root();
    draft.life = policy.life().unwrap_or(draft.life);
    let mut inviting = call.for_row();
    inviting.action = AuditAction::InvitationsCreate;
    let gives_no_access = draft.gives_no_access;
    let created = create_one(service, change, &inviting, draft, account).await?;
    Ok((created.id, Invitation { gives_no_access, ..created.into_proto(change.now) }))
}

/// Adds the roles in an application of the platform. They must be invitable, but need not be given below.
async fn add_access(change: &Change<'_>, draft: &mut Draft) -> Result<(), Error> {
    let Some(application) = draft.offer.application else { return Ok(()) };
    let mut fields = Fields::default();
    let resolved = draft.offer.resolve(change, draft.organisation, &mut fields, FIELD).await?;
    if resolved.application.as_ref().is_some_and(|it| !it.application.is_of_platform()) {
        let expected = Malformed("an application of the platform");
        fields.reject(format!("{FIELD}application_id"), expected);
    }
    if !fields.violations().is_empty() {
        return Err(Error::Invalid(fields));
    }
    if let Some(role) = resolved.access.iter().find(|role| !role.invitable) {
        let key = role.key.clone();
        return Err(Denied::ApplicationRoleNotInvitable { key, application }.into());
    }
    draft.offer.require_registered_urls(&resolved)?;
    draft.application_roles = draft.offer.named_access(&resolved);
    draft.default_role = draft.offer.default_access(&resolved);
    draft.gives_no_access = !resolved.gives_access();
    Ok(())
}
