//! Users: each is one account for one person.

pub(crate) mod activation;
pub(crate) mod change_password;
pub(crate) mod create_invited;
pub(crate) mod disposal;
pub(crate) mod dispose_unused;
pub(crate) mod enrol;
pub(crate) mod erase;
pub(crate) mod get;
pub(crate) mod get_current;
pub(crate) mod get_mail;
pub(crate) mod list;
pub(crate) mod rename_invited;
pub(crate) mod resume;
pub(crate) mod suspend;
pub(crate) mod update;

use api::{
    identity::v1::{UserChange, UserChanged},
    organisation::v1::{
        GetOrganisationPathRequest, organisation_service_client::OrganisationServiceClient,
    },
};
use db::{DbErr, Transaction};
use kernel::{Fields, Uuid, parse_id};
use sea_orm::EntityTrait as _;
use service::{Caller, Event};

use crate::{Identity, entity::user, error::Error};

/// The permission at the platform to manage the accounts of other people.
const MANAGE: &str = "users.manage";

/// The scope of a program that locks leavers out.
const SUSPEND: &str = "users.suspend";

/// Requires the permission `users.manage` at the platform. The organisation service knows who has it.
pub(crate) async fn require_manager(identity: &Identity, caller: &Caller) -> Result<(), Error> {
    let may = identity.peers.allow(caller, Uuid::nil(), MANAGE).await;
    let may = may.map_err(|status| Error::Peer(Box::new(status)))?;
    if may { Ok(()) } else { Err(Error::PermissionMissing(MANAGE)) }
}

/// Reads the user of a request: the caller if it is empty. Another user needs `users.manage` at the platform.
pub(crate) async fn own_or_managed(
    identity: &Identity,
    caller: &Caller,
    user_id: &str,
) -> Result<Uuid, Error> {
    let id = match user_id {
        "" => caller.subject,
        id => Fields::only("user_id", parse_id(id))?,
    };
    if id != caller.subject || !caller.is_person() {
        require_manager(identity, caller).await?;
    }
    Ok(id)
}

/// Requires the platform owner.
pub(crate) async fn require_owner(identity: &Identity, caller: &Caller) -> Result<(), Error> {
    let user = user::Entity::find_by_id(caller.subject).one(identity.database.read()).await?;
    let is_owner = user.is_some_and(|user| {
        caller.is_person() && user.is_platform_owner && user.status == user::Status::Active
    });
    if is_owner { Ok(()) } else { Err(Error::ScopeMissing("platform owner")) }
}

/// Returns the identifiers of the organisations from the root down to this one. Their templates count.
pub(crate) async fn organisation_path(identity: &Identity, id: Uuid) -> Result<Vec<String>, Error> {
    let auth = identity.own_auth("permissions.check")?;
    let mut client = OrganisationServiceClient::new(identity.peers.organisation(auth));
    let request = GetOrganisationPathRequest { id: id.to_string() };
    let answer = client.get_organisation_path(request).await;
    Ok(answer.map_err(|status| Error::Peer(Box::new(status)))?.into_inner().ids)
}

/// Tells other services that an account was changed, and by whom. `replaced_by` is the user who now has the
/// address.
///
/// Event: `identity.user.changed.v1`.
pub(crate) async fn publish_change(
    identity: &Identity,
    tx: &Transaction,
    user: Uuid,
    change: UserChange,
    by: Option<&Caller>,
    replaced_by: Option<Uuid>,
) -> Result<(), DbErr> {
    let replaced_by_id = replaced_by.map(|id| id.to_string()).unwrap_or_default();
    let event = UserChanged { replaced_by_id, ..change_event(user, change, by) };
    publish_event(identity, tx, user, event).await
}

/// Tells other services which fields of an account were changed, and by whom.
///
/// Event: `identity.user.changed.v1`.
pub(crate) async fn publish_fields(
    identity: &Identity,
    tx: &Transaction,
    change: UserChange,
    before: &user::Model,
    after: &user::Model,
    by: Option<&Caller>,
) -> Result<(), DbErr> {
    let fields = [
        ("email", before.email != after.email),
        ("display_name", before.display_name != after.display_name),
        ("locale", before.locale != after.locale),
        ("time_zone", before.time_zone != after.time_zone),
        ("phone", before.phone != after.phone),
        ("recovery_email", before.recovery_email != after.recovery_email),
        ("must_change_password", before.must_change_password != after.must_change_password),
        ("email_dispute", before.dispute() != after.dispute()),
    ];
    let fields = fields.into_iter().filter(|(_, is_changed)| *is_changed);
    let fields = fields.map(|(name, _)| name.to_owned()).collect();
    publish_names(identity, tx, change, after.id, fields, by).await
}

/// Publishes a change of a user with the names of the changed fields.
pub(crate) async fn publish_names(
    identity: &Identity,
    tx: &Transaction,
    change: UserChange,
    user: Uuid,
    fields: Vec<String>,
    by: Option<&Caller>,
) -> Result<(), DbErr> {
    publish_event(identity, tx, user, UserChanged { fields, ..change_event(user, change, by) })
        .await
}

fn change_event(user: Uuid, change: UserChange, by: Option<&Caller>) -> UserChanged {
    UserChanged {
        user_id: user.to_string(),
        change: change.into(),
        actor_id: by.map(|caller| caller.subject.to_string()).unwrap_or_default(),
        by_service_account: by.is_some_and(|caller| !caller.is_person()),
        ..UserChanged::default()
    }
}

async fn publish_event(
    identity: &Identity,
    tx: &Transaction,
    user: Uuid,
    event: UserChanged,
) -> Result<(), DbErr> {
    service::publish(
        tx,
        &identity.clock,
        [Event::required("identity.user.changed.v1", user, &event)],
    )
    .await
}

#[cfg(test)]
mod tests;
