use api::organisation::v1::CreateApplicationRequest;
use sea_orm::{IntoActiveModel as _, entity::prelude::*};
use testkit::TestInfra;
use transfer::{Account, Entry, Membership, Organisation, Outcome, Person, Record, Role, Secret};

use super::{catalogue::Catalogue, exporter::Exporter, importer::Importer};
use crate::{
    applications::bookings::tests::{book, create_limited},
    entity::{
        membership::{self, Column},
        organisation, root_deletion,
    },
    testing::TestService,
    tree::organisations::tests::archive,
};

testkit::on_both_databases!(
    an_import_gives_a_limited_application_only_where_it_is_booked,
    a_root_keeps_its_suspension_and_its_reserved_roles,
    an_existing_root_gains_restrictions_and_loses_none,
    an_imported_role_gets_a_name_of_its_own,
    an_export_takes_a_roots_name_unless_it_is_ambiguous,
    a_root_takes_along_only_the_credentials_of_its_own_people
);

async fn an_import_gives_a_limited_application_only_where_it_is_booked(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let staff = fixture.platform_owner().await;
    let id = create_limited(&staff).await;
    let (owner, root) = fixture.root("Acme").await;
    let (_, other) = fixture.root("Other").await;
    let school = fixture.organisation(&owner, "School", &root).await;
    book(&staff, &id, &root).await.unwrap();
    let places = [school.as_str(), other.as_str(), transfer::PLATFORM];
    let database = fixture.service.database.read();
    let planned = Catalogue::default();
    let found =
        Catalogue::read(database, &planned, places.into(), [id.as_str()].into()).await.unwrap();
    let usable = places.map(|at| found.usable(&id, found.chain(at).unwrap()).is_ok());
    assert_eq!(usable, [true, false, true]);
}

fn line(key: &str, parent: &str) -> Organisation {
    let display_name = key.to_owned();
    Organisation { key: key.into(), parent: parent.into(), display_name, ..Default::default() }
}

async fn a_root_keeps_its_suspension_and_its_reserved_roles(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let infra = &fixture.test_infra.infra;
    let root = Organisation {
        id: fixture.service.clock.new_id().to_string(),
        suspended: true,
        suspension_message: "Please pay.".to_owned(),
        reserved_roles: vec!["approver".to_owned(), "clerk".to_owned()],
        ..line("north", "")
    };
    let clerk = Role { organisation: "north".into(), key: "clerk".into(), ..Default::default() };
    let roles = root.reserved_roles.clone();
    let membership = Membership { organisation: "school".into(), roles, ..Default::default() };
    let ada = Person { subject: "1".into(), memberships: vec![membership], ..Default::default() };
    let id = fixture.service.clock.new_id();
    let account = Account { id, email: "ada@example.com".to_owned(), ..Default::default() };
    for is_dry_run in [true, false] {
        let mut importer = Importer::open(infra, "old", is_dry_run).await.unwrap();
        for line in [&root, &line("school", "north")] {
            assert_eq!(importer.organisation(line, &mut vec![]).await.unwrap(), Outcome::Created);
        }
        assert_eq!(importer.role(&clerk, &mut vec![]).await.unwrap(), Outcome::Created);
        let mut entries =
            [Entry { person: ada.clone(), account: Some(account.clone()), ..Default::default() }];
        importer.check(&mut entries).await.unwrap();
        importer.grant(&mut entries).await.unwrap();
        assert_eq!((&entries[0].outcome, &entries[0].losses), (&Outcome::Updated, &vec![]));
    }

    let tree = organisation::Entity::find().filter(organisation::Column::Depth.gt(0));
    let tree = tree.all(fixture.service.database.read()).await.unwrap();
    assert_eq!(Vec::from_iter(tree.iter().map(|row| row.is_suspended)), [true, true]);
    assert_eq!(fixture.history("organisations.suspend", &root.id).await, 1);
    let mut lines = Vec::new();
    let mut exporter = Exporter::open(infra, false, None).await.unwrap();
    let write = |record| {
        lines.push(record);
        Ok(())
    };
    exporter.catalogue(write).await.unwrap();
    assert_eq!(lines[0], Record::Organisation(root));
    assert!(matches!(&lines[1], Record::Organisation(school) if !school.suspended), "{lines:?}");
}

async fn an_imported_role_gets_a_name_of_its_own(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let role = Role { organisation: "north".into(), key: "member".into(), ..Default::default() };
    for is_dry_run in [true, false] {
        let mut importer =
            Importer::open(&fixture.test_infra.infra, "old", is_dry_run).await.unwrap();
        importer.organisation(&line("north", ""), &mut vec![]).await.unwrap();
        let mut losses = Vec::new();
        assert_eq!(importer.role(&role, &mut losses).await.unwrap(), Outcome::Created);
        assert_eq!(
            losses,
            ["another role has its name, so the role is called \"member (member)\""]
        );
    }
}

async fn an_existing_root_gains_restrictions_and_loses_none(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let import = async |lines: &[&Organisation]| {
        let mut importer = Importer::open(&fixture.test_infra.infra, "old", false).await.unwrap();
        let mut outcomes = Vec::new();
        for line in lines {
            outcomes.push(importer.organisation(line, &mut vec![]).await.unwrap());
        }
        outcomes
    };
    let plain = line("north", "");
    let reserving = |key: &str| Organisation { reserved_roles: vec![key.into()], ..plain.clone() };
    let suspended = Organisation { suspended: true, ..reserving("admin") };
    let school = line("school", "north");
    let refused = |reason: &str| Outcome::Refused(reason.to_owned());

    assert_eq!(import(&[&reserving("approver")]).await, [Outcome::Created]);
    assert_eq!(import(&[&suspended]).await, [Outcome::Updated]);
    assert_eq!(
        import(&[&plain, &school]).await,
        [Outcome::Unchanged, refused("the parent is suspended")]
    );
    assert_eq!(import(&[&suspended, &school]).await, [Outcome::Unchanged, Outcome::Created]);
    assert_eq!(
        import(&[&Organisation { suspended: true, ..school }]).await,
        [refused("only a root can be suspended, or have reserved_roles")]
    );

    let root = organisation::Entity::find().filter(organisation::Column::Depth.eq(1));
    let root = root.one(fixture.service.database.read()).await.unwrap().unwrap();
    assert_eq!((root.is_suspended, root.reserved_roles.as_str()), (true, "admin approver"));
}

async fn an_export_takes_a_roots_name_unless_it_is_ambiguous(test_infra: TestInfra) {
    use crate::entity::organisation::{Column, Entity};

    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("Acme").await;
    fixture.organisation(&owner, "School", &root).await;
    fixture.root("Other").await;
    for (external_id, reference, is_found) in [
        ("", "ACME", true),
        ("", "School", false),
        ("crm-7", "crm-7", true),
        ("Other", "Other", false),
    ] {
        let update = Entity::update_many()
            .col_expr(Column::ExternalId, Expr::value(external_id))
            .filter(Column::Id.eq(root.parse::<Uuid>().unwrap()));
        update.exec(fixture.service.database.write()).await.unwrap();
        let opened = Exporter::open(&fixture.test_infra.infra, false, Some(reference)).await;
        assert_eq!(opened.is_ok(), is_found, "{reference}");
    }
}

async fn a_root_takes_along_only_the_credentials_of_its_own_people(test_infra: TestInfra) {
    let mut fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("Acme").await;
    let (rival, other) = fixture.root("Other").await;
    let school = fixture.organisation(&owner, "School", &root).await;
    let added = fixture.member("added@example.com", &root, &["user"]).await;
    let ended = fixture.member("ended@example.com", &root, &["user"]).await;
    let invited = fixture.member("invited@example.com", &root, &["user"]).await;
    let shopper = fixture.member("shopper@example.com", &root, &["user"]).await;
    let pupil = fixture.member("pupil@example.com", &school, &["user"]).await;
    archive(&owner, &school).await.unwrap();
    fixture.invite(&rival, &other, &invited.email).await;
    let request = CreateApplicationRequest {
        organisation_id: other,
        display_name: "Shop".to_owned(),
        ..Default::default()
    };
    let shop = rival.applications().create_application(request).await.unwrap().into_inner();
    let sign_up = api::identity::v1::SignUp {
        application_id: shop.application.unwrap().id,
        created_at: None,
    };
    fixture.change_account(&shopper, |user| user.sign_up = Some(sign_up));
    let usage = fixture.usage();
    fixture.halt().await;
    let database = fixture.service.database.write();
    for (id, column, value) in [
        (added.id, Column::LacksConsent, Expr::value(true)),
        (ended.id, Column::ExpiresAt, Expr::value(fixture.now())),
    ] {
        let update = membership::Entity::update_many().col_expr(column, value);
        update.filter(Column::SubjectId.eq(id)).exec(database).await.unwrap();
    }

    let shared = Person { lost_factors: vec!["passkey".to_owned()], ..Person::default() };
    let whole = Person {
        password_hash: Secret("hash".to_owned()),
        linked_identities: [("https://social.example".to_owned(), "1".to_owned())].into(),
        phone: "+447700900123".to_owned(),
        ..shared.clone()
    };
    let all = [&owner, &added, &ended, &invited, &shopper, &pupil, &rival];
    let mut people = Vec::from(all.map(|it| (it.id, whole.clone())));
    let open = || Exporter::open(&fixture.test_infra.infra, true, Some(root.as_str()));
    let mut exporter = open().await.unwrap();
    exporter.catalogue(|_| Ok(())).await.unwrap();
    exporter.restrict_to_root(&mut people, &usage).await.unwrap();
    let expected = [
        (owner.id, whole),
        (added.id, Person::default()),
        (ended.id, Person::default()),
        (invited.id, shared.clone()),
        (shopper.id, shared),
    ];
    assert_eq!(people, expected);
    assert_eq!((exporter.withheld_people, exporter.archived_memberships), (4, 1));

    let deletion = root_deletion::Model {
        organisation_id: root.parse().unwrap(),
        root_version: 1,
        erases_accounts: false,
        created_at: fixture.now(),
        due_at: fixture.now(),
        check_attempted_at: None,
        last_checked_id: None,
        attempted_at: Some(fixture.now()),
        finished_at: None,
    };
    deletion.into_active_model().insert(database).await.unwrap();
    let overtaken = exporter.restrict_to_root(&mut people, &usage).await;
    for refused in [overtaken, open().await.map(drop)] {
        assert_eq!(refused.unwrap_err().to_string(), "the root is partly deleted");
    }
}
