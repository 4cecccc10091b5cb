use kernel::{SearchTerm, fold, search_terms};

/// The folded search text: beginnings of words of a name in any order, or the beginning of an address.
pub(super) enum Query {
    Name(Vec<SearchTerm>),
    Address(String),
}

impl Query {
    pub(super) fn of(text: &str) -> Option<Self> {
        let folded = fold(text);
        let words = search_terms(text);
        match words.is_empty() {
            _ if folded.contains('@') => Some(Self::Address(folded)),
            true => None,
            false => Some(Self::Name(words)),
        }
    }
}
