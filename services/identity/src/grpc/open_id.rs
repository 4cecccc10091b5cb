use api::identity::v1::{open_id_service_server::OpenIdService, *};
use service::Caller;
use tonic::{Request, Response, Status};

use crate::{Identity, openid};

impl OpenIdService for Identity {
    async fn authorise(
        &self,
        request: Request<AuthoriseRequest>,
    ) -> Result<Response<AuthoriseResponse>, Status> {
        let caller = Caller::of(&request).ok();
        let answer = openid::authorise::authorise(self, caller, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn issue_tokens(
        &self,
        request: Request<IssueTokensRequest>,
    ) -> Result<Response<IssueTokensResponse>, Status> {
        let answer = openid::issue_tokens::issue_tokens(self, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn get_user_info(
        &self,
        request: Request<GetUserInfoRequest>,
    ) -> Result<Response<GetUserInfoResponse>, Status> {
        let answer = openid::get_user_info::get_user_info(self, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn batch_get_user_info(
        &self,
        request: Request<BatchGetUserInfoRequest>,
    ) -> Result<Response<BatchGetUserInfoResponse>, Status> {
        let caller = Caller::of(&request)?;
        let answer = |request| openid::get_user_info::get_user_info(self, request);
        let responses = openid::batch::answer_all(&caller, request.into_inner().requests, answer);
        Ok(Response::new(BatchGetUserInfoResponse { responses: responses.await? }))
    }

    async fn exchange_access_token(
        &self,
        request: Request<ExchangeAccessTokenRequest>,
    ) -> Result<Response<ExchangeAccessTokenResponse>, Status> {
        let caller = Caller::of(&request)?;
        let answer = openid::exchange_access_token::exchange_access_token(
            self,
            &caller,
            request.into_inner(),
        );
        Ok(Response::new(answer.await?))
    }

    async fn introspect_token(
        &self,
        request: Request<IntrospectTokenRequest>,
    ) -> Result<Response<IntrospectTokenResponse>, Status> {
        Ok(Response::new(openid::introspect::introspect(self, request.into_inner()).await?))
    }

    async fn batch_introspect_tokens(
        &self,
        request: Request<BatchIntrospectTokensRequest>,
    ) -> Result<Response<BatchIntrospectTokensResponse>, Status> {
        let caller = Caller::of(&request)?;
        let answer = |request| openid::introspect::introspect(self, request);
        let responses = openid::batch::answer_all(&caller, request.into_inner().requests, answer);
        Ok(Response::new(BatchIntrospectTokensResponse { responses: responses.await? }))
    }

    async fn revoke_token(
        &self,
        request: Request<RevokeTokenRequest>,
    ) -> Result<Response<RevokeTokenResponse>, Status> {
        Ok(Response::new(openid::revoke::revoke(self, request.into_inner()).await?))
    }

    async fn check_logout(
        &self,
        request: Request<CheckLogoutRequest>,
    ) -> Result<Response<CheckLogoutResponse>, Status> {
        let caller = Caller::of(&request).ok();
        let answer = openid::check_logout::check_logout(self, caller, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn list_id_token_keys(
        &self,
        _: Request<ListIdTokenKeysRequest>,
    ) -> Result<Response<ListIdTokenKeysResponse>, Status> {
        Ok(Response::new(openid::list_keys::list_keys(self).await?))
    }
}
