//! Users are written as words: `/trusts/a` is a group, `ada@example.com` the profile of an enabled user, and any
//! other word a role. The empty text is a disabled user without rights, or a person without access.

use super::*;

const NAME: &str = "usher-ada";
const ROLES: [&str; 3] = ["user", "admin", "auditor"];

fn group(path: &str) -> Group {
    let (parent, name) = path.rsplit_once('/').unwrap();
    Group { id: path.into(), name: name.into(), path: path.into(), parent_id: Some(parent.into()) }
}

fn role(name: &str) -> Role {
    Role { id: name.into(), name: name.into() }
}

fn profile(words: &str) -> Profile {
    let email = words.split_whitespace().find(|word| word.contains('@'));
    email.map_or_else(Profile::default, |email| Profile {
        enabled: true,
        email: email.into(),
        email_verified: true,
        first_name: "Ada".into(),
        last_name: "Lovelace".into(),
    })
}

fn user(username: &str, words: &str) -> User {
    User { id: username.into(), username: username.into(), profile: profile(words) }
}

fn actual(username: &str, words: &str) -> ActualUser {
    let all = || words.split_whitespace();
    ActualUser {
        user: user(username, words),
        groups: all().filter(|word| word.starts_with('/')).map(group).collect(),
        lacking_roles: ROLES
            .into_iter()
            .filter(|it| all().all(|word| word != *it))
            .map(role)
            .collect(),
    }
}

fn desired(words: &str) -> DesiredUser {
    let all = || words.split_whitespace();
    DesiredUser {
        profile: profile(words),
        lacks_address: !words.is_empty() && !words.contains('@'),
        groups: all().filter_map(|word| word.strip_prefix("/trusts/")).map(Into::into).collect(),
        roles: all().filter(|word| !word.contains(['/', '@'])).map(Into::into).collect(),
    }
}

fn scope(required: &[&str]) -> Scope {
    let required = required.iter().map(ToString::to_string).collect();
    Scope { parent: group("/trusts"), roles: ROLES.map(role).into(), required }
}

/// Returns the plan in one line. `linked` has the names of the users that are linked to the person.
fn planned(linked: &[&str], own: Option<ActualUser>, words: &str) -> String {
    let linked: Vec<_> = linked.iter().map(|name| user(name, "")).collect();
    let actual = Actual { scope: &scope(&[]), linked, user: own };
    let desired = desired(words);
    let Plan { changes, outcome } = plan(&actual, &desired);
    let steps = changes.into_iter().map(|change| match change {
        Change::EndSessions => "logout".to_owned(),
        Change::RemoveGroup(group) => format!("-{}", group.path),
        Change::RemoveRole(role) => format!("-{}", role.name),
        Change::AddGroup(name) => format!("+/trusts/{name}"),
        Change::AddRole(role) => format!("+{}", role.name),
        Change::Disable => "disable".to_owned(),
        Change::SetProfile(profile) if profile == Profile::default() => "blank".to_owned(),
        Change::SetProfile(profile) => {
            assert_eq!(profile, desired.profile);
            format!("={}", profile.email)
        }
    });
    steps.chain(outcome.err().map(|error| format!("({error})"))).collect::<Vec<_>>().join(" ")
}

/// Checks rows of actual user, desired user and plan, for a user that is linked.
#[track_caller]
fn check(rows: &[[&str; 3]]) {
    for [from, to, expected] in rows {
        assert_eq!(planned(&[NAME], Some(actual(NAME, from)), to), *expected, "{from} → {to}");
    }
}

#[test]
fn a_user_is_created_only_for_a_person_with_access_and_no_linked_user() {
    for (linked, words, expected) in [
        (None, "ada@x", true),
        (None, "", false),
        (Some(NAME), "ada@x", false),
        (Some("foreign"), "ada@x", false),
    ] {
        let users = Vec::from_iter(linked.map(|name| user(name, "")));
        assert_eq!(needs_user(&users, &desired(words)), expected, "{linked:?} {words}");
    }
}

#[test]
fn a_user_in_sync_needs_no_change() {
    check(&[["", "", ""], ["ada@x /trusts/a user", "ada@x /trusts/a user", ""]]);
    assert_eq!(planned(&[], None, ""), "");
}

#[test]
fn a_person_with_an_unverified_address_only_loses_rights() {
    check(&[
        ["ada@x /trusts/a user", "/trusts/a /trusts/b user admin", ""],
        ["ada@x /trusts/a user admin", "/trusts/a user", "logout -admin logout"],
        ["", "/trusts/a user", ""],
    ]);
    let actual = Actual { scope: &scope(&[]), linked: vec![user("foreign", "ada@x")], user: None };
    plan(&actual, &desired("user")).outcome.unwrap();
}

#[test]
fn additions_leave_the_sessions() {
    check(&[
        ["ada@x /trusts/a", "ada@x /trusts/a /trusts/b", "+/trusts/b"],
        ["ada@x user", "ada@x user admin", "+admin"],
        ["ada@x", "ada@x /trusts/a /trusts/b user admin", "+/trusts/a +/trusts/b +user +admin"],
    ]);
}

#[test]
fn a_changed_profile_is_replaced_and_leaves_the_sessions() {
    check(&[["old@x user", "ada@x user", "=ada@x"]]);
    let edits: [fn(&mut Profile); 3] =
        [|it| it.first_name.clear(), |it| it.last_name.clear(), |it| it.email_verified = false];
    for edit in edits {
        let mut own = actual(NAME, "ada@x");
        edit(&mut own.user.profile);
        assert_eq!(planned(&[NAME], Some(own), "ada@x"), "=ada@x");
    }
}

#[test]
fn a_disabled_user_is_enabled_last() {
    check(&[["", "ada@x", "=ada@x"], ["", "ada@x /trusts/a user", "+/trusts/a +user =ada@x"]]);
}

#[test]
fn sessions_end_before_and_after_a_removal() {
    check(&[
        ["ada@x /trusts/a /trusts/b", "ada@x /trusts/a", "logout -/trusts/b logout"],
        ["ada@x user admin", "ada@x user", "logout -admin logout"],
    ]);
}

#[test]
fn removals_come_before_additions() {
    check(&[[
        "old@x /trusts/a admin",
        "ada@x /trusts/b user",
        "logout -/trusts/a -admin logout +/trusts/b +user =ada@x",
    ]]);
}

#[test]
fn a_user_without_access_is_signed_out_disabled_and_blanked() {
    check(&[
        ["ada@x /trusts/a user", "", "logout -/trusts/a -user logout disable blank"],
        ["ada@x", "", "logout logout disable blank"],
        ["/trusts/a", "", "logout -/trusts/a logout"],
    ]);
    let mut disabled_by_hand = actual(NAME, "ada@x");
    disabled_by_hand.user.profile.enabled = false;
    assert_eq!(planned(&[NAME], Some(disabled_by_hand), ""), "blank");
}

#[test]
fn groups_outside_the_parent_are_neither_removed_nor_counted() {
    check(&[
        ["/trusts /admins /trusts-old/a /other/trusts/a", "", ""],
        ["ada@x /a /trusts-old/a", "ada@x /trusts/a", "+/trusts/a"],
    ]);
}

#[test]
fn a_deeper_group_is_removed_even_if_it_has_a_desired_name() {
    check(&[["ada@x /trusts/b/a", "ada@x /trusts/a", "logout -/trusts/b/a logout +/trusts/a"]]);
}

#[test]
fn an_unknown_role_is_reported_after_the_other_changes() {
    check(&[[
        "ada@x admin",
        "ada@x user realm-admin",
        r#"logout -admin logout +user (the client of keycloak_role_client lacks the roles ["realm-admin"]: create them)"#,
    ]]);
}

#[test]
fn a_user_that_lost_its_link_loses_its_rights() {
    let removal = "logout -/trusts/a -user logout disable blank";
    let error = "(the user usher-ada has lost its link to Usher: delete it)";
    for linked in [&[][..], &["foreign"]] {
        let own = || Some(actual(NAME, "ada@x /trusts/a user"));
        assert_eq!(planned(linked, own(), ""), removal);
        assert_eq!(planned(linked, own(), "ada@x /trusts/a admin"), format!("{removal} {error}"));
    }
}

#[test]
fn foreign_users_are_never_changed() {
    for (linked, words, expected) in [
        (&[][..], "", ""),
        (&["foreign"], "", ""),
        (&[], "ada@x user", "(an unmanaged Keycloak user has the email address)"),
        (&["foreign"], "ada@x user", "(an unmanaged Keycloak user is linked to the person)"),
    ] {
        assert_eq!(planned(linked, None, words), expected);
    }
}

#[test]
fn required_fields_of_a_disabled_user_get_placeholders_once() {
    let scope = scope(&["email", "lastName"]);
    let mut own = actual(NAME, "ada@x");
    let planned = changes(&scope, &own, &NO_ACCESS);
    let [.., Change::Disable, Change::SetProfile(profile)] = &planned[..] else { panic!() };
    assert_eq!(
        [&profile.email, &profile.first_name, &profile.last_name],
        ["usher-ada@usher.invalid", "", "-"]
    );
    own.user.profile = profile.clone();
    assert!(changes(&scope, &own, &NO_ACCESS).is_empty());
}

#[test]
fn a_leaver_whose_unmanaged_user_stays_enabled_is_a_conflict() {
    let actual = Actual { scope: &scope(&[]), linked: vec![user("foreign", "ada@x")], user: None };
    let leaver = desired("");
    let Plan { changes, outcome } = plan(&actual, &leaver);
    assert!(changes.is_empty() && outcome.unwrap_err().to_string().contains("disable it"));
}
