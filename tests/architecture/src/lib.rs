//! The architecture rules of this workspace, as checks of its dependencies and source files.
//!
//! Each check is a function that returns its violations as text. So its own tests can show that it finds one.
//! `tests/architecture.rs` applies the checks to the workspace.

pub mod dependencies;
pub mod domain;
pub mod engines;
pub mod features;
pub mod frozen;
pub mod languages;
pub mod layers;
pub mod log_fields;
pub mod names;
pub mod role_tables;
pub mod sizes;
pub mod sleeps;
pub mod slices;
pub mod source;
pub mod upgrade_gate;
pub mod workspace;
pub mod writers;
