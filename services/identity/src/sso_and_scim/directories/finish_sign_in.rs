use api::identity::v1::{
    CreateSessionResponse, DirectoryFailure, DirectoryFailure::AccountUnusable,
    FinishDirectorySignInRequest, FinishDirectorySignInResponse, SignInOutcome,
};
use sea_orm::EntityTrait as _;

use super::{
    claims::Claims,
    failure::{Failure, Mismatch},
    pending_authorisation::{PendingAuthorisation, SamlAnswer},
    provider::{
        Client,
        round_trip::{Callback, read_answer},
    },
    saml_provider,
    sign_in_account::{self, AccountMatch},
    trial,
};
use crate::{
    Identity,
    accounts::users::activation,
    authentication::{
        sessions::{lifetimes::SSO_SESSION_LIFETIME, methods::Method},
        sign_in::{
            self, Challenge, ChallengeProgress, EnrolmentLink, Policy, UpstreamSession,
            new_session::admit,
            remembered_browsers,
            sso::linking::{FederatedLogin, or_invited_name},
        },
    },
    domain::{identifiers, required_factors::Goal},
    entity::{directory, directory_binding, directory_conflict, former_address, user},
    error::Error,
    foundation::{bindings::Candidate, device::Device},
    sso_and_scim::{arrival, scim_provisioning::waiting_users},
};

/// Checks the response of an identity provider, and signs the person in. [`sign_in_account`] picks the account.
///
/// A failure is part of the answer, so that the page can still lead on. The operator gets its exact reason. If the
/// person needs a second factor, the account is linked only once its challenge is done.
///
/// Events: `identity.user.changed.v1` if an account is linked, and `identity.account.mail.v1` for the emails about that
/// and about a new browser.
pub(crate) async fn finish_sign_in(
    identity: &Identity,
    device: Device,
    request: FinishDirectorySignInRequest,
) -> Result<FinishDirectorySignInResponse, Error> {
    let FinishDirectorySignInRequest {
        directory_id,
        code,
        iss,
        error,
        browser_token,
        state,
        device: _,
    } = request;
    let pending = PendingAuthorisation::take(identity, &state, &browser_token).await?;
    let row = directory::by_id(pending.directory)
        .one(identity.database.read())
        .await?
        .ok_or(Error::ChallengeInvalid)?;
    if row.is_off && pending.trial_session.is_none() {
        return Err(Error::DirectoryOff);
    }
    let answer = FinishDirectorySignInResponse {
        return_state: pending.return_state.clone(),
        directory_display_name: row.display_name.clone(),
        ..Default::default()
    };
    let person = if row.is_saml {
        saml_provider::claims::read(&row, &pending)
    } else {
        let callback = Callback { provider_id: directory_id, code, iss, error };
        read_answer(identity, Client::from(&row), &pending, callback).await
    };
    if let Ok(claims) = &person {
        let has_address_claim = claims.is_verified.is_some();
        directory::record_token(&identity.database, &row, has_address_claim, claims.has_amr())
            .await?;
    }
    if let Some(session) = pending.trial_session {
        let mut trial = trial::finish(identity, &row, session, person).await?;
        // The attributes show how to repair a refused subject, so they come with a failure too.
        if let Some(SamlAnswer { outcome: Ok(assertion), .. }) = &pending.saml_answer {
            trial.claims = saml_provider::claims::shown(assertion);
        }
        return Ok(FinishDirectorySignInResponse { trial: Some(trial), ..answer });
    }
    let outcome = match person {
        Ok(claims) => {
            let linked = user::of_subject(row.id, &claims.subject);
            let outcome = sign_in(identity, &row, &pending, claims, &device).await;
            if let Ok(Err(_)) = outcome {
                match linked.one(identity.database.read()).await? {
                    Some(user) => {
                        let refusal = match user.status {
                            user::Status::Suspended => SignInOutcome::Suspended,
                            _ => SignInOutcome::SsoRefused,
                        };
                        identity.record_failure(user.id, &device, Some(Method::Directory), refusal);
                    }
                    None => identity.log_failure(
                        None,
                        &device,
                        Method::Directory,
                        SignInOutcome::SsoRefused,
                    ),
                }
            }
            outcome
        }
        Err(failure) => {
            identity.log_failure(None, &device, Method::Directory, SignInOutcome::SsoRefused);
            Ok(Err(failure))
        }
    };
    match outcome {
        Ok(Ok(CreateSessionResponse { tokens, user, device_token })) => {
            identity.directories.sign_ins.count(Ok(()));
            Ok(FinishDirectorySignInResponse { tokens, user, device_token, ..answer })
        }
        Ok(Err(failure)) => {
            failure.report(identity, Client::from(&row)).await;
            if let Some(conflict) = failure.conflict {
                let tx = identity.database.begin().await?;
                directory_conflict::store(&tx, *conflict).await?;
                tx.commit().await?;
            }
            let Mismatch { expected_email, actual_email } = failure.mismatch;
            let failure = failure.cause.into();
            Ok(FinishDirectorySignInResponse { failure, expected_email, actual_email, ..answer })
        }
        Err(Error::SecondFactorRequired(challenge_token)) => {
            identity.directories.sign_ins.count(Ok(()));
            Ok(FinishDirectorySignInResponse { challenge_token, ..answer })
        }
        Err(error) => Err(error),
    }
}

async fn sign_in(
    identity: &Identity,
    row: &directory::Model,
    pending: &PendingAuthorisation,
    claims: Claims,
    device: &Device,
) -> Result<Result<CreateSessionResponse, Failure>, Error> {
    end_outdated_subject(identity, row, &claims.subject).await?;
    if let Some(email) = claims.verified_email() {
        waiting_users::match_address(identity, row.id, email.as_str()).await?;
    }
    if arrival::is_deactivated(identity, row, &claims.subject, claims.verified_email()).await? {
        return Ok(Err(Failure::new(AccountUnusable, "SCIM has deactivated the person")));
    }
    let mut found = sign_in_account::find_account(identity, row, pending, &claims).await?;
    // A refused person gets no invitation, nor does an account whose holder has not agreed yet.
    let is_admitted = match &found {
        Ok(matched) => !matched.needs_proof && pending.session.is_none(),
        Err(failure) => failure.cause == DirectoryFailure::NoAccount,
    };
    let mut joining = None;
    if is_admitted {
        joining = arrival::offer(
            identity,
            row,
            &claims.subject,
            claims.verified_email(),
            &pending.locale,
        )
        .await?;
    }
    if joining.is_some() {
        // The invitation may have made the account.
        found = sign_in_account::find_account(identity, row, pending, &claims).await?;
    }
    let AccountMatch {
        mut account,
        mut policy,
        vouched_email,
        has_link,
        needs_proof,
        waiting_user,
        invited_phone,
        invited_name,
        signed_up_with,
        is_shared,
    } = match found {
        Ok(matched) => matched,
        Err(failure) => return Ok(Err(failure)),
    };
    if let Some((account, organisation)) = account.as_ref().zip(joining) {
        policy = policy.and(Policy::fetch(identity, account.id, Some(organisation)).await?);
    }
    let is_unbound = row.root_id.is_some()
        && account.as_ref().is_some_and(|account| !account.is_bound_to(row.id));
    let needs_consent = is_unbound && (needs_proof || pending.session.is_some());
    if let (Some(user), Some(id), false) =
        (waiting_user, account.as_ref().map(|account| account.id), needs_proof || needs_consent)
    {
        waiting_users::bind_for_holder(identity, row.id, user, id).await;
        // The binding may have changed the account's address.
        account = user::Entity::find_by_id(id).one(identity.database.read()).await?;
    }

    let now = identity.clock.now();
    let tx = identity.database.begin().await?;
    let user = match (&account, &vouched_email) {
        (Some(account), _) => {
            user::lock(&tx, account.id).await?.filter(|it| it.email == account.email)
        }
        (None, Some(email)) => Some(activation::lock_or_create(&tx, email.as_str(), now).await?),
        (None, None) => None,
    };
    let user = user.ok_or(Error::ChallengeInvalid)?;
    if user.status == user::Status::Suspended && !needs_proof {
        return Ok(Err(Failure::new(
            AccountUnusable,
            format!("the account {} is suspended", user.id),
        )));
    }
    let authenticated_at = claims.authenticated_at.map(|at| at.min(now));
    let was_linked = user.subject_at(row.id) == Some(&claims.subject);
    let mut progress = match has_link {
        true => ChallengeProgress {
            goal: Goal::SignIn,
            ..ChallengeProgress::of_link(policy, &user, &user.email, now)
        },
        false => ChallengeProgress::new(Goal::SignIn, policy, &[], authenticated_at.unwrap_or(now)),
    };
    progress.methods.add(Method::Directory);
    // The factor of a stranger at the directory must not replace the account's own at the first meeting.
    // Nor may one root's word satisfy another's demand for MFA.
    if claims.has_mfa && row.trusts_mfa && !is_shared && (was_linked || !user.has_strong_factor()) {
        progress.methods.add(Method::DirectoryFactor);
    }
    progress.policy = policy.after(&progress.methods);
    progress.invited_phone = invited_phone;
    let name = or_invited_name(&user, claims.name.unwrap_or_default(), invited_name);
    let login = FederatedLogin {
        directory: row.id,
        subject: claims.subject,
        was_linked,
        needs_proof,
        needs_consent,
        joins: joining.is_some() || !is_admitted,
        is_connecting: pending.session.is_some(),
        account_email: user.email.clone(),
        vouched_email: vouched_email.map(String::from),
        name: Some(name.display_name).filter(|it| !it.is_empty()),
        given_name: name.given_name,
        family_name: name.family_name,
        locale: pending.locale.clone(),
        signed_up_with,
        upstream_session: UpstreamSession { authenticated_at, ends_at: now + SSO_SESSION_LIFETIME },
    };
    progress.federated_login = Some(login.clone());
    let mut challenge = Challenge::new(identity, user, progress);
    challenge.row.locale.clone_from(&pending.locale);
    challenge.progress.enrolment_link = Some(match has_link {
        true => EnrolmentLink::new(identity, challenge.row.id, &pending.link_token)?,
        false => EnrolmentLink::Unneeded,
    });
    remembered_browsers::apply(identity, &tx, &mut challenge, device).await?;
    let session =
        admit(identity, sign_in::authenticate(identity, tx, challenge).await?, device).await?;
    arrival::complete(identity, &login, session.tokens.as_ref()).await;
    Ok(Ok(session))
}

/// Ends a subject that is an address, if SCIM has moved or deactivated that. Releases up to 0.6.0 leave it in place.
async fn end_outdated_subject(
    identity: &Identity,
    row: &directory::Model,
    subject: &str,
) -> Result<(), Error> {
    if !identifiers::is_address(subject) {
        return Ok(());
    }
    let tx = identity.database.begin().await?;
    let linked = Candidate::lock(&tx, row.id, user::of_subject(row.id, subject)).await?;
    let Some(Candidate { mut account, record }) = linked else { return Ok(()) };
    let subject = subject.to_lowercase();
    // A broker may put its own name before the address, as in `samlp|acme|ann@example.com`.
    let named = subject.rsplit(['|', ':']).next().unwrap_or_default();
    let is_named = |record: &scim::User| {
        record.addresses().iter().any(|address| address.to_lowercase() == named)
    };
    let record = record.map(|record| record.parse_record()).transpose()?;
    let former = former_address::periods(&tx, account.id).await?;
    let was_own = account.email == named || former.iter().any(|held| held.email == named);
    let has_moved = was_own && record.is_some_and(|record| !is_named(&record));
    if has_moved || account.is_leaver() {
        let before = account.clone();
        directory_binding::end_address_subject(&mut account, row.id);
        user::save(&tx, &before, &account).await?;
    }
    Ok(tx.commit().await?)
}
