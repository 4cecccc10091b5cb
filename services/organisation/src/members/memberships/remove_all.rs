use api::organisation::v1::{RemoveAllMembershipsRequest, RemoveAllMembershipsResponse};
use kernel::{Fields, parse_id};

use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{
        membership,
        organisation::{self, PLATFORM},
    },
    error::Error,
    foundation::call::Call,
    shared_rules::consequences::endings,
};

/// Ends all memberships of a user, before the identity service erases their account.
///
/// Nothing changes if the user is the last owner of an organisation. Needs to be the user, or `users.manage`
/// at the platform. Events: `organisation.membership.removed.v1` for each membership.
pub(crate) async fn remove_all(
    service: &Organisations,
    call: &Call,
    request: RemoveAllMembershipsRequest,
) -> Result<RemoveAllMembershipsResponse, Error> {
    let RemoveAllMembershipsRequest { user_id } = request;
    let subject = Fields::only("user_id", parse_id(&user_id))?;

    let change = service.begin(call).await?;
    if !call.is_about_caller(subject) {
        let rights = service.rights(call, &change, PLATFORM).await?;
        rights.require(Permission::UsersManage)?;
        // Nobody takes away rights at the platform that they do not have.
        rights.require_to_hold(&membership::roles(&change, subject, PLATFORM).await?)?;
    }
    if let Some(ownerless) = endings::end_all(&change, subject).await?.first() {
        let names = organisation::names(&change, &[*ownerless]).await?;
        let organisation = names.into_values().next().unwrap_or_default();
        return Err(Error::LastOwnerOf { organisation });
    }
    change.commit(RemoveAllMembershipsResponse {}).await
}
