//! A customer with an active directory, another tenant, and the oracle.

use std::hash::{DefaultHasher, Hash as _, Hasher as _};

use api::{
    identity::v1::{
        begin_directory_sign_in_request::Person, directory_service_client::DirectoryServiceClient,
        scim_service_client::ScimServiceClient, session_service_client::SessionServiceClient, *,
    },
    organisation::v1::{
        CreateOrganisationRequest, Organisation, UpdateOrganisationRequest,
        organisation_service_client::OrganisationServiceClient,
    },
};
use prost_types::FieldMask;
use testkit::Issuer;

use super::steps::Step;
use crate::{
    oracle::{Outcome, forbid, succeeds},
    services::{Services, Snapshot},
    truth::Random,
    world::{call, hyphenated},
};

pub const DOMAIN: &str = "staff.example";
pub const EMAIL: &str = "ann@staff.example";

pub struct World {
    pub services: Services,
    pub truth: Truth,
    /// The access tokens of the platform's owner, and of the customer's.
    pub staff: String,
    pub administrator: String,
    pub root: String,
    pub elsewhere: String,
    pub directory: String,
    pub scim_token: String,
    pub issuer: Issuer,
}

#[derive(Clone, Default, Hash)]
pub struct Truth {
    /// The account at [`EMAIL`], and its holder's access token once it is in use.
    pub account: Random,
    pub holder: Random,
    pub scim_id: Random,
    /// The account's columns at the time when it came to be used elsewhere. They must stay so.
    pub protected: Option<Random<[String; 6]>>,
    /// True if another tenant's invitation waits for the unused account.
    pub is_invited: bool,
    /// True if the provider has signed somebody in to the account.
    pub is_opened: bool,
    pub requires_sso: bool,
    pub lets_join: bool,
}

impl World {
    /// Staff confirm the domain, because no name server runs here.
    pub async fn prepare() -> Outcome<Self> {
        let services = Services::start().await;
        let session = call!(
            services.anonymous(),
            SessionServiceClient::create_session,
            CreateSessionRequest {
                email: stories::OWNER.to_owned(),
                password: stories::PASSWORD.to_owned()
            }
        )?;
        services.relay().await;
        let mut world = Self {
            issuer: Issuer::start(Issuer::ENTRA, services.infra.clock.clone()).await,
            services,
            truth: Truth::default(),
            staff: session.tokens.expect("tokens").access_token,
            administrator: String::new(),
            root: String::new(),
            elsewhere: String::new(),
            directory: String::new(),
            scim_token: String::new(),
        };
        world.root = world.create_root("Customer").await?;
        world.elsewhere = world.create_root("Elsewhere").await?;
        let allowed = Organisation { allows_own_sso: true, ..Default::default() };
        world.update_root(&world.staff, allowed, "allows_own_sso").await?;
        let invitation = world.invite(&world.staff, &world.root, "it@it.example", "owner").await?;
        world.administrator = world.accept(&invitation, "").await?;
        world.connect().await?;
        Ok(world)
    }

    async fn create_root(&self, name: &str) -> Outcome<String> {
        let created = call!(
            self.services.organisation(&self.staff),
            OrganisationServiceClient::create_organisation,
            CreateOrganisationRequest { display_name: name.to_owned() }
        )?;
        Ok(created.organisation.expect("an organisation").id)
    }

    pub async fn update_root(&self, by: &str, wanted: Organisation, path: &str) -> Outcome {
        call!(
            self.services.organisation(by),
            OrganisationServiceClient::update_organisation,
            UpdateOrganisationRequest {
                organisation: Some(Organisation { id: self.root.clone(), ..wanted }),
                update_mask: Some(FieldMask { paths: vec![path.to_owned()] }),
            }
        )
        .map(drop)
    }

    async fn connect(&mut self) -> Outcome {
        let administrator = self.services.identity(&self.administrator);
        let directory = Some(Directory {
            root_id: self.root.clone(),
            display_name: "Work".to_owned(),
            issuer: self.issuer.url.clone(),
            client_id: Issuer::CLIENT_ID.to_owned(),
            client_secret: Issuer::CLIENT_SECRET.to_owned(),
            domains: vec![DOMAIN.to_owned()],
            ..Default::default()
        });
        let created = call!(
            administrator.clone(),
            DirectoryServiceClient::create_directory_draft,
            CreateDirectoryDraftRequest { directory }
        )?;
        self.directory = created.directory.expect("a directory").id;
        let id = || self.directory.clone();
        call!(
            self.services.identity(&self.staff),
            DirectoryServiceClient::verify_directory_domain,
            VerifyDirectoryDomainRequest { id: id(), domain: DOMAIN.to_owned(), confirm: true }
        )?;
        self.use_sso(administrator.clone(), Person::TrialDirectoryId(id())).await?;
        call!(
            administrator.clone(),
            DirectoryServiceClient::activate_directory,
            ActivateDirectoryRequest { id: id() }
        )?;
        let token = call!(
            administrator,
            ScimServiceClient::rotate_scim_token,
            RotateScimTokenRequest { directory_id: id() }
        )?;
        self.scim_token = token.secret;
        self.services.relay().await;
        Ok(())
    }

    /// Takes a step, waits for its consequences, and judges them. Even a refused step may have some.
    pub async fn take(&mut self, step: Step) -> Outcome {
        let outcome = self.perform(step).await;
        succeeds(outcome)?;
        self.services.relay().await;
        self.judge().await.and(outcome)
    }

    async fn judge(&self) -> Outcome {
        let Truth { protected, is_invited, is_opened, .. } = &self.truth;
        let account = self.read_account().await;
        if let Some(Random(before)) = protected {
            forbid(*is_opened, "the provider opens an account that is in use elsewhere")?;
            forbid(account.as_ref() != Some(before), "an account in use elsewhere has changed")?;
            let active = "memberships WHERE state = 'active' AND NOT is_account_suspended";
            forbid(!self.has_outside("subject_id", active).await, "a membership has ended")?;
        }
        // The owner of the domain's mail could accept an invitation, so the provider may open such an account.
        if *is_invited && !is_opened {
            let is_kept = account
                .is_some_and(|[email, _, status, ..]| email == EMAIL && status != "suspended");
            forbid(!is_kept, "another tenant's invitee is renamed or suspended")?;
            let pending = "invitations WHERE state = 'pending'";
            forbid(!self.has_outside("invitee_id", pending).await, "an invitation has ended")?;
        }
        Ok(())
    }

    /// Returns the account's address, name, status, password, and the two columns that bind it.
    pub async fn read_account(&self) -> Option<[String; 6]> {
        let id = self.truth.account.0.replace('-', "");
        let query = format!(
            "SELECT email, display_name, status, hex(password_hash), hex(directory_id), hex(provisioned_by) \
            FROM users WHERE id = x'{id}'"
        );
        self.services.identity_tables.select(&query).await.pop()
    }

    /// Returns true if the account has one of these rows outside the customer's root.
    async fn has_outside(&self, column: &str, rows: &str) -> bool {
        let query = format!("SELECT hex({column}), hex(organisation_id) FROM {rows}");
        self.services.organisation_tables.select(&query).await.iter().any(|[account, place]| {
            hyphenated(account) == self.truth.account.0 && hyphenated(place) != self.root
        })
    }

    pub async fn save(&self) -> (Truth, Snapshot) {
        (self.truth.clone(), self.services.save().await)
    }

    pub async fn restore(&mut self, (truth, snapshot): &(Truth, Snapshot)) {
        self.truth = truth.clone();
        self.services.restore(snapshot).await;
    }

    pub async fn fingerprint(&self) -> u64 {
        let mut hasher = DefaultHasher::new();
        self.truth.hash(&mut hasher);
        self.services.hash(&mut hasher).await;
        hasher.finish()
    }
}
