use sea_orm::{ConnectionTrait as _, EntityTrait as _};
use transfer::{Entry, Outcome, Person, Record};

use super::*;
use crate::{
    Exporter, Importer,
    entity::{audit_record, invitation, removal},
    shared_rules::consequences::erasure::erase_user,
    tree::organisations::tests::get,
};

testkit::on_both_databases!(no_value_outlives_an_erasure, an_import_reads_what_the_export_writes);

async fn no_value_outlives_an_erasure(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, school, .. } = &scene;
    let database = &fixture.service.database;
    let maria = fixture.person("maria@example.com");
    let id = scene.invite(owner, &maria, "room=Zebra1").await.unwrap().id;
    set_invitation(owner, &id, "room=Zebra2").await.unwrap();
    accept(&maria, &id).await.unwrap();
    set_member(owner, school, &maria, "room=Zebra3").await.unwrap();
    set_organisation(owner, school, "head=Zebra4").await.unwrap();
    scene.remove(&maria).await;
    let tx = database.begin().await.unwrap();
    erase_user(&tx, maria.id, fixture.now()).await.unwrap();
    tx.commit().await.unwrap();

    scene.invite(owner, &fixture.person("bob@example.com"), "room=Zebra5").await.unwrap();
    let as_released = "UPDATE invitations SET email = '' WHERE email = 'bob@example.com'";
    database.write().execute_unprepared(as_released).await.unwrap();

    let invitations = invitation::Entity::find().all(database.read()).await.unwrap();
    let removals = removal::Entity::find().all(database.read()).await.unwrap();
    let records = audit_record::Entity::find().all(database.read()).await.unwrap();
    let stored = format!("{invitations:?} {removals:?} {records:?}");
    assert!(stored.contains("changed=attributes") && !stored.contains("Zebra"), "{stored}");
}

async fn an_import_reads_what_the_export_writes(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, ada, root, school } = &scene;
    let infra = &fixture.test_infra.infra;
    let platform = fixture.platform_owner().await;
    let of_root = set_organisation(&platform, root, "platform.plan=gold region=x").await.unwrap();
    set_member(owner, school, ada, "room=7").await.unwrap();
    let mut exporter = Exporter::open(infra, false, None).await.unwrap();
    let mut records = Vec::new();
    let write = |record| {
        records.push(record);
        Ok(())
    };
    exporter.catalogue(write).await.unwrap();
    let mut people = [(ada.id, Person { subject: "1".to_owned(), ..Person::default() })];
    exporter.add_rights(&mut people).await.unwrap();

    let mut importer = Importer::open(infra, "other", false).await.unwrap();
    let Record::Organisation(mut line) = records.remove(0) else { panic!("the root comes first") };
    line.id = fixture.service.clock.new_id().to_string();
    let below = transfer::Organisation { parent: root.clone(), ..line.clone() };
    let refused = importer.organisation(&below, &mut Vec::new()).await.unwrap();
    assert!(matches!(refused, Outcome::Refused(why) if why.starts_with("attributes")));
    importer.organisation(&line, &mut Vec::new()).await.unwrap();
    assert_eq!(get(&platform, &line.id).await.unwrap().attributes, of_root);

    let bob = fixture.person("bob@example.com");
    let account = transfer::Account { id: bob.id, email: bob.email.clone(), ..Default::default() };
    let [(_, person)] = people;
    let mut entries = [Entry { person, account: Some(account), ..Entry::default() }];
    importer.check(&mut entries).await.unwrap();
    importer.grant(&mut entries).await.unwrap();
    assert_eq!(scene.attributes_of(&bob).await, pairs("room=7"));
}

#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn all_but_the_institution_wait_for_the_upgrade_on_postgres() {
    let scene = Scene::set(TestInfra::postgres().await).await;
    let Scene { fixture, owner, ada, root, school } = &scene;
    set_member(owner, school, ada, "room=7").await.unwrap();
    let released = fixture.service.database.begin().await.unwrap();
    let rename = "SET LOCAL application_name = 'usher-identity 0.4.0'";
    released.execute_unprepared(rename).await.unwrap();

    let maria = fixture.person("maria@example.com");
    let id = scene.invite(owner, &maria, "").await.unwrap().id;
    let addition = CreateMembershipRequest {
        organisation_id: root.clone(),
        user_id: ada.id.to_string(),
        attributes: pairs("room=8"),
        ..Default::default()
    };
    let creation = CreateOrganisationRequest {
        display_name: "New".to_owned(),
        parent_id: root.clone(),
        attributes: pairs("room=8"),
        ..Default::default()
    };
    let refusals = [
        reason(set_member(owner, school, ada, "room=8").await),
        reason(set_organisation(owner, school, "room=8").await),
        reason(set_invitation(owner, &id, "room=8").await),
        reason(scene.invite(owner, &maria, "room=8").await),
        reason(scene.application("room").await),
        reason(owner.memberships().create_membership(addition).await),
        reason(owner.organisations().create_organisation(creation).await),
    ];
    assert_eq!(refusals, ["UPGRADE_IN_PROGRESS"; 7]);
    let mut importer = Importer::open(&fixture.test_infra.infra, "other", true).await.unwrap();
    let line = transfer::Organisation { attributes: pairs("room=8"), ..Default::default() };
    assert!(importer.organisation(&line, &mut Vec::new()).await.is_err());
    let membership = transfer::Membership { attributes: line.attributes, ..Default::default() };
    let person = Person { memberships: vec![membership], ..Person::default() };
    assert!(importer.check(&mut [Entry { person, ..Entry::default() }]).await.is_err());

    set_member(owner, school, ada, "room=").await.unwrap();
    accept(&maria, &id).await.unwrap();
    assert_eq!(scene.attributes_of(&maria).await, pairs("institution=Leiden"));
}
