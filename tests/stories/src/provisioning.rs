use api::{
    identity::v1::{
        DirectoryConflict, ListDirectoryConflictsRequest, ListVouchableAccountsRequest,
        RotateScimTokenRequest, Vouch, VouchForAccountsRequest,
        directory_service_client::DirectoryServiceClient, scim_service_client::ScimServiceClient,
    },
    organisation::v1::{
        CreateGroupMappingRequest, GetDirectoryNoticesRequest, GetDirectoryNoticesResponse,
        GetMembershipRequest, GroupMapping, Membership,
        group_mapping_service_client::GroupMappingServiceClient,
        membership_service_client::MembershipServiceClient,
    },
};
use kernel::{Clock, Uuid};
use serde_json::json;
use testkit::{Issuer, eventually, with_token};
use tonic::{Code, transport::Channel};

use crate::{Client, Platform, ScimClient};

/// Connects the directory "Entra" for the domain `staff.example`. Returns its provider and its id.
pub async fn add_directory(platform: &Platform) -> (Issuer, String) {
    add_directory_for(platform, "staff.example").await
}

async fn add_directory_for(platform: &Platform, domain: &str) -> (Issuer, String) {
    let clock = platform.clock.clone().map_or(Clock::System, Clock::Manual);
    let issuer = Issuer::start(Issuer::ENTRA, clock).await;
    let directory = json!({
        "display_name": "Entra",
        "issuer": issuer.url,
        "client_id": Issuer::CLIENT_ID,
        "client_secret": Issuer::CLIENT_SECRET,
        "domains": [domain],
    });
    let owner = platform.owner().await;
    let created = owner.post("/api/directories", &directory).await.expect(201);
    let id = created["id"].as_str().expect("an id").to_owned();

    let trial = GroupMapping {
        directory_id: id.clone(),
        group_name: "Anybody".to_owned(),
        organisation_id: Uuid::nil().to_string(),
        roles: vec!["user".to_owned()],
        ..Default::default()
    };
    let trial = CreateGroupMappingRequest {
        group_mapping: Some(trial),
        validate_only: true,
        ..Default::default()
    };
    eventually("the organisation service knows the directory", async || {
        let mut mappings = GroupMappingServiceClient::new(platform.organisation());
        let answer = mappings.create_group_mapping(with_token(owner.token(), trial.clone())).await;
        (!answer.is_err_and(|it| it.code() == Code::NotFound)).then_some(())
    })
    .await;
    (issuer, id)
}

/// Lets the platform owner vouch for an account, as it is listed among the first hundred of a directory.
pub async fn vouch_for(platform: &Platform, directory: &str, account: &str) {
    vouch_as(&platform.owner().await, platform.identity(), directory, account).await;
}

async fn vouch_as(owner: &Client, identity: Channel, directory: &str, account: &str) {
    let mut client = DirectoryServiceClient::new(identity);
    let request = ListVouchableAccountsRequest {
        directory_id: directory.to_owned(),
        page_size: 100,
        show_bound: true,
        ..Default::default()
    };
    let listed = client.list_vouchable_accounts(with_token(owner.token(), request)).await;
    let mut rows = listed.expect("the accounts").into_inner().accounts.into_iter();
    let row = rows.find(|row| row.account.as_ref().is_some_and(|user| user.id == account));
    let vouch = Vouch { user_id: account.to_owned(), etag: row.expect("a listed account").etag };
    let request =
        VouchForAccountsRequest { directory_id: directory.to_owned(), vouches: vec![vouch] };
    let answer = client.vouch_for_accounts(with_token(owner.token(), request)).await;
    assert_eq!(answer.expect("a vouch").into_inner().skipped_user_ids, [""; 0]);
}

/// The directory of [`add_directory`] with a SCIM token, and the platform owner who maps its groups.
pub struct Provisioning {
    /// The id of the directory.
    pub directory: String,
    pub issuer: Issuer,
    pub scim: ScimClient,
    pub owner: Client,
    identity: Channel,
    organisation: Channel,
}

impl Provisioning {
    /// Connects the directory, and issues its token.
    pub async fn at(platform: &Platform) -> Self {
        Self::for_domain(platform, "staff.example").await
    }

    /// Connects a directory with a provider of its own for a domain, and issues its token.
    pub async fn for_domain(platform: &Platform, domain: &str) -> Self {
        let (issuer, directory) = add_directory_for(platform, domain).await;
        let owner = platform.owner().await;
        let request = RotateScimTokenRequest { directory_id: directory.clone(), overlap: None };
        let mut tokens = ScimServiceClient::new(platform.identity());
        let token = tokens.rotate_scim_token(with_token(owner.token(), request)).await;
        let token = token.expect("a token").into_inner();
        assert_eq!(token.url, owner.url("/scim/v2"));
        let scim = ScimClient::new(&token.url, &token.secret);
        let identity = platform.identity();
        Self { directory, issuer, scim, owner, identity, organisation: platform.organisation() }
    }

    /// Vouches for an account, so that the directory's person at its address gets it.
    pub async fn vouch_for(&self, account: &str) {
        vouch_as(&self.owner, self.identity.clone(), &self.directory, account).await;
    }

    /// Returns true if a SCIM user of the directory is bound to an account.
    pub async fn provisions(&self, account: &str) -> bool {
        let user = self.owner.get(&format!("/api/users/{account}")).await.expect(200);
        user["provisioned_by_id"] == self.directory
    }

    /// Returns the first hundred open conflicts.
    pub async fn conflicts(&self) -> Vec<DirectoryConflict> {
        let directory_id = self.directory.clone();
        let request =
            ListDirectoryConflictsRequest { directory_id, page_size: 100, ..Default::default() };
        let mut client = DirectoryServiceClient::new(self.identity.clone());
        let listed = client.list_directory_conflicts(with_token(self.owner.token(), request)).await;
        listed.expect("the conflicts").into_inner().conflicts
    }

    /// Returns a client for mappings, without a token.
    pub fn mappings(&self) -> GroupMappingServiceClient<Channel> {
        GroupMappingServiceClient::new(self.organisation.clone())
    }

    /// Returns a mapping that gives one role. It is not created yet.
    pub fn draft(&self, group: &str, organisation: &str, role: &str) -> GroupMapping {
        GroupMapping {
            directory_id: self.directory.clone(),
            group_name: group.to_owned(),
            organisation_id: organisation.to_owned(),
            roles: vec![role.to_owned()],
            ..Default::default()
        }
    }

    /// Maps a group to one role, and returns the id of the mapping.
    pub async fn map(&self, group: &str, organisation: &str, role: &str) -> String {
        self.create_mapping(self.draft(group, organisation, role)).await
    }

    /// Creates a mapping, and returns its id.
    pub async fn create_mapping(&self, mapping: GroupMapping) -> String {
        let request =
            CreateGroupMappingRequest { group_mapping: Some(mapping), ..Default::default() };
        let request = with_token(self.owner.token(), request);
        let created = self.mappings().create_group_mapping(request).await.expect("a mapping");
        created.into_inner().group_mapping.expect("a mapping").id
    }

    /// Returns what needs the attention of the platform's staff.
    pub async fn notices(&self) -> GetDirectoryNoticesResponse {
        let request = with_token(self.owner.token(), GetDirectoryNoticesRequest::default());
        self.mappings().get_directory_notices(request).await.expect("the notices").into_inner()
    }

    /// Returns a membership, or `None` if the person is no member.
    pub async fn membership(&self, organisation: &str, user: &str) -> Option<Membership> {
        let request = GetMembershipRequest {
            organisation_id: organisation.to_owned(),
            user_id: user.to_owned(),
            ..Default::default()
        };
        let mut memberships = MembershipServiceClient::new(self.organisation.clone());
        match memberships.get_membership(with_token(self.owner.token(), request)).await {
            Err(refusal) if refusal.code() == Code::NotFound => None,
            answer => answer.expect("a membership").into_inner().membership,
        }
    }

    /// Waits until a person has exactly these roles, in alphabetical order. No roles means no membership.
    pub async fn expect_roles(&self, organisation: &str, user: &str, roles: &[&str]) {
        eventually(&format!("the roles are {roles:?}"), async || {
            let Some(mut membership) = self.membership(organisation, user).await else {
                return roles.is_empty().then_some(());
            };
            membership.roles.sort();
            (!roles.is_empty() && membership.roles == roles).then_some(())
        })
        .await;
    }
}
