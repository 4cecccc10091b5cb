use std::{collections::BTreeSet, fs, os::unix::fs::symlink, path::Path};

use fluent_syntax::ast::Entry;
use kernel::{Time, TimeZone};
use proptest::{collection::vec, prelude::*, sample::select, test_runner::RngSeed};
use tempfile::TempDir;

use crate::{
    Language, Languages, Problem, Values,
    built_in::FOLDERS,
    check::usable_messages,
    english::ORIGINALS,
    folder::{CONSOLE, Folder, LANGUAGE, MEMBERS},
    iso_date_and_time,
    outline::Outline,
};

fn folder(files: &[(&str, &str)]) -> TempDir {
    let root = tempfile::tempdir().unwrap();
    for (name, text) in files {
        let file = root.path().join(name);
        fs::create_dir_all(file.parent().unwrap()).unwrap();
        fs::write(file, text).unwrap();
    }
    root
}

fn load(files: &[(&str, &str)]) -> &'static Languages {
    let root = folder(files);
    let languages = Languages::load(Some(root.path()));
    assert!(languages.problems().is_empty(), "{:#?}", languages.problems());
    languages
}

fn check(text: &str) -> (String, Vec<Problem>) {
    let mut problems = Vec::new();
    let usable =
        usable_messages("en", Path::new("a.ftl"), text, &mut BTreeSet::new(), &mut problems);
    (usable, problems)
}

#[test]
fn the_built_in_languages_are_complete_and_pass_the_check() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("built-in");
    let languages = Languages::load(Some(root.as_path()));
    let mut faults: Vec<String> = languages.problems().iter().map(Problem::to_string).collect();
    assert_eq!(languages.coverage().len(), 4 * FOLDERS.len());
    for part in languages.coverage() {
        if part.part != CONSOLE || languages.find(&part.tag).unwrap().has_console() {
            faults.extend(part.missing.iter().map(|id| format!("{} lacks {id}", part.tag)));
        }
    }
    for folder in FOLDERS.iter() {
        for (part, resource) in &folder.messages {
            for entry in resource.entries() {
                let Entry::Message(message) = entry else { continue };
                let id = message.id.name;
                let Some(original) = ORIGINALS.get(id) else { continue };
                let english = original.outline.texts.concat();
                let used = Outline::of(message).variables;
                let mut unused = original.outline.variables.difference(&used);
                if *part != LANGUAGE && unused.any(|it| english.contains(&format!("${it} "))) {
                    faults.push(format!("{}: {id} lacks a variable", folder.tag));
                }
                if *part != original.part {
                    faults.push(format!("{}: {id} belongs in {}", folder.tag, original.part));
                }
            }
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn each_language_has_its_dates_and_role_names() {
    let american = "format-date = { $month }/{ $day }/{ $year }\n\
                    format-time = { $hour12 }:{ $minute } { $period }";
    let languages = load(&[("en-US/language.ftl", american)]);
    let time: Time = "2026-05-08T16:02:30Z".parse().unwrap();
    for (tag, moment, role, application_role) in [
        ("en-GB", "8 May 2026, 16:02 UTC", "Member", "User"),
        ("en-US", "5/8/2026, 4:02 pm", "Member", "User"),
        ("de", "08.05.2026, 16:02 Uhr (UTC)", "Mitglied", "Benutzer"),
    ] {
        let language = languages.find(tag).unwrap();
        assert_eq!(language.date_and_time(&time, TimeZone::default()), moment);
        assert_eq!(language.role_name("user"), role);
        assert_eq!(language.application_role_name("user"), application_role);
        assert_eq!(language.application_role_name("hint"), "hint");
    }
    let tokyo = TimeZone::parse("Asia/Tokyo").unwrap();
    assert_eq!(languages.english().date_and_time(&time, tokyo), "9 May 2026, 01:02 JST");
    assert_eq!(iso_date_and_time(&time, tokyo), "2026-05-09 01:02 JST");
}

#[test]
fn a_tag_finds_the_closest_language() {
    let files = ["pt-br/language.ftl", "zh/language.ftl", "ZH-hant/language.ftl"];
    let languages = load(&files.map(|it| (it, "month-1 = 1")));
    for (tag, expected) in [
        (" DE-at", Some("de")),
        ("de).", Some("de")),
        ("pt", Some("pt-BR")),
        ("pt-PT", Some("pt-BR")),
        ("zh-Hant-TW", Some("zh-Hant")),
        ("zh-CN", Some("zh")),
        ("den", None),
        ("", None),
    ] {
        assert_eq!(languages.find(tag).map(Language::tag), expected, "{tag}");
    }
}

#[test]
fn script_and_region_find_the_nearest_language() {
    for (installed, readers) in [
        (
            "zh-CN zh-TW",
            "zh-HK>zh-TW zh-Hant>zh-TW zh-Hant-CN>zh-TW zh-mo>zh-TW zh>zh-CN zh-SG>zh-CN",
        ),
        ("zh zh-Hant", "zh-TW>zh-Hant zh-Hans-HK>zh"),
        ("zh-CN", "zh-HK>zh-CN"),
        ("nb nn", "no>nb no-NO>nb nn-NO>nn"),
        ("no", "nb>no nb-NO>no"),
        ("es-419 es-AR", "es-MX>es-419 es-US>es-419 es-ES>es es-AR-x-test>es-AR"),
        ("es-MX", "es-419>es-MX"),
        ("pt-BR pt-PT", "pt-AO>pt-PT pt>pt-BR"),
        ("sr sr-Latn", "sr-ME>sr-Latn sr-RS>sr"),
        ("he fil in", "iw>he IW-il>he tl-PH>fil id>in"),
    ] {
        let files = Vec::from_iter(installed.split(' ').map(|tag| format!("{tag}/language.ftl")));
        let languages = load(&Vec::from_iter(files.iter().map(|file| (&**file, "month-1 = 1"))));
        for (tag, expected) in readers.split(' ').filter_map(|pair| pair.split_once('>')) {
            assert_eq!(
                languages.find(tag).map(Language::tag),
                Some(expected),
                "{tag} in {installed}"
            );
        }
    }
}

#[test]
fn the_default_language_must_be_installed() {
    let german = Languages::load_with_default(None, "de-AT");
    assert_eq!(
        ["", "fi", "en-US"].map(|tag| german.find_or_default(tag).tag()),
        ["de", "de", "en"]
    );
    assert!(german.problems().is_empty());

    let finnish = Languages::load_with_default(None, "fi");
    assert!(finnish.default_language().is_english());
    assert!(finnish.problems()[0].to_string().contains("fi is not installed"));
}

#[test]
fn a_plural_form_that_never_matches_is_named_and_its_message_stays() {
    for (tag, form, matches) in [
        ("mt", "two", false),
        ("fr", "many", false),
        ("en", "zero", false),
        ("qaa", "two", false),
        ("cy", "two", true),
        ("cs", "many", true),
        ("br", "many", true),
    ] {
        let text = format!("wait-minutes = {{ $count ->\n [{form}] a\n *[few] b\n}}");
        let root = folder(&[(&format!("{tag}/members.ftl"), &text)]);
        let languages = Languages::load(Some(root.path()));
        let lines = Vec::from_iter(languages.problems().iter().map(|problem| problem.line));
        assert_eq!(lines, if matches { vec![] } else { vec![Some(2)] }, "{tag}");
        let values = Values::from_iter([("count", 11)]);
        assert_eq!(languages.find(tag).unwrap().message("wait-minutes", &values).unwrap(), "b");
    }
}

#[test]
fn a_folder_is_laid_over_the_built_in_texts_one_by_one() {
    let languages = load(&[
        ("en/members.ftl", "sign-in-disputed = Locked.\n  directory-over = Oh"),
        ("de/emails/password-reset.md", "Neu"),
        ("de-CH/language.ftl", "month-1 = Jänner"),
        ("he/language.ftl", "language-name = עברית\nlanguage-direction = rtl"),
        ("he/members.ftl", "sign-in-disputed-help = { sign-in-disputed } עזרה"),
        ("he/console.ftl", "# Later."),
    ]);
    let hebrew = languages.find("he").unwrap();
    assert_eq!((hebrew.name(), hebrew.direction()), ("עברית", "rtl"));
    assert!(hebrew.has_pages() && !hebrew.has_console() && hebrew.emails().is_empty());
    let help = hebrew.text("sign-in-disputed-help", &[("contact", "Ada")]);
    assert_eq!(help, "Locked. For help, contact Ada.");
    assert_eq!(hebrew.text("directory-over", &[]), "Oh");
    let attribute = "directory-over.about";
    assert_ne!(hebrew.text(attribute, &[]), attribute);
    let coverage = languages.coverage().iter().find(|it| it.tag == "he").unwrap();
    assert_eq!((coverage.part, coverage.total - coverage.missing.len()), (LANGUAGE, 2));

    let swiss = languages.find("de-CH").unwrap();
    assert_eq!((swiss.name(), swiss.has_console()), ("de-CH", true));
    assert_eq!(["month-1", "month-3"].map(|id| swiss.text(id, &[])), ["Jänner", "März"]);
    let emails = swiss.emails().iter().filter(|it| it.name == "password-reset");
    assert_eq!(emails.map(|it| it.is_built_in).collect::<Vec<_>>(), [false, true]);
}

#[test]
fn a_count_follows_the_plural_rules_of_the_text() {
    let forms = "roles = { $count ->\n[zero] z\n[one] o\n[two] t\n[few] f\n[many] m\n*[other] x\n}";
    let languages = load(&[
        ("cy/members.ftl", forms),
        ("cy-x-test/members.ftl", forms),
        ("qaa/members.ftl", "roles = { $count ->\n[one] o\n*[other] x\n}"),
        ("ja/language.ftl", "month-1 = 1"),
    ]);
    let counts = |tag: &str| {
        let language = languages.find(tag).unwrap();
        let write =
            |count: u32| language.message("roles", &Values::from_iter([("count", count)])).unwrap();
        [0, 1, 2, 3, 6, 7].map(write).concat()
    };
    assert_eq!(["cy", "cy-x-test", "qaa"].map(counts), ["zotfmx", "zotfmx", "xoxxxx"]);
    assert_eq!(counts("ja"), counts("en"), "the fallback has a singular, which Japanese lacks");
}

#[test]
fn a_no_break_space_is_read_as_an_indent_or_named() {
    for indent in ["\u{a0}\u{a0}", " \u{a0}"] {
        let (usable, problems) = check(&format!("link-invalid = a\u{a0}!\n{indent}.why = b"));
        assert_eq!((usable.as_str(), problems.len()), ("link-invalid = a\u{a0}!\n  .why = b\n", 0));
    }
    for source in
        ["signed-in-as\u{a0}= a", "signed-in-as = {\u{a0}$person }", "signed-in-as = a\n\u{a0}b"]
    {
        let problem = check(source).1[0].to_string();
        assert!(problem.contains("has a no-break space (U+00A0)"), "{problem}");
    }
}

#[test]
fn a_faulty_message_is_skipped_and_reported_with_its_line() {
    let nested = format!("signed-in-as = {}", "{".repeat(10_000));
    let long = format!("signed-in-as = {}", "a".repeat(20_000));
    for (source, expected) in [
        ("signed-in-as = { $person", "3: syntax error"),
        (r#"signed-in-as = { "\uä" }"#, "3: \\u takes 4"),
        (r#"signed-in-as = { "\U01F60ä" }"#, "3: \\U takes 6"),
        ("no-such-thing = a", "3: unknown message no-such-thing"),
        ("signed-in-as = a\n  .gone = b", "4: unknown message signed-in-as.gone"),
        ("signed-in-as =\n  { $who }", "4: unknown variable $who. This message has $person"),
        ("signed-in-as = { signed-in-as }", "3: this message cannot include"),
        ("roles = { $count ->\n\t*[other] a\n }", "4: use spaces"),
        ("-school = a", "3: terms are not supported"),
        ("signed-in-as = { NUMBER($person) }", "3: braces take"),
        ("signed-in-as = { 1.000000000000000000000 ->\n *[one] a\n }", "3: braces take"),
        ("roles = { $count ->\n *[autre] a\n }", "4: unknown plural form"),
        ("signed-in-as = <em>a</em>", "3: this markup"),
        ("signed-in-as = <strong id=a>a</strong>", "3: this markup"),
        (r#"signed-in-as = { "\u003c" }em>"#, "3: this markup"),
        ("signed-in-as = { $person ->\n *[a] <\n }em>", "4: this markup"),
        (r#"right-above = <a href="{ $role }">a</a>"#, "3: this markup"),
        ("signed-in-as = <strong>a", "3: </strong> is missing"),
        ("signed-in-as = a</strong>", "3: </strong> has no opening tag"),
        (r#"signed-in-as = { "\u0000" }"#, "3: the text has a control character"),
        ("role-name-user = a\n  b", "3: write one line"),
        ("language-direction = up", "3: write `ltr` or `rtl`"),
        ("csv-separator = =", "3: write `,` or `;`"),
        ("month-1 = c", "3: month-1 is already defined"),
        (nested.as_str(), "3: a message has at most"),
        (long.as_str(), "3: a message has at most"),
    ] {
        let (usable, problems) = check(&format!("# Note\nmonth-1 = a\n{source}\nmonth-2 = b"));
        assert_eq!(usable, "month-1 = a\nmonth-2 = b\n");
        assert_eq!(problems.len(), 1, "{problems:?}");
        let problem = problems[0].to_string();
        assert!(problem.starts_with(&format!("a.ftl:{expected}")), "{source}: {problem}");
    }
}

#[test]
fn a_config_map_from_windows_is_read_and_unusable_files_are_reported() {
    let long = "a".repeat(70_000);
    let temporary = folder(&[
        ("cy/..data/language.ftl", "\u{feff}language-name = Cymraeg\r\n"),
        ("cy/..data/password-reset.md", "\u{feff}a\r\nb"),
        ("cy/README.md", ""),
        (".git/HEAD", ""),
        ("cy/gone.md", ""),
        ("cy/new-device.md", long.as_str()),
        ("cy/pages.ftl", ""),
        ("cy/members.ftl.txt", ""),
        ("cy/members.ftl~", ""),
        ("cy/Mails/new-device.md", ""),
        ("ga/notes.txt", ""),
        ("__MACOSX/cy/._members.ftl", ""),
        ("members.ftl", ""),
        ("pt_BR/members.ftl", ""),
    ]);
    let root = temporary.path();
    for name in [LANGUAGE, CONSOLE, "password-reset.md"] {
        symlink(Path::new("..data").join(name), root.join("cy").join(name)).unwrap();
    }
    fs::write(root.join("cy/members.ftl"), b"signed-in-as = \xe4").unwrap();
    let languages = Languages::load(Some(root));
    let welsh = languages.find("cy").unwrap();
    assert_eq!((welsh.name(), welsh.has_pages()), ("Cymraeg", false));
    assert_eq!(welsh.emails()[0].source, "a\nb");
    let skipped: Vec<_> = languages.problems().iter().map(|it| it.file.clone()).collect();
    let expected = [
        "cy/Mails",
        "cy/console.ftl",
        "cy/gone.md",
        "cy/members.ftl",
        "cy/members.ftl.txt",
        "cy/new-device.md",
        "cy/pages.ftl",
        "ga",
        "members.ftl",
        "pt_BR",
    ];
    assert_eq!(skipped, expected.map(|it| root.join(it)));

    let missing = Languages::load(Some(root.join("missing").as_path()));
    assert_eq!((missing.problems().len(), missing.all().len()), (1, FOLDERS.len()));

    for number in 0..200 {
        fs::write(root.join(number.to_string()), "").unwrap();
    }
    assert!(Languages::load(Some(root)).problems()[0].message.contains("more than 200 entries"));
}

#[rustfmt::skip]
const PIECES: &[&str] = &[
    "<", ">", "<strong>", "</strong>", "strong", "ä", " ", "\n", "\n ", "{", "}", "\"", "\\u", "#", "{ $person }",
    "{ \"<\" }", "{ \"\\u003c\" }", "{ $person ->\n *[a] ", "\n }", "{ signed-in-as }", "\nsigned-in-as = ",
];

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 2_000,
        failure_persistence: None,
        rng_seed: RngSeed::Fixed(1),
        ..ProptestConfig::default()
    })]

    #[test]
    fn no_message_adds_markup_or_harms_the_next(pieces in vec(select(PIECES), 0..8)) {
        let (usable, _) = check(&format!("signed-in-as = {}\nmonth-1 = Ionawr", pieces.concat()));
        let mut folder = Folder::new("cy".to_owned());
        folder.add_messages(MEMBERS, usable);
        let language = Language::new("cy", &[&folder], None);
        let text = language.text("signed-in-as", &[("person", "Ada")]);
        prop_assert_eq!(text.matches('<').count(), 2 * text.matches("<strong>").count());
        prop_assert_eq!(language.text("month-1", &[]), "Ionawr");
    }
}
