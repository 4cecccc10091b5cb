//! Rules for identifiers, MFA steps, names, passwords, scopes, etags and redirect URLs, without I/O.

pub(crate) mod client_scope;
pub(crate) mod etag;
pub(crate) mod exact_redirect_urls;
pub(crate) mod grant_refusal;
pub(crate) mod identifiers;
pub(crate) mod issuer;
pub(crate) mod mfa_reset_periods;
pub(crate) mod name_parts;
pub(crate) mod password_policy;
pub(crate) mod required_factors;
pub(crate) mod search_query;
pub(crate) mod service_account_scopes;
pub(crate) mod user_code;
