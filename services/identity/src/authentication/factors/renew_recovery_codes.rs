use api::identity::v1::{RenewRecoveryCodesRequest, RenewRecoveryCodesResponse};
use kernel::random_id;
use sea_orm::{ColumnTrait, EntityTrait, QueryFilter};
use service::Caller;

use crate::{
    Identity,
    authentication::{
        authenticators::{
            changes::{self, Change},
            recovery_codes,
        },
        sign_in::recent_factor_step_up::require_recent_factor,
    },
    entity::{
        factor::{self, Column, Kind},
        user,
    },
    error::Error,
};

/// Replaces the caller's recovery codes by ten new ones.
///
/// Needs a strong factor in the last five minutes. Events: `identity.user.changed.v1`, `identity.account.mail.v1`.
pub(crate) async fn renew_recovery_codes(
    identity: &Identity,
    caller: &Caller,
    request: RenewRecoveryCodesRequest,
) -> Result<RenewRecoveryCodesResponse, Error> {
    let RenewRecoveryCodesRequest {} = request;
    require_recent_factor(identity, caller).await?;

    let tx = identity.database.begin().await?;
    let user = user::lock(&tx, caller.subject).await?;
    let user = user.filter(|user| user.has_strong_factor()).ok_or(Error::FactorNotFound)?;
    let earlier = factor::Entity::delete_many().filter(Column::UserId.eq(user.id));
    earlier.filter(Column::Kind.eq(Kind::RecoveryCode)).exec(&*tx).await?;
    let seed = random_id();
    let recovery_codes = recovery_codes::derive(identity, seed);
    changes::insert(&tx, &recovery_codes::rows(identity, user.id, &recovery_codes)).await?;
    changes::announce(identity, &tx, &user, Change::CodesRenewed, Some(caller)).await?;
    tx.commit().await?;
    Ok(RenewRecoveryCodesResponse { recovery_codes })
}
