use api::identity::v1::{factor_service_server::FactorService, *};
use service::Caller;
use tonic::{Request, Response, Status};

use crate::{Identity, device::Device, factors, sign_in};

impl FactorService for Identity {
    async fn begin_factor_challenge(
        &self,
        request: Request<BeginFactorChallengeRequest>,
    ) -> Result<Response<BeginFactorChallengeResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(
            sign_in::begin_challenge::begin_challenge(self, &caller, request.into_inner()).await?,
        ))
    }

    async fn begin_link_challenge(
        &self,
        request: Request<BeginLinkChallengeRequest>,
    ) -> Result<Response<BeginLinkChallengeResponse>, Status> {
        Ok(Response::new(
            sign_in::begin_link_challenge::begin_link_challenge(self, request.into_inner()).await?,
        ))
    }

    async fn get_factor_challenge(
        &self,
        request: Request<GetFactorChallengeRequest>,
    ) -> Result<Response<GetFactorChallengeResponse>, Status> {
        Ok(Response::new(sign_in::get_challenge::get_challenge(self, request.into_inner()).await?))
    }

    async fn send_factor_code(
        &self,
        request: Request<SendFactorCodeRequest>,
    ) -> Result<Response<SendFactorCodeResponse>, Status> {
        Ok(Response::new(sign_in::send_code::send_code(self, request.into_inner()).await?))
    }

    async fn prepare_passkey(
        &self,
        request: Request<PreparePasskeyRequest>,
    ) -> Result<Response<PreparePasskeyResponse>, Status> {
        let device = Device::of(&request, request.get_ref().device.as_ref())?;
        Ok(Response::new(
            sign_in::prepare_passkey::prepare_passkey(self, device, request.into_inner()).await?,
        ))
    }

    async fn answer_factor_challenge(
        &self,
        request: Request<AnswerFactorChallengeRequest>,
    ) -> Result<Response<AnswerFactorChallengeResponse>, Status> {
        let device = Device::of(&request, request.get_ref().device.as_ref())?;
        Ok(Response::new(
            sign_in::answer_challenge::answer_challenge(self, device, request.into_inner()).await?,
        ))
    }

    async fn complete_factor_challenge(
        &self,
        request: Request<CompleteFactorChallengeRequest>,
    ) -> Result<Response<CompleteFactorChallengeResponse>, Status> {
        let device = Device::of(&request, request.get_ref().device.as_ref())?;
        Ok(Response::new(
            sign_in::complete_challenge::complete_challenge(self, device, request.into_inner())
                .await?,
        ))
    }

    async fn list_factors(
        &self,
        request: Request<ListFactorsRequest>,
    ) -> Result<Response<ListFactorsResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(factors::list::list(self, &caller, request.into_inner()).await?))
    }

    async fn remove_factor(
        &self,
        request: Request<RemoveFactorRequest>,
    ) -> Result<Response<RemoveFactorResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(factors::remove::remove(self, &caller, request.into_inner()).await?))
    }

    async fn renew_recovery_codes(
        &self,
        request: Request<RenewRecoveryCodesRequest>,
    ) -> Result<Response<RenewRecoveryCodesResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(
            factors::renew_recovery_codes::renew_recovery_codes(
                self,
                &caller,
                request.into_inner(),
            )
            .await?,
        ))
    }

    async fn request_factor_reset(
        &self,
        request: Request<RequestFactorResetRequest>,
    ) -> Result<Response<RequestFactorResetResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(
            factors::request_reset::request_reset(self, &caller, request.into_inner()).await?,
        ))
    }

    async fn cancel_factor_reset(
        &self,
        request: Request<CancelFactorResetRequest>,
    ) -> Result<Response<CancelFactorResetResponse>, Status> {
        let caller = Caller::of(&request).ok();
        Ok(Response::new(
            factors::cancel_reset::cancel_reset(self, caller, request.into_inner()).await?,
        ))
    }
}
