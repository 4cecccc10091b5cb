use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _, sea_query::Expr};
use testkit::TestInfra;
use transfer::{Entry, Outcome, Person};

use crate::{
    Importer,
    entity::user::{Cause, Column, Entity, Status},
    testing::TestService,
};

testkit::on_both_databases!(
    an_import_updates_no_account_that_has_signed_in,
    an_import_accepts_a_new_address_once_the_account_has_it,
    only_a_suspended_person_joins_the_account_of_a_leaver,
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
