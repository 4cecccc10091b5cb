//! The logo and the colour of an organisation.

use api::{
    notification::v1::PreviewTemplateRequest,
    organisation::v1::{UpdateLogoRequest, UpdateOrganisationRequest},
};
use tonic::Status;

use super::{double::Double, *};

const CHOSEN_LOGO: (&str, &str) = ("logo\"; filename=\"logo.jpg", "jpeg");
/// The file as the organisation service has converted it.
const KEPT_LOGO: (&str, &str) = ("file_base64", "bG9nbw==");

async fn upload(double: &Double, fields: &[(&str, &str)]) -> Answer {
    double.permissions_are(&["organisations.update", "templates.read"]);
    let mut body = String::new();
    for (name, text) in fields.iter().chain(&[("present_colour", "#3d46b4")]) {
        body +=
            &format!("--b\r\nContent-Disposition: form-data; name=\"{name}\"\r\n\r\n{text}\r\n");
    }
    let request = Request::post("/organisations/o1/settings/look")
        .header("accept", "text/html")
        .header("cookie", "usher_session=dean")
        .header("sec-fetch-site", "same-origin")
        .header(CONTENT_TYPE, "multipart/form-data; boundary=b");
    send(&double.gateway, request.body(Body::from(body + "--b--\r\n")).unwrap()).await
}

#[tokio::test]
async fn a_preview_saves_nothing() {
    let double = Double::start().await;
    let form = [CHOSEN_LOGO, ("colour", "#0b5d4b"), ("preview", "1")];
    let page = upload(&double, &form).await;
    page.is_page(StatusCode::OK);
    page.says("href=&#34;/assets/colours/0b5d4b.css");
    page.says("src=&#34;data:image/png;base64,bG9nbw==");
    page.does_not_say("href=\"/assets/colours/0b5d4b.css");
    page.says("email-preview");
    let email = double.last_request::<PreviewTemplateRequest>();
    assert_eq!(email.colour, "#0b5d4b");
    assert_eq!(email.logo, b"logo");
    assert!(!double.calls().iter().any(|it| it.starts_with("update_")));

    double.refuse("preview_template", Status::internal("broken"));
    let page = upload(&double, &form).await;
    page.says("sign-in-preview");
    page.says("The sample email cannot be shown just now.");
}

#[tokio::test]
async fn a_refusal_offers_a_colour_and_keeps_the_logo() {
    let double = Double::start().await;
    let yellow = ("colour", "#ffcc00");
    let page = upload(&double, &[CHOSEN_LOGO, yellow]).await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("name=\"offered_colour\" value=\"#896d00\"");
    page.says("name=\"file_base64\" value=\"bG9nbw==\"");

    let saved = upload(&double, &[KEPT_LOGO, yellow, ("offered_colour", "#896d00")]).await;
    assert_eq!(saved.status, StatusCode::SEE_OTHER);
    assert_eq!(double.last_request::<UpdateLogoRequest>().png, b"logo");
    let organisation = double.last_request::<UpdateOrganisationRequest>().organisation.unwrap();
    assert_eq!(organisation.appearance.unwrap().colour, "#896d00");

    upload(&double, &[KEPT_LOGO, ("colour", "#3d46b4"), ("remove", "logo")]).await;
    assert!(double.last_request::<UpdateLogoRequest>().png.is_empty());
}

#[tokio::test]
async fn a_preview_refuses_a_wrong_logo() {
    let double = Double::start().await;
    let form = [CHOSEN_LOGO, ("colour", "#0b5d4b"), ("preview", "1")];
    double.refuse("preview_logo", Status::invalid_argument("too large"));
    let page = upload(&double, &form).await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("Choose a PNG or JPEG file");
    page.does_not_say("file_base64");

    double.refuse("preview_logo", Status::unavailable(""));
    upload(&double, &form).await.says("name=\"file_base64\" value=\"anBlZw==\"");
}
