//! The emails with which an organisation asks a member to correct their account.
//!
//! They are the platform's, so the organisation can neither change their templates nor see their delivery.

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
            phone_requested(identity, notice).await
        }
        _ => name_proposed(identity, id).await,
    }
}

async fn name_proposed(identity: &Identity, id: Uuid) -> Contents {
    let Some((link, user)) = of_account(identity, id).await? else { return Ok(None) };
    let mut variables = link_variables(identity, &link, "confirm-name");
    variables.push(("proposed_name", link.display_name.clone()));
    variables.push(("organisation_name", link.organisation_name.clone()));
    Ok((link.address == user.email).then(|| to_address(link, user, "name-proposed", variables)))
}

async fn phone_requested(identity: &Identity, notice: ticket::Model) -> Contents {
    let Some(user) = active_user(identity, notice.user_id).await? else { return Ok(None) };
    let variables = vec![
        ("organisation_name", notice.organisation_name),
        ("link", page_link(identity, "account/phone", &user)),
    ];
    Ok((notice.address == user.email).then(|| to_user(user, "phone-requested", variables)))
}
