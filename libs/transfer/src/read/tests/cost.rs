//! Files that are made to take much time or memory.

use serde_json::json;

use super::*;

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
