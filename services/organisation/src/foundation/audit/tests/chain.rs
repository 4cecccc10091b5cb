use api::organisation::v1::AuditFilter;
use kernel::{Duration, Uuid};
use sea_orm::{
    ActiveEnum as _, IntoActiveModel as _, Iterable as _, entity::prelude::*, sea_query::Expr,
};
use testkit::TestInfra;

use super::{export, record, seal_all, verified, write};
use crate::{
    Organisations,
    entity::audit_record::{ActorKind, Column, Entity, Model},
    foundation::audit::{
        chain::{ChainError, Fault, Verifier},
        seal::seal,
    },
    testing::TestService,
};

testkit::on_both_databases!(
    concurrent_writers_and_sealers_make_one_chain,
    a_change_to_any_column_of_a_record_is_noticed,
    removed_exchanged_and_truncated_records_are_noticed,
);

async fn append(service: &Organisations, row: Model) {
    let tx = service.database.begin().await.unwrap();
    Entity::insert(row.into_active_model()).exec_without_returning(&*tx).await.unwrap();
    tx.commit().await.unwrap();
}

async fn concurrent_writers_and_sealers_make_one_chain(test_infra: TestInfra) {
    let mut fixture = TestService::set(test_infra).await;
    let owner = fixture.platform_owner().await;
    // The timer could seal the waiting record first. A sealer below would then find nothing, and not meet the other.
    fixture.halt().await;
    for round in 0..fixture.test_infra.rounds() {
        // At least one record already waits for its place.
        append(&fixture.service, record(&fixture, None)).await;
        let rows: Vec<_> = (0..2).map(|_| record(&fixture, None)).collect();
        let writing_and_sealing = testkit::race(4, |index| {
            let (service, row) = (fixture.service.clone(), rows.get(index).cloned());
            async move {
                match row {
                    Some(row) => append(&service, row).await,
                    None => {
                        seal(&service).await.unwrap();
                    }
                }
            }
        });
        fixture.meet(round, "audit_chain", writing_and_sealing).await;
    }
    fixture.restart_after(Duration::zero()).await;
    let owner = fixture.renew(&owner);
    let head = verified(&fixture, &owner).await.unwrap();
    let rows = Entity::find().count(fixture.service.database.read()).await.unwrap();
    assert!(rows >= 3 * fixture.test_infra.rounds() as u64);
    assert_eq!(u64::try_from(head.sequence).unwrap(), rows);
}

/// Returns a forged value for a column.
fn forged(column: Column) -> Expr {
    let id = Some(Uuid::from_u128(9));
    match column {
        Column::Id | Column::ActorId | Column::OnBehalfOf | Column::OrganisationId => {
            Expr::value(id)
        }
        Column::TargetId | Column::InvitationId | Column::AccessRequestId => Expr::value(id),
        Column::Sequence => Expr::value(999),
        Column::At => Expr::value("2026-01-01T11:59:59.999999Z".parse::<kernel::Time>().unwrap()),
        Column::ActorKind => Expr::value(ActorKind::Usher.to_value()),
        Column::Action => Expr::value("members.remove"),
        Column::Refusal => Expr::value("PERMISSION_MISSING"),
        Column::TargetKind => Expr::value("invitation"),
        Column::Details => Expr::value("roles=admin user\n"),
        Column::PreviousHash | Column::Hash => Expr::value(vec![1_u8; 32]),
        Column::HasFacts => unreachable!("it is no part of the record"),
    }
}

async fn a_change_to_any_column_of_a_record_is_noticed(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let owner = fixture.platform_owner().await;
    write(&fixture, 9).await;
    seal_all(&fixture).await;
    let database = fixture.service.database.write();
    let fifth = || Entity::find().filter(Column::Sequence.eq(5)).one(database);
    let genuine = fifth().await.unwrap().unwrap();
    for column in Column::iter().filter(|it| !matches!(it, Column::HasFacts)) {
        let forge = Entity::update_many().col_expr(column, forged(column));
        forge.filter(Column::Sequence.eq(5)).exec(database).await.unwrap();
        let broken = verified(&fixture, &owner).await.unwrap_err();
        // A record with another sequence leaves a gap at its old place.
        let fault =
            if matches!(column, Column::Sequence) { Fault::Missing } else { Fault::Changed };
        assert_eq!(broken, ChainError { sequence: 5, fault }, "{column:?}");
        // Restore the record.
        let forged = Column::Sequence.is_in([5, 999]);
        Entity::delete_many().filter(forged).exec(database).await.unwrap();
        let row = genuine.clone().into_active_model();
        Entity::insert(row).exec_without_returning(database).await.unwrap();
        assert_eq!(verified(&fixture, &owner).await.unwrap().sequence, 9);
    }
}

async fn removed_exchanged_and_truncated_records_are_noticed(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let owner = fixture.platform_owner().await;
    write(&fixture, 9).await;
    let noted = verified(&fixture, &owner).await.unwrap();
    let database = fixture.service.database.write();
    let rows = Entity::find().order_by_sequence().all(database).await.unwrap();
    let restore = async || {
        Entity::delete_many().exec(database).await.unwrap();
        let rows = rows.iter().cloned().map(Model::into_active_model);
        Entity::insert_many(rows).exec_without_returning(database).await.unwrap();
    };

    Entity::delete_many().filter(Column::Sequence.eq(4)).exec(database).await.unwrap();
    let missing = ChainError { sequence: 4, fault: Fault::Missing };
    assert_eq!(verified(&fixture, &owner).await, Err(missing));
    restore().await;

    for (from, to) in [(3, 1_000), (7, 3), (1_000, 7)] {
        let swap = Entity::update_many().col_expr(Column::Sequence, Expr::value(to));
        swap.filter(Column::Sequence.eq(from)).exec(database).await.unwrap();
    }
    let changed = ChainError { sequence: 3, fault: Fault::Changed };
    assert_eq!(verified(&fixture, &owner).await, Err(changed));
    restore().await;

    Entity::delete_many().filter(Column::Sequence.gt(6)).exec(database).await.unwrap();
    assert_eq!(verified(&fixture, &owner).await.map(|head| head.sequence), Ok(6));
    let mut verifier = Verifier::expecting(noted);
    for record in export(&owner, AuditFilter::default()).await.unwrap() {
        verifier.next(&record).unwrap();
    }
    assert_eq!(verifier.finish(), Err(ChainError { sequence: 7, fault: Fault::Missing }));
}

trait InOrder {
    fn order_by_sequence(self) -> Self;
}

impl InOrder for Select<Entity> {
    fn order_by_sequence(self) -> Self {
        sea_orm::QueryOrder::order_by_asc(self, Column::Sequence)
    }
}
