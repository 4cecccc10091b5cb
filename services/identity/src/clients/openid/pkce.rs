//! PKCE (RFC 7636): a public application must send a challenge, and a code needs its verifier.

use api::identity::v1::AuthoriseRequest;
use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use kernel::sha256;

use crate::{domain::grant_refusal::GrantRefusal, entity::client_session::Model};

/// Describes the first mistake in the challenge of an authorisation request.
pub(super) fn find_violation(
    request: &AuthoriseRequest,
    is_required: bool,
) -> Option<&'static str> {
    let code_challenge = &request.code_challenge;
    let method = &request.code_challenge_method;
    let has_challenge = !code_challenge.is_empty();
    // Without a method, the challenge would be the verifier itself (RFC 7636, 4.3).
    let is_plain = (has_challenge || !method.is_empty()) && method != "S256";
    let is_hash = code_challenge.len() == 43
        && code_challenge.bytes().all(|b| b.is_ascii_alphanumeric() || b"-_".contains(&b));
    let checks = [
        (is_plain, "code_challenge_method must be S256"),
        (is_required && !has_challenge, "a public application needs a code_challenge"),
        (has_challenge && !is_hash, "code_challenge must have 43 characters of base64url"),
    ];
    checks.into_iter().find_map(|(is_wrong, description)| is_wrong.then_some(description))
}

/// Requires that a code was issued for this redirect URL and this PKCE verifier.
///
/// A request without a challenge allows no verifier. Otherwise somebody could remove the challenge from the
/// request, and with it the protection (RFC 9700, 2.1.1).
pub(super) fn require_same_request(
    session: &Model,
    redirect_url: &str,
    verifier: &str,
) -> Result<(), GrantRefusal> {
    let challenge = match verifier {
        "" => String::new(),
        verifier => URL_SAFE_NO_PAD.encode(sha256(verifier.as_bytes())),
    };
    if session.redirect_url != redirect_url {
        return Err(GrantRefusal::WrongRedirectUrl);
    }
    if session.code_challenge == challenge { Ok(()) } else { Err(GrantRefusal::WrongVerifier) }
}
