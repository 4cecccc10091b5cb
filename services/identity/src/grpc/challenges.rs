use api::identity::v1::{challenge_service_server::ChallengeService, *};
use service::Caller;
use tonic::{Request, Response, Status};

use crate::{Identity, challenges, device::Device, source::Source};

#[tonic::async_trait]
impl ChallengeService for Identity {
    async fn request_password_reset(
        &self,
        request: Request<RequestPasswordResetRequest>,
    ) -> Result<Response<RequestPasswordResetResponse>, Status> {
        let device = Device::of(&request, request.get_ref().device.as_ref())?;
        let answer = challenges::request_password_reset::request_password_reset(
            self,
            device,
            request.into_inner(),
        );
        Ok(Response::new(answer.await?))
    }

    async fn inspect_challenge_link(
        &self,
        request: Request<InspectChallengeLinkRequest>,
    ) -> Result<Response<InspectChallengeLinkResponse>, Status> {
        let answer = challenges::inspect_link::inspect_link(self, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn reset_password(
        &self,
        request: Request<ResetPasswordRequest>,
    ) -> Result<Response<ResetPasswordResponse>, Status> {
        let device = Device::of(&request, request.get_ref().device.as_ref())?;
        let answer = challenges::reset_password::reset_password(self, device, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn request_sign_up(
        &self,
        request: Request<RequestSignUpRequest>,
    ) -> Result<Response<RequestSignUpResponse>, Status> {
        let device = Device::of(&request, request.get_ref().device.as_ref())?;
        let answer =
            challenges::request_sign_up::request_sign_up(self, device, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn complete_sign_up(
        &self,
        request: Request<CompleteSignUpRequest>,
    ) -> Result<Response<CompleteSignUpResponse>, Status> {
        let device = Device::of(&request, request.get_ref().device.as_ref())?;
        let answer =
            challenges::complete_sign_up::complete_sign_up(self, device, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn list_email_changes(
        &self,
        request: Request<ListEmailChangesRequest>,
    ) -> Result<Response<ListEmailChangesResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(
            challenges::list_email_changes::list_email_changes(self, &caller, request.into_inner())
                .await?,
        ))
    }

    async fn resend_email_change(
        &self,
        request: Request<ResendEmailChangeRequest>,
    ) -> Result<Response<ResendEmailChangeResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(
            challenges::resend_email_change::resend_email_change(
                self,
                &caller,
                request.into_inner(),
            )
            .await?,
        ))
    }

    async fn cancel_email_change(
        &self,
        request: Request<CancelEmailChangeRequest>,
    ) -> Result<Response<CancelEmailChangeResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(
            challenges::cancel_email_change::cancel_email_change(
                self,
                &caller,
                request.into_inner(),
            )
            .await?,
        ))
    }

    async fn replace_email(
        &self,
        request: Request<ReplaceEmailRequest>,
    ) -> Result<Response<ReplaceEmailResponse>, Status> {
        let caller = Caller::of(&request)?;
        let from = Source::of(&request, "")?;
        Ok(Response::new(
            challenges::replace_email::replace_email(self, &caller, from, request.into_inner())
                .await?,
        ))
    }

    async fn request_email_change(
        &self,
        request: Request<RequestEmailChangeRequest>,
    ) -> Result<Response<RequestEmailChangeResponse>, Status> {
        let caller = Caller::of(&request)?;
        let from = Source::of(&request, "")?;
        let answer = challenges::request_email_change::request_email_change(
            self,
            &caller,
            from,
            request.into_inner(),
        );
        Ok(Response::new(answer.await?))
    }

    async fn confirm_email(
        &self,
        request: Request<ConfirmEmailRequest>,
    ) -> Result<Response<ConfirmEmailResponse>, Status> {
        let caller = Caller::of(&request)?;
        let answer = challenges::confirm_email::confirm_email(self, &caller, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn undo_email_change(
        &self,
        request: Request<UndoEmailChangeRequest>,
    ) -> Result<Response<UndoEmailChangeResponse>, Status> {
        Ok(Response::new(
            challenges::undo_email_change::undo_email_change(self, request.into_inner()).await?,
        ))
    }
}
