use kernel::Malformed;

/// Words of an LDAP search.
const MAX_WORDS: usize = 5;
/// Characters of an LDAP search.
const MAX_LENGTH: usize = 100;

/// The parts of a name, a user name or an address by which a directory is searched.
pub(crate) struct SearchQuery(Vec<String>);

impl SearchQuery {
    /// Reads up to five words of at most 100 characters in all. One needs three letters or digits.
    pub(crate) fn parse(text: &str) -> Result<Self, Malformed> {
        let words = Vec::from_iter(
            text.split(|c: char| c.is_whitespace() || c == ',').filter(|it| !it.is_empty()),
        );
        let is_long = |word: &&str| word.chars().filter(|c| c.is_alphanumeric()).count() >= 3;
        if words.len() > MAX_WORDS
            || text.chars().count() > MAX_LENGTH
            || !words.iter().any(is_long)
            || words.iter().any(|it| it.contains(char::is_control))
        {
            return Err(Malformed(
                "up to five words and 100 characters, with a word of three letters or digits",
            ));
        }
        Ok(Self(words.into_iter().map(str::to_owned).collect()))
    }

    pub(crate) fn words(&self) -> &[String] {
        &self.0
    }
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    proptest! {
        #![proptest_config(ProptestConfig { failure_persistence: None, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn a_query_needs_a_word_of_three_letters_among_five(words in prop::collection::vec("[aé7*@]{1,5}", 0..8)) {
            let has_long_word = words.iter().any(|word| word.replace(['*', '@'], "").chars().count() >= 3);
            let parsed = SearchQuery::parse(&words.join(", ")).ok().map(|query| query.0);
            prop_assert_eq!(parsed, Some(words).filter(|words| has_long_word && words.len() <= 5));
        }
    }
}
