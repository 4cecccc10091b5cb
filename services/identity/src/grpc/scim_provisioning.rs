use api::identity::v1::{scim_service_server::ScimService, *};
use service::Caller;
use tonic::{Request, Response, Status};

use crate::{
    Identity,
    scim_provisioning::{answer_request, check_token, get_status, revoke_tokens, rotate_token},
};

impl ScimService for Identity {
    async fn rotate_scim_token(
        &self,
        request: Request<RotateScimTokenRequest>,
    ) -> Result<Response<RotateScimTokenResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(rotate_token::rotate_token(self, &caller, request.into_inner()).await?))
    }

    async fn revoke_scim_tokens(
        &self,
        request: Request<RevokeScimTokensRequest>,
    ) -> Result<Response<RevokeScimTokensResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(revoke_tokens::revoke_tokens(self, &caller, request.into_inner()).await?))
    }

    async fn get_scim_status(
        &self,
        request: Request<GetScimStatusRequest>,
    ) -> Result<Response<GetScimStatusResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(get_status::get_status(self, &caller, request.into_inner()).await?))
    }

    async fn check_scim_token(
        &self,
        request: Request<CheckScimTokenRequest>,
    ) -> Result<Response<CheckScimTokenResponse>, Status> {
        Ok(Response::new(check_token::check_token(self, request.into_inner()).await?))
    }

    async fn answer_scim_request(
        &self,
        request: Request<AnswerScimRequestRequest>,
    ) -> Result<Response<AnswerScimRequestResponse>, Status> {
        Ok(Response::new(answer_request::answer_request(self, request.into_inner()).await))
    }
}
