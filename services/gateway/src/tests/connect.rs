//! The page with which a developer connects an application.

use super::{double::Double, invite::browse_signed_in, *};

#[tokio::test]
async fn a_manager_sees_snippets_and_claims() {
    let double = Double::start().await;
    let path = "/organisations/o1/applications/a1/connect";
    double.permissions_are(&["organisations.read"]);
    assert_eq!(browse_signed_in(&double.gateway, path).await.status, StatusCode::FORBIDDEN);

    double.permissions_are(&["organisations.read", "applications.manage"]);
    let page = browse_signed_in(&double.gateway, path).await;
    page.is_page(StatusCode::OK);
    page.says("Nobody has signed in yet.");
    page.says("id=\"snippet-other\"");
    page.says("clientId: &#34;a1&#34;");
    page.says("ends with /auth/callback/usher");
    page.says("&#34;email_verified&#34;: true");
}
