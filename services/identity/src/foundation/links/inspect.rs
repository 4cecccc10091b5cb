use api::identity::v1::{
    ChallengeState, InspectChallengeLinkRequest, InspectChallengeLinkResponse, SocialProviderChoice,
};
use db::Connection;
use kernel::Fields;
use sea_orm::{
    ColumnTrait as _, EntityTrait as _, QueryFilter as _, QuerySelect as _, QueryTrait as _,
};

use super::{
    parse_token,
    single_use::find_by_token,
    work_mailboxes::{may_reset, may_undo},
};
use crate::{
    Identity,
    entity::{linked_identity, social_provider, ticket::Purpose, user},
    error::Error,
};

/// The purposes that have links.
const WITH_LINKS: [Purpose; 8] = [
    Purpose::Password,
    Purpose::Email,
    Purpose::RecoveryEmail,
    Purpose::UndoEmail,
    Purpose::Registration,
    Purpose::SignUp,
    Purpose::KeepFactors,
    Purpose::Name,
];

/// Returns the ticket that an emailed link belongs to, with its state. This changes nothing.
pub(crate) async fn inspect(
    identity: &Identity,
    request: InspectChallengeLinkRequest,
) -> Result<InspectChallengeLinkResponse, Error> {
    let InspectChallengeLinkRequest { link_token } = request;
    let token = Fields::only("link_token", parse_token(link_token))?;
    let found = find_by_token(identity, &token, &WITH_LINKS).await?;
    let purpose = found.purpose;
    let id = found.user_id.filter(|_| matches!(purpose, Purpose::Password | Purpose::UndoEmail));
    let mut link = found.clone().into_proto(identity.clock.now());
    if let Some(id) = id
        && let Some(user) = user::Entity::find_by_id(id).one(identity.database.read()).await?
    {
        if purpose == Purpose::UndoEmail {
            // The link of an even earlier address begins a dispute of its own.
            let is_party = [&user.email, &user.former_email].contains(&&link.email);
            link.email_dispute = user.dispute().filter(|_| is_party);
            if link.state() == ChallengeState::Pending
                && !may_undo(identity.database.read(), &found, &user).await?
            {
                link.set_state(ChallengeState::Expired);
            }
        } else if link.state() == ChallengeState::Pending {
            if !may_reset(identity.database.read(), &found, &user).await? {
                link.set_state(ChallengeState::Expired);
                return Ok(InspectChallengeLinkResponse { challenge: Some(link) });
            }
            link.social_providers = usable_providers(identity.database.read(), &user).await?;
            // The link may have gone to the recovery address.
            link.email = user.email;
        }
    }
    Ok(InspectChallengeLinkResponse { challenge: Some(link) })
}

/// Returns the social providers with which a user can sign in.
async fn usable_providers(
    connection: &Connection,
    user: &user::Model,
) -> Result<Vec<SocialProviderChoice>, Error> {
    let linked = linked_identity::of_user(user.id).select_only();
    let linked = linked.column(linked_identity::Column::ProviderId).into_query();
    let providers =
        social_provider::active().filter(social_provider::Column::Id.in_subquery(linked));
    let providers = providers.all(connection).await?;
    if providers.is_empty() || linked_identity::is_barred_by_directory(connection, user).await? {
        return Ok(Vec::new());
    }
    let describe = |row: social_provider::Model| SocialProviderChoice {
        id: row.id.to_string(),
        display_name: row.display_name,
        preset: row.preset,
    };
    Ok(providers.into_iter().map(describe).collect())
}
