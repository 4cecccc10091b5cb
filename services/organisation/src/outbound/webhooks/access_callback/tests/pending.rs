use api::organisation::v1::{CheckAccessWebhookRequest, CreateApplicationRequest};
use kernel::Duration;
use testkit::{
    TestInfra, eventually,
    proxy::{Mode, Proxy},
};

use super::Scene;
use crate::{
    applications::tests::{grant, new},
    testing::{Account, reason},
};

testkit::on_both_databases!(a_webhook_is_pending_until_it_is_answered_or_old);

async fn a_webhook_is_pending_until_it_is_answered_or_old(test_infra: TestInfra) {
    let Scene { fixture, owner, ada, trust, application, sink, .. } = Scene::set(test_infra).await;
    let (proxy, access_url) = Proxy::before(&application.access_url).await;
    let request = CreateApplicationRequest {
        display_name: "Staffbook".to_owned(),
        callback_hosts: vec![proxy.address().to_string()],
        access_url,
        ..new(&application.organisation_id)
    };
    let created = owner.applications().create_application(request).await.unwrap();
    let id = created.into_inner().application.unwrap().id;
    let about = |person: &Account| CheckAccessWebhookRequest {
        application_id: id.clone(),
        user_id: person.id.to_string(),
    };
    let is_pending = async |person: &Account| {
        let mut identity = fixture.account("identity", "clients.read").applications();
        identity.check_access_webhook(about(person)).await.unwrap().into_inner().is_pending
    };
    let grant_while_cut = async |email: &str| {
        let person = fixture.member(email, &trust, &["user"]).await;
        proxy.set(Mode::Cut);
        let request = grant(&id, &trust, &person, &[]);
        owner.applications().grant_application_access(request).await.unwrap();
        assert!(is_pending(&person).await);
        assert!(!is_pending(&ada).await, "nobody waits for another person's webhook");
        person
    };
    assert_eq!(
        reason(owner.applications().check_access_webhook(about(&ada)).await),
        "SCOPE_MISSING"
    );

    for (email, status) in [("ben@example.com", 200), ("cleo@example.com", 410)] {
        sink.answer(status, "");
        let person = grant_while_cut(email).await;
        proxy.set(Mode::Pass);
        eventually("the answer", async || (!is_pending(&person).await).then_some(())).await;
    }

    let dan = grant_while_cut("dan@example.com").await;
    fixture.pass(Duration::seconds(61));
    assert!(!is_pending(&dan).await);
}
