//! `cargo xtask image`: packs `usher` into a container image, without a container engine.
//!
//! The image has the program, the libraries that it needs, the authorities of public certificates, and a list of its
//! contents. It has no shell, and its user has no rights. The same sources and libraries give the same bytes.

use std::{
    env,
    fmt::Write as _,
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Context, Result, ensure};
use rustix::process::Signal;
use serde_json::{Value, json};

use crate::{cargo, group::Group, interruption::Interruption, progress::step};

/// The files that tell the C library about the user and about names.
const FILES: [(&str, &str); 3] = [
    ("etc/passwd", "usher:x:10001:10001::/:/nonexistent\n"),
    ("etc/group", "usher:x:10001:\n"),
    ("etc/nsswitch.conf", "hosts: files dns\n"),
];

/// Writes the image as an OCI archive, or its contents if `target` is a folder. `program` replaces the optimised
/// build, which takes long.
///
/// # Errors
///
/// The build fails, a file cannot be read, or the user interrupted.
pub fn run(target: &Path, program: Option<&str>, interruption: &Interruption) -> Result<()> {
    let program = provide_program(program, interruption)?;
    if target.is_dir() {
        return write_contents(&program, target);
    }
    let work = tempfile::tempdir()?;
    let contents = work.path().join("contents");
    fs::create_dir(&contents)?;
    write_contents(&program, &contents)?;
    write_archive(&program, &contents, work.path(), target)
}

/// Returns the path of this program, or builds an optimised one.
pub(crate) fn provide_program(
    program: Option<&str>,
    interruption: &Interruption,
) -> Result<PathBuf> {
    if let Some(program) = program {
        return Ok(PathBuf::from(program));
    }
    let mut building = cargo::command();
    building.args(["build", "--release", "--locked", "--package", "usher"]);
    let status = step("cargo build", || {
        Group::start("cargo", &mut building, Signal::TERM)?.wait(interruption)
    })?;
    ensure!(status.success(), "cargo build: {status}");
    Ok(target_folder()?.join("release/usher"))
}

/// Returns the folder into which cargo builds.
pub(crate) fn target_folder() -> Result<PathBuf> {
    let this_program = env::current_exe()?;
    let folder = this_program.parent().and_then(Path::parent).context("a target folder")?;
    Ok(folder.to_owned())
}

fn write_contents(program: &Path, folder: &Path) -> Result<()> {
    let copy = |from: &Path, to: &str| -> Result<()> {
        let to = folder.join(to.trim_start_matches('/'));
        fs::create_dir_all(to.parent().context("a folder")?)?;
        fs::copy(from, to).with_context(|| from.display().to_string())?;
        Ok(())
    };
    copy(program, "usr/bin/usher")?;
    let mut listed = String::from("usher\n");
    for (library, place) in output(Command::new("ldd").arg(program))?.lines().filter_map(library) {
        copy(Path::new(library), &place)?;
        writeln!(listed, "{place}")?;
    }
    for (path, text) in FILES {
        fs::create_dir_all(folder.join("etc"))?;
        fs::write(folder.join(path), text)?;
    }

    // Only the public authorities: the machine may trust others.
    let mut authorities: Vec<_> = fs::read_dir("/usr/share/ca-certificates/mozilla")
        .context("install the Debian package ca-certificates")?
        .map(|entry| Ok(entry?.path()))
        .collect::<Result<_>>()?;
    authorities.sort_unstable();
    let authorities: Vec<_> =
        authorities.iter().map(fs::read_to_string).collect::<Result<_, _>>()?;
    fs::create_dir_all(folder.join("etc/ssl/certs"))?;
    fs::write(folder.join("etc/ssl/certs/ca-certificates.crt"), authorities.concat())?;

    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    copy(&root.join("LICENSE"), "usr/share/doc/usher/LICENSE")?;
    let crates =
        ["tree", "--locked", "--package", "usher", "--edges", "normal", "--prefix", "none"];
    let crates =
        output(cargo::command().args(crates).args(["--format", "{p} {l}"]).current_dir(&root))?;
    let mut crates: Vec<_> = crates
        .lines()
        .map(|line| line.trim_end_matches(" (*)"))
        // Our own crates have their folder in parentheses.
        .filter(|line| !line.contains(" (/"))
        .collect();
    crates.sort_unstable();
    crates.dedup();
    listed += "libphonenumber (numbering plans, from the crate phonenumber) Apache-2.0\n";
    listed += &crates.join("\n");
    fs::write(folder.join("usr/share/doc/usher/CONTENTS"), listed + "\n")?;
    Ok(())
}

/// Reads a line of `ldd`. Returns the path of a library on this machine, and its path in the image.
///
/// The image has no `ld.so.cache`, so its loader searches only the standard folders, such as `/usr/lib`.
fn library(line: &str) -> Option<(&str, String)> {
    match line.split_whitespace().collect::<Vec<_>>()[..] {
        [name, "=>", path, ..] => {
            Some((path, Path::new("/usr/lib").join(name).display().to_string()))
        }
        [loader, ..] if loader.starts_with('/') => Some((loader, loader.to_owned())),
        _ => None,
    }
}

/// Writes a folder as an archive with one layer (OCI image format, version 1).
fn write_archive(program: &Path, contents: &Path, work: &Path, archive: &Path) -> Result<()> {
    let image = work.join("image");
    let blobs = image.join("blobs/sha256");
    fs::create_dir_all(&blobs)?;
    let layer = work.join("layer");
    pack(contents, &layer)?;
    let unpacked = digest(&layer)?;
    // Without the name and the time of the file.
    output(Command::new("gzip").arg("-n").arg(&layer))?;
    let layer = store(&blobs, &layer.with_extension("gz"))?;

    let version = output(Command::new(program).arg("--version"))?;
    let version = version.trim().trim_start_matches("usher ").to_owned();
    let (version, revision) = version.split_once('+').unwrap_or((&version, ""));
    let labels = json!({
        "org.opencontainers.image.title": "Usher",
        "org.opencontainers.image.version": version,
        "org.opencontainers.image.revision": revision,
        "org.opencontainers.image.licenses": "Apache-2.0",
    });
    let architecture = match env::consts::ARCH {
        "x86_64" => "amd64",
        "aarch64" => "arm64",
        other => other,
    };
    let config = json!({
        "os": "linux",
        "architecture": architecture,
        "config": {
            "User": "10001:10001",
            // `usher login` can store its session there, even if the root is read-only.
            "Env": ["HOME=/dev/shm"],
            "Entrypoint": ["/usr/bin/usher"],
            "Labels": labels,
        },
        "rootfs": { "type": "layers", "diff_ids": [unpacked] },
    });
    let blob = |value: &Value| -> Result<Value> {
        let file = work.join("blob");
        fs::write(&file, serde_json::to_vec(value)?)?;
        store(&blobs, &file)
    };
    let typed = |mut descriptor: Value, kind: &str| {
        descriptor["mediaType"] = format!("application/vnd.oci.image.{kind}").into();
        descriptor
    };
    let manifest = json!({
        "schemaVersion": 2,
        "mediaType": "application/vnd.oci.image.manifest.v1+json",
        "config": typed(blob(&config)?, "config.v1+json"),
        "layers": [typed(layer, "layer.v1.tar+gzip")],
        "annotations": labels,
    });
    // Without containerd's image store, `docker load` reads only this file.
    let name = format!("docker.io/library/usher:{version}");
    let path = |blob: &Value| Some(format!("blobs/{}", blob["digest"].as_str()?.replace(':', "/")));
    let for_docker = json!([{
        "Config": path(&manifest["config"]),
        "Layers": [path(&manifest["layers"][0])],
        "RepoTags": [name],
    }]);
    fs::write(image.join("manifest.json"), serde_json::to_vec(&for_docker)?)?;
    let mut manifest = typed(blob(&manifest)?, "manifest.v1+json");
    manifest["annotations"] = json!({
        "org.opencontainers.image.ref.name": version,
        "io.containerd.image.name": name,
    });
    let index = json!({ "schemaVersion": 2, "manifests": [manifest] });
    fs::write(image.join("index.json"), serde_json::to_vec(&index)?)?;
    fs::write(image.join("oci-layout"), r#"{"imageLayoutVersion":"1.0.0"}"#)?;
    pack(&image, archive)
}

/// Moves a file to its place among the blobs. Returns its descriptor, without the type.
fn store(blobs: &Path, file: &Path) -> Result<Value> {
    let digest = digest(file)?;
    let size = fs::metadata(file)?.len();
    fs::rename(file, blobs.join(digest.trim_start_matches("sha256:")))?;
    Ok(json!({ "digest": digest, "size": size }))
}

fn digest(file: &Path) -> Result<String> {
    let sum = output(Command::new("sha256sum").arg(file))?;
    Ok(format!("sha256:{}", sum.split_whitespace().next().context("a digest")?))
}

/// Packs a folder so that the same files always give the same bytes.
fn pack(folder: &Path, archive: &Path) -> Result<()> {
    let options = [
        "--sort=name",
        "--mtime=@0",
        "--owner=0",
        "--group=0",
        "--numeric-owner",
        "--mode=go+u,go-w",
    ];
    let mut tar = Command::new("tar");
    tar.args(options).arg("--format=ustar").arg("-C").arg(folder).arg("-cf").arg(archive).arg(".");
    output(&mut tar).map(drop)
}

fn output(command: &mut Command) -> Result<String> {
    let program = command.get_program().display().to_string();
    let output = command.output().with_context(|| program.clone())?;
    ensure!(
        output.status.success(),
        "{program}: {}: {}",
        output.status,
        String::from_utf8_lossy(&output.stderr)
    );
    Ok(String::from_utf8(output.stdout)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_library_goes_where_the_loader_of_the_image_finds_it() {
        let found = library("\tlibgcc_s.so.1 => /usr/local/lib64/libgcc_s.so.1 (0x7f80)");
        assert_eq!(
            found,
            Some(("/usr/local/lib64/libgcc_s.so.1", "/usr/lib/libgcc_s.so.1".into()))
        );
        let loader = "/lib64/ld-linux-x86-64.so.2";
        assert_eq!(library(&format!("\t{loader} (0x7f80)")), Some((loader, loader.into())));
        assert_eq!(library("\tlinux-vdso.so.1 (0x7f80)"), None);
    }
}
