//! Files that are made to take much time or memory.

use std::time::Instant;

use serde_json::json;

use super::*;

/// Reads the file `users`. Linear work takes a second at most, and quadratic work longer than the limit.
fn read_in_time(format: Format, files: &[(&str, String)]) -> Vec<Row> {
    let folder = Folder::new();
    for (name, text) in files {
        folder.write(name, text);
    }
    let start = Instant::now();
    let rows = folder.read(format, "users").unwrap();
    assert!(start.elapsed().as_secs() < 20, "{:?}", start.elapsed());
    rows
}

#[test]
fn hashes_with_one_identifier_are_not_all_read_for_each_profile() {
    let lines = |id: &str| {
        let line = |it| format!(r#"{{{id},"email":"{it}@x","passwordHash":"{it}"}}"#);
        Vec::from_iter((0..5_000).map(line)).join("\n")
    };
    let hashes = lines(r#""alt_id":"1""#).replace("@x", "@X");
    let files = [("users", lines(r#""user_id":"auth0|1""#)), ("hashes", hashes)];
    let rows = read_in_time(Format::Auth0, &files);
    assert_eq!(rows.len(), 5_000);
    assert!(rows.iter().map(person).all(|it| it.email == format!("{}@x", it.password_hash.0)));
}

#[test]
fn a_repeated_profile_is_not_compared_with_each_repetition() {
    let profiles = "{\"user_id\":\"1\",\"email\":\"a@x.org\"}\n".repeat(25_000);
    let blocked = json!({"user_id": "2", "email": "a@x.org", "blocked": true});
    let rows = read_in_time(Format::Auth0, &[("users", format!("{profiles}{blocked}"))]);
    assert!(rows[0].record.as_ref().unwrap_err().contains("which is blocked"));
}

#[test]
fn roles_are_not_sorted_again_for_each_rule() {
    let roles = json!(Vec::from_iter((0..80_000).map(|it| format!("{it:05}"))));
    let rule = "[[rules]]\norganisation='a'\n";
    let rules = format!("{rule}roles={roles}\n{}", rule.repeat(10_000));
    let files = [("users", "id,email\n1,a@x".to_owned()), ("mapping.toml", rules)];
    let rows = read_in_time(Format::Csv, &files);
    assert_eq!(person(&rows[0]).memberships[0].roles.len(), 80_000);
}

#[test]
fn stray_quotes_do_not_make_every_row_read_all_later_ones() {
    let text = format!("id,email{}\n{}", ",x".repeat(200), "a\",\"b\n".repeat(150));
    assert!(read_file(Format::Csv, text).unwrap_err().ends_with(":2: too many stray quotes"));
}

#[test]
fn a_long_name_in_a_realm_is_refused_before_it_is_copied() {
    let name = "x".repeat(256);
    for (field, value) in [
        ("groups", json!([{"name": "x".repeat(2_000)}])),
        ("groups", json!([{"clientRoles": {&name: ["a"]}}])),
        ("roles", json!({"client": {&name: []}})),
        ("organizations", json!([{"id": name}])),
        ("organizations", json!([{"alias": name}])),
        ("users", json!([{"email": "a@x", "clientRoles": {&name: ["a"]}}])),
    ] {
        let realm = json!({"realm": "r", "users": [], field: value});
        let rows = read_file(Format::Keycloak, realm.to_string());
        let error = rows.and_then(|mut it| it.remove(0).record).unwrap_err();
        assert!(error.contains("is longer than"), "{error}");
    }
}

#[test]
fn the_roles_of_a_group_are_not_copied_for_each_subgroup() {
    let names = Vec::from_iter((0..8_000).map(|it| it.to_string()));
    let below = Vec::from_iter(names.iter().map(|it| json!({"path": it})));
    let realm = json!({
        "realm": "r",
        "roles": {"realm": [{"name": "7"}]},
        "groups": [{"name": "g", "realmRoles": names, "subGroups": below}],
        "users": [{"id": "1", "email": "a@x", "groups": names}],
    });
    let rule = "rules = [{ if_role = '7', organisation = 'a' }]".to_owned();
    let files = [("users", realm.to_string()), ("mapping.toml", rule)];
    assert_eq!(person(&read_in_time(Format::Keycloak, &files)[0]).memberships.len(), 1);
}
