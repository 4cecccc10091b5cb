//! The groups of the small organisation service.

use std::sync::MutexGuard;

use api::organisation::v1::{group_service_server::GroupService, *};
use tonic::{Code, Request, Response, Status};

use super::organisations::{FakeOrganisations, Organisations};

impl FakeOrganisations {
    fn state_for<T>(&self, request: &Request<T>) -> Result<MutexGuard<'_, Organisations>, Status> {
        assert!(service::Caller::of(request)?.has_scope("groups.provision"));
        let state = self.state();
        state.group_failure.clone().map_or(Ok(state), Err)
    }
}

impl GroupService for FakeOrganisations {
    async fn create_group(
        &self,
        request: Request<CreateGroupRequest>,
    ) -> Result<Response<CreateGroupResponse>, Status> {
        let mut state = self.state_for(&request)?;
        let CreateGroupRequest { directory_id, display_name, member_ids, .. } =
            request.into_inner();
        if state.groups.iter().any(|it| it.display_name == display_name) {
            let reason = "GROUP_NAME_TAKEN";
            let code = Code::AlreadyExists;
            return Err(service::refusal("organisation.usher", code, reason, "no", &[], None));
        }
        let id = kernel::random_id().to_string();
        let group = Group { id, directory_id, display_name, ..Default::default() };
        state.groups.push(Group { member_ids, ..group.clone() });
        Ok(Response::new(CreateGroupResponse { group: Some(group) }))
    }

    async fn find_groups(
        &self,
        request: Request<FindGroupsRequest>,
    ) -> Result<Response<FindGroupsResponse>, Status> {
        let mut groups = self.state_for(&request)?.groups.clone();
        let FindGroupsRequest { directory_id, id, display_name, .. } = request.into_inner();
        groups.retain(|it| display_name.as_ref().is_none_or(|name| *name == it.display_name));
        groups.retain(|it| it.directory_id == directory_id);
        groups.retain(|it| id.as_ref().is_none_or(|id| *id == it.id));
        let total = groups.len().try_into().unwrap();
        Ok(Response::new(FindGroupsResponse { groups, total }))
    }

    async fn change_group(
        &self,
        request: Request<ChangeGroupRequest>,
    ) -> Result<Response<ChangeGroupResponse>, Status> {
        let mut state = self.state_for(&request)?;
        let change = request.into_inner();
        let group = state.groups.iter_mut().find(|it| it.id == change.id).unwrap();
        group.member_ids.retain(|it| !change.replaces_members && !change.removed_ids.contains(it));
        group.member_ids.extend(change.added_ids);
        // It keeps its name, as if every other were taken.
        let group = Group { member_ids: Vec::new(), ..group.clone() };
        Ok(Response::new(ChangeGroupResponse { group: Some(group) }))
    }

    async fn remove_from_groups(
        &self,
        request: Request<RemoveFromGroupsRequest>,
    ) -> Result<Response<RemoveFromGroupsResponse>, Status> {
        let mut state = self.state_for(&request)?;
        for group in &mut state.groups {
            group.member_ids.retain(|it| *it != request.get_ref().user_id);
        }
        Ok(Response::new(RemoveFromGroupsResponse {}))
    }
}
