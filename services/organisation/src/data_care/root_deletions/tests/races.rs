//! Another tenant adds a person whose account a deletion is about to erase.

use api::organisation::v1::{CreateInvitationRequest, Invitation};
use kernel::Duration;
use sea_orm::entity::prelude::*;
use testkit::TestInfra;
use tonic::Code;

use super::{Scene, finish, map_staff, remains::schedule_with_erasure};
use crate::{
    data_care::root_deletions::orphans::mark,
    entity::invitation,
    foundation::grants::Holding,
    invitations::tests::reissue,
    testing::{TestService, add_unchecked},
    tree::organisations::tests::locks::{behind, hold, release},
};

testkit::on_both_databases!(
    nobody_joins_while_their_account_may_be_erased,
    only_a_new_directory_keeps_the_account,
);

async fn invite(fixture: &TestService, organisation: &str, email: &str) -> Code {
    let invitation = Some(Invitation {
        organisation_id: organisation.to_owned(),
        email: email.to_owned(),
        ..Default::default()
    });
    let request = CreateInvitationRequest { invitation, ..Default::default() };
    let answer = fixture.operator().invitations().create_invitation(request).await;
    answer.map_or_else(|status| status.code(), |_| Code::Ok)
}

async fn nobody_joins_while_their_account_may_be_erased(test_infra: TestInfra) {
    let Scene { fixture, owner, root, other, .. } = Scene::set(test_infra).await;
    let expired = fixture.invite(&fixture.operator(), &other, &owner.email).await;
    let expire = invitation::Entity::update_many()
        .col_expr(invitation::Column::State, Expr::value(invitation::State::Expired))
        .filter(invitation::Column::Id.eq(expired.parse::<Uuid>().unwrap()));
    expire.exec(fixture.service.database.write()).await.unwrap();
    schedule_with_erasure(&fixture, &root).await;
    // The double of the identity service keeps the account.
    finish(&fixture).await;

    let join = async || {
        let tx = fixture.service.database.begin().await.unwrap();
        let place = other.parse().unwrap();
        let clock = &fixture.service.clock;
        add_unchecked(&tx, owner.id, place, false, Holding::default(), clock).await.is_ok()
    };
    assert!(!join().await);
    assert_eq!(invite(&fixture, &other, &owner.email).await, Code::Unavailable);
    assert_eq!(reissue(&fixture.operator(), &expired).await.unwrap_err().code(), Code::Unavailable);

    fixture.pass(Duration::minutes(2));
    assert_eq!(invite(&fixture, &other, &owner.email).await, Code::Ok);
    assert!(join().await);
}

async fn only_a_new_directory_keeps_the_account(test_infra: TestInfra) {
    let Scene { fixture, owner, root, school, .. } = Scene::set(test_infra).await;
    let ada = fixture.member("ada@example.com", &school, &["user"]).await;
    fixture.provision(&owner, map_staff(&fixture, &school).await, true).await;
    schedule_with_erasure(&fixture, &root).await;
    fixture.provision(&ada, fixture.directory().await, true).await;
    finish(&fixture).await;
    assert_eq!([owner.id, ada.id].map(|id| fixture.purges(&id.to_string())), [1, 0]);
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn of_an_erasure_and_an_invitation_only_the_first_succeeds() {
    let Scene { fixture, owner, root, school, other } =
        Scene::set(TestInfra::postgres().await).await;
    let ada = fixture.member("ada@example.com", &school, &["user"]).await;
    let root: Uuid = root.parse().unwrap();
    let until = fixture.now() + Duration::minutes(2);

    let tx = testkit::begin_blocking(&fixture.service.database).await;
    assert!(mark(&tx, root, owner.id, until).await.unwrap());
    let (code, ()) = tokio::join!(invite(&fixture, &other, &owner.email), release(&fixture, 1, tx));
    assert_eq!(code, Code::Unavailable);

    let held = hold(&fixture, "LOCK TABLE invitations IN SHARE MODE").await;
    let tx = fixture.service.database.begin().await.unwrap();
    let (code, is_marked, ()) = tokio::join!(
        invite(&fixture, &other, &ada.email),
        behind(&fixture, 1, mark(&tx, root, ada.id, until)),
        release(&fixture, 2, held),
    );
    assert_eq!(code, Code::Ok);
    assert!(!is_marked.unwrap());
}
