//! Usher as a service provider: its names, its metadata and its requests.

use std::io::Read as _;

use base64::{Engine as _, engine::general_purpose::STANDARD};
use chrono::{DateTime, SecondsFormat, Utc};
use flate2::{Compression, bufread::DeflateEncoder};
use url::Url;

use crate::{
    canonical::escape_attribute,
    xml::{ASSERTION, METADATA, PROTOCOL},
};

const POST: &str = "urn:oasis:names:tc:SAML:2.0:bindings:HTTP-POST";

/// The service provider of one directory. Each has its own names, so that no assertion passes for another's.
#[derive(Clone, Debug)]
pub struct Service {
    /// The `Audience` of assertions, and the URL of the metadata.
    pub entity_id: String,
    /// The URL of the assertion consumer service.
    pub reply_url: String,
}

/// An `AuthnRequest`.
pub struct Request<'a> {
    /// An ID that nobody can guess. It must begin with a letter or `_`.
    pub id: &'a str,
    /// The time by our clock.
    pub now: DateTime<Utc>,
    /// True if the person must sign in again, even with a session at the provider.
    pub forces_sign_in: bool,
    /// A text of at most 80 bytes, which the provider sends back.
    pub relay_state: &'a str,
}

impl Service {
    /// Returns the names of a directory at the gateway with this URL.
    pub fn of_directory(public_url: &str, id: impl std::fmt::Display) -> Self {
        let entity_id = format!("{public_url}/directories/{id}/saml");
        Self { reply_url: format!("{entity_id}/reply"), entity_id }
    }

    /// Returns the metadata, from which some providers configure themselves.
    pub fn metadata(&self) -> String {
        let entity_id = escape_attribute(&self.entity_id);
        let reply_url = escape_attribute(&self.reply_url);
        format!(
            r#"<?xml version="1.0" encoding="UTF-8"?>
<EntityDescriptor xmlns="{METADATA}" entityID="{entity_id}">
  <SPSSODescriptor protocolSupportEnumeration="{PROTOCOL}" AuthnRequestsSigned="false" WantAssertionsSigned="true">
    <NameIDFormat>urn:oasis:names:tc:SAML:2.0:nameid-format:persistent</NameIDFormat>
    <AssertionConsumerService Binding="{POST}" Location="{reply_url}" index="0" isDefault="true"/>
  </SPSSODescriptor>
</EntityDescriptor>
"#
        )
    }

    /// Returns the URL that takes a request to a provider's endpoint.
    ///
    /// The request is unsigned. It has no `NameIDPolicy` or `RequestedAuthnContext`, which AD FS and Entra ID may refuse.
    pub fn sign_in_url(&self, mut endpoint: Url, request: &Request<'_>) -> Url {
        let [id, destination, reply_url, issuer] =
            [request.id, endpoint.as_str(), &self.reply_url, &self.entity_id].map(escape_attribute);
        let now = request.now.to_rfc3339_opts(SecondsFormat::Secs, true);
        let force = if request.forces_sign_in { r#" ForceAuthn="true""# } else { "" };
        let message = format!(
            r#"<samlp:AuthnRequest xmlns:samlp="{PROTOCOL}" xmlns:saml="{ASSERTION}"
 ID="{id}" Version="2.0" IssueInstant="{now}" Destination="{destination}"{force}
 ProtocolBinding="{POST}" AssertionConsumerServiceURL="{reply_url}"
><saml:Issuer>{issuer}</saml:Issuer></samlp:AuthnRequest>"#
        );
        let mut deflated = Vec::new();
        DeflateEncoder::new(message.as_bytes(), Compression::fast())
            .read_to_end(&mut deflated)
            .expect("reading from memory cannot fail");
        endpoint
            .query_pairs_mut()
            .append_pair("SAMLRequest", &STANDARD.encode(deflated))
            .append_pair("RelayState", request.relay_state);
        endpoint
    }
}
