use api::identity::v1::{session_service_server::SessionService, *};
use service::Caller;
use tonic::{Request, Response, Status};

use crate::{Identity, device::Device, sessions, sign_in, sign_in_history};

impl SessionService for Identity {
    async fn create_session(
        &self,
        request: Request<CreateSessionRequest>,
    ) -> Result<Response<CreateSessionResponse>, Status> {
        let device = Device::of(&request, request.get_ref().device.as_ref())?;
        Ok(Response::new(
            sign_in::create_session::create_session(self, device, request.into_inner()).await?,
        ))
    }

    async fn refresh_session(
        &self,
        request: Request<RefreshSessionRequest>,
    ) -> Result<Response<RefreshSessionResponse>, Status> {
        Ok(Response::new(
            sign_in::refresh_session::refresh_session(self, request.into_inner()).await?,
        ))
    }

    async fn revoke_current_session(
        &self,
        request: Request<RevokeCurrentSessionRequest>,
    ) -> Result<Response<RevokeCurrentSessionResponse>, Status> {
        let caller = Caller::of(&request)?;
        let answer = sessions::revoke_current::revoke_current(self, &caller, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn revoke_refresh_token(
        &self,
        request: Request<RevokeRefreshTokenRequest>,
    ) -> Result<Response<RevokeRefreshTokenResponse>, Status> {
        Ok(Response::new(
            sessions::revoke_by_token::revoke_by_token(self, request.into_inner()).await?,
        ))
    }

    async fn check_recent_sign_in(
        &self,
        request: Request<CheckRecentSignInRequest>,
    ) -> Result<Response<CheckRecentSignInResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(sign_in::check_recent::check_recent(self, &caller).await?))
    }

    async fn list_sessions(
        &self,
        request: Request<ListSessionsRequest>,
    ) -> Result<Response<ListSessionsResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(sessions::list::list(self, &caller, request.into_inner()).await?))
    }

    async fn list_sign_ins(
        &self,
        request: Request<ListSignInsRequest>,
    ) -> Result<Response<ListSignInsResponse>, Status> {
        let caller = Caller::of(&request)?;
        let answer = sign_in_history::list::list(self, &caller, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn count_sign_ins(
        &self,
        request: Request<CountSignInsRequest>,
    ) -> Result<Response<CountSignInsResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(sign_in_history::count::count_sign_ins(self, &caller).await?))
    }

    async fn revoke_session(
        &self,
        request: Request<RevokeSessionRequest>,
    ) -> Result<Response<RevokeSessionResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(sessions::revoke::revoke(self, &caller, request.into_inner()).await?))
    }

    async fn revoke_other_sessions(
        &self,
        request: Request<RevokeOtherSessionsRequest>,
    ) -> Result<Response<RevokeOtherSessionsResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(sessions::revoke_others::revoke_others(self, &caller).await?))
    }

    async fn revoke_user_sessions(
        &self,
        request: Request<RevokeUserSessionsRequest>,
    ) -> Result<Response<RevokeUserSessionsResponse>, Status> {
        let caller = Caller::of(&request)?;
        let answer = sessions::revoke_of_user::revoke_of_user(self, &caller, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn check_session(
        &self,
        request: Request<CheckSessionRequest>,
    ) -> Result<Response<CheckSessionResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(sessions::check::check(self, &caller).await?))
    }
}
