//! Writes what a release stored and offered: `releases PROGRAM FOLDER data interface`.
//!
//! `cargo xtask release` calls it.

use std::path::Path;

use anyhow::bail;
use releases::{data, interface, queues};

#[tokio::main]
async fn main() -> anyhow::Result<()> {
    testkit::run_as_in_production();
    let arguments: Vec<_> = std::env::args().skip(1).collect();
    let [program, folder, parts @ ..] = &arguments[..] else {
        bail!("expected the program of the release, a folder, and `data` or `interface` or both");
    };
    let (program, folder) = (Path::new(program), Path::new(folder));
    for part in parts {
        match part.as_str() {
            "data" => data::write(program, folder).await?,
            "interface" => {
                interface::write(program, folder).await?;
                queues::write(program, folder).await?;
            }
            other => bail!("{other} is neither `data` nor `interface`"),
        }
    }
    Ok(())
}
