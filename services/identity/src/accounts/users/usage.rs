//! Reads where accounts are used. The organisation service knows whose applications and directories those are.

use std::collections::{BTreeSet, HashMap};

use api::{identity::v1::SignInOutcome, operations::v1::AccountUsage};
use sea_orm::{QuerySelect as _, QueryTrait, entity::prelude::*, sea_query::UnionType};

use crate::entity::{client_session, sign_in, user};

/// Returns the usage of those accounts that exist.
pub(crate) async fn find(
    connection: &db::Connection,
    ids: &[Uuid],
) -> Result<Vec<AccountUsage>, DbErr> {
    // The history is written with a delay, and a refresh token can outlast it.
    let sessions = client_session::Entity::find()
        .select_only()
        .columns([client_session::Column::UserId, client_session::Column::ApplicationId])
        .filter(client_session::Column::UserId.is_in(ids.to_vec()));
    let mut sign_ins = sign_in::Entity::find()
        .select_only()
        .columns([sign_in::Column::UserId, sign_in::Column::ApplicationId])
        .filter(sign_in::Column::UserId.is_in(ids.to_vec()))
        .filter(sign_in::Column::ApplicationId.is_not_null())
        .filter(sign_in::Column::Outcome.eq(i32::from(SignInOutcome::Succeeded)));
    QueryTrait::query(&mut sign_ins).union(UnionType::Distinct, sessions.into_query());
    let mut applications = HashMap::<_, BTreeSet<_>>::new();
    for (user, application) in sign_ins.into_tuple::<(Uuid, Uuid)>().all(connection).await? {
        applications.entry(user).or_default().insert(application.to_string());
    }

    let users = user::Entity::find().filter(user::Column::Id.is_in(ids.to_vec()));
    let users = users.all(connection).await?;
    let text = |id: Option<Uuid>| id.map(|it| it.to_string()).unwrap_or_default();
    let describe = |user: user::Model| AccountUsage {
        user_id: user.id.to_string(),
        updated_at: Some(api::timestamp(user.updated_at)),
        has_enrolled: user.status != user::Status::Invited,
        sign_up_application_id: text(user.signed_up_with),
        application_ids: Vec::from_iter(applications.remove(&user.id).unwrap_or_default()),
        provisioned_by_id: text(user.provisioned_by),
    };
    Ok(users.into_iter().map(describe).collect())
}
