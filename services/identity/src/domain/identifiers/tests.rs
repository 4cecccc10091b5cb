use super::*;

const OKTA: [&str; 2] = ["00ub0oNGTSWTBKOLGLNR", "00ub0oNGTSWTBKOLGLNr"];
const UUIDS: [&str; 2] =
    ["0a21f0f2-8d2a-4f8e-bf98-7363c4aed4ef", "e94b0c6f-3a57-4d20-9f86-17c2d5b8a041"];
const CAPITALS: &str = "0A21F0F2-8D2A-4F8E-BF98-7363C4AED4EF";
const OPAQUE: [&str; 2] = ["5f7c8ec7c33c6c004bbafe82", "64b1d2a09e4f7a0012c3d5e6"];
const LONG_NAMES: [&str; 2] = ["maximilian-mustermann", "maximiliane-musterfra"];

/// Returns the outcomes for an account with this `externalId`: unscanned, unknown, same, separate, and at Entra ID.
fn outcomes(external_id: &str, compare: impl Fn(Identifiers) -> Identifier) -> String {
    let relations = [
        Relation::Unscanned,
        Relation::Unknown,
        Relation::Same,
        Relation::Separate,
        Relation::Entra,
    ];
    let outcome = |relation| {
        let external_id = Some(Stored { value: external_id.to_owned(), is_outdated: false });
        format!("{:?}", compare(Identifiers { relation, subject: None, external_id }))
    };
    relations.map(outcome).join(" ")
}

#[test]
fn only_a_uuid_or_an_okta_identifier_is_globally_unique() {
    assert!(is_globally_unique(CAPITALS) && is_globally_unique(OKTA[0]));
    let wrong_okta = ["00ub0oNGTSWTBKOLGLN", "00ub0oNGTSWTBKOLGLN.", "00ub0oNGTSWTBKOLGLNRX"];
    for reusable in ["", "jsmith", "10442", "ada@staff.example"].into_iter().chain(wrong_okta) {
        assert!(!is_globally_unique(reusable), "{reusable}");
    }
}

#[test]
fn the_relation_says_which_subjects_are_compared_with_an_external_id() {
    for ([external_id, subject], expected) in [
        (OKTA, "Other Other Other Unknown Unknown"),
        (UUIDS, "Other Unknown Other Unknown Other"),
        (OPAQUE, "Other Unknown Other Unknown Unknown"),
        (["17", "180"], "Other Unknown Other Unknown Unknown"),
        ([CAPITALS, UUIDS[0]], "Same Same Same Same Same"),
        (["17", "17"], "Alike Alike Same Unknown Alike"),
        (["ann", "ann"], "Alike Alike Alike Unknown Alike"),
        (["17", UUIDS[0]], "Unknown Unknown Unknown Unknown Unknown"),
        (["ada", "ADA"], "Unknown Unknown Unknown Unknown Unknown"),
        (LONG_NAMES, "Unknown Unknown Unknown Unknown Unknown"),
    ] {
        let found = outcomes(external_id, |account| account.compare_subject(subject));
        assert_eq!(found, expected, "{external_id} and {subject}");
    }
}

#[test]
fn only_a_stable_external_id_contradicts_a_stable_one() {
    for ([first, sent], expected) in [
        (OKTA, "Other Other Other Other Other"),
        ([UUIDS[0], OKTA[0]], "Other Other Other Other Other"),
        (["17", "18"], "Unknown Unknown Other Unknown Unknown"),
        ([UUIDS[0], CAPITALS], "Same Same Same Same Same"),
        ([LONG_NAMES[0], UUIDS[0]], "Unknown Unknown Unknown Unknown Unknown"),
        ([UUIDS[0], ""], "Unknown Unknown Unknown Unknown Unknown"),
    ] {
        let found = outcomes(first, |account| account.compare_external_id(sent));
        assert_eq!(found, expected, "{first} and {sent}");
    }
}
