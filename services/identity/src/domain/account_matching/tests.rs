use super::{Address::*, Identifier::*, Source::*, State::*, *};

const FIRST: Uuid = Uuid::from_u128(1);
const SECOND: Uuid = Uuid::from_u128(2);
const STATES: [State; 7] =
    [Invited, Ordinary, Unverified, Disputed, Provisioned, Leaver, UnusedLeaver];

/// Each row has sources, identifiers and addresses, and then the outcome for each of [`STATES`].
const TABLE: &str = "
    Scim         Same           Main                              own own own own Duplicate own own
    Scim         Same           GivenUp,Alias,Recorded,Unrelated  new own own own Duplicate own own
    Sso,Import   Same           Main                              own own own own own own own
    Sso,Import   Same           GivenUp,Alias,Recorded,Unrelated  new own own own own own own
    Scim         Alike          Main       own own Unverified Disputed Duplicate Successor own
    Scim         Unknown        Main       own own Unverified Disputed Duplicate Successor Successor
    Scim         Other          Main       own Successor Successor Successor Duplicate Successor Successor
    Import       Alike          Main       own own Unverified Disputed own Successor own
    Import       Unknown        Main       own own Unverified Disputed own Successor Successor
    Sso          Alike          Main       own own own own own own own
    Sso          Unknown        Main       own own own own own Successor Successor
    Sso,Import   Other          Main       own Successor Successor Successor Successor Successor Successor
    Scim,Sso,Import  Alike,Unknown,Other  GivenUp  new Former Former Former Former Former Former
    Scim,Sso,Import  Alike,Unknown  Alias  new Alias Alias Alias new Alias Alias
    Scim,Sso,Import  Other      Alias,Unrelated  new new new new new new new
    Scim,Import  Alike,Unknown  Unrelated  new new new new new new new
    Sso          Unknown        Unrelated  new new new new new new new
    Sso          Alike          Recorded,Unrelated  new own own own own own own
    Sso          Unknown        Recorded   new Renamed Renamed Renamed Renamed Renamed Renamed
    Import       Alike,Unknown  Recorded   new Renamed Renamed Renamed Renamed Renamed Renamed
    Scim         Alike,Unknown  Recorded   new Renamed Renamed Renamed Duplicate Renamed Renamed
    Scim         Other          Recorded   new Successor Successor Successor Duplicate Successor Successor
    Sso,Import   Other          Recorded   new Successor Successor Successor Successor Successor Successor";

#[test]
fn every_combination_has_the_outcome_in_the_table() {
    let rows =
        Vec::from_iter(TABLE.lines().skip(1).map(|it| Vec::from_iter(it.split_whitespace())));
    for source in [Scim, Sso, Import] {
        for identifier in [Same, Alike, Unknown, Other] {
            for address in [Main, GivenUp, Alias, Recorded, Unrelated] {
                let case =
                    [format!("{source:?}"), format!("{identifier:?}"), format!("{address:?}")];
                let fits = |row: &&Vec<&str>| {
                    case.iter().zip(*row).all(|(name, cell)| cell.split(',').any(|it| it == name))
                };
                let expected =
                    Vec::from_iter(rows.iter().filter(fits).map(|row| row[3..].join(" ")));
                let outcomes = STATES.map(|state| {
                    match decide(source, &[Candidate { id: FIRST, identifier, address, state }]) {
                        Match::Account(_) => "own".to_owned(),
                        Match::New => "new".to_owned(),
                        Match::Conflict { doubt, .. } => {
                            format!("{doubt:?}").replace("Address", "")
                        }
                    }
                });
                assert_eq!(expected, [outcomes.join(" ")], "{case:?}");
            }
        }
    }
}

#[test]
fn of_two_accounts_the_identifier_wins_or_there_is_a_conflict() {
    let conflict = |doubt, own| Match::Conflict { doubt, account: SECOND, own };
    let first = Match::Account(FIRST);
    let identified = (Same, Unrelated, Ordinary);
    let addressed = (Unknown, Main, Ordinary);
    let provisioned = (Unknown, Main, Provisioned);
    let invited = (Unknown, Main, Invited);
    let nicknamed = (Alike, Unrelated, Provisioned);
    for (source, one, two, expected) in [
        (Sso, identified, addressed, first),
        (Sso, identified, (Other, Main, Ordinary), first),
        (Sso, identified, provisioned, first),
        (Sso, (Same, Unrelated, Leaver), addressed, first),
        (Sso, (Same, Unrelated, Leaver), provisioned, conflict(Doubt::Twins, Some(FIRST))),
        (Sso, addressed, nicknamed, first),
        (Sso, nicknamed, invited, first),
        (Sso, invited, (Unknown, Recorded, Provisioned), conflict(Doubt::Renamed, None)),
        (Scim, identified, invited, first),
        (Scim, addressed, invited, first),
        (Scim, identified, addressed, conflict(Doubt::Twins, Some(FIRST))),
        (Scim, identified, (Other, Main, Leaver), conflict(Doubt::Successor, Some(FIRST))),
        (Scim, addressed, (Unknown, Alias, Ordinary), conflict(Doubt::Alias, Some(FIRST))),
        (
            Scim,
            (Unknown, Alias, Ordinary),
            (Unknown, Main, Leaver),
            conflict(Doubt::Successor, None),
        ),
    ] {
        let candidate =
            |id, (identifier, address, state)| Candidate { id, identifier, address, state };
        let mut both = [candidate(FIRST, one), candidate(SECOND, two)];
        assert_eq!(decide(source, &both), expected, "{both:?}");
        both.reverse();
        assert_eq!(decide(source, &both), expected, "{both:?}");
    }
}

#[test]
fn only_a_uuid_or_an_okta_identifier_is_stable() {
    for stable in ["0A21F0F2-8D2A-4F8E-BF98-7363C4AED4EF", "00ub0oNGTSWTBKOLGLNR"] {
        assert!(is_stable(stable), "{stable}");
    }
    for reusable in ["", "jsmith", "10442", "00u1", "00ub0oNGTSWTBKOLGLN.", "ada@staff.example"] {
        assert!(!is_stable(reusable), "{reusable}");
    }
}

#[test]
fn an_okta_identifier_has_exactly_20_characters() {
    for length in 19..=21 {
        assert_eq!(is_stable(&"00ub0oNGTSWTBKOLGLNRX"[..length]), length == 20);
    }
}

#[test]
fn only_identifiers_of_one_kind_can_name_two_people() {
    let pair = |[subject, external_id]: [&str; 2]| IdentifierPair {
        subject: subject.to_owned(),
        external_id: external_id.to_owned(),
    };
    let okta = ["00ub0oNGTSWTBKOLGLNR", "00ub0oNGTSWTBKOLGLNr"];
    let uuids = ["0a21f0f2-8d2a-4f8e-bf98-7363c4aed4ef", "e94b0c6f-3a57-4d20-9f86-17c2d5b8a041"];
    let opaque = ["5f7c8ec7c33c6c004bbafe82", "64b1d2a09e4f7a0012c3d5e6"];
    let upper_case = uuids[0].to_uppercase();
    let equal = [uuids[0], upper_case.as_str()];
    for (identifiers, is_entra, sample, expected) in [
        (okta, false, vec![], true),
        (okta, false, vec![okta; 2], true),
        (okta, false, vec![okta; 3], false),
        (uuids, true, vec![[uuids[0], "ann"]; 3], true),
        (uuids, false, vec![], false),
        (uuids, false, vec![uuids, uuids, uuids, equal], true),
        (equal, true, vec![], false),
        ([uuids[0], "ann"], true, vec![equal], false),
        (["17", "18"], false, vec![equal], false),
        (["17", "18"], false, vec![["19", "19"]], true),
        (["17", "ann"], false, vec![["19", "19"]], false),
        (["a", "ann"], false, vec![["alan", "alan"]], false),
        (opaque, false, vec![[opaque[0]; 2]], true),
        (["17", ""], false, vec![["19", "19"]], false),
    ] {
        let known = Vec::from_iter(sample.iter().copied().map(pair));
        let pair = pair(identifiers);
        let are_two = pair.differs() && pair.is_of_one_kind(is_entra, &known);
        assert_eq!(are_two, expected, "{identifiers:?} {sample:?}");
    }
}
