use api::identity::v1::{directory_service_server::DirectoryService, *};
use service::Caller;
use tonic::{Request, Response, Status};

use crate::{Identity, device::Device, directories};

impl DirectoryService for Identity {
    async fn create_directory(
        &self,
        request: Request<CreateDirectoryRequest>,
    ) -> Result<Response<CreateDirectoryResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(directories::create::create(self, &caller, request.into_inner()).await?))
    }

    async fn get_directory(
        &self,
        request: Request<GetDirectoryRequest>,
    ) -> Result<Response<GetDirectoryResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(directories::get::get(self, &caller, request.into_inner()).await?))
    }

    async fn list_directories(
        &self,
        request: Request<ListDirectoriesRequest>,
    ) -> Result<Response<ListDirectoriesResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(directories::list::list(self, &caller, request.into_inner()).await?))
    }

    async fn update_directory(
        &self,
        request: Request<UpdateDirectoryRequest>,
    ) -> Result<Response<UpdateDirectoryResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(directories::update::update(self, &caller, request.into_inner()).await?))
    }

    async fn delete_directory(
        &self,
        request: Request<DeleteDirectoryRequest>,
    ) -> Result<Response<DeleteDirectoryResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(directories::delete::delete(self, &caller, request.into_inner()).await?))
    }

    async fn check_directory(
        &self,
        request: Request<CheckDirectoryRequest>,
    ) -> Result<Response<CheckDirectoryResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(directories::check::check(self, &caller, request.into_inner()).await?))
    }

    async fn find_directory(
        &self,
        request: Request<FindDirectoryRequest>,
    ) -> Result<Response<FindDirectoryResponse>, Status> {
        Ok(Response::new(directories::find::find(self, request.into_inner()).await?))
    }

    async fn begin_directory_sign_in(
        &self,
        request: Request<BeginDirectorySignInRequest>,
    ) -> Result<Response<BeginDirectorySignInResponse>, Status> {
        let device = Device::of(&request, request.get_ref().device.as_ref())?;
        let caller = Caller::of(&request).ok();
        Ok(Response::new(
            directories::begin_sign_in::begin_sign_in(self, caller, device, request.into_inner())
                .await?,
        ))
    }

    async fn finish_directory_sign_in(
        &self,
        request: Request<FinishDirectorySignInRequest>,
    ) -> Result<Response<FinishDirectorySignInResponse>, Status> {
        let device = Device::of(&request, request.get_ref().device.as_ref())?;
        Ok(Response::new(
            directories::finish_sign_in::finish_sign_in(self, device, request.into_inner()).await?,
        ))
    }

    async fn remove_directory_identity(
        &self,
        request: Request<RemoveDirectoryIdentityRequest>,
    ) -> Result<Response<RemoveDirectoryIdentityResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(
            directories::remove_identity::remove_identity(self, &caller, request.into_inner())
                .await?,
        ))
    }

    async fn search_directories(
        &self,
        request: Request<SearchDirectoriesRequest>,
    ) -> Result<Response<SearchDirectoriesResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(directories::search::search(self, &caller, request.into_inner()).await?))
    }
}
