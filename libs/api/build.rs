//! Compiles the protos with protox, in Rust: no system `protoc` is needed.
//!
//! An RPC without an implementation answers UNIMPLEMENTED. So a fake service in a test implements only the
//! RPCs that the test needs, and a new RPC does not break it.
//!
//! For the same reason, the compiler does not notice that one of our services lacks an RPC. The end-to-end test
//! `every_rpc` does: it calls every RPC of the descriptor set, and fails if one answers UNIMPLEMENTED.

use std::{env, fs, path::PathBuf};

use prost::Message as _;

const PACKAGES: [&str; 4] = ["identity", "organisation", "notification", "operations"];

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let root = PathBuf::from(env::var("CARGO_MANIFEST_DIR")?).join("../../proto");
    println!("cargo:rerun-if-changed={}", root.display());
    let mut files = Vec::new();
    for package in PACKAGES {
        for entry in fs::read_dir(root.join("usher").join(package).join("v1"))? {
            files.push(entry?.path());
        }
    }
    files.sort();
    let descriptors = protox::compile(&files, [&root])?;
    let out = PathBuf::from(env::var("OUT_DIR")?);
    fs::write(out.join("descriptors.bin"), descriptors.encode_to_vec())?;
    let mut paths = Vec::new();
    for file in &descriptors.file {
        for service in &file.service {
            let path = |method| format!("/{}.{}/{method}", file.package(), service.name());
            paths.extend(service.method.iter().map(|method| path(method.name())));
        }
    }
    paths.sort();
    fs::write(out.join("paths.rs"), format!("&{paths:?}"))?;
    // By its name, the gateway finds the descriptor of a message.
    let mut config = tonic_prost_build::Config::new();
    config.enable_type_names();
    let builder = tonic_prost_build::configure().generate_default_stubs(true);
    builder.compile_fds_with_config(descriptors, config)?;
    for package in PACKAGES {
        let file = out.join(format!("usher.{package}.v1.rs"));
        fs::write(&file, share_unary_calls(&fs::read_to_string(&file)?))?;
    }
    Ok(())
}

/// Makes the unary RPCs in generated code use `src/unary.rs`. Streaming RPCs stay as they are.
///
/// If tonic generates other code one day, nothing is replaced. That module is then unused, which fails CI.
fn share_unary_calls(code: &str) -> String {
    const CODEC: &str = "tonic_prost::ProstCodec::default()";
    const CALLS: [(&str, &str); 2] = [
        ("self.inner.unary(req, ", "crate::unary::call(&mut self.inner, req, "),
        ("grpc.unary(method, ", "grpc.unary(crate::unary::Method::new(method), "),
    ];
    // Each RPC first creates its codec, and then makes its call.
    let mut parts = code.split(CODEC);
    let mut shared = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        match CALLS.iter().find(|(call, _)| part.contains(call)) {
            Some(entry @ (call, new)) => {
                // The shared code of a client waits until the service is ready, and needs `Send`.
                if *entry == CALLS[0]
                    && let Some(wait) = shared.rfind("self.inner")
                    && let Some(body) = shared[..wait].rfind('{')
                {
                    shared.replace_range(body.., "where T: Send, T::Future: Send { let codec = ");
                }
                shared.extend(["crate::unary::BytesCodec", &part.replace(call, new)]);
            }
            None => shared.extend([CODEC, part]),
        }
    }
    shared
}
