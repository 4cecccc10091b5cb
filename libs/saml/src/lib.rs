//! SAML 2.0 for a service provider: requests, metadata, and a verifier of responses. It uses no network and no storage.
//!
//! A fault in the verifier lets anybody in, so it accepts only a narrow profile, and **reads only what it has verified**.
//! The canonical bytes that a signature covers are parsed again, with the same parser, and the person comes from that
//! second document. A mistake in canonicalisation then causes a refusal, and never another identity.
//!
//! | Part | Profile |
//! |---|---|
//! | XML | UTF-8, bounded, without a DTD, a processing instruction or a duplicate ID |
//! | Response | Exactly one assertion, which is its child, and is not encrypted |
//! | Signatures | On the response, the assertion or both. Each one must verify, and has one reference, to its parent |
//! | Algorithms | The enveloped transform, exclusive canonicalisation, and RSA with SHA-256 or stronger |
//! | Keys | From the provider's metadata, never from the message |
//! | Assertion | From that provider, for this service, in answer to this request, and valid now |
//! | Unsigned parts | They can only cause a refusal |

mod assertion;
mod canonical;
mod certificate;
mod provider;
mod response;
mod service;
mod signature;
#[cfg(test)]
mod tests;
mod xml;

pub use self::{
    assertion::{Assertion, Expected, NameId},
    certificate::Certificate,
    provider::Provider,
    response::{MAX_RESPONSE_BYTES, verify},
    service::{Request, Service},
};

/// The reason why a response or metadata is refused. It names no person, and quotes no free text that is unsigned.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error, serde::Serialize, serde::Deserialize)]
pub enum Refusal {
    /// The provider may have a new key.
    #[error("the signature is not from a certificate in the provider's metadata")]
    UnknownKey,
    /// The provider has refused the person, or they have cancelled.
    #[error("the provider denies the sign-in with the status {0}")]
    Denied(String),
    /// The document is outside the profile.
    #[error("{0}")]
    Invalid(String),
}

/// Refuses a document unless a condition holds.
fn require(condition: bool, otherwise: impl Into<String>) -> Result<(), Refusal> {
    if condition { Ok(()) } else { Err(Refusal::Invalid(otherwise.into())) }
}
