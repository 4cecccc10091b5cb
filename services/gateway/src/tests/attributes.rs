//! The attributes of members, organisations and invitations.

use std::collections::BTreeMap;

use api::organisation::v1::*;
use tonic::Code;

use super::{
    double::Double,
    invite::{browse_signed_in, submit_signed_in},
    *,
};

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

#[tokio::test]
async fn a_members_page_saves_only_the_changed_attributes() {
    let double = Double::start().await;
    let attributes = pairs(&[("room", "<b>7")]);
    double.member_is(Membership { user_id: "u2".to_owned(), attributes, ..Default::default() });
    let path = "/organisations/o1/members/u2/attributes";
    let page = browse_signed_in(&double.gateway, path).await;
    page.says("<dt>room</dt>");
    page.does_not_say("<b>7");

    let save = async |typed: &str| {
        let form = format!("etag=3&shown_attributes=a=1%0D%0Ab=2&attributes={typed}");
        submit_signed_in(&double.gateway, path, &form).await
    };
    assert_eq!(save("a=1%0D%0Ac+=+x=y").await.status, StatusCode::SEE_OTHER);
    let member = double.last_request::<UpdateMembershipRequest>().membership.unwrap();
    assert_eq!((member.attributes, &*member.etag), (pairs(&[("b", ""), ("c", "x=y")]), "3"));

    let stale =
        service::refusal("organisation.usher", Code::Aborted, "ETAG_MISMATCH", "No.", &[], None);
    double.refuse("update_membership", stale);
    for (typed, sentence) in [
        ("room", "an equals sign"),
        ("Room=7", "small letters"),
        ("a=1\na=2", "repeats a key"),
        ("a=5", "Somebody else"),
    ] {
        let page = save(typed).await;
        page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
        page.says(sentence);
        page.says(&format!(">{typed}</textarea>"));
    }
}

#[tokio::test]
async fn a_tenant_only_reads_the_platforms_attributes() {
    let double = Double::start().await;
    double.permissions_are(&["organisations.read", "organisations.update"]);
    let path = "/organisations/o1/settings/attributes";
    let page = browse_signed_in(&double.gateway, path).await;
    page.says(">region = North</textarea>");
    page.says("<dt>platform.plan</dt>");
    submit_signed_in(&double.gateway, path, "shown_attributes=region=North&attributes=").await;
    let organisation = double.last_request::<UpdateOrganisationRequest>().organisation.unwrap();
    assert_eq!(organisation.attributes, pairs(&[("region", "")]));
}

#[tokio::test]
async fn an_applications_form_sets_and_clears_its_keys() {
    let double = Double::start().await;
    for (form, expected) in [("attribute_keys=", 0), ("attribute_keys=a%0D%0Ab", 2)] {
        submit_signed_in(&double.gateway, "/organisations/o1/applications/a1/settings", form).await;
        let request = double.last_request::<UpdateApplicationRequest>();
        let is_sent = request.update_mask.unwrap().paths.contains(&"attribute_keys".to_owned());
        let keys = request.application.unwrap().attribute_keys;
        assert_eq!(is_sent.then_some(keys.len()), Some(expected), "{form}");
    }
}

#[tokio::test]
async fn inviting_again_keeps_the_attributes() {
    let double = Double::start().await;
    double.change(|it| it.attributes = pairs(&[("room", "7")]));
    browse_signed_in(&double.gateway, "/organisations/o1/invitations/i1")
        .await
        .says("room = <bdi>7");
    browse_signed_in(&double.gateway, "/invite/o1?again=i1").await.says(">room = 7</textarea>");
    let form = "email=ada@example.com&role=user&attributes=room";
    submit_signed_in(&double.gateway, "/invite/o1", form).await.says("an equals sign");
    submit_signed_in(&double.gateway, "/invite/o1", &format!("{form}=7")).await;
    let invitation = double.created().remove(0).invitation.unwrap();
    assert_eq!(invitation.attributes, pairs(&[("room", "7")]));
}
