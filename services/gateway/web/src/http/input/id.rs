use axum::{
    extract::{FromRequestParts, Path},
    http::request::Parts,
};

use crate::http::problem::Problem;

/// The identifier in a path such as `/api/roles/{id}`, percent-decoded.
///
/// The service that owns the data checks whether it is a valid identifier.
///
/// Errors: 404 if it is not valid UTF-8.
pub struct Id(pub String);

/// The identifiers in a path that has several, in their order and percent-decoded.
///
/// Errors: 404 if one is not valid UTF-8.
pub struct Ids<T>(pub T);

impl<S: Send + Sync> FromRequestParts<S> for Id {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        Ids::from_request_parts(parts, state).await.map(|Ids(id)| Self(id))
    }
}

impl<S: Send + Sync, T: serde::de::DeserializeOwned + Send> FromRequestParts<S> for Ids<T> {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        match Path::<T>::from_request_parts(parts, state).await {
            Ok(Path(ids)) => Ok(Self(ids)),
            Err(_) => Err(Problem::path_unknown()),
        }
    }
}
