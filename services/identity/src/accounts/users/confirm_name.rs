use api::identity::v1::{ConfirmNameRequest, ConfirmNameResponse, UserChange};
use kernel::Fields;
use sea_orm::{entity::prelude::*, sea_query::Expr};

use crate::{
    Identity,
    entity::{
        ticket::Purpose,
        user::{self, Column},
    },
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
    user::Entity::update_many()
        .col_expr(Column::DisplayName, Expr::value(found.display_name.as_str()))
        .col_expr(Column::UpdatedAt, user::updated_at(now))
        .filter(Column::Id.eq(user.id))
        .exec(&*tx)
        .await?;
    user::WORDS.replace(&tx, user.id, &found.display_name).await?;
    let fields = vec!["display_name".to_owned()];
    publish_names(identity, &tx, UserChange::Updated, user.id, fields, None).await?;
    tx.commit().await?;
    Ok(ConfirmNameResponse {})
}
