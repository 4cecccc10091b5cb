//! Applies the manual's files for `usher apply` as they stand.

use std::fs;

use super::{code_blocks, read, up};

const SECRET: &str = "a-secret-of-the-manual-0123456789abcdef";

/// Applies the first TOML block of a page to an empty platform, which must then have this resource.
async fn apply(page: &str, variables: &[(&str, &str)], resource: &str) {
    let blocks = code_blocks(&read(page));
    let (_, file) = blocks.iter().find(|(language, _)| language == "toml").expect("a TOML block");
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("file.toml"), file).unwrap();

    let (_usher, ready) = up(folder.path(), &["--apply", "file.toml"], variables).await;

    assert!(ready["ids"][resource].is_string(), "{ready}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_file_that_introduces_usher_apply_is_valid() {
    let variables = [("SHOP_SECRET", SECRET), ("BILLING_SECRET", SECRET)];
    apply("docs/setup/apply.md", &variables, "invitations.first-owner").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_file_for_portals_and_subscribers_is_valid() {
    let secrets =
        ["ADMIN_SECRET", "PARTNERS_SECRET", "PUBLIC_SECRET", "SSO_SECRET", "LDAP_PASSWORD"];
    let mut variables = vec![("USHER_ORGANISATION_DEPTH", "4")];
    variables.extend(secrets.map(|name| (name, SECRET)));
    apply("docs/admin/portals.md", &variables, "invitations.first-owner").await;
}
