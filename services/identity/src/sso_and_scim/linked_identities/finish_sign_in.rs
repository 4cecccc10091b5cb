use api::identity::v1::{
    DirectoryFailure, FinishSocialSignInRequest, FinishSocialSignInResponse, SignInOutcome,
    SocialFailure, SocialSignIn,
};
use kernel::PersonName;
use sea_orm::{ColumnTrait as _, QueryFilter as _};

use super::{
    failed,
    linking::{self, LinkOrigin, LinkTarget},
    session,
};
use crate::{
    Identity,
    authentication::sessions::methods::Method,
    authentication::{
        sessions::RECENT_PROOF_LIFETIME,
        sign_in::{
            social_linking::{SocialEnrolment, SocialLogin},
            sso::holder_proof,
            sso::linking::name_after_sso,
        },
    },
    domain::name_parts::with_fitting_parts,
    entity::{linked_identity, social_provider, user},
    error::Error,
    foundation::device::Device,
    sso_and_scim::{
        directories::pending_authorisation::PendingAuthorisation,
        social_providers::protocol::{self, Callback, Outcome, Returned, SocialIdentity},
    },
};

/// Checks the response of a social provider, and signs the person in or links their identity.
///
/// A failure is part of the answer, so that the page can still lead on. It changes no account and no invitation.
///
/// Events: `identity.user.changed.v1` for a new link, and `identity.account.mail.v1` for the emails about that and about
/// a new browser.
pub(crate) async fn finish_sign_in(
    identity: &Identity,
    device: Device,
    request: FinishSocialSignInRequest,
) -> Result<FinishSocialSignInResponse, Error> {
    let FinishSocialSignInRequest {
        provider_id,
        browser_token,
        state,
        code,
        iss,
        error,
        device: _,
    } = request;
    let callback = Callback { provider_id, code, iss, error };
    let Returned { provider, pending, outcome } =
        protocol::finish(identity, &state, &browser_token, callback).await?;
    let return_state = pending.return_state.clone();
    let mut trial = None;
    let result = match outcome {
        Outcome::Person(person) => {
            sign_in_or_link(identity, &provider, pending, person, &browser_token, &device).await?
        }
        Outcome::Failed(DirectoryFailure::Unavailable) => failed(SocialFailure::Unavailable),
        Outcome::Failed(DirectoryFailure::Denied) => failed(SocialFailure::Denied),
        Outcome::Failed(DirectoryFailure::NotRecent) => failed(SocialFailure::NotRecent),
        Outcome::Failed(_) => failed(SocialFailure::AnswerInvalid),
        Outcome::Trial(report) => {
            trial = Some(report);
            SocialSignIn::default()
        }
    };
    // The refusals of a known account are recorded with it.
    if matches!(
        result.failure(),
        SocialFailure::UnknownIdentity
            | SocialFailure::AnswerInvalid
            | SocialFailure::Denied
            | SocialFailure::NotRecent
    ) {
        identity.log_failure(None, &device, Method::Social, SignInOutcome::SsoRefused);
    }
    let result =
        SocialSignIn { return_state, provider_display_name: provider.display_name, ..result };
    Ok(FinishSocialSignInResponse { result: Some(result), trial })
}

async fn sign_in_or_link(
    identity: &Identity,
    provider: &social_provider::Model,
    pending: PendingAuthorisation,
    person: SocialIdentity,
    browser_token: &str,
    device: &Device,
) -> Result<SocialSignIn, Error> {
    let now = identity.clock.now();
    // People stay signed in at such a provider for months. That age must not make a new session too old to use.
    let has_max_age = pending.max_age.is_some();
    let earliest = now - if has_max_age { identity.session_life } else { RECENT_PROOF_LIFETIME };
    let authenticated_at =
        person.authenticated_at.filter(|at| *at > earliest).map(|at| at.min(now));
    let known = linked_identity::of_subject(provider.id, &provider.issuer, &person.subject);
    let known = known.one(identity.database.read()).await?;
    if !pending.challenge_token.is_empty() {
        let challenge_token = pending.challenge_token;
        let holder = known.map(|link| link.user_id).unwrap_or_default();
        return Ok(
            match holder_proof::prove_by_identity(identity, &challenge_token, holder).await? {
                true => SocialSignIn { challenge_token, ..Default::default() },
                false => failed(SocialFailure::UnknownIdentity),
            },
        );
    }
    if pending.session.is_none() && pending.link_token.is_empty() {
        let Some(link) = known else { return Ok(failed(SocialFailure::UnknownIdentity)) };
        let needs_factor = has_max_age && authenticated_at.is_none();
        let login = SocialLogin { link, enrolment: None, authenticated_at, needs_factor };
        return session::sign_in(identity, login, device).await;
    }

    let LinkTarget { user, origin } = linking::find_target(identity, &pending).await?;
    let own = linked_identity::of_user(user.id)
        .filter(linked_identity::Column::ProviderId.eq(provider.id));
    if known.is_some() || own.one(identity.database.read()).await?.is_some() {
        return Ok(failed(SocialFailure::AlreadyLinked));
    }
    let provider_email = person.email.map(String::from).unwrap_or_default();
    let link = linked_identity::Model {
        id: identity.clock.new_id(),
        user_id: user.id,
        provider_id: provider.id,
        issuer: provider.issuer.clone(),
        subject: person.subject,
        email: provider_email.clone(),
        created_at: now,
    };
    let enrolment = match &origin {
        LinkOrigin::Invitation(invitee) => {
            let offered = person.name.unwrap_or_default();
            // People choose any name for such a profile. The inviter knows them by the invitation's.
            let name = match invitee.name.clone() {
                invited if invited.display_name.is_empty() => offered,
                invited => with_fitting_parts(invited, &offered),
            };
            Some(enrolment_of(&user, name, &pending.locale))
        }
        LinkOrigin::Session(_) => None,
    };
    let login = SocialLogin { link, enrolment, authenticated_at, needs_factor: false };
    if provider_email == user.email {
        return linking::link(identity, origin, login, device).await;
    }
    // The provider and the browser's history know the first `state`, so the confirmation gets another.
    let pending =
        PendingAuthorisation { id: identity.clock.new_id(), unconfirmed: Some(login), ..pending };
    pending.store(identity, browser_token).await?;
    Ok(SocialSignIn {
        confirmation_token: pending.state(identity),
        account_email: user.email,
        provider_email,
        ..Default::default()
    })
}

fn enrolment_of(user: &user::Model, name: PersonName, locale: &str) -> SocialEnrolment {
    let offered = Some(name.display_name.as_str()).filter(|it| !it.is_empty());
    SocialEnrolment {
        account_email: user.email.clone(),
        display_name: name_after_sso(user, offered).to_owned(),
        given_name: name.given_name,
        family_name: name.family_name,
        locale: locale.to_owned(),
    }
}
