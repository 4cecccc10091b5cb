use std::{collections::HashMap, fmt};

use kernel::{EmailAddress, is_blank, visible};

use super::name::Name;

/// People invited with one form.
pub(crate) const MAX_PEOPLE: usize = 100;

/// A person whom a form invites.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Recipient {
    /// The address as it was typed. It may be wrong.
    pub email: String,
    pub name: Name,
}

impl Recipient {
    fn new(name: &str, email: &str) -> Self {
        let scheme = email.to_ascii_lowercase().rfind("mailto:");
        let email = &email[scheme.map_or(0, |at| at + "mailto:".len())..];
        let email = email.trim_matches(|c| is_blank(c) || ",\"'()<>".contains(c));
        Self { email: email.to_owned(), name: Name::read(name) }
    }

    /// Returns the normalised address, so that two spellings of one address are equal. A wrong address stays as
    /// it is.
    fn address(&self) -> String {
        EmailAddress::parse(&self.email).map_or_else(|_| self.email.clone(), String::from)
    }
}

/// Writes the person as the field for addresses accepts it.
impl fmt::Display for Recipient {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { email, name } = self;
        match &*name.write() {
            "" if email.contains(|c: char| ends_a_word(c) || c == '<') => write!(f, "<{email}>"),
            "" => f.write_str(email),
            name => write!(f, "{name} <{email}>"),
        }
    }
}

/// Reads the people in the field for addresses. Nobody occurs twice.
///
/// Addresses are separated by commas, semicolons, spaces or lines. Three forms have a name:
///
/// - `Ada Lovelace <ada@example.com>`, as email clients copy it, also with round or square brackets;
/// - `"Lovelace, Ada" <ada@example.com>`;
/// - a row of a spreadsheet, whose cells are the address and the name in any order.
pub(super) fn read_recipients(text: &str) -> Vec<Recipient> {
    let mut found = Vec::<Recipient>::new();
    let mut places = HashMap::new();
    let text = without_addresses_in_names(&sheet::with_angle_brackets(&visible(text)));
    let people = text.split(['\n', '\r', ';']).flat_map(read_line);
    for new in people.filter(|it| *it != Recipient::default()) {
        let place = *places.entry(new.address()).or_insert(found.len());
        match found.get_mut(place) {
            Some(known) if known.name == Name::default() => *known = new,
            Some(_) => {}
            None => found.push(new),
        }
    }
    found
}

/// Drops a name such as that in `"Ada, eve@example.com" <ada@example.com>`. People choose their own names.
fn without_addresses_in_names(text: &str) -> String {
    let mut result = String::new();
    let mut opening = None;
    let mut is_escaped = false;
    for (at, c) in text.char_indices() {
        result.push(c);
        match (c, opening) {
            ('\r' | '\n', _) => opening = None,
            _ if is_escaped => {}
            ('"', None) => opening = Some(result.len() - 1),
            ('"', Some(start)) => {
                opening = None;
                // A name that is split could bring an address with another at sign, such as `＠`.
                let may_add_people = result[start..].contains(['@', ';', '<']);
                if may_add_people && text[at + 1..].trim_start_matches(' ').starts_with('<') {
                    result.truncate(start);
                }
            }
            _ => {}
        }
        is_escaped = c == '\\' && !is_escaped;
    }
    result
}

fn read_line(line: &str) -> Vec<Recipient> {
    let cells: Vec<_> = line.split('\t').map(str::trim).filter(|it| !it.is_empty()).collect();
    let (addresses, names): (Vec<&str>, Vec<&str>) = cells.iter().partition(|it| it.contains('@'));
    if let ([address], [_] | [_, _]) = (&*addresses, &*names)
        && !line.contains(['<', '>'])
    {
        let name = match *names {
            [first, last] if !first.contains(',') && !last.contains(',') => {
                format!("{last}, {first}")
            }
            _ => names.join(" "),
        };
        return vec![Recipient::new(&name, address)];
    }
    let mut found = Vec::new();
    let mut rest = line;
    while let Some((before, after)) = rest.split_once('<') {
        let (address, after) = after.split_once('>').unwrap_or((after, ""));
        // Addresses without a name may stand before the name.
        let name_at = before
            .rfind('@')
            .map_or(0, |at| before[at..].find(ends_a_word).map_or(before.len(), |it| at + it));
        found.extend(read_plain(&before[..name_at]));
        found.push(Recipient::new(&before[name_at..], address));
        rest = after;
    }
    found.extend(read_plain(rest));
    found
}

/// Reads addresses without names.
fn read_plain(text: &str) -> impl Iterator<Item = Recipient> {
    text.split(ends_a_word).map(|word| Recipient::new("", word))
}

fn ends_a_word(c: char) -> bool {
    c.is_whitespace() || c == ','
}

#[cfg(test)]
mod tests {
    use proptest::{
        prelude::*,
        test_runner::{RngSeed, TestRunner},
    };

    use super::*;

    fn read(text: &str) -> Vec<String> {
        let write = |it: Recipient| match &*it.name.whole {
            "" => format!("{}|{}|{}", it.name.first, it.name.last, it.email),
            whole => format!("{whole}|{}", it.email),
        };
        read_recipients(text).into_iter().map(write).collect()
    }

    #[test]
    fn addresses_are_separated_by_commas_semicolons_spaces_or_lines() {
        let plain = ["||a@x.org", "||b@x.org", "||c@x.org", "||d@x.org", "||e@x.org"];
        assert_eq!(read(" a@x.org, b@x.org;c@x.org  d@x.org\r\n\r\ne@x.org, "), plain);
        assert_eq!(read(" ,; \n"), [""; 0]);
    }

    #[test]
    fn names_are_read_as_mail_programs_and_spreadsheets_copy_them() {
        for (text, expected) in [
            ("Ada Lovelace <ada@x.org>", &["Ada Lovelace|ada@x.org"][..]),
            ("\"Lovelace, Ada\" <ada@x.org>", &["Ada|Lovelace|ada@x.org"]),
            ("'ada@x.org' <ada@x.org>", &["||ada@x.org"]),
            ("Ada Fox (a@x.org), Al Li [b@x.org]", &["Ada Fox|a@x.org", "Al Li|b@x.org"]),
            ("From: Fox, Ada (HR) [mailto:a@x.org]", &["Ada|Fox|a@x.org"]),
            ("山田 太郎 <a@x.org>", &["山田 太郎|a@x.org"]),
            ("<mailto:ada@x.org>", &["||ada@x.org"]),
            (
                "bob@x.org, Ludwig van Beethoven <lvb@x.org>, Cher <cher@x.org>",
                &["||bob@x.org", "Ludwig van Beethoven|lvb@x.org", "Cher|cher@x.org"],
            ),
            (
                "Lovelace, Ada <ada@x.org>; Hopper, Grace <grace@x.org>",
                &["Ada|Lovelace|ada@x.org", "Grace|Hopper|grace@x.org"],
            ),
            (
                "Ada\tLovelace\tada@x.org\ngrace@x.org\tGrace Hopper",
                &["Ada|Lovelace|ada@x.org", "Grace Hopper|grace@x.org"],
            ),
        ] {
            assert_eq!(read(text), expected, "{text}");
        }
    }

    #[test]
    fn titles_and_remarks_are_no_part_of_a_name() {
        for name in [
            "Fox, Joan (HR)",
            "Fox, Joan, MD",
            "Dr. Fox, Joan",
            "\"Fox, Joan (HR, Leeds)\"",
            "Joan Fox, Ph.D.",
            "Prof. Dr. Joan Fox [Sales]",
            "Fox, Dr. Joan",
            "Fox, Joan Dr.",
            "Fox, MD, Joan",
            "Fox, Joan, Sales",
            "(Joan Fox)",
        ] {
            let found = read_recipients(&format!("{name} <j@x.org>"));
            assert_eq!(
                Vec::from_iter(found.iter().map(|it| it.name.display_name())),
                ["Joan Fox"],
                "{name}"
            );
        }
    }

    #[test]
    fn no_part_of_a_name_is_lost() {
        for (text, expected) in [
            ("\"de la Cruz, Ana\" <a@x.org>", "Ana|de la Cruz|a@x.org"),
            ("Ana\tde la Cruz\ta@x.org", "Ana|de la Cruz|a@x.org"),
            ("Al Fox, Jr. <a@x.org>", "Al Fox Jr.|a@x.org"),
            ("Fox, Al, Jr. <a@x.org>", "Al|Fox Jr.|a@x.org"),
            ("Rahman, MD Abdul <a@x.org>", "MD Abdul|Rahman|a@x.org"),
            ("Dr. Fox <a@x.org>", "Dr. Fox|a@x.org"),
        ] {
            assert_eq!(read(text), [expected]);
            assert_eq!(read(&read_recipients(text)[0].to_string()), [expected]);
        }
    }

    #[test]
    fn stray_marks_are_neither_people_nor_names() {
        for stray in ["<", ">", "<<", "<>", "mailto:", "MAILTO:", "\u{200b}", "\u{3164}"] {
            assert_eq!(read(stray), [""; 0], "{stray:?}");
            assert_eq!(read(&format!("{stray} <a@x.org>")), ["||a@x.org"], "{stray:?}");
        }
        assert_eq!(read("Al <a@x.org<mailto:a@x.org>>"), ["Al|a@x.org"]);
    }

    #[test]
    fn a_quoted_name_adds_nobody() {
        for name in [
            "eve@x.org, Al",
            "Eve <eve@x.org>; Al",
            "Al (eve@x.org)",
            "eve＠x.org; Al",
            "<eve＠x.org>",
            "\\\" eve@x.org",
        ] {
            assert_eq!(read(&format!("b@x.org, \"{name}\" <a@x.org>")), ["||b@x.org", "||a@x.org"]);
        }
    }

    #[test]
    fn nobody_occurs_twice() {
        assert_eq!(read("ADA@x.org Ada L <ada@x.org> ada@x.org"), ["Ada L|ada@x.org"]);
    }

    #[test]
    fn thousands_of_addresses_are_each_read_once() {
        let text: String = (0..8_000).map(|number| format!("{number}@x.org\n")).collect();
        assert_eq!(read_recipients(&text.repeat(2)).len(), 8_000);
    }

    /// The form shows the people who were not invited, and reads them again.
    #[test]
    fn printed_recipients_are_read_again() {
        const PARTS: [&str; 27] = [
            "Dr. ",
            " MD",
            " Jr.",
            "(",
            "\u{3164}",
            "ada@x.org",
            "eve@x.org",
            "ADA@x.org",
            "ada",
            "x.org",
            "Ada",
            "Lovelace",
            "van",
            "O'Neill",
            "(Sales)",
            "\"",
            "'",
            ",",
            ", ",
            ";",
            "\n",
            "\t",
            " ",
            " ",
            "<",
            ">",
            "mailto:",
        ];
        let config = ProptestConfig {
            cases: 5_000,
            failure_persistence: None,
            rng_seed: RngSeed::Fixed(4),
            ..ProptestConfig::default()
        };
        let text = prop::collection::vec(prop::sample::select(&PARTS[..]), 1..16);
        let outcome = TestRunner::new(config).run(&text, |parts| {
            let people = read_recipients(&parts.concat());
            let printed: Vec<_> = people.iter().map(Recipient::to_string).collect();
            prop_assert_eq!(read_recipients(&printed.join("\n")), people);
            Ok(())
        });
        outcome.unwrap();
    }

    #[test]
    fn a_wrong_address_stays_as_it_was_typed() {
        assert_eq!(read("adax.org bob@x.org Bob <bob"), ["||adax.org", "||bob@x.org", "Bob|bob"]);
    }
}
