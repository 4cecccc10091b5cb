//! Reads and checks the fields of a social provider, for a new one and for a change.

use api::identity::v1::{SocialProvider, SocialProviderPreset as Preset};
use kernel::{DisplayName, Fields, Malformed, Mask};

use crate::{
    Identity,
    domain::issuer::SHARED_ENDPOINT,
    entity::social_provider::Model,
    error::Error,
    sso_and_scim::directories::{
        secret_health::parse_expiry,
        secrets,
        settings::{self, Parser, parse_authorities, parse_required, parse_scope},
    },
};

/// Takes over the fields that the mask names, and notes every wrong one.
pub(super) fn apply(
    identity: &Identity,
    row: &mut Model,
    wanted: &SocialProvider,
    mask: &Mask,
    fields: &mut Fields,
) -> Result<(), Error> {
    let name = match (wanted.display_name.trim(), row.preset()) {
        ("", Preset::Google) => "Google",
        ("", Preset::Microsoft) => "Microsoft",
        (name, _) => name,
    };
    let texts: [(&str, &str, &mut String, Parser); 5] = [
        ("display_name", name, &mut row.display_name, |it| {
            DisplayName::parse(it).map(String::from)
        }),
        ("client_id", &wanted.client_id, &mut row.client_id, parse_required),
        (
            "client_secret_expires_on",
            &wanted.client_secret_expires_on,
            &mut row.client_secret_expires_on,
            parse_expiry,
        ),
        ("authorities", &wanted.authorities, &mut row.authorities, parse_authorities),
        ("scope", &wanted.scope, &mut row.scope, parse_scope),
    ];
    for (name, text, stored, parse) in texts.into_iter().filter(|(name, ..)| mask.has(name)) {
        *stored =
            fields.read(format!("social_provider.{name}"), parse(text.trim())).unwrap_or_default();
    }
    if mask.has("form_post") {
        row.uses_form_post = wanted.form_post;
    }
    if mask.has("client_secret") {
        let secret = parse_required(wanted.client_secret.trim());
        let secret = fields.read("social_provider.client_secret", secret).unwrap_or_default();
        row.client_secret = secrets::encrypt(identity, row.id, &secret)?;
    }
    Ok(())
}

/// Parses an issuer. Only Microsoft's preset checks each tenant, so only it may have the shared endpoint.
pub(super) fn parse_issuer(
    identity: &Identity,
    preset: Preset,
    text: &str,
) -> Result<String, Malformed> {
    match (preset, text) {
        (Preset::Google, "") => Ok("https://accounts.google.com".to_owned()),
        (Preset::Microsoft, "") => {
            Ok(format!("https://login.microsoftonline.com{SHARED_ENDPOINT}"))
        }
        _ if text.ends_with(SHARED_ENDPOINT) != (preset == Preset::Microsoft) => Err(Malformed(
            "an issuer that ends with /common/v2.0 if, and only if, the preset is microsoft",
        )),
        (Preset::Microsoft, _) => settings::parse_issuer_url(identity, text),
        _ => settings::parse_issuer(identity, text),
    }
}
