//! The known ways to make a verifier read something other than what was signed.

use testkit::saml::{Answer, EMAIL, FIRST, SECOND, SUBJECT};

use super::{answer, assert_refused, change, element, signed, verify};
use crate::Refusal;

const VICTIM: &str = "G-the-administrator";

fn forge(text: &str) -> String {
    change(text, SUBJECT, VICTIM)
}

/// Returns the eight wrappings of "On Breaking SAML" (Somorovsky and others, 2012), as SAML Raider numbers them.
///
/// The forged element has the signed one's ID with this suffix.
fn wrappings(suffix: &str) -> [String; 8] {
    let with_id =
        |text: &str, id: &str| change(text, &format!("ID=\"{id}"), &format!("ID=\"{id}{suffix}"));
    let before = |text: &str, mark: &str, extra: &str| change(text, mark, &[extra, mark].concat());

    let plain_response = answer().response(&answer().assertion());
    let forged_response = forge(&FIRST.sign(&plain_response));
    let forged_response = with_id(&with_id(&forged_response, "_response"), "_assertion");

    let plain = answer().assertion();
    let genuine = FIRST.sign(&plain);
    let unsigned_forgery = with_id(&forge(&plain), "_assertion");
    let forgery = with_id(&forge(&genuine), "_assertion");
    let extension = format!("<p:Extensions>{genuine}</p:Extensions>{unsigned_forgery}");
    [
        before(&forged_response, "</Signature>", &plain_response),
        before(&forged_response, "<Signature ", &plain_response),
        answer().response(&[unsigned_forgery.as_str(), &genuine].concat()),
        answer().response(&before(&unsigned_forgery, "</Assertion>", &genuine)),
        answer().response(&[forgery.as_str(), &plain].concat()),
        answer().response(&before(&forgery, "</Signature>", &plain)),
        answer().response(&extension),
        answer().response(&before(&forgery, "</Signature>", &format!("<Object>{plain}</Object>"))),
    ]
}

#[test]
fn the_eight_wrappings_are_refused() {
    for response in wrappings("") {
        verify(&response).expect_err(&response);
    }
    assert_refused(&wrappings("")[2], "same ID");
    let nested = "no child of the response";
    let second = "more than one Assertion";
    let causes =
        ["contains another", "contains another", second, nested, second, nested, nested, nested];
    for (response, cause) in wrappings("2").iter().zip(causes) {
        assert_refused(response, cause);
    }
}

#[test]
fn a_signature_counts_only_for_its_parent() {
    let [response, outer, _] = signed(&answer().assertion());
    let signature = element(&response, "Signature");
    let unsigned = change(&response, signature, "");
    let moved_up = change(&unsigned, "<p:Status>", &format!("{signature}<p:Status>"));
    assert_refused(&moved_up, "another element");
    let moved_down = change(&unsigned, "<Subject>", &format!("<Subject>{signature}"));
    assert_refused(&moved_down, "no child of the response or the assertion");
    assert_refused(&change(&response, signature, &signature.repeat(2)), "more than one Signature");

    // The provider has signed a response without an assertion, and a forged one joins it.
    let empty = FIRST.sign(&answer().response(""));
    let forged = forge(element(&outer, "Assertion"));
    assert_refused(&change(&empty, "</p:Status>", &format!("</p:Status>{forged}")), "was changed");
    assert_refused(&change(&empty, "</Signature>", &format!("{forged}</Signature>")), "no child");
}

#[test]
fn a_comment_or_an_instruction_does_not_shorten_a_name() {
    let own = format!("{SUBJECT}-of-a-stranger");
    let assertion = change(&answer().assertion(), SUBJECT, &own);
    let assertion = change(&assertion, EMAIL, "ada@staff.example.stranger.example");
    for response in signed(&assertion) {
        for divider in ["<!---->", "<![CDATA[]]>"] {
            let divided = change(&response, "-of-a", &format!("{divider}-of-a"));
            let person = verify(&change(&divided, ".stranger", &format!("{divider}.stranger")));
            assert_eq!(person, Ok(verify(&response).unwrap()));
            assert_eq!(person.unwrap().name_id.unwrap().value, own);
        }
        assert_refused(&change(&response, "-of-a", "<?a?>-of-a"), "processing instruction");
    }
}

#[test]
fn a_digest_in_a_comment_is_not_read() {
    let [genuine, ..] = signed(&answer().assertion());
    let [forged, ..] = signed(&forge(&answer().assertion()));
    let wanted = element(&forged, "DigestValue").split(['<', '>']).nth(2).unwrap();
    let smuggled =
        change(&forge(&genuine), "<DigestValue>", &format!("<DigestValue><!--{wanted}-->"));
    assert_refused(&smuggled, "was changed");
}

#[test]
fn a_changed_namespace_hides_and_adds_nothing() {
    for response in signed(&answer().assertion()) {
        let genuine = verify(&response).unwrap();
        for (from, to) in [
            ("<NameID ", "<NameID xmlns=\"urn:other\" "),
            ("<Conditions ", "<Conditions xmlns=\"\" "),
            ("<SignedInfo xmlns=\"", "<SignedInfo xmlns=\"other-"),
            ("<Assertion xmlns=\"", "<Assertion xmlns=\"other-"),
            ("<Assertion ", "<Assertion xmlns:x=\"urn:x\" x:ID=\"other\" "),
            ("<Reference ", "<Reference xmlns:x=\"urn:x\" x:URI=\"#other\" "),
        ] {
            verify(&change(&response, from, to)).expect_err(to);
        }
        let unused = change(&response, "<NameID ", "<NameID xmlns:x=\"urn:x\" ");
        assert_eq!(verify(&unused), Ok(genuine));
    }
    // An attribute with a prefix is another attribute, even if the provider has signed it.
    let prefixed = "<NameID xmlns:x=\"urn:x\" x:Format=";
    let [response, ..] = signed(&change(&answer().assertion(), "<NameID Format=", prefixed));
    assert_eq!(verify(&response).unwrap().name_id.unwrap().format, None);
}

#[test]
fn a_key_in_the_message_proves_nothing() {
    let forged = forge(&answer().assertion());
    let own_key = answer().response(&SECOND.sign(&forged));
    let claimed_key = change(&own_key, &SECOND.base64(), &FIRST.base64());
    for response in [own_key, claimed_key, SECOND.sign(&answer().response(&forged))] {
        assert_eq!(verify(&response), Err(Refusal::UnknownKey));
    }
}

#[test]
fn the_assertion_for_another_directory_of_the_same_provider_is_refused() {
    let other = crate::Service::of_directory("https://usher.example", "d2");
    let theirs = Answer { audience: other.entity_id, recipient: other.reply_url, ..answer() };
    assert_refused(&answer().response(&FIRST.sign(&theirs.assertion())), "Audience must be");
}
