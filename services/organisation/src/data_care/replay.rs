//! Repeats the changes that a restore has undone, as an audit export shows them. It only takes rights away.
//!
//! Like `grpc`, this module calls the use cases, so events, webhooks and audit records follow. Its caller is Usher.

mod bookings;
mod dry_run;
mod export;
mod loss;
mod meaning;
mod plan;
mod revocation;
mod rights;
mod tasks;
#[cfg(test)]
mod tests;
mod tree;

use api::organisation::v1::*;
use kernel::{AuditAction, AuditAction::*, Uuid};
use prost_types::FieldMask;
use sea_orm::{ColumnTrait as _, DbErr, EntityTrait, PrimaryKeyTrait, QueryFilter as _};
use service::{Caller, Infra};
use tonic::Status;

pub use self::{
    export::Export,
    loss::{Loss, Task},
    plan::Entry,
};
use crate::{
    Organisations, TABLES,
    applications::{self, application_access},
    data_care::root_deletions,
    directory_groups::{group_mappings, groups},
    domain::role::BuiltIn,
    entity::{
        application, group, group_mapping, group_member, invitation_import, membership,
        organisation, role, root_deletion,
    },
    error::Error,
    foundation::{call::Call, grants::Member},
    invitations::invitation_imports,
    members::{memberships, roles},
};

/// A verified audit export, and the restored database.
pub struct Replay {
    pub export: Export,
    service: Organisations,
    is_dry_run: bool,
    revoked: dry_run::Revoked,
}

impl Replay {
    /// Verifies that the records are an intact, unfiltered export that fits the backup. It writes nothing.
    pub async fn read(
        infra: &Infra,
        records: &mut dyn Iterator<Item = anyhow::Result<AuditRecord>>,
        is_dry_run: bool,
    ) -> anyhow::Result<Self> {
        let service = Organisations::new(infra, infra.tables(&TABLES).await?).await?;
        let export = Export::read(service.database.read(), records).await?;
        Ok(Self { export, service, is_dry_run, revoked: Default::default() })
    }

    /// Returns the changes that stood at the end of the export, and that nobody has reversed since.
    pub fn losses(&self) -> Vec<(&Loss, &Entry)> {
        let plan = &self.export.plan;
        plan.entries.keys().filter_map(|loss| Some((loss, plan.standing(loss)?))).collect()
    }

    /// Repeats this service's part of a change. Returns false if there is nothing to do, for it or for the operator.
    pub async fn repeat(&self, loss: &Loss, entry: &Entry) -> Result<bool, Status> {
        if let Loss::Permissions(id) | Loss::RoleDeletion(id) | Loss::Task(_, id) = *loss
            && self.would_remove_role(id).await?
        {
            return Ok(false);
        }
        match *loss {
            Loss::Rights { member, organisation } => {
                self.repeat_losses((member, organisation), entry).await
            }
            Loss::Exclusion { member, organisation } => {
                Ok(self.exclude((member, organisation), entry).await?)
            }
            Loss::Revocation(id) | Loss::Acceptance(id) => {
                self.close_invitation(id, loss, entry).await
            }
            Loss::Booking { application, root } => {
                Ok(self.cancel_booking(application, root).await?)
            }
            Loss::RoleDeletion(id) => self.delete_role(id).await,
            _ => Ok(self.dispatch(loss, entry).await?),
        }
    }

    async fn dispatch(&self, loss: &Loss, entry: &Entry) -> Result<bool, Error> {
        let database = self.service.database.read();
        match *loss {
            Loss::Erasure(id) => {
                let held = membership::Entity::find().filter(membership::Column::SubjectId.eq(id));
                for row in held.all(database).await? {
                    self.require_other_owner(id, row.organisation_id).await?;
                }
                let request = RemoveAllMembershipsRequest { user_id: id.to_string() };
                self.run(MembersRemove, memberships::remove_all::remove_all, request).await?;
                self.note_erasure(id).await?;
            }
            Loss::ImportDeletion(id) if self.has::<invitation_import::Entity>(id).await? => {
                let request =
                    DeleteInvitationImportRequest { id: id.to_string(), ..Default::default() };
                self.run(InvitationImportsDelete, invitation_imports::delete::delete, request)
                    .await?;
            }
            Loss::ImportStop(id) => {
                let found = invitation_import::Entity::find_by_id(id).one(database).await?;
                if found.is_none_or(|it| it.state != invitation_import::State::Running) {
                    return Ok(false);
                }
                let request =
                    StopInvitationImportRequest { id: id.to_string(), ..Default::default() };
                self.run(InvitationImportsStop, invitation_imports::stop::stop, request).await?;
            }
            Loss::ApplicationRemoval(id) if self.has::<application::Entity>(id).await? => {
                let request = RemoveApplicationRequest { id: id.to_string(), ..Default::default() };
                self.run(ApplicationsRemove, applications::remove::remove, request).await?;
            }
            Loss::MappingDeletion(id) if self.has::<group_mapping::Entity>(id).await? => {
                let request =
                    DeleteGroupMappingRequest { id: id.to_string(), ..Default::default() };
                self.run(GroupMappingsDelete, group_mappings::delete::delete, request).await?;
            }
            Loss::GroupDeletion(id) => {
                let Some(found) = group::Entity::find_by_id(id).one(database).await? else {
                    return Ok(false);
                };
                let request = DeleteGroupRequest {
                    directory_id: found.directory_id.to_string(),
                    id: id.to_string(),
                };
                self.run(GroupsDelete, groups::delete::delete, request).await?;
            }
            Loss::GroupMember { group, user }
                if self.has::<group_member::Entity>((user, group)).await? =>
            {
                let found = group::Entity::find_by_id(group).one(database).await?;
                let directory = found.ok_or(Error::GroupNotFound)?.directory_id;
                let request = ChangeGroupRequest {
                    directory_id: directory.to_string(),
                    id: group.to_string(),
                    removed_ids: vec![user.to_string()],
                    ..Default::default()
                };
                self.run(GroupsUpdate, groups::update::update, request).await?;
            }
            Loss::MemberSuspension { member, organisation } => {
                let found = self.member(member, organisation).await?;
                if found.is_none_or(|it| it.holding().is_suspended) {
                    return Ok(false);
                }
                self.suspend(member, organisation).await?;
            }
            Loss::Permissions(id) => {
                let found = role::Entity::find_by_id(id).one(database).await?;
                let held = found.map(|it| it.permission_keys()).unwrap_or_default();
                let (permissions, lost): (Vec<_>, Vec<_>) = held
                    .split_whitespace()
                    .map(str::to_owned)
                    .partition(|key| entry.keeps(None, key));
                if lost.is_empty() {
                    return Ok(false);
                }
                let role = Role { id: id.to_string(), permissions, ..Default::default() };
                let request = UpdateRoleRequest {
                    role: Some(role),
                    update_mask: mask("permissions"),
                    ..Default::default()
                };
                self.run(RolesUpdate, roles::update::update, request).await?;
            }
            Loss::DeletionCancellation(id) => {
                let found = root_deletion::Entity::find_by_id(id).one(database).await?;
                if found.is_none_or(|it| it.created_at > entry.at) {
                    return Ok(false);
                }
                let organisation_id = id.to_string();
                let request = CancelRootDeletionRequest { organisation_id, ..Default::default() };
                self.run(OrganisationsCancelDeletion, root_deletions::cancel::cancel, request)
                    .await?;
            }
            Loss::Archiving(id) => return self.archive(id).await,
            Loss::RootSuspension(id) => return self.suspend_root(id).await,
            Loss::Validity { member, organisation } => {
                return self.keeps_membership(member, organisation).await;
            }
            Loss::Addition { member, organisation } => {
                return Ok(Member::read(database, member, organisation).await?.is_none());
            }
            Loss::Task(task, id) => {
                self.restore_issue(id, entry).await?;
                return self.is_task_due(task, id).await;
            }
            Loss::Decline(id) => return self.decline(id).await,
            Loss::Unknown(_) => {}
            _ => return Ok(false),
        }
        if matches!(loss, Loss::MappingDeletion(_) | Loss::GroupDeletion(_)) && !self.is_dry_run {
            // Otherwise the members would seem to keep the roles of their groups.
            while Box::pin(groups::reconciler::run_oldest(&self.service)).await? {}
        }
        Ok(true)
    }

    /// Leaves a member these roles, of the membership or in an application. Without any, it removes that.
    async fn set_roles(
        &self,
        member: Uuid,
        organisation: Uuid,
        application: Option<Uuid>,
        roles: Vec<String>,
    ) -> Result<(), Error> {
        if application.is_none() && !roles.iter().any(|key| key == BuiltIn::Owner.key()) {
            self.require_other_owner(member, organisation).await?;
        }
        let user_id = member.to_string();
        let organisation_id = organisation.to_string();
        match application.map(|id| id.to_string()) {
            None if roles.is_empty() => {
                let request =
                    RemoveMembershipRequest { organisation_id, user_id, ..Default::default() };
                self.run(MembersRemove, memberships::remove::remove, request).await
            }
            None => {
                let membership =
                    Some(Membership { organisation_id, user_id, roles, ..Default::default() });
                let request = UpdateMembershipRequest {
                    membership,
                    update_mask: mask("roles"),
                    ..Default::default()
                };
                self.run(MembersUpdate, memberships::update::update, request).await
            }
            Some(application_id) if roles.is_empty() => {
                let request = WithdrawApplicationAccessRequest {
                    application_id,
                    organisation_id,
                    user_id,
                    ..Default::default()
                };
                self.run(
                    ApplicationsWithdrawAccess,
                    application_access::withdraw::withdraw,
                    request,
                )
                .await
            }
            Some(application_id) => {
                let request = GrantApplicationAccessRequest {
                    application_id,
                    organisation_id,
                    user_id,
                    roles,
                    ..Default::default()
                };
                self.run(ApplicationsGrantAccess, application_access::grant::grant, request).await
            }
        }
    }

    async fn suspend(&self, member: Uuid, organisation: Uuid) -> Result<(), Error> {
        self.require_other_owner(member, organisation).await?;
        let request = SuspendMembershipRequest {
            organisation_id: organisation.to_string(),
            user_id: member.to_string(),
            ..Default::default()
        };
        self.run(MembersSuspend, memberships::suspend::suspend, request).await
    }

    /// Fails for an owner of a root if the replay suspends the accounts of all its other owners.
    ///
    /// The use cases still count those, because the copies of accounts follow only when the services start.
    async fn require_other_owner(&self, member: Uuid, organisation: Uuid) -> Result<(), Error> {
        let database = self.service.database.read();
        let owners = membership::permanent_owners(database, organisation, self.service.clock.now());
        let owners = Vec::from_iter(owners.all(database).await?.iter().map(|it| it.subject_id));
        let is_last = owners.len() > 1
            && owners.contains(&member)
            && owners.iter().all(|id| *id == member || self.export.plan.is_suspended(*id));
        let node = organisation::Entity::find_by_id(organisation);
        if is_last && node.one(database).await?.is_some_and(|it| it.depth <= 1) {
            return Err(Error::LastOwner);
        }
        Ok(())
    }

    /// Deletes a role that nobody holds. A replacement would grant rights.
    async fn delete_role(&self, id: Uuid) -> Result<bool, Status> {
        let found = role::Entity::find_by_id(id).one(self.service.database.read()).await;
        let Some(found) = found.map_err(Error::from)? else { return Ok(false) };
        if found.replaces().is_some() {
            return Err(Status::failed_precondition("its holders would get the built-in role"));
        }
        let request = DeleteRoleRequest { id: id.to_string(), ..Default::default() };
        self.run(RolesDelete, roles::delete::delete, request).await?;
        Ok(true)
    }

    /// Returns a membership, unless it has begun after the restore, or its time is over.
    async fn member(&self, id: Uuid, organisation: Uuid) -> Result<Option<Member>, Error> {
        let found = Member::read(self.service.database.read(), id, organisation).await?;
        let found = found.filter(|it| it.row().id <= self.export.plan.last_id);
        Ok(found.filter(|it| it.row().expires_at.is_none_or(|end| end > self.service.clock.now())))
    }

    async fn has<E: EntityTrait>(
        &self,
        key: <E::PrimaryKey as PrimaryKeyTrait>::ValueType,
    ) -> Result<bool, DbErr> {
        Ok(E::find_by_id(key).one(self.service.database.read()).await?.is_some())
    }

    /// Calls a use case as Usher, unless this is a dry run.
    async fn run<R, A>(
        &self,
        action: AuditAction,
        use_case: impl AsyncFnOnce(&Organisations, &Call, R) -> Result<A, Error>,
        request: R,
    ) -> Result<(), Error> {
        if !self.is_dry_run {
            let call = Call::in_background(Caller::usher(self.service.clock.now()), action);
            Box::pin(use_case(&self.service, &call, request)).await?;
        }
        Ok(())
    }
}

fn mask(path: &str) -> Option<FieldMask> {
    Some(FieldMask { paths: vec![path.to_owned()] })
}
