//! Stores drafts as invitations: one, or many in one transaction.

use std::collections::{BTreeSet, HashSet};

use api::identity::v1::{User, UserStatus};
use kernel::{Uuid, parse_id};
use sea_orm::entity::prelude::*;
use service::batch;

use super::draft::Draft;
use crate::{
    Organisations,
    entity::{application_access, invitation, membership, organisation, queued_mail},
    error::Error,
    foundation::{
        audit::{
            self,
            write::{Record, caller_row},
        },
        call::Call,
        change::Change,
        facts, writers,
    },
    outbound::mail_queue,
    shared_rules::{consequences::settlement, people},
};

/// An invitation that is being created.
struct NewInvitation<'a> {
    call: &'a Call,
    row: invitation::Model,
    root: Uuid,
    is_bulk: bool,
    /// See [`Draft::directory`].
    directory: Option<Uuid>,
    /// True if the invitee already has an account, and the organisation's policy refuses existing accounts.
    is_refused: bool,
}

/// Stores drafts as invitations. Each draft comes with the call that asked for it, and with the invitee's account.
///
/// Returns one result for each draft, in the same order. If one draft is refused, the others are still stored.
///
/// Each invitation gets the event `organisation.invitation.created.v1`. The [`mail_queue`] decides when to publish it.
///
/// The number of queries does not grow with the number of drafts, unless earlier invitations must end.
pub(crate) async fn create_all(
    service: &Organisations,
    change: &Change<'_>,
    wanted: Vec<(&Call, Draft, User)>,
) -> Result<Vec<Result<invitation::Model, Error>>, Error> {
    let mut outcomes = build(service, change, wanted).await?;
    let rows: Vec<_> = outcomes.iter().flatten().map(|new| &new.row).collect();
    let recipients: Vec<_> = rows.iter().map(|row| (row.organisation_id, &*row.email)).collect();
    let refused: HashSet<_> =
        outcomes.iter().flatten().filter(|new| new.is_refused).map(|new| new.row.id).collect();
    // An old invitation that is past its expiry, but still stored as pending, blocks a new one to the same address.
    // So does one from a join link. `make_way` ends those.
    let mut inserted = HashSet::new();
    if rows.len() == 1 {
        // The obstacle is rare, so try a single row without `make_way` first.
        inserted = writers::invitations::insert(change, &rows, refused.clone()).await?;
    }
    if inserted.is_empty() {
        // Either the single row was blocked, or there are several rows. Several rows are always inserted in one
        // statement, sorted by organisation and address, so that two transactions cannot deadlock.
        let new = Vec::from_iter(rows.iter().copied().filter(|row| !refused.contains(&row.id)));
        settlement::make_way(change, &new).await?;
        inserted = writers::invitations::insert(change, &rows, refused).await?;
    }
    // A row that is still not inserted conflicts with an invitation that really is pending.
    if inserted.len() < rows.len() {
        let pending = invitation::find_all_pending(change, &recipients, change.now).await?;
        for outcome in &mut outcomes {
            if let Ok(NewInvitation { row, is_refused, .. }) = outcome
                && !inserted.contains(&row.id)
            {
                let recipient = (row.organisation_id, row.email.clone());
                match pending.get(&recipient) {
                    // Only an invitation that would have made way is there. The policy refuses this row below.
                    None if *is_refused => {}
                    pending => {
                        *outcome =
                            Err(Error::InvitationPending(pending.cloned().unwrap_or_default()));
                    }
                }
            }
        }
    }
    refuse_existing_accounts(change, &mut outcomes).await?;
    let created: Vec<_> = outcomes.iter().flatten().collect();
    record_created(service, change, &created).await?;
    Ok(outcomes.into_iter().map(|outcome| outcome.map(|new| new.row)).collect())
}

/// Creates one invitation. See [`create_all`].
pub(crate) async fn create_one(
    service: &Organisations,
    change: &Change<'_>,
    call: &Call,
    draft: Draft,
    account: User,
) -> Result<invitation::Model, Error> {
    let created = create_all(service, change, vec![(call, draft, account)]).await?;
    batch::only(created)
}

/// Builds the rows of the invitations. Refuses invitees who already have everything that is offered.
///
/// An offer without a last day takes that of the invitee's membership. Otherwise an acceptance after that day would make
/// them a member for good.
///
/// An account with status `invited` does not count as an existing account, because an invitation created it. A
/// suspended account is treated like an active one, so that the inviter does not learn about the suspension.
async fn build<'a>(
    service: &Organisations,
    change: &Change<'_>,
    mut wanted: Vec<(&'a Call, Draft, User)>,
) -> Result<Vec<Result<NewInvitation<'a>, Error>>, Error> {
    let mut pairs = Vec::with_capacity(wanted.len());
    let mut enrolled = Vec::new();
    for (_, draft, account) in &wanted {
        let invitee = parse_id(&account.id).map_err(|error| Error::Internal(error.to_string()))?;
        pairs.push((invitee, draft.organisation));
        if account.status() != UserStatus::Invited {
            enrolled.push(invitee);
        }
    }
    let held =
        membership::lock_invitees_and_read_roles(change, &enrolled, &pairs, change.now).await?;
    for ((_, draft, _), pair) in wanted.iter_mut().zip(&pairs) {
        draft.take_last_day(held.ends.get(pair).copied());
    }
    let invitees = wanted.iter_mut().zip(&pairs).map(|((_, draft, _), pair)| (pair.0, draft));
    leave_out_withdrawn(change, invitees.collect()).await?;
    let invitee_access = wanted
        .iter()
        .zip(&pairs)
        .filter_map(|((_, draft, _), (invitee, _))| draft.access_of(*invitee));
    let access = application_access::held(change, &invitee_access.collect::<Vec<_>>()).await?;
    let build = |((call, draft, account), pair): ((&'a Call, Draft, User), (Uuid, Uuid))| {
        let (invitee, _) = pair;
        let has_account = match account.status() {
            UserStatus::Invited => false,
            UserStatus::Active | UserStatus::Suspended | UserStatus::Disposed => true,
            UserStatus::Unspecified => {
                return Err(Error::Internal(
                    "the identity service returned a user without a status".to_owned(),
                ));
            }
        };
        // Refuse an invitee who already has everything that is offered. An imported account with an unverified address
        // is exempt: the mailbox may belong to another person, who is not a member yet.
        if !account.email_unverified
            && draft.is_access_held(invitee, &access)
            && draft.roles.are_among(held.roles.get(&pair))
        {
            return Err(Error::AlreadyMember { user: draft.may_read_members.then_some(invitee) });
        }
        let is_refused = has_account && !account.email_unverified && draft.refuses_accounts;
        let Draft { root, is_bulk, directory, .. } = draft;
        let row = draft.row(service, invitee, change.now);
        Ok(NewInvitation { call, row, root, is_bulk, directory, is_refused })
    };
    Ok(wanted.into_iter().zip(pairs).map(build).collect())
}

/// Takes the default application out of the drafts of invitees whose access to it was withdrawn, there or above.
///
/// Nobody has chosen that application for this person, so it must not undo a decision about them.
async fn leave_out_withdrawn(
    connection: &db::Connection,
    mut drafts: Vec<(Uuid, &mut Draft)>,
) -> Result<(), DbErr> {
    drafts.retain(|(_, draft)| draft.has_default_application);
    let invitees = Vec::from_iter(drafts.iter().map(|(invitee, _)| *invitee));
    for id in BTreeSet::from_iter(drafts.iter().filter_map(|(_, draft)| draft.offer.application)) {
        let withdrawals = facts::withdrawals(connection, &invitees, id).await?;
        if withdrawals.is_empty() {
            continue;
        }
        let places = drafts.iter().map(|(_, draft)| draft.organisation);
        let chains = organisation::chains(connection, Vec::from_iter(places)).await?;
        for (invitee, draft) in &mut drafts {
            let mut chain = chains.get(&draft.organisation).into_iter().flatten();
            if draft.offer.application == Some(id)
                && chain.any(|place| withdrawals.contains(&(*invitee, place.id)))
            {
                draft.drop_default_application();
            }
        }
    }
    Ok(())
}

/// Deletes the new rows that are marked `is_refused`, and sets their outcome to [`Error::AccountExists`].
///
/// Those rows were inserted only to find out if the address already has a pending invitation. That error takes
/// priority, because it tells the inviter that they can resend the pending invitation.
async fn refuse_existing_accounts(
    change: &Change<'_>,
    outcomes: &mut [Result<NewInvitation<'_>, Error>],
) -> Result<(), DbErr> {
    let mut refused = Vec::new();
    for outcome in outcomes {
        if let Ok(NewInvitation { row, is_refused: true, .. }) = outcome {
            refused.push(row.id);
            *outcome = Err(Error::AccountExists);
        }
    }
    writers::invitations::delete_provisional(change, refused).await
}

/// Queues the emails of new invitations, and writes their audit records.
///
/// The invitations may come from different calls. So each email gets the trace of its own call, and each record names
/// its own caller.
async fn record_created(
    service: &Organisations,
    change: &Change<'_>,
    created: &[&NewInvitation<'_>],
) -> Result<(), DbErr> {
    let mut mails = Vec::with_capacity(created.len());
    let mut records = Vec::with_capacity(created.len());
    for NewInvitation { call, row, root, is_bulk, directory, .. } in created {
        let record = Record::of("invitation", row.id, row.organisation_id);
        let record = super::with_offer(record.invitation(row.id), row);
        let mut record = caller_row(service, call, record, change.now);
        if directory.is_some() {
            record.actor_id = *directory;
        } else {
            let mail = call.span.in_scope(|| queued_mail::Model::link(row, *root, change.now));
            mails.push(queued_mail::Model { is_bulk: *is_bulk, ..mail });
        }
        records.push(record);
    }
    mail_queue::add(change, mails).await?;
    audit::write::insert(change, records).await?;
    // Store the inviters' names, which the emails show.
    //
    // Keep this step last, because it runs a query. On PostgreSQL, the transaction collects inserts such as the audit
    // records, and sends them together before its next query. An insert after this step would need another statement.
    people::remember_callers(change, created.iter().map(|new| &**new.call).collect()).await
}
