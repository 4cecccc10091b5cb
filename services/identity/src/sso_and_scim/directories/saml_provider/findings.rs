//! The tests of a SAML provider, for `usher doctor` and for its page.

use api::identity::v1::DirectoryFinding;

use super::{
    last_day,
    metadata::{fetch_again, join_certificates},
};
use crate::{
    Identity,
    entity::directory,
    sso_and_scim::directories::{
        findings::{PROVIDER_HINT, bad, good, warning},
        secret_health,
    },
};

/// Tests that the metadata URL can be read, or else that the uploaded certificates still last.
pub(crate) async fn examine(identity: &Identity, row: &directory::Model) -> Vec<DirectoryFinding> {
    let uploaded = || format!("the uploaded certificate's expiry date is {}", last_day(row));
    let finding = if row.lacks_metadata() {
        bad("provider", "the draft has no metadata yet", "enter its URL, or upload the file")
    } else if !row.saml_metadata_url.is_empty() {
        match fetch_again(identity, row).await {
            Ok(provider) if join_certificates(&provider) != row.saml_certificates => warning(
                "provider",
                "the provider publishes other certificates than those in use",
                "Usher takes them within a day, or at their first signature; save the metadata to take them now",
            ),
            Ok(_) => good("provider", "the provider publishes its metadata and its certificates"),
            Err(why) => bad("provider", why, PROVIDER_HINT),
        }
    } else if secret_health::is_expiring(row.into(), identity.clock.now()) {
        let hint = "create a new certificate at the provider, and upload its metadata; \
            with saml_metadata_url, Usher follows a rollover by itself";
        warning("provider", uploaded(), hint)
    } else {
        good("provider", uploaded())
    };
    vec![finding]
}
