//! The cookies of a session, of a device, of MFA, of SSO and of an accepted invitation.

use axum::{
    http::{
        HeaderMap, HeaderValue,
        header::{COOKIE, SET_COOKIE},
    },
    response::Response,
};
use kernel::Duration;

use super::clients::Gateway;

/// Internal: lifetime of the session cookie.
pub(crate) const SESSION_COOKIE_LIFETIME: Duration = Duration::days(90);
/// Lifetime of the cookie that marks a known device.
pub(crate) const DEVICE_COOKIE_LIFETIME: Duration = Duration::days(180);
/// Internal: lifetime of the cookie of an MFA challenge.
pub(crate) const CHALLENGE_COOKIE_LIFETIME: Duration = Duration::minutes(30);
/// Internal: lifetime of the cookie of a browser that is remembered for MFA.
pub const REMEMBERED_COOKIE_LIFETIME: Duration = Duration::days(30);
/// Internal: lifetime of the cookie that ties an SSO sign-in to its browser.
pub const SSO_COOKIE_LIFETIME: Duration = Duration::minutes(15);
/// Lifetime of the cookie that ties a password reset or sign-up link to its browser.
pub const LINK_COOKIE_LIFETIME: Duration = Duration::hours(1);
/// Time after accepting an invitation in which Usher chooses its organisation for a sign-in to an application.
pub(crate) const JOINED_COOKIE_LIFETIME: Duration = Duration::minutes(10);

/// Returns the name of the session cookie. Browsers accept the prefix `__Host-` only over https, and then no
/// other host can set the cookie.
pub(crate) fn session_name(gateway: &Gateway) -> &'static str {
    if gateway.is_https { "__Host-usher_session" } else { "usher_session" }
}

/// Returns the name of the device cookie, which shows that somebody has signed in at this device. It gives no
/// access.
pub(crate) fn device_name(gateway: &Gateway) -> &'static str {
    if gateway.is_https { "__Host-usher_device" } else { "usher_device" }
}

/// Returns the name of the cookie with the MFA challenge that the person is answering.
pub(crate) fn challenge_name(gateway: &Gateway) -> &'static str {
    if gateway.is_https { "__Host-usher_challenge" } else { "usher_challenge" }
}

/// Returns the name of the cookie that stands for a second factor in a remembered browser.
pub fn remembered_name(gateway: &Gateway) -> &'static str {
    if gateway.is_https { "__Host-usher_remembered" } else { "usher_remembered" }
}

/// Returns the name of the cookie that ties an SSO sign-in to this browser.
pub fn directory_name(gateway: &Gateway) -> &'static str {
    if gateway.is_https { "__Host-usher_directory" } else { "usher_directory" }
}

/// Returns the name of the cookie with the organisation that a person has just joined.
pub(crate) fn joined_name(gateway: &Gateway) -> &'static str {
    if gateway.is_https { "__Host-usher_joined" } else { "usher_joined" }
}

/// Returns the name of the cookie with the person who has hidden the checklist of the start page.
pub fn checklist_name(gateway: &Gateway) -> &'static str {
    if gateway.is_https { "__Host-usher_checklist" } else { "usher_checklist" }
}

/// Returns true if a text begins with the cookie of a session, of a device or of a challenge.
pub(crate) fn is_for_sign_in(cookie: &str) -> bool {
    let cookie = cookie.trim_start().trim_start_matches("__Host-");
    ["usher_session=", "usher_device=", "usher_challenge="].iter().any(|it| cookie.starts_with(it))
}

/// Sets a cookie with a lifetime. Zero deletes it.
pub fn set(gateway: &Gateway, answer: &mut Response, name: &str, value: &str, age: Duration) {
    add(answer, &format!("{name}={value}; Max-Age={}{}", age.num_seconds(), attributes(gateway)));
}

/// Returns the value of a cookie, if it has only characters that our cookies can have.
///
/// The header also has the cookies of sister sites, which may contain any bytes, or have the same name.
pub fn read<'a>(headers: &'a HeaderMap, name: &str) -> Option<&'a str> {
    let lines = headers.get_all(COOKIE).iter();
    let pairs = lines.flat_map(|line| line.as_bytes().split(|byte| *byte == b';'));
    let pairs = pairs.filter_map(|pair| str::from_utf8(pair.trim_ascii()).ok());
    let mut values = pairs.filter_map(|pair| pair.strip_prefix(name)?.strip_prefix('='));
    let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte);
    values.find(|value| !value.is_empty() && value.bytes().all(is_allowed))
}

pub fn attributes(gateway: &Gateway) -> &'static str {
    if gateway.is_https {
        "; Path=/; HttpOnly; SameSite=Lax; Secure"
    } else {
        "; Path=/; HttpOnly; SameSite=Lax"
    }
}

pub fn add(answer: &mut Response, cookie: &str) {
    if let Ok(mut value) = HeaderValue::from_str(cookie) {
        value.set_sensitive(true);
        answer.headers_mut().append(SET_COOKIE, value);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn other_cookies_have_no_effect() {
        for other in [
            "town=Zürich".as_bytes(),
            b"town=Z\xfcrich",
            b"nameless",
            b"quote=\"open",
            b"list=a, usher_session=theirs",
            b"usher_session=",
            b"usher_session={}",
            "\u{a0}usher_session=theirs".as_bytes(),
        ] {
            let line = [other, b"usher_session=ours".as_slice(), other].join(&b';');
            let headers = HeaderMap::from_iter([(COOKIE, HeaderValue::from_bytes(&line).unwrap())]);
            assert_eq!(read(&headers, "usher_session"), Some("ours"), "{headers:?}");
        }
    }

    #[test]
    fn only_the_session_cookie_gives_a_token() {
        let read = |cookies: &str| {
            let mut headers = HeaderMap::new();
            headers.append(COOKIE, HeaderValue::from_str(cookies).unwrap());
            super::read(&headers, "usher_session").map(str::to_owned)
        };
        assert_eq!(read("a=b; usher_session=x.y-z_1; c=d").as_deref(), Some("x.y-z_1"));
        for other in
            ["", "usher_session=", "usher_sessions=x", "xusher_session=x", "usher_session=a b"]
        {
            assert_eq!(read(other), None, "{other:?}");
        }
    }
}
