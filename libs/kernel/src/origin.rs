//! Web origins: scheme, host and port.

use url::Url;

use crate::Malformed;

const EXPECTED: Malformed = Malformed("http://HOST or https://HOST, without a path");

/// Parses the origin of a site, and returns it as browsers write it.
///
/// Rule: `http` or `https`, a host and perhaps a port. Letters are lower case and ASCII (IDNA), and the usual port
/// of the scheme is left out. A slash at the end is dropped. A user name, a password, a path, a query and a
/// fragment are refused.
pub fn parse_origin(text: &str) -> Result<String, Malformed> {
    let url = Url::parse(text).map_err(|_| EXPECTED)?;
    let origin = url.origin().ascii_serialization();
    // A browser that opens the origin then opens exactly this URL.
    let is_origin =
        matches!(url.scheme(), "http" | "https") && url.as_str() == format!("{origin}/");
    if is_origin { Ok(origin) } else { Err(EXPECTED) }
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, sample::select, test_runner::RngSeed};

    use super::*;

    #[test]
    fn an_origin_has_one_spelling() {
        for (text, origin) in [
            ("https://usher.example", "https://usher.example"),
            ("https://usher.example/", "https://usher.example"),
            ("HTTPS://Usher.Example:443", "https://usher.example"),
            ("https:usher.example", "https://usher.example"),
            (" https://usher.example\n", "https://usher.example"),
            ("https://b\u{fc}cher.example", "https://xn--bcher-kva.example"),
            ("http://127.0.0.1:8080", "http://127.0.0.1:8080"),
            ("http://[::1]:50051/", "http://[::1]:50051"),
        ] {
            assert_eq!(parse_origin(text).as_deref(), Ok(origin), "{text:?}");
        }
    }

    #[test]
    fn a_text_that_says_more_than_an_origin_is_refused() {
        for bad in [
            "",
            "usher.example",
            "https://",
            "ftp://usher.example",
            "https://usher.example/people",
            "https://usher.example?",
            "https://usher.example#",
            "https://ada@usher.example",
            "https://:secret@usher.example",
            "https://usher.example\\@evil.example",
        ] {
            assert!(parse_origin(bad).is_err(), "{bad:?}");
        }
    }

    /// Texts that look like origins, and often are.
    fn texts() -> impl Strategy<Value = String> {
        let parts = [
            vec!["", "", "", " ", "\t"],
            vec!["https", "https", "http", "HTTPS", "hTTp", "ftp"],
            vec!["://", "://", "://", ":", ":/", ":///", ":\\\\", "//"],
            vec!["", "", "", "", "@", ":@", ":secret@", "ada@", "ada:secret@"],
            vec![
                "usher.example",
                "Usher.Example",
                "b\u{fc}cher.example",
                "127.1",
                "[::1]",
                "[::]",
                "a b",
                "",
            ],
            vec!["", "", ".", "%2e", "\u{3002}", "\u{ad}", "\n"],
            vec!["", "", ":", ":80", ":443", ":8443", ":08443", ":99999"],
            vec!["", "", "", "/", "//", "/.", "/%2e", "/people", "?", "#", "\\", " "],
        ];
        parts.map(select).prop_map(|parts| parts.concat())
    }

    proptest! {
        #![proptest_config(ProptestConfig {
            cases: 2_000,
            failure_persistence: None,
            rng_seed: RngSeed::Fixed(1),
            ..ProptestConfig::default()
        })]

        #[test]
        fn an_origin_is_stored_as_browsers_write_it(text in texts()) {
            if let Ok(origin) = parse_origin(&text) {
                let url = Url::parse(&text).unwrap();
                prop_assert_eq!(&origin, &url.origin().ascii_serialization());
                prop_assert_eq!(url.as_str(), format!("{origin}/"), "nothing of the text is lost");
                prop_assert_eq!(parse_origin(&origin), Ok(origin));
            }
        }
    }
}
