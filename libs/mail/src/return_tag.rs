//! VERP: puts the delivery into the bounce address, as in `bounces+TAG@example.com`.
//!
//! Some providers replace the `Message-ID`. Then only this address tells which email has bounced.

use std::fmt;

use aws_lc_rs::digest::{SHA256, digest};
use kernel::{EmailAddress, Malformed, Uuid};
use lettre::Address;

/// The hexadecimal digits of a tag: 32 for the delivery, and 16 for the secret.
const LENGTH: usize = 48;

/// A short form of a `Message-ID`, and as secret: an address has at most 64 characters before the `@`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReturnTag {
    /// The delivery that the email belongs to.
    pub delivery: Uuid,
    secret: u64,
}

impl ReturnTag {
    /// Returns the tag for `<DELIVERY.SECRET@DOMAIN>`, or `None` for another `Message-ID`.
    pub fn of(message_id: &str) -> Option<Self> {
        let (delivery, rest) = message_id.trim_matches(['<', '>', ' ']).split_once('.')?;
        let secret = u64::from_be_bytes(*digest(&SHA256, rest.as_bytes()).as_ref().first_chunk()?);
        Some(Self { delivery: Uuid::parse_str(delivery).ok()?, secret })
    }

    /// Finds the first address with a tag in an email. Servers name it in various headers, and may change its case.
    pub fn find(mail: &[u8]) -> Option<Self> {
        mail.split(|byte| *byte == b'+').skip(1).find_map(|rest| {
            let digits = rest.get(..=LENGTH)?.strip_suffix(b"@")?;
            Self::parse(str::from_utf8(digits).ok()?)
        })
    }

    /// Parses the digits of a tag.
    pub fn parse(digits: &str) -> Option<Self> {
        let (delivery, secret) = digits.split_at_checked(32)?;
        let secret = u64::from_str_radix(secret, 16).ok()?;
        Some(Self { delivery: Uuid::parse_str(delivery).ok()?, secret })
    }

    /// Parses an address that has room for a tag.
    pub fn parse_address(text: &str) -> Result<Address, Malformed> {
        let address = EmailAddress::parse(text)?.as_str().parse::<Address>().ok();
        let fits = |address: &Address| address.user().len() + 1 + LENGTH <= 64;
        address.filter(fits).ok_or(Malformed("at most 15 characters before the @"))
    }

    /// Returns the address with this tag.
    pub(super) fn at(self, address: &Address) -> Address {
        Address::new_dangerous(format!("{}+{self}", address.user()), address.domain())
    }
}

impl fmt::Display for ReturnTag {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{:016x}", self.delivery.simple(), self.secret)
    }
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    proptest! {
        #![proptest_config(ProptestConfig {
            failure_persistence: None,
            rng_seed: RngSeed::Fixed(7),
            ..ProptestConfig::default()
        })]

        #[test]
        fn a_tag_is_found_behind_any_text(id: u128, secret in "[a-zA-Z]{43}", noise in "(\\+[0-9aé]{20,40}@?|.)*") {
            let tag = ReturnTag::of(&format!("<{}.{secret}@example.com>", Uuid::from_u128(id))).unwrap();
            let address = tag.at(&ReturnTag::parse_address("fifteen-letters@example.com").unwrap());
            prop_assert_eq!(address.user().len(), 64);
            let mail = format!("{noise}\r\nTo: <{address}>").to_ascii_uppercase();
            prop_assert_eq!(ReturnTag::find(mail.as_bytes()), Some(tag));
            prop_assert_eq!(ReturnTag::find(noise.as_bytes()), None);
        }
    }

    #[test]
    fn an_address_without_room_for_a_tag_is_refused() {
        assert!(ReturnTag::parse_address("sixteen--letters@example.com").is_err());
    }
}
