use api::organisation::v1::{group_mapping_service_server::GroupMappingService, *};
use tonic::Request;

use super::Answer;
use crate::{Organisations, call::Call, group_mappings as slices};

impl GroupMappingService for Organisations {
    async fn create_group_mapping(
        &self,
        request: Request<CreateGroupMappingRequest>,
    ) -> Answer<CreateGroupMappingResponse> {
        let (call, request) = Call::change(request, "group_mappings.create", |it| &it.request_id)?;
        self.answer(&call, slices::create::create(self, &call, request)).await
    }

    async fn get_group_mapping(
        &self,
        request: Request<GetGroupMappingRequest>,
    ) -> Answer<GetGroupMappingResponse> {
        let (call, request) = Call::read(request, "group_mappings.get")?;
        self.answer(&call, slices::get::get(self, &call, request)).await
    }

    async fn list_group_mappings(
        &self,
        request: Request<ListGroupMappingsRequest>,
    ) -> Answer<ListGroupMappingsResponse> {
        let (call, request) = Call::read(request, "group_mappings.list")?;
        self.answer(&call, slices::list::list(self, &call, request)).await
    }

    async fn update_group_mapping(
        &self,
        request: Request<UpdateGroupMappingRequest>,
    ) -> Answer<UpdateGroupMappingResponse> {
        let (call, request) = Call::change(request, "group_mappings.update", |it| &it.request_id)?;
        self.answer(&call, slices::update::update(self, &call, request)).await
    }

    async fn delete_group_mapping(
        &self,
        request: Request<DeleteGroupMappingRequest>,
    ) -> Answer<DeleteGroupMappingResponse> {
        let (call, request) = Call::read(request, "group_mappings.delete")?;
        self.answer(&call, slices::delete::delete(self, &call, request)).await
    }

    async fn undo_group_mapping_change(
        &self,
        request: Request<UndoGroupMappingChangeRequest>,
    ) -> Answer<UndoGroupMappingChangeResponse> {
        let (call, request) = Call::read(request, "group_mappings.undo")?;
        self.answer(&call, slices::undo::undo(self, &call, request)).await
    }

    async fn get_directory_notices(
        &self,
        request: Request<GetDirectoryNoticesRequest>,
    ) -> Answer<GetDirectoryNoticesResponse> {
        let (call, request) = Call::read(request, "directories.get_notices")?;
        self.answer(&call, slices::get_notices::get_notices(self, &call, request)).await
    }
}
