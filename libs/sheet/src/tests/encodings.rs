//! Files that are not in Unicode.

use super::*;

/// Returns a file with a row for each of the names, which have commas between them.
fn file(encoding: &str, names: &str) -> Sheet {
    let rows = names.split(',').enumerate().map(|(at, name)| format!("p{at}@x.org,{name}\r\n"));
    let text = format!("email,name\r\n{}", rows.collect::<String>());
    sheet(encoding.parse::<Encoding>().unwrap().0.encode(&text).0)
}

fn names_in(sheet: &Sheet) -> String {
    Vec::from_iter(sheet.open().unwrap().map(|it| it.unwrap().name())).join(",")
}

#[test]
fn a_few_names_tell_the_encoding() {
    for (encoding, names) in [
        ("Windows-1254", "Ayşe Yılmaz,Çağrı Doğan"),
        ("Windows-1254", "Ayşe Kaya,José García"),
        ("Windows-1251", "Анна Орлова,Иван Белов"),
        ("Windows-1253", "Μαρία Παπαδοπούλου,Νίκος Γεωργίου"),
        ("Windows-1257", "Jānis Bērziņš,Līga Kalniņa"),
        ("GBK", "王芳,李明"),
        ("Windows-1252", "Guðrún Þórsdóttir"),
        ("Windows-1252", "Sigurður"),
        ("Windows-1252", "Malý,Müller"),
        ("Windows-1252", "Mª José"),
        ("Windows-1252", "Goðmundur,Þiðrik,Dufþakur"),
        ("Windows-1252", "Colbiørn,Guðbrandur"),
        ("Windows-1252", "Müller,Sýkora,Rýdl"),
        ("Windows-1252", "Malõšev"),
        ("Windows-1250", "Żółć"),
        ("Windows-1250", "Kőrösi"),
    ] {
        let file = file(encoding, names);
        assert_eq!(names_in(&file), names);
        assert_eq!(notices(&file), [format!("UncertainEncoding|{encoding}|")]);
    }
    let longer = file("Windows-1251", &["Анна Орлова"; 10].join(","));
    assert_eq!(notices(&longer), ["Encoding|Windows-1251|"]);
}

#[test]
fn every_encoding_can_be_chosen() {
    assert!(Encoding::names().all(|it| it.parse::<Encoding>().unwrap().name() == it));
    assert!("replacement".parse::<Encoding>().is_err());
    for (written, chosen, name) in [
        ("ISO-8859-16", "iso-8859-16", "Ștefan"),
        ("ISO-2022-JP", "ISO-2022-JP", "山田"),
        // These bytes are valid UTF-8 too.
        ("GBK", "cp936", "郑伟"),
        ("UTF-8", "GBK", "王芳"),
        ("UTF-8", "Windows-1252", "Müller"),
    ] {
        let file = Sheet { encoding: chosen.parse().ok(), ..file(written, name) };
        assert_eq!(names_in(&file), name);
    }
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 50,
        failure_persistence: None,
        rng_seed: RngSeed::Fixed(7),
        ..ProptestConfig::default()
    })]

    #[test]
    fn no_guess_loses_the_next_row(name in prop::collection::vec(0x80..=0xff_u8, 1..12)) {
        let file = sheet([&b"email,name\na@x.org,"[..], &name[..], &b"\nb@x.org,Bo"[..]].concat());
        prop_assert!(file.spellings().is_ok());
        prop_assert_eq!(outcomes(&file).pop().unwrap(), "b@x.org");
    }
}
