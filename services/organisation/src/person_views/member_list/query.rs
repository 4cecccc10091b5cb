use kernel::{SearchTerm, address_term, search_terms};

/// The folded search text: beginnings of words of a name in any order, or the beginning of an address.
pub(super) enum Query {
    Name(Vec<SearchTerm>),
    Address(SearchTerm),
}

impl Query {
    pub(super) fn of(text: &str) -> Option<Self> {
        if let Some(address) = address_term(text) {
            return Some(Self::Address(address));
        }
        let words = search_terms(text);
        (!words.is_empty()).then_some(Self::Name(words))
    }
}
