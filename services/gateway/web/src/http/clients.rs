use std::{
    collections::HashSet,
    sync::{Arc, Mutex},
    time::Duration,
};

use api::{
    identity::v1::{
        FindDirectoryRequest, FindDirectoryResponse,
        api_credential_service_client::ApiCredentialServiceClient,
        challenge_service_client::ChallengeServiceClient,
        device_login_service_client::DeviceLoginServiceClient,
        directory_service_client::DirectoryServiceClient,
        factor_service_client::FactorServiceClient, key_service_client::KeyServiceClient,
        linked_identity_service_client::LinkedIdentityServiceClient,
        open_id_service_client::OpenIdServiceClient, scim_service_client::ScimServiceClient,
        service_account_service_client::ServiceAccountServiceClient,
        session_service_client::SessionServiceClient,
        social_provider_service_client::SocialProviderServiceClient,
        user_service_client::UserServiceClient,
        verification_service_client::VerificationServiceClient,
    },
    notification::v1::{
        dead_letter_service_client::DeadLetterServiceClient,
        delivery_service_client::DeliveryServiceClient, sender_service_client::SenderServiceClient,
        suppression_service_client::SuppressionServiceClient,
        template_service_client::TemplateServiceClient,
    },
    organisation::v1::{
        CheckPermissionRequest, access_request_service_client::AccessRequestServiceClient,
        access_review_service_client::AccessReviewServiceClient,
        application_service_client::ApplicationServiceClient,
        audit_service_client::AuditServiceClient,
        group_mapping_service_client::GroupMappingServiceClient,
        group_service_client::GroupServiceClient,
        invitation_import_service_client::InvitationImportServiceClient,
        invitation_service_client::InvitationServiceClient,
        join_link_service_client::JoinLinkServiceClient,
        membership_service_client::MembershipServiceClient,
        organisation_service_client::OrganisationServiceClient,
        permission_service_client::PermissionServiceClient, role_service_client::RoleServiceClient,
        root_deletion_service_client::RootDeletionServiceClient,
    },
};
use ipnet::IpNet;
use kernel::{Clock, Permission, Uuid};
use service::{Auth, Peer, Peers, StatusTarget, batch::Batches, deadline};
use tonic::Status;

use super::{
    token_calls::{IntrospectionCall, UserInfoCall},
    untrusted_proxy::SignInSources,
};

/// Internal: time that a page waits for an optional part, such as its branding or navbar.
pub const OPTIONAL_CALL_TIMEOUT: Duration = Duration::from_millis(500);

/// The state that most handlers share: clients for the other services, and a few settings.
#[derive(Clone)]
pub struct Gateway {
    pub peers: Peers,
    pub clock: Clock,
    /// True if there is a mailbox to which the start page can link.
    pub has_mailbox: bool,
    /// True if this process serves the example application at `/example`.
    pub has_example: bool,
    /// The URL of this site, without a slash at its end. It is also the issuer of ID tokens.
    pub public_url: Arc<str>,
    /// True if `public_url` begins with `https:`.
    pub is_https: bool,
    /// True if the public URL has a host name. Browsers refuse passkeys without one.
    pub has_passkeys: bool,
    /// The proxies whose `X-Forwarded-For` header is trusted.
    pub trusted_proxies: Arc<[IpNet]>,
    pub sign_in_sources: SignInSources,
    /// The management addresses that the status page scrapes.
    pub status_targets: Arc<[StatusTarget]>,
    /// The users who were staff at their last check. It decides only a link in the navbar.
    pub known_staff: Arc<Mutex<HashSet<String>>>,
    pub user_info_calls: Batches<UserInfoCall>,
    pub introspection_calls: Batches<IntrospectionCall>,
}

impl Gateway {
    /// Returns true if the caller holds a permission at the platform itself, above all organisations.
    pub async fn allows_at_platform(
        &self,
        who: Auth,
        permission: Permission,
    ) -> Result<bool, Status> {
        self.allows(who, &Uuid::nil().to_string(), permission).await
    }

    /// Returns true if the caller holds a permission at an organisation.
    pub async fn allows(
        &self,
        who: Auth,
        organisation: &str,
        permission: Permission,
    ) -> Result<bool, Status> {
        let request = CheckPermissionRequest {
            subject_id: String::new(),
            organisation_id: organisation.to_owned(),
            permission: permission.as_str().to_owned(),
        };
        Ok(self.permissions(who).check_permission(request).await?.into_inner().allowed)
    }

    /// Returns what the sign-in form offers: the social providers, and whether somebody may need SSO. `email` may be
    /// empty.
    ///
    /// After a failed lookup, the form asks for the address first, which also leads to the password.
    pub async fn sign_in_options(&self, email: &str) -> FindDirectoryResponse {
        let mut directories = self.directories(Auth::Anonymous);
        match directories.find_directory(FindDirectoryRequest { email: email.to_owned() }).await {
            Ok(found) => found.into_inner(),
            Err(_) => FindDirectoryResponse { has_directories: true, ..Default::default() },
        }
    }

    /// Finds the directory for an address.
    ///
    /// If the identity service does not answer in time, the result is empty, and the page does not mention SSO.
    pub async fn find_directory(&self, email: &str) -> FindDirectoryResponse {
        let request = FindDirectoryRequest { email: email.to_owned() };
        let found = deadline::within(
            OPTIONAL_CALL_TIMEOUT,
            self.directories(Auth::Anonymous).find_directory(request),
        )
        .await;
        found.and_then(Result::ok).map(tonic::Response::into_inner).unwrap_or_default()
    }

    pub fn sessions(&self, auth: Auth) -> SessionServiceClient<Peer> {
        SessionServiceClient::new(self.peers.identity(auth))
    }

    pub fn device_logins(&self, auth: Auth) -> DeviceLoginServiceClient<Peer> {
        DeviceLoginServiceClient::new(self.peers.identity(auth))
    }

    pub fn factors(&self, auth: Auth) -> FactorServiceClient<Peer> {
        FactorServiceClient::new(self.peers.identity(auth))
    }

    pub fn directories(&self, auth: Auth) -> DirectoryServiceClient<Peer> {
        DirectoryServiceClient::new(self.peers.identity(auth))
    }

    pub fn social_providers(&self, auth: Auth) -> SocialProviderServiceClient<Peer> {
        SocialProviderServiceClient::new(self.peers.identity(auth))
    }

    pub fn linked_identities(&self, auth: Auth) -> LinkedIdentityServiceClient<Peer> {
        LinkedIdentityServiceClient::new(self.peers.identity(auth))
    }

    pub fn scim(&self, auth: Auth) -> ScimServiceClient<Peer> {
        ScimServiceClient::new(self.peers.identity(auth))
    }

    pub fn challenges(&self, auth: Auth) -> ChallengeServiceClient<Peer> {
        ChallengeServiceClient::new(self.peers.identity(auth))
    }

    pub fn verifications(&self, auth: Auth) -> VerificationServiceClient<Peer> {
        VerificationServiceClient::new(self.peers.identity(auth))
    }

    pub fn api_credentials(&self, auth: Auth) -> ApiCredentialServiceClient<Peer> {
        ApiCredentialServiceClient::new(self.peers.identity(auth))
    }

    pub fn service_accounts(&self, auth: Auth) -> ServiceAccountServiceClient<Peer> {
        ServiceAccountServiceClient::new(self.peers.identity(auth))
    }

    pub fn users(&self, auth: Auth) -> UserServiceClient<Peer> {
        UserServiceClient::new(self.peers.identity(auth))
    }

    pub fn open_id(&self, auth: Auth) -> OpenIdServiceClient<Peer> {
        OpenIdServiceClient::new(self.peers.identity(auth))
    }

    pub fn keys(&self) -> KeyServiceClient<Peer> {
        KeyServiceClient::new(self.peers.identity(Auth::Anonymous))
    }

    pub fn organisations(&self, auth: Auth) -> OrganisationServiceClient<Peer> {
        OrganisationServiceClient::new(self.peers.organisation(auth))
    }

    pub fn root_deletions(&self, auth: Auth) -> RootDeletionServiceClient<Peer> {
        RootDeletionServiceClient::new(self.peers.organisation(auth))
    }

    pub fn memberships(&self, auth: Auth) -> MembershipServiceClient<Peer> {
        MembershipServiceClient::new(self.peers.organisation(auth))
    }

    pub fn groups(&self, auth: Auth) -> GroupServiceClient<Peer> {
        GroupServiceClient::new(self.peers.organisation(auth))
    }

    pub fn group_mappings(&self, auth: Auth) -> GroupMappingServiceClient<Peer> {
        GroupMappingServiceClient::new(self.peers.organisation(auth))
    }

    pub fn roles(&self, auth: Auth) -> RoleServiceClient<Peer> {
        RoleServiceClient::new(self.peers.organisation(auth))
    }

    pub fn permissions(&self, auth: Auth) -> PermissionServiceClient<Peer> {
        PermissionServiceClient::new(self.peers.organisation(auth))
    }

    pub fn invitations(&self, auth: Auth) -> InvitationServiceClient<Peer> {
        InvitationServiceClient::new(self.peers.organisation(auth))
    }

    pub fn invitation_imports(&self, auth: Auth) -> InvitationImportServiceClient<Peer> {
        InvitationImportServiceClient::new(self.peers.organisation(auth))
    }

    pub fn join_links(&self, auth: Auth) -> JoinLinkServiceClient<Peer> {
        JoinLinkServiceClient::new(self.peers.organisation(auth))
    }

    pub fn access_requests(&self, auth: Auth) -> AccessRequestServiceClient<Peer> {
        AccessRequestServiceClient::new(self.peers.organisation(auth))
    }

    pub fn access_reviews(&self, auth: Auth) -> AccessReviewServiceClient<Peer> {
        AccessReviewServiceClient::new(self.peers.organisation(auth))
    }

    pub fn applications(&self, auth: Auth) -> ApplicationServiceClient<Peer> {
        ApplicationServiceClient::new(self.peers.organisation(auth))
    }

    pub fn deliveries(&self, auth: Auth) -> DeliveryServiceClient<Peer> {
        DeliveryServiceClient::new(self.peers.notification(auth))
    }

    pub fn dead_letters(&self, auth: Auth) -> DeadLetterServiceClient<Peer> {
        DeadLetterServiceClient::new(self.peers.notification(auth))
    }

    pub fn suppressions(&self, auth: Auth) -> SuppressionServiceClient<Peer> {
        SuppressionServiceClient::new(self.peers.notification(auth))
    }

    pub fn templates(&self, auth: Auth) -> TemplateServiceClient<Peer> {
        TemplateServiceClient::new(self.peers.notification(auth))
    }

    pub fn senders(&self, auth: Auth) -> SenderServiceClient<Peer> {
        SenderServiceClient::new(self.peers.notification(auth))
    }

    pub fn audit(&self, auth: Auth) -> AuditServiceClient<Peer> {
        AuditServiceClient::new(self.peers.organisation(auth))
    }
}
