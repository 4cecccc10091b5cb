//! Organisations that take only people of a directory.

use super::*;
use crate::openid::scene::ADA;

const REFUSED: &str = "PASSWORD_ACCOUNTS_REFUSED";

async fn set_rule(by: &Client, organisation: &str, rule: &str) -> stories::Answer {
    by.patch(
        &format!("/api/organisations/{organisation}"),
        &json!({"sign_in_policy": {"password_accounts": rule}}),
    )
    .await
}

impl Staff {
    /// Invites [`GRACE`] as soon as the organisation service knows the domain. Returns her link.
    async fn invite_as_staff(&self) -> String {
        eventually("the domain", async || {
            (self.scene.owner.try_invite(&self.scene.trust, GRACE, "user").await.status == 201)
                .then_some(())
        })
        .await;
        self.scene.platform.link_mailed_to(GRACE).await
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL: cargo xtask test --all"]
async fn the_rule_counts_for_new_people_and_spares_members_at_other_domains() {
    let staff = Staff::on(Platform::on_postgres().await).await;
    let Scene { owner, platform, trust, school, .. } = &staff.scene;
    let eve = platform
        .member(owner, school, "eve@example.com", "user")
        .await
        .get("/api/me")
        .await
        .expect(200)["id"]
        .clone();
    owner.invite(trust, "early@example.com", "user").await;
    set_rule(owner, trust, "refused").await.expect(200);

    for organisation in [trust, school] {
        assert_eq!(
            owner.try_invite(organisation, "new@example.com", "user").await.reason(),
            REFUSED
        );
    }
    assert_eq!(
        owner
            .post(&format!("/api/organisations/{trust}/members"), &json!({"user_id": eve}))
            .await
            .reason(),
        REFUSED
    );
    platform.anonymous().sign_in(ADA, PASSWORD).await;
    let early = platform.link_mailed_to("early@example.com").await;
    assert_eq!(platform.anonymous().enrol(&early, "Early Bird", PASSWORD).await.0, 200);

    // Staff cannot get around their directory with a password.
    let link = staff.invite_as_staff().await;
    let mut browser = staff.browser();
    assert!(!browser.open(&format!("{link}/accept?way=password")).await.body.contains("password"));
    let (status, page) = platform.anonymous().enrol(&link, "Grace Hopper", PASSWORD).await;
    assert_eq!(status, 409);
    assert!(page.contains("Sign in with Entra and accept"), "{page}");
    staff.entra.answer_with(vouched("grace", GRACE), Signature::Genuine);
    assert_says(&browser.submit(&format!("{link}/directory"), &[]).await, 200, "Welcome");

    owner.delete(&staff.path).await.expect(204);
    let invite = async || owner.try_invite(school, GRACE, "admin").await;
    eventually("the end of the domain", async || {
        (invite().await.body["reason"] == REFUSED).then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn only_a_manager_above_allows_password_accounts_again() {
    let staff = Staff::set().await;
    let Scene { owner, platform, trust, school, .. } = &staff.scene;
    let head = platform.member(owner, school, "head@example.com", "admin").await;
    let above = platform.member(owner, trust, "above@example.com", "user").await;
    set_rule(owner, &kernel::Uuid::nil().to_string(), "refused").await.expect(200);
    assert_eq!(head.try_invite(school, "eve@example.com", "user").await.reason(), REFUSED);
    let asked = above
        .post(
            "/api/access-requests",
            &json!({"organisation_id": school, "role": "admin", "reason": "I teach there."}),
        )
        .await;
    assert_eq!(asked.reason(), REFUSED);

    assert_eq!(set_rule(&head, school, "allowed").await.reason(), "SIGN_IN_POLICY_LOOSER");
    set_rule(owner, school, "allowed").await.expect(200);
    head.invite(school, "eve@example.com", "user").await;
    assert_eq!(owner.try_invite(trust, "eve@example.com", "user").await.reason(), REFUSED);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn an_old_invitation_or_session_does_not_get_around_the_rule() {
    let mut staff = Staff::set().await;
    staff.with_password().await;
    let link = staff.invite_again(GRACE).await;
    let old = staff.scene.owner.invite(&staff.scene.school, "old@example.com", "user").await;
    set_rule(&staff.scene.owner, &staff.scene.school, "refused").await.expect(200);
    let mut browser = staff.browser();
    browser.sign_in_with_password(GRACE).await;
    assert_says(&browser.open(&link).await, 200, "Sign in with Entra and accept");

    let path = format!("/api/organisation-invitations/{old}/reissue");
    staff.scene.owner.post(&path, &json!({})).await.expect(200);
    staff.scene.pass(kernel::Duration::days(3)).await;
    assert_eq!(staff.scene.owner.post(&path, &json!({})).await.reason(), REFUSED);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_password_from_another_tenants_invitation_does_not_evade_the_rule() {
    let staff = Staff::set().await;
    let Scene { owner, platform, trust, .. } = &staff.scene;
    set_rule(owner, trust, "refused").await.expect(200);
    let link = staff.invite_as_staff().await;
    let club = owner.create_organisation("Club", None).await;
    owner.invite(&club, GRACE, "user").await;
    platform.clock.as_ref().expect("a clock").advance(kernel::Duration::seconds(1));
    let other = platform.nth_link_mailed_to(GRACE, 2).await;
    assert_eq!(platform.anonymous().enrol(&other, "Grace Hopper", PASSWORD).await.0, 200);

    let mut browser = staff.browser();
    browser.sign_in_with_password(GRACE).await;
    let refused = browser.submit(&format!("{link}/accept"), &[]).await;
    assert_says(&refused, 403, "Connect your work account first");
    staff.entra.answer_with(vouched("grace", GRACE), Signature::Genuine);
    let mut browser = staff.browser();
    assert_says(&browser.submit(&format!("{link}/directory"), &[]).await, 200, PROOF);
    browser.prove_with_password().await;
    assert_says(&browser.submit(&format!("{link}/accept"), &[]).await, 200, "Welcome");
}
