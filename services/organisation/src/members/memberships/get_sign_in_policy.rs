use api::organisation::v1::{GetSignInPolicyRequest, GetSignInPolicyResponse};
use db::DbErr;
use kernel::{Fields, Time, Uuid, parse_id};
use sea_orm::EntityTrait as _;

use crate::{
    Organisations,
    domain::sign_in_policy::SignInPolicy,
    entity::{membership, organisation, sign_in_policy},
    error::Error,
    foundation::call::Call,
};

/// Returns the rules for a person's sign-in: the strictest of their organisations, and of the one that they are about
/// to join.
///
/// Every sign-in and every refresh waits for it, so it usually makes one query. Needs the scope `clients.read`.
pub(crate) async fn get_sign_in_policy(
    service: &Organisations,
    call: &Call,
    request: GetSignInPolicyRequest,
) -> Result<GetSignInPolicyResponse, Error> {
    let GetSignInPolicyRequest { user_id, organisation_id, show_help_text, only_root_id } = request;
    let mut fields = Fields::default();
    let user = fields.read("user_id", parse_id(&user_id));
    let joined = fields.read_optional("organisation_id", &organisation_id, parse_id);
    let only_root = fields.read_optional("only_root_id", &only_root_id, parse_id);
    let (Some(user), Some(joined), Some(only_root)) = (user, joined, only_root) else {
        return Err(Error::Invalid(fields));
    };
    call.require_scope("clients.read").map_err(Error::ScopeMissing)?;

    let database = service.database.read();
    if let Some(root) = only_root {
        let sign_in_policy =
            Some(of_root(database, user, joined, root, service.clock.now()).await?.into());
        return Ok(GetSignInPolicyResponse { sign_in_policy, ..Default::default() });
    }
    let demands =
        sign_in_policy::strictest_of(&service.database, user, service.clock.now()).await?;
    let mut policy = demands.policy();
    if let Some(joined) = joined {
        policy = policy.strictest(sign_in_policy::at(database, joined).await?);
    }
    let help_text = match show_help_text {
        true => organisation::help_text_for_person(database, user, service.clock.now()).await?,
        false => String::new(),
    };
    Ok(GetSignInPolicyResponse {
        sign_in_policy: Some(policy.into()),
        factor_demanded_by: demands.name_of_strictest(|it| it.factor),
        phone_demanded_by: demands.name_of_strictest(|it| it.phone),
        help_text,
    })
}

/// Returns what one root demands of a person. It demands nothing of staff, whom its directory cannot bind.
async fn of_root(
    connection: &db::Connection,
    user: Uuid,
    joined: Option<Uuid>,
    root: Uuid,
    now: Time,
) -> Result<SignInPolicy, DbErr> {
    if membership::Entity::find_by_id((user, organisation::PLATFORM))
        .one(connection)
        .await?
        .is_some()
    {
        return Ok(SignInPolicy::default());
    }
    let mut policy = sign_in_policy::of_person(connection, user, now).await?.policy_in(root);
    if let Some(joined) = joined
        && organisation::root(connection, joined).await? == root
    {
        policy = policy.strictest(sign_in_policy::at(connection, joined).await?);
    }
    Ok(policy)
}
