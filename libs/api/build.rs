//! Compiles the protos with protox, in Rust: no system `protoc` is needed.
//!
//! An RPC without an implementation answers UNIMPLEMENTED. So a fake service in a test implements only the
//! RPCs that the test needs, and a new RPC does not break it.
//!
//! For the same reason, the compiler does not notice that one of our services lacks an RPC. The story
//! `every_rpc` does: it calls every RPC of the descriptor set, and fails if one answers UNIMPLEMENTED.

use std::{env, fs, path::PathBuf};

use prost::Message as _;

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let root = PathBuf::from(env::var("CARGO_MANIFEST_DIR")?).join("../../proto");
    println!("cargo:rerun-if-changed={}", root.display());
    let mut files = Vec::new();
    for package in ["identity", "organisation", "notification", "operations"] {
        for entry in fs::read_dir(root.join("usher").join(package).join("v1"))? {
            files.push(entry?.path());
        }
    }
    files.sort();
    let descriptors = protox::compile(&files, [&root])?;
    let out = PathBuf::from(env::var("OUT_DIR")?);
    fs::write(out.join("descriptors.bin"), descriptors.encode_to_vec())?;
    // By its name, the gateway finds the descriptor of a message.
    let mut config = tonic_prost_build::Config::new();
    config.enable_type_names();
    let builder = tonic_prost_build::configure().generate_default_stubs(true);
    builder.compile_fds_with_config(descriptors, config)?;
    Ok(())
}
