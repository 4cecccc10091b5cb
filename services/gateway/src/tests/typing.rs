//! Tests of names as people type and paste them.

use gateway_web::{markup, translate_with};
use tonic::Code;

use super::{
    double::Double,
    invite::{browse_signed_in, refusal, submit_signed_in},
    submit,
};

#[tokio::test]
async fn a_last_name_is_kept_when_the_form_comes_back() {
    let double = Double::start().await;
    let refused = refusal(Code::FailedPrecondition, "DOMAIN_NOT_ALLOWED", &[]);
    double.refuse("CreateInvitation", refused);
    let form = "role=teacher&email=\"de la Cruz, Ana\" <ana@x.org>";
    let page = submit_signed_in(&double.gateway, "/invite/o1", form).await;
    page.says(">de la Cruz, Ana &#60;ana@x.org&#62;</textarea>");
}

#[tokio::test]
async fn a_name_from_right_to_left_is_isolated_and_its_field_is_unchanged() {
    let double = Double::start().await;
    browse_signed_in(&double.gateway, "/account").await.does_not_say("<bdi>");
    double.change_user(|user| user.display_name = "נועה <2>".to_owned());
    let page = browse_signed_in(&double.gateway, "/account").await;
    page.says("<bdi>נועה &#60;2&#62;</bdi>");
    page.says("value=\"נועה &#60;2&#62;\"");
    page.says("dir=\"auto\"");
    page.does_not_say("\u{2068}");
}

#[test]
fn a_name_from_right_to_left_is_isolated_in_a_sentence_but_not_in_a_file() {
    let markup = kernel::isolate_in_html(markup("signed-in-as", "person", "ليلى"));
    assert_eq!(markup, "You are signed in as <strong><bdi>ليلى</bdi></strong>.");
    let sentence = translate_with("person-writes", "person", "ليلى");
    assert!(sentence.starts_with("\u{2068}ليلى\u{2069} writes"), "{sentence}");
    assert!(gateway_web::csv::row([sentence]).starts_with("ليلى writes"));
}

#[tokio::test]
async fn a_wrong_part_of_a_name_is_marked_and_kept() {
    let double = Double::start().await;
    let long = "x".repeat(150);
    for (form, field) in [
        ("given_name=Ada&family_name=a%0Ab".to_owned(), "family_name"),
        (format!("given_name=Ada{long}&family_name={long}"), "display_name"),
    ] {
        let page = submit(&double.gateway, "/invitations/t1/enrol", &form).await;
        page.says(&format!("id=\"{field}-error\""));
        page.says("name=\"given_name\" type=\"text\" value=\"Ada");
        page.does_not_say("#given_name");
    }
}

#[tokio::test]
async fn an_international_address_is_shown_and_typed_as_written() {
    let double = Double::start().await;
    double.change_user(|user| user.email = "max@xn--mller-kva.example".to_owned());
    let page = browse_signed_in(&double.gateway, "/account").await;
    page.says(">max@müller.example<");
    page.says("value=\"max@müller.example\"");
    page.says("inputmode=\"email\"");
    page.does_not_say("xn--");
    page.does_not_say("type=\"email\"");
}
