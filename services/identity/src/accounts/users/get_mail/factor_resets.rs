//! The emails about an MFA reset: to the platform's administrators that one is requested, and to the person.
//!
//! They are the platform's, so an organisation can neither change their templates nor see their delivery.

use kernel::Uuid;
use sea_orm::EntityTrait as _;

use super::{Contents, active_user, link_variables, of_account, page_link, to_address, to_user};
use crate::{
    Identity,
    entity::ticket::{self, Purpose},
};

pub(super) async fn contents(identity: &Identity, id: Uuid) -> Contents {
    match ticket::Entity::find_by_id(id).one(identity.database.read()).await? {
        Some(notice) if notice.purpose == Purpose::FactorNotice => {
            to_manager(identity, notice).await
        }
        _ => to_person(identity, id).await,
    }
}

/// The email names no person, so that an erasure leaves nothing behind. The linked page does.
async fn to_manager(identity: &Identity, notice: ticket::Model) -> Contents {
    let Some(manager) = active_user(identity, notice.user_id).await? else { return Ok(None) };
    let variables = vec![
        ("organisation_name", notice.organisation_name),
        ("link", page_link(identity, &notice.return_to, &manager)),
    ];
    Ok(Some(to_user(manager, "factor-reset-requested", variables)))
}

async fn to_person(identity: &Identity, id: Uuid) -> Contents {
    let Some((link, user)) = of_account(identity, id).await? else { return Ok(None) };
    let variables = link_variables(identity, &link, "keep-factors");
    Ok(Some(to_address(link, user, "factor-reset", variables)))
}
