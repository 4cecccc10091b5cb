//! Applications keep the client IDs that they had at another provider.

use super::*;

const MILL: &str = r#"
[organisations.mill]
display_name = "Mill"

[applications.phone]
organisation = "mill"
display_name = "Phone"
client_id = "mill-phone"
public = true
redirect_urls = ["${DEV_URL:-}", "https://phone.example/back"]
"#;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_file_and_the_form_keep_a_client_id() {
    let platform = embedded().await;
    let pipeline = Pipeline::new(&platform, MILL);
    let ids = pipeline.ids().await;
    pipeline.expect(0, &["--dry-run"]).await;
    let owner = platform.owner().await;
    let path = format!("/api/applications/{}", ids["applications.phone"]);
    let phone = owner.get(&path).await.expect(200);
    assert_eq!(phone["client_id"], "mill-phone");
    assert_eq!(phone["redirect_urls"], json!(["https://phone.example/back"]));
    for (old, new, error) in
        [("mill-phone", "other", "cannot be changed"), ("https://", "", "item 2")]
    {
        pipeline.write(&MILL.replace(old, new));
        let output = pipeline.expect(1, &[]).await;
        assert!(output.contains(error), "{output}");
    }

    let second_owner = "ada@example.com";
    platform.member(&owner, &kernel::Uuid::nil().to_string(), second_owner, "owner").await;
    let browser = platform.anonymous();
    let cookie = browser.sign_in_at_the_page(second_owner, PASSWORD).await;
    let url =
        browser.url(&format!("/organisations/{}/applications/new", ids["organisations.mill"]));
    let form = [
        ("display_name", "Till"),
        ("client_id", "mill-till"),
        ("jwt_access_tokens", "yes"),
        ("api_application_id", ids["applications.phone"].as_str()),
    ];
    for expected in [r#"value="mill-phone" readonly"#, "a client ID that was used before"] {
        let page = browser.submit_with_cookie(&url, &form, &cookie).await.page;
        assert!(page.contains(r#"value="mill-till""#) && page.contains(expected), "{page}");
    }
    pipeline.write(&format!(
        "{MILL}[applications.till]\norganisation = 'mill'\nclient_id = 'mill-till'"
    ));
    assert!(pipeline.expect(0, &[]).await.contains("1 to adopt"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_changed_secret_without_a_version_is_not_in_force() {
    let platform = embedded().await;
    let file = MILL.replace("public = true", "client_secret = { env = 'SHOP_SECRET' }");
    let mut pipeline = Pipeline::new(&platform, &file);
    pipeline.expect(0, &[]).await;
    pipeline.variables.push((SHOP_SECRET.0, format!("{}+", SHOP_SECRET.1)));
    let plan = pipeline.expect(0, &[]).await;
    assert!(plan.contains("not in force"), "{plan}");
}
