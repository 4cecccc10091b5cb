//! Email addresses and domains: validation and normalisation.

use std::fmt;

use unicode_normalization::{UnicodeNormalization as _, char::is_combining_mark};

use crate::{Malformed, visible};

/// An email address in its normal form, so that two spellings of one address are equal.
///
/// Rule: Unicode NFKC, lower case, and the domain in ASCII (IDNA, UTS 46). The part before the `@` is a
/// dot-atom of RFC 5322, which may also contain letters and marks of any script (RFC 6531). Quoting, comments
/// and address literals are refused. An address has at most 64 bytes before the `@` and 254 in all. Invisible
/// characters are dropped.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct EmailAddress(String);

/// Size of an email address.
const MAX_ADDRESS_BYTES: usize = 254;
/// Size of the local part of an email address, before the `@`.
const MAX_LOCAL_PART_BYTES: usize = 64;
const EXPECTED: Malformed = Malformed("an email address such as ada@example.com");

impl EmailAddress {
    /// Parses an email address and normalises it.
    pub fn parse(text: &str) -> Result<Self, Malformed> {
        if text.len() > 1_000 {
            return Err(EXPECTED);
        }
        // Full-width letters become ASCII letters. Otherwise a person who types `taro` in full-width letters
        // would get a second account.
        let text: String = visible(text).trim().nfkc().collect();
        let (local, domain) = text.rsplit_once('@').ok_or(EXPECTED)?;
        let local: String = local.to_lowercase().nfkc().collect();
        let domain = MailDomain::parse(domain).map_err(|_| EXPECTED)?;
        if local.len() > MAX_LOCAL_PART_BYTES || !is_dot_atom(&local) {
            return Err(EXPECTED);
        }
        let address = format!("{local}@{domain}");
        if address.len() > MAX_ADDRESS_BYTES { Err(EXPECTED) } else { Ok(Self(address)) }
    }

    /// The normalised text.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// The part after the `@`, in the form of [`MailDomain`].
    pub fn domain(&self) -> &str {
        self.0.rsplit_once('@').map_or("", |(_, domain)| domain)
    }
}

/// The domain of email addresses in its normal form: ASCII (IDNA, UTS 46) and lower case.
///
/// Rule: at least two labels of letters, digits and hyphens. Each label has 1 to 63 bytes, and the domain at
/// most 253. An IP address is refused.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct MailDomain(String);

impl MailDomain {
    /// Parses an email domain and normalises it.
    pub fn parse(text: &str) -> Result<Self, Malformed> {
        let expected = Malformed("an email domain such as example.com");
        if text.len() > 1_000 {
            return Err(expected);
        }
        let domain = idna::domain_to_ascii_strict(&visible(text)).map_err(|_| expected)?;
        if is_mail_domain(&domain) { Ok(Self(domain)) } else { Err(expected) }
    }

    /// The normalised text.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Returns the domain in its own letters, such as `müller.example`. It may look like another domain.
    pub fn to_unicode(&self) -> String {
        idna::domain_to_unicode(&self.0).0
    }
}

impl fmt::Display for MailDomain {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl From<EmailAddress> for String {
    fn from(address: EmailAddress) -> Self {
        address.0
    }
}

impl fmt::Display for EmailAddress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

fn is_dot_atom(local: &str) -> bool {
    local.split('.').all(|atom| {
        !atom.is_empty()
            && atom.chars().all(|c| {
                c.is_ascii_alphanumeric()
                    || "!#$%&'*+/=?^_`{|}~-".contains(c)
                    || (!c.is_ascii() && (c.is_alphanumeric() || is_combining_mark(c)))
            })
    })
}

fn is_mail_domain(domain: &str) -> bool {
    domain.len() <= 253
        && domain.contains('.')
        && domain.split('.').all(|label| !label.is_empty() && label.len() <= 63)
        && !domain.rsplit('.').next().is_some_and(|top| top.bytes().all(|b| b.is_ascii_digit()))
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    proptest! {
        #![proptest_config(ProptestConfig {
            cases: 2_000,
            failure_persistence: None,
            rng_seed: RngSeed::Fixed(1),
            ..ProptestConfig::default()
        })]

        /// Letters that change their form, marks that join them, and invisible characters that keep them apart.
        #[test]
        fn the_normal_form_of_an_address_is_accepted_again(
            text in "[aeIK\u{130}\u{3a3}\u{fb01}\u{ff25}\u{301}\u{307}\u{345}\u{200b}\u{ad}]{1,6}",
        ) {
            for text in [format!("{text}@example.com"), format!("ada@{text}.example")] {
                if let Ok(address) = EmailAddress::parse(&text) {
                    prop_assert_eq!(EmailAddress::parse(address.as_str()), Ok(address));
                }
            }
        }
    }

    #[test]
    fn every_letter_has_a_normal_form_that_is_accepted_again() {
        // Unicode planes 0 and 1, which contain all letters that have case.
        for c in '\0'..='\u{1ffff}' {
            if let Ok(address) = EmailAddress::parse(&format!("a{c}b@example.com")) {
                assert_eq!(
                    EmailAddress::parse(address.as_str()),
                    Ok(address),
                    "U+{:04X}",
                    u32::from(c)
                );
            }
        }
    }

    #[test]
    fn two_spellings_are_one_address() {
        for (left, right) in [
            ("Ada@Example.COM", "ada@example.com"),
            (" ada@b\u{fc}cher.example ", "ada@xn--bcher-kva.example"),
            ("zoe\u{308}@example.com", "zo\u{eb}@example.com"),
            ("\u{ff54}\u{ff41}\u{ff52}\u{ff4f}@example.com", "taro@example.com"),
            ("\u{200e}ada@example.com\u{feff}", "ada@example.com"),
        ] {
            assert_eq!(EmailAddress::parse(left), EmailAddress::parse(right));
        }
    }

    #[test]
    fn an_address_can_use_any_script() {
        for text in
            ["संपर्क@डाटामेल.भारत", "δοκιμή@παράδειγμα.δοκιμή", "测试@测试.测试", "تجربة@مثال.اختبار"]
        {
            let address = EmailAddress::parse(text).unwrap();
            assert!(address.domain().is_ascii(), "{address}");
            assert_eq!(EmailAddress::parse(address.as_str()), Ok(address.clone()));
        }
    }

    #[test]
    fn a_domain_has_the_same_form_alone_and_in_an_address() {
        for spelling in
            ["B\u{fc}cher.example", "xn--bcher-kva.EXAMPLE", "\u{200b}b\u{fc}cher.example"]
        {
            let domain = MailDomain::parse(spelling).unwrap();
            let address = EmailAddress::parse(&format!("ada@{spelling}")).unwrap();
            assert_eq!(
                (domain.as_str(), address.domain()),
                ("xn--bcher-kva.example", domain.as_str())
            );
        }
    }

    #[test]
    fn an_invalid_email_domain_is_refused() {
        let long = format!("{}.example", "a.".repeat(130));
        for bad in [
            "",
            "localhost",
            "example.com.",
            " example.com",
            "a b.example",
            "@example.com",
            "10.0.0.1",
            "*.example.com",
            "example..com",
            &long,
        ] {
            assert!(MailDomain::parse(bad).is_err(), "{bad:?}");
        }
    }

    #[test]
    fn an_invalid_address_is_refused() {
        let long = format!("{}@example.com", "a".repeat(65));
        for bad in [
            "",
            "ada",
            "@example.com",
            "ada@",
            "ada@localhost",
            "a b@example.com",
            "a..b@example.com",
            "ada@example.com\r\nBcc: eve@example.com",
            "\"ada\"@example.com",
            "ada@[127.0.0.1]",
            "ada@exa mple.com",
            "ada@127.0.0.1",
            "a,b@example.com",
            "<ada@example.com>",
            &long,
        ] {
            assert!(EmailAddress::parse(bad).is_err(), "{bad:?}");
        }
    }
}
