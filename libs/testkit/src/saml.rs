//! A SAML provider that shares no code with the verifier. It writes XML that is canonical already, and signs that.

use std::{collections::HashMap, io::read_to_string};

use aws_lc_rs::{
    digest::{SHA256, digest},
    rand::SystemRandom,
    signature::{RSA_PKCS1_SHA256, RsaKeyPair},
};
use base64::{Engine as _, engine::general_purpose::STANDARD};
use flate2::read::DeflateDecoder;
use kernel::{Duration, Time};
use url::Url;

/// The entity ID of the provider.
pub const ISSUER: &str = "https://idp.staff.example/saml";
/// The persistent NameID of the default person.
pub const SUBJECT: &str = "G-5f0c1c0e-7b1d-4c55-9a39-0d1f6a3e8b21";
/// Her address.
pub const EMAIL: &str = "ada@staff.example";

const ASSERTION: &str = "urn:oasis:names:tc:SAML:2.0:assertion";
const SIGNATURE: &str = "http://www.w3.org/2000/09/xmldsig#";
const EXCLUSIVE: &str = "http://www.w3.org/2001/10/xml-exc-c14n#";

/// An RSA key and its certificate, in PEM.
#[derive(Clone, Copy, Debug)]
pub struct Key {
    /// The self-signed certificate.
    pub certificate: &'static str,
    /// The private key, in PKCS #8.
    pub private: &'static str,
}

/// A key whose certificate expires on 2126-01-01.
pub const FIRST: Key = Key {
    certificate: include_str!("../certificates/saml/first.crt"),
    private: include_str!("../certificates/saml/first.key"),
};
/// A key whose certificate has expired on 2020-01-01.
pub const SECOND: Key = Key {
    certificate: include_str!("../certificates/saml/second.crt"),
    private: include_str!("../certificates/saml/second.key"),
};

impl Key {
    /// Returns the certificate as XML has it.
    pub fn base64(self) -> String {
        body(self.certificate)
    }

    /// Signs the canonical form of an element, and puts the signature after its `Issuer`.
    ///
    /// # Panics
    ///
    /// The element has no ID.
    pub fn sign(self, element: &str) -> String {
        self.sign_with(element, |signed_info| signed_info)
    }

    /// Signs as [`Self::sign`] does, after a change of the `SignedInfo`.
    ///
    /// # Panics
    ///
    /// The element has no ID.
    pub fn sign_with(self, element: &str, change: impl Fn(String) -> String) -> String {
        let id = element.split(" ID=\"").nth(1).and_then(|rest| rest.split('"').next());
        let id = id.expect("an ID");
        let hash = STANDARD.encode(digest(&SHA256, element.as_bytes()));
        let info = change(format!(
            "<SignedInfo xmlns=\"{SIGNATURE}\">\
            <CanonicalizationMethod Algorithm=\"{EXCLUSIVE}\"></CanonicalizationMethod>\
            <SignatureMethod Algorithm=\"http://www.w3.org/2001/04/xmldsig-more#rsa-sha256\"></SignatureMethod>\
            <Reference URI=\"#{id}\"><Transforms>\
            <Transform Algorithm=\"{SIGNATURE}enveloped-signature\"></Transform>\
            <Transform Algorithm=\"{EXCLUSIVE}\"></Transform></Transforms>\
            <DigestMethod Algorithm=\"http://www.w3.org/2001/04/xmlenc#sha256\"></DigestMethod>\
            <DigestValue>{hash}</DigestValue></Reference></SignedInfo>"
        ));
        let private = STANDARD.decode(body(self.private)).expect("PEM");
        let pair = RsaKeyPair::from_pkcs8(&private).expect("a key");
        let mut value = vec![0; pair.public_modulus_len()];
        pair.sign(&RSA_PKCS1_SHA256, &SystemRandom::new(), info.as_bytes(), &mut value)
            .expect("a signature");
        let signature = format!(
            "</Issuer><Signature xmlns=\"{SIGNATURE}\">{info}<SignatureValue>{}</SignatureValue>{}</Signature>",
            STANDARD.encode(value),
            self.key_info(),
        );
        element.replacen("</Issuer>", &signature, 1)
    }

    fn key_info(self) -> String {
        let certificate = self.base64();
        format!(
            "<KeyInfo xmlns=\"{SIGNATURE}\"><X509Data><X509Certificate>{certificate}</X509Certificate>\
            </X509Data></KeyInfo>"
        )
    }
}

/// Returns the provider's metadata with these signing keys.
pub fn metadata(keys: &[Key]) -> String {
    let keys =
        String::from_iter(keys.iter().map(|key| {
            format!("<KeyDescriptor use=\"signing\">{}</KeyDescriptor>", key.key_info())
        }));
    format!(
        "<EntityDescriptor xmlns=\"urn:oasis:names:tc:SAML:2.0:metadata\" entityID=\"{ISSUER}\">\
        <IDPSSODescriptor protocolSupportEnumeration=\"urn:oasis:names:tc:SAML:2.0:protocol\">{keys}\
        <SingleSignOnService Binding=\"urn:oasis:names:tc:SAML:2.0:bindings:HTTP-Redirect\" \
        Location=\"{ISSUER}/sso\"/></IDPSSODescriptor></EntityDescriptor>"
    )
}

/// The request in the URL to which a browser was sent.
#[derive(Clone, Debug)]
pub struct Visit {
    /// The values that a response needs.
    pub answer: Answer,
    /// The text to send back beside the response.
    pub relay_state: String,
    /// True if the request has `ForceAuthn`.
    pub is_forced: bool,
}

impl Visit {
    /// Reads a URL of the HTTP-Redirect binding.
    ///
    /// # Panics
    ///
    /// The URL has no request.
    pub fn of(url: &str, now: Time) -> Self {
        let query: HashMap<_, _> = Url::parse(url).expect(url).query_pairs().into_owned().collect();
        let deflated = STANDARD.decode(&query["SAMLRequest"]).expect("Base64");
        let request = read_to_string(DeflateDecoder::new(&deflated[..])).expect("a request");
        let after = |mark: &str| {
            let rest = request.split_once(mark).expect(mark).1;
            rest.split(['"', '<']).next().expect(mark).to_owned()
        };
        let answer = Answer {
            audience: after("Issuer>"),
            recipient: after("AssertionConsumerServiceURL=\""),
            request_id: after(" ID=\""),
            now,
        };
        let is_forced = request.contains("ForceAuthn=\"true\"");
        Self { answer, relay_state: query["RelayState"].clone(), is_forced }
    }

    /// Returns the field `SAMLResponse`. The assertion is changed before the key signs it.
    pub fn respond(&self, key: Key, change: impl FnOnce(String) -> String) -> String {
        encode(&self.answer.response(&key.sign(&change(self.answer.assertion()))))
    }
}

/// The answer to one request.
#[derive(Clone, Debug)]
pub struct Answer {
    /// The entity ID of the service that has asked.
    pub audience: String,
    /// Its reply URL.
    pub recipient: String,
    /// The ID of its request.
    pub request_id: String,
    /// The time of the sign-in. The assertion is valid for five minutes from then.
    pub now: Time,
}

impl Answer {
    /// Returns an unsigned assertion about the default person.
    pub fn assertion(&self) -> String {
        let Self { audience, recipient, request_id, now } = self;
        let [now, end] =
            [*now, *now + Duration::minutes(5)].map(|time| time.format("%Y-%m-%dT%H:%M:%SZ"));
        let attributes = [("email", EMAIL), ("firstName", "Ada"), ("lastName", "Lovelace")];
        let attributes = String::from_iter(attributes.map(|(name, value)| attribute(name, value)));
        format!(
            "<Assertion xmlns=\"{ASSERTION}\" ID=\"_assertion\" IssueInstant=\"{now}\" Version=\"2.0\">\
            <Issuer>{ISSUER}</Issuer><Subject>\
            <NameID Format=\"urn:oasis:names:tc:SAML:2.0:nameid-format:persistent\">{SUBJECT}</NameID>\
            <SubjectConfirmation Method=\"urn:oasis:names:tc:SAML:2.0:cm:bearer\">\
            <SubjectConfirmationData InResponseTo=\"{request_id}\" NotOnOrAfter=\"{end}\" Recipient=\"{recipient}\">\
            </SubjectConfirmationData></SubjectConfirmation></Subject>\
            <Conditions NotBefore=\"{now}\" NotOnOrAfter=\"{end}\">\
            <AudienceRestriction><Audience>{audience}</Audience></AudienceRestriction></Conditions>\
            <AuthnStatement AuthnInstant=\"{now}\"><AuthnContext>\
            <AuthnContextClassRef>urn:oasis:names:tc:SAML:2.0:ac:classes:Password</AuthnContextClassRef>\
            </AuthnContext></AuthnStatement><AttributeStatement>{attributes}</AttributeStatement></Assertion>"
        )
    }

    /// Returns an unsigned response around an assertion.
    pub fn response(&self, assertion: &str) -> String {
        let Self { recipient, request_id, .. } = self;
        format!(
            "<p:Response xmlns:p=\"urn:oasis:names:tc:SAML:2.0:protocol\" Destination=\"{recipient}\" \
            ID=\"_response\" InResponseTo=\"{request_id}\" Version=\"2.0\">\
            <Issuer xmlns=\"{ASSERTION}\">{ISSUER}</Issuer>\
            <p:Status><p:StatusCode Value=\"urn:oasis:names:tc:SAML:2.0:status:Success\"></p:StatusCode></p:Status>\
            {assertion}</p:Response>"
        )
    }
}

/// Returns an attribute with one value.
pub fn attribute(name: &str, value: &str) -> String {
    format!("<Attribute Name=\"{name}\"><AttributeValue>{value}</AttributeValue></Attribute>")
}

/// Encodes a response as the form field `SAMLResponse`.
pub fn encode(response: &str) -> String {
    STANDARD.encode(response)
}

fn body(pem: &str) -> String {
    pem.lines().filter(|line| !line.starts_with("-----")).collect()
}
