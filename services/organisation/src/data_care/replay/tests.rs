mod chain;
mod fold;
mod restore;

use api::organisation::v1::AuditRecord;
use sea_orm::{EntityTrait as _, QueryOrder as _};

use super::Replay;
use crate::{
    entity::audit_record::{Column, Entity, Model},
    foundation::audit::seal::seal,
    testing::TestService,
};

async fn export(fixture: &TestService) -> Vec<AuditRecord> {
    while seal(&fixture.service).await.unwrap() {}
    let rows = Entity::find().order_by_asc(Column::Sequence).all(fixture.service.database.read());
    rows.await.unwrap().into_iter().map(Model::into_proto).collect()
}

async fn read(
    fixture: &TestService,
    records: &[AuditRecord],
    is_dry_run: bool,
) -> anyhow::Result<Replay> {
    Replay::read(&fixture.test_infra.infra, &mut records.iter().cloned().map(Ok), is_dry_run).await
}
