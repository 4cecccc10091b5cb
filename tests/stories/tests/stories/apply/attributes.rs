//! A file sets some attributes, and a tenant others.

use serde_json::json;

use super::{Pipeline, embedded};

const FILE: &str = "
[organisations.acme]
display_name = 'Acme'
attributes = { platform.plan = 'gold ', trial = '' }

[applications.shop]
organisation = 'acme'
display_name = 'Shop'
attribute_keys = ['platform.plan', 'institution']

[service_accounts.billing]
secret = { env = 'SHOP_SECRET' }
memberships.acme = { roles = ['user'], attributes.team = 'finance' }
";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_file_changes_only_the_attributes_that_it_names() {
    let platform = embedded().await;
    let pipeline = Pipeline::new(&platform, FILE);
    let path = format!("/api/organisations/{}", pipeline.ids().await["organisations.acme"]);
    let owner = platform.owner().await;
    owner
        .patch(&path, &json!({ "attributes": { "region": "North", "trial": "yes" } }))
        .await
        .expect(200);

    pipeline.write(&FILE.replace("finance", "sales"));
    let plan = pipeline.expect(0, &[]).await;
    assert!(plan.contains("2 to change") && !plan.contains("North"), "{plan}");
    let stored = owner.get(&path).await.expect(200);
    assert_eq!(stored["attributes"], json!({ "platform.plan": "gold", "region": "North" }));
    let plan = pipeline.expect(0, &[]).await;
    assert!(plan.contains("0 to change"), "{plan}");
}
