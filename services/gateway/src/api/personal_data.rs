use api::{
    Reason::*,
    identity::v1::{CheckRecentSignInRequest, PersonalData},
};
use gateway_web::personal_data::download;

use super::{
    call::{Call, Reply},
    openapi::{Endpoint, Operation},
};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        Operation::get("/api/me/data", 200)
            .named("exportOwnData", "Download the caller's data, after a recent sign-in")
            .answers::<PersonalData>()
            .refuses(&[RecentSignInRequired, SecondFactorRequired])
            .handle(get),
    ]
}

/// Returns the caller's data as a file.
async fn get(mut call: Call) -> Reply {
    call.request::<CheckRecentSignInRequest>()?;
    download(&call.gateway, &call.auth).await
}
