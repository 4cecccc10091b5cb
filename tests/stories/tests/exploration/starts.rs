//! The prepared states from which the search begins.

use crate::{
    identifiers::Identifiers,
    imports::Credentials,
    steps::{Report::*, Step, Step::*, Way::*},
    topics::{Topic, Topic::*},
    truth::{Address::*, Person::*, Provider::*},
};

pub struct Start {
    pub identifiers: Identifiers,
    pub steps: Vec<Step>,
    /// The steps that the search takes, besides signing in and deciding conflicts.
    pub topics: &'static [Topic],
}

/// Ann is a member with a password. SCIM has never sent her.
const ANN_ENROLS: &[Step] =
    &[Hire(Ann, Staff, Unreported), Invite(Staff), Enter(Ann, JoinByPassword(0)), Accept(Ann, 0)];

/// Ann is provisioned, and uses SSO.
const ANN_USES_SSO: &[Step] = &[Hire(Ann, Staff, Reported), Enter(Ann, Sso(Seller))];

/// Unknown to Usher, Ann has left, and Alan has her address.
const ALAN_SUCCEEDS_HER: &[Step] =
    &[Dismiss(Ann, Seller, Unreported), Hire(Alan, Staff, Unreported)];

fn start(identifiers: Identifiers, steps: &[&[Step]], topics: &'static [Topic]) -> Start {
    Start { identifiers, steps: steps.concat(), topics }
}

/// Ann has a password, and the directory has just been connected.
pub fn enrolled() -> Start {
    start(Identifiers::Entra, &[ANN_ENROLS], &[Employment, Addresses, Administration])
}

/// Ann has a password, and Alan has her address.
pub fn succeeded() -> Start {
    start(Identifiers::Broker, &[ANN_ENROLS, ALAN_SUCCEEDS_HER], &[Employment, Administration])
}

/// Ann has a password, and staff have vouched for her address.
pub fn vouched() -> Start {
    start(Identifiers::Uuids, &[ANN_ENROLS, &[Vouch(0)]], &[Employment])
}

/// Ann uses SSO without SCIM, and is invited. Unknown to Usher, she has a new address, and Alan has her old one.
pub fn renamed() -> Start {
    let steps = [
        Hire(Ann, Staff, Unreported),
        Invite(Staff),
        Enter(Ann, Sso(Seller)),
        Rename(Ann, Kept, Unreported),
        Hire(Alan, Staff, Unreported),
    ];
    start(Identifiers::Entra, &[&steps], &[Employment, Invitations])
}

/// Ann is provisioned, and has never signed in.
pub fn provisioned() -> Start {
    start(Identifiers::Okta, &[&[Hire(Ann, Staff, Reported)]], &[Employment, Administration])
}

/// Ann is provisioned, and has a direct role, but has never signed in. Alan has her address.
pub fn offer_passed_on() -> Start {
    let steps = [Hire(Ann, Staff, Reported), AddMember(0)];
    start(Identifiers::Okta, &[&steps, ALAN_SUCCEEDS_HER], &[Employment])
}

/// Behind a broker, Ann is provisioned, and has never signed in. Alan has her address.
pub fn offer_passed_on_behind_broker() -> Start {
    start(Identifiers::Broker, &[&[Hire(Ann, Staff, Reported)], ALAN_SUCCEEDS_HER], &[Employment])
}

/// SCIM has reported that Ann has left. Unknown to Usher, Alan has her address and her nickname.
pub fn nickname_reused() -> Start {
    let later = [Dismiss(Ann, Seller, Reported), Hire(Alan, Staff, Unreported)];
    start(Identifiers::Nicknames, &[ANN_USES_SSO, &later], &[Employment])
}

/// Ann uses SSO. Her `externalId` is the subject of her new colleague Alan, and her subject is his `externalId`.
pub fn numbered() -> Start {
    start(Identifiers::Numbers, &[ANN_USES_SSO, &[Hire(Alan, Kept, Unreported)]], &[Employment])
}

/// The subject is the address. Ann has tried SSO, and Alan has her address.
pub fn known_by_address() -> Start {
    start(Identifiers::Addresses, &[ANN_USES_SSO, ALAN_SUCCEEDS_HER], &[])
}

/// The subject is the address, and the directory has always accepted that. Ann uses SSO.
pub fn known_by_address_at_old_directory() -> Start {
    start(Identifiers::AddressesAtOldDirectory, &[ANN_USES_SSO], &[Employment])
}

/// Ann has a password, and Alan is her new colleague. SCIM has sent neither.
pub fn colleagues() -> Start {
    let later = [Hire(Alan, Kept, Unreported)];
    start(Identifiers::Okta, &[ANN_ENROLS, &later], &[Aliases])
}

/// Ann has a password account at her earlier address, and SCIM has created another at her present one.
pub fn doubled() -> Start {
    start(Identifiers::Okta, &[ANN_ENROLS, &[Rename(Ann, Kept, Reported)]], &[Aliases])
}

/// Ann has gone to the buyer with her domain. The seller still has a user for her.
pub fn handed_over() -> Start {
    start(Identifiers::Entra, &[ANN_USES_SSO, &[GiveDomain(Buyer)]], &[Employment, Domains])
}

/// Ann has used SSO at a directory that has been deleted.
pub fn disconnected() -> Start {
    let later = [DeleteDirectory(Seller)];
    start(Identifiers::Okta, &[ANN_USES_SSO, &later], &[Employment, Domains])
}

/// Ann was imported without a password.
pub fn imported() -> Start {
    let steps = [Hire(Ann, Staff, Unreported), Import(Ann, Staff, Credentials::None)];
    start(Identifiers::Broker, &[&steps], &[Employment, Administration])
}

/// Alan is invited at work, before SCIM has sent anybody.
pub fn invited() -> Start {
    let steps = [Hire(Alan, Staff, Unreported), Invite(Staff)];
    start(Identifiers::Okta, &[&steps], &[Employment, Invitations])
}

/// Alan is invited at work to an organisation that requires strong MFA.
pub fn invited_with_mfa() -> Start {
    let steps = [Hire(Alan, Staff, Unreported), NewOrganisationWithMfa, Invite(Staff)];
    start(Identifiers::Entra, &[&steps], &[Invitations, Challenges])
}

/// Ann is provisioned, and Alan is invited. The operator is about to import them.
pub fn moving_in() -> Start {
    let steps = [Hire(Ann, Staff, Reported), Hire(Alan, Kept, Unreported), Invite(Kept)];
    start(Identifiers::Broker, &[&steps], &[Imports, Aliases])
}

/// Ann has joined with a social identity, before the directory had her domain.
pub fn passwordless() -> Start {
    let steps = [
        Hire(Ann, Staff, Unreported),
        RemoveDomain,
        ReleaseDomain,
        Invite(Staff),
        Enter(Ann, JoinBySocial(0)),
        Accept(Ann, 0),
        GiveDomain(Seller),
    ];
    start(Identifiers::Uuids, &[&steps], &[Employment, OwnWays, Challenges])
}

/// Ann has a private account, whose recovery address is at work.
pub fn recovering() -> Start {
    let steps = [
        Invite(Home),
        Enter(Ann, JoinByPassword(0)),
        Accept(Ann, 0),
        Hire(Ann, Staff, Unreported),
        AddRecoveryAddress(Ann, Staff),
    ];
    start(Identifiers::Entra, &[&steps], &[Employment, Addresses])
}
