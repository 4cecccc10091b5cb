use serde_json::json;

use super::*;
use crate::{
    Format,
    testing::{Folder, grants, outcomes, person, read_file},
};

fn read(profiles: &[Value], hashes: &[Value]) -> Result<Vec<Row>, String> {
    let lines =
        |values: &[Value]| values.iter().map(|it| it.to_string() + "\r\n").collect::<String>();
    let folder = Folder::new();
    folder.write("users", lines(profiles));
    folder.write("hashes", format!("\u{feff}{}", lines(hashes)));
    folder.write("mapping.toml", "rules = [{ if_role = 'boss', organisation = 'acme' }]");
    folder.read(Format::Auth0, "users")
}

#[test]
fn hashes_join_by_their_identifier() {
    let profiles = [
        json!({"user_id": "auth0|euclid", "email": "a@x", "email_verified": true, "name": "a@x",
            "given_name": "Ada", "family_name": "L", "blocked": true, "roles": ["boss"],
            "created_at": "2024-01-02T03:04:05.000Z", "multifactor": []}),
        json!({"user_id": "auth0|2", "email": null, "name": "Bo"}),
        json!({"user_id": "github|9", "email": "c@x", "identities": [
            {"provider": "github", "user_id": 9}, {"provider": "auth0", "user_id": "3"}]}),
        json!({"user_id": "auth0|1", "email": "d@x"}),
    ];
    let hashes = [
        json!({"_ID": {"$oid": "3"}, "passwordHash": "C", "email": "other@x", "email_verified": true}),
        json!({"_id": {"$oid": "2"}, "passwordHash": "B",
            "identifiers": [{"type": "email", "value": "b@x", "verified": true}]}),
        json!({"_id": {"$oid": "1"}, "alt_id": "euclid", "passwordHash": "A"}),
    ];
    let rows = read(&profiles, &hashes).unwrap();
    let people: Vec<_> = rows.iter().map(person).collect();
    let facts: Vec<_> =
        people.iter().map(|it| (&*it.email, it.email_verified, &*it.password_hash.0)).collect();
    assert_eq!(
        facts,
        [("a@x", true, "A"), ("b@x", true, "B"), ("c@x", false, "C"), ("d@x", false, "")]
    );
    assert_eq!([&people[0].display_name, &people[1].display_name], ["Ada L", "Bo"]);
    assert_eq!([&people[0].given_name, &people[0].family_name], ["Ada", "L"]);
    assert!(people[0].suspended && people[0].created_at.is_some());
    assert!(people[0].lost_factors.is_empty() && rows[0].losses.is_empty());
    assert_eq!(grants(&rows[0]), "acme[]");
    assert_eq!(rows[2].losses, [r#"the sign-in through "github" is lost"#]);
    assert_eq!(rows[3].losses, ["the password is lost: --hashes has none"]);
    let rows = read_file(Format::Auth0, profiles[3].to_string()).unwrap();
    assert_eq!(rows[0].losses, ["the password is lost: --hashes was not given"]);
}

#[test]
fn no_hash_vanishes_or_goes_to_another_person() {
    let profiles = [json!({"user_id": "auth0|7", "email": "b@x"}), json!({"email": "c@x"})];
    let hashes = [
        json!({"alt_id": "7", "passwordHash": "A", "email": "a@x"}),
        json!({"alt_id": "7", "passwordHash": "B", "email": "b@x"}),
        json!({"alt_id": "8", "email_verified": "SECRET"}),
        json!({"alt_id": "9", "passwordHash": "C"}),
    ];
    let rows = read(&profiles, &hashes).unwrap();
    assert_eq!(
        outcomes(&rows),
        [
            "hashes:3 email_verified: expected a boolean",
            "users:1 auth0|7",
            "users:2 the profile has no user_id; a file of password hashes belongs in --hashes",
            "hashes:1 no profile takes this password hash",
            "hashes:4 no profile takes this password hash",
        ]
    );
    assert_eq!(person(&rows[1]).password_hash.0, "B");
    assert!(read(&profiles, &profiles).unwrap_err().contains("has no password hashes"));
}

#[test]
fn mfa_is_a_lost_factor() {
    let profile =
        |field: &str, it: Value| json!({"user_id": "auth0|1", "email": "a@x", field: [it]});
    let profiles = [
        profile("multifactor", json!("guardian")),
        profile("guardian_authenticators", json!({"type": "totp", "confirmed": true})),
        profile("guardian_authenticators", json!({"type": "totp", "confirmed": false})),
    ];
    let rows = read(&profiles, &[json!({"alt_id": "1"})]).unwrap();
    let lost: Vec<_> = rows.iter().map(|row| person(row).lost_factors.len()).collect();
    assert_eq!(lost, [1, 1, 0]);
}

#[test]
fn arrays_the_extension_and_metadata_roles_are_read() {
    let profiles = json!([
        {"user_id": "auth0|1", "email": "a@x", "email_verified": "true", "app_metadata": {"roles": ["boss", "admin"]}},
        {"Id": "auth0|2", "Given Name": "Edda", "Family Name": "Holm", "Email": "b@x", "Email Verified": true,
            "Blocked": true, "roles": "boss"},
    ]);
    let hashes =
        json!([{"alt_id": "2", "passwordHash": "B"}, {"alt_id": "1", "passwordHash": "A"}]);
    let rows = read(&[profiles], &[hashes]).unwrap();
    assert_eq!(outcomes(&rows), ["users:1 (item 1) auth0|1", "users:1 (item 2) auth0|2"]);
    assert!(rows.iter().all(|it| person(it).email_verified && grants(it) == "acme[]"));
    assert_eq!(rows[0].losses, [r#"no rule maps the role "admin", here or in later rows"#]);
    let edda = person(&rows[1]);
    assert!(edda.suspended && edda.display_name == "Edda Holm" && edda.password_hash.0 == "B");
}

#[test]
fn of_two_rows_the_verified_one_with_a_password_wins() {
    for own in [0, 1] {
        let run = |field: &str, value: Value, is_verified: bool| {
            let mut profiles = [
                json!({"user_id": "auth0|1", "email": "dora@example.com", "email_verified": is_verified}),
                json!({"user_id": "google|2", "email": "Dora@example.com", "email_verified": true, field: value}),
            ];
            profiles.swap(0, own);
            let mut rows = read(&profiles, &[json!({"alt_id": "1", "passwordHash": "A"})]).unwrap();
            rows.swap(0, own);
            rows
        };
        let rows = run("roles", json!(["boss"]), true);
        assert_eq!(person(&rows[0]).password_hash.0, "A");
        assert_eq!(grants(&rows[0]), "");
        let both = format!(r#""google|2" has the same address as "auth0|1" in users:{}"#, own + 1);
        assert!(rows[1].record.as_ref().unwrap_err().starts_with(&both));

        let rows = run("blocked", json!(false), false);
        assert!(rows[0].record.is_err() && person(&rows[1]).password_hash.0.is_empty());
        let rows = run("blocked", json!(true), true);
        assert!(
            rows[0].record.as_ref().unwrap_err().contains("which is blocked")
                && rows[1].record.is_err()
        );
        let rows = run("multifactor", json!(["guardian"]), true);
        assert!(person(&rows[0]).lost_factors.concat().contains("google|2"));
    }
}

#[test]
#[cfg(unix)]
fn a_pipe_and_hashes_in_utf_16_lose_no_password() {
    use std::{io::Write as _, os::fd::AsRawFd as _};

    let (reader, mut writer) = std::io::pipe().unwrap();
    for id in ["google|2", "auth0|1"] {
        writeln!(writer, "{}", json!({"user_id": id, "email": "dora@example.com"})).unwrap();
    }
    drop(writer);
    let hashes = format!("\u{feff}{}", json!({"alt_id": "1", "passwordHash": "A"}));
    let folder = Folder::new();
    folder.write("hashes", Vec::from_iter(hashes.encode_utf16().flat_map(u16::to_le_bytes)));
    let rows = folder.read(Format::Auth0, &format!("/dev/fd/{}", reader.as_raw_fd())).unwrap();
    assert!(rows[0].record.is_err());
    assert_eq!(person(&rows[1]).password_hash.0, "A");
}

#[test]
fn hashes_with_one_identifier_are_not_all_read_for_each_profile() {
    let line = |it| format!(r#"{{"alt_id":"1","email":"{it}@X","passwordHash":"{it}"}}"#);
    let folder = Folder::new();
    folder.write("hashes", Vec::from_iter((0..100).map(line)).join("\n"));
    let path = folder.input(Format::Auth0, "hashes").path;
    let Ok(mut hashes) = Hashes::index(&path, &mut |_| Ok(())) else { panic!("no index") };
    hashes.lines.rewind().unwrap();
    for number in (0..100).rev() {
        let profile = json!({"user_id": "auth0|1", "email": format!("{number}@x")});
        let profile: Profile = serde_json::from_value(profile).unwrap();
        let login = hashes.take(&profile).unwrap().unwrap();
        assert_eq!(login.password_hash, Some(number.to_string()));
    }
    // The line number counts every read since the rewind. Each collision of two `email_key`s adds one.
    let reads = hashes.lines.read().unwrap().unwrap().number;
    assert!((100..200).contains(&reads), "{reads}");
}
