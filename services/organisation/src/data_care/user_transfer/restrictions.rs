//! Imports what the platform has decided about a root: its suspension, and its reserved roles.
//!
//! An existing root gains them too, because the file's people are about to join it. An import lifts neither.

use api::organisation::v1::OrganisationChanged;
use kernel::{AuditAction, AuditDetail, Fields, Malformed, Mask, Uuid};
use sea_orm::ColumnTrait as _;
use service::Event;
use transfer::Organisation;

use crate::{
    Organisations,
    domain::{note::Note, role::RoleKey},
    entity::organisation::{self, Column, Entity, Model},
    error::Error,
    foundation::{audit::write::Record, writers::Update},
    tree::{organisations::reservation, suspension::write_suspension},
};

/// The restrictions of a line that its organisation lacks.
pub(super) struct Restrictions {
    /// The message, if the root is to be suspended.
    suspension: Option<String>,
    reserved_roles: Vec<RoleKey>,
}

impl Restrictions {
    /// Compares a line with its organisation, which may be new. Errors: the reason why the line is wrong.
    pub(super) fn read(line: &Organisation, found: &Model) -> Result<Self, String> {
        if found.depth != 1 && (line.suspended || !line.reserved_roles.is_empty()) {
            return Err("only a root can be suspended, or have reserved_roles".to_owned());
        }
        let mut fields = Fields::default();
        if !line.suspended && !line.suspension_message.is_empty() {
            fields.reject("suspension_message", Malformed("no message without suspended"));
        }
        let message = fields.read("suspension_message", Note::parse(&line.suspension_message));
        let keys = RoleKey::read_all(&mut fields, "reserved_roles", &line.reserved_roles);
        let (Some(message), Some(mut keys), []) = (message, keys, fields.violations()) else {
            return Err(fields.to_string());
        };
        let stored = RoleKey::parse_stored(&found.reserved_roles);
        keys.retain(|key| stored.iter().all(|stored| stored.folded() != key.folded()));
        let suspension = (line.suspended && !found.is_suspended).then(|| message.into());
        Ok(Self { suspension, reserved_roles: keys })
    }

    pub(super) fn is_empty(&self) -> bool {
        self.suspension.is_none() && self.reserved_roles.is_empty()
    }

    /// Applies them. Events: `organisation.organisation.suspended.v1` and `organisation.organisation.updated.v1`.
    pub(super) async fn write(self, service: &Organisations, id: Uuid) -> Result<(), Error> {
        if let Some(message) = self.suspension {
            let change = service.begin_as_usher(AuditAction::OrganisationsSuspend).await?;
            organisation::lock_trees(&change, &[id]).await?;
            write_suspension(&change, id, &message).await?;
            change.commit_as_usher().await?;
        }
        if self.reserved_roles.is_empty() {
            return Ok(());
        }
        let change = service.begin_as_usher(AuditAction::OrganisationsUpdate).await?;
        reservation::lock(&change, id).await?;
        let found = organisation::lock_organisation(&change, id).await?;
        let before = found.ok_or(Error::OrganisationNotFound)?.reserved_roles;
        let added = self.reserved_roles.iter().map(RoleKey::as_str);
        let mut keys = Vec::from_iter(before.split_whitespace().chain(added));
        keys.sort_unstable();
        keys.dedup();
        let after = keys.join(" ");
        let update = Update::new(Entity, Column::Id.eq(id), change.now);
        update.set(Column::ReservedRoles, after.as_str()).exec_without_webhook(&change).await?;
        reservation::follow(&change, id).await?;
        let event = OrganisationChanged { organisation_id: id.to_string() };
        change.publish([Event::optional(api::events::ORGANISATION_UPDATED, id, &event)]).await?;
        let mask = AuditDetail::UpdateMask(Mask::of(&["reserved_roles"]));
        let details = [mask, AuditDetail::Roles(after), AuditDetail::Before(before)];
        change.record(Record::of("organisation", id, id).details(details)).await?;
        Ok(change.commit_as_usher().await?)
    }
}
