//! The names of applications in OpenID Connect.

use uuid::{Builder, Uuid};

use crate::{Malformed, parse_id, sha256};

/// The audience by which a client names Usher's own API. No application can have it as its client ID.
///
/// A scope cannot name it: clients send any scope when they ask for the token of their only application.
pub const OWN_AUDIENCE: &str = "usher";

/// The `grant_type` by which an API gets a token for another audience (RFC 8693, 2.1).
pub const TOKEN_EXCHANGE_GRANT: &str = "urn:ietf:params:oauth:grant-type:token-exchange";

/// The `grant_type` of a program whose user signs in on another device (RFC 8628, 3.4).
pub const DEVICE_GRANT: &str = "urn:ietf:params:oauth:grant-type:device_code";

/// The gateway's page that takes the place of the redirect URL in the device grant.
pub const DEVICE_ANSWER_PATH: &str = "/device/answer";

/// Characters in a chosen client ID.
const MAX_CLIENT_ID_LENGTH: usize = 100;

/// Parses a client ID, and returns the identifier of its application.
///
/// A UUID with hyphens is that identifier. Any other text is hashed to a UUIDv8, so no service needs a lookup, and the
/// text is as unique as the identifier. Stored applications depend on this hash, so it must never change.
pub fn parse_client_id(text: &str) -> Result<Uuid, Malformed> {
    if let Ok(id) = parse_id(text) {
        return Ok(id);
    }
    let fits = text.len() <= MAX_CLIENT_ID_LENGTH
        && text.starts_with(|c: char| c.is_ascii_alphanumeric())
        && !text.ends_with(' ')
        && text.bytes().all(|b| b.is_ascii_alphanumeric() || b" -._:/@".contains(&b));
    if !fits {
        return Err(Malformed(
            "a letter or digit, then up to 99 letters, digits, inner spaces and -._:/@",
        ));
    }
    if text.eq_ignore_ascii_case(OWN_AUDIENCE) {
        return Err(Malformed("a client ID other than usher, which names Usher's own API"));
    }
    let mut bytes = [0; 16];
    bytes.copy_from_slice(&sha256(format!("client_id:{text}").as_bytes())[..16]);
    Ok(Builder::from_custom_bytes(bytes).into_uuid())
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    #[test]
    fn the_identifier_of_a_client_id_never_changes() {
        assert_eq!(parse_client_id("shop-web"), parse_id("d1b1add3-16a0-8dc6-96d4-228f36070427"));
        assert_ne!(parse_client_id("Shop-Web"), parse_client_id("shop-web"));
    }

    #[test]
    fn reserved_and_malformed_client_ids_are_refused() {
        for text in ["", "usher", "Usher", "-a", "a ", "a+b", "a%41", "a\n", "aß", &"a".repeat(101)]
        {
            assert!(parse_client_id(text).is_err(), "{text}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..Default::default() })]

        #[test]
        fn only_the_usual_form_of_a_uuid_is_the_identifier(number in any::<u128>()) {
            let id = Uuid::from_u128(number);
            prop_assert_eq!(parse_client_id(&id.to_string()), Ok(id));
            for text in [id.simple().to_string(), id.urn().to_string()] {
                prop_assert!(parse_client_id(&text).is_ok_and(|it| it != id));
            }
        }

        #[test]
        fn a_text_never_names_a_generated_identifier(text in "[g-t][a-zA-Z0-9._:/@-]{0,99}") {
            prop_assert_eq!(parse_client_id(&text).map(|id| id.get_version_num()), Ok(8));
        }
    }
}
