//! Rule: a use case never calls another use case, and neither does the code that several of them share. The
//! file of a use case is a slice.

use std::collections::HashSet;

use crate::source::{Source, Token, paths};

/// The folders whose files are not use cases.
const OTHER_FOLDERS: [&str; 9] =
    ["bin", "consumers", "domain", "engine", "entity", "grants", "migration", "replay", "testing"];

/// The packages without use cases: the command line and the REST gateway.
const OTHER_PACKAGES: [&str; 4] = ["gateway", "gateway/pages", "gateway/web", "usher"];

/// A file in a noun's folder: `services/<service>/src/<noun>/<name>.rs`.
///
/// It is a use case if it defines a function whose name begins with the file's name. Other files contain code
/// that several use cases share.
#[derive(PartialEq, Eq, Hash, Clone, Copy)]
struct NounFile<'a> {
    service: &'a str,
    noun: &'a str,
    name: &'a str,
}

/// Returns the places where a file in a noun's folder calls a use case in another file.
///
/// Code that two use cases share belongs in its own file in the noun's folder. Tests may call other use cases
/// to prepare their data.
#[must_use]
pub fn calls_between_slices(sources: &[Source]) -> Vec<String> {
    let slices: HashSet<NounFile> = sources
        .iter()
        .filter_map(|source| file(source).filter(|it| defines_function(&source.code, it.name)))
        .collect();
    let mut violations = Vec::new();
    for source in sources {
        let Some(caller) = file(source) else {
            continue;
        };
        for path in paths(&source.code) {
            let segments: Vec<&str> = path.segments.iter().map(String::as_str).collect();
            let (noun, name) = match segments.as_slice() {
                ["crate", noun, name, ..] | ["super", "super", noun, name, ..] => (*noun, *name),
                ["super", name, ..] => (caller.noun, *name),
                // The noun was imported: `use crate::invitations;`.
                [noun, name, ..] => (*noun, *name),
                _ => continue,
            };
            let called = NounFile { noun, name, ..caller };
            if called != caller && slices.contains(&called) {
                violations.push(format!(
                    "{}:{}: calls the slice {noun}/{name}.rs",
                    source.path, path.line,
                ));
            }
        }
    }
    // `use super::create::{a, b}` is one violation.
    violations.dedup();
    violations
}

/// Returns the place of a file, if it is in a noun's folder.
fn file(source: &Source) -> Option<NounFile<'_>> {
    let ("services", service, inside) = source.place()? else {
        return None;
    };
    let (noun, name) = inside.split_once('/')?;
    let name = name.strip_suffix(".rs")?;
    let is_other = OTHER_PACKAGES.contains(&service)
        || OTHER_FOLDERS.contains(&noun)
        || matches!(name, "mod" | "tests")
        || name.contains('/');
    (!is_other).then_some(NounFile { service, noun, name })
}

/// Returns true if the code defines a function whose name begins with this text.
fn defines_function(code: &[Token], beginning: &str) -> bool {
    code.windows(2).any(|pair| pair[0].text == "fn" && pair[1].text.starts_with(beginning))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn violations(files: &[(&str, &str)]) -> Vec<String> {
        let sources: Vec<Source> = files
            .iter()
            .map(|(path, text)| Source::parse(&format!("services/organisation/src/{path}"), text))
            .collect();
        calls_between_slices(&sources)
    }

    #[test]
    fn a_slice_that_calls_a_slice_is_found() {
        assert_eq!(
            violations(&[
                ("invitations/create.rs", "fn create() {}"),
                (
                    "invitations/accept.rs",
                    "use super::create::{Invitation, create};\nfn accept() { crate::memberships::add::run() }"
                ),
                (
                    "memberships/add.rs",
                    "use crate::{domain::role, invitations::{create}};\nfn add() {}"
                ),
            ]),
            [
                "services/organisation/src/invitations/accept.rs:1: calls the slice invitations/create.rs",
                "services/organisation/src/invitations/accept.rs:2: calls the slice memberships/add.rs",
                "services/organisation/src/memberships/add.rs:1: calls the slice invitations/create.rs",
            ]
        );
    }

    #[test]
    fn a_slice_behind_an_imported_noun_is_found() {
        let create = "use crate::invitations;\nfn create() { invitations::accept::accept() }";
        let files = [("members/create.rs", create), ("invitations/accept.rs", "fn accept() {}")];
        assert_eq!(
            violations(&files),
            [
                "services/organisation/src/members/create.rs:2: calls the slice invitations/accept.rs"
            ]
        );
    }

    #[test]
    fn slices_may_call_shared_code_that_calls_no_slice() {
        let with_limits = |limits| {
            let create = "fn create() { super::limits::first_over() }";
            violations(&[("invitations/limits.rs", limits), ("invitations/create.rs", create)])
        };
        assert_eq!(with_limits("pub fn first_over() {}"), [""; 0]);
        assert_eq!(
            with_limits("pub fn first_over() { crate::invitations::create::create() }"),
            [
                "services/organisation/src/invitations/limits.rs:1: calls the slice invitations/create.rs"
            ]
        );
    }

    #[test]
    fn module_files_shared_folders_and_tests_may_call_slices() {
        assert_eq!(
            violations(&[
                ("invitations/mod.rs", "pub use create::create;"),
                ("invitations/create.rs", "use crate::entity::invitation; use super::Noun;"),
                ("entity/invitation.rs", "fn f() { crate::invitations::create::f() }"),
                ("consumers/user_deleted.rs", "use crate::invitations::create;"),
                ("grpc.rs", "use crate::invitations::create;"),
                (
                    "invitations/accept.rs",
                    "#[cfg(test)]\nmod tests { use crate::invitations::create; }"
                ),
            ]),
            [""; 0]
        );
    }
}
