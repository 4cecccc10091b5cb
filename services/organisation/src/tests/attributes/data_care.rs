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
