//! Vouching for many accounts of a directory at once.

use api::identity::v1::*;

use super::{
    invite::submit_signed_in,
    provisioning::{open, owner},
    *,
};

const PAGE: &str = "/platform/directories/d1/vouching";

fn row(id: &str, is_suggested: bool) -> VouchableAccount {
    let account =
        User { id: id.to_owned(), email: format!("{id}@staff.example"), ..Default::default() };
    VouchableAccount {
        account: Some(account),
        is_suggested,
        etag: "e1".to_owned(),
        ..Default::default()
    }
}

#[tokio::test]
async fn suggested_accounts_are_ticked_beside_their_claimants() {
    let double = owner().await;
    double.change_directory(|directory| directory.id = "d1".to_owned());
    for path in ["", "/conflicts", "/provisioning"] {
        let page = open(&double, &format!("/platform/directories/d1{path}")).await;
        page.says(&format!("href=\"{PAGE}\""));
        page.says(&format!("href=\"{PAGE}?bound=1\""));
    }
    open(&double, PAGE).await.says("There is no account to vouch for.");
    let alan = AccountClaim { display_name: "Alan <B>".to_owned(), ..Default::default() };
    let ann = VouchableAccount { scim_user: Some(alan), ..row("ann", false) };
    let contested = VouchableAccount { is_contested: true, ..row("eve", false) };
    double.vouchable_are(vec![ann, row("bob", true), contested], "");
    let page = open(&double, PAGE).await;
    for text in ["ann@staff.example", "Alan &#60;B&#62;", "opens the account for 14 days"] {
        page.says(text);
    }
    assert_eq!(page.text.matches(">By address<").count(), 1);
    page.says("d1/conflicts\">Decide its conflicts");
    page.does_not_say("eve e1");
    page.says("name=\"ticked\" value=\"bob e1\" checked");
    page.does_not_say("name=\"ticked\" value=\"ann e1\" checked");
    assert!(!double.last_request::<ListVouchableAccountsRequest>().show_bound);

    let kept = submit_signed_in(&double.gateway, PAGE, "kept.ticked=ann+e1").await;
    kept.says("name=\"ticked\" value=\"ann e1\" checked");
    kept.does_not_say("name=\"ticked\" value=\"bob e1\" checked");
    assert!(double.calls().iter().all(|call| !call.starts_with("vouch_for")));
}

#[tokio::test]
async fn short_pages_of_the_service_fill_a_page_of_a_hundred() {
    let double = owner().await;
    double.vouchable_are(vec![row("ann", true); 25], "p2");
    let page = open(&double, &format!("{PAGE}?bound=1")).await;
    assert_eq!(page.text.matches("name=\"ticked\"").count(), 100);
    page.says("?bound=1&#38;order=&#38;page_token=p2");
    let last = double.last_request::<ListVouchableAccountsRequest>();
    assert!(last.show_bound && last.page_size == 25, "{last:?}");
}

#[tokio::test]
async fn one_press_vouches_for_the_ticked_accounts_and_counts_the_skipped_ones() {
    let double = owner().await;
    let vouched = || {
        let vouches = double.last_request::<VouchForAccountsRequest>().vouches.into_iter();
        Vec::from_iter(vouches.map(|vouch| format!("{}:{}", vouch.user_id, vouch.etag)))
    };
    let form = "ticked=ann+e1&ticked=bob+old&ticked=eve+e3&shown=tom+e4";
    let path = format!("{PAGE}?bound=1&page_token=p1");
    let answer = submit_signed_in(&double.gateway, &path, form).await;
    assert_eq!(vouched(), ["ann:e1", "bob:old", "eve:e3"]);
    let page = open(&double, answer.header("location")).await;
    page.says("You have vouched for 2 accounts.");
    page.says("One account was skipped");
    let listed = double.last_request::<ListVouchableAccountsRequest>();
    assert!(listed.show_bound && listed.page_token == "p1", "{listed:?}");
    submit_signed_in(&double.gateway, PAGE, &format!("all=1&{form}")).await;
    assert_eq!(vouched(), ["tom:e4"]);
}

#[tokio::test]
async fn rest_lists_the_accounts_and_vouches_for_them() {
    let double = owner().await;
    double.vouchable_are(vec![row("ann", true)], "");
    let path = "/api/directories/d1/vouchable-accounts?show_bound=true";
    let listed = call(&double.gateway, "GET", path, "").await.json();
    assert_eq!(listed["accounts"][0]["etag"], "e1");
    assert!(listed["accounts"][0]["sign_in"].is_null());
    assert!(double.last_request::<ListVouchableAccountsRequest>().show_bound);
    let body = r#"{"vouches":[{"user_id":"ann","etag":"old"}]}"#;
    let answer = call(&double.gateway, "POST", "/api/directories/d1/vouches", body).await;
    assert_eq!(answer.json()["skipped_user_ids"][0], "ann");
    assert_eq!(double.last_request::<VouchForAccountsRequest>().directory_id, "d1");
}
