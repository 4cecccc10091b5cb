//! Messages as JSON.

use api::{
    descriptors::{Json, reflect},
    identity::v1::*,
    notification::v1::*,
    organisation::v1::*,
};
use prost::Name;
use prost_types::Timestamp;
use serde_json::{Value, json};

fn text(message: &impl Name) -> String {
    serde_json::to_string(&Json::of(&reflect(message))).unwrap()
}

fn json(message: &impl Name) -> Value {
    serde_json::from_str(&text(message)).unwrap()
}

#[test]
fn an_answer_has_all_public_fields_in_the_order_of_the_proto() {
    let member = Membership {
        user_id: "u".to_owned(),
        roles: vec!["admin".to_owned()],
        state: MembershipState::NotYetValid.into(),
        valid_from: Some(Timestamp { seconds: 1_716_912_730, nanos: 831_000_000 }),
        organisation_display_name: "ABC".to_owned(),
        ..Default::default()
    };
    assert_eq!(
        text(&member),
        concat!(
            r#"{"organisation_id":"","user_id":"u","email":"","display_name":"","roles":["admin"],"#,
            r#""created_at":null,"status":"not_yet_valid","valid_from":"2024-05-28T16:12:10.831Z","#,
            r#""expires_at":null,"etag":"","invitation_id":null,"is_service_account":false,"#,
            r#""organisation_display_name":"ABC","role_display_names":[],"applications":[],"#,
            r#""last_sign_in_date":null,"has_mfa":null,"updated_at":null,"email_unverified":false,"#,
            r#""role_origins":[],"invitation_diagnosis":null,"#,
            r#""given_name":"","family_name":"","time_zone":"","attributes":{},"offered_applications":[]}"#
        )
    );
}

#[test]
fn bytes_are_base64_and_large_numbers_stay_numbers() {
    let record = json(&AuditRecord { sequence: 1 << 40, hash: vec![255, 0], ..Default::default() });
    assert_eq!(record["sequence"], json!(1_i64 << 40));
    assert_eq!(record["hash"], "/wA=");
    assert_eq!(json(&AuditRecord::default())["sequence"], Value::Null);
}

#[test]
fn a_conflict_without_a_second_account_shows_null() {
    let conflict = json(&api::identity::v1::DirectoryConflict::default());
    assert_eq!(conflict.get("own_account"), Some(&Value::Null));
}

#[test]
fn a_service_of_another_version_is_understood() {
    assert_eq!(json(&User { status: 99, ..Default::default() })["status"], "unknown");
}

#[test]
fn released_forms_stay() {
    let sender = Sender { reply_to: "a@example.com".to_owned(), ..Default::default() };
    let sender = json(&GetSenderResponse { sender: Some(sender), ..Default::default() });
    assert_eq!(sender["reply_to"], "a@example.com");
    let skipped_lines = vec![InvitationImportSkippedLine { line: 3, text: "Total".to_owned() }];
    let import = json(&InvitationImport { skipped_lines, ..Default::default() });
    assert_eq!(import["skipped_lines"], json!([3]));
    let policy = &json(&Organisation::default())["invitation_policy"];
    assert_eq!(policy["existing_account"], "inherit");
}

#[test]
fn an_own_invitation_has_each_field_once() {
    let roles = vec!["approver".to_owned(), "user".to_owned()];
    let own = OwnInvitation {
        invitation: Some(Invitation { roles, ..Default::default() }),
        inviter_display_name: "Grace".to_owned(),
        ..Default::default()
    };
    assert_eq!(text(&own).matches("inviter_display_name").count(), 1);
    assert_eq!(json(&own)["inviter_display_name"], "Grace");
    assert_eq!(json(&own)["role"], "approver user");
}
