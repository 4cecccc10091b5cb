//! A breadth-first search for ways into another person's account, over the real identity and organisation services.
//!
//! From each of [`starts`], it takes every sequence of [`steps`], and then tries every way in. The [`oracle`] judges
//! each outcome by the [`truth`]. `docs/testing.md` explains how to replay a path.

mod accounts;
mod invitations;
mod oracle;
mod provisioning;
mod search;
mod services;
mod sign_in;
mod staff;
mod starts;
mod steps;
mod tables;
mod truth;
mod world;

macro_rules! explore {
    ($($start:ident),* $(,)?) => {
        mod two_steps_mix_nobody_up {$(
            #[tokio::test]
            async fn $start() {
                crate::search::explore(crate::starts::$start(), 2).await;
            }
        )*}
        mod four_steps_mix_nobody_up {$(
            #[tokio::test]
            #[ignore = "long: cargo xtask test --all"]
            async fn $start() {
                crate::search::explore(crate::starts::$start(), 4).await;
            }
        )*}
    };
}

explore!(
    linked,
    provisioned,
    succeeded,
    succeeded_behind_broker,
    replaced,
    renamed,
    nicknamed,
    nickname_reused,
    brokered,
    handed_over,
    set_up_again,
    colleagues,
    doubled,
    invited,
    invited_at_home,
    invited_twice,
    passwordless,
    moved_to_work,
);
