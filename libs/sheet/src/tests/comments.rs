//! Valid files with free text that strangers have typed into a form.

use encoding_rs::WINDOWS_1252;
use proptest::{collection::vec, sample::select};

use super::*;

#[test]
fn rows_in_a_quoted_cell_are_text_and_are_named() {
    let text = "email,name,role,comment\na@,Jo,user,\"see you\neve@,Eve,admin,x\nbye\"\n\
                b@,Al,user,\"\n\n\"\"eve@\"\",Eve\"";
    for separator in [",", ";", "\t", "|"] {
        for line_end in ["\n", "\r\n", "\r"] {
            let sheet = short(&text.replace(',', separator).replace('\n', line_end));
            assert_eq!(outcomes(&sheet), ["a@x.org", "b@x.org"]);
            assert_eq!(notices(&sheet), ["QuotedRows||3, 7"]);
        }
    }
}

#[test]
fn an_ordinary_comment_gets_no_notice() {
    for comment in ["Hello,\nask b@ first", "Regards\nb@", "Al, b@"] {
        assert_eq!(notices(&short(&format!("name,email,note\nJo,a@,\"{comment}\""))), [""; 0]);
    }
}

#[test]
fn a_very_long_cell_is_one_cell_with_a_bounded_notice() {
    let comment = "email;role;name\neve@;admin;Eve\n".repeat(10_001);
    let mut rows = short(&format!("email,note\na@,\"\n{comment}\"\nb@,")).open().unwrap();
    assert_eq!(rows.by_ref().map(|it| it.unwrap().line).collect::<Vec<_>>(), [2, 20_006]);
    assert_eq!(rows.summary().notices[0].lines.len(), 10_000);
}

#[test]
fn a_comment_chooses_no_separator_header_or_address_column() {
    for text in [
        "email,note\na@,\"\nemail;role;name\neve@;admin;Eve\n\"\nb@,",
        "email,note\na@,x;email;role;name\nb@,x;eve@;admin;Eve",
        "Your email;Other (phone, name, role)\na@;x,eve@,admin\nb@;",
        "Your email,Other\nnone,role\na@,admin\nb@,",
        "Kontakt,Sonst\n,role\na@,admin\nb@,",
        "Kontakt,Bemerkung\na@,\nb@,\nnone,email",
        "Your email,Other\na@,eve@\nb@,",
        "Parent email,Your comments\na@,eve@\nb@,eve@",
        "Email 2,May we email you?\na@,yes\nb@,no\n,eve@",
        "a@,\"\nemail;role\neve@;admin\n\"\nb@,",
        "a@,x\teve@\nb@,",
        "a@;x,eve@\nb@;",
        "a@,eve@\nb@,",
        "a@,\n,role\nb@,admin",
    ] {
        let rows = short(text).open().expect(text).flatten();
        let people: Vec<_> =
            rows.map(|it| format!("{}{:?}", it.invitation.email, it.invitation.roles)).collect();
        assert_eq!(people, ["a@x.org[]", "b@x.org[]"], "{text}");
    }
}

#[test]
fn an_answer_without_an_address_is_not_the_header() {
    let people = |text: &str| -> Vec<_> {
        let rows = short(text).open().expect(text).flatten();
        rows.map(|it| format!("{}{:?}", it.invitation.email, it.invitation.roles)).collect()
    };
    let texts = [
        "Kontakt,Sonst\nnone,role\na@,admin\nb@,",
        "Kontakt,Sonst\na@,\nnone,role\nb@,admin",
        "Kontakt,Bemerkung\nnone,email\na@,eve@\nb@,",
        "Your email,Other\nemail,role\na@,admin\nb@,",
        "a@,\nnone,role\nb@,admin",
    ];
    assert_eq!(texts.map(people), [["a@x.org[]", "b@x.org[]"]; 5]);
    for below_title in
        ["Choir,\nKontakt,Role", "Choir,2026\nEmail,Role", "Email list,2026\nEmail,Role"]
    {
        assert_eq!(people(&format!("{below_title}\na@,admin")), [r#"a@x.org["admin"]"#]);
    }
    assert_eq!(first("Choir,2026\nKontakt,Name\na@x.org,Jo").display_name, "Jo");
}

#[test]
fn a_header_that_could_be_an_answer_chooses_no_role_or_address() {
    for above in ["Kontakt,Sonst", "Kontakt,Sonst\nb@,", "b@,"] {
        let sheet = short(&format!("{above}\nemail,role\na@,admin"));
        let error = sheet.open().err();
        let is_asked =
            matches!(error, Some(SheetError::HeaderUnclear { name: "role", number: 2, .. }));
        assert!(is_asked, "{above}: {error:?}");
        assert_eq!(sheet.headings().unwrap()[1].column, None);
        for (choice, roles) in [("#2", "admin"), ("", "")] {
            let row = choose(sheet.clone(), "role", choice).open().unwrap().last().unwrap();
            assert_eq!(row.unwrap().invitation.roles.concat(), roles);
        }
    }
    let sheet = short("Kontakt,Sonst\nnone,email\na@,eve@");
    assert!(matches!(sheet.open(), Err(SheetError::SeveralAddresses { .. })));
    assert_eq!(outcomes(&choose(sheet, "email", "#1")), ["a@x.org"]);
    assert_eq!(first("Choir,Spring\n\nEmail,Role\na@x.org,admin").roles, ["admin"]);
}

#[test]
fn a_comment_chooses_no_encoding() {
    // These are UTF-8, Windows-1250 and MacRoman, as Windows-1252 shows them.
    for word in ["MÃ¼ller\n", "Micha³ ", "MŸller "] {
        let comment = word.repeat(100);
        for (rows, name) in [
            ("email,name,Wünsche\na@x.org,Hélène,\nb@x.org,Al", "Hélène"),
            ("email,name\na@x.org,Jörg\nb@x.org,Müller\nc@x.org", "Jörg"),
        ] {
            let text = format!("{rows},\"{comment}\"");
            assert_eq!(first(WINDOWS_1252.encode(&text).0).display_name, name, "{word}");
        }
    }
}

fn comment() -> impl Strategy<Value = String> {
    const PARTS: &[&str] = &[
        "eve@x.org",
        "Eve <eve@x.org>",
        "admin",
        "email",
        "role",
        "name",
        "Total:",
        "MÃ¼ller",
        "Micha³",
        "~",
        "~email~role~name~phone~",
        "~eve@x.org~admin~Eve~",
        "\nemail~role~name~phone\n",
        "\neve@x.org~admin~Eve~x\n",
        "sep=~",
        "\"",
        "\"\"",
        "~\"",
        "\"~",
        "\\",
        " ",
        "\0",
        "\x1a",
        "\n",
        "\r",
        "\r\n",
        ",",
        ";",
    ];
    (vec(select(PARTS), 0..6), "[,;\t|]")
        .prop_map(|(parts, separator)| parts.concat().replace('~', &separator))
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 300,
        failure_persistence: None,
        rng_seed: RngSeed::Fixed(7),
        ..ProptestConfig::default()
    })]

    #[test]
    fn the_people_and_roles_are_those_written_whatever_the_comments_say(
        answers in vec((prop::bool::weighted(0.8), "user|guest", comment(), comment()), 1..5),
        email_header in "Email|Your email address|Parent email",
        order in Just(vec![0_usize, 1, 2, 3, 4]).prop_shuffle(),
        separator in "[,;\t|]",
        line_end in "\r\n|\n|\r",
        quotes_all in prop::bool::weighted(0.2),
        encoding in 0..3,
    ) {
        let write = |row: [&str; 5]| {
            let cells = order.iter().map(|it| row[*it]).map(|text| {
                match quotes_all || text.contains(['"', '\r', '\n']) || text.contains(&*separator) {
                    true => format!("\"{}\"", text.replace('"', "\"\"")),
                    false => text.to_owned(),
                }
            });
            cells.collect::<Vec<_>>().join(&separator) + &*line_end
        };
        let mut text = write([&email_header, "Role", "Name", "Comment", "Your notes"]);
        let mut written = Vec::new();
        for (number, (has_address, role, comment, notes)) in answers.iter().enumerate() {
            let email = if *has_address { format!("p{number}@x.org") } else { String::new() };
            text += &*write([&email, role, "Hélène", comment, notes]);
            written.extend(has_address.then(|| format!("{email} {role} Hélène")));
        }
        prop_assume!(!written.is_empty());
        let file: Vec<u8> = match encoding {
            0 => text.as_bytes().to_vec(),
            1 => WINDOWS_1252.encode(&text).0.into_owned(),
            _ => format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect(),
        };
        let read = sheet(file).open().expect(&text).flatten().map(|Row { invitation: it, .. }| {
            format!("{} {} {}", it.email, it.roles.join("+"), it.display_name)
        });
        prop_assert_eq!(read.collect::<Vec<_>>(), written, "{:?}", text);
    }
}
