use api::operations::v1::resource_key_service_client::ResourceKeyServiceClient;
use api::organisation::v1::{
    access_request_service_client::AccessRequestServiceClient,
    access_review_service_client::AccessReviewServiceClient,
    application_service_client::ApplicationServiceClient, audit_service_client::AuditServiceClient,
    change_service_client::ChangeServiceClient,
    group_mapping_service_client::GroupMappingServiceClient,
    group_service_client::GroupServiceClient,
    invitation_import_service_client::InvitationImportServiceClient,
    invitation_service_client::InvitationServiceClient,
    join_link_service_client::JoinLinkServiceClient,
    membership_service_client::MembershipServiceClient,
    onboarding_service_client::OnboardingServiceClient,
    organisation_service_client::OrganisationServiceClient,
    permission_service_client::PermissionServiceClient, role_service_client::RoleServiceClient,
    root_deletion_service_client::RootDeletionServiceClient,
};
use testkit::Connection;

use super::Account;

/// Clients of the gRPC services with this account's token.
impl Account {
    pub(crate) fn organisations(&self) -> OrganisationServiceClient<Connection> {
        OrganisationServiceClient::new(self.connection.clone())
    }

    pub(crate) fn invitation_imports(&self) -> InvitationImportServiceClient<Connection> {
        InvitationImportServiceClient::new(self.connection.clone())
    }

    pub(crate) fn memberships(&self) -> MembershipServiceClient<Connection> {
        MembershipServiceClient::new(self.connection.clone())
    }

    pub(crate) fn roles(&self) -> RoleServiceClient<Connection> {
        RoleServiceClient::new(self.connection.clone())
    }

    pub(crate) fn root_deletions(&self) -> RootDeletionServiceClient<Connection> {
        RootDeletionServiceClient::new(self.connection.clone())
    }

    pub(crate) fn permissions(&self) -> PermissionServiceClient<Connection> {
        PermissionServiceClient::new(self.connection.clone())
    }

    pub(crate) fn invitations(&self) -> InvitationServiceClient<Connection> {
        InvitationServiceClient::new(self.connection.clone())
    }

    pub(crate) fn join_links(&self) -> JoinLinkServiceClient<Connection> {
        JoinLinkServiceClient::new(self.connection.clone())
    }

    pub(crate) fn access_requests(&self) -> AccessRequestServiceClient<Connection> {
        AccessRequestServiceClient::new(self.connection.clone())
    }

    pub(crate) fn access_reviews(&self) -> AccessReviewServiceClient<Connection> {
        AccessReviewServiceClient::new(self.connection.clone())
    }

    pub(crate) fn applications(&self) -> ApplicationServiceClient<Connection> {
        ApplicationServiceClient::new(self.connection.clone())
    }

    pub(crate) fn changes(&self) -> ChangeServiceClient<Connection> {
        ChangeServiceClient::new(self.connection.clone())
    }

    pub(crate) fn groups(&self) -> GroupServiceClient<Connection> {
        GroupServiceClient::new(self.connection.clone())
    }

    pub(crate) fn group_mappings(&self) -> GroupMappingServiceClient<Connection> {
        GroupMappingServiceClient::new(self.connection.clone())
    }

    pub(crate) fn onboarding(&self) -> OnboardingServiceClient<Connection> {
        OnboardingServiceClient::new(self.connection.clone())
    }

    pub(crate) fn resource_keys(&self) -> ResourceKeyServiceClient<Connection> {
        ResourceKeyServiceClient::new(self.connection.clone())
    }

    pub(crate) fn audit(&self) -> AuditServiceClient<Connection> {
        AuditServiceClient::new(self.connection.clone())
    }
}
