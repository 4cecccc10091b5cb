use std::future::ready;

use api::organisation::v1::{application_service_server::ApplicationService, *};
use tonic::Request;

use super::Answer;
use crate::{Organisations, application_access, applications as slices, call::Call, error::Error};

impl ApplicationService for Organisations {
    async fn create_application(
        &self,
        request: Request<CreateApplicationRequest>,
    ) -> Answer<CreateApplicationResponse> {
        let (call, request) = Call::change(request, "applications.create", |it| &it.request_id)?;
        self.answer(&call, slices::create::create(self, &call, request)).await
    }

    async fn get_application(
        &self,
        request: Request<GetApplicationRequest>,
    ) -> Answer<GetApplicationResponse> {
        let (call, request) = Call::read(request, "applications.get")?;
        self.answer(&call, slices::get::get(self, &call, request)).await
    }

    async fn list_applications(
        &self,
        request: Request<ListApplicationsRequest>,
    ) -> Answer<ListApplicationsResponse> {
        let (call, request) = Call::read(request, "applications.list")?;
        self.answer(&call, slices::list::list(self, &call, request)).await
    }

    async fn update_application(
        &self,
        request: Request<UpdateApplicationRequest>,
    ) -> Answer<UpdateApplicationResponse> {
        let (call, request) = Call::change(request, "applications.update", |it| &it.request_id)?;
        self.answer(&call, slices::update::update(self, &call, request)).await
    }

    async fn remove_application(
        &self,
        request: Request<RemoveApplicationRequest>,
    ) -> Answer<RemoveApplicationResponse> {
        let (call, request) = Call::change(request, "applications.remove", |it| &it.request_id)?;
        self.answer(&call, slices::remove::remove(self, &call, request)).await
    }

    async fn list_failed_callbacks(
        &self,
        request: Request<ListFailedCallbacksRequest>,
    ) -> Answer<ListFailedCallbacksResponse> {
        let (call, request) = Call::read(request, "applications.list_failed_callbacks")?;
        let outcome = slices::list_failed_callbacks::list_failed_callbacks(self, &call, request);
        self.answer(&call, outcome).await
    }

    async fn resend_failed_callbacks(
        &self,
        request: Request<ResendFailedCallbacksRequest>,
    ) -> Answer<ResendFailedCallbacksResponse> {
        use slices::resend_failed_callbacks::resend_failed_callbacks;
        let (call, request) =
            Call::change(request, "applications.resend_failed_callbacks", |it| &it.request_id)?;
        self.answer(&call, resend_failed_callbacks(self, &call, request)).await
    }

    async fn rotate_callback_secret(
        &self,
        request: Request<RotateCallbackSecretRequest>,
    ) -> Answer<RotateCallbackSecretResponse> {
        let (call, request) =
            Call::change(request, "applications.rotate_callback_secret", |it| &it.request_id)?;
        self.answer(
            &call,
            slices::rotate_callback_secret::rotate_callback_secret(self, &call, request),
        )
        .await
    }

    async fn rotate_client_secret(
        &self,
        request: Request<RotateClientSecretRequest>,
    ) -> Answer<RotateClientSecretResponse> {
        let (call, request) =
            Call::change(request, "applications.rotate_client_secret", |it| &it.request_id)?;
        self.answer(&call, slices::rotate_client_secret::rotate_client_secret(self, &call, request))
            .await
    }

    async fn get_client(&self, request: Request<GetClientRequest>) -> Answer<GetClientResponse> {
        let (call, request) = Call::read(request, "applications.get_client")?;
        match slices::get_client::get_client(self, &call, request).await {
            // Anybody can open a sign-in page with an unknown client. That must not fill the audit log.
            Err(Error::ApplicationNotFound) => Err(Error::ApplicationNotFound.into()),
            outcome => self.answer(&call, ready(outcome)).await,
        }
    }

    async fn batch_get_clients(
        &self,
        request: Request<BatchGetClientsRequest>,
    ) -> Answer<BatchGetClientsResponse> {
        let (call, request) = Call::read(request, "applications.get_client")?;
        self.answer(&call, slices::get_client::get_clients(self, &call, request)).await
    }

    async fn get_person_access(
        &self,
        request: Request<GetPersonAccessRequest>,
    ) -> Answer<GetPersonAccessResponse> {
        let (call, request) = Call::read(request, "applications.get_person_access")?;
        match slices::get_person_access::get_person_access(self, &call, request).await {
            // This is an answer to a caller with the permission, and no refusal for the audit log.
            Err(Error::AccessNotFound) => Err(Error::AccessNotFound.into()),
            outcome => self.answer(&call, ready(outcome)).await,
        }
    }

    async fn find_lost_access(
        &self,
        request: Request<FindLostAccessRequest>,
    ) -> Answer<FindLostAccessResponse> {
        let (call, request) = Call::read(request, "applications.find_lost_access")?;
        self.answer(&call, slices::find_lost_access::find_lost_access(self, &call, request)).await
    }

    async fn list_own_applications(
        &self,
        request: Request<ListOwnApplicationsRequest>,
    ) -> Answer<ListOwnApplicationsResponse> {
        let (call, request) = Call::read(request, "applications.list_own")?;
        self.answer(&call, application_access::list_own::list_own(self, &call, request)).await
    }

    async fn grant_application_access(
        &self,
        request: Request<GrantApplicationAccessRequest>,
    ) -> Answer<GrantApplicationAccessResponse> {
        let (call, request) =
            Call::change(request, "applications.grant_access", |it| &it.request_id)?;
        self.answer(&call, application_access::grant::grant(self, &call, request)).await
    }

    async fn withdraw_application_access(
        &self,
        request: Request<WithdrawApplicationAccessRequest>,
    ) -> Answer<WithdrawApplicationAccessResponse> {
        let (call, request) =
            Call::change(request, "applications.withdraw_access", |it| &it.request_id)?;
        self.answer(&call, application_access::withdraw::withdraw(self, &call, request)).await
    }

    async fn list_application_access(
        &self,
        request: Request<ListApplicationAccessRequest>,
    ) -> Answer<ListApplicationAccessResponse> {
        let (call, request) = Call::read(request, "applications.list_access")?;
        self.answer(&call, application_access::list::list(self, &call, request)).await
    }
}
