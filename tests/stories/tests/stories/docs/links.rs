//! Every link and anchor in the manual, and every mention of a page in other files, leads somewhere.

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};
use regex::Regex;

use super::{files, read, root};

/// Returns the files of the repository that have one of these endings, without the email templates.
fn files_ending(endings: &[&str]) -> Vec<String> {
    let all = ["docs", "deploy", "libs", "proto", "services", "tests"].into_iter().flat_map(files);
    all.chain(["README.md", "CHANGELOG.md"].map(String::from))
        .filter(|path| endings.iter().any(|ending| path.ends_with(ending)))
        .filter(|path| !path.starts_with("libs/languages/built-in"))
        .collect()
}

fn links(page: &str) -> Vec<String> {
    let text = read(page);
    let links = Parser::new_ext(&text, Options::ENABLE_TABLES).filter_map(|event| match event {
        Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => Some(dest_url),
        _ => None,
    });
    links.filter(|url| !url.contains("://")).map(|url| url.to_string()).collect()
}

/// Returns the anchors of a page's headings, as GitHub makes them.
fn anchors(page: &str) -> Vec<String> {
    let mut anchors = Vec::new();
    let mut heading = None;
    for event in Parser::new(&read(page)) {
        match event {
            Event::Start(Tag::Heading { .. }) => heading = Some(String::new()),
            Event::Text(text) | Event::Code(text) => {
                heading.iter_mut().for_each(|heading| heading.push_str(&text));
            }
            Event::End(TagEnd::Heading(_)) => anchors.extend(heading.take()),
            _ => {}
        }
    }
    let is_dropped = |letter: char| !letter.is_alphanumeric() && !"-_".contains(letter);
    anchors.iter().map(|it| it.to_lowercase().replace(' ', "-").replace(is_dropped, "")).collect()
}

/// Returns true if a path from the root exists, and has the anchor if there is one.
fn exists(target: &str) -> bool {
    match target.split_once('#') {
        None => root().join(target).exists(),
        Some((page, anchor)) => exists(page) && anchors(page).iter().any(|it| it == anchor),
    }
}

#[test]
fn every_link_and_anchor_exists() {
    assert!(!exists("README.md#no-such-heading") && !exists("docs/no-such-page.md"));
    let mut targets = Vec::new();
    for page in files_ending(&[".md"]) {
        let folder = page.rsplit_once('/').map_or(".", |(folder, _)| folder);
        for link in links(&page) {
            let base = if link.starts_with('#') { page.clone() } else { format!("{folder}/") };
            targets.push((page.clone(), base + &link));
        }
    }
    let mention =
        Regex::new(r"\b(docs|deploy|proto)/[\w/-]+\.md(#[\w-]+)?|usher/runbooks\.md#\w+").unwrap();
    for file in files_ending(&[".rs", ".proto", ".yaml", ".json", ".toml", ".txt", ".service"]) {
        for found in mention.find_iter(&read(&file)).filter(|it| !it.as_str().contains("no-such")) {
            targets.push((
                file.clone(),
                found.as_str().replace("usher/runbooks", "docs/operate/runbooks"),
            ));
        }
    }
    assert!(targets.len() > 200, "only {} links were found", targets.len());
    targets.retain(|(_, target)| !exists(target));
    assert_eq!(targets, []);
}

#[test]
fn the_index_lists_every_page() {
    let listed = links("docs/README.md");
    let mut pages = files("docs");
    pages.retain(|page| page.ends_with(".md") && page != "docs/README.md");
    pages.retain(|page| !listed.iter().any(|link| *page == format!("docs/{link}")));
    assert_eq!(pages, [""; 0]);
}
