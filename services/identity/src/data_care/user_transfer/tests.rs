use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _, sea_query::Expr};
use testkit::TestInfra;
use transfer::{Entry, Outcome, Person};

use crate::{
    Exporter, Importer,
    entity::user::{Cause, Column, Entity, Status},
    testing::TestService,
};

testkit::on_both_databases!(
    an_import_updates_no_account_that_has_signed_in,
    #[long_on_postgres]
    an_import_accepts_a_new_address_once_the_account_has_it,
    only_a_suspended_person_joins_the_account_of_a_leaver,
    #[long_on_postgres]
    a_dry_run_names_the_accounts_in_use_that_it_would_join,
    #[long_on_postgres]
    name_parts_are_imported_and_exported,
    #[long_on_postgres]
    new_name_parts_are_no_change_in_the_source,
);

const ADA: &str = "ada@example.com";

fn ada() -> Person {
    Person {
        subject: "1".to_owned(),
        email: ADA.to_owned(),
        email_verified: true,
        display_name: "Ada".to_owned(),
        ..Default::default()
    }
}

async fn import(fixture: &TestService, source: &str, person: Person) -> Outcome {
    let mut importer =
        Importer::open(&fixture.test_infra.infra, source, false, false).await.unwrap();
    let mut entries = [Entry { person, ..Default::default() }];
    importer.import(&mut entries).await.unwrap();
    entries[0].outcome.clone()
}

/// Changes a column of Ada's account behind the back of the service.
async fn store(fixture: &TestService, column: Column, value: Expr) {
    let update = Entity::update_many().col_expr(column, value).filter(Column::Email.eq(ADA));
    update.exec(fixture.database.write()).await.unwrap();
}

async fn an_import_updates_no_account_that_has_signed_in(test_infra: TestInfra) {
    let fixture = TestService::without_jobs(test_infra).await;
    assert_eq!(import(&fixture, "old", ada()).await, Outcome::Created);
    store(&fixture, Column::LastSignInAt, Expr::value(fixture.test_infra.infra.clock.now())).await;
    let renamed = Person { display_name: "Ada Lovelace".to_owned(), ..ada() };
    assert_eq!(import(&fixture, "old", renamed).await, Outcome::Unchanged);
}

async fn an_import_accepts_a_new_address_once_the_account_has_it(test_infra: TestInfra) {
    let fixture = TestService::without_jobs(test_infra).await;
    assert_eq!(import(&fixture, "old", ada()).await, Outcome::Created);
    let moved = || Person { email: "byron@example.com".to_owned(), ..ada() };
    assert!(matches!(import(&fixture, "old", moved()).await, Outcome::Refused(_)));
    store(&fixture, Column::Email, Expr::value(moved().email)).await;
    assert_eq!(import(&fixture, "old", moved()).await, Outcome::Updated);
}

async fn only_a_suspended_person_joins_the_account_of_a_leaver(test_infra: TestInfra) {
    let fixture = TestService::without_jobs(test_infra).await;
    assert_eq!(import(&fixture, "old", ada()).await, Outcome::Created);
    store(&fixture, Column::Status, Expr::value(Status::Suspended)).await;
    store(&fixture, Column::SuspensionCauses, Expr::value(Cause::Directory as i32)).await;
    let outcome = import(&fixture, "other", ada()).await;
    assert!(
        matches!(&outcome, Outcome::Refused(why) if why.contains("deactivated")),
        "{outcome:?}"
    );
    let suspended = Person { suspended: true, ..ada() };
    assert_eq!(import(&fixture, "other", suspended).await, Outcome::Updated);
}

async fn a_dry_run_names_the_accounts_in_use_that_it_would_join(test_infra: TestInfra) {
    let fixture = TestService::without_jobs(test_infra).await;
    assert_eq!(import(&fixture, "old", ada()).await, Outcome::Created);
    let id = fixture.id_of(ADA).await;
    let alan = Person { display_name: "Alan Brown".to_owned(), ..ada() };
    let new = Person { subject: "2".to_owned(), email: "new@example.com".to_owned(), ..ada() };
    for is_dry_run in [true, false] {
        let infra = &fixture.test_infra.infra;
        let mut importer = Importer::open(infra, "other", is_dry_run, false).await.unwrap();
        let mut entries =
            [&alan, &new].map(|person| Entry { person: person.clone(), ..Default::default() });
        importer.import(&mut entries).await.unwrap();
        let [joined, created] = entries;
        assert_eq!((joined.outcome, created.outcome), (Outcome::Updated, Outcome::Created));
        assert_eq!(joined.account.unwrap().id.to_string(), id);
        let is_named = joined.losses.iter().any(|note| note.contains(&id) && note.contains("Ada"));
        assert_eq!(is_named, is_dry_run);
        assert!(created.losses.is_empty());
    }
}

async fn name_parts_are_imported_and_exported(test_infra: TestInfra) {
    let fixture = TestService::without_jobs(test_infra).await;
    assert_eq!(import(&fixture, "old", ada()).await, Outcome::Created);
    let parts = Person {
        display_name: String::new(),
        given_name: "Ada".to_owned(),
        family_name: "de King".to_owned(),
        ..ada()
    };
    assert_eq!(import(&fixture, "old", parts).await, Outcome::Updated);
    let mut exporter = Exporter::open(&fixture.test_infra.infra, false).await.unwrap();
    let people = exporter.next_page().await.unwrap();
    let Person { display_name, given_name, family_name, .. } =
        people.iter().map(|(_, it)| it).find(|it| it.email == ADA).unwrap();
    assert_eq!([display_name, given_name, family_name], ["Ada de King", "Ada", "de King"]);
}

async fn new_name_parts_are_no_change_in_the_source(test_infra: TestInfra) {
    let fixture = TestService::without_jobs(test_infra).await;
    let suspended = Person { suspended: true, ..ada() };
    assert_eq!(import(&fixture, "old", suspended.clone()).await, Outcome::Created);
    store(&fixture, Column::Status, Expr::value(Status::Active)).await;
    store(&fixture, Column::LastSignInAt, Expr::value(fixture.test_infra.infra.clock.now())).await;
    let with_parts = Person { given_name: "Ada".to_owned(), ..suspended };
    assert_eq!(import(&fixture, "old", with_parts).await, Outcome::Unchanged);
}
