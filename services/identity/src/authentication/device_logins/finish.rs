use api::identity::v1::{
    AccountMail, DeviceLoginState, FinishDeviceLoginRequest, FinishDeviceLoginResponse,
};
use kernel::Uuid;
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _};

use super::poll;
use crate::{
    Identity,
    authentication::sign_in::{self, Policy, sso},
    entity::{device_login, session, user},
    error::Error,
    foundation::device::{Device, network::ClientNetwork},
};

/// Returns the tokens of a new session, if the person has approved the device login.
///
/// Of several simultaneous calls, one gets the tokens. Event: `identity.account.mail.v1`.
pub(crate) async fn finish(
    identity: &Identity,
    request: FinishDeviceLoginRequest,
) -> Result<FinishDeviceLoginResponse, Error> {
    let FinishDeviceLoginRequest { device_code } = request;
    let answer = |state: DeviceLoginState| FinishDeviceLoginResponse {
        state: state.into(),
        ..Default::default()
    };
    let Some(sealed) = identity.login_keys.device.open(&device_code) else {
        return Ok(answer(DeviceLoginState::Expired));
    };
    let found = device_login::Entity::find_by_id(sealed.id).one(identity.database.read()).await?;
    let Some(login) = found else { return Ok(answer(DeviceLoginState::Expired)) };
    match (poll(identity, &login).await?, login.session_id) {
        (DeviceLoginState::Approved, Some(approved_in)) => {
            let signed_in = sign_in(identity, login, approved_in).await?;
            Ok(signed_in.unwrap_or_else(|| answer(DeviceLoginState::Expired)))
        }
        (state, _) => Ok(answer(state)),
    }
}

/// Begins the session of the client. `None` if another call has done it before, or if the person was signed out since
/// they approved, or needs SSO or a second factor that their browser has not proved.
async fn sign_in(
    identity: &Identity,
    login: device_login::Model,
    approved_in: Uuid,
) -> Result<Option<FinishDeviceLoginResponse>, Error> {
    let Some((approver, _)) = identity.find_signed_in(approved_in).await? else { return Ok(None) };
    let policy = Policy::fetch(identity, approver.user_id, None).await?;

    let now = identity.clock.now();
    let tx = identity.database.begin().await?;
    if !device_login::use_one(&tx, login.id, now).await? {
        return Ok(None);
    }
    // While the user is locked, nobody can suspend them or sign them out everywhere.
    let user = user::lock(&tx, approver.user_id).await?;
    let user = user.filter(|user| user.status == user::Status::Active);
    let open = session::open(now).filter(session::Column::Id.eq(approver.id)).one(&*tx).await?;
    let (Some(user), Some(approver)) = (user, open) else { return Ok(None) };
    if approver.ends_at.is_none() && sso::required::applies(&tx, policy, &user).await? {
        return Ok(None);
    }
    let Some(proof) = sign_in::authenticate_device(policy, &user, &approver) else {
        return Ok(None);
    };
    let device = Device {
        from: ClientNetwork::PLATFORM,
        ip: login.ip_address.parse().ok(),
        token: String::new(),
        name: login.device_name,
        is_browser: false,
        remembered_token: String::new(),
    };
    let session = identity.begin_session(&tx, user.id, &device, &proof).await?;
    identity.publish_email(&tx, AccountMail::NewDevice, session.id).await?;
    tx.commit().await?;
    identity.record_sign_in(&session, &device);
    Ok(Some(FinishDeviceLoginResponse {
        state: DeviceLoginState::Approved.into(),
        tokens: Some(identity.session_tokens(&user, &session)?),
        user: Some(user.into()),
    }))
}
