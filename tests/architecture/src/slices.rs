//! Rule: a use case never calls another use case, and neither does the code that several of them share. The
//! file of a use case is a slice.

use std::collections::HashSet;

use crate::{
    layers::layers,
    source::{PathUse, Source, Token, paths},
};

/// The folders whose files are not use cases.
const OTHER_FOLDERS: [&str; 9] =
    ["bin", "consumers", "domain", "engine", "entity", "grants", "migration", "replay", "testing"];

/// The packages without use cases: the command line and the REST gateway.
const OTHER_PACKAGES: [&str; 4] = ["gateway", "gateway/pages", "gateway/web", "usher"];

/// A file in a noun's folder, such as `invitations/create.rs` or `invitations/links/find_link.rs`.
///
/// It is a use case if it defines a function whose name begins with the file's name, up to a `_by_` as in
/// `resend_by_help_desk.rs`. Other files contain code that several use cases share.
struct NounFile<'a> {
    service: &'a str,
    source: &'a Source,
    module: Vec<&'a str>,
}

/// Returns the places where a file in a noun's folder calls a use case in another file.
///
/// Code that two use cases share belongs in its own file in the noun's folder. Tests may call other use cases
/// to prepare their data.
#[must_use]
pub fn calls_between_slices(sources: &[Source]) -> Vec<String> {
    let known = HashSet::from_iter(sources.iter().map(|it| it.path.as_str()));
    let files = Vec::from_iter(sources.iter().filter_map(|source| noun_file(source, &known)));
    let is_slice = |file: &&NounFile| {
        let name = file.module.last().and_then(|name| name.split("_by_").next());
        name.is_some_and(|name| defines_function(&file.source.code, name))
    };
    let slices = Vec::from_iter(files.iter().filter(is_slice));
    let mut violations = Vec::new();
    for NounFile { service, source, module } in &files {
        let found = paths(&source.code);
        let imports = found.iter().filter(|it| it.imported).filter_map(|it| it.resolve(module));
        let imports = Vec::from_iter(imports);
        for path in &found {
            let Some(used) = path.resolve(module).or_else(|| behind_import(path, &imports)) else {
                continue;
            };
            let called =
                slices.iter().find(|it| it.service == *service && used.starts_with(&it.module));
            if let Some(called) = called.filter(|it| it.module != *module) {
                let name = called.module.join("/");
                violations
                    .push(format!("{}:{}: calls the slice {name}.rs", source.path, path.line));
            }
        }
    }
    // `use super::create::{a, b}` is one violation.
    violations.dedup();
    violations
}

/// Resolves a path that begins with an imported module, as after `use crate::invitations;`.
fn behind_import<'a>(path: &'a PathUse, imports: &[Vec<&'a str>]) -> Option<Vec<&'a str>> {
    let (first, rest) = path.segments.split_first().filter(|(_, rest)| !rest.is_empty())?;
    let mut modules = imports.iter().map(|it| it.strip_suffix(&["self"]).unwrap_or(it));
    let module = modules.find(|it| it.last() == Some(&first.as_str()))?;
    Some(module.iter().copied().chain(rest.iter().map(String::as_str)).collect())
}

/// Returns the place of a file, if it is in a noun's folder. `known` has the paths of all files.
fn noun_file<'a>(source: &'a Source, known: &HashSet<&str>) -> Option<NounFile<'a>> {
    let ("services", service, inside) = source.place()? else {
        return None;
    };
    let module: Vec<_> = inside.strip_suffix(".rs")?.split('/').collect();
    let layer = layers(service).into_iter().rfind(|layer| module.starts_with(layer));
    let (noun, below) = module.split_at(layer.map_or(1, |layer| layer.len()));
    let (folder, _) = source.path.rsplit_once('/')?;
    let is_in_noun = match below {
        [.., "mod" | "tests"] => false,
        [_] => true,
        // A folder beside a file of its name holds that file's parts.
        [_, _] => !known.contains(format!("{folder}.rs").as_str()),
        _ => false,
    };
    let is_other = OTHER_PACKAGES.contains(&service) || OTHER_FOLDERS.contains(noun.last()?);
    (is_in_noun && !is_other).then_some(NounFile { service, source, module })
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
    fn a_slice_may_name_its_caller() {
        let create = "fn create() { super::resend_by_staff::resend() }";
        let files = [("links/create.rs", create), ("links/resend_by_staff.rs", "fn resend() {}")];
        assert_eq!(violations(&files).len(), 1);
    }

    #[test]
    fn slices_are_found_in_areas_and_subfolders() {
        let files = [
            ("users/removal/erase.rs", "fn erase() { super::super::get::get() }"),
            (
                "users/get.rs",
                "use crate::accounts::users::{self};\nfn get() { users::removal::erase::erase() }",
            ),
            ("users/get/part.rs", "use super::get;"),
        ];
        let folder = "services/identity/src/accounts";
        let sources = files.map(|(path, text)| Source::parse(&format!("{folder}/{path}"), text));
        assert_eq!(
            calls_between_slices(&sources),
            [
                format!("{folder}/users/removal/erase.rs:1: calls the slice accounts/users/get.rs"),
                format!("{folder}/users/get.rs:2: calls the slice accounts/users/removal/erase.rs"),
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
