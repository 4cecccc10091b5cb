//! Compares random lives of a tree of organisations with a model.
//!
//! A life is a sequence of random steps. They create, move and archive organisations, and create, change and
//! delete roles. They add, change, invite and remove people, and let time pass.
//!
//! - `model`: the rules in their simplest form.
//! - `steps`: draws the random steps.
//! - `choosing`: chooses the person and the things of a step from what exists at that time.
//! - `doing`: does a step with the service, and compares the outcome with the model.
//! - `comparing`: compares everybody's permissions and lists with the model.
//! - `following`: clients that only follow the change feed, and whose copies must equal the lists at the end.
//!
//! Each database has its own fixed seeds, so a failure comes from a change and not from chance. A failure
//! prints its seed, and the shortest life found that fails. `USHER_TEST_LIVES=17..18` runs that life again,
//! and `1000..2000` runs others.

pub(crate) mod attributes;
mod choosing;
mod comparing;
mod doing;
mod following;
mod life;
mod model;
mod steps;

use std::{collections::BTreeMap, ops::Range, sync::Mutex};

use proptest::{
    prelude::*,
    test_runner::{RngAlgorithm, TestError, TestRng, TestRunner},
};
use testkit::TestInfra;

use life::Life;
use steps::{DEEDS, Deed, Topic};

/// Pairs of topics. Most steps of a life are about one pair, which depends on its seed.
const FOCI: [[Topic; 2]; 4] = [
    [Topic::Tree, Topic::Roles],
    [Topic::Tree, Topic::Members],
    [Topic::Roles, Topic::Invitations],
    [Topic::Members, Topic::Invitations],
];

#[test]
#[ignore = "long: cargo xtask test --all"]
fn random_lives_match_the_model_on_sqlite() {
    live_all(0..16, TestInfra::sqlite);
}

#[test]
#[ignore = "long, needs PostgreSQL: cargo xtask test --all"]
fn random_lives_match_the_model_on_postgres() {
    live_all(16..26, TestInfra::postgres);
}

/// Runs the lives of these seeds, or of those in `USHER_TEST_LIVES`.
fn live_all(seeds: Range<u64>, test_infra: impl AsyncFn() -> TestInfra) {
    let runtime = tokio::runtime::Runtime::new().unwrap();
    let done = Mutex::new(BTreeMap::<Deed, [u32; 2]>::new());
    let requested = std::env::var("USHER_TEST_LIVES").ok();
    for seed in requested.as_deref().map_or(seeds, range) {
        let focus = FOCI[usize::try_from(seed).unwrap() % FOCI.len()];
        let outcome = runner(seed).run(&steps::some(focus), |steps| {
            runtime.block_on(async {
                let mut life = Life::begin(test_infra().await).await;
                for (deed, is_done) in life.live(&steps).await.map_err(TestCaseError::fail)? {
                    done.lock().unwrap().entry(deed).or_default()[usize::from(is_done)] += 1;
                }
                Ok(())
            })
        });
        if let Err(TestError::Fail(why, _) | TestError::Abort(why)) = outcome {
            panic!("life {seed}: {why}\nUSHER_TEST_LIVES={seed}..{} runs it again", seed + 1);
        }
    }
    let done = done.into_inner().unwrap();
    if requested.is_none() {
        // The lives prove little about a step that hardly ever succeeds.
        let rare = |deed: &Deed| done.get(deed).is_none_or(|times| times[1] < 3);
        let rare: Vec<_> = DEEDS.into_iter().map(|(_, deed)| deed).filter(rare).collect();
        assert!(rare.is_empty(), "hardly ever done: {rare:?}; not done and done: {done:?}");
    }
}

pub(crate) fn range(text: &str) -> Range<u64> {
    let (from, to) = text.split_once("..").expect("a range of seeds, such as 17..18");
    from.parse().unwrap()..to.parse().unwrap()
}

/// Returns a runner that draws one life, and searches for a shorter one if it fails.
fn runner(seed: u64) -> TestRunner {
    let config = ProptestConfig {
        cases: 1,
        max_shrink_iters: 100,
        max_shrink_time: 60_000,
        failure_persistence: None,
        ..ProptestConfig::default()
    };
    let mut bytes = [0; 32];
    bytes[..8].copy_from_slice(&seed.to_le_bytes());
    TestRunner::new_with_rng(config, TestRng::from_seed(RngAlgorithm::ChaCha, &bytes))
}
