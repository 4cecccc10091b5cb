//! The main job, from the invitation to the member's permissions, in one process of the real program.
//!
//! `cargo test` builds `usher` only because this package has an integration test. The end-to-end tests run it too.

use std::process::Command;

#[test]
fn demo_runs_to_its_end_and_succeeds() {
    let output = Command::new(env!("CARGO_BIN_EXE_usher")).arg("demo").output().unwrap();
    assert!(output.status.success(), "{output:?}");
    assert!(String::from_utf8_lossy(&output.stdout).contains("steps succeeded"), "{output:?}");
}
