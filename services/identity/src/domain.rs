//! Rules for account matching, MFA steps, passwords, scopes, etags and redirect URLs, without I/O.

pub(crate) mod client_scope;
pub(crate) mod etag;
pub(crate) mod issuer;
pub(crate) mod matching;
pub(crate) mod next_step;
pub(crate) mod password;
pub(crate) mod redirect;
pub(crate) mod scope;
pub(crate) mod search_query;
pub(crate) mod user_code;
