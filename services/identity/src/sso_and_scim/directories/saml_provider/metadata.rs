//! A provider's metadata, from its URL or from a file.

use api::identity::v1::Directory;
use kernel::{Fields, Malformed, Mask, Time};
use openidconnect::http::Request;
use saml::Provider;
use url::Url;

use super::last_day;
use crate::{
    Identity,
    entity::directory,
    error::Error,
    sso_and_scim::{directories::provider::http::Http, domain_proofs},
};

/// Size of the uploaded metadata of a SAML provider.
const MAX_METADATA_BYTES: usize = 200_000;
/// Size of the metadata URL of a SAML provider.
const MAX_METADATA_URL_BYTES: usize = 2_000;

const URL_FIELD: &str = "directory.saml_metadata_url";
const FILE_FIELD: &str = "directory.saml_metadata";

/// The metadata that a request names, by exactly one of `url` and `file`.
pub(crate) struct Metadata {
    url: String,
    file: String,
    provider: Provider,
}

impl Metadata {
    /// Reads the metadata of a request, if it names any. This may call the provider, so no transaction may be open.
    pub(crate) async fn of_request(
        identity: &Identity,
        stored: &directory::Model,
        wanted: &Directory,
        mask: &Mask,
    ) -> Result<Option<Self>, Error> {
        if !stored.is_saml {
            return Ok(None);
        }
        let url = mask.has("saml_metadata_url").then_some(wanted.saml_metadata_url.trim());
        let file = mask.has("saml_metadata").then_some(wanted.saml_metadata.as_str());
        let is_cleared = url.is_some() && !stored.saml_metadata_url.is_empty()
            || file.is_some() && !stored.saml_metadata.is_empty();
        let url = url.unwrap_or_default();
        let file = file.unwrap_or_default();
        let provider = match (url, file) {
            ("", "") if !is_cleared => return Ok(None),
            (url, "") if !url.is_empty() => {
                let authorities =
                    if mask.has("authorities") { &wanted.authorities } else { &stored.authorities };
                Fields::only(URL_FIELD, fetch(identity, stored, url, authorities.trim()).await)?
            }
            ("", file) if file.len() > MAX_METADATA_BYTES => {
                return Err(Fields::rejected(FILE_FIELD, Malformed("at most 200,000 bytes")).into());
            }
            ("", file) if !file.is_empty() => Fields::only(FILE_FIELD, parse(identity, file))?,
            _ => {
                let expected = Malformed("either a URL or saml_metadata");
                return Err(Fields::rejected(URL_FIELD, expected).into());
            }
        };
        Ok(Some(Self { url: url.to_owned(), file: file.to_owned(), provider }))
    }

    /// Returns the field of the request that has named the metadata.
    pub(crate) fn field(&self) -> &'static str {
        if self.url.is_empty() { FILE_FIELD } else { URL_FIELD }
    }

    /// Requires what a root needs to change the metadata of its active directory. No transaction may be open.
    ///
    /// Other metadata would let another provider sign people in. So its URL is permanent, and a new certificate needs a proof.
    pub(crate) async fn require_proof(
        &self,
        identity: &Identity,
        row: &directory::Model,
    ) -> Result<(), Error> {
        if self.url != row.saml_metadata_url {
            let why =
                "the metadata URL is permanent from the activation: change the provider instead";
            return Err(Fields::rejected(self.field(), why).into());
        }
        let known = Vec::from_iter(row.saml_certificates.split(' '));
        let mut certificates = self.provider.certificates.iter();
        if !self.url.is_empty() || certificates.all(|new| known.contains(&new.base64.as_str())) {
            return Ok(());
        }
        domain_proofs::require_approval(identity, row, &join_certificates(&self.provider)).await
    }

    /// Replaces all that a directory knows of its provider.
    pub(crate) fn apply_to(self, row: &mut directory::Model, now: Time) {
        row.saml_certificates = join_certificates(&self.provider);
        row.set_issuer(self.provider.entity_id);
        row.saml_sign_in_url = self.provider.sign_in_url.into();
        row.saml_metadata_failure.clear();
        // Only uploaded certificates need somebody's attention before they expire.
        row.client_secret_expires_on =
            if self.url.is_empty() { last_day(row) } else { String::new() };
        row.saml_read_at = (!self.url.is_empty()).then_some(now);
        row.saml_metadata_url = self.url;
        row.saml_metadata = self.file;
    }
}

/// Reads a directory's metadata URL again, and refuses another entity ID. The error is for the operator.
pub(super) async fn fetch_again(
    identity: &Identity,
    row: &directory::Model,
) -> Result<Provider, String> {
    let provider = fetch(identity, row, &row.saml_metadata_url, &row.authorities).await?;
    if provider.entity_id != row.issuer() {
        return Err(format!("the metadata now has another entity ID: {}", provider.entity_id));
    }
    Ok(provider)
}

/// Returns a provider's certificates as a directory stores them.
pub(super) fn join_certificates(provider: &Provider) -> String {
    let all = provider.certificates.iter().map(|certificate| certificate.base64.as_str());
    Vec::from_iter(all).join(" ")
}

async fn fetch(
    identity: &Identity,
    row: &directory::Model,
    url: &str,
    authorities: &str,
) -> Result<Provider, String> {
    // A password would be shown with the directory.
    let is_plain =
        |url: &Url| url.as_str().len() <= MAX_METADATA_URL_BYTES && !url.authority().contains('@');
    let url =
        Url::parse(url).ok().filter(|parsed| is_plain(parsed) && !url.contains(char::is_control));
    let url = url.ok_or("expected an https URL without a password, of at most 2,000 bytes")?;
    let request = Request::get(url.as_str()).body(Vec::new()).map_err(|error| error.to_string())?;
    let response = Http::trusting(identity, row.root_id, authorities).send(request).await;
    let response = response.map_err(|error| format!("the metadata cannot be read: {error}"))?;
    if !response.status().is_success() {
        return Err(format!("the metadata URL answers {}", response.status()));
    }
    parse(identity, str::from_utf8(response.body()).map_err(|_| "the metadata is not in UTF-8")?)
}

fn parse(identity: &Identity, text: &str) -> Result<Provider, String> {
    let provider = Provider::from_metadata(text).map_err(|refusal| refusal.to_string())?;
    // Browsers are sent there.
    let checked = identity.directories.http.check(&provider.sign_in_url);
    checked.map_err(|why| format!("SingleSignOnService: {why}"))?;
    Ok(provider)
}
