//! The past that rules depend on, such as "was a right taken away since?". No rule reads the audit log.
//!
//! A change writes its facts in its own transaction. Only the newest fact for a subject, organisation and kind is kept.
//! Facts name people only by identifier, and outlive retention, erasure and the deletion of a root.

mod departures;
mod questions;
mod released;
#[cfg(test)]
pub(crate) mod tests;

use kernel::Time;
use sea_orm::entity::prelude::*;

pub(crate) use self::{
    departures::{Departures, find_departures},
    questions::{
        AccountStates, account_states, email_changed_at, ended_memberships, has_changed_member,
        has_had_credentials, has_left, has_lost_role, has_reduced_access, has_withdrawn_access,
        import_times, is_api_credential, is_overruled, is_repaired_since, is_used, losses_since,
        moved_since, newest_access_webhook, removed_applications, shaped_by, was_erased,
        withdrawals,
    },
    released::{keep_before_pruning, was_corrected},
};
use crate::{
    entity::{fact, organisation::PLATFORM},
    foundation::change::Change,
};

/// Something that has happened to a person, a service account, an application or an organisation.
pub(crate) struct Fact<'a> {
    pub kind: Kind<'a>,
    pub subject: Uuid,
    pub organisation: Uuid,
    pub at: Time,
}

#[derive(Clone, Copy)]
pub(crate) enum Kind<'a> {
    /// The subject was added or changed as a member, other than by an invitation, an approval or an undo.
    MemberSet,
    /// The member was suspended or removed, or has left.
    MemberExcluded,
    /// The member has ended their own membership.
    MemberLeft,
    /// The membership has ended, for any reason.
    MembershipEnded,
    /// The membership has ended by a move, and nobody had suspended or removed the member there before.
    MemberMoved,
    /// The subject's invitation was revoked.
    InvitationRevoked,
    /// The member has lost the organisation's role with this key, but not their membership.
    RoleLost(&'a str),
    /// The membership has got an end, or an earlier one.
    TimeLost,
    /// The member's access to this application was withdrawn.
    AccessWithdrawn(Uuid),
    /// The member has lost a role in this application, but not their access.
    AccessReduced(Uuid),
    /// The rejected access request asks for a right that was taken away since.
    RequestOverruled,
    /// This caller has defined or edited the role, or chosen the default role of the application or organisation.
    ShapedBy(Uuid),
    /// This application is told about the member's changed access. The fact has the identifier of the webhook.
    AccessWebhook(Uuid),
    /// The service account was disabled or deleted.
    AccountStopped,
    AccountEnabled,
    /// The service account has got the scope `administrators.appoint`.
    AppointingGained,
    AppointingLost,
    /// The service account has become a member as an API credential, which it stays for ever. The organisation is the
    /// one that it is bound to.
    CredentialAdded,
    EmailChanged,
    /// An import from this source has recorded that it wrote the account.
    UserImported(&'a str),
    /// A full sync has repaired the copy of the user.
    UserRepaired,
    UserErased,
    ApplicationRemoved,
    OrganisationMoved,
    /// An application, an organisation or a service account has had the identifier.
    IdUsed,
}

impl<'a> Kind<'a> {
    /// Returns a fact that belongs to no particular organisation.
    pub(crate) fn about(self, subject: Uuid, at: Time) -> Fact<'a> {
        Fact { kind: self, subject, organisation: PLATFORM, at }
    }

    /// Returns the stored form, which must never change.
    fn key(self) -> String {
        match self {
            Self::MemberSet => "member_set".to_owned(),
            Self::MemberExcluded => "member_excluded".to_owned(),
            Self::MemberLeft => "member_left".to_owned(),
            Self::MembershipEnded => "membership_ended".to_owned(),
            Self::MemberMoved => "member_moved".to_owned(),
            Self::InvitationRevoked => "invitation_revoked".to_owned(),
            Self::RoleLost(key) => format!("role_lost:{}", key.to_ascii_lowercase()),
            Self::TimeLost => "time_lost".to_owned(),
            Self::AccessWithdrawn(application) => format!("access_withdrawn:{application}"),
            Self::AccessReduced(application) => format!("access_reduced:{application}"),
            Self::RequestOverruled => "request_overruled".to_owned(),
            Self::ShapedBy(caller) => format!("shaped_by:{caller}"),
            Self::AccessWebhook(application) => format!("access_webhook:{application}"),
            Self::AccountStopped => "account_stopped".to_owned(),
            Self::AccountEnabled => "account_enabled".to_owned(),
            Self::AppointingGained => "appointing_gained".to_owned(),
            Self::AppointingLost => "appointing_lost".to_owned(),
            Self::CredentialAdded => fact::CREDENTIAL_ADDED.to_owned(),
            Self::EmailChanged => "email_changed".to_owned(),
            Self::UserImported(source) => format!("user_imported:{source}"),
            Self::UserRepaired => "user_repaired".to_owned(),
            Self::UserErased => "user_erased".to_owned(),
            Self::ApplicationRemoved => "application_removed".to_owned(),
            Self::OrganisationMoved => "organisation_moved".to_owned(),
            Self::IdUsed => "id_used".to_owned(),
        }
    }
}

/// The beginnings of the stored forms of the kinds in which somebody has taken a right away.
const LOSSES: [&str; 5] =
    ["member_excluded", "role_lost:", "time_lost", "access_withdrawn:", "access_reduced:"];

/// Writes facts whose membership, person, application or organisation the change has locked or inserted.
///
/// They wait for no other change, so on PostgreSQL they share a statement with the audit records.
pub(crate) async fn write(change: &Change<'_>, facts: &[Fact<'_>]) -> Result<(), DbErr> {
    defer(change, to_rows(change, facts)).await
}

/// Notes that the caller has [shaped](Kind::ShapedBy) a role, or the default role of an application or organisation.
pub(crate) async fn note_shaped(change: &Change<'_>, subject: Uuid) -> Result<(), DbErr> {
    let Some(caller) = change.caller() else { return Ok(()) };
    write(change, &[Kind::ShapedBy(caller).about(subject, change.now)]).await
}

/// Writes one fact as [`write`] does, and returns its identifier.
pub(crate) async fn write_one(change: &Change<'_>, fact: Fact<'_>) -> Result<Uuid, DbErr> {
    let rows = to_rows(change, &[fact]);
    let id = rows[0].id;
    defer(change, rows).await?;
    Ok(id)
}

async fn defer(change: &Change<'_>, rows: Vec<fact::Model>) -> Result<(), DbErr> {
    for upsert in fact::upserts(rows) {
        change.defer(fact::Entity.table_name(), upsert).await?;
    }
    Ok(())
}

/// Writes facts about service accounts, which have no row to lock here. Call it once, after all other locks.
pub(crate) async fn write_unlocked(change: &Change<'_>, facts: &[Fact<'_>]) -> Result<(), DbErr> {
    for upsert in fact::upserts(to_rows(change, facts)) {
        change.execute(&upsert).await?;
    }
    Ok(())
}

fn to_rows(change: &Change<'_>, facts: &[Fact<'_>]) -> Vec<fact::Model> {
    let to_row = |it: &Fact<'_>| fact::Model {
        subject_id: it.subject,
        organisation_id: it.organisation,
        kind: it.kind.key(),
        id: change.service.clock.new_id(),
        at: it.at,
    };
    facts.iter().map(to_row).collect()
}

/// The facts that a question is about.
#[derive(Clone, Copy)]
enum Scope<'a> {
    Subjects(&'a [Uuid]),
    Organisation(Uuid),
}

impl Scope<'_> {
    /// Selects the rows in this scope from a table with these columns.
    fn rows<E: EntityTrait>(
        self,
        connection: &db::Connection,
        subject: E::Column,
        organisation: E::Column,
    ) -> Select<E> {
        match self {
            Self::Subjects(ids) => db::by_keys(connection, &[subject], ids.iter().copied()),
            Self::Organisation(id) => E::find().filter(organisation.eq(id)),
        }
    }
}
