//! A directory that is too large for one transaction loses a domain, or is deleted.

use sea_orm::PaginatorTrait as _;

use super::*;
use crate::{
    Identity,
    entity::{directory, session},
    sso_and_scim::directories::removed_domains,
};

testkit::on_both_databases!(
    a_removed_domain_counts_at_once_and_is_cleaned_up_in_batches,
    a_deletion_counts_at_once_and_is_cleaned_up_in_batches,
);

/// A directory in which Bob's account comes after the first batch.
struct Large {
    scene: Scene,
    /// He has an SSO session.
    bob: String,
}

impl Large {
    async fn set(test_infra: TestInfra) -> Self {
        let scene = Scene::on(TestService::without_timers(test_infra).await).await;
        let bob = scene.employ(BOB, "bob", "bob").await;
        scene.add_copies(&bob, session::PART).await;
        Self { scene, bob }
    }

    /// Does the remaining batches, as a process would that has just started.
    async fn finish(&self) {
        let fixture = &self.scene.fixture;
        let identity = Identity::open(&fixture.test_infra.infra, fixture.database.clone()).unwrap();
        let mut batches = 0;
        while removed_domains::advance(&identity).await.unwrap() {
            batches += 1;
        }
        assert!(batches > 0);
        let sso = session::open(identity.clock.now()).filter(session::Column::EndsAt.is_not_null());
        assert_eq!(sso.all(fixture.database.read()).await.unwrap(), []);
    }
}

async fn a_removed_domain_counts_at_once_and_is_cleaned_up_in_batches(test_infra: TestInfra) {
    let large = Large::set(test_infra).await;
    let Large { scene, bob } = &large;
    scene.set_domains(&["kept.example"]).await;
    scene.set_domains(&["third.example"]).await;
    assert_eq!(scene.set_active(bob, true).await, 403);
    large.finish().await;
    assert_eq!(scene.user(bob).await.directory_id, scene.directory.id);
}

async fn a_deletion_counts_at_once_and_is_cleaned_up_in_batches(test_infra: TestInfra) {
    let large = Large::set(test_infra).await;
    let Large { scene, bob } = &large;
    let id = scene.directory.id.clone();
    let begun = scene.fixture.sso_callback(&scene.issuer).await;
    scene.delete_directory(&id).await;
    assert_eq!(scene.user(bob).await.directory_id, id, "the call has done only one batch");

    assert_eq!(scene.get("/Users").await.0, 401);
    assert_eq!(reason(scene.fixture.come_back(begun).await), "CHALLENGE_INVALID");
    let mut directories = scene.owner.directories();
    let found = directories.get_directory(GetDirectoryRequest { id: id.clone() }).await;
    assert_eq!(reason(found), "DIRECTORY_NOT_FOUND");
    let listed = directories.list_directories(ListDirectoriesRequest::default()).await.unwrap();
    assert_eq!(listed.into_inner().directories, []);
    scene.delete_directory(&id).await;
    scene.directory_at(scene.issuer.url.clone(), "staff.example").await;

    large.finish().await;
    assert_eq!(scene.send_reset_link(bob).await, "OK");
    let database = scene.fixture.database.read();
    assert_eq!(scim_user::Entity::find().count(database).await.unwrap(), 0);
    assert_eq!(directory::all(database).await.unwrap().len(), 1);
}
