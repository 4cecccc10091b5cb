//! The interface of a release: all that programs and people can call or set, as a list with one fact a line.
//!
//! Most facts are promises, such as `GET /api/me 200.id string`. The others are demands, such as
//! `usher invitations list requires --organisation`. [`broken`] compares two lists.

mod answers;
mod command_line;
mod compare;
mod program;
mod rest;
mod settings;

use std::{collections::BTreeSet, fs, path::Path};

use stories::Platform;
use tokio::task::spawn_blocking;

pub use compare::broken;

/// Writes the interface of a program into the folder of its release.
pub async fn write(program: &Path, folder: &Path) -> anyhow::Result<()> {
    let facts: Vec<_> = list(&program.canonicalize()?).await?.into_iter().collect();
    fs::create_dir_all(folder)?;
    Ok(fs::write(folder.join("interface.txt"), facts.join("\n") + "\n")?)
}

/// Lists the interface of a program. It starts the program, and reads no code.
pub async fn list(program: &Path) -> anyhow::Result<BTreeSet<String>> {
    let path = program.to_owned();
    let pages = spawn_blocking(move || {
        anyhow::Ok([command_line::list(&path, "usher")?, settings::list(&path)?])
    });
    let platform = Platform::up_with_program(program, &[]).await;
    let owner = platform.owner().await;
    let document = owner.get("/api/openapi.json").await.expect(200);
    let discovery = owner.get("/.well-known/openid-configuration").await.expect(200);
    let [commands, settings] = pages.await??;
    let answers = answers::list(program, &platform, &owner).await?;
    let routes = [rest::of_routes(&document), rest::of_discovery(&discovery)];
    Ok([commands, settings, answers].into_iter().chain(routes).flatten().collect())
}
