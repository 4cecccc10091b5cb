use std::collections::BTreeSet;

/// The words that make a fact a demand. The caller must satisfy it, or be prepared for it.
const DEMANDS: [&str; 2] = [" requires ", " may be "];

/// Returns what a program that was written against a release can no longer rely on.
///
/// - `gone: …` is a promise of the release that the present version does not list. The further facts about a route,
///   field, command, option or setting that is gone are left out.
/// - `new: …` is a demand about something that the release has, such as a new field that is required.
///
/// Further promises break nothing, nor does the end of a demand.
pub fn broken(release: &BTreeSet<String>, present: &BTreeSet<String>) -> Vec<String> {
    let mut gone = Vec::<&String>::new();
    for fact in release.difference(present).filter(|fact| subject_of_demand(fact).is_none()) {
        if !gone.iter().any(|name| is_about(fact, name)) {
            gone.push(fact);
        }
    }
    let new = present.difference(release).filter(|fact| {
        subject_of_demand(fact).is_some_and(|name| release.iter().any(|fact| is_about(fact, name)))
    });
    let gone = gone.into_iter().map(|fact| format!("gone: {fact}"));
    gone.chain(new.map(|fact| format!("new: {fact}"))).collect()
}

fn subject_of_demand(fact: &str) -> Option<&str> {
    DEMANDS.iter().find_map(|word| fact.split_once(word)).map(|(name, _)| name)
}

/// Returns true if a fact is about this route, field, command, option or setting.
fn is_about(fact: &str, name: &str) -> bool {
    fact.strip_prefix(name).is_some_and(|rest| rest.is_empty() || rest.starts_with([' ', '.', '[']))
}
