//! Gives roles in organisations, and access to applications.

use kernel::{Time, Uuid, fold};
use sea_orm::{
    ActiveValue::Set,
    ExprTrait as _, QuerySelect as _,
    entity::prelude::*,
    sea_query::{Expr, LockType, OnConflict},
};

use super::changes;
use crate::{
    Organisations,
    applications::{access_calls, announce_access},
    audit::write::Record,
    change::Change,
    domain::{rights::Grant, span::Span},
    entity::{
        application_access,
        membership::{self, Column, Entity, State},
        membership_role, person,
    },
    error::Error,
};

/// A person who gets roles or access at an organisation.
pub(crate) struct Recipient {
    pub subject: Uuid,
    pub organisation: Uuid,
    pub origin: Origin,
}

/// The origin of a grant. The history names it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Origin {
    /// An accepted invitation.
    Invitation(Uuid),
    /// An approved access request.
    AccessRequest(Uuid),
}

impl Recipient {
    /// Gives roles to the person.
    ///
    /// A member gets them in addition to their own roles, and keeps the validity period of their membership.
    /// Anybody else becomes a member for the given period. An ended membership is replaced by a new one
    /// without the old roles.
    ///
    /// Events: `organisation.membership.created.v1` or `organisation.membership.updated.v1`.
    pub(crate) async fn give_roles(
        &self,
        service: &Organisations,
        change: &Change<'_>,
        roles: &Grant,
        span: Span,
    ) -> Result<(), DbErr> {
        let (subject, organisation, now) = (self.subject, self.organisation, change.now);
        let joins = remove_ended(change, subject, organisation).await?;
        let new =
            NewMembership { id: service.clock.new_id(), is_service_account: false, span, now };
        add_roles(&**change, subject, organisation, roles, new).await?;
        if joins {
            changes::announce(change, "organisation.membership.created.v1", subject, organisation)
                .await?;
        } else {
            let key = "organisation.membership.updated.v1";
            changes::announce_change(change, key, subject, organisation).await?;
        }
        let record = self.record("membership");
        change.record(record.detail(format!("roles={}", roles.roles()))).await
    }

    /// Gives the person access to an application. Event: `organisation.application_access.granted.v1`.
    pub(crate) async fn give_access(
        &self,
        change: &Change<'_>,
        application: Uuid,
        roles: &Grant,
    ) -> Result<(), DbErr> {
        let (subject, organisation) = (self.subject, self.organisation);
        let (tx, now) = (&**change, change.now);
        application_access::grant(tx, subject, organisation, application, roles, now).await?;
        let key = "organisation.application_access.granted.v1";
        announce_access(change, key, (subject, organisation, application)).await?;
        let details = format!("application={application}\nroles={}", roles.roles());
        change.record(self.record("application_access").detail(details)).await
    }

    fn record(&self, kind: &'static str) -> Record {
        let record = Record::of(kind, self.subject, self.organisation);
        match self.origin {
            Origin::Invitation(id) => record.invitation(id),
            Origin::AccessRequest(id) => record.access_request(id),
        }
    }
}

/// Removes a subject's membership if it has ended, with its roles and its access to applications.
///
/// Returns true if the subject has no membership now.
async fn remove_ended(
    change: &Change<'_>,
    subject: Uuid,
    organisation: Uuid,
) -> Result<bool, DbErr> {
    let Some(found) = Entity::find_by_id((subject, organisation)).one(&**change).await? else {
        return Ok(true);
    };
    if found.expires_at.is_none_or(|end| end > change.now) {
        return Ok(false);
    }
    access_calls::about_member(change, subject, organisation).await?;
    Entity::delete_many()
        .filter(Column::SubjectId.eq(subject))
        .filter(Column::OrganisationId.eq(organisation))
        .filter(Column::ExpiresAt.lte(change.now))
        .exec(&**change)
        .await?;
    Ok(Entity::find_by_id((subject, organisation)).one(&**change).await?.is_none())
}

/// Adds roles to a subject's membership, or creates one.
///
/// An existing membership keeps its validity period, so that an invitation never takes anything away.
pub(crate) async fn add_roles(
    tx: &impl ConnectionTrait,
    subject: Uuid,
    organisation: Uuid,
    grant: &Grant,
    new: NewMembership,
) -> Result<(), DbErr> {
    // The lock waits for a change of the account, and makes the next one wait.
    let person = person::Entity::find_by_id(subject).lock(LockType::Share).one(tx).await?;
    let is_account_suspended = person.as_ref().is_some_and(|person| person.is_suspended);
    let name = person.map(|person| fold(&person.display_name)).unwrap_or_default();
    let membership = membership::ActiveModel {
        subject_id: Set(subject),
        organisation_id: Set(organisation),
        id: Set(new.id),
        state: Set(State::Active),
        is_account_suspended: Set(is_account_suspended),
        is_service_account: Set(new.is_service_account),
        valid_from: Set(new.span.valid_from),
        expires_at: Set(new.span.expires_at),
        next_change_at: Set(new.span.next_change(new.now)),
        search_name: Set(name.into_bytes()),
        version: Set(1),
        created_at: Set(new.now),
    };
    // The statement also locks the row of an existing membership, so that nobody else changes its roles at
    // the same time.
    let exists = OnConflict::columns([Column::SubjectId, Column::OrganisationId])
        .value(Column::Version, Expr::col((Entity, Column::Version)).add(1))
        .to_owned();
    Entity::insert(membership).on_conflict(exists).exec_without_returning(tx).await?;
    let rows = grant.roles().iter().map(|role| membership_role::ActiveModel {
        subject_id: Set(subject),
        organisation_id: Set(organisation),
        role_id: Set(role.id),
    });
    let ignore = OnConflict::new().do_nothing().to_owned();
    membership_role::Entity::insert_many(rows)
        .on_conflict(ignore)
        .exec_without_returning(tx)
        .await?;
    Ok(())
}

/// The properties of a new membership, besides its roles.
#[derive(Clone, Copy, Debug)]
pub(crate) struct NewMembership {
    pub id: Uuid,
    pub is_service_account: bool,
    pub span: Span,
    pub now: Time,
}

/// Creates the membership. Fails if there is one already. The caller must then drop the change, because the
/// roles were added to the existing membership.
pub(super) async fn join(
    change: &Change<'_>,
    subject: Uuid,
    organisation: Uuid,
    grant: &Grant,
    new: NewMembership,
) -> Result<(), Error> {
    add_roles(&**change, subject, organisation, grant, new).await?;
    let member = membership::Entity::find_by_id((subject, organisation)).one(&**change).await?;
    let begun = member.is_some_and(|member| member.id == new.id);
    if begun { Ok(()) } else { Err(Error::AlreadyMember) }
}
