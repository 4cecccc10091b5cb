use aws_lc_rs::{
    rand::SystemRandom,
    signature::{ECDSA_P256_SHA256_ASN1_SIGNING, EcdsaKeyPair, KeyPair},
};
use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};
use kernel::sha256;
use serde_json::{Value, json};

/// The flags of the authenticator data (WebAuthn, 6.1).
const PRESENT: u8 = 0x01;
const VERIFIED: u8 = 0x04;
const HAS_KEY: u8 = 0x40;

/// A browser with one passkey.
pub struct Authenticator {
    key: EcdsaKeyPair,
    /// The private key, in PKCS #8.
    pub private_key: Vec<u8>,
    /// The user handle that the key was created for.
    pub user: Value,
    /// The site that the browser shows.
    pub origin: String,
    /// True if it asks for a PIN or a fingerprint.
    pub verifies_user: bool,
    /// The flags for backup eligibility (0x08) and backup state (0x10).
    pub backup_flags: u8,
}

impl Authenticator {
    /// Creates an authenticator with a new key.
    pub fn new(origin: &str) -> Self {
        let algorithm = &ECDSA_P256_SHA256_ASN1_SIGNING;
        let key = EcdsaKeyPair::generate_pkcs8(algorithm, &SystemRandom::new()).unwrap();
        Self::with_key(origin, key.as_ref().to_vec())
    }

    /// Creates an authenticator with the private key of an earlier one.
    pub fn with_key(origin: &str, private_key: Vec<u8>) -> Self {
        let algorithm = &ECDSA_P256_SHA256_ASN1_SIGNING;
        let key = EcdsaKeyPair::from_pkcs8(algorithm, &private_key).unwrap();
        Self {
            key,
            private_key,
            user: Value::Null,
            origin: origin.to_owned(),
            verifies_user: true,
            backup_flags: 0,
        }
    }

    /// Answers `navigator.credentials.create`.
    pub fn create(&mut self, options: &Value) -> String {
        self.user = options["user"]["id"].clone();
        let (x, y) = self.key.public_key().as_ref()[1..].split_at(32);
        // The public key of ES256 in COSE, and the attestation "none", both in CBOR.
        let key = [b"\xa5\x01\x02\x03\x26\x20\x01\x21\x58\x20", x, b"\x22\x58\x20", y].concat();
        let data =
            [&self.data(&options["rp"]["id"], HAS_KEY)[..], &[0; 16], &[0, 32], &self.id(), &key]
                .concat();
        let length = [u8::try_from(data.len()).unwrap()];
        let attestation =
            [&b"\xa3\x63fmt\x64none\x67attStmt\xa0\x68authData\x58"[..], &length, &data].concat();
        self.credential(json!({
            "clientDataJSON": URL_SAFE_NO_PAD.encode(self.client_data("webauthn.create", options)),
            "attestationObject": URL_SAFE_NO_PAD.encode(attestation),
        }))
    }

    /// Answers `navigator.credentials.get`.
    pub fn get(&self, options: &Value) -> String {
        let data = self.data(&options["rpId"], 0);
        let client_data = self.client_data("webauthn.get", options);
        let signed = [&data[..], &sha256(client_data.as_bytes())].concat();
        self.credential(json!({
            "clientDataJSON": URL_SAFE_NO_PAD.encode(client_data),
            "authenticatorData": URL_SAFE_NO_PAD.encode(data),
            "signature": URL_SAFE_NO_PAD.encode(self.key.sign(&SystemRandom::new(), &signed).unwrap()),
            "userHandle": self.user,
        }))
    }

    fn id(&self) -> [u8; 32] {
        sha256(self.key.public_key().as_ref())
    }

    /// Returns the beginning of the authenticator data. Its counter stays zero, as with synchronised keys.
    fn data(&self, site: &Value, flags: u8) -> Vec<u8> {
        let flags =
            flags | self.backup_flags | PRESENT | if self.verifies_user { VERIFIED } else { 0 };
        [&sha256(site.as_str().unwrap().as_bytes())[..], &[flags, 0, 0, 0, 0]].concat()
    }

    fn client_data(&self, kind: &str, options: &Value) -> String {
        json!({"type": kind, "challenge": options["challenge"], "origin": self.origin}).to_string()
    }

    fn credential(&self, response: Value) -> String {
        let id = URL_SAFE_NO_PAD.encode(self.id());
        json!({"id": id, "rawId": id, "type": "public-key", "response": response, "extensions": {}})
            .to_string()
    }
}
