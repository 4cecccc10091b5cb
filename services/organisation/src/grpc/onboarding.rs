use api::organisation::v1::{onboarding_service_server::OnboardingService, *};
use tonic::Request;

use super::Answer;
use crate::{Organisations, call::Call, onboarding as slices};

impl OnboardingService for Organisations {
    async fn onboard_organisation(
        &self,
        request: Request<OnboardOrganisationRequest>,
    ) -> Answer<OnboardOrganisationResponse> {
        let (call, request) = Call::change(request, "organisations.create", |it| &it.request_id)?;
        self.answer(&call, slices::onboard::onboard(self, &call, request)).await
    }

    async fn replace_first_owner(
        &self,
        request: Request<ReplaceFirstOwnerRequest>,
    ) -> Answer<ReplaceFirstOwnerResponse> {
        let (call, request) =
            Call::change(request, "invitations.replace_owner", |it| &it.request_id)?;
        self.answer(&call, slices::replace::replace(self, &call, request)).await
    }
}
