use api::organisation::v1::{invitation_import_service_server::InvitationImportService, *};
use tonic::Request;

use super::Answer;
use crate::{Organisations, call::Call, invitation_imports as slices};

impl InvitationImportService for Organisations {
    async fn create_invitation_import(
        &self,
        request: Request<CreateInvitationImportRequest>,
    ) -> Answer<CreateInvitationImportResponse> {
        let (call, request) =
            Call::change(request, "invitation_imports.create", |it| &it.request_id)?;
        self.answer(&call, slices::create::create(self, &call, request)).await
    }

    async fn get_invitation_import(
        &self,
        request: Request<GetInvitationImportRequest>,
    ) -> Answer<GetInvitationImportResponse> {
        let (call, request) = Call::read(request, "invitation_imports.get")?;
        self.answer(&call, slices::get::get(self, &call, request)).await
    }

    async fn list_invitation_imports(
        &self,
        request: Request<ListInvitationImportsRequest>,
    ) -> Answer<ListInvitationImportsResponse> {
        let (call, request) = Call::read(request, "invitation_imports.list")?;
        self.answer(&call, slices::list::list(self, &call, request)).await
    }

    async fn list_invitation_import_rows(
        &self,
        request: Request<ListInvitationImportRowsRequest>,
    ) -> Answer<ListInvitationImportRowsResponse> {
        let (call, request) = Call::read(request, "invitation_imports.list_rows")?;
        self.answer(&call, slices::list_rows::list_rows(self, &call, request)).await
    }

    async fn start_invitation_import(
        &self,
        request: Request<StartInvitationImportRequest>,
    ) -> Answer<StartInvitationImportResponse> {
        let (call, request) =
            Call::change(request, "invitation_imports.start", |it| &it.request_id)?;
        self.answer(&call, slices::start::start(self, &call, request)).await
    }

    async fn stop_invitation_import(
        &self,
        request: Request<StopInvitationImportRequest>,
    ) -> Answer<StopInvitationImportResponse> {
        let (call, request) =
            Call::change(request, "invitation_imports.stop", |it| &it.request_id)?;
        self.answer(&call, slices::stop::stop(self, &call, request)).await
    }

    async fn delete_invitation_import(
        &self,
        request: Request<DeleteInvitationImportRequest>,
    ) -> Answer<DeleteInvitationImportResponse> {
        let (call, request) =
            Call::change(request, "invitation_imports.delete", |it| &it.request_id)?;
        self.answer(&call, slices::delete::delete(self, &call, request)).await
    }
}
