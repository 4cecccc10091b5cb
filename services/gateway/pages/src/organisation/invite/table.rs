//! Tells pasted rows of a spreadsheet from a list of addresses.

use gateway_web::{Form, FormErrors, http::problem::Problem, translate};
use kernel::is_cjk_name;
use sheet::Row;

use super::{TypedInvitation, name::Name, recipients::Recipient};
use crate::organisation::import::pasted::plain_rows;

/// Returns true if the field for addresses has rows that need a preview. Rows that need none become a list.
pub(super) async fn needs_preview(
    form: &Form,
    typed: &mut TypedInvitation,
) -> Result<bool, Problem> {
    // Trimming would move the cells of a first row that begins with an empty one.
    let text = form.text("email");
    let header = text.trim_start().lines().next().filter(|it| !it.contains('@'));
    // Only the reader of files knows where such cells end.
    let has_cells = text.contains('@')
        && (header.is_some_and(|it| it.contains('|') && sheet::names_addresses(it))
            || sheet::has_quoted_text(text));
    let split = if has_cells { text.to_owned() } else { with_tabs(text) };
    if split != text {
        // Loose words may be a name, a remark, or the start of an address with a stray space.
        typed.email = split;
        return Ok(true);
    }
    if !has_cells && !is_table(text) {
        return Ok(false);
    }
    let rows = plain_rows(text).await?;
    let lines = rows.and_then(|rows| rows.into_iter().map(to_line).collect::<Option<Vec<_>>>());
    typed.email = lines.as_ref().map_or_else(|| text.to_owned(), |it| it.join("\n"));
    Ok(lines.is_none())
}

/// Checks the other fields of a form with rows. An import would lose what belongs to single people.
pub(super) fn errors(typed: &TypedInvitation) -> FormErrors {
    let mut errors = typed.errors(&[Recipient::default(), Recipient::default()]);
    if typed.has_days() {
        errors.add("email", translate("invite-days-rows"));
    }
    if typed.has_other_places() {
        errors.add("also", translate("invite-elsewhere.rows"));
    }
    if !typed.chosen.is_empty() {
        errors.add("email", translate("invite-rows-alone"));
    }
    errors
}

/// Writes a row as the field accepts it. None if that would change its name.
fn to_line(row: Row) -> Option<String> {
    let person = row.invitation;
    let halves = Name { first: person.first_name, last: person.last_name, ..Name::default() };
    let name = match &*person.display_name {
        "" => halves,
        whole if halves == Name::default() => Name::read(whole),
        _ => return None,
    };
    let text = name.write();
    let is_kept = Name::read(&text) == name && !text.contains([';', '<', '@']);
    is_kept.then(|| Recipient { email: person.email, name }.to_string())
}

/// Splits each line such as `Pia Lund pia@example.org 07700 900123` into cells: before, at and after its address.
///
/// A PDF or a chat loses the tabs of a table.
fn with_tabs(text: &str) -> String {
    let split = |line: &str| {
        if line.contains(['\t', ',', ';']) || line.matches('@').count() != 1 {
            return None;
        }
        let line = sheet::with_angle_brackets(line).replace('|', " ");
        let start = line[..line.find('@')?].trim_end_matches(|c| c != ' ' && c != '<').len();
        let (before, rest) = line.split_at(start);
        let (address, after) = rest.split_once([' ', '>']).unwrap_or((rest, ""));
        // The list reads a name before brackets by itself.
        let loose =
            if before.ends_with('<') { after.to_owned() } else { format!("{before} {after}") };
        let has_values = loose.split(' ').any(|it| is_value(it) && !is_mistyped(it));
        let cells = [before, address, after].map(|it| it.trim_matches([' ', '-', '–', '<', '\r']));
        has_values.then(|| cells.join("\t").trim_end().to_owned())
    };
    let lines = text.split('\n').map(|line| split(line).unwrap_or_else(|| line.to_owned()));
    lines.collect::<Vec<_>>().join("\n")
}

/// True for a cell without an address. A word in lower case is a mistyped address instead.
fn is_value(cell: &str) -> bool {
    !cell.contains('@') && cell.contains(|c: char| c.is_alphanumeric() && !c.is_lowercase())
}

/// True for a word such as `Ada.example.org`.
fn is_mistyped(cell: &str) -> bool {
    let word = cell.trim().trim_end_matches('.');
    word.contains('.') && word.contains(char::is_alphabetic) && !word.contains(' ')
}

/// True if a text has a header, or cells that are neither an address nor clearly its name.
fn is_table(text: &str) -> bool {
    let lines: Vec<_> = text.lines().filter(|it| !it.trim().is_empty()).collect();
    let Some(first) = lines.first().filter(|_| text.contains('@')) else { return false };
    if lines.iter().any(|it| it.trim().contains('\t'))
        && lines.iter().any(|it| it.contains('\t') && !is_name_and_address(it))
    {
        return true;
    }
    // Where other rows have a name, a second address is the text of a cell.
    let rows = || lines.iter().filter(|it| it.contains('\t'));
    if rows().any(|it| it.matches('@').count() > 1)
        && rows().any(|it| it.split('\t').any(|it| !it.contains('@') && !it.trim().is_empty()))
    {
        return true;
    }
    if !first.contains('@') && sheet::names_addresses(first) {
        return true;
    }
    // Commas and semicolons also separate the people of a list.
    let is_row = |line: &&str| {
        let has_one_address = line.matches('@').count() == 1;
        line.contains('@')
            && !line.trim().contains('\t')
            && line
                .split([',', ';'])
                .any(|it| is_value(it) && (has_one_address || !is_mistyped(it)))
    };
    lines.iter().any(|it| is_row(it) && !sheet::with_angle_brackets(it).contains('<'))
}

/// True for a row of addresses, or of one address and a name in one cell or in two neighbours.
fn is_name_and_address(line: &str) -> bool {
    let cells: Vec<_> = line.split('\t').map(str::trim).filter(|it| !it.is_empty()).collect();
    let is_name = |cell: &&str| !cell.contains(|c: char| c.is_numeric() || "@:;/<>".contains(c));
    let names = match *cells {
        _ if cells.iter().all(|it| it.contains('@')) => return true,
        [address, ref names @ ..] | [ref names @ .., address]
            if address.contains('@') && !address.contains(' ') =>
        {
            names
        }
        _ => return false,
    };
    // After a whole name, the next cell can be a department. Chinese halves come in either order.
    names.iter().all(is_name)
        && match names {
            [_] => true,
            [first, _] => !first.contains(' ') && !is_cjk_name(first),
            _ => false,
        }
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    #[test]
    fn only_cells_that_are_clearly_names_and_addresses_make_a_list() {
        for text in [
            "a@x.org, b@x.org",
            "a.x.org, b@x.org",
            "a@x.org, Bo2.x.org, c@x.org",
            "Fox, Ada (a@x.org)",
            "Ada\tde la Cruz\ta@x.org\nb@x.org\tBo Lind",
            "Fox, Ada",
        ] {
            assert!(!is_table(text), "{text}");
        }
        for text in [
            "Pia Lund\ta@x.org\t07700 900123",
            "Pia Lund\tSales\ta@x.org",
            "Pia\ta@x.org\tSales",
            "Pia\ta@x.org\tboss@x.org",
            "王\t小明\ta@x.org",
            "Pia Lund;a@x.org;07700 900123",
            "Pia Lund;a@x.org;boss@x.org;07700 900123",
            "Jo Fox\tc@x.org\nPia Lund;a@x.org;boss@x.org;07700 900123",
            "Pia Lund,a@x.org,Sales\nb@x.org",
            "Name;Contact\nPia Lund;a@x.org",
            "Email\na@x.org",
            "a@x.org\tEve <eve@x.org>\nb@x.org\tBo",
            "a@x.org,Eve <eve@x.org>\nb@x.org,Bo",
        ] {
            assert!(is_table(text), "{text}");
        }
    }

    #[test]
    fn spaces_around_an_address_separate_cells() {
        for (text, expected) in [
            ("Pia Lund a@x.org 07700 900123", "Pia Lund\ta@x.org\t07700 900123"),
            ("Pia Lund <a@x.org> 07700 900123", "Pia Lund\ta@x.org\t07700 900123"),
            ("Pia Lund - a@x.org\r\nb@x.org | Bo", "Pia Lund\ta@x.org\n\tb@x.org\tBo"),
        ] {
            assert_eq!(with_tabs(text), expected);
        }
        for list in ["Pia Lund (a@x.org)", "a@x.org B.x.org", "a@x.org b@x.org", "A@X.ORG oops"] {
            assert_eq!(with_tabs(list), list);
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig {
            failure_persistence: None,
            rng_seed: RngSeed::Fixed(7),
            ..ProptestConfig::default()
        })]

        #[test]
        fn addresses_alone_are_never_a_table(text in "([a-zA-Z0-9]{1,5}@x\\.org(, |;|\n|\t)){1,6}") {
            prop_assert!(!is_table(&text) && with_tabs(&text) == text);
        }
    }
}
