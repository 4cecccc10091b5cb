mod device_logins;
mod directories;
mod factors;
mod links;
mod open_id;
mod resource_keys;
mod scim_provisioning;
mod sessions;

use api::identity::v1::{
    challenge_service_server::ChallengeServiceServer,
    device_login_service_server::DeviceLoginServiceServer,
    directory_service_server::DirectoryServiceServer,
    factor_service_server::FactorServiceServer,
    key_service_server::{KeyService, KeyServiceServer},
    open_id_service_server::OpenIdServiceServer,
    scim_service_server::ScimServiceServer,
    service_account_service_server::{ServiceAccountService, ServiceAccountServiceServer},
    session_service_server::SessionServiceServer,
    user_service_server::{UserService, UserServiceServer},
    verification_service_server::{VerificationService, VerificationServiceServer},
    *,
};
use api::operations::v1::resource_key_service_server::ResourceKeyServiceServer;
use service::Caller;
use tonic::{Request, Response, Status, service::Routes};

use crate::{
    Identity,
    device::{Device, network::ClientNetwork},
    email_changes, keys, password_resets, service_accounts, users, verifications,
};

pub(crate) fn routes(identity: Identity, limit: usize) -> Routes {
    // The largest body, with room for the path and the query.
    let scim_limit = limit.max(scim::MAX_BODY_BYTES + 256 * 1024);
    Routes::new(UserServiceServer::new(identity.clone()).max_decoding_message_size(limit))
        .add_service(SessionServiceServer::new(identity.clone()).max_decoding_message_size(limit))
        .add_service(
            DeviceLoginServiceServer::new(identity.clone()).max_decoding_message_size(limit),
        )
        .add_service(ChallengeServiceServer::new(identity.clone()).max_decoding_message_size(limit))
        .add_service(
            ServiceAccountServiceServer::new(identity.clone()).max_decoding_message_size(limit),
        )
        .add_service(
            VerificationServiceServer::new(identity.clone()).max_decoding_message_size(limit),
        )
        .add_service(DirectoryServiceServer::new(identity.clone()).max_decoding_message_size(limit))
        .add_service(ScimServiceServer::new(identity.clone()).max_decoding_message_size(scim_limit))
        .add_service(FactorServiceServer::new(identity.clone()).max_decoding_message_size(limit))
        .add_service(OpenIdServiceServer::new(identity.clone()).max_decoding_message_size(limit))
        .add_service(
            ResourceKeyServiceServer::new(identity.clone()).max_decoding_message_size(limit),
        )
        .add_service(KeyServiceServer::new(identity).max_decoding_message_size(limit))
}

impl UserService for Identity {
    async fn get_current_user(
        &self,
        request: Request<GetCurrentUserRequest>,
    ) -> Result<Response<GetCurrentUserResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(users::get_current::get_current(self, &caller).await?))
    }

    async fn get_user(
        &self,
        request: Request<GetUserRequest>,
    ) -> Result<Response<GetUserResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(users::get::get(self, &caller, request.into_inner()).await?))
    }

    async fn batch_get_users(
        &self,
        request: Request<BatchGetUsersRequest>,
    ) -> Result<Response<BatchGetUsersResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(users::get::get_many(self, &caller, request.into_inner()).await?))
    }

    async fn create_invited_user(
        &self,
        request: Request<CreateInvitedUserRequest>,
    ) -> Result<Response<CreateInvitedUserResponse>, Status> {
        let caller = Caller::of(&request)?;
        let answer = users::create_invited::create_invited(self, &caller, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn rename_invited_user(
        &self,
        request: Request<RenameInvitedUserRequest>,
    ) -> Result<Response<RenameInvitedUserResponse>, Status> {
        let caller = Caller::of(&request)?;
        let answer = users::rename_invited::rename_invited(self, &caller, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn batch_create_invited_users(
        &self,
        request: Request<BatchCreateInvitedUsersRequest>,
    ) -> Result<Response<BatchCreateInvitedUsersResponse>, Status> {
        let caller = Caller::of(&request)?;
        let answer = users::create_invited::create_many(self, &caller, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn enrol_user(
        &self,
        request: Request<EnrolUserRequest>,
    ) -> Result<Response<EnrolUserResponse>, Status> {
        let device = Device::of(&request, request.get_ref().device.as_ref())?;
        Ok(Response::new(users::enrol::enrol(self, device, request.into_inner()).await?))
    }

    async fn list_users(
        &self,
        request: Request<ListUsersRequest>,
    ) -> Result<Response<ListUsersResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(users::list::list(self, &caller, request.into_inner()).await?))
    }

    async fn get_sign_in_status(
        &self,
        request: Request<GetSignInStatusRequest>,
    ) -> Result<Response<GetSignInStatusResponse>, Status> {
        let caller = Caller::of(&request)?;
        let answer =
            users::get_sign_in_status::get_sign_in_status(self, &caller, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn unlock_user(
        &self,
        request: Request<UnlockUserRequest>,
    ) -> Result<Response<UnlockUserResponse>, Status> {
        let caller = Caller::of(&request)?;
        let answer = users::unlock::unlock(self, &caller, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn send_password_reset(
        &self,
        request: Request<SendPasswordResetRequest>,
    ) -> Result<Response<SendPasswordResetResponse>, Status> {
        let caller = Caller::of(&request)?;
        let answer = password_resets::send::send(self, &caller, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn update_user(
        &self,
        request: Request<UpdateUserRequest>,
    ) -> Result<Response<UpdateUserResponse>, Status> {
        let caller = Caller::of(&request)?;
        let from = ClientNetwork::of(&request, "")?;
        let answer = users::update::update(self, &caller, from, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn change_password(
        &self,
        request: Request<ChangePasswordRequest>,
    ) -> Result<Response<ChangePasswordResponse>, Status> {
        let caller = Caller::of(&request)?;
        let from = ClientNetwork::of(&request, "")?;
        let answer =
            users::change_password::change_password(self, &caller, from, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn suspend_user(
        &self,
        request: Request<SuspendUserRequest>,
    ) -> Result<Response<SuspendUserResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(users::suspend::suspend(self, &caller, request.into_inner()).await?))
    }

    async fn resume_user(
        &self,
        request: Request<ResumeUserRequest>,
    ) -> Result<Response<ResumeUserResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(users::resume::resume(self, &caller, request.into_inner()).await?))
    }

    async fn get_account_mail(
        &self,
        request: Request<GetAccountMailRequest>,
    ) -> Result<Response<GetAccountMailResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(users::get_mail::get_mail(self, &caller, request.into_inner()).await?))
    }
    async fn erase_user(
        &self,
        request: Request<EraseUserRequest>,
    ) -> Result<Response<EraseUserResponse>, Status> {
        let caller = Caller::of(&request)?;
        let from = ClientNetwork::of(&request, "")?;
        let answer = users::erase::erase(self, &caller, from, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn decide_email_dispute(
        &self,
        request: Request<DecideEmailDisputeRequest>,
    ) -> Result<Response<DecideEmailDisputeResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(
            email_changes::decide_dispute::decide_dispute(self, &caller, request.into_inner())
                .await?,
        ))
    }

    async fn dispose_unused_users(
        &self,
        request: Request<DisposeUnusedUsersRequest>,
    ) -> Result<Response<DisposeUnusedUsersResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(
            users::dispose_unused::dispose_unused(self, &caller, request.into_inner()).await?,
        ))
    }
}

impl ServiceAccountService for Identity {
    async fn create_service_account(
        &self,
        request: Request<CreateServiceAccountRequest>,
    ) -> Result<Response<CreateServiceAccountResponse>, Status> {
        let caller = Caller::of(&request)?;
        let answer = service_accounts::create::create(self, &caller, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn get_service_account(
        &self,
        request: Request<GetServiceAccountRequest>,
    ) -> Result<Response<GetServiceAccountResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(service_accounts::get::get(self, &caller, request.into_inner()).await?))
    }

    async fn issue_service_token(
        &self,
        request: Request<IssueServiceTokenRequest>,
    ) -> Result<Response<IssueServiceTokenResponse>, Status> {
        let answer = service_accounts::issue_token::issue_token(self, request.into_inner());
        Ok(Response::new(answer.await?))
    }
    async fn list_service_accounts(
        &self,
        request: Request<ListServiceAccountsRequest>,
    ) -> Result<Response<ListServiceAccountsResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(service_accounts::list::list(self, &caller, request.into_inner()).await?))
    }

    async fn rotate_service_account_secret(
        &self,
        request: Request<RotateServiceAccountSecretRequest>,
    ) -> Result<Response<RotateServiceAccountSecretResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(
            service_accounts::rotate_secret::rotate_secret(self, &caller, request.into_inner())
                .await?,
        ))
    }

    async fn update_service_account(
        &self,
        request: Request<UpdateServiceAccountRequest>,
    ) -> Result<Response<UpdateServiceAccountResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(
            service_accounts::update::update(self, &caller, request.into_inner()).await?,
        ))
    }

    async fn set_service_account_scopes(
        &self,
        request: Request<SetServiceAccountScopesRequest>,
    ) -> Result<Response<SetServiceAccountScopesResponse>, Status> {
        let caller = Caller::of(&request)?;
        let answer = service_accounts::set_scopes::set_scopes(self, &caller, request.into_inner());
        Ok(Response::new(answer.await?))
    }

    async fn delete_service_account(
        &self,
        request: Request<DeleteServiceAccountRequest>,
    ) -> Result<Response<DeleteServiceAccountResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(
            service_accounts::delete::delete(self, &caller, request.into_inner()).await?,
        ))
    }
}

impl KeyService for Identity {
    async fn get_key_set(
        &self,
        _: Request<GetKeySetRequest>,
    ) -> Result<Response<GetKeySetResponse>, Status> {
        Ok(Response::new(keys::get_set::get_set(self)))
    }
}

impl VerificationService for Identity {
    async fn send_verification_code(
        &self,
        request: Request<SendVerificationCodeRequest>,
    ) -> Result<Response<SendVerificationCodeResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(
            verifications::send_code::send_code(self, &caller, request.into_inner()).await?,
        ))
    }

    async fn check_verification_code(
        &self,
        request: Request<CheckVerificationCodeRequest>,
    ) -> Result<Response<CheckVerificationCodeResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(
            verifications::check_code::check_code(self, &caller, request.into_inner()).await?,
        ))
    }

    async fn create_registration(
        &self,
        request: Request<CreateRegistrationRequest>,
    ) -> Result<Response<CreateRegistrationResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(
            verifications::create_registration::create_registration(
                self,
                &caller,
                request.into_inner(),
            )
            .await?,
        ))
    }

    async fn get_registration(
        &self,
        request: Request<GetRegistrationRequest>,
    ) -> Result<Response<GetRegistrationResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(
            verifications::get_registration::get_registration(self, &caller, request.into_inner())
                .await?,
        ))
    }

    async fn confirm_registration(
        &self,
        request: Request<ConfirmRegistrationRequest>,
    ) -> Result<Response<ConfirmRegistrationResponse>, Status> {
        Ok(Response::new(
            verifications::confirm_registration::confirm_registration(self, request.into_inner())
                .await?,
        ))
    }
}
