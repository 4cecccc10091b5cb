use api::identity::v1::{device_login_service_server::DeviceLoginService, *};
use service::Caller;
use tonic::{Request, Response, Status};

use crate::{Identity, device::network::ClientNetwork, device_logins};

impl DeviceLoginService for Identity {
    async fn start_device_login(
        &self,
        request: Request<StartDeviceLoginRequest>,
    ) -> Result<Response<StartDeviceLoginResponse>, Status> {
        let from = ClientNetwork::of(&request, "")?;
        Ok(Response::new(device_logins::start::start(self, from, request.into_inner()).await?))
    }

    async fn get_device_login(
        &self,
        request: Request<GetDeviceLoginRequest>,
    ) -> Result<Response<GetDeviceLoginResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(device_logins::get::get(self, &caller, request.into_inner()).await?))
    }

    async fn approve_device_login(
        &self,
        request: Request<ApproveDeviceLoginRequest>,
    ) -> Result<Response<ApproveDeviceLoginResponse>, Status> {
        let caller = Caller::of(&request)?;
        let answer = device_logins::approve::approve(self, &caller, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn deny_device_login(
        &self,
        request: Request<DenyDeviceLoginRequest>,
    ) -> Result<Response<DenyDeviceLoginResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(device_logins::deny::deny(self, &caller, request.into_inner()).await?))
    }

    async fn finish_device_login(
        &self,
        request: Request<FinishDeviceLoginRequest>,
    ) -> Result<Response<FinishDeviceLoginResponse>, Status> {
        Ok(Response::new(device_logins::finish::finish(self, request.into_inner()).await?))
    }
}
