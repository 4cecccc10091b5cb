//! The keys by which `usher apply` finds organisations, applications, invitations and group mappings.
//!
//! Only the operator may use them.

pub(crate) mod protection;
#[cfg(test)]
mod tests;

use api::operations::v1::{
    AdoptResourceRequest, AdoptResourceResponse, ListResourceKeysRequest, ListResourceKeysResponse,
    ProtectResourceRequest, ProtectResourceResponse,
};
use db::{
    DbErr, PageRequest,
    resource_keys::{Claim, Column, Entity},
};
use kernel::{AuditAction, AuditDetail, Fields, Time, Uuid, parse_id, parse_key};
use sea_orm::{
    ColumnTrait as _, EntityTrait as _, QueryFilter as _, QuerySelect as _, sea_query::Expr,
};

use crate::{
    Organisations,
    domain::{rights::Rights, role::BuiltIn},
    entity::{
        application, group_mapping, invitation,
        organisation::{self, PLATFORM},
        root_deletion,
    },
    error::Error,
    foundation::{audit::write::Record, call::Call, change::Change},
};

pub(crate) const ORGANISATION: &str = "organisation";
pub(crate) const APPLICATION: &str = "application";
pub(crate) const INVITATION: &str = "invitation";
pub(crate) const GROUP_MAPPING: &str = "group_mapping";

/// Requires the operator: the provisioning account, or a person with the role `owner` at the platform.
pub(crate) async fn require_operator(
    connection: &db::Connection,
    call: &Call,
    now: Time,
) -> Result<(), Error> {
    let rights = call.rights(connection, PLATFORM, now).await?;
    if is_platform_owner(call, &rights, 0) {
        Ok(())
    } else {
        Err(Error::ScopeMissing("platform owner"))
    }
}

/// Returns true if [`require_operator`] admits a caller who has these rights at an organisation of this depth.
pub(crate) fn is_platform_owner(call: &Call, rights: &Rights, depth: i32) -> bool {
    let is_owner =
        rights.held.iter().any(|it| it.distance == depth && it.role == BuiltIn::Owner.id());
    is_owner && (call.is_person() || call.is_operator())
}

/// Reads the field `resource_key` of a request. `None` if it is empty or malformed.
pub(crate) fn read(fields: &mut Fields, text: &str) -> Option<String> {
    fields.read_optional("resource_key", text, parse_key).flatten()
}

/// Gives a resource the key of its request, if there is one. Returns true if the resource did not have it before.
pub(crate) async fn claim(
    change: &Change<'_>,
    call: &Call,
    kind: &str,
    key: Option<&str>,
    id: Uuid,
) -> Result<bool, Error> {
    let Some(key) = key else { return Ok(false) };
    require_operator(change, call, change.now).await?;
    match db::resource_keys::claim(change, kind, key, id).await? {
        Claim::Taken => Err(Error::ResourceKeyTaken),
        claim => Ok(claim == Claim::New),
    }
}

/// Frees the key of a resource that was just deleted, and returns it.
pub(crate) async fn release(change: &Change<'_>, id: Uuid) -> Result<Option<String>, DbErr> {
    let found = db::resource_keys::find(change, id).await?;
    db::resource_keys::release(change, id).await?;
    Ok(found.map(|it| it.key))
}

/// Lists the keys.
pub(crate) async fn list(
    service: &Organisations,
    call: &Call,
    request: ListResourceKeysRequest,
) -> Result<ListResourceKeysResponse, Error> {
    let ListResourceKeysRequest { page_size, page_token } = request;
    let mut fields = Fields::default();
    let page = PageRequest::parse(&mut fields, page_size, &page_token).ok_or(fields)?;
    let database = service.database.read();
    require_operator(database, call, service.clock.now()).await?;
    Ok(service::list_resource_keys(database, &page).await?)
}

/// Gives an existing organisation, application, invitation or group mapping a key.
pub(crate) async fn adopt(
    service: &Organisations,
    call: &Call,
    request: AdoptResourceRequest,
) -> Result<AdoptResourceResponse, Error> {
    let kinds = [ORGANISATION, APPLICATION, INVITATION, GROUP_MAPPING];
    let (kind, key, id) = service::parse_adoption(request, &kinds)?;
    let change = service.begin(call).await?;
    require_operator(&change, call, change.now).await?;
    let place = lock_resource(&change, kind, id).await?;
    if claim(&change, call, kind, Some(&key), id).await? {
        change.record(Record::of(kind, id, place)).await?;
    }
    change.commit(AdoptResourceResponse {}).await
}

/// Sets whether an organisation or an application that has a key is protected.
pub(crate) async fn protect(
    service: &Organisations,
    call: &Call,
    request: ProtectResourceRequest,
) -> Result<ProtectResourceResponse, Error> {
    let ProtectResourceRequest { kind, resource_id, protected } = request;
    let mut fields = Fields::default();
    let kind =
        fields.read("kind", service::parse_resource_kind(&kind, &[ORGANISATION, APPLICATION]));
    let id = fields.read("resource_id", parse_id(&resource_id));
    let (Some(kind), Some(id)) = (kind, id) else { return Err(Error::Invalid(fields)) };

    let change = service.begin(call).await?;
    require_operator(&change, call, change.now).await?;
    let place = lock_resource(&change, kind, id).await?;
    if db::resource_keys::find(&change, id).await?.is_none() {
        return Err(Fields::rejected("resource_id", "has no key; adopt it first").into());
    }
    let update = Entity::update_many()
        .col_expr(Column::IsProtected, Expr::value(protected))
        .filter(Column::ResourceId.eq(id))
        .filter(Column::IsProtected.eq(!protected));
    if update.exec(change.connection()).await?.rows_affected > 0 {
        let action = match kind {
            APPLICATION => AuditAction::ApplicationsUpdate,
            _ => AuditAction::OrganisationsUpdate,
        };
        let record = Record::of(kind, id, place)
            .action(action)
            .detail(AuditDetail::Settings(vec!["protected"]));
        change.record(record.detail(AuditDetail::Protected(protected))).await?;
    }
    change.commit(ProtectResourceResponse {}).await
}

/// Locks a resource against its deletion, and returns its organisation.
async fn lock_resource(change: &Change<'_>, kind: &str, id: Uuid) -> Result<Uuid, Error> {
    let connection = change.connection();
    let place = match kind {
        ORGANISATION => {
            organisation::require_not_platform(id)?;
            let found = organisation::Entity::find_by_id(id).one(connection).await?;
            found.ok_or(Error::OrganisationNotFound)?.id
        }
        APPLICATION => {
            application::lock_against_removal(change, id).await?;
            let found = application::Entity::find_by_id(id).one(connection).await?;
            found.ok_or(Error::ApplicationNotFound)?.organisation_id
        }
        GROUP_MAPPING => {
            let found = group_mapping::Entity::find_by_id(id).lock_shared().one(connection).await?;
            found.ok_or(Error::GroupMappingNotFound)?.organisation_id
        }
        _ => {
            let found = invitation::Entity::find_by_id(id).one(connection).await?;
            found.ok_or(Error::InvitationNotFound)?.organisation_id
        }
    };
    if root_deletion::covers(change, place).await? {
        return Err(Error::DeletionScheduled);
    }
    Ok(place)
}
