//! Compiles the protos with protox, in Rust: no system `protoc` is needed.
//!
//! An RPC without an implementation answers UNIMPLEMENTED. So a fake service in a test implements only the
//! RPCs that the test needs, and a new RPC does not break it.
//!
//! For the same reason, the compiler does not notice that one of our services lacks an RPC. The end-to-end test
//! `every_rpc` does: it calls every RPC of the descriptor set, and fails if one answers UNIMPLEMENTED.

use std::{
    collections::{BTreeMap, BTreeSet},
    env, fs, io,
    path::PathBuf,
};

use prost::Message as _;
use protox::prost_reflect::{DescriptorPool, MethodDescriptor, ServiceDescriptor};

const PACKAGES: [&str; 4] = ["identity", "organisation", "notification", "operations"];

/// The reasons that are in no `errors.proto`.
const OTHER_REASONS: &[&str] = &[
    // The gRPC code, if there is no more specific reason.
    "ABORTED",
    "ALREADY_EXISTS",
    "DEADLINE_EXCEEDED",
    "FAILED_PRECONDITION",
    "INTERNAL",
    "INVALID_ARGUMENT",
    "NOT_FOUND",
    "PERMISSION_DENIED",
    "RESOURCE_EXHAUSTED",
    "UNAVAILABLE",
    // The gateway's own.
    "BODY_MALFORMED",
    "BODY_TOO_LARGE",
    "CONTENT_TYPE_UNSUPPORTED",
    "FORM_FOREIGN",
    "HOST_UNKNOWN",
    "JOIN_UNFINISHED",
    "METHOD_NOT_ALLOWED",
    "OVERLOADED",
    "PATH_UNKNOWN",
    // A refused row of an import.
    "HIDDEN",
    "INACTIVE",
    "INVALID",
    "REPEATED",
    "ROLE_NOT_CONFIRMED",
    "UNCONFIRMED",
];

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
    fs::write(out.join("events.rs"), routing_keys(&files)?)?;
    let mut paths = Vec::new();
    for file in &descriptors.file {
        for service in &file.service {
            let path = |method| format!("/{}.{}/{method}", file.package(), service.name());
            paths.extend(service.method.iter().map(|method| path(method.name())));
        }
    }
    paths.sort();
    fs::write(out.join("paths.rs"), format!("&{paths:?}"))?;
    let pool = DescriptorPool::from_file_descriptor_set(descriptors.clone())?;
    fs::write(out.join("rpcs.rs"), pool.services().map(service_module).collect::<String>())?;
    fs::write(out.join("reason.rs"), reason_enum(&pool) + &reason_codes(&files)?)?;
    // By its name, the gateway finds the descriptor of a message.
    let mut config = tonic_prost_build::Config::new();
    config.enable_type_names();
    // A retry is recognised by the hash of its encoded request, so these maps need a fixed order.
    config.btree_map([
        "attributes",
        "inherited_attributes",
        "member_attributes",
        "organisation_attributes",
    ]);
    let builder = tonic_prost_build::configure().generate_default_stubs(true);
    builder.compile_fds_with_config(descriptors, config)?;
    for package in PACKAGES {
        let file = out.join(format!("usher.{package}.v1.rs"));
        let code = fs::read_to_string(&file)?;
        let code = rewrite(&code, "        pub async fn ", client_method)?;
        let code = rewrite(&code, "        async fn ", trait_method)?;
        let code = rewrite(&code, "                \"/usher.", server_arm)?;
        fs::write(&file, code.replace("#[async_trait]", ""))?;
    }
    Ok(())
}

/// Returns the module of a service in `api::rpcs`.
fn service_module(service: ServiceDescriptor) -> String {
    let name = service.name();
    let server = format!("{}::{}_server", rust_path(service.package_name()), snake_case(name));
    let methods: String = service.methods().map(method_module).collect();
    format!(
        "pub mod {name} {{
            pub use {server}::{{{name} as Service, {name}Server as Server}};
            {methods}
        }}"
    )
}

/// Returns the module of a method in `api::rpcs`. Its functions are inline, so that unused ones are not compiled.
fn method_module(method: MethodDescriptor) -> String {
    let name = snake_case(method.name());
    let path = format!("/{}/{}", method.parent_service().full_name(), method.name());
    let mut request = rust_path(method.input().full_name());
    let mut response = rust_path(method.output().full_name());
    let mut identify = "None";
    let mut replay = "None";
    if method.is_client_streaming() {
        request = format!("tonic::Streaming<{request}>");
    }
    if method.is_server_streaming() {
        response = format!("tonic::codegen::BoxStream<{response}>");
    } else if method.input().get_field_by_name("request_id").is_some() {
        identify = "if request.request_id.is_empty() { return None; }
            Some((&request.request_id, prost::Message::encode_to_vec(request)))";
        replay = "prost::Message::decode(stored).ok()";
    }
    format!(
        "pub mod {name} {{
            pub const PATH: &str = {path:?};
            pub type Request = {request};
            pub type Response = {response};
            #[inline] pub fn identify(request: &Request) -> Option<(&str, Vec<u8>)> {{ {identify} }}
            #[inline] pub fn replay(stored: &[u8]) -> Option<Response> {{ {replay} }}
        }}"
    )
}

/// Returns the code of `api::Reason`.
fn reason_enum(pool: &DescriptorPool) -> String {
    let mut names = BTreeSet::from_iter(OTHER_REASONS.iter().map(ToString::to_string));
    for reasons in pool.all_enums().filter(|it| it.name() == "ErrorReason") {
        let values = reasons.values().filter(|it| it.number() != 0);
        names.extend(values.map(|it| it.name().replace("ERROR_REASON_", "")));
    }
    let mut variants = String::new();
    let mut from_name = String::new();
    let mut to_name = String::new();
    for name in names {
        let variant = pascal_case(&name);
        variants += &format!("/// `{name}`\n{variant},\n");
        from_name += &format!("{name:?} => Self::{variant},\n");
        to_name += &format!("Self::{variant} => {name:?},\n");
    }
    format!(
        "/// The reason of an error, whichever part of Usher gave it. Reasons with the same name are one variant.
        ///
        /// A service refuses with its own `ErrorReason`, which documents the meaning.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Reason {{
            {variants}
            /// No reason, or one of another release. To pass it on, keep its text.
            Unknown,
        }}

        impl Reason {{
            /// Returns the reason with this public spelling.
            pub fn named(name: &str) -> Self {{
                match name {{ {from_name} _ => Self::Unknown }}
            }}

            /// Returns the public spelling, such as `ETAG_MISMATCH`.
            pub fn as_str(self) -> &'static str {{
                match self {{ {to_name} Self::Unknown => \"UNKNOWN\" }}
            }}
        }}"
    )
}

/// Returns `Reason::code`. The comment of each reason in an `errors.proto` begins with its gRPC code.
fn reason_codes(files: &[PathBuf]) -> Result<String, Box<dyn std::error::Error>> {
    let mut codes = BTreeMap::new();
    for file in files.iter().filter(|file| file.ends_with("errors.proto")) {
        let text = fs::read_to_string(file)?;
        // Each part begins with a reason's name, and ends with the comment of the next one. The first has no name.
        for part in text.split("\n  ERROR_REASON_").collect::<Vec<_>>().windows(2).skip(1) {
            let name = part[1].split(' ').next().unwrap_or_default();
            let code = between(part[0], ";\n  // `", "`:");
            let code = pascal_case(
                code.ok_or(format!("the comment of {name} must begin with its `CODE`:"))?,
            );
            if codes.insert(pascal_case(name), code.clone()).is_some_and(|other| other != code) {
                return Err(format!("{name} has another code in another service").into());
            }
        }
    }
    let arms =
        codes.iter().map(|(name, code)| format!("Self::{name} => Some(tonic::Code::{code}),\n"));
    Ok(format!(
        "impl Reason {{
            /// Returns the gRPC code with which the services give this reason. `None` if no service declares it.
            pub fn code(self) -> Option<tonic::Code> {{
                match self {{ {} _ => None }}
            }}
        }}",
        String::from_iter(arms)
    ))
}

fn pascal_case(upper_snake: &str) -> String {
    upper_snake.split('_').map(|word| word[..1].to_owned() + &word[1..].to_lowercase()).collect()
}

fn rust_path(proto_name: &str) -> String {
    proto_name.replacen("usher", "crate", 1).replace('.', "::")
}

fn snake_case(name: &str) -> String {
    let mut snake = String::new();
    for letter in name.chars() {
        if letter.is_ascii_uppercase() && !snake.is_empty() {
            snake.push('_');
        }
        snake.push(letter.to_ascii_lowercase());
    }
    snake
}

/// Replaces each block of the generated code whose first line begins with `start`, including its indentation.
///
/// tonic's code for hundreds of RPCs is slow to compile, here and in each service. If its shape changes, this fails.
fn rewrite(code: &str, start: &str, change: fn(&str) -> Option<String>) -> Result<String, String> {
    let indentation = start.len() - start.trim_start().len();
    let end = format!("\n{}}}", &start[..indentation]);
    let unexpected = |block: &str| format!("tonic has generated unexpected code: {block}");
    let mut blocks = Vec::new();
    let mut rest = code;
    while let Some(at) = rest.find(&format!("\n{start}")) {
        let (before, from_block) = rest.split_at(at + 1);
        let line = from_block.lines().next().unwrap_or_default();
        // A line that ends with a comma is an argument.
        let length = match line.ends_with(',') {
            true => line.len(),
            false => from_block.find(&end).ok_or_else(|| unexpected(line))? + end.len(),
        };
        let (block, after) = from_block.split_at(length);
        blocks.extend([before.to_owned(), change(block).ok_or_else(|| unexpected(block))?]);
        rest = after;
    }
    if blocks.is_empty() {
        return Err(unexpected(start));
    }
    Ok(blocks.concat() + rest)
}

/// Makes a client's unary method use `src/unary.rs`.
fn client_method(code: &str) -> Option<String> {
    if !code.contains(".unary(") {
        return Some(code.to_owned());
    }
    let signature = between(code, "async", "->")?;
    let response = between(code, "tonic::Response<", ">")?;
    let path = between(code, "\"/", "\"")?;
    Some(format!(
        "pub {signature} -> crate::unary::Call<'_, {response}> where T: Send, T::Future: Send {{
            crate::unary::call(&mut self.inner, request.into_request(), \"/{path}\")
        }}"
    ))
}

/// Declares a service's method without `async_trait`.
///
/// With the lifetime bounds of that macro, the compiler proves anew for each method that every nested future is `Send`.
fn trait_method(code: &str) -> Option<String> {
    let signature = between(code, "async", "->")?;
    let output = between(code, "->", "{")?;
    let stub = between(code, "{", "}")?;
    Some(format!(
        "{signature} -> impl Future<Output = {output}> + Send {{ std::future::ready({stub}) }}"
    ))
}

/// Makes a server's match arm for a unary RPC use `src/unary.rs`.
fn server_arm(code: &str) -> Option<String> {
    if !code.contains(".unary(") {
        return Some(code.to_owned());
    }
    let path = between(code, "\"", "\"")?;
    let method = between(code, "<T as ", "(")?;
    Some(format!(
        "\"{path}\" => {{
            let inner = self.inner.clone();
            crate::unary::serve(
                req,
                [self.accept_compression_encodings, self.send_compression_encodings],
                [self.max_decoding_message_size, self.max_encoding_message_size],
                Box::new(|request| Box::pin(async move {{
                    let request = crate::unary::decode_request(request)?;
                    crate::unary::encode_response(<T as {method}(&inner, request).await)
                }})),
            )
        }}"
    ))
}

/// Returns the items of `api::events`.
fn routing_keys(files: &[PathBuf]) -> io::Result<String> {
    let files = files.iter().filter(|file| file.ends_with("events.proto"));
    let text = files.map(fs::read_to_string).collect::<io::Result<String>>()?;
    let keys = BTreeSet::from_iter(text.split('`').filter(|word| word.ends_with(".v1")));
    let mut code = format!("pub const ALL: &[&str] = &{:?};\n", Vec::from_iter(&keys));
    for key in keys {
        let name = between(key, ".", ".v1").unwrap_or(key).replace('.', "_").to_uppercase();
        code += &format!("pub const {name}: &str = {key:?};\n");
    }
    Ok(code)
}

/// Returns the text between the first `start` and the next `end`.
fn between<'a>(text: &'a str, start: &str, end: &str) -> Option<&'a str> {
    Some(text.split_once(start)?.1.split_once(end)?.0)
}
