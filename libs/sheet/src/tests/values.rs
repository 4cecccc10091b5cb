//! Tests of the values in cells.

use api::organisation::v1::{Organisation, Role};
use encoding_rs::{MACINTOSH, WINDOWS_1250, WINDOWS_1252};

use super::*;

/// Returns a sheet with one person, who has one more cell.
fn with_cell(column: &str, text: &str) -> Sheet {
    let role = |(key, name, permission): (&str, &str, &str)| Role {
        key: key.to_owned(),
        display_name: name.to_owned(),
        permissions: vec![permission.to_owned()],
        ..Role::default()
    };
    let roles = [
        ("user", "user", "read"),
        ("admin", "admin", "write"),
        ("owner", "owner", "all"),
        ("head", "Head teacher", "write"),
        ("a", "Coach", "read"),
        ("b", "Coach", "write"),
    ];
    let organisation = |(id, name): (&str, &str)| Organisation {
        id: id.to_owned(),
        external_id: format!("urn-{id}"),
        display_name: name.to_owned(),
        ..Organisation::default()
    };
    let organisations =
        [("1", "North"), ("2", "Choir"), ("3", "Choir"), ("5", "urn-1")].map(organisation).into();
    let directory =
        Directory { roles: roles.map(role).into(), organisations, ..Directory::default() };
    Sheet {
        directory: directory.into(),
        ..sheet(format!("email,{column}\nada@example.com,\"{text}\""))
    }
}

fn row(sheet: &Sheet) -> Option<Row> {
    sheet.open().unwrap().next().unwrap().ok()
}

#[test]
fn only_a_higher_role_that_is_read_by_its_name_needs_a_confirmation() {
    for (text, keys, needs_confirmation) in [
        ("admin", "admin", false),
        ("user admin", "user admin", false),
        ("User Admin", "user admin", true),
        ("Benutzer", "user", false),
        ("Administrator", "admin", true),
        ("Inhaber", "owner", true),
        ("Owner", "owner", false),
        ("User, head teacher", "user head", true),
    ] {
        let mut rows = with_cell("role", text).open().unwrap();
        assert_eq!(rows.next().unwrap().unwrap().invitation.roles.join(" "), keys);
        assert_eq!(rows.summary().needs_confirmation(), needs_confirmation, "{text}");
        assert_eq!(rows.summary().roles[0].people, 1);
    }
}

#[test]
fn each_name_of_a_built_in_role_is_read() {
    for key in ["owner", "admin", "approver", "user", "support"] {
        for &name in crate::role_names(key) {
            let roles = vec![Role { key: key.into(), display_name: key.into(), ..Role::default() }];
            let directory = Directory { roles, ..Directory::default() }.into();
            assert_eq!(
                row(&Sheet { directory, ..with_cell("role", name) }).expect(name).invitation.roles,
                [key]
            );
        }
    }
}

#[test]
fn the_role_member_keeps_its_earlier_names_and_yields_to_a_custom_role() {
    let role = |key: &str, name: &str| Role {
        key: key.into(),
        display_name: name.into(),
        ..Role::default()
    };
    let roles = vec![role("user", "user"), role("club", "Member")];
    for (name, key) in
        [("User", "user"), ("Benutzer", "user"), ("Mitglied", "user"), ("Member", "club")]
    {
        let directory = Directory { roles: roles.clone(), ..Directory::default() }.into();
        let read = row(&Sheet { directory, ..with_cell("role", name) }).expect(name);
        assert_eq!(read.invitation.roles, [key]);
    }
}

#[test]
fn the_key_of_one_role_does_not_capture_the_name_of_another() {
    let role = |key: &str, name: &str| Role {
        key: key.into(),
        display_name: name.into(),
        ..Role::default()
    };
    let roles = vec![role("user", "user"), role("Member", "Board")];
    for (text, key) in [("Member", None), ("member", Some("Member")), ("Board", Some("Member"))] {
        let directory = Directory { roles: roles.clone(), ..Directory::default() }.into();
        let read = row(&Sheet { directory, ..with_cell("role", text) });
        assert_eq!(read.map(|row| row.invitation.roles.join(" ")).as_deref(), key, "{text}");
    }
}

#[test]
fn an_unreadable_role_refuses_its_row_unless_the_column_is_left_out() {
    for text in ["Standard Benutzer", "User Administrator", "Coach", ","] {
        let sheet = with_cell("[Rolle]", text);
        assert!(row(&sheet).is_none(), "{text}");
        assert!(row(&choose(sheet, "role", "")).unwrap().invitation.roles.is_empty());
    }
}

#[test]
fn an_organisation_is_read_only_if_its_column_is_chosen() {
    for (text, id) in [
        ("north", Some("1")),
        ("2", Some("2")),
        ("urn-3", Some("3")),
        ("", Some("organisation")),
        ("Choir", None),
        ("urn-1", None),
        ("4", None),
    ] {
        let sheet = with_cell("organisation", text);
        assert_eq!(row(&sheet).unwrap().invitation.organisation_id, "organisation");
        let row = row(&choose(sheet, "organisation", "organisation"));
        assert_eq!(row.map(|it| it.invitation.organisation_id).as_deref(), id, "{text}");
    }
}

#[test]
fn only_an_unknown_language_is_left_out() {
    for (text, tag) in [
        ("en_US", "en-US"),
        ("de_DE.UTF-8", "de-DE"),
        ("German", "de"),
        ("Français (Canada)", "fr"),
        ("Elvish", ""),
    ] {
        let row = row(&with_cell("locale", text)).unwrap();
        assert_eq!(row.invitation.locale, tag);
        assert_eq!(row.unknown_language.is_some(), tag.is_empty());
    }
}

#[test]
fn a_date_is_read_only_if_it_has_one_meaning() {
    let end = |text| {
        row(&with_cell("membership_expires_at", text)).map(|it| it.invitation.membership_expires_at)
    };
    for text in [
        "2027-07-31",
        "31.07.2027",
        "7/31/2027",
        "31/07/2027",
        "2027-07-31 23:59:59",
        "31 Jul 2027",
        "Jul 31, 2027",
        "July 31st, 2027",
        "31-JUL-2027",
        "31. Juli 2027",
        "31. 7. 2027",
        "Sa., 31.07.2027",
        "31 juillet 2027",
        "31 de julio de 2027",
        "Samstag, 31. Jul. 2027",
        "Jul 31, 2027, 11:59:59 PM",
    ] {
        assert_eq!(end(text).expect(text), end("2027-07-31T23:59:59Z").unwrap(), "{text}");
    }
    for text in
        ["03/04/2027", "31.07.27", "46000", "summer", "2027-02-30", "31 Jul 27", "July 2027"]
    {
        assert_eq!(end(text), None, "{text}");
    }
}

#[test]
fn a_day_is_in_the_zone_of_the_organisation_and_a_time_is_in_utc() {
    for (zone, cells, expected) in [
        ("Europe/Berlin", "1. März 2027,2027-07-31", "2027-02-28T23:00:00Z 2027-07-31T21:59:59Z"),
        (
            "America/Los_Angeles",
            "2027-03-01,9999-12-31",
            "2027-03-01T08:00:00Z 9999-12-31T23:59:59Z",
        ),
        (
            "Europe/Berlin",
            "2027-03-01 00:00,1. Okt 2027 9:30 Uhr",
            "2027-02-28T23:00:00Z 2027-10-01T09:30:00Z",
        ),
        (
            "Europe/London",
            "2027-07-01T00:00:00Z,2027-07-31 00:00:00",
            "2027-07-01T00:00:00Z 2027-07-31T22:59:59Z",
        ),
        (
            "Europe/London",
            "2027-07-01T00:00:00.000,7/31/2027 12:00:00 AM",
            "2027-06-30T23:00:00Z 2027-07-31T22:59:59Z",
        ),
    ] {
        let time_zone = kernel::TimeZone::parse(zone).unwrap();
        let directory = Directory { time_zone, ..Directory::default() }.into();
        let file = short(&format!("email,membership_valid_from,membership_expires_at\na@,{cells}"));
        let person = row(&Sheet { directory, ..file }).expect(cells).invitation;
        let ends = [person.membership_valid_from, person.membership_expires_at];
        assert_eq!(ends.map(|it| it.unwrap().to_string()).join(" "), expected);
    }
}

#[test]
fn the_days_of_our_own_list_of_members_are_read() {
    let now = "2027-03-01T12:00:00Z".parse().unwrap();
    for (text, expected) in [
        ("Email,Member since,Until\na@,2020-01-31,2027-07-31", " 2027-07-31T23:59:59Z"),
        ("E-Mail-Adresse,Mitglied seit,Bis\na@,2027-04-01,", "2027-04-01T00:00:00Z "),
        ("Email,Until\na@,2027-03-01\nb@,", " 2027-03-01T23:59:59Z"),
        ("Email,membership_valid_from\na@,2027-03-01", " "),
        // The end of a link, and of a shift.
        ("Email,Delivery,Until\na@,Sent,2027-07-31", " "),
        ("Email,Von,Bis\na@,9:00,17:00", " "),
    ] {
        let row = row(&Sheet { now, skips_hidden: true, ..short(text) }).expect(text);
        let ends = [row.invitation.membership_valid_from, row.invitation.membership_expires_at];
        let ends = ends.map(|it| it.map(|at| at.to_string()).unwrap_or_default());
        assert_eq!(ends.join(" "), expected, "{text}");
        assert_eq!(row.exclusion, None, "{text}");
    }
    for day in ["46599", "1/7/27", "31-Jul-27"] {
        let outcomes = outcomes(&short(&format!("Email,Until\na@,{day}")));
        assert!(outcomes[0].contains("expected a date"), "{outcomes:?}");
    }
}

#[test]
fn our_german_list_of_members_keeps_the_institution() {
    let person = first("E-Mail-Adresse;Mitglied seit;Bis;Einrichtung\na@x.org;2020-01-31;;Oak");
    assert_eq!(person.institution, "Oak");
}

#[test]
fn tabs_and_line_breaks_become_a_space() {
    let person = first("email,name,message\nada@example.com,\"Ada\r\nFox\",Hello\tAda");
    assert_eq!([person.display_name, person.personal_message], ["Ada Fox", "Hello Ada"]);
}

#[test]
fn the_letters_of_one_name_tell_the_encoding() {
    let western =
        "Müller Jörg Schäfer Weiß Renée José García Muñoz François Bjørn O’Neil Özdemir Zoë João";
    let central = "Łukasz Michał Wiśniewski Kamiński Dąbrowski Żaneta Dvořák Černý Miloš Petrović";
    for (encoding, names) in
        [(WINDOWS_1252, western), (MACINTOSH, western), (WINDOWS_1250, central)]
    {
        let read = |name| {
            first(encoding.encode(&format!("email;name\na@example.com;{name}")).0).display_name
        };
        assert_eq!(names.split(' ').map(read).collect::<Vec<_>>().join(" "), names);
    }
}

#[test]
fn the_messages_tell_the_encoding_if_the_names_do_not() {
    let text = "email;name;message\na@x.org;Tomáš;Přijďte včas\nb@x.org;Jan;Přijďte včas";
    assert_eq!(first(WINDOWS_1250.encode(text).0).personal_message, "Přijďte včas");
}

#[test]
fn a_person_sees_each_spelling_and_can_choose() {
    let sheet = Sheet {
        encoding: Some(Encoding(WINDOWS_1252)),
        ..sheet(b"email;name\na@example.com;\xa3ukasz")
    };
    assert_eq!(row(&sheet).unwrap().invitation.display_name, "£ukasz");
    assert_eq!(sheet.spellings().unwrap()[1], (Encoding(WINDOWS_1250), vec!["Łukasz".to_owned()]));
}

#[test]
fn a_name_of_invisible_letters_is_left_out() {
    assert_eq!(first("email,name\nada@example.com,\u{3164}").display_name, "");
}

#[test]
fn the_role_column_can_name_a_role_of_the_chosen_application() {
    let role = |(key, name): (&str, &str)| Role {
        key: key.into(),
        display_name: name.into(),
        ..Role::default()
    };
    let roles = [
        ("t", "Teacher"),
        ("head", "Head, Year 1"),
        ("admin", "Admin"),
        ("a", "Aide"),
        ("b", "Aide"),
    ];
    let id = "2e8ccd2b-f83f-4fe8-b845-c54ab7808715";
    let application = crate::ChosenApplication {
        id: id.into(),
        roles: roles.map(role).into(),
        default_role: "t".into(),
    };
    let directory = Directory {
        roles: vec![role(("admin", "admin"))],
        application: Some(application),
        ..Directory::default()
    };
    let other = "3e8ccd2b-f83f-4fe8-b845-c54ab7808715";
    // The roles in the organisation, those in the application, and those to confirm.
    for (cell, application, expected) in [
        ("teacher", "", Some("/t/")),
        ("Head, Year 1", id, Some("/head/head")),
        ("admin, Teacher, t", "", Some("admin/t/")),
        ("b", "", Some("/b/b")),
        ("Aide", "", None),
        ("admin, t", other, Some("admin/t/t")),
        ("Teacher", other, Some("/Teacher/Teacher")),
        ("Head, Year 1", other, None),
        ("nurse", "", None),
    ] {
        let text = format!("email,role,application_id\nada@example.com,\"{cell}\",{application}");
        let sheet = Sheet::new(crate::Content::Bytes(text.into_bytes().into()), String::new());
        let read = row(&Sheet { directory: directory.clone().into(), ..sheet }).map(|it| {
            assert_eq!(it.invitation.application_id, if application == other { other } else { id });
            [it.invitation.roles, it.invitation.application_roles, it.roles_to_confirm]
                .map(|keys| keys.join(" "))
                .join("/")
        });
        assert_eq!(read.as_deref(), expected, "{cell}");
    }
}
