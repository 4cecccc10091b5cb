use std::time::Duration;

use api::identity::v1::StartDeviceLoginResponse;
use kernel::Sealed;
use sea_orm::{IntoActiveModel as _, entity::prelude::*};

use super::{CodeKeys, MIN_POLL_INTERVAL, hashed};
use crate::{
    Identity,
    domain::user_code::UserCode,
    entity::device_login::{self, Column, Entity},
    error::Error,
    foundation::{
        device::network::ClientNetwork,
        rate_limits::{DEVICE_LOGINS, lockout_duration::Backoff},
    },
};

/// Lifetime of the codes of a device login: `usher login`, or the device grant of an application.
const DEVICE_LOGIN_LIFETIME: kernel::Duration = kernel::Duration::minutes(10);
/// Pending device logins of the platform.
const MAX_PENDING_LOGINS: u64 = 10_000;
const MINUTE: Duration = Duration::from_secs(60);

/// Stores a device login of either kind, and returns its codes.
pub(crate) async fn store(
    identity: &Identity,
    keys: &CodeKeys,
    from: ClientNetwork,
    name: String,
    authorisation: Option<Vec<u8>>,
) -> Result<StartDeviceLoginResponse, Error> {
    admit(identity, from).await?;

    let now = identity.clock.now();
    let (id, code) = loop {
        let id = identity.clock.new_id();
        let random = keys.user.secret(Sealed { id, generation: 1 });
        let code = UserCode::from_random(random);
        let login = device_login::Model {
            id,
            code_hash: keys.user.secret(hashed(code)).to_vec(),
            device_name: name.clone(),
            ip_address: from.to_string(),
            session_id: None,
            is_approved: false,
            created_at: now,
            polled_at: None,
            used_at: None,
            expires_at: now + DEVICE_LOGIN_LIFETIME,
            authorisation: authorisation.clone(),
        };
        let insert = Entity::insert(login.into_active_model());
        match insert.exec_without_returning(identity.database.write()).await {
            // Another device login has the same code, so this one gets the next.
            Err(error) if db::is_unique_violation(&error) => {}
            inserted => {
                inserted?;
                break (id, code);
            }
        }
    };
    let duration =
        |it: kernel::Duration| Some(prost_types::Duration { seconds: it.num_seconds(), nanos: 0 });
    Ok(StartDeviceLoginResponse {
        device_code: keys.device.seal(Sealed { id, generation: 1 }),
        user_code: code.to_string(),
        verification_url: format!("{}/device", identity.public_url),
        expires_in: duration(DEVICE_LOGIN_LIFETIME),
        interval: duration(MIN_POLL_INTERVAL),
    })
}

/// Bounds the number of rows, because everybody can create them.
async fn admit(identity: &Identity, from: ClientNetwork) -> Result<(), Error> {
    // Many people may share one IP address, so the lockouts are short.
    let started = Backoff::new(DEVICE_LOGINS, &from.to_string());
    started.with_max_delay(MINUTE).require(&identity.cache).await?;
    let waiting = Entity::find().filter(Column::ExpiresAt.gt(identity.clock.now()));
    if waiting.count(identity.database.read()).await? >= MAX_PENDING_LOGINS {
        return Err(Error::TooManyAttempts { retry_after: MINUTE });
    }
    Ok(())
}
