use api::{
    identity::v1::{CheckConfirmationRequest, CheckConfirmationResponse},
    organisation::v1::{
        GetClientRequest, GetOrganisationRequest,
        organisation_service_client::OrganisationServiceClient,
    },
};
use kernel::{Fields, Sealed, parse_id};
use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*};
use service::{Auth, Caller, CallerKind, Claims};
use tonic::Code;

use super::{access_token, client, grant::Grant, terms::GrantTerms};
use crate::{
    Identity,
    domain::exact_redirect_urls,
    entity::client_session::{self, Column},
    error::Error,
};

/// Recently used sign-ins of a user to one application for which a role can be confirmed.
const MAX_CONFIRMING_SIGN_INS: u64 = 10;

/// Checks the link with which an application sends a person to confirm a role.
///
/// Anybody can write such a link. So the page and the audit log name the application only where it manages people for
/// this person anyway.
pub(crate) async fn check_confirmation(
    identity: &Identity,
    caller: &Caller,
    request: CheckConfirmationRequest,
) -> Result<CheckConfirmationResponse, Error> {
    let CheckConfirmationRequest { client_id, redirect_uri, organisation_id } = request;
    let (CallerKind::Person { email, display_name }, Some(session)) =
        (&caller.kind, caller.session)
    else {
        return Err(Error::UserNotFound);
    };
    let organisation =
        parse_id(&organisation_id).map_err(|wrong| Fields::rejected("organisation_id", wrong))?;
    let client_request = GetClientRequest { client_id, ..Default::default() };
    let client = client::find_by_client_id(identity, client_request)
        .await?
        .ok_or(Error::ApplicationNotFound)?;
    let application = client.application;
    if !exact_redirect_urls::is_registered(
        &application.redirect_urls,
        &redirect_uri,
        application.public,
    ) {
        return Err(Error::RedirectNotRegistered);
    }
    let mut response = CheckConfirmationResponse {
        application_id: application.id,
        application_display_name: application.display_name,
        access_token: String::new(),
    };
    if manages(identity, client.id, caller.subject, organisation).await? {
        let email = email.as_str().to_owned();
        let id = identity.clock.new_id();
        let claims = Claims {
            client_id: Some(client.id),
            acr: caller.strength.acr().to_owned(),
            ..Claims::person(caller.subject, session, email, display_name.clone(), id)
        };
        // With a later expiry, a stolen access token could renew itself here.
        let token = identity.signer.sign(claims, caller.issued_at());
        response.access_token = token.map_err(|error| Error::Internal(error.to_string()))?;
    }
    Ok(response)
}

/// Returns true if the application has a valid sign-in of the user with `api.manage` that reaches the organisation.
async fn manages(
    identity: &Identity,
    application: Uuid,
    user: Uuid,
    organisation: Uuid,
) -> Result<bool, Error> {
    let recent = client_session::Entity::find()
        .filter(Column::UserId.eq(user))
        .filter(Column::ApplicationId.eq(application))
        .filter(Column::HasManageConsent.eq(true))
        .filter(Column::Generation.gt(0))
        .filter(Column::RevokedAt.is_null())
        .order_by_desc(Column::RefreshedAt)
        .limit(MAX_CONFIRMING_SIGN_INS);
    for sign_in in recent.all(identity.database.read()).await? {
        let sealed = Sealed { id: sign_in.id, generation: sign_in.generation };
        let person = Grant::find(identity, Some(sealed)).await?.and_then(|grant| grant.user);
        let Some((person, chosen)) = person.zip(sign_in.organisation_id) else { continue };
        if !client::find_of(identity, GrantTerms::of(&sign_in)).await?.admits(identity, &sign_in) {
            continue;
        }
        // The organisation service decides how far an application reaches.
        let token = access_token::write_for_services(identity, &sign_in, chosen, person)?;
        let peer = identity.peers.organisation(Auth::Bearer(token.into()));
        let request = GetOrganisationRequest { id: organisation.to_string() };
        match OrganisationServiceClient::new(peer).get_organisation(request).await {
            Ok(_) => return Ok(true),
            Err(status) if matches!(status.code(), Code::NotFound | Code::PermissionDenied) => {}
            // This sign-in is too weak for the organisation's MFA policy. Another one may meet it.
            Err(status) if status.code() == Code::FailedPrecondition => {}
            Err(status) => return Err(Error::Peer(Box::new(status))),
        }
    }
    Ok(false)
}
