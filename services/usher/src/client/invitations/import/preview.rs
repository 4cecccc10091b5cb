//! Tells the operator how a file is read, before anybody is invited.

use std::io::{self, BufRead, Write};

use anyhow::anyhow;
use sheet::{Rows, Sheet, SheetError, Summary};

use crate::client::output::plain;

/// Opens a sheet. An error names the option that is wrong or missing.
///
/// A person who is in the file twice goes to the service twice, which answers `exists` or `differs`.
pub(super) fn open(sheet: &Sheet) -> anyhow::Result<Rows> {
    sheet.open().map(Rows::with_repeated_people).map_err(|error| match &error {
        SheetError::UnknownColumn { .. } | SheetError::HeaderMissing(_) => {
            anyhow!("--column: {error}")
        }
        SheetError::NoAddresses { .. } => anyhow!(
            "{error}. Add the header Email above the email addresses, or name their column, for example with \
             --column email=Contact"
        ),
        SheetError::ColumnRepeated { name, first, .. } => {
            anyhow!("{error}. Choose one, for example with --column '{name}=#{first}'")
        }
        SheetError::SeveralAddresses { candidates } => {
            let options = candidates.iter().map(|it| {
                let examples = it.examples.join(", ");
                format!("\n  --column 'email=#{}' for {:?}: {examples}", it.number, it.text)
            });
            anyhow!("{error}. Choose one:{}", options.collect::<String>())
        }
        _ => error.into(),
    })
}

/// Describes the columns, the encoding, the skipped parts and the roles. All rows must have been read.
pub(super) fn describe(sheet: &Sheet, rows: &Rows) -> anyhow::Result<String> {
    let mut lines = vec![format!("columns read: {}", rows.used_columns().join(", "))];
    let ignored = rows.ignored_columns().join(", ");
    if !ignored.is_empty() {
        lines.push(format!("ignored: {ignored} (use --column NAME=HEADER to read one of them)"));
    }
    if let Some(encoding) = rows.encoding() {
        let spellings = sheet.spellings()?.into_iter().filter(|(it, _)| *it == encoding);
        let names = spellings.flat_map(|(_, names)| names).collect::<Vec<_>>().join(", ");
        let name = encoding.name();
        lines.push(format!(
            "the file was read as {name} (use --encoding if characters look wrong): {names}"
        ));
    }
    let Summary { roles, without_role, skipped, skipped_count, unknown_languages } = rows.summary();
    lines.extend(skipped.iter().map(|it| format!("line {} is skipped: {}", it.line, it.text)));
    if *skipped_count > skipped.len() as u64 {
        lines.push(format!("lines skipped in total: {skipped_count}"));
    }
    if !unknown_languages.is_empty() {
        lines.push(format!("unknown languages, ignored: {}", unknown_languages.join(", ")));
    }
    lines.extend(roles.iter().map(|it| match it.to_confirm {
        0 => format!("people with the role {}: {}", it.key, it.people),
        count => format!("people with the role {}: {} ({count} to confirm)", it.key, it.people),
    }));
    if *without_role > 0 {
        lines.push(format!("people with the default role: {without_role}"));
    }
    Ok(lines.iter().map(|line| plain(line)).collect::<Vec<_>>().join("\n"))
}

/// Asks for the confirmation of roles. Only a yes confirms them.
pub(super) fn confirm(keyboard: impl BufRead, mut screen: impl Write) -> io::Result<bool> {
    write!(
        screen,
        "The roles to confirm have more permissions than the default role. Grant them? [y/N] "
    )?;
    screen.flush()?;
    let mut answer = String::new();
    keyboard.take(100).read_line(&mut answer)?;
    Ok(matches!(&*answer.trim().to_lowercase(), "y" | "yes"))
}

#[cfg(test)]
mod tests {
    use sheet::Content;

    use super::*;

    fn sheet(text: &[u8]) -> Sheet {
        Sheet::new(Content::Bytes(text.into()), "abc".to_owned())
    }

    #[test]
    fn the_operator_is_told_what_is_read_and_what_is_left_out() {
        let sheet = sheet(
            b"Choir\nemail;name;locale;role\na@example.com;M\x9fller;Elvish\nb@example.com;;;admin",
        );
        let mut rows = open(&sheet).unwrap();
        assert_eq!(rows.by_ref().count(), 2);
        let expected = "columns read: email, display_name, locale, role\n\
                        the file was read as MacRoman (use --encoding if characters look wrong): Müller\n\
                        line 1 is skipped: Choir\n\
                        unknown languages, ignored: Elvish\n\
                        people with the role admin: 1\n\
                        people with the default role: 1";
        assert_eq!(describe(&sheet, &rows).unwrap(), expected);
    }

    #[test]
    fn an_unclear_column_is_refused_with_the_option_that_helps() {
        for (text, option) in [
            ("email,role,roles", "--column 'role=#2'"),
            ("first_name", "--column email="),
            (
                "Home Email,Work Email\n,b@example.com",
                "'email=#2' for \"Work Email\": b@example.com",
            ),
        ] {
            let message = open(&sheet(text.as_bytes())).err().unwrap().to_string();
            assert!(message.contains(option), "{message}");
        }
    }

    #[test]
    fn only_a_yes_confirms_roles() {
        for (answer, expected) in
            [("y\n", true), ("Yes\n", true), ("\n", false), ("", false), ("n\n", false)]
        {
            assert_eq!(confirm(answer.as_bytes(), io::sink()).unwrap(), expected, "{answer}");
        }
    }
}
