use api::notification::v1::{UpdateTemplateRequest, UpdateTemplateResponse};
use kernel::Fields;
use service::Caller;

use super::{check_etag, parse_key, publish, to_api};
use crate::{
    Notification,
    entity::template::{self, NewVersion},
    error::Error,
    rights,
};

/// Customised email templates of one organisation or application, including deleted ones. Each language counts
/// separately.
pub(super) const MAX_OVERRIDES: u64 = 300;

/// Overrides a template at an organisation or application, as a new version.
///
/// A wrong template is refused before it is saved, with up to 50 violations and their lines. If two callers
/// save at once, the second one is refused. The latest 50 versions are kept.
///
/// Needs `templates.update` at the organisation, or the scope of that name. Event:
/// `notification.template.updated.v1`. The organisation service writes it to the audit log.
pub(crate) async fn update_template(
    notification: &Notification,
    caller: &Caller,
    request: UpdateTemplateRequest,
) -> Result<UpdateTemplateResponse, Error> {
    let UpdateTemplateRequest { organisation_id, application_id, template, language, source, etag } =
        request;
    let mut fields = Fields::default();
    let key = parse_key(&mut fields, &organisation_id, &application_id, &template, &language);
    let Some(key) = key else { return Err(Error::Invalid(fields)) };
    // Only a caller who may change the template learns what is wrong with it.
    rights::require_update(notification, caller, key.organisation_id).await?;
    let source = source.replace("\r\n", "\n");
    for violation in notification.engine.check(key.template, &key.language, &source) {
        fields.reject("source", violation);
    }
    if !fields.violations().is_empty() {
        return Err(Error::Invalid(fields));
    }
    let saved = NewVersion {
        id: notification.clock.new_id(),
        source: Some(source),
        by: caller.subject,
        now: notification.clock.now(),
    };

    let tx = notification.database.begin().await?;
    let newest = template::newest(&tx, &key).await?;
    check_etag(&etag, newest.as_ref())?;
    if newest.is_none()
        && template::count(&tx, key.organisation_id, key.application_id).await? >= MAX_OVERRIDES
    {
        return Err(Error::TemplateLimitReached(MAX_OVERRIDES));
    }
    let saved = template::save(&tx, &key, newest.as_ref(), saved).await?;
    let saved = saved.ok_or(Error::EtagMismatch)?;
    publish(&tx, notification, api::events::TEMPLATE_UPDATED, &saved, caller).await?;
    tx.commit().await?;
    let template = to_api(saved, (key.organisation_id, key.application_id), true);
    Ok(UpdateTemplateResponse { template: Some(template) })
}
