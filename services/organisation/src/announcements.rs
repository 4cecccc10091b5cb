//! The events about memberships and application access, with the access webhooks that they cause.

use api::organisation::v1::{ApplicationAccessChanged, MembershipChanged};
use db::DbErr;
use kernel::Uuid;
use service::Event;

use crate::{access_webhooks, change::Change, entity::application_access::AccessKey};

/// Announces an event about a membership.
pub(crate) async fn announce(
    change: &Change<'_>,
    key: &'static str,
    subject: Uuid,
    organisation: Uuid,
) -> Result<(), DbErr> {
    let event = MembershipChanged {
        organisation_id: organisation.to_string(),
        subject_id: subject.to_string(),
    };
    change.publish([Event::optional(key, organisation, &event)]).await
}

/// Announces the change of a membership that stays, and calls the member's applications at their access URLs.
pub(crate) async fn announce_change(
    change: &Change<'_>,
    key: &'static str,
    subject: Uuid,
    organisation: Uuid,
) -> Result<(), DbErr> {
    access_webhooks::about_member(change, subject, organisation).await?;
    announce(change, key, subject, organisation).await
}

/// Announces an event about the access of a subject at an organisation to an application. Calls its access URL.
pub(crate) async fn announce_access(
    change: &Change<'_>,
    key: &'static str,
    (subject, organisation, application): AccessKey,
) -> Result<(), DbErr> {
    let event = ApplicationAccessChanged {
        application_id: application.to_string(),
        organisation_id: organisation.to_string(),
        subject_id: subject.to_string(),
    };
    change.publish([Event::optional(key, application, &event)]).await?;
    access_webhooks::about_access(change, subject, application).await
}
