//! Reads a provider's JSON, so that one odd member does not spoil the others.

use std::{borrow::Cow, collections::BTreeMap};

use kernel::Time;
use serde_json::{Value, value::RawValue};

/// Parses an object. Members that cannot be read are left out, such as a name in Latin-1 or with half an emoji.
pub(crate) fn object(bytes: &[u8]) -> Option<Value> {
    let text = String::from_utf8_lossy(bytes);
    let is_utf8 = matches!(text, Cow::Borrowed(_));
    let members: BTreeMap<String, &RawValue> =
        serde_json::from_str(text.trim_start_matches('\u{feff}')).ok()?;
    let readable = members
        .into_iter()
        .filter(|(_, raw)| is_utf8 || !raw.get().contains(char::REPLACEMENT_CHARACTER))
        .filter_map(|(name, raw)| Some((name, serde_json::from_str::<Value>(raw.get()).ok()?)));
    Some(Value::Object(readable.collect()))
}

/// Reads a list. A single value counts as a list of one, and an empty text as none.
pub(crate) fn list(value: &Value) -> &[Value] {
    match value {
        Value::Array(all) => all,
        Value::Null => &[],
        Value::String(text) if text.is_empty() => &[],
        one => std::slice::from_ref(one),
    }
}

/// Returns true if a [`list`] has this text.
pub(crate) fn has(value: &Value, text: &str) -> bool {
    list(value).iter().any(|it| it == text)
}

/// Reads a text, which may come as a list of one. Empty for anything else.
pub(crate) fn text(value: &Value) -> &str {
    match list(value) {
        [Value::String(text)] => text,
        _ => "",
    }
}

/// Reads seconds since 1970, as a number or a text, or a time of RFC 3339.
pub(crate) fn time(value: &Value) -> Option<Time> {
    let seconds = value.as_f64().or_else(|| text(value).parse().ok());
    match seconds.filter(|it| it.is_finite()) {
        Some(seconds) => Time::from_timestamp(seconds as i64, 0),
        None => text(value).parse().ok(),
    }
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, sample::select, test_runner::RngSeed};

    use super::*;

    const PIECES: &[&[u8]] = &[b"a", b"\\ud83d", b"\\ude00", b"\xfc", b"\xc3", b"\\\"", b"}"];

    proptest! {
        #![proptest_config(ProptestConfig {
            failure_persistence: None,
            rng_seed: RngSeed::Fixed(1),
            ..ProptestConfig::default()
        })]

        #[test]
        fn an_odd_member_spoils_no_other(name in prop::collection::vec(select(PIECES), 0..5)) {
            let mut bytes = b"\xef\xbb\xbf{\"size\":1e999,\"name\":\"".to_vec();
            bytes.extend(name.concat());
            bytes.extend(b"\",\"sub\":\"ada\"}");
            let read = object(&bytes).unwrap();
            prop_assert_eq!(text(&read["sub"]), "ada");
            prop_assert!(!text(&read["name"]).contains(char::REPLACEMENT_CHARACTER));
        }
    }
}
