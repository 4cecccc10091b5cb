//! Each rule of the profile, with responses that the provider has really signed.

use chrono::Duration;
use testkit::saml::{EMAIL, FIRST, ISSUER, SUBJECT, attribute};

use super::{answer, assert_refused, change, element, now, signed, verify, verify_at};
use crate::Refusal;

#[test]
fn the_assertion_the_response_or_both_may_be_signed() {
    for response in signed(&answer().assertion()) {
        let person = verify(&response).unwrap();
        let name = person.name_id.unwrap();
        assert!(name.is_persistent());
        assert_eq!(name.value, SUBJECT);
        assert_eq!(person.attributes["email"], [EMAIL]);
        assert_eq!(person.authenticated_at, now());
    }
    assert_refused(&answer().response(&answer().assertion()), "neither");
}

#[test]
fn each_of_two_signatures_must_verify() {
    let [.., both] = signed(&answer().assertion());
    assert_refused(&change(&both, "<p:Status>", "<p:Status a=\"b\">"), "Response was changed");

    let inner = element(element(&both, "Assertion"), "Signature");
    let edited = change(&answer().assertion(), "Lovelace", "Byron");
    let broken = change(&edited, "</Issuer>", &format!("</Issuer>{inner}"));
    assert_refused(&FIRST.sign(&answer().response(&broken)), "Assertion was changed");
}

#[test]
fn a_signed_assertion_must_be_for_this_service_and_request() {
    let assertion = answer().assertion();
    let confirmation = element(&assertion, "SubjectConfirmation");
    let restriction = element(&assertion, "AudienceRestriction");
    let end = " NotOnOrAfter=\"2030-01-01T12:05:00Z\"";
    let other_restriction = change(restriction, "d1", "d2");
    for (from, to, cause) in [
        (ISSUER, "https://other.example", "Issuer must be"),
        ("d1/saml<", "d2/saml<", "Audience must be"),
        (restriction, "", "no AudienceRestriction"),
        (restriction, &[restriction, &other_restriction].concat(), "more than one"),
        ("</Conditions>", "<Condition></Condition></Conditions>", "unknown condition"),
        (element(&assertion, "Conditions"), "", "no Conditions"),
        ("d1/saml/reply", "d2/saml/reply", "Recipient must be"),
        ("_r1", "_r2", "InResponseTo"),
        (" InResponseTo=\"_r1\"", "", "InResponseTo"),
        ("cm:bearer", "cm:holder-of-key", "Method must be"),
        (confirmation, &confirmation.repeat(2), "more than one"),
        (end, "", "no NotOnOrAfter"),
        (end, " NotOnOrAfter=\"2030-01-01T11:00:00Z\"", "has expired"),
        ("12:05:00Z\"><Audience", "11:00:00Z\"><Audience", "has expired"),
        (end, " NotOnOrAfter=\"soon\"", "no time"),
        (element(&assertion, "AuthnStatement"), "", "no AuthnStatement"),
        ("</NameID>", "</NameID><NameID>other</NameID>", "more than one NameID"),
    ] {
        for response in signed(&change(&assertion, from, to)) {
            assert_refused(&response, cause);
        }
    }
}

#[test]
fn the_clocks_may_differ_by_three_minutes() {
    let [response, ..] = signed(&answer().assertion());
    for (seconds, is_valid) in [(-181, false), (-180, true), (479, true), (480, false)] {
        let outcome = verify_at(&response, now() + Duration::seconds(seconds));
        assert_eq!(outcome.is_ok(), is_valid, "{seconds}");
    }
}

#[test]
fn unsigned_parts_can_only_refuse() {
    let [response, ..] = signed(&answer().assertion());
    for (from, to, cause) in [
        (ISSUER, "https://other.example", "another Issuer"),
        ("d1/saml/reply", "d2/saml/reply", "another Destination"),
        ("_r1", "_r2", "another InResponseTo"),
        ("status:Success", "status:Responder", "status Responder"),
        ("SAML:2.0:protocol", "SAML:1.0:protocol", "no SAML 2.0 Response"),
    ] {
        assert_refused(&change(&response, from, to), cause);
    }
    let denied =
        "Responder\"><p:StatusCode Value=\"urn:oasis:names:tc:SAML:2.0:status:RequestDenied\"/>";
    let denied = change(&answer().response(""), "Success\">", denied);
    assert_eq!(verify(&denied), Err(Refusal::Denied("RequestDenied".to_owned())));
}

#[test]
fn only_the_profiles_algorithms_and_references_count() {
    let info = FIRST.sign(&answer().assertion());
    let reference = element(&info, "Reference");
    let enveloped = element(&info, "Transform");
    let xslt = "<Transform Algorithm=\"http://www.w3.org/TR/1999/REC-xslt-19991116\"></Transform>";
    for (from, to, cause) in [
        (
            "2001/04/xmldsig-more#rsa-sha256",
            "2000/09/xmldsig#rsa-sha1",
            "rsa-sha1: choose RSA-SHA256",
        ),
        ("rsa-sha256", "hmac-sha256", "uses hmac"),
        ("2001/04/xmlenc#sha256", "2000/09/xmldsig#sha1", "sha1: choose SHA-256"),
        ("xml-exc-c14n#", "xml-exc-c14n#WithComments", "WithComments instead of"),
        ("c14n#\"></Transform>", "c14n11\"></Transform>", "unknown algorithm instead of"),
        (enveloped, "", "exactly the transforms"),
        (enveloped, xslt, "exactly the transforms"),
        ("</Transforms>", &format!("{xslt}</Transforms>"), "exactly the transforms"),
        (reference, &reference.repeat(2), "more than one Reference"),
        ("#_assertion", "", "another element"),
        ("#_assertion", "#_response", "another element"),
    ] {
        let assertion = FIRST.sign_with(&answer().assertion(), |info| change(&info, from, to));
        assert_refused(&answer().response(&assertion), cause);
    }
}

#[test]
fn an_encrypted_assertion_is_refused_with_the_next_step() {
    let encrypted = "<EncryptedAssertion xmlns=\"urn:oasis:names:tc:SAML:2.0:assertion\"/>";
    assert_refused(&answer().response(encrypted), "Token encryption");
}

#[test]
fn a_person_may_have_a_thousand_groups_as_keycloak_writes_them() {
    let group = |number| {
        format!(
            "<Attribute Name=\"member\" NameFormat=\"urn:oasis:names:tc:SAML:2.0:attrname-format:basic\">\
            <AttributeValue xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\" xsi:type=\"xs:string\">\
            CN=Project {number},OU=Security Groups,OU=Northern Region,DC=corp,DC=staff,DC=example\
            </AttributeValue></Attribute>"
        )
    };
    let groups = String::from_iter((0..1_000).map(group)) + "</AttributeStatement>";
    let [response, ..] = signed(&change(&answer().assertion(), "</AttributeStatement>", &groups));
    let unused = "<AttributeValue xmlns:xs=\"http://www.w3.org/2001/XMLSchema\" ";
    let person = verify(&response.replace("<AttributeValue ", unused)).unwrap();
    assert_eq!(person.attributes["member"].len(), 1_000);
}

#[test]
fn size_depth_and_nodes_are_limited() {
    let [response, ..] = signed(&answer().assertion());
    let many =
        |count, name: &str| String::from_iter((0..count).map(|n| format!(" {name}{n}=\"urn:a\"")));
    for (extra, cause) in [
        (attribute("photo", &"a".repeat(600_000)), "larger than 750 kB"),
        ("<a>".repeat(40) + &"</a>".repeat(40), "nested too deeply"),
        ("<a>".repeat(100_000), "too many"),
        ("<a/>".repeat(20_000), "too many"),
        (format!("<a{}/>", many(33, "b")), "too many"),
        (format!("<a{}/>", many(11_000, "xmlns:b")), "an element has too many namespaces"),
        (
            format!("<a{}><a{}/></a>", many(20, "xmlns:b"), many(20, "xmlns:c")),
            "an element has too many namespaces",
        ),
        (
            format!("<a{}>{}</a>", many(20, "xmlns:b"), "<a xmlns:c=\"urn:c\"/>".repeat(600)),
            "too many",
        ),
        (format!("<a xmlns:b=\"{}\"/>", "n".repeat(300)), "namespace is too long"),
        (format!("<a :xmlns=\"{}\"/>", "n".repeat(300)), "namespace is too long"),
    ] {
        assert_refused(&change(&response, "<p:Status>", &(extra + "<p:Status>")), cause);
    }
    let list = format!(
        "<InclusiveNamespaces xmlns=\"http://www.w3.org/2001/10/xml-exc-c14n#\" PrefixList=\"{}\"/>",
        "a ".repeat(40)
    );
    // Each child would declare the long namespace again.
    let bomb = format!("<a xmlns:b=\"{}\">{}</a>", "n".repeat(280), "<b:c/>".repeat(5_000));
    for (end, extra, cause) in [
        ("</CanonicalizationMethod>", list, "PrefixList is too long"),
        ("</SignedInfo>", "<a/>".repeat(100), "SignedInfo has too many"),
        ("</Assertion>", bomb, "canonical XML is larger"),
    ] {
        assert_refused(&change(&response, end, &(extra + end)), cause);
    }
    assert_refused(&format!("<!DOCTYPE r [<!ENTITY a \"b\">]>{response}"), "DTD");
}

#[test]
fn a_refusal_quotes_no_strangers_text() {
    let [response, ..] = signed(&answer().assertion());
    for (from, to) in [
        ("status:Success", "status:evil"),
        ("http://www.w3.org/2001/04/xmldsig-more#rsa-sha256", "http://www.w3.org/evil.example"),
        ("xml-exc-c14n#", "xml-exc-c14n# Visit evil.example"),
        ("</p:Status>", "</evil.example>"),
    ] {
        let refusal = verify(&change(&response, from, to)).unwrap_err().to_string();
        assert!(!refusal.contains("evil"), "{refusal}");
    }
}
