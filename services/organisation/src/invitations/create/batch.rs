//! Batching: concurrent calls of `CreateInvitation` share their queries and one transaction.

use std::collections::HashMap;

use anyhow::anyhow;
use api::{
    identity::v1::User,
    organisation::v1::{CreateInvitationResponse, Invitation},
};
use futures::future::join_all;
use kernel::AuditAction;
use prost::Message as _;
use service::batch::{Batched, with_half_deadline};

use super::{CreateCall, Outcome};
use crate::{
    Organisations,
    error::Error,
    foundation::call::Call,
    invitations::{
        draft::{Destinations, Draft},
        store::create_all,
    },
};

impl Batched for CreateCall {
    type Context = Organisations;
    type Answer = Outcome;

    async fn run_one(self, service: &Organisations) -> Outcome {
        super::run_one(service, &self).await
    }

    async fn run_batch(
        create_calls: Vec<Self>,
        service: &Organisations,
    ) -> anyhow::Result<Vec<Option<Outcome>>> {
        let mut outcomes: Vec<_> = create_calls.iter().map(|_| None).collect();
        let mut drafts = Vec::new();
        for (index, draft) in with_half_deadline(read_all(service, &create_calls)).await? {
            match draft {
                Ok(draft) => drafts.push((index, draft)),
                Err(error) => outcomes[index] = Some(Err(error)),
            }
        }
        let can_share =
            drafts.iter().map(|(index, draft)| create_calls[*index].can_share(service, draft));
        let mut can_share = join_all(can_share).await.into_iter();
        drafts.retain(|_| can_share.next() == Some(true));
        // A single remaining call runs alone afterwards, so that its wait for a lock does not delay the other answers.
        if drafts.len() < 2 {
            return Ok(outcomes);
        }
        let (indices, drafts): (Vec<_>, Vec<_>) = drafts.into_iter().unzip();
        let calls: Vec<_> = indices.iter().map(|index| &*create_calls[*index].call).collect();
        let accounts = with_half_deadline(Draft::create_accounts(service, drafts.iter())).await?;
        let stored = store_all(service, &calls, drafts, accounts.map_err(for_log)?).await;
        for (index, outcome) in indices.into_iter().zip(stored.map_err(for_log)?) {
            outcomes[index] = outcome;
        }
        Ok(outcomes)
    }
}

impl CreateCall {
    /// Returns true if the invitation can be stored with others.
    ///
    /// Two kinds of call would delay the batch: one that needs a random password hashed, and one over a rate limit,
    /// which must check whether it is a retry with a stored response. A call with a malformed `request_id` or with a
    /// resource key also runs alone, because only `run_one` reports that error or claims the key.
    async fn can_share(&self, service: &Organisations, draft: &Draft) -> bool {
        !draft.refuses_accounts
            && self.resource_key.is_empty()
            && self.call.request_key().is_ok()
            && self.count(service, draft).await.is_none()
    }
}

/// Checks invitations. Returns each draft with the index of its call, in the order of the calls.
///
/// The calls of one caller for one organisation share their queries.
async fn read_all(
    service: &Organisations,
    create_calls: &[CreateCall],
) -> Vec<(usize, Result<Draft, Error>)> {
    let mut groups = HashMap::<_, Vec<_>>::new();
    for (index, CreateCall { call, invitation, .. }) in create_calls.iter().enumerate() {
        let limits = (call.acts_only_in, call.manages.then(|| call.strength.acr()));
        let group = (call.subject, limits, &invitation.organisation_id);
        groups.entry(group).or_default().push(index);
    }
    let read = |indices: Vec<usize>| async move {
        let mut destinations = Destinations::default();
        let mut drafts = Vec::new();
        for index in indices {
            drafts.push((index, create_calls[index].read(service, &mut destinations).await));
        }
        drafts
    };
    let groups = join_all(groups.into_values().map(read)).await;
    let mut drafts: Vec<_> = groups.into_iter().flatten().collect();
    drafts.sort_by_key(|(index, _)| *index);
    drafts
}

/// Stores invitations in one transaction. Returns an outcome for each, or `None` if it must run alone.
///
/// The idempotency keys are inserted last, together with the responses, so a retry is not recognised up front. Usually
/// its invitation is refused as a duplicate. Otherwise its key conflicts, and the whole transaction fails. In both
/// cases the retry then runs alone and gets its stored response.
async fn store_all(
    service: &Organisations,
    calls: &[&Call],
    drafts: Vec<Draft>,
    accounts: Vec<User>,
) -> Result<Vec<Option<Outcome>>, Error> {
    let no_access: Vec<_> = drafts.iter().map(|draft| draft.gives_no_access).collect();
    let invitations = calls.iter().zip(drafts).zip(accounts);
    let invitations = invitations.map(|((call, draft), account)| (*call, draft, account));
    let change = service.begin_shared(AuditAction::InvitationsCreate, calls.len()).await?;
    let rows = create_all(service, &change, invitations.collect()).await?;
    let mut answers = Vec::new();
    let mut outcomes = Vec::with_capacity(calls.len());
    for ((call, row), gives_no_access) in calls.iter().zip(rows).zip(no_access) {
        let key = call.request_key()?.get();
        let row = row.map(|row| row.showing_callback());
        let invitation =
            row.map(|row| Some(Invitation { gives_no_access, ..row.into_proto(change.now) }));
        let outcome = invitation.map(|invitation| CreateInvitationResponse { invitation });
        let response = outcome.as_ref().ok();
        answers.extend(key.zip(response).map(|(key, response)| (key, response.encode_to_vec())));
        // A refused call with an idempotency key may be a retry. Running alone, it finds its stored response.
        let must_run_alone = outcome.is_err() && key.is_some();
        outcomes.push(if must_run_alone { None } else { Some(outcome) });
    }
    db::idempotency::insert_answered(&change, answers, change.now).await?;
    change.flush().await?;
    // A commit that reports an error may still have succeeded, so the calls must not run again. Returning `Err` would
    // rerun each call alone, so return `Ok` with the error as the outcome of every call.
    if let Err(error) = change.commit_as_usher().await {
        return Ok(outcomes.iter().map(|_| Some(Err(error.clone().into()))).collect());
    }
    Ok(outcomes)
}

/// Describes the error of a batch without personal data.
fn for_log(error: Error) -> anyhow::Error {
    match error {
        Error::Database(error) => error.into(),
        Error::Peer(status) => anyhow!("the identity service answers {:?}", status.code()),
        _ => anyhow!("an answer of the identity service is incomplete"),
    }
}
