mod batch;

use std::sync::Arc;

use api::organisation::v1::{CreateInvitationRequest, CreateInvitationResponse, Invitation};
use kernel::Fields;
use tokio::sync::OnceCell;

use super::{
    draft::{Destinations, Draft},
    store::create_one,
};
use crate::{
    Organisations,
    error::Error,
    foundation::{call::Call, resource_keys},
    shared_rules::offers::invitation_rate_limits::ExceededLimit,
};

/// Invites an address into an organisation.
///
/// Needs `invitations.create` there and every permission of the roles offered. A service account may offer
/// only invitable roles. The domain and account policies of the organisation and of those above it apply.
///
/// If the invitee has no account, one is created now with status `invited`. An address can have one pending
/// invitation in an organisation. Nobody is invited to something that they already have. Event:
/// `organisation.invitation.created.v1`. The mailer receives it and sends the email.
///
/// [`run_one`] has the steps. Concurrent calls take the same steps as a [`batch`], in one transaction.
pub(crate) async fn create(
    service: &Organisations,
    call: &Arc<Call>,
    request: CreateInvitationRequest,
) -> Outcome {
    service.create_calls.run(CreateCall::new(call.clone(), request), service).await
}

/// Creates one invitation in its own transaction.
async fn run_one(service: &Organisations, request: &CreateCall) -> Outcome {
    let call = &request.call;
    let draft = request.read(service, &mut Destinations::default()).await?;
    let mut fields = Fields::default();
    let key = resource_keys::read(&mut fields, &request.resource_key);
    if !fields.violations().is_empty() {
        return Err(Error::Invalid(fields));
    }
    if key.is_some() {
        resource_keys::require_operator(service.database.read(), call, service.clock.now()).await?;
    }
    service.require_within_limits(call, request.count(service, &draft).await).await?;
    let account = draft.create_account(service).await?;

    let change = service.begin(call).await?;
    let gives_no_access = draft.gives_no_access;
    let created = create_one(service, &change, call, draft, account).await?;
    resource_keys::claim(&change, call, resource_keys::INVITATION, key.as_deref(), created.id)
        .await?;
    let invitation =
        Invitation { gives_no_access, ..created.showing_callback().into_proto(change.now) };
    change.commit(CreateInvitationResponse { invitation: Some(invitation) }).await
}

type Outcome = Result<CreateInvitationResponse, Error>;

/// One call of `CreateInvitation`.
#[derive(Clone)]
pub(crate) struct CreateCall {
    call: Arc<Call>,
    invitation: Arc<Invitation>,
    life: Option<prost_types::Duration>,
    resource_key: String,
    /// The rate limit that this call exceeds, if any. Cached, so that a call that falls back from its batch to running
    /// alone is not counted twice.
    exceeded: Arc<OnceCell<Option<ExceededLimit>>>,
}

impl CreateCall {
    fn new(call: Arc<Call>, request: CreateInvitationRequest) -> Self {
        let CreateInvitationRequest { invitation, life, request_id: _, resource_key } = request;
        let mut invitation = invitation.unwrap_or_default();
        // Only `usher apply` sets a resource key, which it uses to find the invitation again. The file being applied
        // describes the whole offer, so the organisation's default application must not be added.
        invitation.skip_default_application |= !resource_key.is_empty();
        Self {
            call,
            invitation: Arc::new(invitation),
            life,
            resource_key,
            exceeded: Arc::default(),
        }
    }

    /// Parses and authorises the invitation.
    ///
    /// If the caller is an application with the scope `api.manage` and the request names no application, the invitation
    /// is for the calling application, provided that the signed-in person may offer access to it.
    async fn read(
        &self,
        service: &Organisations,
        destinations: &mut Destinations,
    ) -> Result<Draft, Error> {
        const PLACE: &str = "invitation.";
        let Self { call, invitation, life, .. } = self;
        let mut refusal = None;
        if let Some(own) = call.managing_application()
            && invitation.application_id.is_empty()
        {
            let for_itself =
                Box::new(Invitation { application_id: own.to_string(), ..(**invitation).clone() });
            match Draft::read(service, call, destinations, &for_itself, *life, PLACE).await {
                Err(error @ (Error::Denied(_) | Error::Invalid(_))) => refusal = Some(error),
                outcome => return outcome,
            }
        }
        match Draft::read_with_default(service, call, destinations, invitation, *life, PLACE).await
        {
            // The second attempt did not name the calling application, so it may have failed only because the request
            // has roles of that application. Prefer the first attempt's error, which says why the application could not
            // be offered.
            Err(error @ Error::Invalid(_)) => Err(refusal.unwrap_or(error)),
            outcome => outcome,
        }
    }

    /// Counts the invitation against the rate limits, once.
    async fn count(&self, service: &Organisations, draft: &Draft) -> Option<ExceededLimit> {
        let inviter = self.call.subject;
        let count =
            || service.count_against_limits(inviter, draft.organisation, draft.email.as_str());
        *self.exceeded.get_or_init(count).await
    }
}

#[cfg(test)]
mod tests;
