//! Finds the login lockouts of an account. They are kept by device and network, which its sign-in history names.

use std::{collections::HashSet, net::IpAddr};

use kernel::Duration;
use sea_orm::{ColumnTrait as _, DbErr, QueryFilter as _, QueryOrder as _, QuerySelect as _};

use crate::{
    Identity,
    authentication::passwords::lockout::Attempt,
    entity::{
        sign_in::{self, Column},
        user,
    },
    foundation::device::network::ClientNetwork,
};

/// No lockout lasts longer after the last attempt.
const RECENT: Duration = Duration::hours(1);
const ENTRIES: u64 = 20;

/// Returns the next attempt of each device or network from which the user has failed lately.
pub(super) async fn next_attempts<'a>(
    identity: &'a Identity,
    user: &user::Model,
) -> Result<Vec<Attempt<'a>>, DbErr> {
    let recent = sign_in::of_user(user.id)
        .filter(Column::AttemptedAt.gt(identity.clock.now() - RECENT))
        .order_by_desc(Column::AttemptedAt)
        .limit(ENTRIES);
    let recent = recent.all(identity.database.read()).await?;
    let origin = |entry: &sign_in::Model| {
        let from = entry.network.parse::<IpAddr>().map_or(ClientNetwork::PLATFORM, Into::into);
        (from, entry.device_number)
    };
    let origins: HashSet<_> = recent.iter().filter(|it| !it.has_succeeded()).map(origin).collect();
    let attempt = |(from, device)| {
        let account = (user.email.as_str(), user.unlocks);
        Attempt::new(&identity.cache, account, from, device, &identity.unlimited_networks)
    };
    Ok(origins.into_iter().map(attempt).collect())
}
