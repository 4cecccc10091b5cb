//! Tells the operator how a file is read, before anybody is invited.

use std::io::{self, BufRead, Write};

use anyhow::anyhow;
use languages::iso_date_and_time;
use sheet::{Notice, NoticeKind, Row, Rows, Sheet, SheetError, Summary, write_lines};

use crate::client::output::plain;

/// The number of rows whose dates are shown.
const DATE_EXAMPLES: usize = 5;

/// Opens a sheet. An error names the option that is wrong or missing.
///
/// A person who is in the file twice goes to the service twice, which answers `exists` or `differs`.
pub(super) fn open(sheet: &Sheet) -> anyhow::Result<Rows> {
    sheet.open().map(Rows::with_repeated_people).map_err(|error| match &error {
        SheetError::UnknownColumn { .. } | SheetError::HeaderMissing(_) => {
            anyhow!("--column: {error}")
        }
        SheetError::SheetMissing(_) => anyhow!("--sheet: {error}"),
        SheetError::NoAddresses { .. } => anyhow!(
            "{error}. Add the header Email above the email addresses, or name their column, for example with \
             --column email=Contact"
        ),
        SheetError::ColumnRepeated { name, first, .. } => {
            anyhow!("{error}. Choose one, for example with --column '{name}=#{first}'")
        }
        SheetError::HeaderUnclear { name, number, .. } => anyhow!(
            "{error}. Read it with --column '{name}=#{number}', or ignore it with --column {name}="
        ),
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
    let Summary { roles, without_role, skipped, skipped_count, unknown_languages, notices } =
        rows.summary();
    lines.extend(notices.iter().map(|it| describe_notice(it, sheet)));
    if rows.used_columns().iter().any(|it| it.starts_with("membership_")) {
        lines.extend(
            open(sheet)?.flatten().filter_map(|it| describe_dates(&it)).take(DATE_EXAMPLES),
        );
    }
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
    lines.extend(roles.iter().filter(|it| it.is_above_default && it.people > it.to_confirm).map(|it| {
        format!(
            "warning: the role {} has more permissions than the default role, and its key grants it without \
             confirmation (use --column role= to ignore the roles)",
            it.key
        )
    }));
    Ok(lines.iter().map(|line| plain(line)).collect::<Vec<_>>().join("\n"))
}

/// Says what a notice means, and names the option that changes it.
fn describe_notice(notice: &Notice, sheet: &Sheet) -> String {
    let name = &notice.name;
    let lines = write_lines(&notice.lines);
    let others = |option| match &*notice.alternatives {
        [] => String::new(),
        all => format!(" (use {option} for another: {})", all.join(", ")),
    };
    let hidden = |rows: &str| match sheet.skips_hidden {
        true => format!("{rows} are left out (use --include-hidden to invite them): {lines}"),
        false => format!("warning: {rows} are imported: {lines}"),
    };
    match notice.kind() {
        NoticeKind::Sheet => format!("sheet read: {name}{}", others("--sheet")),
        NoticeKind::AddressColumn => format!("addresses read from: {name}{}", others("--column")),
        NoticeKind::ParentColumn => format!(
            "warning: nobody has their own address, so parents get the emails: {name}{}",
            others("--column")
        ),
        NoticeKind::PreferredColumn | NoticeKind::Unspecified => {
            format!("column preferred: {name}{}", others("--column"))
        }
        NoticeKind::Encoding => describe_encoding(name, sheet),
        NoticeKind::UncertainEncoding => {
            format!("warning: too short for a reliable guess, {}", describe_encoding(name, sheet))
        }
        NoticeKind::HiddenRows => hidden("hidden lines"),
        NoticeKind::InactiveRows => {
            hidden(&format!("lines that {name:?} marks as disabled or former"))
        }
        NoticeKind::QuotedRows => format!(
            "warning: lines that look like rows are text inside a quoted cell, which invites nobody (remove the \
             quotation marks if these people belong to the list): {lines}"
        ),
        NoticeKind::PhonesLeftOut => {
            let advice =
                sheet.phone_country.map_or(" (use --phone-country for national numbers)", |_| "");
            format!("warning: lines whose phone number is unreadable and left out{advice}: {lines}")
        }
    }
}

/// Names the encoding, with some names as it spells them.
fn describe_encoding(name: &str, sheet: &Sheet) -> String {
    let spelling = sheet.spellings().unwrap_or_default().into_iter().next();
    let names = spelling.map(|(_, names)| names.join(", ")).unwrap_or_default();
    format!("the file was read as {name} (use --encoding if characters look wrong): {names}")
}

/// Writes the dates of a row in the time zone of its organisation. None if it has none.
fn describe_dates(row: &Row) -> Option<String> {
    let ends = [
        ("from", row.invitation.membership_valid_from),
        ("until", row.invitation.membership_expires_at),
    ];
    let ends = ends.into_iter().filter_map(|(word, at)| {
        Some(format!("{word} {}", iso_date_and_time(&api::time(&at?)?, row.time_zone)))
    });
    let dates = ends.collect::<Vec<_>>().join(" ");
    (!dates.is_empty())
        .then(|| format!("dates, such as in line {}: {dates} ({})", row.line, row.time_zone.name()))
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
    use api::organisation::v1::Role;
    use sheet::{Content, Directory};

    use super::{super::is_included, *};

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
                        warning: too short for a reliable guess, \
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
            ("first_name", "--column email="),
            (
                "Home Email,Work Email\na@example.com,b@example.com",
                "'email=#2' for \"Work Email\": b@example.com",
            ),
        ] {
            let message = open(&sheet(text.as_bytes())).err().unwrap().to_string();
            assert!(message.contains(option), "{message}");
        }
    }

    #[test]
    fn the_operator_is_warned_of_owners_former_people_and_lost_numbers() {
        let mut sheet = sheet(b"email,role,Enabled,Mobile,membership_expires_at\na@example.com,Owner,False,07700 900123,2027-07-31");
        let roles =
            vec![Role { key: "owner".into(), permissions: vec!["all".into()], ..Role::default() }];
        let time_zone = kernel::TimeZone::parse("Europe/Berlin").unwrap();
        sheet.directory = Directory { roles, time_zone, ..Directory::default() }.into();
        let mut rows = open(&sheet).unwrap();
        assert_eq!(rows.by_ref().filter(is_included).count(), 1);
        assert!(!rows.summary().needs_confirmation());
        let text = describe(&sheet, &rows).unwrap();
        for part in [
            "warning: the role owner",
            "disabled or former are imported: 2",
            "(use --phone-country for national numbers): 2",
            "until 2027-07-31 23:59 CEST (Europe/Berlin)",
        ] {
            assert!(text.contains(part), "{text}");
        }
        sheet.skips_hidden = true;
        assert_eq!(open(&sheet).unwrap().filter(is_included).count(), 0);
    }

    #[test]
    fn the_operator_is_warned_of_rows_inside_a_quoted_cell() {
        let sheet = sheet(b"email,comment\na@example.com,\"see you\neve@example.com,x\nbye\"");
        let mut rows = open(&sheet).unwrap();
        assert_eq!(rows.by_ref().count(), 1);
        let text = describe(&sheet, &rows).unwrap();
        assert!(text.contains("if these people belong to the list): 3\n"), "{text}");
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
