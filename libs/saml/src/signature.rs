//! An enveloped XML signature (<https://www.w3.org/TR/xmldsig-core1/>).

use aws_lc_rs::{
    digest::{Algorithm, SHA256, SHA384, SHA512, digest},
    signature::{
        RSA_PKCS1_2048_8192_SHA256, RSA_PKCS1_2048_8192_SHA384, RSA_PKCS1_2048_8192_SHA512,
        RsaParameters,
    },
};
use roxmltree::Node;

use crate::{
    Certificate, Refusal,
    canonical::canonical,
    require,
    xml::{self, SIGNATURE, attribute, only},
};

const ENVELOPED: &str = "http://www.w3.org/2000/09/xmldsig#enveloped-signature";
const EXCLUSIVE: &str = "http://www.w3.org/2001/10/xml-exc-c14n#";
/// Internal: size of the `PrefixList` of a SAML signature.
const MAX_PREFIX_LIST_BYTES: usize = 64;
/// Internal: elements and texts in the `SignedInfo` of a SAML signature, which is canonicalised before a key is tried.
const MAX_SIGNED_INFO_NODES: usize = 100;

/// Verifies the signature of an element, and returns the bytes that it covers. `None` if the element is unsigned.
pub(crate) fn verify<'a>(
    element: Node<'a, 'a>,
    certificates: &[Certificate],
) -> Result<Option<String>, Refusal> {
    let Some(signature) = xml::optional(element, (SIGNATURE, "Signature"))? else {
        return Ok(None);
    };
    let signed_info = verify_signed_info(signature, certificates)?;
    let signed_info = xml::parse(&signed_info)?;
    let reference = only(signed_info.root_element(), (SIGNATURE, "Reference"))?;

    let target = attribute(reference, "URI").and_then(|uri| uri.strip_prefix('#'));
    let is_own = target.is_some() && target == attribute(element, "ID");
    require(is_own, "a signature refers to another element than its parent")?;
    let transforms = only(reference, (SIGNATURE, "Transforms"))?;
    let transforms = Vec::from_iter(xml::children(transforms, (SIGNATURE, "Transform")));
    let prefixes = match transforms[..] {
        [first, second] if algorithm(first) == ENVELOPED => inclusive_prefixes(second)?,
        _ => {
            let why =
                "a signature needs exactly the transforms enveloped-signature and xml-exc-c14n";
            return Err(Refusal::Invalid(why.to_owned()));
        }
    };

    let signed = canonical(element, Some(signature), &prefixes)?;
    let method = digest_algorithm(only(reference, (SIGNATURE, "DigestMethod"))?)?;
    let expected = xml::text(only(reference, (SIGNATURE, "DigestValue"))?);
    let is_intact =
        digest(method, signed.as_bytes()).as_ref() == xml::base64("DigestValue", &expected)?;
    let name = element.tag_name().name();
    require(is_intact, format!("the {name} was changed after it was signed"))?;
    Ok(Some(signed))
}

/// Returns the canonical `SignedInfo`, if one of the certificates has signed it. `KeyInfo` is never read.
fn verify_signed_info<'a>(
    signature: Node<'a, 'a>,
    certificates: &[Certificate],
) -> Result<String, Refusal> {
    let info = only(signature, (SIGNATURE, "SignedInfo"))?;
    require(info.descendants().len() <= MAX_SIGNED_INFO_NODES, "SignedInfo has too many elements")?;
    let prefixes = inclusive_prefixes(only(info, (SIGNATURE, "CanonicalizationMethod"))?)?;
    let method = signature_algorithm(only(info, (SIGNATURE, "SignatureMethod"))?)?;
    let value = xml::text(only(signature, (SIGNATURE, "SignatureValue"))?);
    let value = xml::base64("SignatureValue", &value)?;
    let signed = canonical(info, None, &prefixes)?;
    match certificates.iter().any(|certificate| certificate.has_signed(method, &signed, &value)) {
        true => Ok(signed),
        false => Err(Refusal::UnknownKey),
    }
}

/// Requires that a method or a transform is exclusive canonicalisation, and returns its prefix list.
fn inclusive_prefixes<'a>(method: Node<'a, 'a>) -> Result<Vec<&'a str>, Refusal> {
    let name = algorithm(method);
    require(
        name == EXCLUSIVE,
        format!("a signature uses {} instead of {EXCLUSIVE}", short_name(name)),
    )?;
    let list = xml::optional(method, (EXCLUSIVE, "InclusiveNamespaces"))?;
    let list = list.and_then(|list| attribute(list, "PrefixList")).unwrap_or_default();
    require(list.len() <= MAX_PREFIX_LIST_BYTES, "a PrefixList is too long")?;
    let prefixes = list.split_ascii_whitespace();
    Ok(prefixes.map(|prefix| if prefix == "#default" { "" } else { prefix }).collect())
}

fn signature_algorithm(method: Node<'_, '_>) -> Result<&'static RsaParameters, Refusal> {
    match algorithm(method) {
        "http://www.w3.org/2001/04/xmldsig-more#rsa-sha256" => Ok(&RSA_PKCS1_2048_8192_SHA256),
        "http://www.w3.org/2001/04/xmldsig-more#rsa-sha384" => Ok(&RSA_PKCS1_2048_8192_SHA384),
        "http://www.w3.org/2001/04/xmldsig-more#rsa-sha512" => Ok(&RSA_PKCS1_2048_8192_SHA512),
        other => Err(Refusal::Invalid(format!(
            "the signature uses {}: choose RSA-SHA256 at the provider",
            short_name(other)
        ))),
    }
}

fn digest_algorithm(method: Node<'_, '_>) -> Result<&'static Algorithm, Refusal> {
    match algorithm(method) {
        "http://www.w3.org/2001/04/xmlenc#sha256" => Ok(&SHA256),
        "http://www.w3.org/2001/04/xmldsig-more#sha384" => Ok(&SHA384),
        "http://www.w3.org/2001/04/xmlenc#sha512" => Ok(&SHA512),
        other => Err(Refusal::Invalid(format!(
            "the digest uses {}: choose SHA-256 at the provider",
            short_name(other)
        ))),
    }
}

fn algorithm<'a>(method: Node<'a, 'a>) -> &'a str {
    attribute(method, "Algorithm").unwrap_or_default()
}

/// Names a refused algorithm. Anybody can send its URI, so that is not quoted.
fn short_name(uri: &str) -> &'static str {
    let usual = ["rsa-sha1", "hmac", "ecdsa", "MGF1", "sha1", "md5", "WithComments", "xml-c14n"];
    usual.into_iter().find(|name| uri.contains(name)).unwrap_or("an unknown algorithm")
}
