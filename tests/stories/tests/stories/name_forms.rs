//! A given and a family name on their way through the forms.

use serde_json::{Value, json};
use stories::{OWNER, PASSWORD, Platform};
use testkit::eventually;

use crate::openid::scene::text;

const MARIA: &str = "maria@example.com";

fn name(person: &Value) -> String {
    ["given_name", "family_name", "display_name"].map(|it| text(&person[it])).join("|")
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_name_is_confirmed_changed_and_corrected() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let other = owner.create_organisation("Other", None).await;
    let school = owner.create_organisation("School", None).await;
    let mut link = String::new();
    for (count, organisation, last_name) in [(1, &other, "Foreign"), (2, &school, "van der Berg")] {
        let body = json!({ "organisation_id": organisation, "email": MARIA, "first_name": "Maria", "last_name": last_name });
        owner.post("/api/organisation-invitations", &body).await.expect(201);
        link = platform.nth_link_mailed_to(MARIA, count).await;
    }
    let (_, page) = owner.open(&link).await;
    assert!(page.contains(r#"value="Maria" autocomplete="given-name""#), "{page}");
    assert!(page.contains(r#"value="van der Berg" autocomplete="family-name""#), "{page}");
    assert!(!page.contains("Foreign") && !page.contains("display_name"), "{page}");

    let form = [
        ("given_name", "Maria"),
        ("family_name", "van der Berg"),
        ("password", PASSWORD),
        ("password_again", PASSWORD),
    ];
    let cookie =
        owner.submit_with_cookie(&format!("{link}/enrol"), &form, "").await.cookie.unwrap();
    let members = format!("/organisations/{school}/members");
    let member = async || {
        owner.get(&format!("/api{members}?query=maria@")).await.expect(200)["members"][0].take()
    };
    let joined = member().await;
    assert_eq!(name(&joined), "Maria|van der Berg|Maria van der Berg", "at once");
    let becomes = async |expected: &str| {
        eventually(expected, async || (name(&member().await) == expected).then_some(())).await;
    };

    // An exported list can be imported again.
    let admin = owner.sign_in_at_the_page(OWNER, PASSWORD).await;
    let file = owner.open_with_cookie(&format!("{members}.csv"), &admin).await;
    assert!(file.contains(",Maria,van der Berg"), "{file}");
    let imports = format!("/api/organisations/{other}/invitation-imports");
    let upload = json!({ "file_name": "members.csv", "content": file });
    let import = owner.post(&imports, &upload).await.expect(201);
    let rows = owner
        .get(&format!("/api/invitation-imports/{}/rows", text(&import["id"])))
        .await
        .expect(200);
    assert!(rows.to_string().contains(r#""display_name":"Maria van der Berg""#), "{rows}");

    let page = owner.open_with_cookie("/account", &cookie).await;
    assert!(page.contains(r#"value="" autocomplete="name""#), "it follows the parts: {page}");
    for (form, expected) in [
        (&[("given_name", "Maria"), ("family_name", "")][..], "Maria||Maria"),
        (&[("given_name", "Maria"), ("display_name", "Dr Maria")], "Maria||Dr Maria"),
        (&[("display_name", "Mia de Wit")], "||Mia de Wit"),
    ] {
        owner.submit_with_cookie(&owner.url("/account"), form, &cookie).await;
        becomes(expected).await;
    }

    let path = format!("{members}/{}", text(&joined["user_id"]));
    let form = [("given_name", "Mia"), ("family_name", "de Wit")];
    let proposed =
        owner.submit_with_cookie(&owner.url(&format!("{path}/name")), &form, &admin).await;
    assert_eq!(proposed.status, 200, "{}", proposed.page);
    let link = eventually("the proposal arrives", async || {
        let texts = platform.texts_mailed_to(MARIA).await.join(" ");
        texts.split_whitespace().find(|word| word.contains("/confirm-name/")).map(str::to_owned)
    })
    .await;
    let (_, page) = owner.open(&link).await;
    assert!(page.contains("Last name: <strong>de Wit</strong>"), "{page}");
    owner.submit(&link, &[]).await;
    becomes("Mia|de Wit|Mia de Wit").await;
    let same = json!({ "given_name": "Mia", "family_name": "de Wit" });
    let refused = owner.post(&format!("/api{path}/propose-name"), &same).await.expect(400);
    assert!(refused.to_string().contains("another name"), "{refused}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn required_names_in_a_list_need_a_comma() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let school = owner.create_organisation("School", None).await;
    let policy = json!({ "invitation_policy": { "required_fields": ["first_name", "last_name"] } });
    owner.patch(&format!("/api/organisations/{school}"), &policy).await.expect(200);
    let cookie = owner.sign_in_at_the_page(OWNER, PASSWORD).await;
    let people = "Al Li <al@example.com>; Jo Fox <jo@example.com>; Berg, Maria <maria@example.com>";
    let form = [("email", people), ("role", "user")];
    let url = owner.url(&format!("/invite/{school}"));
    let page = owner.submit_with_cookie(&url, &form, &cookie).await.page;
    assert_eq!(page.matches("#email\">This organisation needs the name").count(), 1, "{page}");
    assert!(platform.nth_mail_to(MARIA, 1).await.contains("Maria Berg"));

    // The summary names each empty field, also beside a missing role.
    let page = owner.submit_with_cookie(&url, &[("email", "al@example.com")], &cookie).await.page;
    for link in [
        "#role\">Choose a role",
        "#first_name\">Enter the first name",
        "#last_name\">Enter the last name",
    ] {
        assert!(page.contains(link), "{link}: {page}");
    }
}
