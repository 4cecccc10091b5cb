//! Applies the deactivations that a directory's deletion has overtaken, before the roles of its groups become direct.

use kernel::AuditAction;
use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*};
use service::{Timer, batch};

use super::users::{self, Trigger};
use crate::{
    Organisations,
    directory_groups::groups::cleanup,
    entity::{
        directory::{self, Column, Entity, FOUND_MISSING},
        person,
    },
};

pub(crate) fn timer(service: Organisations) -> Timer {
    Timer::polling("organisation.deleted-directories", service, |it| Box::pin(advance(it)))
}

/// Reads the next people of each deleted directory. Returns true if any has advanced.
///
/// It fails only if none has, because the timer's backoff would slow all of them.
pub(crate) async fn advance(service: &Organisations) -> Result<bool, DbErr> {
    let deleted = Entity::find().filter(Column::UncheckedAfter.is_not_null());
    let mut outcome = Ok(false);
    for directory in deleted.all(service.database.read()).await? {
        let checked = check_page(service, &directory).await.map(|()| true);
        if !matches!(outcome, Ok(true)) {
            outcome = checked;
        }
    }
    outcome
}

async fn check_page(service: &Organisations, deleted: &directory::Model) -> Result<(), DbErr> {
    let id = deleted.id;
    let active = person::Entity::find()
        .select_only()
        .column(person::Column::UserId)
        .filter(person::Column::ProvisionedBy.eq(id))
        .filter(person::Column::IsDeactivated.eq(false))
        .filter(person::Column::UserId.gt(deleted.unchecked_after))
        .order_by_asc(person::Column::UserId)
        .limit(batch::MAX_REQUESTS as u64);
    let people: Vec<Uuid> = active.into_tuple().all(service.database.read()).await?;
    // If the deletion's event was lost, so were those of its leavers.
    let trigger =
        if deleted.version == FOUND_MISSING { Trigger::FullSync } else { Trigger::Refresh };
    Box::pin(users::refresh(service, &people, trigger)).await?;

    let change = service.begin_as_usher(AuditAction::DirectoriesDelete).await?;
    let next = people.last().copied().filter(|_| people.len() == batch::MAX_REQUESTS);
    directory::lock(&change, id).await?;
    let update = Entity::update_many()
        .col_expr(Column::UncheckedAfter, Expr::value(next))
        .filter(Column::Id.eq(id))
        .filter(Column::UncheckedAfter.eq(deleted.unchecked_after));
    update.exec(change.connection()).await?;
    cleanup::after_directory(&change, id).await?;
    change.commit_as_usher().await
}
