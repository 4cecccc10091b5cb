use api::identity::v1::{
    BeginDirectorySignInRequest, BeginDirectorySignInResponse,
    begin_directory_sign_in_request::Person,
};
use kernel::{EmailAddress, Fields, Malformed, parse_id};
use service::Caller;

use super::{
    find_by_id,
    pending_authorisation::{AuthorisationRequest, PendingAuthorisation},
    provider::round_trip::{self, Redirect},
    saml_provider,
};
use crate::{
    Identity,
    authentication::{
        sessions::own_session,
        sign_in::{invitee, recent_factor_step_up::require_recent_factor},
    },
    entity::directory,
    error::Error,
    foundation::{
        device::Device,
        directory_managers::find_managed,
        links::parse_token,
        rate_limits::{
            PORTAL_SIGN_INS, SSO_SIGN_INS,
            lockout_duration::{Backoff, count_anonymous},
        },
    },
    sso_and_scim::domain_proofs,
};

/// Returns the URL at which a person signs in at the identity provider of their address's domain.
///
/// For a typed address, the answer does not depend on accounts. A person who connects their account must have signed in
/// a moment ago: otherwise a stolen session could link it to a stranger, and remove its password.
pub(crate) async fn begin_sign_in(
    identity: &Identity,
    caller: Option<Caller>,
    device: Device,
    request: BeginDirectorySignInRequest,
) -> Result<BeginDirectorySignInResponse, Error> {
    let BeginDirectorySignInRequest {
        person,
        browser_token,
        return_state,
        application_id,
        prompt_login,
        max_age,
        locale,
        device: _,
    } = request;
    let mut fields = Fields::default();
    let person = fields.read(
        "person",
        person.filter(|it| *it != Person::Connect(false)).ok_or(Malformed(
            "email, link_token, connect, trial_directory_id or portal_directory_id",
        )),
    );
    let max_age_seconds = max_age.map(|it| it.seconds);
    let wanted = AuthorisationRequest {
        application_id,
        prompt_login,
        max_age_seconds,
        locale,
        return_state,
    };
    let pending = wanted.read(identity, &mut fields);
    let (Some(person), Some(mut pending)) = (person, pending) else {
        return Err(Error::Invalid(fields));
    };
    let mut connecting = None;
    let email = match person {
        Person::Email(email) => email,
        Person::LinkToken(token) => {
            pending.link_token = Fields::only("link_token", parse_token(token))?;
            invitee::find(identity, pending.link_token.clone()).await?.email
        }
        Person::TrialDirectoryId(id) => {
            let caller = caller.ok_or(Error::TokenInvalid)?;
            let id = Fields::only("trial_directory_id", parse_id(&id))?;
            let (row, manager) = find_managed(identity, &caller, id).await?;
            manager.take_step(identity, &row).await?;
            domain_proofs::require_all(identity.database.read(), &row).await?;
            pending.trial_session = Some(own_session(&caller)?);
            pending.prompt_login = true;
            return redirect(identity, &row, pending, "", browser_token).await;
        }
        Person::PortalDirectoryId(id) => {
            let id = Fields::only("portal_directory_id", parse_id(&id))?;
            let row = find_by_id(identity, id).await?;
            if !row.is_saml || row.is_draft() {
                return Err(Error::DirectoryNotFound);
            }
            count_anonymous(identity, SSO_SIGN_INS, device.from).await?;
            if !browser_token.is_empty() {
                Backoff::new(PORTAL_SIGN_INS, &browser_token).require(&identity.cache).await?;
            }
            return redirect(identity, &row, pending, "", browser_token).await;
        }
        Person::Connect(_) => {
            let caller = caller.ok_or(Error::TokenInvalid)?;
            let user =
                identity.find_signed_in(own_session(&caller)?).await?.ok_or(Error::TokenInvalid)?.1;
            pending.session = caller.session;
            // Another person may be signed in to the directory at this browser.
            pending.prompt_login = true;
            connecting = Some((caller, user.directory_id));
            user.email
        }
    };
    let email = Fields::only("email", EmailAddress::parse(&email))?;
    let row = directory::of_address(identity.database.read(), &email)
        .await?
        .ok_or(Error::DirectoryNotFound)?;
    if let Some((caller, _)) = connecting.filter(|(_, joined)| *joined != Some(row.id)) {
        identity.require_recent_sign_in(&caller).await?;
        require_recent_factor(identity, &caller).await?;
    }
    count_anonymous(identity, SSO_SIGN_INS, device.from).await?;
    redirect(identity, &row, pending, email.as_str(), browser_token).await
}

async fn redirect(
    identity: &Identity,
    row: &directory::Model,
    pending: PendingAuthorisation,
    login_hint: &str,
    browser_token: String,
) -> Result<BeginDirectorySignInResponse, Error> {
    // Staff try a repair before they switch the directory on again.
    if row.is_off && pending.trial_session.is_none() {
        return Err(Error::DirectoryOff);
    }
    let Redirect { url, browser_token } = if row.is_saml {
        let url = saml_provider::sign_in_url(identity, row, &pending, login_hint);
        round_trip::leave(identity, row.into(), pending, url, browser_token).await?
    } else {
        round_trip::redirect(identity, row.into(), pending, login_hint, browser_token).await?
    };
    Ok(BeginDirectorySignInResponse { url, browser_token })
}
