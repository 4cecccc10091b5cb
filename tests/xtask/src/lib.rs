//! The parts of `cargo xtask`. The fault tests also use them, to start their own servers.

mod cargo;
pub mod cluster;
pub mod group;
pub mod image;
pub mod interruption;
pub mod package;
pub mod program;
pub mod programs;
pub mod progress;
pub mod release;
pub mod servers;
pub mod test;
pub mod tools;
