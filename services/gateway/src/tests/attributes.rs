//! The attributes of members, organisations and invitations.

use std::collections::BTreeMap;

use api::organisation::v1::*;

use super::{double::Double, *};

pub(super) fn pairs(pairs: &[(&str, &str)]) -> BTreeMap<String, String> {
    pairs.iter().map(|&(key, value)| (key.to_owned(), value.to_owned())).collect()
}

#[tokio::test]
async fn a_patch_sets_and_removes_single_attributes() {
    let double = Double::start().await;
    let patch = async |path: &str, body: &str| call(&double.gateway, "PATCH", path, body).await;
    let body = r#"{"attributes":{"room":"7","staff_id":null}}"#;
    let expected = pairs(&[("room", "7"), ("staff_id", "")]);
    patch("/api/organisations/o1/members/u1", body).await;
    let request = double.last_request::<UpdateMembershipRequest>();
    assert_eq!(request.update_mask.unwrap().paths, ["attributes"]);
    assert_eq!(request.membership.unwrap().attributes, expected);
    patch("/api/organisation-invitations/i1", body).await;
    let request = double.last_request::<UpdateInvitationRequest>();
    assert_eq!(request.invitation.unwrap().attributes, expected);
    for wrong in ["null", "[]", r#"{"room":7}"#] {
        let answer = patch("/api/organisations/o1", &format!(r#"{{"attributes":{wrong}}}"#)).await;
        answer.is_problem(StatusCode::BAD_REQUEST, "INVALID_ARGUMENT");
    }
}
