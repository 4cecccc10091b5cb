//! Rule: everybody may use and pass on Usher under its own licence, so no dependency may demand more.

/// The licences that dependencies may have. MPL-2.0 binds only changes to the dependency's own files.
const ALLOWED: [&str; 13] = [
    "0BSD",
    "Apache-2.0",
    "BSD-2-Clause",
    "BSD-3-Clause",
    "BSL-1.0",
    "CC0-1.0",
    "CDLA-Permissive-2.0",
    "ISC",
    "MIT",
    "MPL-2.0",
    "Unicode-3.0",
    "Unlicense",
    "Zlib",
];

/// A package that is built, and its licence as an SPDX expression. The expression is empty if it names none.
pub struct Licensed {
    pub name: String,
    pub licence: String,
}

/// Returns the packages that cannot be used under allowed licences alone.
#[must_use]
pub fn not_allowed(packages: &[Licensed]) -> Vec<String> {
    // Each part between `AND` must offer an allowed licence. Older packages write `/` for `OR`.
    let offers_one = |part: &str| part.split([' ', '(', ')', '/']).any(|it| ALLOWED.contains(&it));
    let refused = packages.iter().filter(|package| !package.licence.split(" AND ").all(offers_one));
    refused.map(|package| format!("{}: {:?}", package.name, package.licence)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_choice_must_be_allowed_and_every_demand() {
        let licences =
            ["MIT/GPL-2.0", "(GPL-2.0 OR MIT) AND ISC", "MIT AND GPL-3.0", "AGPL-3.0", ""];
        let packages = licences.map(|it| Licensed { name: "a".to_owned(), licence: it.to_owned() });
        assert_eq!(
            not_allowed(&packages),
            [r#"a: "MIT AND GPL-3.0""#, r#"a: "AGPL-3.0""#, r#"a: """#]
        );
    }
}
