//! The table `attributes`. A file changes only the keys that it names, and an empty text removes one.

use std::collections::{BTreeMap, HashMap};

use kernel::Attributes;
use prost_reflect::{MapKey, Value};
use toml::de::DeValue;

use super::value::Source;

impl Source<'_> {
    /// Reads attributes, with the values as the service would store them.
    pub fn attributes(&self, table: &DeValue<'_>) -> Result<Value, String> {
        let mut pairs = BTreeMap::new();
        self.add_attributes("", table, &mut pairs)?;
        Attributes::default().merge_at_root(&pairs).map_err(|it| it.to_string())?;
        let entry = |(key, text)| (MapKey::String(key), Value::String(text));
        Ok(Value::Map(pairs.into_iter().map(entry).collect()))
    }

    fn add_attributes(
        &self,
        prefix: &str,
        table: &DeValue<'_>,
        pairs: &mut BTreeMap<String, String>,
    ) -> Result<(), String> {
        for (name, value) in table.as_table().ok_or("expected a table")?.iter() {
            let key = Attributes::parse_key(&format!("{prefix}{}", name.get_ref()))
                .map_err(|it| it.to_string())?;
            let value = value.get_ref();
            // Without quotes, TOML reads `platform.plan` as a table in a table.
            if value.is_table() {
                self.add_attributes(&format!("{key}."), value, pairs)?;
                continue;
            }
            let text = self.text(value).map_err(|it| format!("{key}: {it}"))?;
            let text = Attributes::parse_value(&text).map_err(|it| format!("{key}: {it}"))?;
            if pairs.insert(key.clone(), text).is_some() {
                return Err(format!("{key} is named twice"));
            }
        }
        Ok(())
    }
}

/// Returns the stored values of the keys that a file names. A missing one is empty.
pub(super) fn named_part(stored: &Value, named: &HashMap<MapKey, Value>) -> Value {
    let entry = |key: &MapKey| {
        let value = stored.as_map().and_then(|it| it.get(key)).cloned();
        (key.clone(), value.unwrap_or(Value::String(String::new())))
    };
    Value::Map(named.keys().map(entry).collect())
}
