use api::organisation::v1::{group_service_server::GroupService, *};
use tonic::Request;

use super::Answer;
use crate::{Organisations, call::Call, groups as slices};

impl GroupService for Organisations {
    async fn create_group(
        &self,
        request: Request<CreateGroupRequest>,
    ) -> Answer<CreateGroupResponse> {
        let (call, request) = Call::change(request, "groups.create", |it| &it.request_id)?;
        self.answer(&call, slices::create::create(self, &call, request)).await
    }

    async fn find_groups(&self, request: Request<FindGroupsRequest>) -> Answer<FindGroupsResponse> {
        let (call, request) = Call::read(request, "groups.find")?;
        self.answer(&call, slices::find::find(self, &call, request)).await
    }

    async fn change_group(
        &self,
        request: Request<ChangeGroupRequest>,
    ) -> Answer<ChangeGroupResponse> {
        let (call, request) = Call::read(request, "groups.update")?;
        self.answer(&call, slices::update::update(self, &call, request)).await
    }

    async fn delete_group(
        &self,
        request: Request<DeleteGroupRequest>,
    ) -> Answer<DeleteGroupResponse> {
        let (call, request) = Call::read(request, "groups.delete")?;
        self.answer(&call, slices::delete::delete(self, &call, request)).await
    }

    async fn remove_from_groups(
        &self,
        request: Request<RemoveFromGroupsRequest>,
    ) -> Answer<RemoveFromGroupsResponse> {
        let (call, request) = Call::read(request, "groups.remove_member")?;
        self.answer(&call, slices::remove_member::remove_member(self, &call, request)).await
    }
}
