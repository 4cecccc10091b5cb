use api::organisation::v1::{
    ApplicationChanged, UpdateApplicationRequest, UpdateApplicationResponse,
};
use kernel::{AuditDetail, Fields, Malformed, Mask, parse_id};
use sea_orm::{ActiveValue::Set, QuerySelect as _, entity::prelude::*, sea_query::LockType};
use service::Event;

use super::{
    apis,
    platform_only_settings::{require_api, require_subject_source, settle_registration},
    require_feed_access,
    settings::{
        FIELDS, Settings, check_confidential, check_limited, check_webhook_hosts, require_callable,
    },
};
use crate::{
    Organisations,
    domain::{permission::Permission, rights::Rights},
    entity::{
        application::{self, Column},
        role,
    },
    error::Error,
    foundation::{
        application_lookup::find_visible_to, audit::write::Record, call::Call, facts,
        writers::Update,
    },
    shared_rules::consequences,
};

/// Changes the fields of an application that the mask names (AIP-134).
///
/// A non-empty etag must be the current one (AIP-154). The default role must be a role of the application.
///
/// Needs `applications.manage` at its organisation, and at the platform to add the scope `api` or registration, or to
/// change `subject_source`. Event: `organisation.application.updated.v1`.
pub(crate) async fn update(
    service: &Organisations,
    call: &Call,
    request: UpdateApplicationRequest,
) -> Result<UpdateApplicationResponse, Error> {
    let UpdateApplicationRequest { application, update_mask, request_id: _, validate_only } =
        request;
    let mut fields = Fields::default();
    let application = application.unwrap_or_default();
    let id = fields.read("application.id", parse_id(&application.id));
    let mask = Mask::read(&mut fields, update_mask.unwrap_or_default().paths, FIELDS);
    let mut settings = Settings::read(&mut fields, "application.", &mask, &application);
    let Some(id) = id else {
        return Err(Error::Invalid(fields));
    };

    let change = service.begin(call).await?;
    let visible = find_visible_to(&change, id, call, change.now).await?;
    let (found, rights) = visible.ok_or(Error::ApplicationNotFound)?;
    // No state of the organisation refuses a change that only takes access away, which the stored row will show.
    let may_close = ["open", "for_organisations_below", "access_from_api", "device_grant"]
        .into_iter()
        .any(|field| mask.has(field));
    let is_action_paused = rights.is_action_paused && !may_close;
    Rights { is_action_paused, is_taking_away: may_close, ..rights.clone() }
        .require_at_known(Permission::ApplicationsManage)?;
    if let Some(key) = &settings.default_role {
        match role::find_one(&change, role::of_application(id), key).await? {
            Some(role) => settings.row.default_role_id = Set(role.id),
            None => {
                fields.reject("application.default_role", Malformed("a role of the application"))
            }
        }
    }
    apis::lock_named(
        &change,
        &mut fields,
        "application.",
        &settings.row,
        id,
        found.organisation_id,
    )
    .await?;
    let checked_version = found.version;
    // The needed rights, the webhook and the feed entries all depend on the settings before.
    let locked = application::Entity::find_by_id(id).lock(LockType::NoKeyUpdate);
    let found = locked.one(change.connection()).await?.ok_or(Error::ApplicationNotFound)?;
    // Another call may just have emptied the list of APIs, or set the default one.
    if found.version != checked_version && fields.violations().is_empty() {
        let organisation = found.organisation_id;
        apis::lock_named(&change, &mut fields, "application.", &settings.row, id, organisation)
            .await?;
    }
    let owner = Some(found.organisation_id);
    check_limited(&mut fields, "application.", owner, &settings.row, Some(&found));
    if !found.is_public {
        check_confidential(&mut fields, "application.", &mask, &application);
    }
    check_webhook_hosts(&mut fields, "application.", &settings.row, Some(&found));
    apis::check_default(&mut fields, "application.", &settings.row, Some(&found));
    apis::check_access_from_api(&mut fields, "application.", &settings.row, Some(&found));
    if !fields.violations().is_empty() {
        return Err(Error::Invalid(fields));
    }
    if !db::etag_matches(&application.etag, found.version) {
        return Err(Error::EtagMismatch);
    }
    if let Some(scopes) = settings.row.scopes.try_as_ref() {
        require_api(service, call, &change, &found.scopes, scopes).await?;
    }
    require_subject_source(service, call, &change, &found.subject_source, &settings.row).await?;
    require_feed_access(&change, call, found.organisation_id, &found.changes_url, &settings.row)
        .await?;
    if settings.row.is_limited.try_as_ref() == Some(&true) && !found.is_limited {
        apis::require_own_permissions(&change, &found).await?;
    }
    if mask.has("registration") || mask.has("open") {
        let field = "application.registration";
        settle_registration(service, call, &change, &mut settings.row, Some(&found), field).await?;
    }
    require_callable(&service.webhooks, &settings.row, Some(&found))?;
    let update =
        Update::new(application::Entity, Column::Id.eq(id), change.now).set_all(settings.row);
    let (changed, outdated) =
        update.exec_settings(&change, &found).await?.ok_or(Error::ApplicationNotFound)?;
    if !only_closes(&found, &changed) {
        rights.require_not_archived()?;
        rights.require(Permission::ApplicationsManage)?;
    }
    if changed.default_role_id != found.default_role_id {
        facts::note_shaped(&change, id).await?;
    }
    let event = ApplicationChanged {
        application_id: id.to_string(),
        organisation_id: changed.organisation_id.to_string(),
    };
    change.publish([Event::optional(api::events::APPLICATION_UPDATED, id, &event)]).await?;
    consequences::notify(&change, outdated).await?;
    let record = Record::of("application", id, changed.organisation_id);
    let record = record.detail(AuditDetail::UpdateMask(mask));
    change.record(record.settings(&found, &changed)).await?;
    let default = role::by_id(&change, [changed.default_role_id]).await?.to_string();
    let application = Some(changed.into_proto(default, change.now));
    change.commit_unless(validate_only, UpdateApplicationResponse { application }).await
}

/// Returns true if a change at most turns off `open` with its registration, `for_organisations_below`, or a grant.
fn only_closes(before: &application::Model, after: &application::Model) -> bool {
    *after
        == application::Model {
            is_open: before.is_open && after.is_open,
            has_access_from_api: before.has_access_from_api && after.has_access_from_api,
            has_device_grant: before.has_device_grant && after.has_device_grant,
            has_registration: before.has_registration && after.has_registration,
            has_directory_registration: before.has_directory_registration
                && after.has_directory_registration,
            for_organisations_below: before.for_organisations_below
                && after.for_organisations_below,
            registration_closed_at: after.registration_closed_at,
            version: after.version,
            updated_at: after.updated_at,
            ..before.clone()
        }
}
