//! The rows of an import. Each row is an invitation of its own, and many are stored in one transaction.

use std::{
    collections::{BTreeMap, HashMap, hash_map::Entry},
    sync::{Arc, Mutex, PoisonError},
    time::Duration,
};

use api::{
    Reason,
    identity::v1::User,
    organisation::v1::{
        ErrorReason, ImportInvitationsRequest, ImportInvitationsResponse, ImportOutcome,
        Invitation, ReservedRole,
    },
};
use kernel::{AuditDetail, Fields, Uuid, parse_id};

use super::{
    draft::{Destinations, Draft},
    store::create_all,
};
use crate::{
    Organisations,
    entity::{invitation::PendingInvitation, organisation},
    error::Error,
    foundation::{audit::write::Record, call::Call, change::Change, facts},
};

/// A row and its outcome.
pub(crate) struct Row {
    number: i32,
    /// A call for this row alone. If the row is refused, the audit log names the row's organisation.
    call: Call,
    invitation: Invitation,
    life: Option<prost_types::Duration>,
    /// The defaults that an earlier check has found, or else those that [`check`] finds.
    pub defaults: Option<Defaults>,
    /// What the row offers. Empty until the row is parsed.
    pub offer: PendingInvitation,
    /// The invitation's id, which is empty in a dry run. Or the error that refuses the row.
    outcome: Result<String, Error>,
    /// The first malformed field, such as `roles`. Empty if there is none.
    pub wrong_field: String,
    /// The role that refuses the row, if only the organisation of its application can grant it.
    pub reserved_role: Option<ReservedRole>,
    /// The reason of the refusal, if the inviter lacks a right.
    missing_right: Option<ErrorReason>,
    /// True if a dry run does not tell whether the organisation refuses the invitee because of their account.
    is_checked_later: bool,
    gives_no_access: bool,
    has_default_application: bool,
}

/// The parts of a row's offer that come from the settings.
#[derive(Clone, Default)]
pub(crate) struct Defaults {
    /// The organisation's default application, if the row gets it.
    pub application: Option<Uuid>,
    /// The key of the role that the application assigns, or empty.
    pub application_role: String,
}

/// The invitations that a dry run would create, by organisation and address.
///
/// A later row with the same organisation and address gets the outcome `exists` or `differs`.
pub(crate) type DryRunInvitations = Arc<Mutex<HashMap<(Uuid, String), PendingInvitation>>>;

/// Sets the outcome of the rows that are refused. Returns the invitations that may be created, each with the
/// index of its row.
///
/// Where the organisation refuses existing accounts, a dry run tells who has one. Such results are limited, and
/// the audit log names their number. Nothing else is written.
pub(crate) async fn check(
    service: &Organisations,
    dry_run: Option<&DryRunInvitations>,
    rows: &mut [Row],
) -> Result<Vec<(usize, Draft)>, Error> {
    let (mut indices, mut drafts) = (Vec::new(), Vec::new());
    let mut destinations = Destinations::default();
    for (index, row) in rows.iter_mut().enumerate() {
        match row.read(service, &mut destinations).await {
            Ok(mut draft) => {
                draft.is_bulk = true;
                row.offer = draft.pending();
                row.gives_no_access = draft.gives_no_access;
                row.has_default_application = draft.has_default_application;
                indices.push(index);
                drafts.push(draft);
            }
            Err(refused) => row.outcome = Err(refused),
        }
    }
    // If rows are sent again, most end here. They do not count against the limits, and no account is
    // requested.
    let checks = Draft::check_existing(service, &drafts).await?;
    let (mut wanted, mut accounts_told) = (Vec::new(), BTreeMap::<_, u32>::new());
    for ((index, draft), check) in indices.into_iter().zip(drafts).zip(checks) {
        let row = &mut rows[index];
        let outcome = match (check, dry_run) {
            // The identity service will tell if the account was ever used.
            (Ok(()) | Err(Error::AccountExists), None) => draft.count(service, &row.call).await,
            (check @ (Ok(()) | Err(Error::AccountExists)), Some(_)) if draft.refuses_accounts => {
                if service.may_tell_account(&row.call).await {
                    *accounts_told.entry(draft.organisation).or_default() += 1;
                    check
                } else {
                    row.is_checked_later = true;
                    Ok(())
                }
            }
            (check, _) => check,
        };
        let outcome =
            outcome.and_then(|()| dry_run.map_or(Ok(()), |dry_run| note_dry_run(dry_run, &draft)));
        match outcome {
            Ok(()) => wanted.push((index, draft)),
            Err(refused) => row.outcome = Err(refused),
        }
    }
    if let Some(Row { call, .. }) = rows.first().filter(|_| !accounts_told.is_empty()) {
        record_accounts_told(service, call, accounts_told).await?;
    }
    Ok(wanted)
}

/// Writes into the audit log how many results of a dry run have told the caller if an address has an account.
async fn record_accounts_told(
    service: &Organisations,
    call: &Call,
    accounts_told: BTreeMap<Uuid, u32>,
) -> Result<(), Error> {
    let record = |(organisation, count)| {
        let record = Record::of("organisation", organisation, organisation);
        record.detail(AuditDetail::AccountsTold(count))
    };
    let change = service.begin(call).await?;
    change.record_each(accounts_told.into_iter().map(record).collect()).await?;
    change.commit(()).await
}

/// Refuses the rows of people who have lost a right after the identifier `since` was made, at the row's organisation or
/// above. A file from before that decision must not undo it. Returns the other rows, and their accounts.
pub(crate) async fn refuse_superseded(
    change: &Change<'_>,
    since: Uuid,
    wanted: Vec<(usize, Draft)>,
    accounts: Vec<User>,
    rows: &mut [Row],
) -> Result<(Vec<(usize, Draft)>, Vec<User>), Error> {
    if wanted.is_empty() {
        return Ok((wanted, accounts));
    }
    let invitees = accounts.iter().filter_map(|account| parse_id(&account.id).ok()).collect();
    let losses = facts::losses_since(change, invitees, since).await?;
    if losses.is_empty() {
        return Ok((wanted, accounts));
    }
    let places = wanted.iter().map(|(_, draft)| draft.organisation);
    let chains = organisation::chains(change, places).await?;
    let mut kept = Vec::new();
    for ((index, draft), account) in wanted.into_iter().zip(accounts) {
        let invitee = parse_id(&account.id).map_err(|error| Error::Internal(error.to_string()))?;
        let mut chain = chains.get(&draft.organisation).into_iter().flatten();
        if chain.any(|place| losses.contains(&(invitee, place.id))) {
            rows[index].outcome = Err(Error::InvitationSuperseded);
        } else {
            kept.push(((index, draft), account));
        }
    }
    Ok(kept.into_iter().unzip())
}

/// Creates the invitations that [`check`] has returned, and sets the outcome of their rows.
pub(crate) async fn create(
    service: &Organisations,
    change: &Change<'_>,
    call: &Call,
    wanted: Vec<(usize, Draft)>,
    accounts: Vec<User>,
    rows: &mut [Row],
) -> Result<(), Error> {
    let (indices, drafts): (Vec<_>, Vec<_>) = wanted.into_iter().unzip();
    let wanted = drafts.into_iter().zip(accounts).map(|(draft, account)| (call, draft, account));
    let created = create_all(service, change, wanted.collect()).await?;
    for (index, created) in indices.into_iter().zip(created) {
        rows[index].outcome = created.map(|row| row.id.to_string());
    }
    Ok(())
}

/// Remembers an invitation that a dry run would create. Refuses later rows of the same organisation and
/// address.
fn note_dry_run(dry_run: &DryRunInvitations, draft: &Draft) -> Result<(), Error> {
    let mut invited = dry_run.lock().unwrap_or_else(PoisonError::into_inner);
    match invited.entry(draft.unique_key()) {
        Entry::Vacant(new) => {
            new.insert(draft.pending());
            Ok(())
        }
        Entry::Occupied(first) => Err(Error::InvitationPending(first.get().clone())),
    }
}

impl Row {
    /// Creates a row of an import that this call began. Only the first row decides about a dry run.
    pub(crate) fn new(call: &Call, row: ImportInvitationsRequest) -> Self {
        let ImportInvitationsRequest { dry_run: _, row: number, invitation, life } = row;
        let (offer, outcome) = (PendingInvitation::default(), Ok(String::new()));
        let invitation = invitation.unwrap_or_default();
        Self {
            number,
            call: call.for_row(),
            invitation,
            life,
            defaults: None,
            offer,
            outcome,
            wrong_field: String::new(),
            reserved_role: None,
            missing_right: None,
            is_checked_later: false,
            gives_no_access: false,
            has_default_application: false,
        }
    }

    /// Checks the row's offer, and notes its defaults. Those that it has already stay.
    pub(crate) async fn read(
        &mut self,
        service: &Organisations,
        destinations: &mut Destinations,
    ) -> Result<Draft, Error> {
        let Self { call, invitation, life, .. } = self;
        let Some(Defaults { application, application_role }) = &self.defaults else {
            let draft =
                Draft::read_with_default(service, call, destinations, invitation, *life, "")
                    .await?;
            self.defaults = Some(Defaults {
                application: draft.offer.application.filter(|_| draft.has_default_application),
                application_role: draft.default_role.to_string(),
            });
            return Ok(draft);
        };
        if let Some(id) = application {
            invitation.application_id = id.to_string();
        }
        let mut draft =
            Draft::read_earlier(service, call, destinations, invitation, *life, application_role)
                .await?;
        draft.has_default_application = application.is_some();
        Ok(draft)
    }

    /// Gives the row an outcome other than the one that [`check`] has found.
    pub(crate) fn refuse(&mut self, error: Error) {
        self.outcome = Err(error);
    }

    /// Returns how long to wait, if the inviter or the organisation has sent too many invitations.
    pub(crate) fn must_wait(&self) -> Option<Duration> {
        match self.outcome {
            Err(Error::TooManyInvitations { limit, retry_after }) if limit != "recipient" => {
                Some(retry_after)
            }
            _ => None,
        }
    }

    /// Writes into the audit log that the inviter lacks a right for this row. Call it after
    /// [`Row::take_result`].
    pub(crate) async fn note_refusal(&self, service: &Organisations) {
        if let Some(reason) = self.missing_right {
            service.note_refusal(&self.call, reason).await;
        }
    }

    /// Returns the answer for the row, once. An error that the row has not caused ends the import.
    pub(crate) fn take_result(&mut self) -> Result<ImportInvitationsResponse, Error> {
        let mut result = ImportInvitationsResponse { row: self.number, ..Default::default() };
        let outcome = match std::mem::replace(&mut self.outcome, Ok(String::new())) {
            Ok(invitation_id) => {
                if self.is_checked_later {
                    result.message = "checked when you invite".to_owned();
                }
                result.invitation_id = invitation_id;
                result.gives_no_access = self.gives_no_access;
                ImportOutcome::Created
            }
            Err(Error::InvitationPending(PendingInvitation {
                id,
                roles,
                application,
                application_roles,
            })) => {
                result.invitation_id = if id.is_nil() { String::new() } else { id.to_string() };
                // The row has not asked for the default, so an invitation without an application matches it too.
                let lacks_only_default = application.is_none() && self.has_default_application;
                if roles != self.offer.roles {
                    result.message = format!("already invited with other roles: {roles}");
                    ImportOutcome::Differs
                } else if application != self.offer.application && !lacks_only_default {
                    result.message = match application {
                        Some(other) => format!("already invited for another application: {other}"),
                        None => "already invited without an application".to_owned(),
                    };
                    ImportOutcome::Differs
                } else if application_roles != self.offer.application_roles {
                    result.message =
                        "already invited with other roles in the application".to_owned();
                    ImportOutcome::Differs
                } else {
                    ImportOutcome::Exists
                }
            }
            Err(Error::AlreadyMember { .. }) => ImportOutcome::Exists,
            Err(Error::Invalid(fields)) => {
                let first = fields.violations().first().map_or("", |wrong| &wrong.field);
                first.split('[').next().unwrap_or_default().clone_into(&mut self.wrong_field);
                result.reason = Reason::Invalid.to_string();
                result.message = describe(&fields);
                ImportOutcome::Refused
            }
            Err(error) => {
                let Some((reason, message)) = error.reason_and_message() else {
                    return Err(error);
                };
                self.missing_right = error.missing_right();
                self.reserved_role = error.reserved_role();
                result.reason = reason.to_string();
                result.message = message;
                ImportOutcome::Refused
            }
        };
        result.set_outcome(outcome);
        Ok(result)
    }
}

/// Lists the wrong fields in one line.
fn describe(fields: &Fields) -> String {
    let wrong = fields.violations().iter();
    let wrong: Vec<_> = wrong.map(|it| format!("{}: {}", it.field, it.description)).collect();
    wrong.join("; ")
}
