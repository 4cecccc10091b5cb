//! The page token (cursor) of keyset pagination.

use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use kernel::{Malformed, Time, Uuid};

use super::order::{CREATED_AT, Order};

/// The place where a page ended: the identifier and the sort key of its last row.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Token {
    pub id: Uuid,
    /// The sort key; empty if the order has none.
    pub key: Vec<u8>,
}

impl Token {
    /// Encodes the token. In the default order, the oldest row first, it holds only the identifier.
    ///
    /// In every other order it begins with the order, so that it is invalid in another one. The parts are:
    /// the direction, the length of the key's name, the name, the identifier, the sort key.
    pub(super) fn encode(&self, order: Order) -> String {
        let mut bytes = prefix(order);
        bytes.extend(self.id.as_bytes());
        bytes.extend(&self.key);
        URL_SAFE_NO_PAD.encode(bytes)
    }

    /// Parses a token of this order.
    pub(super) fn parse(text: &str, order: Order) -> Result<Self, Malformed> {
        const EXPECTED: Malformed =
            Malformed("the next_page_token of an earlier answer, with the same order_by");
        let bytes = URL_SAFE_NO_PAD.decode(text).map_err(|_| EXPECTED)?;
        let place = bytes.strip_prefix(&*prefix(order)).ok_or(EXPECTED)?;
        let (id, key) = place.split_first_chunk::<16>().ok_or(EXPECTED)?;
        let fits_order = match order.key {
            None => key.is_empty(),
            Some(CREATED_AT) => time_of(key).is_some(),
            Some(_) => true,
        };
        if !fits_order {
            return Err(EXPECTED);
        }
        Ok(Self { id: Uuid::from_bytes(*id), key: key.to_vec() })
    }
}

/// Returns the sort key of a time: microseconds since 1970.
pub fn time_key(at: Time) -> Vec<u8> {
    at.timestamp_micros().to_be_bytes().to_vec()
}

/// Parses the sort key of a time. Times before 1970 are refused: PostgreSQL cannot hold all of them.
pub(super) fn time_of(key: &[u8]) -> Option<Time> {
    let microseconds = i64::from_be_bytes(key.try_into().ok()?);
    Time::from_timestamp_micros(microseconds).filter(|_| microseconds >= 0)
}

fn prefix(order: Order) -> Vec<u8> {
    if order == Order::default() {
        return Vec::new();
    }
    let name = order.key.unwrap_or_default();
    let length = u8::try_from(name.len()).unwrap_or(u8::MAX);
    [&[u8::from(order.descending), length], name.as_bytes()].concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn orders() -> Vec<Order> {
        [None, Some("email"), Some("name")]
            .into_iter()
            .flat_map(|key| [false, true].map(|descending| Order { key, descending }))
            .collect()
    }

    #[test]
    fn a_token_is_valid_only_in_its_own_order() {
        let id = Uuid::from_u128(7);
        for order in orders() {
            let keys: &[&[u8]] =
                if order.key.is_some() { &[b"", b"ada", &[0; 300]] } else { &[b""] };
            for key in keys {
                let token = Token { id, key: key.to_vec() };
                let text = token.encode(order);
                for other in orders() {
                    let read = Token::parse(&text, other);
                    assert_eq!(read.ok(), (other == order).then(|| token.clone()), "{other:?}");
                }
            }
        }
    }

    #[test]
    fn a_token_of_a_list_with_random_identifiers_holds_a_time() {
        let order = Order { key: Some(CREATED_AT), descending: false };
        let parse = |key| Token::parse(&Token { id: Uuid::nil(), key }.encode(order), order);
        let at = Time::from_timestamp_micros(1_700_000_000_123_456).unwrap();
        assert_eq!(time_of(&parse(time_key(at)).unwrap().key), Some(at));
        for bad in [vec![], b"ada".to_vec(), vec![0xff; 8], vec![0x7f; 8]] {
            assert!(parse(bad).is_err());
        }
    }

    #[test]
    fn an_invalid_token_is_refused() {
        for bad in ["rubbish!", "AAAA", "=", &URL_SAFE_NO_PAD.encode([0; 17])] {
            for order in orders() {
                assert!(Token::parse(bad, order).is_err(), "{bad} {order:?}");
            }
        }
    }
}
