use api::organisation::v1::{GetSignInPolicyRequest, GetSignInPolicyResponse};
use kernel::{Fields, parse_id};

use crate::{
    Organisations,
    entity::{organisation, sign_in_policy},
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
    let GetSignInPolicyRequest { user_id, organisation_id, show_help_text } = request;
    let mut fields = Fields::default();
    let user = fields.read("user_id", parse_id(&user_id));
    let joined = fields.read_optional("organisation_id", &organisation_id, parse_id);
    let (Some(user), Some(joined)) = (user, joined) else { return Err(Error::Invalid(fields)) };
    call.require_scope("clients.read").map_err(Error::ScopeMissing)?;

    let database = service.database.read();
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
