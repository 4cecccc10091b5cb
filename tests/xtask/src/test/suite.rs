//! The sets of tests that can run. A test's `#[ignore]` reason says to which it belongs.

use std::fmt;

use anyhow::{Context as _, Result};

use super::list::Test;
use crate::tools::{Scope, Tools};

/// The number of shares into which the long tests are divided.
const SHARES: u32 = 64;

/// Parts of the names of long tests that are in no share, because each takes minutes.
const TOO_LONG: [&str; 11] = [
    "a_review_of_100_000",
    "crawl::offers::",
    "every_other_page_is_free",
    "three_steps_",
    "health_follows_real_calls",
    "killing_rabbitmq",
    "no_query_reads_a_row",
    "outside_the_checkout",
    "owner_can_follow_every_link",
    "random_lives",
    "year::",
];

/// A set of tests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Suite {
    /// The tests that every change must pass.
    Main,
    /// The tests of the main suite that `cargo test` ignores.
    Ignored,
    /// The tests of the named packages or with the given names, except those that download large tools.
    Named,
    /// One share of the long tests, counted from 1, without those that download large tools.
    Share(u32),
    /// `Ignored` and a `Share` in one run, so that short tests use the processor while long ones wait.
    Ci(u32),
    /// All clients of OpenID Connect, and the generated clients.
    Clients,
    /// The tests with a real Keycloak.
    Directories,
    /// Every test.
    All,
}

impl Suite {
    /// Returns the share of the long tests that the first seven digits of a commit hash choose.
    pub(super) fn share_of(commit: &str) -> Result<u32> {
        let number = commit.get(..7).and_then(|digits| u32::from_str_radix(digits, 16).ok());
        let number = number.with_context(|| {
            format!("a share needs a commit hash of at least seven digits, not `{commit}`")
        })?;
        Ok(number % SHARES + 1)
    }

    /// Returns the tools of the whole suite, if they are known without a list of its tests.
    pub(super) fn tools(self) -> Option<Tools> {
        match self {
            Self::Main | Self::Ignored | Self::Ci(_) => Some(Tools::up_to(Scope::Main)),
            Self::All => Some(Tools::up_to(Scope::Release)),
            Self::Named | Self::Share(_) | Self::Clients | Self::Directories => None,
        }
    }

    /// Returns the tests that belong to this suite.
    pub(super) fn choose(self, mut tests: Vec<Test>) -> Vec<Test> {
        if let Self::Share(share) | Self::Ci(share) = self {
            let long = tests.iter_mut().filter(|test| is_long_or_scaled(test));
            for test in long.skip(share as usize - 1).step_by(SHARES as usize) {
                test.is_in_share = true;
            }
        }
        tests.retain(|test| self.includes(test));
        tests
    }

    fn includes(self, test: &Test) -> bool {
        let scope = test.mark.as_ref().map_or(Scope::Main, |it| it.scope);
        let needs = |tool| test.mark.as_ref().is_some_and(|it| it.tools.has(tool));
        match self {
            Self::Main => scope == Scope::Main,
            Self::Ignored => scope == Scope::Main && test.mark.is_some(),
            Self::Named => scope <= Scope::Long,
            Self::Share(_) => test.is_in_share,
            Self::Ci(_) => test.is_in_share || Self::Ignored.includes(test),
            Self::Clients if scope <= Scope::Long => needs("openid-client") || needs("idpyoidc"),
            Self::Clients => scope == Scope::Clients,
            Self::Directories => scope == Scope::Directories,
            Self::All => true,
        }
    }
}

/// Returns true for the tests that the shares divide among them.
fn is_long_or_scaled(test: &Test) -> bool {
    match &test.mark {
        Some(mark) if mark.scope != Scope::Main => {
            mark.scope == Scope::Long && !TOO_LONG.iter().any(|it| test.name.contains(it))
        }
        // The main suite runs these at a smaller size.
        mark => {
            mark.as_ref().is_some_and(|it| it.tools.has("Chromium"))
                || test.package() == "faults"
                || ["t09_", "races::"].iter().any(|it| test.name.contains(it))
        }
    }
}

impl fmt::Display for Suite {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Main => f.write_str("the main suite"),
            Self::Ignored => f.write_str("the rest of the main suite"),
            Self::Share(share) => write!(f, "share {share} of {SHARES} of the long tests"),
            Self::Ci(share) => write!(f, "{}, and {}", Self::Ignored, Self::Share(*share)),
            Self::All => f.write_str("all tests"),
            Self::Named | Self::Clients | Self::Directories => f.write_str("the chosen tests"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test::list::Mark;

    fn chosen(suite: Suite) -> Vec<String> {
        let tests = [
            ("plain", None),
            ("server", Some("needs PostgreSQL: cargo xtask test")),
            ("browser", Some("needs Chromium, idpyoidc: cargo xtask test")),
            ("long", Some("long: cargo xtask test --all")),
            ("crawl", Some("long, needs Redis: cargo xtask test --all")),
            ("year::", Some("long: cargo xtask test --all")),
            ("client", Some("long, needs Chromium, jose: cargo xtask test --all")),
            ("sso", Some("long, needs idpyoidc, Keycloak: cargo xtask test --all")),
        ];
        let tests = tests.map(|(name, reason)| Test {
            binary: "stories::stories".to_owned(),
            name: name.to_owned(),
            mark: reason.map(|it| Mark::parse(it).expect("a mark")),
            is_in_share: false,
        });
        suite.choose(tests.into()).into_iter().map(|it| it.name).collect()
    }

    #[test]
    fn the_reason_decides_which_suites_run_a_test() {
        assert_eq!(chosen(Suite::Main), ["plain", "server", "browser"]);
        assert_eq!(chosen(Suite::Ignored), ["server", "browser"]);
        assert_eq!(chosen(Suite::Ci(1)), ["server", "browser"]);
        assert_eq!(chosen(Suite::Ci(2)), ["server", "browser", "long"]);
        assert_eq!(chosen(Suite::Named), ["plain", "server", "browser", "long", "crawl", "year::"]);
        assert_eq!(chosen(Suite::Clients), ["browser", "client"]);
        assert_eq!(chosen(Suite::Directories), ["sso"]);
        assert_eq!(chosen(Suite::All).len(), 8);
    }

    #[test]
    fn each_long_test_of_moderate_cost_is_in_one_share() {
        let all: Vec<_> = (1..=SHARES).flat_map(|share| chosen(Suite::Share(share))).collect();
        assert_eq!(all, ["browser", "long", "crawl"]);
    }

    #[test]
    fn commits_choose_every_share_and_a_short_hash_chooses_as_the_long_one() -> Result<()> {
        for number in 0..SHARES {
            let short = format!("{number:07x}");
            assert_eq!(Suite::share_of(&short)?, number + 1);
            assert_eq!(Suite::share_of(&format!("{short}f00d"))?, number + 1);
        }
        for wrong in ["HEAD", "afe81", "my-branch"] {
            assert!(Suite::share_of(wrong).is_err(), "{wrong}");
        }
        Ok(())
    }
}
