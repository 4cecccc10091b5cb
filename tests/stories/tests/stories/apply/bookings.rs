//! A file books a limited application, and staff go on at its page.

use stories::PASSWORD;

use super::{Pipeline, embedded};

const FILE: &str = "
[organisations.acme]
display_name = 'Acme'
bookings.reports = {}

[organisations.globex]
display_name = 'Globex'

[applications.reports]
organisation = 'platform'
display_name = 'Reports'
for_organisations_below = true
limited = true

[service_accounts.export]
secret = { env = 'SHOP_SECRET' }
memberships.acme = { roles = ['user'], access.reports.roles = ['user'] }
";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_file_and_the_page_book_a_limited_application() {
    let platform = embedded().await;
    let pipeline = Pipeline::new(&platform, &FILE.replace("'platform'", "'acme'"));
    let errors = pipeline.expect(1, &[]).await;
    for text in ["expected an application of the platform", "can be limited"] {
        assert!(errors.contains(text), "{errors}");
    }
    pipeline.write(FILE);
    let ids = pipeline.ids().await;
    let acme = ids["organisations.acme"].as_str();
    let globex = ids["organisations.globex"].as_str();
    let reports = ids["applications.reports"].as_str();
    // A file that does not name the setting leaves it on, as the lists below show.
    pipeline.write(&FILE.replace("for_organisations_below = true", ""));
    let plan = pipeline.expect(0, &[]).await;
    assert!(plan.contains("0 to create"), "{plan}");

    let owner = platform.owner().await;
    let top = kernel::Uuid::nil().to_string();
    platform.member(&owner, &top, "sam@example.com", "admin").await;
    let cookie = owner.sign_in_at_the_page("sam@example.com", PASSWORD).await;
    let path = format!("/organisations/{top}/applications/{reports}/customers");
    for (query, field, value, root, count) in [
        ("glob", "book", globex, globex, 1),
        ("", "cancel", acme, acme, 0),
        ("", "limited", "no", acme, 1),
        ("", "limited", "yes", acme, 0),
    ] {
        let page = owner.open_with_cookie(&format!("{path}?query={query}"), &cookie).await;
        assert!(page.contains(&format!("name=\"{field}\" value=\"{value}\"")), "{page}");
        owner.submit_with_cookie(&owner.url(&path), &[(field, value)], &cookie).await;
        let listed =
            owner.get(&format!("/api/organisations/{root}/applications")).await.expect(200);
        assert_eq!(listed["applications"].as_array().map(Vec::len), Some(count), "{field}");
    }
    let listed = owner.get(&format!("/api/applications/{reports}/bookings")).await.expect(200);
    assert_eq!(listed["bookings"][0]["organisation_display_name"], "Globex");
}
