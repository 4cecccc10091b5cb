//! What every route shares, whether it is for API clients or for people.

pub(crate) mod bearer;
pub(crate) mod bounds;
pub(crate) mod clients;
pub(crate) mod cookies;
pub(crate) mod fallback;
pub(crate) mod headers;
pub(crate) mod input;
pub(crate) mod problem;
pub(crate) mod routing;
pub(crate) mod timestamp;
pub(crate) mod token_calls;
pub(crate) mod visitor;
