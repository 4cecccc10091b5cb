//! Remembered browsers, which skip MFA.

use db::{Database, Transaction};
use kernel::{Duration, Sealed, Strength, Time, Uuid};
use sea_orm::{ColumnTrait, DbErr, EntityTrait, IntoActiveModel, QueryFilter, QueryOrder, Select};

use super::{Challenge, Proof};
use crate::{
    Identity,
    authentication::sessions::methods::Method,
    domain::required_factors::{Step, next_step},
    entity::remembered_browser::{self, Column, Entity},
    foundation::device::Device,
};

/// Time for which a remembered browser skips MFA.
const REMEMBERED_BROWSER_LIFETIME: Duration = Duration::days(30);

/// Remembered browsers of one person. A further one replaces the oldest.
const MAX_BROWSERS: usize = 20;

/// Remembers the browser in which a second factor was proved, and returns its token. Empty for a password alone.
pub(super) async fn remember(
    identity: &Identity,
    tx: &Transaction,
    user_id: Uuid,
    proof: &Proof,
) -> Result<String, DbErr> {
    let mut methods = proof.methods().clone().for_applications();
    // A provider names its factor at each sign-in, and its word may count for less by then.
    methods.remove(Method::DirectoryFactor);
    let strength = methods.strength();
    if strength == Strength::Password {
        return Ok(String::new());
    }
    let id = identity.clock.new_id();
    let row = remembered_browser::Model {
        id,
        user_id,
        is_strong: strength == Strength::Strong,
        created_at: identity.clock.now(),
    };
    Entity::insert(row.into_active_model()).exec_without_returning(&**tx).await?;
    let own = of_user(user_id, identity.clock.now()).order_by_desc(Column::Id);
    if let Some(oldest) = own.all(&**tx).await?.get(MAX_BROWSERS) {
        Entity::delete_by_id(oldest.id).exec(&**tx).await?;
    }
    Ok(identity.remembered_key.seal(Sealed { id, generation: 1 }))
}

/// Lets a remembered browser stand for the second factor of a sign-in, if no step is left then.
///
/// So it never answers a stronger demand, and never leads to a new number or a new factor.
pub(crate) async fn apply(
    identity: &Identity,
    tx: &Transaction,
    challenge: &mut Challenge,
    device: &Device,
) -> Result<(), DbErr> {
    let Some(sealed) = identity.remembered_key.open(&device.remembered_token) else {
        return Ok(());
    };
    let own = of_user(challenge.user.id, identity.clock.now());
    let Some(browser) = own.filter(Column::Id.eq(sealed.id)).one(&**tx).await? else {
        return Ok(());
    };
    let mut progress = challenge.progress.clone();
    progress.methods.add(if browser.is_strong {
        Method::RememberedStrong
    } else {
        Method::RememberedCode
    });
    progress.proved_at = None;
    if next_step(&progress.facts(identity, &challenge.user)) == Step::Done {
        challenge.progress = progress;
    }
    Ok(())
}

/// Selects the browsers that are remembered for a user.
pub(crate) fn of_user(user: Uuid, now: Time) -> Select<Entity> {
    Entity::find()
        .filter(Column::UserId.eq(user))
        .filter(Column::CreatedAt.gt(now - REMEMBERED_BROWSER_LIFETIME))
}

/// Deletes the browsers whose time is over.
pub(crate) async fn prune(database: &Database, now: Time) -> Result<(), DbErr> {
    db::prune(
        database,
        Entity::find().filter(Column::CreatedAt.lt(now - REMEMBERED_BROWSER_LIFETIME)),
    )
    .await
}
