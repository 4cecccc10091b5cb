//! The option `--attribute` of members, organisations and invitations.

use std::collections::BTreeMap;

use clap::Args;

/// Attributes to set or to remove.
#[derive(Args, Debug)]
pub struct AttributeChanges {
    /// Attribute for applications, such as `region=North`. `region=` removes it, and others stay. Repeatable.
    #[arg(long, value_name = "KEY=VALUE", value_parser = parse_pair)]
    attribute: Vec<(String, String)>,
}

impl AttributeChanges {
    /// Returns the path for an update mask, if there are changes.
    pub(super) fn path(&self) -> Option<String> {
        (!self.attribute.is_empty()).then(|| "attributes".to_owned())
    }

    pub(super) fn into_map(self) -> BTreeMap<String, String> {
        self.attribute.into_iter().collect()
    }
}

fn parse_pair(text: &str) -> Result<(String, String), &'static str> {
    let (key, value) = text.split_once('=').ok_or("expected KEY=VALUE, such as region=North")?;
    Ok((key.to_owned(), value.to_owned()))
}
