use kernel::Attributes;

use super::Model;

impl Model {
    /// Returns the organisation's own attributes.
    pub(crate) fn attributes(&self) -> Attributes {
        let stored = Attributes::from_stored(&self.attributes);
        // A root that an earlier release has moved below another one still has the platform's keys.
        if self.depth == 1 { stored } else { stored.of_tenant() }
    }
}
