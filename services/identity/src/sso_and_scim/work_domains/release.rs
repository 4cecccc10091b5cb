use api::identity::v1::{DirectoryChanged, ReleaseWorkDomainRequest, ReleaseWorkDomainResponse};
use kernel::{Fields, MailDomain};
use sea_orm::entity::prelude::*;
use service::{Caller, Event};

use crate::{
    Identity,
    entity::{
        directory_domain,
        domain_claim::{Column, Entity},
        user,
    },
    error::Error,
    foundation::permissions::require_manager,
};

/// Ends SSO for a domain that no directory has any more, so that its mailboxes count like all others.
///
/// The call is idempotent. Needs `users.manage` at the platform. Event: `identity.directory.changed.v1`.
pub(crate) async fn release(
    identity: &Identity,
    caller: &Caller,
    request: ReleaseWorkDomainRequest,
) -> Result<ReleaseWorkDomainResponse, Error> {
    let ReleaseWorkDomainRequest { domain } = request;
    let domain = Fields::only("domain", MailDomain::parse(&domain))?;
    let domain = domain.as_str();
    require_manager(identity, caller).await?;

    let tx = identity.database.begin().await?;
    // The update comes first. It waits for a simultaneous claim, which the check then sees.
    let release = Entity::update_many()
        .col_expr(Column::IsReleased, Expr::value(true))
        .filter(Column::Domain.eq(domain))
        .filter(Column::IsReleased.eq(false));
    let released = release.exec(&*tx).await?;
    if let Some(held) = directory_domain::Entity::find_by_id(domain).one(&*tx).await? {
        return Err(Error::DirectoryDomainTaken(held.domain, Some(held.directory_id)));
    }
    if released.rows_affected > 0 {
        // No directory is left that could free the invitations which it has held.
        user::Entity::update_many()
            .col_expr(user::Column::IsHeld, Expr::value(false))
            .filter(user::Column::IsHeld.eq(true))
            .filter(user::Column::Email.ends_with(format!("@{domain}")))
            .exec(&*tx)
            .await?;
        let event = DirectoryChanged {
            domains: vec![domain.to_owned()],
            actor_id: caller.subject.to_string(),
            fields: vec!["released_domain".to_owned()],
            ..Default::default()
        };
        let event = Event::required(api::events::DIRECTORY_CHANGED, Uuid::nil(), &event);
        service::publish(&tx, &identity.clock, [event]).await?;
    }
    tx.commit().await?;
    Ok(ReleaseWorkDomainResponse {})
}
