//! Tests of reading import files.

mod attribute_columns;
mod comments;
mod contents;
mod cost;
mod encodings;
mod layouts;
mod traps;
mod values;
mod workbooks;

use std::cell::Cell;

use api::organisation::v1::Invitation;
use proptest::{prelude::*, test_runner::RngSeed};

use super::*;

thread_local! {
    /// The number of texts that this thread has checked for an address.
    pub(crate) static ADDRESS_CHECKS: Cell<usize> = const { Cell::new(0) };
}

fn sheet(text: impl AsRef<[u8]>) -> Sheet {
    let content = Content::Bytes(text.as_ref().into());
    Sheet::new(content, "organisation".to_owned())
}

fn choose(sheet: Sheet, ours: &str, theirs: &str) -> Sheet {
    Sheet { columns: vec![(ours.to_owned(), theirs.to_owned())], ..sheet }
}

fn first(text: impl AsRef<[u8]>) -> Invitation {
    sheet(text).open().unwrap().next().unwrap().unwrap().invitation
}

/// Returns the address of each good row, and the message of each wrong one.
fn outcomes(sheet: &Sheet) -> Vec<String> {
    sheet
        .open()
        .unwrap()
        .map(|row| row.map_or_else(|it| it.message(), |it| it.invitation.email))
        .collect()
}

/// Returns the kind, the name and the lines of each notice.
fn notices(sheet: &Sheet) -> Vec<String> {
    let mut rows = sheet.open().unwrap();
    rows.by_ref().for_each(drop);
    let write = |it: &Notice| format!("{:?}|{}|{}", it.kind(), it.name, write_lines(&it.lines));
    rows.summary().notices.iter().map(write).collect()
}

/// Returns a sheet in which `a@` stands for `a@x.org`.
fn short(text: &str) -> Sheet {
    sheet(text.replace('@', "@x.org"))
}

fn refused(text: impl AsRef<[u8]>) -> String {
    sheet(text).open().err().expect("a problem").to_string()
}

#[test]
fn phone_numbers_never_stop_a_file_or_a_row() {
    assert_eq!(
        first("email,Phone,Phone\na@example.com,+44 20 7946 0000,+44 20 7946 0001").phone,
        "+442079460000"
    );
    assert_eq!(first("email,phone\na@example.com,020 7946 0000").phone, "");
}

#[test]
fn every_column_is_read() {
    let text = "\u{feff}email,first_name,last_name,display_name,role,institution,locale,\
                application_id,personal_message,source_id,callback_url,membership_valid_from,\
                membership_expires_at,life_hours\r\n\
                ada@example.com,Ada,Lovelace,,user teacher,ABC,de,\
                01890a5d-ac96-774b-bcce-b302099a8057,\"Hello,\nAda\",s1,https://a.example/b,\
                2026-01-31T12:00:00Z,,72\r\n\r\n eve@example.com ,,,,,,,,,,,,,\n";
    let mut rows = sheet(text).open().unwrap();
    let first = rows.next().unwrap().unwrap();
    let expected = Invitation {
        organisation_id: "organisation".to_owned(),
        email: "ada@example.com".to_owned(),
        first_name: "Ada".to_owned(),
        last_name: "Lovelace".to_owned(),
        roles: vec!["user".to_owned(), "teacher".to_owned()],
        institution: "ABC".to_owned(),
        locale: "de".to_owned(),
        application_id: "01890a5d-ac96-774b-bcce-b302099a8057".to_owned(),
        personal_message: "Hello, Ada".to_owned(),
        source_id: "s1".to_owned(),
        callback_url: "https://a.example/b".to_owned(),
        membership_valid_from: Some(prost_types::Timestamp { seconds: 1_769_860_800, nanos: 0 }),
        ..Default::default()
    };
    assert_eq!((first.line, first.invitation), (2, expected));
    assert_eq!(first.life, Some(prost_types::Duration { seconds: 72 * 3_600, nanos: 0 }));
    let second = rows.next().unwrap().unwrap();
    assert_eq!((second.line, second.invitation.email.as_str()), (5, "eve@example.com"));
    assert!(rows.next().is_none());
}

#[test]
fn a_file_in_windows_1252_is_read_and_named_as_such() {
    let sheet = sheet(b"email;name\r\nada@example.com;M\xfcller \x96 \x80 \x9f\r\n");
    let mut rows = sheet.open().unwrap();
    assert_eq!(notices(&sheet), ["UncertainEncoding|Windows-1252|"]);
    let row = rows.next().unwrap().unwrap();
    assert_eq!((row.line, &*row.invitation.display_name), (2, "Müller – € Ÿ"));
}

#[test]
fn files_in_the_formats_of_spreadsheets_are_read() {
    let utf_16 = |text: &str, unit: fn(u16) -> [u8; 2]| {
        "\u{feff}".encode_utf16().chain(text.encode_utf16()).flat_map(unit).collect::<Vec<_>>()
    };
    let german = "E-Mail;Vorname;Nachname;Alter\r\nada@example.com;Ada;Löwe;36\r\n";
    for text in [
        b"Email,First Name,Last Name,Age\nada@example.com,Ada,L\xc3\xb6we,36\n".to_vec(),
        german.as_bytes().to_vec(),
        german.replace("\r\n", "\r").into_bytes(),
        utf_16(&german.replace(';', "\t"), u16::to_le_bytes),
        utf_16(german, u16::to_be_bytes),
    ] {
        let mut rows = sheet(text).open().unwrap();
        assert_eq!(rows.used_columns(), ["email", "first_name", "last_name"]);
        assert!(rows.ignored_columns()[0].starts_with('A'), "{:?}", rows.ignored_columns());
        let row = rows.next().unwrap().unwrap();
        let invitation = row.invitation;
        assert_eq!((row.line, &*invitation.first_name, &*invitation.last_name), (2, "Ada", "Löwe"));
        assert!(rows.next().is_none());
    }
}

#[test]
fn a_column_can_be_renamed() {
    let named = |ours: &str, theirs: &str| Sheet {
        columns: vec![(ours.to_owned(), theirs.to_owned())],
        ..sheet("Kontakt,email\nada@example.com,old@example.com\n")
    };
    let row = named("email", "kontakt").open().unwrap().next().unwrap().unwrap();
    assert_eq!(row.invitation.email, "ada@example.com");
    assert!(matches!(named("mail", "Kontakt").open(), Err(SheetError::UnknownColumn { .. })));
    assert!(matches!(named("email", "Kontakte").open(), Err(SheetError::HeaderMissing(_))));
}

#[test]
fn a_wrong_row_has_its_address_and_all_errors() {
    let mut rows = sheet("role,email,life_hours\nuser,nobody,9999\n").open().unwrap();
    let wrong = rows.next().unwrap().err().unwrap();
    assert_eq!((wrong.line, &*wrong.email), (2, "nobody"));
    let columns: Vec<_> = wrong.errors.iter().map(|it| it.column).collect();
    assert_eq!(columns, [Some((2, "email")), Some((3, "life_hours"))]);
}

#[test]
fn a_file_that_cannot_be_imported_is_refused_as_a_whole() {
    assert!(refused("first_name\n").contains("no column has the invitees' email addresses"));
    assert!(refused("").contains("the file is empty"));
    assert!(refused("a,".repeat(16_384)).contains("more than 16,384 columns"));
    assert!(refused(b"PK\x03\x04\x14\0\x06\0").contains("save it as CSV"));
}

/// A person, as a spreadsheet has them: the address, the first and the last name, and the message.
type Person = [String; 4];

fn people() -> impl Strategy<Value = Vec<Person>> {
    const PARTS: [&str; 20] = [
        "Ada", "Löwe", "Żółć", "小", " ", ",", ";", "\t", "\"", "'", "\n", "\r\n", "|", "=1+1",
        "-", "@", "1", "\u{a0}", "\\", "#",
    ];
    let text = || prop::collection::vec(prop::sample::select(&PARTS[..]), 0..5);
    let name = || text().prop_map(|parts| parts.concat().replace(['\n', '\r', '\t'], " "));
    let person =
        ("[a-z]{8}", name(), name(), text()).prop_map(|(address, first, last, message)| {
            [format!("{address}@example.com"), first, last, message.concat()]
        });
    prop::collection::vec(person, 1..6)
}

/// Writes a row as spreadsheets do (RFC 4180), with one of their separators and line ends.
fn write(row: &[String; 4], separator: char, line_end: &str) -> String {
    let cell = |text: &String| match text.contains([separator, '"', '\n', '\r']) {
        true => format!("\"{}\"", text.replace('"', "\"\"")),
        false => text.clone(),
    };
    row.each_ref().map(cell).join(&separator.to_string()) + line_end
}

fn config(cases: u32) -> ProptestConfig {
    ProptestConfig {
        cases,
        failure_persistence: None,
        rng_seed: RngSeed::Fixed(7),
        ..ProptestConfig::default()
    }
}

#[test]
fn any_bytes_are_read_without_a_panic() {
    read_random_files(200);
}

#[test]
#[ignore = "long: cargo xtask test --all"]
fn many_more_bytes_are_read_without_a_panic() {
    read_random_files(1_000);
}

fn read_random_files(count: u32) {
    proptest!(config(count), |(bytes: Vec<u8>, has_names: bool)| {
        let names = if has_names { "membership_expires_at,Exit date,phone,role,locale,email\n" } else { "" };
        let sheet = sheet([names.as_bytes(), &bytes].concat());
        prop_assert!(sheet.open().map_or(0, Iterator::count) <= bytes.len());
        let spellings = sheet.spellings().unwrap_or_default();
        prop_assert!(spellings.len() <= 1 + Encoding::WESTERN.len() + Encoding::REGIONAL.len());
        prop_assert!(spellings.iter().all(|(_, names)| names.len() <= 3));
    });
}

proptest! {
    #![proptest_config(config(1_000))]

    #[test]
    fn no_line_takes_the_next_person_with_it(line in "[a@ ,;\t\"ü:.<>]{0,12}") {
        let outcomes = outcomes(&sheet(format!("email,name\n{line}\nada@example.com,Ada")));
        prop_assert_eq!(outcomes.last().unwrap(), "ada@example.com");
    }

    #[test]
    fn a_day_is_read_in_every_spelling(
        number in 720_000..760_000,
        format in "%F|%-d\\.%-m\\.%Y|%-d %b %Y|%b %-d, %Y|%A, %-d\\. %B %Y",
    ) {
        let day = chrono::NaiveDate::from_num_days_from_ce_opt(number).unwrap();
        let text = day.format(&format).to_string();
        prop_assert_eq!(dates::days(&text), [day]);
        prop_assert!(inactive::Marker::Exit.marks(&text, day));
        prop_assert!(!inactive::Marker::Exit.marks(&text, day.pred_opt().unwrap()));
    }

    #[test]
    fn a_written_list_is_read_again(
        people in people(),
        separator in prop::sample::select(&[',', ';', '\t'][..]),
        line_end in prop::sample::select(&["\r\n", "\n", "\r"][..]),
        is_utf_16: bool,
    ) {
        let header = ["Email", "First name", "Last name", "Message"].map(str::to_owned);
        let mut text = write(&header, separator, line_end);
        let mut written = Vec::new();
        for person in &people {
            let lines = text.replace("\r\n", "\n").replace('\r', "\n").matches('\n').count();
            // Spaces around a text do not count.
            written.push((lines + 1, person.each_ref().map(|text| kernel::one_line(text))));
            text += &write(person, separator, line_end);
        }
        let file = match is_utf_16 {
            true => format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect(),
            false => text.into_bytes(),
        };
        let read = sheet(file).open().unwrap().map(|row| {
            let Row { line, invitation: it, .. } = row.unwrap();
            let person = [it.email, it.first_name, it.last_name, it.personal_message];
            (usize::try_from(line).unwrap(), person)
        });
        prop_assert_eq!(read.collect::<Vec<_>>(), written);
    }
}
