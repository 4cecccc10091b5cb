use api::identity::v1::{ConfirmNameRequest, ConfirmNameResponse, UserChange};
use kernel::{Fields, PersonName};

use crate::{
    Identity,
    domain::name_parts::with_fitting_parts,
    entity::{ticket::Purpose, user},
    error::Error,
    foundation::{
        events::publish_names,
        links::{
            parse_token,
            single_use::{find_by_token, require_pending, use_link},
        },
    },
};

/// Gives an account the name that an organisation has proposed. The emailed link is the credential.
///
/// Event: `identity.user.changed.v1`.
pub(crate) async fn confirm_name(
    identity: &Identity,
    request: ConfirmNameRequest,
) -> Result<ConfirmNameResponse, Error> {
    let ConfirmNameRequest { link_token } = request;
    let token = Fields::only("link_token", parse_token(link_token))?;
    let found = find_by_token(identity, &token, &[Purpose::Name]).await?;
    let now = identity.clock.now();
    require_pending(&found, now)?;

    let tx = identity.database.begin().await?;
    let user = use_link(&tx, &found, now).await?;
    // Somebody else may read the emails to a former address.
    if user.email != found.address {
        return Err(Error::LinkUsed);
    }
    let proposed = PersonName {
        display_name: found.display_name,
        given_name: found.given_name,
        family_name: found.family_name,
    };
    let mut after = user.clone();
    after.set_edited_name(with_fitting_parts(proposed, &user.name()));
    after.updated_at = user.next_update(now);
    user::save(&tx, &user, &after).await?;
    user::WORDS.replace(&tx, user.id, &after.display_name).await?;
    // The name counts as confirmed even if it is the same.
    let mut fields = vec!["display_name".to_owned()];
    fields.extend(user::changed_fields(&user, &after));
    fields.dedup();
    publish_names(identity, &tx, UserChange::Updated, user.id, fields, None).await?;
    tx.commit().await?;
    Ok(ConfirmNameResponse {})
}
