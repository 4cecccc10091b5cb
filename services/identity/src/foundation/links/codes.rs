//! One-time codes, sent by email or SMS.

use kernel::{Country, Sealed, Uuid};

use crate::{Identity, error::Error};

/// Returns true if an address of a ticket is a phone number.
pub(crate) fn is_phone(address: &str) -> bool {
    address.starts_with('+') && !address.contains('@')
}

/// Refuses a phone number outside the setting `sms_countries`. A satellite network is outside every country.
pub(crate) fn require_allowed_country(identity: &Identity, address: &str) -> Result<(), Error> {
    let Some(allowed) = identity.sms_countries.as_ref().filter(|_| is_phone(address)) else {
        return Ok(());
    };
    let is_allowed = Country::of_phone(address).is_some_and(|it| allowed.contains(&it));
    if is_allowed { Ok(()) } else { Err(Error::PhoneCountryNotAllowed) }
}

/// Returns the code of a ticket: six digits. It is derived from the identifier, so nobody has to store it.
pub(crate) fn code_of(identity: &Identity, ticket: Uuid) -> String {
    to_code(identity.code_key.secret(Sealed { id: ticket, generation: 1 }))
}

/// Returns true if this is the code of a ticket. It may be from before a change of the secret key.
pub(crate) fn is_code_of(identity: &Identity, ticket: Uuid, code: &str) -> bool {
    let mut secrets = identity.code_key.secrets(Sealed { id: ticket, generation: 1 });
    secrets.any(|secret| to_code(secret) == code)
}

fn to_code(secret: [u8; 32]) -> String {
    let number = secret.iter().take(8).fold(0_u64, |sum, byte| sum << 8 | u64::from(*byte));
    format!("{:06}", number % 1_000_000)
}
