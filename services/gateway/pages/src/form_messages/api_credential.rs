//! The messages of the page with a root's API credentials.

use api::Reason::*;
use gateway_web::form_rejection::{Cause::*, Row};

/// Creating, rotating and deleting an API credential.
pub(crate) const API_CREDENTIAL: &[Row] = &[
    (Field("label"), "label", "api-credentials.wrong-label"),
    (Field("application_id"), "role", "api-credentials.wrong-role"),
    (Field("roles"), "role", "api-credentials.wrong-role"),
    (Reason(ApplicationNotFound), "role", "api-credentials.wrong-role"),
    (Reason(GrantCeilingExceeded), "actions", "api-credentials.above-ceiling"),
    (Reason(TooManyApiCredentials), "actions", "api-credentials.full"),
    (Reason(ServiceAccountNotFound), "actions", "api-credentials.gone"),
    (Reason(ApiCredentialsDisabled), "actions", "api-credentials.off"),
];
