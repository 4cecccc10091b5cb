use api::identity::v1::DisposeUnusedUsersRequest;
use axum::{Json, extract::State};
use serde::Serialize;
use utoipa::ToSchema;

use super::User;
use crate::{
    api::openapi::{Field, Operation},
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{ChangeHeaders, Object, ensure_valid},
        problem::Problem,
    },
};

/// The accounts that were never used.
#[derive(Serialize, ToSchema)]
pub(super) struct Disposal {
    /// The accounts that were removed.
    disposed: Vec<User>,
    /// The accounts whose person first gets a mail.
    mailed: Vec<User>,
}

/// `POST /api/users/dispose-unused {"dry_run"?}` → 200: removes the accounts that were never used, or only
/// lists them.
pub(super) async fn dispose(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    mut headers: ChangeHeaders,
    mut body: Object,
) -> Result<Json<Disposal>, Problem> {
    headers.reject_if_match();
    let request = DisposeUnusedUsersRequest { dry_run: body.flag("dry_run") };
    ensure_valid([headers.fields, body.finish()])?;
    let done = gateway.users(bearer.into()).dispose_unused_users(request).await?.into_inner();
    Ok(Json(Disposal {
        disposed: done.disposed.into_iter().map(Into::into).collect(),
        mailed: done.mailed.into_iter().map(Into::into).collect(),
    }))
}

pub(super) fn about() -> Operation {
    Operation::new("Remove the accounts that were never used", 200)
        .body([Field::flag("dry_run", "True to list them without any change.")])
        .answers::<Disposal>()
        .refuses(403, &["PERMISSION_MISSING"])
}
