//! Writes what a release stored and offered: `releases PROGRAM FOLDER`.
//!
//! `cargo xtask release` calls it.

use std::path::Path;

use anyhow::bail;
use releases::{data, interface, queues};

#[tokio::main]
async fn main() -> anyhow::Result<()> {
    testkit::run_as_in_production();
    let arguments: Vec<_> = std::env::args().skip(1).collect();
    let [program, folder] = &arguments[..] else {
        bail!("expected the program of the release, and a folder");
    };
    let program = Path::new(program);
    let folder = Path::new(folder);
    data::write(program, folder).await?;
    interface::write(program, folder).await?;
    queues::write(program, folder).await
}
