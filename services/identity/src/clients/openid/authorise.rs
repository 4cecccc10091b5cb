mod api_requirements;
pub(crate) mod device_grant;
mod organisation_choice;
mod sid;
mod sign_in_age;
mod webhook_before_sign_in;

use std::net::IpAddr;

use api::{
    identity::v1::{
        AuthoriseRequest, AuthoriseResponse, ConfirmationNeeded, DeviceApproved, SignInNeeded,
        SignInOutcome, authorise_response::Next,
    },
    organisation::v1::GetClientRequest,
};
use db::DbErr;
use kernel::{Duration, Sealed, Time, is_on_device, parse_id};
use sea_orm::{IntoActiveModel as _, entity::prelude::*};
use service::Caller;

use self::{device_grant::Pending, sid::EarlierSignIns};
use super::{
    access_token,
    client::{self, Client},
    id_token,
    listed_apis::Target,
    only_users_with_access::refuse_access,
    parameters::{Parameters, refusal},
};
use crate::{
    Identity,
    authentication::{
        sessions::methods::Methods,
        sign_in::{Policy, recent_factor_step_up, sso::linking::MAX_CLOCK_SKEW},
    },
    domain::{
        client_scope::{
            API, MANAGE, OFFLINE, OPENID, has, permissions, uses_api, without_api, without_offline,
            without_permissions,
        },
        exact_redirect_urls,
        required_factors::Goal,
    },
    entity::{client_session, session},
    error::Error,
    foundation::security_log::Addresses,
};

/// Lifetime of an OpenID Connect authorisation code.
const CODE_LIFETIME: Duration = Duration::minutes(1);
/// Time for which a new sign-in satisfies `prompt=login` or `max_age`.
const FRESH_SIGN_IN_LIFETIME: Duration = Duration::minutes(10);

/// Where a request comes from.
struct Origin {
    addresses: Addresses,
    /// The device that waits for the person's approval, if the application uses the device grant (RFC 8628).
    device: Option<Pending>,
}

/// Checks an application's request to sign a person in, and returns the next step.
///
/// An unknown application or an unregistered redirect URL fails the call, because the person must not be redirected to
/// such a URL. Other mistakes in the request are returned as `Next::Error`, which the gateway sends to the application.
pub(crate) async fn authorise(
    identity: &Identity,
    caller: Option<Caller>,
    peer: Option<IpAddr>,
    mut request: AuthoriseRequest,
) -> Result<AuthoriseResponse, Error> {
    let person = caller.filter(Caller::is_person);
    let is_device_grant = !request.user_code.is_empty();
    let client_ip = request.ip_address.parse().ok();
    let device = match &person {
        Some(person) if is_device_grant => {
            Some(Box::pin(device_grant::resume(identity, person, &mut request)).await?)
        }
        _ => None,
    };
    let device_ip = device.as_ref().and_then(|device| device.shown.ip_address.parse().ok());
    let origin =
        Origin { addresses: Addresses { client: client_ip, peer, device: device_ip }, device };
    let mut client_request = GetClientRequest {
        client_id: request.client_id.clone(),
        client_secret: String::new(),
        user_id: person.as_ref().map(|person| person.subject.to_string()).unwrap_or_default(),
        organisation_id: request.organisation_id.clone(),
        access_only: false,
        query: String::new(),
    };
    let mut client = client::find_by_client_id(identity, client_request.clone())
        .await?
        .ok_or(Error::ApplicationNotFound)?;
    let application = &client.application;
    let is_registered = if is_device_grant {
        application.device_grant && client::is_device_url(identity, &request.redirect_uri)
    } else {
        exact_redirect_urls::is_registered(
            &application.redirect_urls,
            &request.redirect_uri,
            application.public,
        )
    };
    if !is_registered {
        return Err(Error::RedirectNotRegistered);
    }
    let mut answer = AuthoriseResponse {
        application_display_name: application.display_name.clone(),
        has_registration: client.has_registration(),
        ..Default::default()
    };
    // A user code identifies the waiting device. Guesses are rate-limited per person, so the person must sign in first.
    if is_device_grant && person.is_none() {
        let next = Next::SignIn(SignInNeeded::default());
        return Ok(AuthoriseResponse { next: Some(next), ..answer });
    }
    if origin.device.as_ref().is_some_and(|device| device.is_approved) {
        let next = Next::DeviceApproved(DeviceApproved {});
        return Ok(AuthoriseResponse { next: Some(next), ..answer });
    }
    let wanted = match Parameters::read(identity, request, &client, is_device_grant).await? {
        Ok(wanted) => wanted,
        Err(error) => return Ok(AuthoriseResponse { next: Some(Next::Error(error)), ..answer }),
    };
    if let Some(api) = wanted.access_api {
        answer.access_api_id = api.id.to_string();
        answer.access_api_display_name =
            api_requirements::take_access(identity, &mut client, &mut client_request, api).await?;
    }
    let next =
        next_step(identity, person.as_ref(), &mut client, client_request, wanted, origin).await?;
    if let (Next::Code(_) | Next::DeviceApproved(_), Some(person)) = (&next, &person) {
        webhook_before_sign_in::wait(identity, &client, person.subject).await;
    }
    Ok(AuthoriseResponse { next: Some(next), ..answer })
}

async fn next_step(
    identity: &Identity,
    person: Option<&Caller>,
    client: &mut Client,
    client_request: GetClientRequest,
    mut wanted: Parameters,
    origin: Origin,
) -> Result<Next, Error> {
    let (session, earlier) = match find_session(identity, person, client, &wanted).await? {
        Ok(found) => found,
        Err(sign_in) => return Ok(sign_in),
    };
    // Only a browser session may approve a device, so that a token stolen from the CLI (`usher login`) cannot.
    if origin.device.is_some() && session.generation != session::BROWSER {
        return Err(Error::TokenInvalid);
    }
    let mut refusal = refuse_access(identity, client, client_request.clone(), &wanted).await?;
    if refusal.is_none() {
        refusal = api_requirements::apply(identity, client, &client_request, &mut wanted).await?;
    }
    if let Some(refusal) = refusal {
        record(identity, client, &session, &origin, SignInOutcome::NoAccess);
        return Ok(refusal);
    }
    if let Some(sign_in) = sign_in_age::ask_again(client, &session, &wanted) {
        return Ok(sign_in);
    }
    let policy = client.policy.and(Policy::of(wanted.strength));
    let proved = Methods::read(&session.methods);
    // The session must be strong enough for the sign-in policy, and for what the application requests. The second
    // comparison is stricter: `for_applications` does not count a password reset link as a second factor.
    let is_too_weak = proved.strength() < policy.strength
        || proved.for_applications().strength() < wanted.strength;
    if let Some(person) = person
        && is_too_weak
    {
        if wanted.is_silent {
            return Ok(wanted.refuse("login_required", "the person must prove a second factor"));
        }
        let challenge =
            recent_factor_step_up::begin_own(identity, person, Goal::Strengthen, policy).await?;
        let stored = recent_factor_step_up::store(identity, challenge).await?;
        return Ok(Next::ChallengeToken(stored.token(identity)));
    }
    admit(identity, client, session, &earlier, wanted, origin).await
}

/// Returns the person's session, or else the next step, which is usually the sign-in page.
///
/// The person must sign in again if their session is older than `max_age` (`prompt=login` sets it to 0). The gateway
/// then adds `signed_in_since` to the request, and a session created after that time is accepted as new. Anybody can
/// edit that value in the URL, so the session must also be younger than [`FRESH_SIGN_IN_LIFETIME`]. The application can
/// check the real time of the sign-in in the ID token.
///
/// If the application expects another person, the next step is the sign-in page. If the wrong person signs in there,
/// the application gets an error.
async fn find_session(
    identity: &Identity,
    person: Option<&Caller>,
    client: &Client,
    wanted: &Parameters,
) -> Result<Result<(session::Model, EarlierSignIns), Next>, Error> {
    let sign_in = |again: bool| {
        let page = Next::SignIn(SignInNeeded { again, max_age: None });
        Ok(Err(wanted.ask(page, "login_required", "the person must sign in")))
    };
    let now = identity.clock.now();
    let Some(id) = person.and_then(|person| person.session) else { return sign_in(false) };
    let found = sid::read_session(identity.database.read(), id, client.id, now).await?;
    let Some((session, earlier)) = found else { return sign_in(false) };
    let began_after = |since: Time| session.created_at >= since.max(now - FRESH_SIGN_IN_LIFETIME);
    let is_new_session = wanted.signed_in_since.is_some_and(began_after);
    // With SSO, the identity provider may reuse an old sign-in without asking the person. The session is then new, but
    // `signed_in_at()`, the time of the sign-in at the provider, is old. So that time must be checked, too.
    let signed_in_after = |since: Time| session.signed_in_at() >= since - MAX_CLOCK_SKEW;
    let has_signed_in_again = is_new_session && wanted.signed_in_since.is_some_and(signed_in_after);
    let is_over_age_limit = match wanted.max_age {
        Some(max_age) => now - session.signed_in_at() >= max_age,
        // The default limit is the lifetime of a browser session. Other sessions, such as the CLI's, can live longer.
        None => now - session.created_at >= identity.session_life,
    };
    let cannot_check_max_age = wanted.max_age.is_some() && session.has_unknown_age();
    if (is_over_age_limit && !has_signed_in_again) || cannot_check_max_age {
        return sign_in(true);
    }
    if !is_expected(identity, client, session.user_id, wanted).await? {
        let other = refusal("login_required", "another person has signed in");
        return if is_new_session { Ok(Err(Next::Error(other))) } else { sign_in(true) };
    }
    Ok(Ok((session, earlier)))
}

/// Returns true if the application expects this person, or nobody in particular.
///
/// The application names the person with `id_token_hint`, or with `sub` in `claims`. A hint that cannot be verified,
/// for example because its signing key is gone, matches everybody. With `prompt=none`, it matches nobody.
async fn is_expected(
    identity: &Identity,
    client: &Client,
    user: Uuid,
    wanted: &Parameters,
) -> Result<bool, Error> {
    let subject = client.subject(user);
    if wanted.subject.as_ref().is_some_and(|named| *named != subject) {
        return Ok(false);
    }
    if wanted.id_token_hint.is_empty() {
        return Ok(true);
    }
    let Some(hint) = id_token::read(identity, &wanted.id_token_hint).await? else {
        return Ok(!wanted.is_silent);
    };
    // For an imported person, `subject` can be the `sub` that they had at their previous provider. In a token of
    // another application, the same value could mean somebody else. The user id means the same person everywhere.
    let is_own_token = hint.client_id == client.application.client_id;
    Ok(hint.subject == user.to_string() || (is_own_token && hint.subject == subject))
}

/// Issues a code, unless the person must first choose an organisation or give consent ([`must_agree`]).
async fn admit(
    identity: &Identity,
    client: &Client,
    session: session::Model,
    earlier: &EarlierSignIns,
    wanted: Parameters,
    origin: Origin,
) -> Result<Next, Error> {
    // If the tokens must be for one organisation (`is_for_one`), a person with access in several has to choose.
    let organisation_id = match &*client.access {
        [_, _, ..] if wanted.is_for_one => {
            let choice =
                organisation_choice::list(identity, client, session.user_id, &wanted).await?;
            let why = "the person must choose an organisation";
            return Ok(wanted.ask(Next::Organisation(choice), "interaction_required", why));
        }
        [only] if wanted.is_for_one => parse_id(&only.organisation_id).ok(),
        _ => None,
    };
    let database = identity.database.read();
    let scope = match organisation_id {
        Some(_) => wanted.scope.clone(),
        None => without_api(&wanted.scope),
    };
    // A public application has no secret, so a thief could use its refresh token. It therefore gets `offline_access`
    // only through the consent page. If nothing else needs that page, the sign-in goes on without the scope.
    let is_public = client.application.public;
    let unconfirmed_scope = if is_public { without_offline(&scope) } else { scope.clone() };
    // An attacker could send the person the code of the attacker's device. So the device grant always asks for consent.
    if !wanted.confirmed
        && (origin.device.is_some()
            || must_agree(database, client, &session, &wanted, &unconfirmed_scope).await?)
    {
        let page = Next::Confirmation(ConfirmationNeeded {
            uses_api: uses_api(&scope),
            scope: without_permissions(&scope),
            permissions: permissions(&scope),
            api_display_names: api_requirements::list_names(identity, client, &wanted).await?,
            device_login: origin.device.map(|device| device.shown),
        });
        return Ok(wanted.ask(page, "consent_required", "the person must agree"));
    }
    let scope = if wanted.confirmed { scope } else { unconfirmed_scope };

    let id = origin.device.as_ref().map_or_else(|| identity.clock.new_id(), |device| device.id);
    let now = identity.clock.now();
    let former = &client.former_subject;
    let row = client_session::Model {
        id,
        session_id: session.id,
        sid: earlier.reusable_sid(organisation_id, former).unwrap_or(id),
        user_id: session.user_id,
        former_subject: former.clone(),
        application_id: client.id,
        application_name: client.application.display_name.clone(),
        organisation_id,
        api_id: wanted.apis.first().map(|it| it.id),
        access_api_id: wanted.access_api.map(|api| api.id),
        consented_api_ids: is_public.then(|| reachable_apis(client, &scope)),
        has_manage_consent: has(&scope, MANAGE),
        scope,
        claims: wanted.claims,
        id_token_claims: wanted.id_token_claims,
        nonce: wanted.nonce,
        redirect_url: wanted.redirect_url,
        code_challenge: wanted.code_challenge,
        signed_in_at: session.signed_in_at(),
        ends_at: session.ends_at,
        methods: session.methods.clone(),
        created_at: now,
        generation: 0,
        refreshed_at: None,
        refresh_history: String::new(),
        expires_at: origin.device.as_ref().map_or(now + CODE_LIFETIME, |device| device.expires_at),
        revoked_at: None,
        access_lost_at: None,
        logout_confirmed_at: None,
    };
    let next = if origin.device.is_some() {
        device_grant::approve(identity, row).await?;
        Next::DeviceApproved(DeviceApproved {})
    } else {
        let insert = client_session::Entity::insert(row.into_active_model());
        insert.exec_without_returning(identity.database.write()).await?;
        Next::Code(identity.openid.codes.seal(Sealed { id, generation: 0 }))
    };
    record(identity, client, &session, &origin, SignInOutcome::Succeeded);
    Ok(next)
}

/// Returns the ids of the APIs that a sign-in can get tokens for, separated by spaces. These are the APIs listed in the
/// application's settings, and the API that a token is for if the request names none.
fn reachable_apis(client: &Client, scope: &str) -> String {
    let listed = Target::all(client).into_iter().map(|target| target.id);
    let ids = listed.chain(access_token::default_audience(client, scope));
    Vec::from_iter(ids.map(|id| id.to_string())).join(" ")
}

fn record(
    identity: &Identity,
    client: &Client,
    session: &session::Model,
    origin: &Origin,
    outcome: SignInOutcome,
) {
    let application = (client.id, client.application.display_name.as_str());
    identity.record_application_sign_in(session, application, origin.addresses, outcome);
}

/// Returns true if the person must agree on the consent page before the application gets a code.
async fn must_agree(
    database: &db::Connection,
    client: &Client,
    session: &session::Model,
    wanted: &Parameters,
    scope: &str,
) -> Result<bool, DbErr> {
    let uses_api = uses_api(scope);
    // With `access_api`, the person is admitted because they have access to an API that the application calls. Nobody
    // has granted them the application itself, so they agree each time.
    if wanted.asks_for_consent || wanted.access_api.is_some() {
        return Ok(true);
    }
    // Another program on the device could pretend to be a public application (RFC 8252, 8.6), so an earlier consent
    // proves nothing. The person agrees each time if that program could receive the code. They also do if the
    // application can get tokens for Usher's API (`uses_api`), or for other APIs that its settings list.
    if client.application.public
        && (is_on_device(&wanted.redirect_url) || uses_api || client.lists_apis())
    {
        return Ok(true);
    }
    // A person who was granted access need not agree, unless the application will use Usher's API with their rights.
    if !uses_api && !client.access.is_empty() {
        return Ok(false);
    }
    // Everybody else agrees once. This includes a person without access: anybody can send them a link to an open
    // application, which must not learn who they are without their consent.
    // The consent page shows the four scopes below. An earlier sign-in counts only if it had all the requested ones.
    let requested = [OPENID, API, MANAGE, OFFLINE].into_iter().filter(|name| has(scope, name));
    Ok(!client_session::is_known(database, session.user_id, client.id, requested).await?)
}
