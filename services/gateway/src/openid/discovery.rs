use axum::{Json, extract::State, http::header::CACHE_CONTROL, response::IntoResponse};
use gateway_web::{
    http::clients::Gateway,
    language,
    openid::{authorisation, reply::RESPONSE_MODES},
};
use serde_json::json;

/// `GET /.well-known/openid-configuration` → 200: returns the metadata of this provider (OpenID Connect
/// Discovery, section 3, and RFC 8414, section 2). So does `GET /.well-known/oauth-authorization-server`.
///
/// All URLs come from the settings, never from the request.
pub(super) async fn show(State(gateway): State<Gateway>) -> impl IntoResponse {
    let issuer = &*gateway.public_url;
    let at = |path: &str| format!("{issuer}{path}");
    let locales: Vec<_> = language::with_pages().map(|it| it.tag()).collect();
    let secrets = ["client_secret_basic", "client_secret_post"];
    let scopes = [&kernel::CLIENT_SCOPES[..], &[kernel::MENU_SCOPE]].concat();
    let metadata = json!({
        "issuer": issuer,
        "authorization_endpoint": at(authorisation::PATH),
        "token_endpoint": at("/oauth2/token"),
        "device_authorization_endpoint": at(super::device::PATH),
        "userinfo_endpoint": at("/oauth2/userinfo"),
        "jwks_uri": at("/oauth2/keys"),
        "introspection_endpoint": at("/oauth2/introspect"),
        "revocation_endpoint": at("/oauth2/revoke"),
        "end_session_endpoint": at(super::logout::PATH),
        "scopes_supported": scopes,
        "claims_supported": [
            "iss", "sub", "aud", "exp", "iat", "auth_time", "nonce", "acr", "amr", "sid", "organisation_id",
            "name", "given_name", "family_name", "locale", "updated_at", "email", "email_verified", "phone_number",
            "phone_number_verified", "preferred_username", "zoneinfo", "roles", "organisations",
            "available_organisations",
        ],
        "response_types_supported": ["code"],
        "response_modes_supported": RESPONSE_MODES,
        "grant_types_supported": [
            "authorization_code", "refresh_token", "client_credentials", kernel::TOKEN_EXCHANGE_GRANT,
            kernel::DEVICE_GRANT,
        ],
        "subject_types_supported": ["public"],
        "acr_values_supported": kernel::Strength::ALL.map(kernel::Strength::acr),
        "id_token_signing_alg_values_supported": ["RS256", "ES256"],
        // A public application has no secret.
        "token_endpoint_auth_methods_supported": [secrets[0], secrets[1], "none"],
        "introspection_endpoint_auth_methods_supported": secrets,
        "revocation_endpoint_auth_methods_supported": [secrets[0], secrets[1], "none"],
        "code_challenge_methods_supported": ["S256"],
        "authorization_response_iss_parameter_supported": true,
        "backchannel_logout_supported": true,
        "backchannel_logout_session_supported": true,
        "claims_parameter_supported": true,
        // Such a URL works as a client ID once it is registered. Usher never fetches the document.
        "client_id_metadata_document_supported": true,
        "prompt_values_supported": ["none", "login", "consent", "select_account"],
        "request_parameter_supported": false,
        "request_uri_parameter_supported": false,
        "ui_locales_supported": locales,
    });
    ([(CACHE_CONTROL, "public, max-age=300")], Json(metadata))
}
