mod cost;

use proptest::{collection::vec, prelude::*, sample::select, test_runner::RngSeed};

use super::*;
use crate::{
    Membership, Organisation, Role, Secret, Totp,
    lines::MAX_ROW_BYTES,
    testing::{Folder, outcomes, person, read_all, read_file},
};

/// A file of each format, with `ROW` between the people 1 and 2.
const FILES: [(Format, &str); 4] = [
    (
        Format::Usher,
        "{\"type\":\"person\",\"subject\":\"1\"}\nROW\n{\"type\":\"person\",\"subject\":\"2\"}",
    ),
    (
        Format::Auth0,
        "{\"user_id\":\"1\",\"email\":\"a@x\"}\nROW\n{\"user_id\":\"2\",\"email\":\"b@x\"}",
    ),
    (Format::Csv, "subject,email,groups\n1,a@x,\nROW\n2,\"b@x\","),
    (
        Format::Keycloak,
        r#"{"realm":"r","users":[{"id":"1","email":"a@x"},ROW,{"id":"2","email":"b@x"}]}"#,
    ),
];

#[test]
fn a_bom_line_ends_and_unreadable_lines_are_handled() {
    let role = br#"{"type":"role","key":"clerk"}"#;
    let longest = [&role[..], &vec![b' '; MAX_ROW_BYTES - role.len()]].concat();
    let overlong = [&longest[..], &longest, b" "].concat();
    let lines: [&[u8]; 8] =
        [b"\xef\xbb\xbf", role, b" ", b"\xff", &longest, &overlong, b"[]", role];
    assert_eq!(
        outcomes(&read_file(Format::Usher, lines.join(&b"\r\n"[..])).unwrap()),
        [
            "users:2 clerk",
            "users:4 the row is not valid UTF-8",
            "users:5 clerk",
            "users:6 the row is longer than 1 MiB",
            "users:7 the row is not a JSON object",
            "users:8 clerk",
        ]
    );
}

#[test]
fn an_error_names_the_field_and_never_its_value() {
    for (fields, expected) in [
        (r#""type":"person","totp":"x, expected SECRET""#, "totp: expected a sequence"),
        (
            r#""type":"person","memberships":[{"expires_at":"SECRET"}]"#,
            "memberships: malformed value",
        ),
        (r#""type":"person","suspended":"SECRET""#, "suspended: expected a boolean"),
        (r#""type":"person","password":"SECRET""#, "unknown field `password`"),
        (r#""type":"person","totp":[{"key":"SECRET"}]"#, "totp: unknown field `key`"),
        (r#""type":"person","$2b$SECRET":1"#, "unknown field"),
        (r#""type":"person","email":"a","email":"b""#, "duplicate field `email`"),
        (r#""type":"SECRET""#, "type: expected one of `organisation`, `role`, `person`"),
        (r#""password_hash":"SECRET""#, "type: missing field `type`"),
        (r#""password_hash":SECRET"#, "invalid JSON: expected value"),
    ] {
        let rows = read_file(Format::Usher, format!("{{{fields}}}")).unwrap();
        assert_eq!(rows[0].record, Err(expected.to_owned()));
    }
}

#[test]
fn an_unreadable_file_and_an_option_of_another_format_are_errors() {
    assert!(read_file(Format::Auth0, b"\x1f\x8b\x08").unwrap_err().contains("gunzip"));
    assert!(read_file(Format::Csv, b"PK\x03\x04").unwrap_err().contains("save it as CSV"));
    let input = Folder::new().input(Format::Usher, "absent");
    for (input, expected) in [
        (input.clone(), "absent: "),
        (Input { hashes: Some("a".into()), ..input.clone() }, "--hashes needs"),
        (Input { mapping: Some("a".into()), ..input.clone() }, "--mapping needs"),
        (Input { realm: Some("a".into()), ..input }, "--realm needs"),
    ] {
        assert!(read_all(&input).unwrap_err().contains(expected), "{expected}");
    }
}

#[test]
fn the_caller_can_stop_every_reader() {
    for (format, text) in FILES {
        let folder = Folder::new();
        folder.write("users", splice(text, b"{}"));
        let mut count = 0;
        let result = read(&folder.input(format, "users"), |_| {
            count += 1;
            ControlFlow::Break(())
        });
        assert!(result.is_ok() && count == 1, "{format:?}");
    }
}

#[test]
fn a_harmless_value_is_read_or_left_out() {
    let usual = r#"{"type":"person","subject":"1","email_verified":true,"created_at":"2024-01-02T03:04:05Z",
        "memberships":[{"roles":["a"],"applications":{"wiki":["b"]}}]}"#;
    let other = r#"{"type":"Person","subject":1,"email_verified":"true","created_at":1704164645,"display_name":null,
        "suspended":0,"memberships":{"roles":"a","applications":{"wiki":"b"},"expires_at":null}}"#;
    let unreadable = r#"{"type":"person","created_at":"SECRET","display_name":[],"locale":1,"phone":1,"time_zone":1}"#;
    let rows = read_file(Format::Usher, format!("[{usual},{other},{unreadable}]")).unwrap();
    assert_eq!(person(&rows[0]), person(&rows[1]));
    assert!(rows[1].losses.is_empty());
    assert_eq!(person(&rows[2]), &Person::default());
    assert_eq!(rows[2].losses.len(), 5);
    assert!(!rows[2].losses.concat().contains("SECRET"));
}

#[test]
fn an_array_that_is_cut_off_is_an_error() {
    for text in ["[{}", "[{},", r#"[{"name":"}]"#] {
        assert!(read_file(Format::Auth0, text).unwrap_err().contains("ends inside"), "{text}");
    }
}

/// Pieces of JSON and CSV, and bytes that are neither.
fn noise() -> impl Strategy<Value = Vec<u8>> {
    let pieces =
        r#"{ } [ ] " , : \ / ; null 1e999 "users": "type": "person" "groups": ü"#.split(' ');
    let pieces = pieces.map(str::as_bytes).chain([&b"\n"[..], b"\r", b"\xff", b"\0", b" "]);
    vec(select(pieces.collect::<Vec<_>>()), 0..8).prop_map(|pieces| pieces.concat())
}

fn splice(text: &str, row: &[u8]) -> Vec<u8> {
    let (before, after) = text.split_once("ROW").unwrap();
    [before.as_bytes(), row, after.as_bytes()].concat()
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 128,
        failure_persistence: None,
        rng_seed: RngSeed::Fixed(7),
        ..ProptestConfig::default()
    })]

    #[test]
    fn no_input_panics(noise in noise(), position: prop::sample::Index) {
        for (format, text) in FILES {
            let mut bytes = splice(text, b"{}");
            let position = position.index(bytes.len());
            bytes.splice(position..=position, noise.clone());
            let _ = read_file(format, [&b"["[..], &bytes[..]].concat());
            let _ = read_file(format, bytes);
        }
    }

    #[test]
    fn one_wrong_row_never_hides_the_next(noise in noise()) {
        for (format, text) in FILES {
            // Keycloak's file is one document, whose syntax must be intact.
            let row = match format {
                Format::Keycloak => {
                    serde_json::json!({"enabled": String::from_utf8_lossy(&noise)}).to_string().into()
                }
                _ => noise.clone(),
            };
            let rows = read_file(format, splice(text, &row)).unwrap();
            prop_assert_eq!(&person(&rows[0]).subject, "1");
            prop_assert_eq!(&person(rows.last().unwrap()).subject, "2");
        }
    }

    #[test]
    fn a_written_record_reads_back_the_same(texts in vec("(?s).{0,6}", 4), flag: bool, nanos: i64) {
        let text = |index: usize| texts[index].clone();
        let time = Some(kernel::Time::from_timestamp_nanos(nanos));
        let membership = Membership {
            organisation: text(0),
            applications: [(text(1), texts.clone())].into(),
            attributes: [(text(2), text(3))].into(),
            expires_at: time,
            ..Membership::default()
        };
        let records = [
            Record::Organisation(Organisation { key: text(0), display_name: text(1), ..Default::default() }),
            Record::Role(Role { permissions: texts.clone(), given_below: Some(flag), applies_below: flag, ..Role::default() }),
            Record::Person(Box::new(Person {
                subject: text(0),
                email: text(1),
                email_verified: flag,
                created_at: time,
                password_hash: Secret(text(2)),
                totp: vec![Totp::new(texts[3].as_bytes(), text(0))],
                memberships: vec![membership],
                ..Person::default()
            })),
        ];
        let lines = records.each_ref().map(|record| serde_json::to_string(record).unwrap());
        for text in [lines.join("\n"), lines.join("\r"), serde_json::to_string_pretty(&records).unwrap()] {
            let rows = read_file(Format::Usher, text).unwrap();
            prop_assert_eq!(rows.into_iter().map(|row| row.record).collect::<Vec<_>>(), records.clone().map(Ok));
        }
    }
}
