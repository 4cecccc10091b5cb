//! The URL schemes by which people return to an app on their devices (RFC 8252, 7.1).

use crate::outbound::webhooks::url_syntax::parse_exact_url;

/// The schemes that a browser runs, reads, or passes to a program that opens any page, file or server.
const BROWSER_SCHEMES: &str = "about android-app applewebdata blob brave chrome cid content data devtools edge \
    extension feed file filesystem firefox ftp ftps googlechrome googlechromes gopher http https intent isolated-app \
    its jar javascript jscript livescript mailto mhtml mk mocha ms-appdata ms-its ms-msdt opera res resource \
    search-ms sftp smb sms tel vbs vbscript view-source vivaldi ws wss wyciwyg";

/// The beginnings of further such schemes, as in `chrome-extension`. Any site can register one with `web+`.
const BROWSER_PREFIXES: &str =
    "chrome- ext+ microsoft-edge moz- ms-appx ms-browser- safari- web+ webkit- x-safari-";

/// Returns the scheme of an app's URL, such as `com.example.app:/callback` or `millapp://callback`.
pub(super) fn scheme_of_app(text: &str) -> Option<String> {
    // `example.com:8443/callback` belongs to no app: its https is missing.
    let url = parse_exact_url(text).filter(|it| !it.cannot_be_a_base())?;
    let scheme = url.scheme();
    let is_of_browser = BROWSER_SCHEMES.split(' ').any(|it| scheme == it)
        || BROWSER_PREFIXES.split(' ').any(|it| scheme.starts_with(it));
    (scheme.contains('.') || !is_of_browser).then(|| scheme.to_owned())
}
