//! The offer of a new link.

use api::organisation::v1::Invitation;
use db::DbErr;
use kernel::{AuditDetail, Fields, Uuid};
use sea_orm::{EntityTrait as _, IntoActiveModel as _};

use super::conditions::Conditions;
use crate::{
    Organisations,
    entity::{
        invitation::InviterKind,
        join_link::{Entity, Model},
    },
    error::Error,
    foundation::{audit::write::Record, change::Change, grants::ResolvedOffer},
    invitations::{self, offer::Offer},
};

/// Reads the roles and the application of a request. The names of its fields begin with `prefix`.
pub(super) fn read(
    service: &Organisations,
    requested: &Invitation,
    fields: &mut Fields,
    prefix: &str,
) -> Offer {
    let mut offer = Offer::default();
    for field in ["roles", "application_id", "application_roles"] {
        offer.read_field(field, requested, service.clock.now(), fields, prefix);
    }
    offer.check(fields, prefix);
    offer
}

/// Returns a link with an offer, whose defaults are resolved. It still lacks its creator and its limits.
pub(super) async fn resolve(
    change: &Change<'_>,
    conditions: &Conditions,
    organisation: Uuid,
    offer: &mut Offer,
    fields: &mut Fields,
    prefix: &str,
) -> Result<(Model, ResolvedOffer), Error> {
    offer.require(
        conditions.policy.required_fields().filter(|field| *field == "role"),
        fields,
        prefix,
    );
    let resolved = offer.resolve(change, organisation, fields, prefix).await?;
    let link = Model {
        id: change.service.clock.new_id(),
        organisation_id: organisation,
        creator_id: Uuid::nil(),
        creator_kind: InviterKind::ServiceAccount,
        roles: resolved.roles.to_string(),
        application_id: offer.application,
        application_roles: offer.named_access(&resolved).to_string(),
        default_application_role: Some(offer.default_access(&resolved).to_string()),
        allowed_domains: String::new(),
        max_uses: 0,
        created_at: change.now,
        expires_at: change.now,
        revoked_at: None,
        directory_id: None,
    };
    Ok((link, resolved))
}

/// Stores a new link, with its audit record.
pub(super) async fn store(change: &Change<'_>, link: &Model) -> Result<(), DbErr> {
    Entity::insert(link.clone().into_active_model())
        .exec_without_returning(change.connection())
        .await?;
    let record = Record::of("join_link", link.id, link.organisation_id);
    let record = invitations::with_offer(record, &link.offer());
    change.record(record.details(link.application_id.map(AuditDetail::Application))).await
}
