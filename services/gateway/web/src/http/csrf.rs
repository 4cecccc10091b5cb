//! Refuses cross-site forms (CSRF).

use api::Reason;
use axum::http::{
    HeaderMap, HeaderValue, StatusCode,
    header::{HOST, ORIGIN},
};

use super::problem::Problem;

/// Returns true if a page of another site has sent the form.
///
/// Such a form is refused, because it could sign people in or out, or invite in their name.
///
/// Browsers report the sender in the header `Sec-Fetch-Site`. Older browsers send `Origin`, which must match
/// the requested host or, because a proxy may rewrite that, `public_url`. A client that sends neither is not a
/// browser, so no page can misuse its cookies.
pub fn is_foreign(headers: &HeaderMap, public_url: &str) -> bool {
    if let Some(site) = headers.get("sec-fetch-site") {
        return ![b"same-origin".as_slice(), b"none"].contains(&site.as_bytes());
    }
    let Some(origin) = headers.get(ORIGIN) else { return false };
    let host = headers.get(HOST).map(HeaderValue::as_bytes);
    let origin = origin.to_str().unwrap_or_default();
    let named = origin.split_once("://").map(|(_, authority)| authority.as_bytes());
    origin != public_url && (named.is_none() || named != host)
}

/// Refuses a form that a page of another site has sent.
pub(crate) fn require_own_site(headers: &HeaderMap, public_url: &str) -> Result<(), Problem> {
    if is_foreign(headers, public_url) {
        let detail = "This form was sent from another site. Open the page on this site and \
                      fill in the form there.";
        return Err(Problem::new(StatusCode::FORBIDDEN, Reason::FormForeign, detail));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_form_of_another_site_is_recognised_by_its_headers() {
        let foreign = |headers: &[(&'static str, &str)]| {
            let headers = headers.iter().map(|(name, value)| {
                (axum::http::HeaderName::from_static(name), HeaderValue::from_str(value).unwrap())
            });
            is_foreign(&headers.collect(), "https://id.example")
        };
        let host = ("host", "usher.example:8080");
        for ours in [
            &[host][..],
            &[host, ("origin", "https://id.example")],
            &[("origin", "https://id.example")],
            &[host, ("sec-fetch-site", "same-origin")],
            &[host, ("sec-fetch-site", "none"), ("origin", "null")],
            &[host, ("origin", "http://usher.example:8080")],
        ] {
            assert!(!foreign(ours), "{ours:?}");
        }
        for other in [
            &[host, ("sec-fetch-site", "cross-site"), ("origin", "http://usher.example:8080")][..],
            &[host, ("sec-fetch-site", "same-site")],
            &[host, ("origin", "https://evil.example")],
            &[host, ("origin", "http://usher.example")],
            &[host, ("origin", "null")],
            &[("origin", "null")],
            &[host, ("origin", "http://id.example")],
            &[host, ("origin", "https://id.example:8443")],
        ] {
            assert!(foreign(other), "{other:?}");
        }
    }
}
