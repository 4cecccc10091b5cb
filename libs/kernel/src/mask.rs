//! Field masks: `update_mask` (AIP-134).

use crate::Fields;

/// The fields that a request changes (AIP-134).
#[derive(Clone, Debug)]
pub struct Mask(Vec<String>);

impl Mask {
    /// Reads an `update_mask`. It must name at least one field, and only `changeable` fields.
    pub fn read(fields: &mut Fields, paths: Vec<String>, changeable: &[&str]) -> Self {
        if paths.is_empty() || paths.iter().any(|path| !changeable.contains(&path.as_str())) {
            fields.reject("update_mask", format!("expected some of {}", changeable.join(", ")));
        }
        Self(paths)
    }

    /// Returns the mask of these fields, for a request that creates a resource.
    pub fn of(paths: &[&str]) -> Self {
        Self(paths.iter().map(|&path| path.to_owned()).collect())
    }

    /// Returns true if the request changes this field.
    pub fn has(&self, path: &str) -> bool {
        self.0.iter().any(|it| it == path)
    }

    /// Returns true if the request changes only these fields, or fields inside them.
    pub fn has_only(&self, fields: &[&str]) -> bool {
        self.0.iter().all(|path| fields.contains(&path.split('.').next().unwrap_or_default()))
    }
}

/// Writes the paths with spaces between them, for the audit log.
impl std::fmt::Display for Mask {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&self.0.join(" "))
    }
}
