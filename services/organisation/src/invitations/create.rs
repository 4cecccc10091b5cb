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

/// Invites an email address into an organisation.
///
/// The caller needs `invitations.create` at the organisation, and every permission of the offered roles. A service
/// account may offer only invitable roles. The organisation's invitation policy, with all that it inherits, can refuse
/// some email domains. It can also refuse people who already have an account.
///
/// If the invitee has no account, one is created now with status `invited`. An address can have only one pending
/// invitation in an organisation. The call is refused if the invitee already has everything that is offered.
///
/// Publishes `organisation.invitation.created.v1`. The mailer receives this event and sends the email.
///
/// Read [`run_one`] for the steps. Concurrent calls are combined into a [`batch`], which takes the same steps in one
/// transaction.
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
    // Parse the invitation, and check that the caller may make this offer.
    let draft = request.read(service, &mut Destinations::default()).await?;
    let mut fields = Fields::default();
    let key = resource_keys::read(&mut fields, &request.resource_key);
    if !fields.violations().is_empty() {
        return Err(Error::Invalid(fields));
    }
    if key.is_some() {
        resource_keys::require_operator(service.database.read(), call, service.clock.now()).await?;
    }
    let exceeded_rate_limit = request.count(service, &draft).await;
    service.require_within_limits(call, exceeded_rate_limit).await?;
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
    /// A name that `usher apply` gives the invitation, to find it again in a later run. Empty for other callers.
    resource_key: String,
    /// The rate limit that this call exceeds, if any. A call whose batch fails runs again on its own. The result is
    /// kept here, so that the second run is not counted against the limits again.
    exceeded: Arc<OnceCell<Option<ExceededLimit>>>,
}

impl CreateCall {
    fn new(call: Arc<Call>, request: CreateInvitationRequest) -> Self {
        let CreateInvitationRequest { invitation, life, request_id: _, resource_key } = request;
        let mut invitation = invitation.unwrap_or_default();
        // A request with a resource key comes from `usher apply`. The applied file describes the whole offer, so the
        // organisation's default application must not be added.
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
    /// An application with the scope `api.manage` can invite on behalf of the signed-in person. If its request names no
    /// application, the calling application is added to the offer. If that offer is refused, the request is checked
    /// again as it was sent.
    async fn read(
        &self,
        service: &Organisations,
        destinations: &mut Destinations,
    ) -> Result<Draft, Error> {
        const PREFIX: &str = "invitation.";
        let Self { call, invitation, life, .. } = self;
        let mut first_error = None;
        if let Some(calling_application) = call.managing_application()
            && invitation.application_id.is_empty()
        {
            let application_id = calling_application.to_string();
            let for_itself = Box::new(Invitation { application_id, ..(**invitation).clone() });
            match Draft::read(service, call, destinations, &for_itself, *life, PREFIX).await {
                Err(error @ (Error::Denied(_) | Error::Invalid(_))) => first_error = Some(error),
                outcome => return outcome,
            }
        }
        match Draft::read_with_default(service, call, destinations, invitation, *life, PREFIX).await
        {
            // If the offer with the calling application was refused above, that error is the more helpful one. The
            // request may name roles of that application, and `error` would only say that those roles are unknown.
            Err(error @ Error::Invalid(_)) => Err(first_error.unwrap_or(error)),
            outcome => outcome,
        }
    }

    /// Counts the invitation against the rate limits, and returns the limit that it exceeds, if any. A second call
    /// returns the same result without counting again.
    async fn count(&self, service: &Organisations, draft: &Draft) -> Option<ExceededLimit> {
        let inviter = self.call.subject;
        let count =
            || service.count_against_limits(inviter, draft.organisation, draft.email.as_str());
        *self.exceeded.get_or_init(count).await
    }
}

#[cfg(test)]
mod tests;
