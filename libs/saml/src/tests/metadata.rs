//! The metadata of both sides, and the request.

use std::io::Read as _;

use flate2::read::DeflateDecoder;
use testkit::saml::{FIRST, ISSUER, Key, SECOND, metadata};

use super::{change, now, service};
use crate::{Provider, Request, xml};

const WEAK: Key =
    Key { certificate: include_str!("../../../testkit/certificates/saml/weak.crt"), private: "" };

#[test]
fn only_strong_signing_keys_of_the_identity_provider_count() {
    let text = metadata(&[SECOND, WEAK, FIRST]).replacen("signing", "encryption", 1);
    let as_service =
        change(&metadata(&[SECOND]), "<IDPSSO", "<SPSSO").replace("</IDPSSO", "</SPSSO");
    let provider =
        Provider::from_metadata(&format!("\u{feff}<all>{as_service}{text}</all>")).unwrap();
    assert_eq!(provider.entity_id, ISSUER);
    assert_eq!(provider.sign_in_url.as_str(), format!("{ISSUER}/sso"));
    let [certificate] = &provider.certificates[..] else { panic!("{provider:?}") };
    assert_eq!(certificate.base64, FIRST.base64());
    assert_eq!(certificate.expires_at.date_naive().to_string(), "2126-01-01");
}

#[test]
fn unusable_metadata_is_refused_with_its_cause() {
    let good = metadata(&[FIRST]);
    for (text, cause) in [
        (service().metadata(), "exactly one identity provider"),
        (format!("<all>{good}{good}</all>"), "exactly one identity provider"),
        (change(&good, "entityID", "name"), "no entityID"),
        (change(&good, "HTTP-Redirect", "HTTP-POST"), "enable that binding"),
        (metadata(&[]), "no signing certificate"),
        (metadata(&[FIRST; 11]), "more than 10"),
        (metadata(&[WEAK]), "2,048 bits"),
        (change(&good, &FIRST.base64(), &"AAAA".repeat(3_000)), "more than 8,000 bytes"),
        (good.clone() + &" ".repeat(1 << 20), "larger than 1 MiB"),
        ("<!DOCTYPE html><html/>".to_owned(), "DTD"),
    ] {
        let refusal = Provider::from_metadata(&text).unwrap_err().to_string();
        assert!(refusal.contains(cause), "{refusal}");
    }
}

#[test]
fn a_request_keeps_the_endpoints_query_and_asks_for_no_format_or_context() {
    let endpoint = "https://idp.example/sso?a=1&b=2";
    for forces_sign_in in [false, true] {
        let request = Request { id: "_r1", now: now(), forces_sign_in, relay_state: "state" };
        let url = service().sign_in_url(endpoint.parse().unwrap(), &request);
        let query = Vec::from_iter(url.query_pairs());
        assert_eq!(
            Vec::from_iter(query.iter().map(|(name, _)| name)),
            ["a", "b", "SAMLRequest", "RelayState"]
        );
        let mut text = String::new();
        let deflated = xml::base64("SAMLRequest", &query[2].1).unwrap();
        DeflateDecoder::new(&deflated[..]).read_to_string(&mut text).unwrap();
        let document = xml::parse(&text).unwrap();
        let root = document.root_element();
        assert_eq!(root.attribute("Destination"), Some(endpoint));
        assert_eq!(root.attribute("ForceAuthn"), forces_sign_in.then_some("true"));
        assert_eq!(Vec::from_iter(root.children().map(xml::text)), [service().entity_id]);
    }
}
