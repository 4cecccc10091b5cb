//! Reads the accounts whose copy is from a token or an import, which tell nothing of the sign-in.

use sea_orm::{QuerySelect as _, entity::prelude::*};
use service::{Timer, batch};

use super::users::{self, Trigger};
use crate::{
    Organisations,
    entity::person::{Column, Entity, UNREAD},
};

/// Returns the timer. It reads one batch a second, so that an import causes no burst of load.
pub(crate) fn timer(service: Organisations) -> Timer {
    Timer::polling("organisation.sign-ins", service, |service| {
        Box::pin(async move {
            let unread = Entity::find()
                .select_only()
                .column(Column::UserId)
                .filter(Column::SignInAsOf.lte(UNREAD))
                .limit(batch::MAX_REQUESTS as u64);
            let ids: Vec<Uuid> = unread.into_tuple().all(service.database.read()).await?;
            users::refresh(service, &ids, Trigger::Refresh).await.map(|()| false)
        })
    })
}
