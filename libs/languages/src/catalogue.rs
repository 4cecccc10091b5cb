//! All languages of an installation.

use std::{collections::BTreeSet, iter::successors, path::Path, sync::LazyLock};

use icu_locale_fallback::{LocaleFallbackConfig, LocaleFallbacker};

use crate::{Coverage, ENGLISH, Language, Problem, Tag, built_in::FOLDERS, folder::Folder, read};

/// The built-in languages, with those of the operator laid over them.
#[derive(Debug)]
pub struct Languages {
    all: Vec<Language>,
    /// The [`ancestors`] of each language in `all`.
    ancestors: Vec<Vec<Tag>>,
    default_tag: String,
    problems: Vec<Problem>,
    coverage: Vec<Coverage>,
}

impl Languages {
    /// Returns the languages that are part of the program.
    pub fn built_in() -> &'static Self {
        static BUILT_IN: LazyLock<Languages> = LazyLock::new(|| Languages::new(&[], Vec::new()));
        &BUILT_IN
    }

    /// Reads the operator's folder, if there is one, with English as the default.
    pub fn load(folder: Option<&Path>) -> &'static Self {
        Self::load_with_default(folder, ENGLISH)
    }

    /// Reads the operator's folder, if there is one. The result is never freed, so call this once at the start.
    pub fn load_with_default(folder: Option<&Path>, default_tag: &str) -> &'static Self {
        if folder.is_none() && default_tag == ENGLISH {
            return Self::built_in();
        }
        let mut problems = Vec::new();
        let added = folder.map(|folder| read::folders(folder, &mut problems)).unwrap_or_default();
        let mut languages = Self::new(&added, problems);
        match languages.find(default_tag) {
            Some(default) => languages.default_tag = default.tag().to_owned(),
            None => languages.problems.push(Problem::of_file(
                Path::new("default_language"),
                format!("{default_tag} is not installed, so English is the default"),
            )),
        }
        Box::leak(Box::new(languages))
    }

    fn new(added: &[Folder], problems: Vec<Problem>) -> Self {
        let folders: Vec<&Folder> = added.iter().chain(FOLDERS.iter()).collect();
        let tags: BTreeSet<&str> = folders.iter().map(|it| it.tag.as_str()).collect();
        let mut all: Vec<Language> = Vec::new();
        for tag in [ENGLISH].into_iter().chain(tags.into_iter().filter(|it| *it != ENGLISH)) {
            let mut layers: Vec<&Folder> = Vec::new();
            for prefix in prefixes(tag) {
                layers.extend(folders.iter().copied().filter(|it| it.tag == prefix));
            }
            let language = Language::new(tag, &layers, all.first());
            all.push(language);
        }
        let changed = all.iter().filter(|language| added.iter().any(|it| it.tag == language.tag()));
        let coverage = changed.flat_map(Coverage::of).collect();
        let ancestors = all.iter().map(|language| ancestors(language.tag())).collect();
        Self { all, ancestors, default_tag: ENGLISH.to_owned(), problems, coverage }
    }

    /// Returns everything that was skipped in the operator's folder.
    pub fn problems(&self) -> &[Problem] {
        &self.problems
    }

    /// Returns the coverage of each language in the operator's folder.
    pub fn coverage(&self) -> &[Coverage] {
        &self.coverage
    }

    /// Returns English, and then the other languages in the order of their tags.
    pub fn all(&self) -> &[Language] {
        &self.all
    }

    /// Returns English, with the operator's wording.
    pub fn english(&self) -> &Language {
        &self.all[0]
    }

    /// Returns the language for people whose own is unknown or not installed.
    pub fn default_language(&self) -> &Language {
        self.find(&self.default_tag).unwrap_or_else(|| self.english())
    }

    /// Finds the language of a tag, in any case, or else the nearest: `zh-TW` for `zh-HK`, or `pt-BR` for `pt`.
    pub fn find(&self, tag: &str) -> Option<&Language> {
        // At the end of a link, the punctuation of a sentence may follow.
        let tag = tag.trim().split(|c: char| !c.is_ascii_alphanumeric() && c != '-').next()?;
        let exact = self.all.iter().find(|language| language.tag().eq_ignore_ascii_case(tag));
        let in_other_script =
            || self.all.iter().find(|it| primary(it.tag()).eq_ignore_ascii_case(primary(tag)));
        exact
            .or_else(|| ancestors(tag).iter().find_map(|ancestor| self.nearest_below(ancestor)))
            .or_else(in_other_script)
            .or_else(|| self.find_by_other_code(primary(tag)))
    }

    /// Finds a language that has two codes, and is installed under the other one.
    fn find_by_other_code(&self, code: &str) -> Option<&Language> {
        // Hebrew, Indonesian, Yiddish and Filipino. Java and older Android devices send the first code.
        const PAIRS: [[&str; 2]; 4] = [["iw", "he"], ["in", "id"], ["ji", "yi"], ["tl", "fil"]];
        let is_in = |pair: &[&str; 2], code: &str| pair.contains(&&*code.to_ascii_lowercase());
        let pair = PAIRS.iter().find(|pair| is_in(pair, code))?;
        self.all.iter().find(|language| is_in(pair, primary(language.tag())))
    }

    /// Finds the language of a tag, or returns the default.
    pub fn find_or_default(&self, tag: &str) -> &Language {
        self.find(tag).unwrap_or_else(|| self.default_language())
    }

    /// Returns the language that is the fewest steps below an ancestor.
    fn nearest_below(&self, ancestor: &Tag) -> Option<&Language> {
        let below = self.all.iter().zip(&self.ancestors).filter_map(|(language, ancestors)| {
            Some((language, ancestors.iter().position(|own| own == ancestor)?))
        });
        below.min_by_key(|(_, steps)| *steps).map(|(language, _)| language)
    }
}

/// Returns a tag and its parents in CLDR: `es-MX`, `es-419`, `es`. The last parent of `zh-HK` is `zh-Hant`.
fn ancestors(tag: &str) -> Vec<Tag> {
    // The library takes no private parts, as in `cy-x-test`.
    let Some(tag) = prefixes(tag).find_map(|prefix| prefix.parse().ok()) else { return Vec::new() };
    let mut fallback =
        LocaleFallbacker::new().for_config(LocaleFallbackConfig::default()).fallback_for(tag);
    let mut ancestors = Vec::new();
    while !fallback.get().is_unknown() {
        ancestors.push(*fallback.get());
        fallback.step();
    }
    ancestors
}

/// Returns a tag and its shorter forms: `zh-Hant-TW`, `zh-Hant`, `zh`.
fn prefixes(tag: &str) -> impl Iterator<Item = &str> {
    successors(Some(tag), |&longer| longer.rsplit_once('-').map(|(prefix, _)| prefix))
}

fn primary(tag: &str) -> &str {
    tag.split('-').next().unwrap_or_default()
}
