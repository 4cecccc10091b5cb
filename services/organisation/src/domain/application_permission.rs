//! The permissions that applications define for their own roles. Usher never interprets them.

use std::collections::BTreeSet;

use kernel::{Fields, Malformed, parse_application_permission};

/// Permissions of one application role.
const MAX_PERMISSIONS: usize = 50;

/// Reads the permissions of an application's role. The list may be empty or contain duplicates.
///
/// Returns the keys as the database stores them: sorted, once each, and separated by spaces.
pub(crate) fn read_all(fields: &mut Fields, field: &str, texts: &[String]) -> Option<String> {
    if texts.len() > MAX_PERMISSIONS {
        fields.reject(field, Malformed("at most 50 permissions"));
        return None;
    }
    let read = |(index, text): (usize, &String)| {
        fields.read(
            format!("{field}[{index}]"),
            parse_application_permission(text).map(str::to_owned),
        )
    };
    let keys: Vec<_> = texts.iter().enumerate().map(read).collect();
    let keys: BTreeSet<_> = keys.into_iter().collect::<Option<_>>()?;
    Some(Vec::from_iter(keys).join(" "))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(texts: &[&str]) -> Result<String, Vec<String>> {
        let mut fields = Fields::default();
        let texts: Vec<_> = texts.iter().map(|text| (*text).to_owned()).collect();
        let read = read_all(&mut fields, "permissions", &texts);
        let wrong = fields.violations().iter().map(|it| it.field.clone());
        read.ok_or_else(|| wrong.collect())
    }

    #[test]
    fn an_application_has_its_own_words_for_permissions() {
        let sorted = read(&["pay-slips.read_all", "people.read", "7.a", "people.read"]);
        assert_eq!(sorted.unwrap(), "7.a pay-slips.read_all people.read");
        assert_eq!(read(&[]).unwrap(), "");
        let long = format!("people.{}", "x".repeat(58));
        for bad in ["", "people", "people.", ".read", "a..b", "read:", "a b.c", "é.a", &long] {
            assert_eq!(read(&["a.b", bad]).unwrap_err(), ["permissions[1]"], "{bad:?}");
        }
    }

    #[test]
    fn a_role_has_at_most_50_permissions() {
        let many: Vec<_> = (0..51).map(|n| format!("people.{n}")).collect();
        let many: Vec<_> = many.iter().map(String::as_str).collect();
        assert!(read(&many[..50]).is_ok());
        assert_eq!(read(&many).unwrap_err(), ["permissions"]);
    }
}
