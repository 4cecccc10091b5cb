//! The sort order of a list: `order_by` (AIP-132).

use std::fmt;

use kernel::ViolationReason;

/// The name of the order of creation, which is the order of the identifiers.
///
/// A list with random identifiers has it among its sort keys instead.
pub const CREATED_AT: &str = "created_at";

/// The order of a list.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Order {
    /// The sort key. `None` means that only the identifier counts.
    pub key: Option<&'static str>,
    pub descending: bool,
}

/// The error for an unknown order. It holds the sort keys that the list has.
pub(super) struct UnknownOrder(&'static [&'static str]);

impl Order {
    /// Parses one field in the form of AIP-132: `KEY` or `KEY desc`. Extra spaces are ignored.
    pub(super) fn parse(text: &str, keys: &'static [&'static str]) -> Result<Self, UnknownOrder> {
        let mut words = text.split(' ').filter(|word| !word.is_empty());
        let key = match words.next() {
            None | Some(CREATED_AT) => keys.contains(&CREATED_AT).then_some(CREATED_AT),
            Some(named) => Some(*keys.iter().find(|key| **key == named).ok_or(UnknownOrder(keys))?),
        };
        let descending = match words.next() {
            None => false,
            Some("desc") => true,
            Some(_) => return Err(UnknownOrder(keys)),
        };
        match words.next() {
            None => Ok(Self { key, descending }),
            Some(_) => Err(UnknownOrder(keys)),
        }
    }
}

impl ViolationReason for UnknownOrder {}

impl fmt::Display for UnknownOrder {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "expected {CREATED_AT}")?;
        for key in self.0.iter().filter(|key| **key != CREATED_AT) {
            write!(f, " or {key}")?;
        }
        f.write_str("; add \" desc\" to reverse the order")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const KEYS: &[&str] = &["display_name", "email"];

    #[test]
    fn an_order_is_a_key_and_a_direction() {
        for (text, key, descending) in [
            ("", None, false),
            ("created_at", None, false),
            ("created_at desc", None, true),
            ("email", Some("email"), false),
            ("  display_name   desc ", Some("display_name"), true),
        ] {
            assert_eq!(Order::parse(text, KEYS).ok(), Some(Order { key, descending }), "{text}");
        }
    }

    #[test]
    fn an_unknown_order_is_refused_and_the_known_ones_are_listed() {
        for bad in
            ["id", "Email", "email asc", "email DESC", "email desc desc", "email, id", "desc"]
        {
            let refused = Order::parse(bad, KEYS).err().map(|refused| refused.to_string());
            let expected = "expected created_at or display_name or email; add \" desc\" to reverse \
                            the order";
            assert_eq!(refused.as_deref(), Some(expected), "{bad}");
        }
    }
}
