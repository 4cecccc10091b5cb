//! Stores a new organisation.

use std::collections::BTreeMap;

use api::organisation::v1::{self as proto, OrganisationChanged};
use kernel::{Attributes, DisplayName, Fields, Time, sort_key};
use sea_orm::entity::prelude::*;
use service::Event;

use super::{
    depth_limit::require_depth,
    external_id,
    invitation_policy_fields::{PolicyChange, default_role, require_default_application},
    platform_attributes,
    sign_in_policy_change::SignInChange,
};
use crate::{
    Organisations,
    domain::rights::Rights,
    entity::organisation::{self, Column, PLATFORM},
    error::Error,
    foundation::{
        audit::write::Record,
        call::Call,
        change::Change,
        facts::{self, Kind},
        writers::{self, Outdated, Update},
    },
    shared_rules::consequences,
};

pub(super) const POLICY: &str = "invitation_policy";

/// The parsed fields of a new organisation. They are complete only if reading has added no violation.
pub(crate) struct NewOrganisation {
    display_name: String,
    external_id: String,
    pub(super) policy: PolicyChange,
    sign_in: SignInChange,
    pub(super) attributes: Attributes,
}

impl NewOrganisation {
    pub(crate) fn read(
        fields: &mut Fields,
        display_name: &str,
        external_id: &str,
        invitation_policy: Option<proto::InvitationPolicy>,
        sign_in_policy: Option<proto::SignInPolicy>,
        attributes: &BTreeMap<String, String>,
        is_root: bool,
    ) -> Self {
        let name = fields.read("display_name", DisplayName::parse(display_name));
        let attributes = platform_attributes::merge(&Attributes::default(), attributes, is_root);
        Self {
            display_name: name.map(String::from).unwrap_or_default(),
            policy: PolicyChange::read(
                fields,
                POLICY,
                invitation_policy.unwrap_or_default(),
                |_| true,
            ),
            external_id: fields
                .read("external_id", external_id::parse(external_id))
                .unwrap_or_default(),
            sign_in: SignInChange::read_new(fields, sign_in_policy.unwrap_or_default()),
            attributes: fields.read("attributes", attributes).unwrap_or_default(),
        }
    }

    /// Inserts the organisation below a parent, which is the platform for a root. The caller has locked the tree.
    ///
    /// `rights` are those that the caller will have there. The default role must be one that can be granted, and the
    /// external identifier must be unique in the tree. Event: `organisation.organisation.created.v1`.
    pub(crate) async fn insert(
        self,
        service: &Organisations,
        change: &Change<'_>,
        call: &Call,
        id: Uuid,
        parent: Uuid,
        rights: &Rights,
    ) -> Result<(), Error> {
        let Self { display_name, external_id, policy, sign_in, attributes } = self;
        let is_root = parent == PLATFORM;
        let above = organisation::Entity::find_by_id(parent).one(change.connection()).await?;
        let above = above.ok_or(Error::OrganisationNotFound)?;
        let depth = above.depth + 1;
        if !is_root && !external_id.is_empty() {
            let is_delegated = external_id::is_delegated(change, above.root_id).await?;
            rights.require_to_set_external_id(depth, is_delegated)?;
            external_id::require_free(change, call, above.root_id, &external_id).await?;
        }
        require_depth(service, depth)?;
        let default_role = default_role(change, parent, &policy, POLICY).await?;
        let default_role = default_role.map_err(Error::Invalid)?;
        let created = organisation::Model {
            allowed_domains: policy.allowed_domains.unwrap_or_default(),
            approval_required: policy.approval_required.unwrap_or_default(),
            default_role,
            default_application_id: policy.default_application.flatten(),
            existing_account: policy.existing_account.unwrap_or_default(),
            life_hours: policy.life_hours.unwrap_or_default(),
            required_fields: policy.required_fields.unwrap_or_default(),
            reply_to_inviter: policy.reply_to_inviter.unwrap_or_default(),
            attributes: attributes.to_stored(),
            ..new_row(id, &above, display_name, external_id, change.now)
        };
        consequences::notify(change, write(change, &created).await?).await?;
        if let Some(application) = created.default_application_id {
            require_default_application(change, id, application, POLICY).await?;
        }
        if !created.default_role.is_empty() {
            facts::note_shaped(change, id).await?;
        }

        let sign_in = sign_in.plan(change, call, &created, rights).await?;
        if !sign_in.columns.is_empty() {
            let mut update = Update::keeping_etag(organisation::Entity, Column::Id.eq(id));
            for (column, value) in sign_in.columns {
                update = update.set(column, value);
            }
            update.exec_without_feed(change).await?;
        }
        let record = Record::of("organisation", id, id);
        Ok(change.record(record.details(sign_in.details)).await?)
    }
}

/// Returns a new organisation that inherits all its settings.
pub(crate) fn new_row(
    id: Uuid,
    parent: &organisation::Model,
    display_name: String,
    external_id: String,
    now: Time,
) -> organisation::Model {
    organisation::Model {
        id,
        parent_id: Some(parent.id),
        depth: parent.depth + 1,
        root_id: if parent.id == PLATFORM { id } else { parent.root_id },
        search_name: sort_key(&display_name).into_bytes(),
        display_name,
        external_id,
        version: 1,
        created_at: now,
        updated_at: now,
        ..Default::default()
    }
}

/// Stores the row of a new organisation. The tree must be locked. Event: `organisation.organisation.created.v1`.
pub(crate) async fn write(
    change: &Change<'_>,
    created: &organisation::Model,
) -> Result<Outdated, Error> {
    let id = created.id;
    let inserted = writers::organisations::insert(change, created).await;
    let outdated =
        inserted.map_err(|error| external_id::write_error(error, &created.external_id))?;
    facts::write(change, &[Kind::IdUsed.about(id, change.now)]).await?;
    let event = OrganisationChanged { organisation_id: id.to_string() };
    let event = Event::optional(api::events::ORGANISATION_CREATED, id, &event);
    change.publish([event]).await?;
    Ok(outdated)
}
