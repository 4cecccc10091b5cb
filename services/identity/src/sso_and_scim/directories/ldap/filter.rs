use std::collections::BTreeSet;

use ldap3::ldap_escape;

/// Phones type the second, and directories have either.
const APOSTROPHES: [char; 2] = ['\'', '’'];

/// The people whom a search asks for.
#[derive(Default)]
pub(super) struct Filter {
    /// The directory's `ldap_filter`.
    pub condition: String,
    pub domains: Vec<String>,
    /// The readings of the query. Without any, everybody matches.
    pub readings: Vec<Vec<String>>,
}

impl Filter {
    /// Writes the filter. Every value is escaped (RFC 4515, section 3).
    ///
    /// Names match by prefix, because Active Directory's indexes cannot answer `*word*`.
    pub(super) fn write(&self, attributes: &[&str]) -> String {
        let Self { condition, domains, readings } = self;
        let condition = if condition.is_empty() { "(objectClass=person)" } else { condition };
        let domains = join('|', domains.iter().map(|it| format!("(mail=*@{})", ldap_escape(it))));
        let begins_a_name = |part: &String| {
            let spellings = BTreeSet::from(
                APOSTROPHES.map(|it| ldap_escape(part.replace(APOSTROPHES, &it.to_string()))),
            );
            join(
                '|',
                spellings
                    .iter()
                    .flat_map(|it| attributes.iter().map(move |name| format!("({name}={it}*)"))),
            )
        };
        let names = readings.iter().map(|parts| join('&', parts.iter().map(begins_a_name)));
        let names = if readings.is_empty() { String::new() } else { join('|', names) };
        format!("(&{condition}{names}{domains})")
    }
}

fn join(operator: char, filters: impl Iterator<Item = String>) -> String {
    format!("({operator}{})", String::from_iter(filters))
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    fn filter(word: &str) -> String {
        let domains = vec!["staff.example".to_owned()];
        Filter { domains, readings: vec![vec![word.to_owned()]], ..Default::default() }
            .write(&["sn"])
    }

    #[test]
    fn a_name_matches_by_prefix_with_either_apostrophe() {
        for word in ["O'B", "O’B"] {
            assert_eq!(
                filter(word),
                "(&(objectClass=person)(|(&(|(sn=O'B*)(sn=O’B*))))(|(mail=*@staff.example)))"
            );
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { failure_persistence: None, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn t29_no_word_changes_the_structure_of_the_filter(word in r"[()*\\&|=!a\x00é]{1,12}") {
            let structure = |word: &str| String::from_iter(filter(word).matches(['(', ')', '*', '\0']));
            prop_assert_eq!(structure(&word), structure("ada"));
            prop_assert!(ldap3::parse_filter(filter(&word)).is_ok());
        }
    }
}
