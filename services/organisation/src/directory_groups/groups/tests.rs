//! Tests for groups and their mappings, and their shared functions.

mod basis;
mod callers;
mod leavers;
mod lists;
mod lost_events;
mod mappings;
mod members;
mod moves;
mod notices;
mod origins;
mod races;
mod reserved;

use api::{
    identity::v1::{DirectoryChanged, SuspensionCause, UserChange, UserChanged, UserStatus},
    organisation::v1::*,
};
use kernel::Uuid;
use prost_types::FieldMask;
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _};
use service::Message;
use testkit::{TestInfra, eventually};
use tonic::Status;

use super::{SCOPE, reconciler};
use crate::{
    applications::tests as applications,
    consumers::{remote_audit, user_changed},
    entity::membership,
    foundation::grants::Member,
    members::memberships::begin_and_end::begin_and_end,
    testing::{Account, TestService, reason},
};

/// The part of the identity service in SCIM. All these functions return when the roles have followed.
impl TestService {
    /// Creates a directory with the name `Staff`.
    pub(crate) async fn directory(&self) -> Uuid {
        let id = self.service.clock.new_id();
        self.report_directory(id, 1, &["example.com"]).await;
        id
    }

    pub(crate) async fn report_directory(&self, id: Uuid, version: i32, domains: &[&str]) {
        let event = DirectoryChanged {
            directory_id: id.to_string(),
            version,
            domains: texts(domains),
            actor_id: Uuid::max().to_string(),
            fields: Vec::new(),
            display_name: "Staff".to_owned(),
            ..Default::default()
        };
        let message = self.identity_event("identity.directory.changed.v1", id, &event);
        remote_audit::handle(&self.service, message).await.unwrap();
        self.finish_deletions().await;
    }

    /// Does what the timers do after the deletion of a directory.
    pub(crate) async fn finish_deletions(&self) {
        while crate::data_care::copies::deleted_directories::advance(&self.service).await.unwrap() {
        }
        self.follow_groups().await;
    }

    /// Provisions, deactivates or reactivates a person.
    pub(crate) async fn provision(&self, who: &Account, directory: Uuid, is_active: bool) {
        self.change_account(who, |user| {
            user.provisioned_by_id = directory.to_string();
            user.set_status(if is_active { UserStatus::Active } else { UserStatus::Suspended });
            user.suspension_causes.clear();
            user.suspension_causes
                .extend((!is_active).then_some(SuspensionCause::Directory as i32));
        });
        let change = if is_active { UserChange::Updated } else { UserChange::Suspended };
        self.report_account(who, directory, change).await;
    }

    pub(crate) async fn report_account(&self, who: &Account, by: Uuid, change: UserChange) {
        let is_update = change == UserChange::Updated;
        let event = UserChanged {
            user_id: who.id.to_string(),
            change: change.into(),
            actor_id: by.to_string(),
            by_service_account: true,
            fields: Vec::from_iter(is_update.then(|| "provisioned_by_id".to_owned())),
            ..Default::default()
        };
        let message = self.identity_event("identity.user.changed.v1", who.id, &event);
        user_changed::handle(&self.service, message).await.unwrap();
        self.follow_groups().await;
    }

    pub(crate) fn identity_event(
        &self,
        key: &str,
        subject: Uuid,
        event: &impl prost::Message,
    ) -> Message {
        Message {
            id: self.service.clock.new_id(),
            routing_key: key.to_owned(),
            source: "usher/identity".to_owned(),
            subject,
            time: self.now(),
            payload: event.encode_to_vec(),
            traceparent: None,
            attempt: 1,
            must_arrive: true,
            queue: None,
            redelivered: false,
            has_priority: false,
        }
    }

    pub(crate) fn identity(&self) -> Account {
        self.account("identity", SCOPE)
    }

    /// Creates a group, and returns its identifier.
    pub(crate) async fn group(&self, directory: Uuid, name: &str, members: &[Uuid]) -> String {
        let answer =
            self.identity().groups().create_group(new_group(directory, name, members)).await;
        self.follow_groups().await;
        answer.unwrap().into_inner().group.unwrap().id
    }

    /// Adds and removes members of a group.
    pub(crate) async fn regroup(
        &self,
        directory: Uuid,
        group: &str,
        add: &[Uuid],
        remove: &[Uuid],
    ) {
        let request = ChangeGroupRequest {
            added_ids: texts(add),
            removed_ids: texts(remove),
            ..no_change(directory, group)
        };
        self.identity().groups().change_group(request).await.unwrap();
        self.follow_groups().await;
    }

    /// Works through the queue of the reconciler.
    pub(crate) async fn follow_groups(&self) {
        while reconciler::run_oldest(&self.service).await.unwrap() {}
    }

    /// Removes the memberships whose time is over. The timer may be doing the same.
    pub(crate) async fn sweep_memberships(&self) {
        eventually("no membership is over", async || {
            begin_and_end(&self.service).await.unwrap();
            let is_over = membership::Column::ExpiresAt.lte(self.now());
            let found =
                membership::Entity::find().filter(is_over).one(self.service.database.read());
            found.await.unwrap().is_none().then_some(())
        })
        .await;
    }

    /// Returns the platform owner, who has created the roots, with a new token.
    pub(crate) fn operator(&self) -> Account {
        self.person("owner@example.com")
    }

    /// Returns the notices about a directory.
    pub(crate) async fn notices(&self, directory: Uuid) -> GetDirectoryNoticesResponse {
        let request = GetDirectoryNoticesRequest { directory_id: directory.to_string() };
        self.operator().group_mappings().get_directory_notices(request).await.unwrap().into_inner()
    }
}

/// A root with an owner, and a directory.
struct Trust {
    fixture: TestService,
    owner: Account,
    root: String,
    directory: Uuid,
}

impl Trust {
    async fn new(test_infra: TestInfra) -> Self {
        let fixture = TestService::of_depth(test_infra, 3).await;
        let (owner, root) = fixture.root("Trust").await;
        let directory = fixture.directory().await;
        Self { fixture, owner, root, directory }
    }

    /// Returns a person whom the directory has provisioned.
    async fn person(&self, name: &str) -> Account {
        let who = self.fixture.person(&format!("{name}@example.com"));
        self.set_active(&who, true).await;
        who
    }

    async fn set_active(&self, who: &Account, is_active: bool) {
        self.fixture.provision(who, self.directory, is_active).await;
    }

    async fn group(&self, name: &str, members: &[&Account]) -> String {
        let ids = Vec::from_iter(members.iter().map(|it| it.id));
        self.fixture.group(self.directory, name, &ids).await
    }

    async fn join(&self, group: &str, who: &Account) {
        self.fixture.regroup(self.directory, group, &[who.id], &[]).await;
    }

    async fn leave(&self, group: &str, who: &Account) {
        self.fixture.regroup(self.directory, group, &[], &[who.id]).await;
    }

    async fn rename(&self, group: &str, name: &str) -> String {
        let display_name = Some(name.to_owned());
        let request = ChangeGroupRequest { display_name, ..no_change(self.directory, group) };
        reason(self.fixture.identity().groups().change_group(request).await)
    }

    /// Returns the request for all groups of the directory, with their members.
    fn all_groups(&self) -> FindGroupsRequest {
        FindGroupsRequest {
            directory_id: self.directory.to_string(),
            limit: 200,
            with_members: true,
            ..Default::default()
        }
    }

    async fn find(&self, request: FindGroupsRequest) -> FindGroupsResponse {
        self.fixture.identity().groups().find_groups(request).await.unwrap().into_inner()
    }

    /// Creates an application of the root, with the roles `user` and `chief`.
    async fn application(&self) -> String {
        let id = applications::create(&self.owner, &self.root).await.id;
        applications::add_role(&self.fixture, &id, "chief", false).await;
        id
    }

    /// Returns a mapping to the root, which is not stored.
    fn mapping(&self, group_name: &str, roles: &[&str]) -> GroupMapping {
        GroupMapping {
            directory_id: self.directory.to_string(),
            group_name: group_name.to_owned(),
            organisation_id: self.root.clone(),
            roles: texts(roles),
            ..Default::default()
        }
    }

    async fn map(&self, group_name: &str, roles: &[&str]) -> GroupMapping {
        self.store(self.mapping(group_name, roles)).await
    }

    async fn store(&self, mapping: GroupMapping) -> GroupMapping {
        let stored = create_mapping(&self.fixture.operator(), mapping, false).await;
        self.fixture.follow_groups().await;
        stored.unwrap().group_mapping.unwrap()
    }

    /// Makes a person a member of the root without a group.
    async fn grant(&self, who: &Account, roles: &[&str]) {
        self.fixture.grant(who, self.root.parse().unwrap(), roles).await;
    }

    async fn grant_access(&self, application: &str, who: &Account, roles: &[&str]) -> String {
        let request = applications::grant(application, &self.root, who, roles);
        reason(self.owner.applications().grant_application_access(request).await)
    }

    /// Changes one field of a membership of the root, as its owner.
    async fn update(&self, who: &Account, field: &str, values: Membership) -> String {
        let organisation_id = self.root.clone();
        let request = UpdateMembershipRequest {
            membership: Some(Membership { organisation_id, user_id: who.id.to_string(), ..values }),
            update_mask: Some(FieldMask { paths: texts(&[field]) }),
            request_id: String::new(),
        };
        reason(self.owner.memberships().update_membership(request).await)
    }

    /// Makes a person an approver for a time, and then a user through a group.
    async fn make_temporary_teacher(&self, who: &Account, time: kernel::Duration) {
        self.grant(who, &["approver"]).await;
        let expires_at = Some(api::timestamp(self.fixture.now() + time));
        let ending = Membership { expires_at, ..Default::default() };
        assert_eq!(self.update(who, "expires_at", ending).await, "OK");
        self.map("Teachers", &["user"]).await;
        self.group("Teachers", &[who]).await;
    }

    async fn remove(&self, by: &Account, who: &Account) -> String {
        let request = RemoveMembershipRequest {
            organisation_id: self.root.clone(),
            user_id: who.id.to_string(),
            ..Default::default()
        };
        reason(by.memberships().remove_membership(request).await)
    }

    /// Describes a membership of the root after the roles have followed. Those from groups have a star.
    async fn held(&self, who: &Account) -> String {
        self.fixture.follow_groups().await;
        let database = self.fixture.service.database.read();
        let member = Member::read(database, who.id, self.root.parse().unwrap()).await.unwrap();
        let Some(member) = member else { return "none".to_owned() };
        let holding = member.holding();
        let access = holding.access.values().flat_map(|it| it.roles.iter());
        let roles = holding.roles.iter().map(|it| ("", it)).chain(access.map(|it| ("app:", it)));
        let mut words = Vec::from_iter(roles.map(|(kind, role)| {
            let star = if holding.from_groups.contains(&role.id) { "*" } else { "" };
            (kind, format!("{kind}{}{star}", role.key))
        }));
        words.sort();
        let state = holding.is_suspended.then(|| "(suspended)".to_owned());
        Vec::from_iter(words.into_iter().map(|(_, word)| word).chain(state)).join(" ")
    }
}

fn texts(values: &[impl ToString]) -> Vec<String> {
    values.iter().map(ToString::to_string).collect()
}

fn new_group(directory: Uuid, name: &str, members: &[Uuid]) -> CreateGroupRequest {
    CreateGroupRequest {
        directory_id: directory.to_string(),
        display_name: name.to_owned(),
        member_ids: texts(members),
        ..Default::default()
    }
}

fn no_change(directory: Uuid, group: &str) -> ChangeGroupRequest {
    let directory_id = directory.to_string();
    ChangeGroupRequest { directory_id, id: group.to_owned(), ..Default::default() }
}

fn with_access(mapping: GroupMapping, application: &str, roles: &[&str]) -> GroupMapping {
    let access = MappedApplication { application_id: application.to_owned(), roles: texts(roles) };
    GroupMapping { applications: vec![access], ..mapping }
}

pub(crate) async fn create_mapping(
    by: &Account,
    mapping: GroupMapping,
    validate_only: bool,
) -> Result<CreateGroupMappingResponse, Status> {
    let group_mapping = Some(mapping);
    let request = CreateGroupMappingRequest { group_mapping, validate_only, ..Default::default() };
    Ok(by.group_mappings().create_group_mapping(request).await?.into_inner())
}

async fn get_mapping(by: &Account, id: &str) -> Result<GroupMapping, Status> {
    let request = GetGroupMappingRequest { id: id.to_owned() };
    Ok(by.group_mappings().get_group_mapping(request).await?.into_inner().group_mapping.unwrap())
}

/// Replaces all fields of a mapping.
pub(crate) async fn update_mapping(
    by: &Account,
    mapping: GroupMapping,
    validate_only: bool,
) -> Result<UpdateGroupMappingResponse, Status> {
    let paths = texts(&["group_name", "organisation_id", "roles", "applications"]);
    let request = UpdateGroupMappingRequest {
        group_mapping: Some(mapping),
        update_mask: Some(FieldMask { paths }),
        validate_only,
        request_id: String::new(),
    };
    Ok(by.group_mappings().update_group_mapping(request).await?.into_inner())
}

pub(crate) async fn delete_mapping(
    by: &Account,
    id: &str,
    validate_only: bool,
) -> Result<DeleteGroupMappingResponse, Status> {
    let request =
        DeleteGroupMappingRequest { id: id.to_owned(), etag: String::new(), validate_only };
    Ok(by.group_mappings().delete_group_mapping(request).await?.into_inner())
}

pub(crate) async fn undo(by: &Account, id: &str) -> Result<UndoGroupMappingChangeResponse, Status> {
    let request = UndoGroupMappingChangeRequest { id: id.to_owned() };
    Ok(by.group_mappings().undo_group_mapping_change(request).await?.into_inner())
}
