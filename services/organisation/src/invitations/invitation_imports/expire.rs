use sea_orm::{DbErr, QuerySelect as _, entity::prelude::*};
use service::Timer;

use crate::{
    Organisations,
    entity::invitation_import::{Column, Entity},
};

/// The maximum of imports that one transaction deletes, each with up to 10,000 rows.
const BATCH: u64 = 5;

/// Returns the timer that deletes imports after their time, with the names and addresses in their rows.
pub(crate) fn timer(service: Organisations) -> Timer {
    Timer::hourly("organisation.imports-prune", service, |it| Box::pin(expire(it)))
}

pub(crate) async fn expire(service: &Organisations) -> Result<(), DbErr> {
    loop {
        let due = Entity::find().select_only().column(Column::Id);
        let due = due.filter(Column::ExpiresAt.lte(service.clock.now())).limit(BATCH);
        let due: Vec<Uuid> = due.into_tuple().all(service.database.read()).await?;
        if due.is_empty() {
            return Ok(());
        }
        let tx = service.database.begin().await?;
        Entity::delete_many().filter(Column::Id.is_in(due)).exec(&*tx).await?;
        tx.commit().await?;
    }
}
