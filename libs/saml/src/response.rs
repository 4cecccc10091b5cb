//! The envelope of an assertion. Nothing that is read from the received document can admit anybody.

use std::collections::HashSet;

use roxmltree::Node;

use crate::{
    Assertion, Expected, Refusal, require, signature,
    xml::{self, ASSERTION, PROTOCOL, SIGNATURE, attribute, only},
};

/// Size of a SAML response in Base64. It has room for 1,000 groups.
pub const MAX_RESPONSE_BYTES: usize = 750_000;

/// The codes that a provider may send in answer to our requests.
const STATUS_CODES: [&str; 11] = [
    "Success",
    "Requester",
    "Responder",
    "VersionMismatch",
    "AuthnFailed",
    "InvalidNameIDPolicy",
    "NoAuthnContext",
    "RequestDenied",
    "RequestUnsupported",
    "UnknownPrincipal",
    "UnsupportedBinding",
];

const ENCRYPTED: &str = "the provider encrypts the assertion, or a part of it. Turn that off: \
    deactivate Token encryption in Entra ID, set Assertion Encryption to Unencrypted in Okta, \
    remove the certificate under Encryption in AD FS, or turn off Encrypt assertions in Keycloak";

/// Verifies the form field `SAMLResponse`, and returns the assertion that the provider has signed.
///
/// The caller must let each request be answered only once.
pub fn verify(encoded: &str, expected: &Expected) -> Result<Assertion, Refusal> {
    require(
        encoded.len() <= MAX_RESPONSE_BYTES,
        "the response is larger than 750 kB: send fewer groups",
    )?;
    let text = String::from_utf8(xml::base64("SAMLResponse", encoded)?)
        .map_err(|_| Refusal::Invalid("the response is not in UTF-8".to_owned()))?;
    let document = xml::parse(&text)?;
    let response = document.root_element();
    require(response.has_tag_name((PROTOCOL, "Response")), "the message is no SAML 2.0 Response")?;
    require_success(response)?;
    require_plain_structure(response)?;
    let assertion = only(response, (ASSERTION, "Assertion"))?;

    let signed_response = signature::verify(response, &expected.certificates)?;
    let signed_assertion = signature::verify(assertion, &expected.certificates)?;
    let verified = match (signed_assertion, signed_response) {
        (Some(signed), _) => Assertion::read(xml::parse(&signed)?.root_element(), expected)?,
        (None, Some(signed)) => {
            let signed = xml::parse(&signed)?;
            Assertion::read(only(signed.root_element(), (ASSERTION, "Assertion"))?, expected)?
        }
        (None, None) => {
            let why = "neither the response nor its assertion is signed";
            return Err(Refusal::Invalid(why.to_owned()));
        }
    };
    require_no_contradiction(response, expected).map(|()| verified)
}

/// The refusal names only a known code: a status message can name the person, and anybody can send one.
fn require_success(response: Node<'_, '_>) -> Result<(), Refusal> {
    let outer = only(only(response, (PROTOCOL, "Status"))?, (PROTOCOL, "StatusCode"))?;
    let code = |element| {
        let value = attribute(element, "Value").unwrap_or_default();
        let name = value.strip_prefix("urn:oasis:names:tc:SAML:2.0:status:");
        STATUS_CODES.into_iter().find(|code| Some(*code) == name).unwrap_or("of its own")
    };
    if code(outer) == "Success" {
        return Ok(());
    }
    Err(match code(xml::optional(outer, (PROTOCOL, "StatusCode"))?.unwrap_or(outer)) {
        code @ ("AuthnFailed" | "RequestDenied") => Refusal::Denied(code.to_owned()),
        code => Refusal::Invalid(format!("the provider answers with the status {code}")),
    })
}

/// Refuses all that a signature wrapping needs: a copy of an ID, and a message or a signature in an unusual place.
fn require_plain_structure(response: Node<'_, '_>) -> Result<(), Refusal> {
    let mut ids = HashSet::new();
    for element in response.descendants().filter(Node::is_element) {
        for id in element.attributes().filter(|id| id.name().eq_ignore_ascii_case("id")) {
            require(ids.insert(id.value()), "two elements have the same ID")?;
        }
        let name = element.tag_name();
        let parent = element.parent_element();
        let is_assertion = |node: Node<'_, '_>| node.has_tag_name((ASSERTION, "Assertion"));
        match (name.namespace().unwrap_or_default(), name.name()) {
            (ASSERTION, "EncryptedAssertion" | "EncryptedID" | "EncryptedAttribute") => {
                return Err(Refusal::Invalid(ENCRYPTED.to_owned()));
            }
            (PROTOCOL, "Response") => require(parent.is_none(), "the response contains another")?,
            (ASSERTION, "Assertion") => {
                require(parent == Some(response), "an assertion is no child of the response")?;
            }
            (SIGNATURE, "Signature") => {
                let is_placed = parent == Some(response) || parent.is_some_and(is_assertion);
                require(is_placed, "a signature is no child of the response or the assertion")?;
            }
            _ => {}
        }
    }
    Ok(())
}

/// Refuses a response that names another provider, service or request than its assertion does.
fn require_no_contradiction(response: Node<'_, '_>, expected: &Expected) -> Result<(), Refusal> {
    let issuer = xml::optional(response, (ASSERTION, "Issuer"))?.map(xml::text);
    for (name, actual, wanted) in [
        ("Issuer", issuer.as_deref(), &expected.issuer),
        ("Destination", attribute(response, "Destination"), &expected.service.reply_url),
        ("InResponseTo", attribute(response, "InResponseTo"), &expected.request_id),
    ] {
        let agrees = actual.is_none_or(|actual| actual == wanted);
        require(agrees, format!("the response has another {name} than its assertion"))?;
    }
    Ok(())
}
