//! The breadth-first search, its report, and the replay of one path.

use std::{
    collections::{BTreeMap, HashSet, VecDeque},
    env,
    panic::AssertUnwindSafe,
    time::Instant,
};

use futures::FutureExt as _;

use crate::{
    oracle::{Outcome, Stop},
    starts::Start,
    steps::{Step, Way},
    topics::{Topic, ways},
    truth::PEOPLE,
    world::{State, World},
};

/// The paths that the report shows for each kind of violation.
const SHOWN_PATHS: usize = 12;

/// Takes every sequence of at most `depth` steps, and fails with all violations that it has found.
pub async fn explore(start: Start, depth: usize) {
    let begun = Instant::now();
    let mut search = Search {
        world: World::prepare(&start).await.expect("the prepared state"),
        depth: env::var("EXPLORE_DEPTH").map_or(depth, |depth| depth.parse().expect("a number")),
        topics: if env::var_os("EXPLORE_ALL_TOPICS").is_some() { Topic::ALL } else { start.topics },
        is_replay: false,
        seen: HashSet::new(),
        queue: VecDeque::new(),
        steps: 0,
        successes: BTreeMap::new(),
        excuses: BTreeMap::new(),
        violations: BTreeMap::new(),
    };
    let path = match env::var("EXPLORE_PATH") {
        Ok(path) => search.replay(&path).await,
        Err(_) => Vec::new(),
    };
    search.enqueue(path).await;
    while let Some((path, state)) = search.queue.pop_front() {
        search.visit(&path, &state).await;
    }

    let Search { seen, steps, successes, excuses, violations, .. } = search;
    println!("{} states, {steps} steps, {:.0?}, excused: {excuses:?}", seen.len(), begun.elapsed());
    println!("not refused: {successes:?}");
    for (violation, paths) in &violations {
        println!("{violation}, on {} paths:", paths.len());
        for path in paths.iter().take(SHOWN_PATHS) {
            println!(
                "  {}",
                Vec::from_iter(path.iter().map(|step| format!("{step:?}"))).join("; ")
            );
        }
    }
    assert!(violations.is_empty(), "set EXPLORE_PATH to one of these paths to replay it");
}

struct Search {
    world: World,
    depth: usize,
    topics: &'static [Topic],
    is_replay: bool,
    seen: HashSet<u64>,
    queue: VecDeque<(Vec<Step>, State)>,
    steps: usize,
    /// How often each kind of step was not refused. A kind that never works proves little.
    successes: BTreeMap<String, usize>,
    excuses: BTreeMap<&'static str, usize>,
    /// The paths to each kind of violation, the shortest first.
    violations: BTreeMap<&'static str, Vec<Vec<Step>>>,
}

impl Search {
    /// Tries every way in. Unless the path is at its full length, it also takes all other steps, and goes on from each.
    async fn visit(&mut self, path: &[Step], state: &State) {
        let goes_on = path.len() < self.depth;
        self.world.restore(state).await;
        let rights = self.world.check_rights_of_leavers().await;
        if rights.is_err() {
            self.note(path, rights);
        }
        let steps = if goes_on { self.all_steps(self.topics).await } else { self.ways_in() };
        for (number, step) in steps.into_iter().enumerate() {
            let path = [path, &[step]].concat();
            if number > 0 {
                self.world.restore(state).await;
            }
            let outcome = catch_failure(self.world.take(step)).await;
            self.steps += 1;
            *self.successes.entry(step.kind()).or_default() +=
                usize::from(outcome != Err(Stop::Refused));
            self.note(&path, outcome);
            if goes_on && matches!(outcome, Ok(()) | Err(Stop::Refused)) {
                self.enqueue(path.clone()).await;
            }
            if let (Step::Enter(who, Way::Sso(provider)), Err(Stop::Refused)) = (step, outcome)
                && state.truth.is_rightful(who, provider)
            {
                let outcome = catch_failure(self.world.help_in(who, provider)).await;
                self.note(&path, outcome);
            }
        }
    }

    async fn enqueue(&mut self, path: Vec<Step>) {
        if self.seen.insert(self.world.fingerprint().await) {
            self.queue.push_back((path, self.world.save().await));
        }
    }

    /// Takes the steps of a path, so that only its last state is visited.
    async fn replay(&mut self, text: &str) -> Vec<Step> {
        self.is_replay = true;
        self.depth = 0;
        let mut path = Vec::new();
        for name in text.split(';').map(str::trim) {
            let steps = self.all_steps(Topic::ALL).await;
            let step = steps.iter().find(|step| format!("{step:?}") == name);
            let step = *step.unwrap_or_else(|| panic!("{name} is not among {steps:?}"));
            path.push(step);
            let outcome = self.world.take(step).await;
            self.note(&path, outcome);
        }
        println!("Every way in from there:");
        path
    }

    fn ways_in(&self) -> Vec<Step> {
        let of =
            |who| ways(&self.world.truth, who).into_iter().map(move |way| Step::Enter(who, way));
        PEOPLE.into_iter().flat_map(of).collect()
    }

    async fn all_steps(&self, topics: &[Topic]) -> Vec<Step> {
        let mut steps = self.ways_in();
        steps.extend((0..self.world.conflicts().await.len()).map(Step::Decide));
        steps.extend(topics.iter().flat_map(|topic| topic.steps(&self.world.truth)));
        steps
    }

    fn note(&mut self, path: &[Step], outcome: Outcome) {
        if let Some(step) = path.last().filter(|_| self.is_replay) {
            println!("{step:?}: {outcome:?}");
            for (index, account) in self.world.truth.accounts.iter().enumerate() {
                if account.shown.status.is_some() {
                    println!("    account {index} of {:?}: {:?}", account.holder, account.shown);
                }
            }
        }
        match outcome {
            Ok(()) | Err(Stop::Refused) => {}
            Err(Stop::Excused(excuse)) => *self.excuses.entry(excuse).or_default() += 1,
            Err(Stop::Violation(violation)) => {
                self.violations.entry(violation).or_default().push(path.to_vec())
            }
        }
    }
}

/// Turns a panic into a violation, so that the report has its path.
async fn catch_failure(step: impl Future<Output = Outcome>) -> Outcome {
    AssertUnwindSafe(step).catch_unwind().await.unwrap_or(Err(Stop::Violation("a call fails")))
}
