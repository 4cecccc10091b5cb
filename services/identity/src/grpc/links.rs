//! The RPCs of emailed links, released as `ChallengeService`.

use api::identity::v1::{challenge_service_server::ChallengeService, *};
use service::Caller;
use tonic::{Request, Response, Status};

use crate::{
    Identity,
    device::{Device, network::ClientNetwork},
    email_changes, links, password_resets, sign_up, users,
};

impl ChallengeService for Identity {
    async fn request_password_reset(
        &self,
        request: Request<RequestPasswordResetRequest>,
    ) -> Result<Response<RequestPasswordResetResponse>, Status> {
        let device = Device::of(&request, request.get_ref().device.as_ref())?;
        let answer = password_resets::request::request(self, device, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn inspect_challenge_link(
        &self,
        request: Request<InspectChallengeLinkRequest>,
    ) -> Result<Response<InspectChallengeLinkResponse>, Status> {
        let answer = links::inspect::inspect(self, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn reset_password(
        &self,
        request: Request<ResetPasswordRequest>,
    ) -> Result<Response<ResetPasswordResponse>, Status> {
        let device = Device::of(&request, request.get_ref().device.as_ref())?;
        let answer =
            password_resets::reset_password::reset_password(self, device, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn request_sign_up(
        &self,
        request: Request<RequestSignUpRequest>,
    ) -> Result<Response<RequestSignUpResponse>, Status> {
        let device = Device::of(&request, request.get_ref().device.as_ref())?;
        let answer = sign_up::request::request(self, device, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn complete_sign_up(
        &self,
        request: Request<CompleteSignUpRequest>,
    ) -> Result<Response<CompleteSignUpResponse>, Status> {
        let device = Device::of(&request, request.get_ref().device.as_ref())?;
        let answer = sign_up::complete::complete(self, device, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn propose_name(
        &self,
        request: Request<ProposeNameRequest>,
    ) -> Result<Response<ProposeNameResponse>, Status> {
        let caller = Caller::of(&request)?;
        let answer = users::propose_name::propose_name(self, &caller, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn confirm_name(
        &self,
        request: Request<ConfirmNameRequest>,
    ) -> Result<Response<ConfirmNameResponse>, Status> {
        Ok(Response::new(users::confirm_name::confirm_name(self, request.into_inner()).await?))
    }

    async fn list_email_changes(
        &self,
        request: Request<ListEmailChangesRequest>,
    ) -> Result<Response<ListEmailChangesResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(email_changes::list::list(self, &caller, request.into_inner()).await?))
    }

    async fn resend_email_change(
        &self,
        request: Request<ResendEmailChangeRequest>,
    ) -> Result<Response<ResendEmailChangeResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(email_changes::resend::resend(self, &caller, request.into_inner()).await?))
    }

    async fn cancel_email_change(
        &self,
        request: Request<CancelEmailChangeRequest>,
    ) -> Result<Response<CancelEmailChangeResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(email_changes::cancel::cancel(self, &caller, request.into_inner()).await?))
    }

    async fn replace_email(
        &self,
        request: Request<ReplaceEmailRequest>,
    ) -> Result<Response<ReplaceEmailResponse>, Status> {
        let caller = Caller::of(&request)?;
        let from = ClientNetwork::of(&request, "")?;
        Ok(Response::new(
            email_changes::replace::replace(self, &caller, from, request.into_inner()).await?,
        ))
    }

    async fn request_email_change(
        &self,
        request: Request<RequestEmailChangeRequest>,
    ) -> Result<Response<RequestEmailChangeResponse>, Status> {
        let caller = Caller::of(&request)?;
        let from = ClientNetwork::of(&request, "")?;
        let answer = email_changes::request::request(self, &caller, from, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn confirm_email(
        &self,
        request: Request<ConfirmEmailRequest>,
    ) -> Result<Response<ConfirmEmailResponse>, Status> {
        let caller = Caller::of(&request)?;
        let answer = email_changes::confirm::confirm(self, &caller, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn undo_email_change(
        &self,
        request: Request<UndoEmailChangeRequest>,
    ) -> Result<Response<UndoEmailChangeResponse>, Status> {
        Ok(Response::new(email_changes::undo::undo(self, request.into_inner()).await?))
    }
}
