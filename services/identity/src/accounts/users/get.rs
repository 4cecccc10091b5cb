use std::collections::HashMap;

use api::identity::v1::{
    BatchGetUsersRequest, BatchGetUsersResponse, GetUserRequest, GetUserResponse, User,
};
use kernel::{Fields, Uuid, parse_id};
use sea_orm::{ColumnTrait as _, DbErr, EntityTrait as _, QueryFilter as _};
use service::{Caller, batch};

use crate::{
    Identity,
    entity::{domain_claim, former_user, user},
    error::Error,
    foundation::permissions::{require_scope_or, require_support},
};

/// Returns one user by id. Of a removed account, only the identifier is known. For the accounts of others,
/// needs the scope `users.read` or `users.support` or `users.manage` at the platform.
pub(crate) async fn get(
    identity: &Identity,
    caller: &Caller,
    request: GetUserRequest,
) -> Result<GetUserResponse, Error> {
    let GetUserRequest { id, show_email_doubt } = request;
    let id = Fields::only("id", parse_id(&id))?;
    if id != caller.subject {
        require_scope_or(caller, "users.read", require_support(identity, caller)).await?;
    }
    let database = identity.database.read();
    let Some(user) = user::Entity::find_by_id(id).one(database).await? else {
        let former = former_user::Entity::find_by_id(id).one(database).await?;
        let user = Some(former.ok_or(Error::UserNotFound)?.into());
        return Ok(GetUserResponse { user, ..Default::default() });
    };
    let is_email_in_doubt = match show_email_doubt {
        true => Some(domain_claim::is_work_address(database, &user.email).await?),
        false => None,
    };
    let verified_at = user.email_verified_at.filter(|_| is_email_in_doubt == Some(true));
    let email_verified_at = verified_at.map(api::timestamp);
    Ok(GetUserResponse { user: Some(user.into()), is_email_in_doubt, email_verified_at })
}

/// Returns up to 100 users, each as [`get`] does. Needs the scope `users.read`.
pub(crate) async fn get_many(
    identity: &Identity,
    caller: &Caller,
    request: BatchGetUsersRequest,
) -> Result<BatchGetUsersResponse, Error> {
    let BatchGetUsersRequest { requests } = request;
    batch::require_at_most(&requests, batch::MAX_REQUESTS)?;
    caller.require_scope("users.read").map_err(Error::ScopeMissing)?;
    let (indices, ids) = batch::parse(requests, |request| parse_id(&request.id));
    let users = find_all(identity, &ids).await?;
    let response = |id| {
        let user = users.get(id).ok_or(Error::UserNotFound)?;
        Ok::<_, Error>(GetUserResponse { user: Some(user.clone()), ..Default::default() })
    };
    let responses = batch::responses(indices, ids.iter().map(response).collect());
    Ok(BatchGetUsersResponse { responses })
}

/// Finds users, also those whose accounts were removed.
async fn find_all(identity: &Identity, ids: &[Uuid]) -> Result<HashMap<Uuid, User>, DbErr> {
    let database = identity.database.read();
    let found = db::by_keys::<user::Entity, _>(database, &[user::Column::Id], ids.iter().copied());
    let found = found.all(database).await?.into_iter();
    let mut users: HashMap<_, User> = found.map(|user| (user.id, user.into())).collect();
    let missing: Vec<_> = ids.iter().copied().filter(|id| !users.contains_key(id)).collect();
    if !missing.is_empty() {
        let former = former_user::Entity::find().filter(former_user::Column::Id.is_in(missing));
        users.extend(former.all(database).await?.into_iter().map(|user| (user.id, user.into())));
    }
    Ok(users)
}

#[cfg(test)]
mod tests {
    use api::identity::v1::CreateInvitedUserRequest;
    use testkit::TestInfra;

    use super::*;
    use crate::testing::{TestService, reason};

    testkit::on_both_databases!(
        #[long_on_postgres]
        a_batch_has_the_users_that_exist_and_needs_the_scope
    );

    async fn a_batch_has_the_users_that_exist_and_needs_the_scope(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let mut inviter = fixture.account("users.invite").users();
        let mut ids = vec!["no id".to_owned(), Uuid::from_u128(7).to_string()];
        for email in ["ada@example.com", "eve@example.com"] {
            let request =
                CreateInvitedUserRequest { email: email.to_owned(), ..Default::default() };
            ids.push(
                inviter.create_invited_user(request).await.unwrap().into_inner().user.unwrap().id,
            );
        }
        let requests =
            ids.into_iter().map(|id| GetUserRequest { id, ..Default::default() }).collect();
        let request = BatchGetUsersRequest { requests };
        assert_eq!(reason(inviter.batch_get_users(request.clone()).await), "SCOPE_MISSING");
        let answer = fixture.account("users.read").users().batch_get_users(request).await;
        let users = answer.unwrap().into_inner().responses.into_iter();
        let emails: HashMap<_, _> =
            users.map(|(index, it)| (index, it.user.unwrap().email)).collect();
        assert_eq!(emails, [(2, "ada@example.com".into()), (3, "eve@example.com".into())].into());
    }
}
