//! A breadth-first search for ways into another person's account, over the real identity and organisation services.
//!
//! From each of [`starts`], it takes every sequence of [`steps`], and then tries every way in. The [`oracle`] judges
//! each outcome by the [`truth`]. `docs/testing.md` explains how to replay a path.

mod accounts;
mod challenges;
mod customer;
mod identifiers;
mod imports;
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
mod topics;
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
        mod three_steps_mix_nobody_up {$(
            #[tokio::test]
            #[ignore = "long: cargo xtask test --all"]
            async fn $start() {
                crate::search::explore(crate::starts::$start(), 3).await;
            }
        )*}
    };
}

explore!(
    enrolled,
    succeeded,
    vouched,
    renamed,
    provisioned,
    offer_passed_on,
    offer_passed_on_behind_broker,
    nickname_reused,
    numbered,
    known_by_address,
    known_by_address_at_old_directory,
    colleagues,
    doubled,
    handed_over,
    disconnected,
    imported,
    invited,
    invited_with_mfa,
    moving_in,
    passwordless,
    recovering,
);
