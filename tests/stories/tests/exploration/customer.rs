//! The administrator of a customer with its own directory tries everything on one account at its domain.
//!
//! Its holder never agrees. So once the account is in use outside that root, and was not bound by then, it must not be
//! opened, bound, renamed or suspended.

mod steps;
mod world;

use std::collections::{HashSet, VecDeque};

use self::{
    steps::{Step, Step::*},
    world::World,
};
use crate::oracle::Stop;

/// Takes every sequence of at most `depth` steps after `start`, and then signs in at the customer's provider.
async fn explore(start: &[Step], depth: usize) {
    let mut world = World::prepare().await.expect("the customer");
    for step in start {
        assert_eq!(world.take(*step).await, Ok(()), "{step:?}");
    }
    let mut seen = HashSet::new();
    let mut worked = HashSet::new();
    let mut queue = VecDeque::from([(Vec::new(), world.save().await)]);
    while let Some((path, state)) = queue.pop_front() {
        let goes_on = path.len() < depth;
        for step in if goes_on { Step::TRIED } else { &[SignIn] } {
            let path = [path.as_slice(), &[*step]].concat();
            world.restore(&state).await;
            let outcome = world.take(*step).await;
            assert!(matches!(outcome, Ok(()) | Err(Stop::Refused)), "{outcome:?} after {path:?}");
            worked.extend(outcome.is_ok().then_some(*step));
            if goes_on && seen.insert(world.fingerprint().await) {
                queue.push_back((path, world.save().await));
            }
        }
    }
    println!("{} states, not refused: {worked:?}", seen.len());
    assert!([Provision, Deactivate, RequireSso].iter().all(|step| worked.contains(step)));
}

macro_rules! explore {
    ($($name:ident: $start:expr,)*) => {
        mod two_steps_take_no_account {$(
            #[tokio::test]
            async fn $name() {
                use super::*;
                explore(&$start, 2).await;
            }
        )*}
        mod three_steps_take_no_account {$(
            #[tokio::test]
            #[ignore = "long: cargo xtask test --all"]
            async fn $name() {
                use super::*;
                explore(&$start, 3).await;
            }
        )*}
    };
}

explore!(
    outsider: [HolderJoinsElsewhere],
    shared: [HolderJoinsElsewhere, HolderJoinsRoot],
    staff: [HolderJoinsRoot, HolderJoinsPlatform],
    vouched: [HolderJoinsRoot, Vouch],
    invited_elsewhere: [OtherTenantInvites],
    provisioned_and_invited_elsewhere: [Provision, OtherTenantInvites],
);

/// Shows that the steps can take an account at all, so that the refusals above mean something.
#[tokio::test]
async fn a_vouch_opens_an_account_of_the_root_alone() {
    let mut world = World::prepare().await.expect("the customer");
    assert_eq!(world.take(HolderJoinsRoot).await, Ok(()));
    assert_eq!(world.take(SignIn).await, Err(Stop::Refused));
    assert_eq!(world.take(DecideSamePerson).await, Ok(()));
    assert_eq!(world.take(SignIn).await, Ok(()));
    assert!(world.truth.is_opened);
}
