use std::collections::BTreeMap;

use api::organisation::v1::{
    Appearance, Organisation, OrganisationChanged, UpdateOrganisationRequest,
    UpdateOrganisationResponse,
};
use db::migration::{Feature, is_blocked};
use kernel::{
    AuditDetail, Colour, DisplayName, Fields, Malformed, Mask, TimeZone, parse_id, sort_key,
};
use sea_orm::{Value, entity::prelude::*};
use service::Event;

use super::{
    external_id,
    invitation_policy_fields::{
        PolicyChange, add_unknown_role, default_role, require_default_application,
    },
    platform_attributes, reservation,
    sign_in_policy_change::SignInChange,
    view::find_proto_for_billing,
};
use crate::{
    Organisations,
    domain::{note::Note, permission::Permission, rights::Rights, role::RoleKey},
    entity::organisation::{self, Column, PLATFORM},
    error::Error,
    foundation::{audit::write::Record, call::Call, change::Change, facts, writers::Update},
    shared_rules::consequences,
};

const POLICY: &str = "organisation.invitation_policy";

/// The paths that the mask can contain.
const PATHS: &[&str] = &[
    "display_name",
    "external_id",
    "delegates_external_ids",
    "allows_own_sso",
    "max_sign_in_hours",
    "invitation_policy",
    "invitation_policy.allowed_domains",
    "invitation_policy.approval_required",
    "invitation_policy.default_role",
    "invitation_policy.default_application_id",
    "invitation_policy.existing_account",
    "invitation_policy.life_hours",
    "invitation_policy.required_fields",
    "invitation_policy.reply_to_inviter",
    "help_text",
    "sign_in_policy",
    "sign_in_policy.sign_in_factor",
    "sign_in_policy.phone_number",
    "sign_in_policy.password_accounts",
    "appearance",
    "appearance.colour",
    "appearance.time_zone",
    "attributes",
    "reserved_roles",
];

/// Changes the fields of an organisation that the mask names ([`PATHS`], AIP-134). Of the platform, only the name,
/// the branding, the help text and the sign-in policies can be changed.
/// A non-empty etag must be the current one (AIP-154).
///
/// Needs `organisations.update` at the organisation. The default role must be one that can be granted there. It
/// does not weaken the grant ceiling: an inviter who names no role needs its permissions, too. Event:
/// `organisation.organisation.updated.v1`.
///
/// Applications can choose by the external identifier which data they show. So nobody changes that of a
/// sub-organisation without `organisations.update` at its root: a school cannot pass itself off as another. A root
/// can delegate the first one to those who may create the organisation.
///
/// For the `platform.` attributes of a root, the billing scope is enough.
pub(crate) async fn update(
    service: &Organisations,
    call: &Call,
    request: UpdateOrganisationRequest,
) -> Result<UpdateOrganisationResponse, Error> {
    let UpdateOrganisationRequest { organisation, update_mask, request_id: _, validate_only } =
        request;
    // Callers cannot set the other fields.
    let Organisation {
        id,
        display_name,
        external_id,
        delegates_external_ids,
        allows_own_sso,
        max_sign_in_hours,
        etag: expected,
        invitation_policy,
        appearance,
        help_text,
        sign_in_policy,
        attributes,
        reserved_roles,
        ..
    } = organisation.unwrap_or_default();
    let mut fields = Fields::default();
    let id = fields.read("organisation.id", parse_id(&id));
    let mask = Mask::read(&mut fields, update_mask.unwrap_or_default().paths, PATHS);
    let name = mask
        .has("display_name")
        .then(|| fields.read("organisation.display_name", DisplayName::parse(&display_name)))
        .flatten();
    let external_id = mask
        .has("external_id")
        .then(|| fields.read("organisation.external_id", external_id::parse(&external_id)))
        .flatten();
    let policy =
        PolicyChange::read(&mut fields, POLICY, invitation_policy.unwrap_or_default(), |field| {
            mask.has("invitation_policy") || mask.has(&format!("invitation_policy.{field}"))
        });
    let mut columns = read_appearance(&mut fields, &mask, appearance.unwrap_or_default());
    if mask.has("help_text") {
        let text = fields.read("organisation.help_text", Note::parse(&help_text));
        columns.push((Column::HelpText, String::from(text.unwrap_or_default()).into()));
    }
    if mask.has("delegates_external_ids") {
        columns.push((Column::DelegatesExternalIds, delegates_external_ids.into()));
    }
    let reserved = mask
        .has("reserved_roles")
        .then(|| RoleKey::read_all(&mut fields, reservation::FIELD, &reserved_roles))
        .flatten();
    let sign_in = SignInChange::read(&mut fields, &mask, sign_in_policy.unwrap_or_default());
    let Some(id) = id else { return Err(Error::Invalid(fields)) };
    if !mask.has_only(&["display_name", "appearance", "help_text", "sign_in_policy"]) {
        organisation::require_not_platform(id)?;
    }
    if !fields.violations().is_empty() {
        add_unknown_role(service, call, &mut fields, id, &policy, POLICY).await?;
        return Err(Error::Invalid(fields));
    }

    let is_billing = platform_attributes::is_billing_update(call, &mask, &attributes);
    let change = service.begin(call).await?;
    if is_billing {
        organisation::lock_trees_shared(&change, &[id]).await?;
    } else if reserved.is_some() {
        service.rights(call, &change, id).await?.require(Permission::OrganisationsUpdate)?;
        reservation::lock(&change, id).await?;
    } else if policy.default_role.is_some() || external_id.is_some() || mask.has("attributes") {
        service.rights(call, &change, id).await?.require(Permission::OrganisationsUpdate)?;
        // Nobody can delete the role or move the organisation to another root before this is committed.
        organisation::lock_trees_shared(&change, &[id]).await?;
    }
    let rights = service.rights(call, &change, id).await?;
    if !is_billing {
        rights.require(Permission::OrganisationsUpdate)?;
    }
    // The lock keeps the sign-in policy as it is checked below.
    let found = organisation::lock_organisation(&change, id).await?;
    let found = found.ok_or(Error::OrganisationNotFound)?;
    if is_billing && found.depth != 1 {
        rights.require(Permission::OrganisationsUpdate)?;
    }
    if delegates_external_ids && mask.has("delegates_external_ids") && found.depth != 1 {
        let field = "organisation.delegates_external_ids";
        return Err(Fields::rejected(field, "only a root has this setting").into());
    }
    if mask.has("allows_own_sso") && allows_own_sso != found.allows_own_sso {
        require_to_allow_sso(&change, &rights, &found).await?;
        columns.push((Column::AllowsOwnSso, allows_own_sso.into()));
    }
    if mask.has("max_sign_in_hours") && max_sign_in_hours != found.max_sign_in_hours {
        columns.push(plan_sign_in_age(&change, &found, max_sign_in_hours).await?);
    }
    if let Some(external_id) = &external_id {
        let is_delegated = found.external_id.is_empty()
            && external_id::is_delegated(&change, found.root_id).await?;
        rights.require_to_set_external_id(found.depth, is_delegated)?;
        if *external_id != found.external_id {
            external_id::require_free(&change, call, found.root_id, external_id).await?;
        }
    }
    if mask.has("attributes") {
        columns.push(plan_attributes(&rights, &found, &attributes, is_billing)?);
    }
    if let Some(keys) = &reserved {
        let stored = reservation::plan(&change, call, &rights, &found, keys).await?;
        columns.push((Column::ReservedRoles, stored.into()));
    }
    if !db::etag_matches(&expected, found.version) {
        return Err(Error::EtagMismatch);
    }
    let sign_in = sign_in.plan(&change, call, &found, &rights).await?;
    columns.extend(sign_in.columns);
    let only_this = (!expected.is_empty()).then_some(found.version);
    let changed = write(&change, &found, only_this, name, external_id, policy, columns).await?;
    let event = OrganisationChanged { organisation_id: id.to_string() };
    change.publish([Event::optional(api::events::ORGANISATION_UPDATED, id, &event)]).await?;
    let record = Record::of("organisation", id, id).detail(AuditDetail::UpdateMask(mask));
    let mut record = record.settings(&found, &changed);
    if changed.default_role != found.default_role {
        facts::note_shaped(&change, id).await?;
    }
    if changed.reserved_roles != found.reserved_roles {
        reservation::follow(&change, id).await?;
        record = record.detail(AuditDetail::Roles(changed.reserved_roles));
        record = record.detail(AuditDetail::Before(found.reserved_roles));
    }
    change.record(record.details(sign_in.details)).await?;
    let answer = match id {
        PLATFORM => organisation::platform(&change).await?,
        _ => find_proto_for_billing(&change, id, &rights).await?,
    };
    change
        .commit_unless(validate_only, UpdateOrganisationResponse { organisation: Some(answer) })
        .await
}

/// Requires that the platform changes `allows_own_sso`, and that of a root.
async fn require_to_allow_sso(
    change: &Change<'_>,
    rights: &Rights,
    found: &organisation::Model,
) -> Result<(), Error> {
    if found.depth != 1 {
        return Err(Fields::rejected(
            "organisation.allows_own_sso",
            "only a root has this setting",
        )
        .into());
    }
    if !rights.allow_from(1, Permission::OrganisationsUpdate) {
        return Err(Error::ScopeMissing("organisations.update at the platform"));
    }
    match is_blocked(change, Feature::CustomerSso).await? {
        true => Err(Error::UpgradeInProgress),
        false => Ok(()),
    }
}

/// Checks a new limit for the age of sign-ins, and returns its column.
async fn plan_sign_in_age(
    change: &Change<'_>,
    found: &organisation::Model,
    hours: i32,
) -> Result<(Column, Value), Error> {
    const FIELD: &str = "organisation.max_sign_in_hours";
    if found.depth != 1 {
        return Err(Fields::rejected(FIELD, "only a root has this setting").into());
    }
    if !(0..=365 * 24).contains(&hours) {
        return Err(Fields::rejected(FIELD, Malformed("1 to 8760, or 0 for no limit")).into());
    }
    if hours > 0 && is_blocked(change, Feature::MaxSignInAge).await? {
        return Err(Error::UpgradeInProgress);
    }
    Ok((Column::MaxSignInHours, hours.into()))
}

/// Checks a change of a locked organisation's attributes, and returns their column.
fn plan_attributes(
    rights: &Rights,
    found: &organisation::Model,
    changes: &BTreeMap<String, String>,
    is_billing: bool,
) -> Result<(Column, Value), Error> {
    let before = found.attributes();
    let after = platform_attributes::merge(&before, changes, found.depth == 1);
    let after = Fields::only("organisation.attributes", after)?;
    if !is_billing {
        platform_attributes::require(rights, &before, &after)?;
    }
    Ok((Column::Attributes, after.to_stored().into()))
}

/// Reads the fields of the appearance that the mask names, each with its column.
fn read_appearance(fields: &mut Fields, mask: &Mask, wanted: Appearance) -> Vec<(Column, Value)> {
    let has = |field: &str| mask.has("appearance") || mask.has(&format!("appearance.{field}"));
    let mut columns = Vec::new();
    if has("colour") {
        let parse = |text: &str| Colour::parse(text).map(|colour| colour.to_string());
        let colour = fields.read_optional("organisation.appearance.colour", &wanted.colour, parse);
        columns.push((Column::Colour, colour.flatten().unwrap_or_default().into()));
    }
    if has("time_zone") {
        fields.read_optional(
            "organisation.appearance.time_zone",
            &wanted.time_zone,
            TimeZone::parse,
        );
        columns.push((Column::TimeZone, wanted.time_zone.into()));
    }
    columns
}

async fn write(
    change: &Change<'_>,
    found: &organisation::Model,
    only_this: Option<i32>,
    name: Option<DisplayName>,
    external_id: Option<String>,
    policy: PolicyChange,
    columns: Vec<(Column, Value)>,
) -> Result<organisation::Model, Error> {
    let id = found.id;
    let mut update = Update::new(organisation::Entity, Column::Id.eq(id), change.now);
    if let Some(version) = only_this {
        update = update.filter(Column::Version.eq(version));
    }
    if let Some(name) = &name {
        let key = sort_key(name.as_str()).into_bytes();
        update = update.set(Column::DisplayName, name.as_str()).set(Column::SearchName, key);
    }
    if let Some(external_id) = &external_id {
        update = update.set(Column::ExternalId, external_id.as_str());
    }
    if policy.default_role.is_some() {
        let key = default_role(change, id, &policy, POLICY).await?.map_err(Error::Invalid)?;
        update = update.set(Column::DefaultRole, key);
    }
    let PolicyChange {
        allowed_domains,
        approval_required,
        default_role: _,
        default_application,
        existing_account,
        life_hours,
        required_fields,
        reply_to_inviter,
    } = policy;
    if let Some(domains) = allowed_domains {
        update = update.set(Column::AllowedDomains, domains);
    }
    if let Some(required) = approval_required {
        update = update.set(Column::ApprovalRequired, required);
    }
    // A form sends the stored application again, even if the organisation can no longer use it.
    if let Some(chosen) = default_application.filter(|new| *new != found.default_application_id) {
        if let Some(application) = chosen {
            require_default_application(change, id, application, POLICY).await?;
        }
        update = update.set(Column::DefaultApplicationId, chosen);
    }
    if let Some(existing) = existing_account {
        update = update.set(Column::ExistingAccount, existing);
    }
    if let Some(hours) = life_hours {
        update = update.set(Column::LifeHours, hours);
    }
    if let Some(names) = required_fields {
        update = update.set(Column::RequiredFields, names);
    }
    if let Some(to_inviter) = reply_to_inviter {
        update = update.set(Column::ReplyToInviter, to_inviter);
    }
    for (column, value) in columns {
        update = update.set(column, value);
    }
    let written = update.exec_settings(change, found).await;
    let written = written.map_err(|error| {
        external_id::write_error(error, external_id.as_deref().unwrap_or_default())
    })?;
    let (changed, outdated) = written.ok_or(Error::EtagMismatch)?;
    consequences::notify(change, outdated).await?;
    // No search finds the platform.
    if id != PLATFORM && (name.is_some() || external_id.is_some()) {
        changed.write_words(change).await?;
    }
    Ok(changed)
}
