//! The metadata of an identity provider. Its own signature is not checked: trust rests on HTTPS, or on its uploader.

use roxmltree::Node;
use url::Url;

use crate::{
    Certificate, Refusal, require,
    xml::{self, METADATA, SIGNATURE, attribute, only},
};

const REDIRECT: &str = "urn:oasis:names:tc:SAML:2.0:bindings:HTTP-Redirect";
/// Signing certificates in the metadata of a SAML provider.
const MAX_CERTIFICATES: usize = 10;
/// Size of the entity ID or the sign-in URL of a SAML provider.
const MAX_NAME_BYTES: usize = 1_024;

/// All that Usher needs to know of an identity provider.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Provider {
    /// The `Issuer` of its assertions.
    pub entity_id: String,
    /// The endpoint that takes requests by redirect.
    pub sign_in_url: Url,
    /// The certificates with which it may sign. There is at least one.
    pub certificates: Vec<Certificate>,
}

impl Provider {
    /// Reads metadata that describes exactly one identity provider.
    pub fn from_metadata(text: &str) -> Result<Self, Refusal> {
        let document = xml::parse(text)?;
        let is_provider = |node: &Node<'_, '_>| node.has_tag_name((METADATA, "IDPSSODescriptor"));
        let [provider] = Vec::from_iter(document.descendants().filter(is_provider))[..] else {
            let why = "the metadata must describe exactly one identity provider (IDPSSODescriptor)";
            return Err(Refusal::Invalid(why.to_owned()));
        };
        let entity_id = provider.parent().and_then(|entity| attribute(entity, "entityID"));
        let entity_id = entity_id.filter(|id| is_name(id)).ok_or_else(|| {
            Refusal::Invalid(
                "the metadata has no entityID of one line and at most 1,024 bytes".into(),
            )
        })?;
        Ok(Self {
            entity_id: entity_id.to_owned(),
            sign_in_url: sign_in_url(provider)?,
            certificates: certificates(provider)?,
        })
    }
}

fn sign_in_url(provider: Node<'_, '_>) -> Result<Url, Refusal> {
    let endpoint = xml::children(provider, (METADATA, "SingleSignOnService"))
        .find(|endpoint| attribute(*endpoint, "Binding") == Some(REDIRECT));
    let location = endpoint.and_then(|endpoint| attribute(endpoint, "Location"));
    location.filter(|url| is_name(url)).and_then(|url| Url::parse(url).ok()).ok_or_else(|| {
        let why = "the metadata has no SingleSignOnService URL for HTTP-Redirect: \
            enable that binding at the provider";
        Refusal::Invalid(why.to_owned())
    })
}

/// A certificate that cannot be used is left out if there is another, so that it does not hold up a rollover.
fn certificates(provider: Node<'_, '_>) -> Result<Vec<Certificate>, Refusal> {
    let read = |key| {
        let data = only(only(key, (SIGNATURE, "KeyInfo"))?, (SIGNATURE, "X509Data"))?;
        Certificate::parse(&xml::text(only(data, (SIGNATURE, "X509Certificate"))?))
    };
    let keys = xml::children(provider, (METADATA, "KeyDescriptor"))
        .filter(|key| attribute(*key, "use").is_none_or(|purpose| purpose == "signing"));
    let keys = Vec::from_iter(keys);
    require(!keys.is_empty(), "the metadata has no signing certificate")?;
    require(keys.len() <= MAX_CERTIFICATES, "the metadata has more than 10 signing certificates")?;
    let all = Vec::from_iter(keys.into_iter().map(read));
    match all.iter().any(Result::is_ok) {
        true => Ok(all.into_iter().flatten().collect()),
        false => all.into_iter().collect(),
    }
}

fn is_name(text: &str) -> bool {
    (1..=MAX_NAME_BYTES).contains(&text.len()) && !text.contains(char::is_control)
}
