//! Reads the workspace from disk.

use std::{
    fs,
    path::{Path, PathBuf},
};

use cargo_metadata::{Metadata, MetadataCommand};

use crate::source::Source;

/// A package of the workspace.
pub struct Member {
    pub name: String,
    /// The folder relative to the workspace, such as `services/identity`.
    pub folder: String,
    /// The names of its dependencies, also of those for tests and build scripts.
    pub dependencies: Vec<String>,
}

impl Member {
    /// Returns the service that the package is, or is a part of.
    pub(crate) fn service(&self) -> Option<&str> {
        self.folder.strip_prefix("services/")?.split('/').next()
    }
}

/// The packages and files that the checks examine.
pub struct Workspace {
    /// The folder of the workspace.
    pub root: PathBuf,
    pub members: Vec<Member>,
    /// All Rust files of the members.
    pub sources: Vec<Source>,
}

impl Workspace {
    /// Reads the workspace that this package belongs to.
    ///
    /// # Panics
    ///
    /// `cargo metadata` fails, or a file cannot be read.
    #[must_use]
    pub fn read() -> Self {
        let metadata = MetadataCommand::new()
            .manifest_path(Path::new(env!("CARGO_MANIFEST_DIR")).join("Cargo.toml"))
            .no_deps()
            .exec()
            .expect("cargo metadata answers");
        let root = metadata.workspace_root.as_std_path();
        let members = members(&metadata);
        let mut sources = Vec::new();
        // A package inside another is read with that one.
        let is_inner = |member: &Member| {
            members.iter().any(|it| member.folder.starts_with(&format!("{}/", it.folder)))
        };
        for member in members.iter().filter(|member| !is_inner(member)) {
            read_sources(root, &root.join(&member.folder), &mut sources);
        }
        Self { root: root.to_owned(), members, sources }
    }
}

fn members(metadata: &Metadata) -> Vec<Member> {
    metadata
        .workspace_packages()
        .into_iter()
        .map(|package| {
            let folder = package
                .manifest_path
                .parent()
                .and_then(|folder| folder.strip_prefix(&metadata.workspace_root).ok())
                .expect("a member is inside its workspace");
            Member {
                name: package.name.to_string(),
                folder: folder.to_string(),
                dependencies: package
                    .dependencies
                    .iter()
                    .map(|dependency| dependency.name.clone())
                    .collect(),
            }
        })
        .collect()
}

/// Reads all Rust files in a folder and its subfolders.
fn read_sources(root: &Path, folder: &Path, sources: &mut Vec<Source>) {
    let mut entries: Vec<_> = fs::read_dir(folder)
        .and_then(Iterator::collect::<Result<Vec<_>, _>>)
        .unwrap_or_else(|error| panic!("{} cannot be read: {error}", folder.display()))
        .into_iter()
        .map(|entry| entry.path())
        .collect();
    entries.sort();
    for path in entries {
        if path.is_dir() {
            read_sources(root, &path, sources);
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            let text = fs::read_to_string(&path)
                .unwrap_or_else(|error| panic!("{} cannot be read: {error}", path.display()));
            let name = path.strip_prefix(root).expect("is inside the workspace");
            sources.push(Source::parse(&name.to_string_lossy(), &text));
        }
    }
}
