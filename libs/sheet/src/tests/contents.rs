//! Exports of other systems, in which the contents decide.

use super::*;

#[test]
fn the_contents_choose_the_address_column() {
    for (text, notice) in [
        ("Email,Your email address\nanonymous,a@", "AddressColumn|Your email address|"),
        ("Email,Wie erreichen wir dich?\n,a@", "AddressColumn|Wie erreichen wir dich?|"),
        (
            "E-mail 1 - Label,E-mail 1 - Value,E-mail 2 - Value\nHome,a@,b@",
            "AddressColumn|E-mail 1 - Value|",
        ),
        ("Secondary Email,Primary Email\nb@,a@", "AddressColumn|Primary Email|"),
        ("Email,Work Email\n,a@", "AddressColumn|Work Email|"),
        (
            "Adresse de messagerie,Adresse de messagerie 2\na@,b@",
            "AddressColumn|Adresse de messagerie|",
        ),
        ("E-mail n°1,E-mail n°2\na@,b@", "AddressColumn|E-mail n°1|"),
        ("Email2,Email1\nb@,a@", "AddressColumn|Email1|"),
        ("Home Email,Work Email\na@,A@", "AddressColumn|Home Email|"),
        ("Manager Email,Work Email\nb@,a@", "AddressColumn|Work Email|"),
        ("E-Mail Notfallkontakt,E-Mail privat\nb@,a@", "AddressColumn|E-Mail privat|"),
        ("Email,Parent 1 Email,Parent 2 Email\n,a@,b@", "ParentColumn|Parent 1 Email|"),
        ("E-Mail,E-Mail Lehrer,E-Mail Eltern\n-,b@,a@", "ParentColumn|E-Mail Eltern|"),
        ("Name,Teacher Email\nJo,a@", "AddressColumn|Teacher Email|"),
    ] {
        assert_eq!(outcomes(&short(text)), ["a@x.org"], "{text}");
        assert_eq!(notices(&short(text)), [notice]);
    }
}

#[test]
fn the_address_of_another_person_never_wins_without_a_question() {
    for text in [
        "Email,Manager Email\n,b@",
        "Name,Reports to\nJo,b@",
        "Email,Emergency contact (parent)\n,b@",
        "Naam,E-mail leidinggevende\nJo,b@",
        "Email,Teacher Email\n,b@",
        "Student name,Teacher Email\nJo,b@",
        "Email,Squad Captain Email\n,b@",
        "Nom,Email (N+1)\nJo,b@",
        "Email,Buddy\n,b@",
        "Name,Employer email\nJo,b@",
        "Email,Parent Email\njo.x.org,b@",
    ] {
        assert!(matches!(short(text).open(), Err(SheetError::NoAddresses { .. })), "{text}");
    }
    for text in
        ["Email,Your email address\nanonymous,a@\nb@,c@", "Mother Email,Father Email\na@,b@"]
    {
        let Err(SheetError::SeveralAddresses { candidates }) = short(text).open() else {
            panic!("no question: {text}")
        };
        assert_eq!(Vec::from_iter(candidates.iter().map(|it| it.number)), [1, 2], "{text}");
    }
}

#[test]
fn one_own_address_in_the_last_row_keeps_the_parents_out() {
    let rows =
        outcomes(&short(&format!("Student Email,Parent Email\n{}a@,b@", ",b@\n".repeat(99))));
    assert_eq!(rows.last().unwrap(), "a@x.org");
    assert!(!rows.contains(&"b@x.org".to_owned()));
}

#[test]
fn two_candidates_for_an_optional_field_never_stop_a_file() {
    let sheet = short("email,role,roles,Name,Your name\na@,user,admin,,Jo Fox");
    let person = sheet.open().unwrap().next().unwrap().unwrap().invitation;
    assert_eq!([person.roles.concat(), person.display_name], ["user", "Jo Fox"]);
    assert_eq!(notices(&sheet), ["PreferredColumn|role|"]);
}

#[test]
fn the_results_of_an_import_are_no_personal_messages() {
    let text = "line,email,outcome,invitation_id,reason,message\n2,a@x.org,refused,,INVALID,wrong";
    assert_eq!(first(text).personal_message, "");
}

#[test]
fn a_name_is_whole_and_in_its_order() {
    for (names, cells, expected) in [
        ("Voornaam;Tussenvoegsel;Achternaam", "Joris;van der;Meulen", "Joris van der Meulen"),
        ("Roepnaam;Tussenv.;Achternaam", "Femke;de;de Wit", "Femke de Wit"),
        ("Vorname;Namenszusatz;Name", "Ida;von;Berg", "Ida von Berg"),
        ("Prefix;First name;Middle name;Last name", "Dr.;Jo;Ann;Fox", "Jo Ann Fox"),
        ("Nombre;Primer apellido;Segundo apellido", "Lucía;García;Peña", "Lucía García Peña"),
        ("Apellido materno;Apellido paterno;Nombre(s)", "Ruiz;Paz;Ana", "Ana Paz Ruiz"),
        ("Nombre;Apellido 1;Apellido 2", "Ana;Gil;Gil", "Ana Gil Gil"),
        ("Nom;Primer cognom;Segon cognom", "Pau;Puig;Mas", "Pau Puig Mas"),
        ("Nome;Apelido;Sobrenome", "João;Joca;Silva", "João Silva"),
        ("last_name;first_name", "王;小明", "王小明"),
        ("姓;名", "佐々木;さくら", "佐々木さくら"),
        ("성;이름", "김;민준", "김민준"),
        ("Vezetéknév;Keresztnév", "Nagy;Anna", "Nagy Anna"),
        ("DisplayName;GivenName;Name;Surname", "Fox, Jo;Jo;Fox, Jo;Fox", "Jo Fox"),
        ("cn;sn;givenName", "afox;Fox;Ann", "Ann Fox"),
        ("S/N;First name", "1;Ann", "Ann"),
        ("cn", "Ann Fox", "Ann Fox"),
        ("Nom du club;Nom du joueur;Prénom du joueur", "ASM;Roy;Zoé", "Zoé Roy"),
        ("Nom de naissance;Nom d'usage;Prénom", "Blanc;Roy;Zoé", "Zoé Roy"),
        ("Vorname des Mitglieds;Name des Mitglieds", "Ann;Fuchs", "Ann Fuchs"),
        ("Name;Name2", ";Ann Fox", "Ann Fox"),
        ("What is your full name?", "Ann Fox", "Ann Fox"),
        ("First name;Middle name;Last name", "Ann;N/A;Fox", "Ann Fox"),
        (
            "Volledige naam;Roepnaam;Tussenvoegsel;Achternaam",
            "Meulen, J. van der;Joris;van der;Meulen",
            "Joris van der Meulen",
        ),
        ("Coach first name;Player first name", "Al;Jo", "Jo"),
    ] {
        let mut rows = short(&format!("email;{names}\na@;{cells}")).open().unwrap();
        assert_eq!(rows.next().unwrap().unwrap().name(), expected, "{names}");
    }
}

#[test]
fn the_name_beside_an_address_counts_if_the_row_has_no_other() {
    for (cells, expected) in [
        ("Pia Lund (a@);", "Pia Lund"),
        ("Lund, Pia (HR) <a@>;", "Pia Lund"),
        ("Mum <a@>;Jo Fox", "Jo Fox"),
        ("a@ <a@>;", ""),
    ] {
        let mut rows = short(&format!("email;name\n{cells}")).open().unwrap();
        assert_eq!(rows.next().unwrap().unwrap().name(), expected, "{cells}");
    }
}

#[test]
fn the_usual_headers_of_phone_numbers_are_read() {
    let phone = |names: &str, cells: &str| first(format!("email;{names}\na@x.org;{cells}")).phone;
    for name in
        ["Mobile", "MobilePhone", "Handy", "Tel.", "Teléfono móvil", "N° de téléphone", "手机号"]
    {
        assert_eq!(phone(name, "+44 7700 900123"), "+447700900123", "{name}");
    }
    for name in ["Emergency phone", "Telefon Eltern", "Fax", "Coach mobile"] {
        assert_eq!(phone(name, "+44 7700 900123"), "", "{name}");
    }
    assert_eq!(phone("Phone type;Phone;Cell", "x;+442079460000;+447700900123"), "+447700900123");
    assert_eq!(phone("Contact number", "+447700900123"), "+447700900123");
    assert_eq!(phone("Contact No.;Phone", "CT000123;+447700900123"), "+447700900123");
    let labelled = "Phone 1 - Label;Phone 1 - Value;Phone 2 - Label;Phone 2 - Value";
    assert_eq!(phone(labelled, "Work Fax;+442079460000;Mobile;+447700900123"), "+447700900123");
    assert_eq!(phone("Phone;Cell", "+442079460000;\nb@x.org;;+447700900123"), "+442079460000");
}

#[test]
fn a_phone_number_is_read_with_the_country_or_listed_by_its_line() {
    let sheet = short(
        "email,phone\na@,447700900123\nb@,'+447700900123\nc@,07700 900123\nd@,+44 07700 900123\n\
         e@,0044 7700 900123\nf@,4.477E+11\ng@,",
    );
    assert_eq!(notices(&sheet), ["PhonesLeftOut|phone|2, 4, 7"]);
    let sheet = Sheet { phone_country: Country::parse("GB").ok(), ..sheet };
    assert_eq!(notices(&sheet), ["PhonesLeftOut|phone|7"]);
    let phones: Vec<_> = sheet.open().unwrap().map(|it| it.unwrap().invitation.phone).collect();
    assert_eq!(phones[..5], ["+447700900123"; 5]);
    assert_eq!(notices(&short("email,Mobile\na@,4.48E+11")), ["PhonesLeftOut|Mobile|2"]);
}

#[test]
fn a_column_marks_disabled_and_former_people() {
    for (name, current, former) in [
        ("Enabled", "True", "False"),
        ("accountEnabled", "", "FALSCH"),
        ("Is active?", "1", "0"),
        ("Disabled", "no", "yes"),
        ("Block credential", "False", "True"),
        ("userAccountControl", "512", "514"),
        ("Status [READ ONLY]", "Active", "Suspended"),
        ("Status", "Passivmitglied", "Kein Mitglied"),
        ("Employment status", "On leave", "Terminated"),
        ("Statut", "Actif", "Radiée"),
        ("Austritt", "31.12.2027", "31.12.2020"),
        ("Austritt am", "00.00.0000", "31.12.20"),
        ("Exit date", "46389", "46388"),
        ("Exit date", "99991231", "20201231"),
        ("Sterbetag", "", "2019"),
        ("Termination Date", "1900-01-01", "03/04/2020"),
        ("Fecha de baja", "", "2020-01-31 00:00:00"),
        ("Datum uit dienst", "", "31-01-2020"),
        ("End date", "", "31 Jan 2020"),
        ("End date", "2030-01-31", "2020-01-31"),
        ("Until", "2030-01-31", "2020-01-31"),
        ("Lid tot", "", "31-12-2020"),
        ("AccountExpirationDate", "", "31.12.2020 00:00:00"),
        ("Aktiv", "x", ""),
        ("Contract end", "2030-01-31", "2020-01-31"),
    ] {
        let now = "2027-01-01T00:00:00Z".parse().unwrap();
        let sheet = Sheet { now, ..short(&format!("email;{name}\na@;{current}\nb@;{former}")) };
        assert_eq!(notices(&sheet), [format!("InactiveRows|{name}|3")]);
        for skips_hidden in [false, true] {
            let rows = Sheet { skips_hidden, ..sheet.clone() }.open().unwrap();
            let exclusions: Vec<_> = rows.map(|it| it.unwrap().exclusion).collect();
            assert_eq!(exclusions, [None, skips_hidden.then_some(Exclusion::Inactive)]);
        }
    }
}

#[test]
fn other_columns_mark_nobody() {
    let text = "email,MFA enabled,Payment status,State,End Date\na@,no,Cancelled,Baja California,1960-01-31";
    assert_eq!(notices(&short(text)), [""; 0]);
    assert_eq!(notices(&short("email,Tot.,End\na@,1,1\nb@,2020,3")), [""; 0]);
    assert_eq!(notices(&short("email,Aktiv,Passiv\na@,nein,ja")), [""; 0]);
    assert_eq!(notices(&short("email,Enabled,Passiv\na@,no,ja")).len(), 1);
}

#[test]
fn a_former_membership_does_not_block_the_current_one() {
    let sheet = Sheet { skips_hidden: true, ..short("email,active\na@,no\na@,yes") };
    assert_eq!(outcomes(&sheet), ["a@x.org"; 2]);
}

#[test]
fn a_guest_of_microsoft_365_is_invited_at_their_own_address() {
    let text = "Display name,Proxy addresses,User principal name\n\
        Gus,SMTP:g_us@far.example+smtp:g@far.example,g_us_far.example#EXT#@mill.onmicrosoft.com\n\
        Eve,SMTP:steve@far.example,eve_far.example#ext#@mill.onmicrosoft.com";
    let outcomes = outcomes(&sheet(text));
    assert_eq!(outcomes[0], "g_us@far.example");
    assert!(outcomes[1].contains("has no mailbox"), "{outcomes:?}");
}
