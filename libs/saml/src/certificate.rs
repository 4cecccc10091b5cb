//! A provider's certificate. It only carries a key, so its issuer, purposes and dates decide nothing.

use aws_lc_rs::signature::{RsaParameters, UnparsedPublicKey};
use base64::{Engine as _, engine::general_purpose::STANDARD};
use chrono::{DateTime, Utc};
use x509_parser::{parse_x509_certificate, public_key::PublicKey};

use crate::{Refusal, require, xml};

/// Internal: size of a SAML certificate, in DER.
const MAX_CERTIFICATE_BYTES: usize = 8_000;

/// An X.509 certificate with an RSA key of at least 2,048 bits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Certificate {
    /// The certificate in Base64, in one line.
    pub base64: String,
    /// The end of its validity.
    pub expires_at: DateTime<Utc>,
    /// The `RSAPublicKey` of PKCS #1.
    key: Vec<u8>,
}

impl Certificate {
    /// Parses a certificate in Base64, as metadata has it.
    pub fn parse(text: &str) -> Result<Self, Refusal> {
        let der = xml::base64("X509Certificate", text)?;
        require(der.len() <= MAX_CERTIFICATE_BYTES, "X509Certificate has more than 8,000 bytes")?;
        let unreadable = || Refusal::Invalid("X509Certificate cannot be read".to_owned());
        let (_, certificate) = parse_x509_certificate(&der).map_err(|_| unreadable())?;
        let key = certificate.public_key();
        let is_strong = matches!(key.parsed(), Ok(PublicKey::RSA(rsa)) if rsa.key_size() >= 2048);
        require(is_strong, "the certificate has no RSA key of at least 2,048 bits")?;
        let expiry = certificate.validity().not_after.timestamp();
        Ok(Self {
            base64: STANDARD.encode(&der),
            expires_at: DateTime::from_timestamp(expiry, 0).ok_or_else(unreadable)?,
            key: key.subject_public_key.data.to_vec(),
        })
    }

    pub(crate) fn has_signed(
        &self,
        algorithm: &'static RsaParameters,
        message: &str,
        signature: &[u8],
    ) -> bool {
        UnparsedPublicKey::new(algorithm, &self.key).verify(message.as_bytes(), signature).is_ok()
    }
}
