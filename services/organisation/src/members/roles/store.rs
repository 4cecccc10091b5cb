//! Stores a new role.

use api::organisation::v1::RoleChanged;
use kernel::{AuditDetail, DisplayName, Time, Uuid};
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _};
use service::Event;

use super::{reserved_definitions, unique_name};
use crate::{
    domain::role::{BuiltIn, RoleKey},
    entity::role,
    error::Error,
    foundation::{
        audit::write::Record,
        change::Change,
        facts,
        grants::{Grantor, Replacement},
        writers,
    },
    shared_rules::consequences::{self, Cause},
};

/// Gives the definition of a new role its owner, its key and its name.
pub(crate) fn named(
    defined: role::Model,
    owner_id: Uuid,
    key: &RoleKey,
    name: Option<DisplayName>,
    now: Time,
) -> role::Model {
    let key = match BuiltIn::replaced_by(&key.folded()) {
        // Invitations name the built-in role by its key, so its replacement has exactly the same one.
        Some(replaced) if !defined.is_application_role => replaced.key().to_owned(),
        _ => key.as_str().to_owned(),
    };
    role::Model {
        owner_id,
        folded_key: key.to_ascii_lowercase(),
        display_name: name.map_or_else(|| key.clone(), String::from),
        key,
        created_at: now,
        updated_at: now,
        ..defined
    }
}

/// Checks the grant ceiling, and stores the role. The tree must be locked. Event: `organisation.role.created.v1`.
pub(crate) async fn write(
    change: &Change<'_>,
    grantor: &Grantor<'_>,
    created: &role::Model,
    organisation: Uuid,
) -> Result<(), Error> {
    let replaced = created.replaces().map(BuiltIn::role);
    let replacement = grantor.define(replaced.as_ref(), created.role())?;
    reserved_definitions::require_to_define(change, grantor, replaced.as_ref(), created).await?;
    insert(change, created, replacement).await?;
    facts::note_shaped(change, created.id).await?;

    let event = RoleChanged { role_id: created.id.to_string() };
    change.publish([Event::optional(api::events::ROLE_CREATED, created.id, &event)]).await?;
    let mut record = Record::of("role", created.id, organisation)
        .detail(AuditDetail::Key(created.key.clone()))
        .detail(AuditDetail::Permissions(created.permission_keys()))
        .detail(AuditDetail::Invitable(created.invitable));
    if created.given_below.is_some() {
        record = record.detail(AuditDetail::GivenBelow(created.given_below));
    }
    if created.applies_below {
        record = record.detail(AuditDetail::AppliesBelow(true));
    }
    Ok(change.record(record).await?)
}

/// Inserts a role. If it replaces a built-in one, everybody in the tree with that role gets the new one.
async fn insert(
    change: &Change<'_>,
    created: &role::Model,
    replacement: Option<Replacement>,
) -> Result<(), Error> {
    if !created.is_application_role && BuiltIn::reserves(&created.folded_key) {
        let built_in = BuiltIn::ALL.into_iter().find(|it| it.key() == created.folded_key);
        return Err(Error::RoleExists { id: built_in.map(BuiltIn::id) });
    }
    // This also takes the lock that the replacement of a built-in role needs.
    unique_name::require(change, created, "display_name").await?;
    if !writers::roles::insert(change, created).await? {
        let existing = role::Entity::find()
            .filter(role::Column::OwnerId.eq(created.owner_id))
            .filter(role::Column::FoldedKey.eq(&created.folded_key));
        let id = existing.one(change.connection()).await?.map(|role| role.id);
        return Err(Error::RoleExists { id });
    }
    if let Some(replacement) = replacement {
        let difference = replacement.write_below(change, created.owner_id, change.now).await?;
        consequences::apply(change, difference, Cause::Redefinition).await?;
    }
    Ok(())
}
