use testkit::{TestInfra, eventually};

use super::*;
use crate::{
    entity::organisation::PLATFORM,
    requests_and_reviews::access_requests::remind_and_expire::remind_and_expire, testing::reason,
    tree::organisations::tests::reserve,
};

testkit::on_both_databases!(the_staff_get_the_requests_for_a_reserved_role);

async fn the_staff_get_the_requests_for_a_reserved_role(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = &fixture.root("Trust").await;
    let operator = &fixture.operator();
    let support = &fixture.member("support@example.com", &PLATFORM.to_string(), &["support"]).await;
    let ada = &fixture.member("ada@example.com", root, &["user"]).await;
    let bob = &fixture.member("bob@example.com", root, &["user"]).await;
    let other = ask(ada, root, "admin").await.unwrap();
    let earlier = ask(ada, root, "approver").await.unwrap();
    let before = mails(&fixture, &[]).await.len();

    reserve(operator, root, &["approver"]).await.unwrap();
    let handed_over = eventually("the request is with the staff", async || {
        remind_and_expire(&fixture.service).await.unwrap();
        Some(row(&fixture, &earlier.id).await).filter(|row| row.no_approvers)
    })
    .await;
    assert_eq!(handed_over.next_change_at, Some(handed_over.remind_at));
    let later = ask(bob, root, "approver").await.unwrap();
    let sent = mails(&fixture, &[operator, support]).await.split_off(before);
    let asked = sent.iter().filter(|(mail, _)| *mail == AccessRequestMail::Asked);
    let recipients = Vec::from_iter(asked.map(|(_, recipient)| recipient));
    assert_eq!(recipients, [&operator.email, &support.email].repeat(2));

    for request in [earlier, later] {
        assert_eq!(reason(approve(owner, &request.id).await), "GRANT_CEILING_EXCEEDED");
        assert_eq!(reason(reject(owner, &request.id).await), "GRANT_CEILING_EXCEEDED");
        approve(support, &request.id).await.unwrap();
    }
    approve(owner, &other.id).await.unwrap();
    assert_eq!(roles(&fixture, bob, root).await, ["approver", "user"]);
}
