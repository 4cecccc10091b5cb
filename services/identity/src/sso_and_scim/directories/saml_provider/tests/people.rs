//! The subject, the address, the name and the MFA in an assertion.

use api::identity::v1::*;
use testkit::{
    TestInfra,
    saml::{EMAIL, FIRST, SUBJECT, attribute},
};

use super::{Scene, staff};

testkit::on_both_databases!(
    #[long_on_postgres]
    a_trial_refuses_an_address_or_a_user_name_and_shows_the_attributes,
    #[long_on_postgres]
    the_subject_has_one_source_and_outlasts_the_address,
    #[long_on_postgres]
    the_address_is_exactly_one_and_counts_only_at_the_domains,
    #[long_on_postgres]
    only_the_known_signs_of_mfa_count,
);

const OBJECT_ID: &str = "0b0a8f0e-6a52-4c1d-9a57-3f1c0d7e2b11";

fn with(assertion: &str, name: &str, value: &str) -> String {
    assertion.replace("</AttributeStatement>", &(attribute(name, value) + "</AttributeStatement>"))
}

fn finding(answer: FinishDirectorySignInResponse, check: &str) -> DirectoryFinding {
    answer.trial.unwrap().findings.into_iter().find(|finding| finding.check == check).expect(check)
}

async fn a_trial_refuses_an_address_or_a_user_name_and_shows_the_attributes(test_infra: TestInfra) {
    let scene = Scene::draft(test_infra, staff()).await;
    let trial = async |from: &str, to: &str| {
        scene
            .sign_in(FIRST, |text| with(&text, "uid", "augustaadakingnoel").replace(from, to))
            .await
    };
    for (from, to, cause) in [
        (":persistent", ":transient", "no persistent NameID"),
        (SUBJECT, "another.name@staff.example", "an address or a user name"),
        (SUBJECT, "100234", "an address or a user name"),
        (SUBJECT, "christopherjohnson", "an address or a user name"),
        (SUBJECT, "augusta.ada.lovelace", "an address or a user name"),
        (SUBJECT, "STAFF\\countessoflovelace", "an address or a user name"),
        (SUBJECT, "AugustaAdaKingNoel", "an address or a user name"),
        (SUBJECT, "", "an address or a user name"),
    ] {
        let answer = trial(from, to).await;
        assert_eq!(answer.trial.as_ref().unwrap().claims["firstName"], r#"["Ada"]"#);
        let DirectoryFinding { ok, message, .. } = finding(answer, "claims");
        assert!(!ok && message.contains(cause), "{to}: {message}");
        assert!(message.contains("an ID that it generates"), "{message}");
        assert!(!scene.get().await.has_passed_trial);
    }
    for lasting in ["00u1a2b3c4D5e6F7g8h9", "pJ2N0V3c+kq/Zx1yAbCdEw==", OBJECT_ID] {
        assert!(finding(trial(SUBJECT, lasting).await, "claims").ok, "{lasting}");
    }
    assert!(scene.get().await.has_passed_trial);
}

async fn the_subject_has_one_source_and_outlasts_the_address(test_infra: TestInfra) {
    let source = Directory::ENTRA_SUBJECT;
    let scene =
        Scene::set(test_infra, Directory { saml_subject_attribute: source.to_owned(), ..staff() })
            .await;
    assert!(scene.directory.requires_equal_ids());
    for count in [0, 2] {
        let change = |text| (0..count).fold(text, |text: String, _| with(&text, source, OBJECT_ID));
        assert_eq!(scene.sign_in(FIRST, change).await.failure(), DirectoryFailure::AnswerInvalid);
    }

    let sign_in = async |id: &str, email: &str| {
        scene.sign_in(FIRST, |text| with(&text, source, id).replace(EMAIL, email)).await
    };
    let ada = sign_in(OBJECT_ID, EMAIL).await.user.unwrap();
    let successor = sign_in(&OBJECT_ID.replace("11", "12"), EMAIL).await;
    assert_eq!(successor.failure(), DirectoryFailure::AddressReused);
    let renamed = sign_in(OBJECT_ID, "king@staff.example").await.user.unwrap();
    assert_eq!([renamed.id, renamed.email], [ada.id, "king@staff.example".to_owned()]);
}

async fn the_address_is_exactly_one_and_counts_only_at_the_domains(test_infra: TestInfra) {
    let scene =
        Scene::set(test_infra, Directory { saml_subject_attribute: "id".to_owned(), ..staff() })
            .await;
    scene.invite("ada@other.example").await;
    let sign_in = async |name_id: &str, attributes: &[(&str, &str)]| {
        let change = |text: String| {
            let text = with(&text, "id", OBJECT_ID).replace(&attribute("email", EMAIL), "");
            let text = text.replace(&format!("2.0:nameid-format:persistent\">{SUBJECT}"), name_id);
            attributes.iter().fold(text, |text, (name, value)| with(&text, name, value))
        };
        scene.sign_in(FIRST, change).await
    };
    let as_address = &*format!("1.1:nameid-format:emailAddress\">{EMAIL}");
    let as_user_name = &*as_address.replace("emailAddress", "unspecified");
    for (name_id, attributes) in [
        (as_user_name, &[][..]),
        (as_user_name, &[("mail", "ada@other.example")]),
        (as_user_name, &[("username", EMAIL)]),
        (as_address, &[("mail", EMAIL), ("email", "bob@staff.example")]),
    ] {
        let failure = sign_in(name_id, attributes).await.failure();
        assert_eq!(failure, DirectoryFailure::AddressUnverified, "{attributes:?}");
    }
    assert_eq!(sign_in(as_address, &[]).await.user.unwrap().email, EMAIL);
    let twice =
        [("urn:oid:1.2.840.113549.1.9.1", "King@staff.example"), ("Email", "king@staff.example")];
    assert_eq!(sign_in(as_address, &twice).await.user.unwrap().email, "king@staff.example");
}

async fn only_the_known_signs_of_mfa_count(test_infra: TestInfra) {
    let scene = Scene::draft(test_infra, Directory { trusts_mfa: true, ..staff() }).await;
    let password = "urn:oasis:names:tc:SAML:2.0:ac:classes:Password";
    let methods = "http://schemas.microsoft.com/claims/authnmethodsreferences";
    let microsoft = "http://schemas.microsoft.com/claims/multipleauthn";
    for (context, name, value, counts) in [
        (password, "amr", "pwd", false),
        (password, "groups", "mfa", false),
        (password, "department", microsoft, false),
        ("urn:oasis:names:tc:SAML:2.0:ac:classes:TimeSyncToken", "amr", "otp", false),
        (password, "amr", "mfa", true),
        (password, methods, microsoft, true),
        (microsoft, "amr", "pwd", true),
        ("https://refeds.org/profile/mfa", "amr", "pwd", true),
    ] {
        let answer =
            scene.sign_in(FIRST, |text| with(&text, name, value).replace(password, context)).await;
        let message = finding(answer, "mfa").message;
        assert_eq!(message.contains("counts as a strong factor"), counts, "{context} {name}");
    }
}
