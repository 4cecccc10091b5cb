use api::organisation::v1::{membership_service_server::MembershipService, *};
use tonic::Request;

use super::Answer;
use crate::{Organisations, call::Call, memberships as slices};

impl MembershipService for Organisations {
    async fn create_membership(
        &self,
        request: Request<CreateMembershipRequest>,
    ) -> Answer<CreateMembershipResponse> {
        let (call, request) = Call::change(request, "members.create", |it| &it.request_id)?;
        self.answer(&call, slices::create::create(self, &call, request)).await
    }

    async fn get_membership(
        &self,
        request: Request<GetMembershipRequest>,
    ) -> Answer<GetMembershipResponse> {
        let (call, request) = Call::read(request, "members.get")?;
        self.answer(&call, slices::get::get(self, &call, request)).await
    }

    async fn list_memberships(
        &self,
        request: Request<ListMembershipsRequest>,
    ) -> Answer<ListMembershipsResponse> {
        let (call, request) = Call::read(request, "members.list")?;
        self.answer(&call, slices::list::list(self, &call, request)).await
    }

    async fn list_subject_memberships(
        &self,
        request: Request<ListSubjectMembershipsRequest>,
    ) -> Answer<ListSubjectMembershipsResponse> {
        let (call, request) = Call::read(request, "members.list_own")?;
        self.answer(&call, slices::list_own::list_own(self, &call, request)).await
    }

    async fn update_membership(
        &self,
        request: Request<UpdateMembershipRequest>,
    ) -> Answer<UpdateMembershipResponse> {
        let (call, request) = Call::change(request, "members.update", |it| &it.request_id)?;
        self.answer(&call, slices::update::update(self, &call, request)).await
    }

    async fn suspend_membership(
        &self,
        request: Request<SuspendMembershipRequest>,
    ) -> Answer<SuspendMembershipResponse> {
        let (call, request) = Call::change(request, "members.suspend", |it| &it.request_id)?;
        self.answer(&call, slices::suspend::suspend(self, &call, request)).await
    }

    async fn resume_membership(
        &self,
        request: Request<ResumeMembershipRequest>,
    ) -> Answer<ResumeMembershipResponse> {
        let (call, request) = Call::change(request, "members.resume", |it| &it.request_id)?;
        self.answer(&call, slices::resume::resume(self, &call, request)).await
    }

    async fn remove_membership(
        &self,
        request: Request<RemoveMembershipRequest>,
    ) -> Answer<RemoveMembershipResponse> {
        let (call, request) = Call::change(request, "members.remove", |it| &it.request_id)?;
        self.answer(&call, slices::remove::remove(self, &call, request)).await
    }

    async fn propose_member_name(
        &self,
        request: Request<ProposeMemberNameRequest>,
    ) -> Answer<ProposeMemberNameResponse> {
        let (call, request) = Call::change(request, "members.propose_name", |it| &it.request_id)?;
        self.answer(&call, slices::propose_name::propose_name(self, &call, request)).await
    }

    async fn get_membership_mail(
        &self,
        request: Request<GetMembershipMailRequest>,
    ) -> Answer<GetMembershipMailResponse> {
        let (call, request) = Call::read(request, "members.get_mail")?;
        self.answer(&call, slices::get_mail::get_mail(self, &call, request)).await
    }

    async fn remove_all_memberships(
        &self,
        request: Request<RemoveAllMembershipsRequest>,
    ) -> Answer<RemoveAllMembershipsResponse> {
        let (call, request) = Call::read(request, "members.remove")?;
        self.answer(&call, slices::remove_all::remove_all(self, &call, request)).await
    }

    async fn find_unused_users(
        &self,
        request: Request<FindUnusedUsersRequest>,
    ) -> Answer<FindUnusedUsersResponse> {
        let (call, request) = Call::read(request, "users.find_unused")?;
        self.answer(&call, slices::find_unused::find_unused(self, &call, request)).await
    }

    async fn count_account_managers(
        &self,
        request: Request<CountAccountManagersRequest>,
    ) -> Answer<CountAccountManagersResponse> {
        let (call, request) = Call::read(request, "members.count_managers")?;
        self.answer(&call, slices::count_managers::count_managers(self, &call, request)).await
    }

    async fn get_sign_in_policy(
        &self,
        request: Request<GetSignInPolicyRequest>,
    ) -> Answer<GetSignInPolicyResponse> {
        let (call, request) = Call::read(request, "members.sign_in_policy")?;
        self.answer(&call, slices::get_sign_in_policy::get_sign_in_policy(self, &call, request))
            .await
    }

    async fn restore_membership(
        &self,
        request: Request<RestoreMembershipRequest>,
    ) -> Answer<RestoreMembershipResponse> {
        let (call, request) = Call::change(request, "members.restore", |it| &it.request_id)?;
        self.answer(&call, slices::restore::restore(self, &call, request)).await
    }

    async fn list_removed_memberships(
        &self,
        request: Request<ListRemovedMembershipsRequest>,
    ) -> Answer<ListRemovedMembershipsResponse> {
        let (call, request) = Call::read(request, "members.list")?;
        self.answer(&call, slices::list_removed::list_removed(self, &call, request)).await
    }
}
