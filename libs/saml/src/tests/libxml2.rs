//! Comparisons with libxml2 and with xmlsec1, on generated documents.

use std::{fs, process::Command};

use proptest::{prelude::*, sample::select};
use testkit::saml::{FIRST, SUBJECT, attribute};

use super::{answer, change, element, properties, properties::config, verify};
use crate::{canonical::canonical, xml};

const PREFIXES: &str = "xmlns:a=\"urn:a\" xmlns:b=\"urn:b\" xmlns:unused=\"urn:u\"";

/// Runs a program on a document, in a folder that also has the provider's key.
fn run(program: &str, arguments: &[&str], document: &str) -> String {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("key.pem"), FIRST.private).unwrap();
    fs::write(folder.path().join("input.xml"), document).unwrap();
    let mut command = Command::new(program);
    let output = command.args(arguments).arg("input.xml").current_dir(&folder).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

#[test]
#[ignore = "long, needs xmlsec1: cargo xtask test --all"]
fn canonical_forms_equal_those_of_libxml2() {
    proptest!(config(1_000), |(content in properties::element())| {
        let text = format!("<r {PREFIXES}>{content}</r>");
        let ours = canonical(xml::parse(&text).unwrap().root_element(), None, &[]).unwrap();
        // xmllint has only the variant that keeps comments.
        let theirs = run("xmllint", &["--nonet", "--exc-c14n"], &text).replace("<!--c-->", "");
        prop_assert_eq!(ours, theirs, "{}", text);
    });
}

#[test]
#[ignore = "long, needs xmlsec1: cargo xtask test --all"]
fn responses_that_xmlsec1_has_signed_verify() {
    let lists = select(vec!["", "a", "unused b", "#default", "#default c a missing"]);
    let hashes = select(vec![("256", "xmlenc"), ("384", "xmldsig-more"), ("512", "xmlenc")]);
    proptest!(config(300), |(content in properties::element(), list in lists, (bits, group) in hashes, is_outer: bool)| {
        let extra = attribute("generated", &content) + "</AttributeStatement>";
        let assertion = change(&answer().assertion(), "</AttributeStatement>", &extra);
        let template = match is_outer {
            true => FIRST.sign(&answer().response(&assertion)),
            false => answer().response(&FIRST.sign(&assertion)),
        };
        let inclusive = format!(
            "c14n#\"><InclusiveNamespaces xmlns=\"http://www.w3.org/2001/10/xml-exc-c14n#\" PrefixList=\"{list}\"/></"
        );
        let template = change(&template, element(&template, "KeyInfo"), "")
            .replace("<p:Response ", &format!("<p:Response {PREFIXES} "))
            .replace("c14n#\"></", if list.is_empty() { "c14n#\"></" } else { &inclusive })
            .replace("rsa-sha256", &format!("rsa-sha{bits}"))
            .replace("xmlenc#sha256", &format!("{group}#sha{bits}"));
        let ids = ["--id-attr:ID", "Response", "--id-attr:ID", "Assertion"];
        let signed = run("xmlsec1", &[&["--sign", "--privkey-pem", "key.pem"][..], &ids].concat(), &template);
        let name = verify(&signed).map(|person| person.name_id.unwrap().value);
        prop_assert_eq!(name.as_deref(), Ok(SUBJECT), "{}", signed);
    });
}
