//! The idempotency keys of this service, whose fingerprints are sealed.

use kernel::Fields;
use prost::Name;
use service::{Caller, RequestKey};

use crate::Identity;

/// Reads the `request_id` of a request. A malformed one is noted in `fields`, which the caller must check.
pub(crate) fn request_key<R: Name>(
    identity: &Identity,
    caller: &Caller,
    request: &R,
    request_id: &str,
    fields: &mut Fields,
) -> RequestKey {
    let key = RequestKey::parse(fields, caller, request, request_id).unwrap_or_default();
    // A request can hold an LDAP password. With a plain hash, a reader of the table could guess it.
    key.sealed(&identity.fingerprint_key)
}
