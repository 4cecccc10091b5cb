//! Tests of file layouts.

use super::*;

const ADA: &str = "ada@example.com";

#[test]
fn the_names_are_found_below_titles_and_with_their_separator() {
    for title in [
        "",
        "\n",
        ";;\n",
        "sep=;\n",
        "version:v1.0\n",
        "Email list, choir, 2026\n\n",
        "Contact;Name;\n",
        "Exported by;pat@example.com\n",
        "Name;Choir\nEmail;pat@example.com\n\n",
    ] {
        let text = format!("{title}E-Mail;Name, Vorname;\"a,b,c,d\"\n{ADA};Fox, Ada");
        assert_eq!(outcomes(&sheet(&text)), [ADA], "{title}");
        let person = first(text);
        assert_eq!([person.first_name, person.last_name], ["Ada", "Fox"], "{title}");
    }
}

#[test]
fn empty_rows_are_skipped_and_footers_are_named() {
    let text = format!(
        "name,email,role\nAda,{ADA}\n,,\n  \nname,email,role\nTotal,1\n\nChoir\nBy: pat@example.com"
    );
    let mut rows = sheet(text).open().unwrap();
    assert_eq!(rows.by_ref().map(|it| it.unwrap().line).collect::<Vec<_>>(), [2]);
    assert_eq!(rows.summary().skipped.iter().map(|it| it.line).collect::<Vec<_>>(), [5, 6, 8, 9]);
}

#[test]
fn a_wrong_row_is_refused_alone() {
    for (line, problem) in [
        (&b"Bo Lind"[..], "address is missing"),
        (b"\nBo,nobody", "expected an email address"),
        (b"\"Bo,bo@example.com", "quotation mark (\") is not closed"),
        (b"Lind, Bo,bo@example.com", "more cells"),
        (b"M\xfcller,bo@example.com", "damaged letter"),
        (b"Bo,bo@example.com; cy@example.com", "several email addresses"),
    ] {
        let text = [b"name,email\n", line, "\n \"Löwe, Ada\",ada@example.com".as_bytes()].concat();
        let outcomes = outcomes(&sheet(text));
        assert!(outcomes[0].contains(problem) && outcomes[1] == ADA, "{outcomes:?}");
    }
}

#[test]
fn both_halves_of_a_name_are_read() {
    for names in [
        "Name;Vorname",
        "Surname;Name",
        "Naam;Voornaam",
        "Etternavn;Fornavn",
        "Nom;Prénom",
        "Last Name [Required];First Name [Required]",
        "Player last name;Player first name",
    ] {
        let person = first(format!("{names};E-post;Parent first name\nFox;Ada;{ADA};Bo"));
        assert_eq!([person.first_name, person.last_name], ["Ada", "Fox"], "{names}");
    }
    assert_eq!(first(format!("Name,First name,Email\nAda Fox,Ada,{ADA}")).display_name, "Ada Fox");
}

#[test]
fn an_exact_name_decides_between_addresses() {
    let file = |names| sheet(format!("{names}\nboss@example.com,{ADA},yes"));
    for names in [
        "Recovery Email,Email Address [Required],x",
        "Email (Manager),E-post,x",
        "Boss,Email address to invite [inviteeEmail] Required,Email verified",
    ] {
        assert_eq!(outcomes(&file(names)), [ADA], "{names}");
    }
    let unclear = file("Home Email,Work Email,x");
    let Err(SheetError::SeveralAddresses { candidates }) = unclear.open() else {
        panic!("a guess")
    };
    assert_eq!(candidates[1].examples, [ADA]);
    assert_eq!(unclear.headings().unwrap()[..2], candidates);
    assert_eq!(outcomes(&choose(unclear, "email", "#2")), [ADA]);
    assert!(matches!(
        file("Parent Email,Login,x").open(),
        Err(SheetError::SeveralAddresses { .. })
    ));
}

#[test]
fn a_second_person_with_one_address_is_told_from_a_repeated_row() {
    let sheet = sheet(format!("email,name\n{ADA},Ada\nADA@example.com,Bo\n{ADA},ada"));
    let others =
        |rows: Rows| rows.map(|row| Some(row.err()?.repeats?.is_other_person)).collect::<Vec<_>>();
    assert_eq!(others(sheet.open().unwrap()), [None, Some(true), Some(false)]);
    assert_eq!(others(sheet.open().unwrap().with_repeated_people()), [None, Some(true), None]);
}
