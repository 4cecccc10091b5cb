//! Usher, the providers around it, and the truth about both.

use std::{
    collections::HashSet,
    env,
    hash::{DefaultHasher, Hash as _, Hasher as _},
};

use api::identity::v1::{
    directory_service_client::DirectoryServiceClient, scim_service_client::ScimServiceClient,
    session_service_client::SessionServiceClient,
    social_provider_service_client::SocialProviderServiceClient,
    user_service_client::UserServiceClient, *,
};
use kernel::Uuid;
use testkit::Issuer;
use tonic::{Code, Response, Status};

use crate::{
    identifiers::Identifiers,
    oracle::{Outcome, Stop},
    services::{Services, Snapshot},
    starts::Start,
    steps::{Step, Way},
    truth::{Address, PEOPLE, PROVIDERS, Person, Provider, Random, Shown, Truth},
};

/// Calls an RPC, with default values for the fields that are left out.
macro_rules! call {
    ($peer:expr, $client:ident::$method:ident, $request:ident { $($field:ident $(: $value:expr)?),* $(,)? } $(,)?) => {{
        #[allow(clippy::needless_update)]
        let request = $request { $($field $(: $value)?,)* ..Default::default() };
        $crate::world::outcome(stringify!($method), Box::pin($client::new($peer).$method(request)).await)
    }};
}
pub(crate) use call;

pub struct World {
    pub services: Services,
    pub truth: Truth,
    /// The platform owner's access token.
    pub owner: String,
    /// The organisation that sends invitations.
    pub organisation: String,
    /// For each person, the organisation in which their group gives a role.
    pub teams: Vec<String>,
    pub social_provider: String,
    pub social_issuer: Issuer,
    /// The fingerprints of the states in which staff have already helped a person in.
    pub helped: HashSet<(u64, Person, Provider)>,
    directories: Vec<ConnectedDirectory>,
}

pub struct ConnectedDirectory {
    pub id: String,
    pub issuer: Issuer,
    pub scim_token: String,
    /// The domain that it always has.
    pub domain: String,
    /// The group of each person.
    pub groups: Vec<String>,
}

pub struct State {
    pub truth: Truth,
    snapshot: Snapshot,
}

impl World {
    pub async fn prepare(start: &Start) -> Outcome<Self> {
        let services = Services::start().await;
        let session = call!(
            services.anonymous(),
            SessionServiceClient::create_session,
            CreateSessionRequest {
                email: stories::OWNER.to_owned(),
                password: stories::PASSWORD.to_owned()
            }
        )?;
        let owner = session.tokens.expect("tokens").access_token;
        services.relay().await;
        let social_issuer = Issuer::start("", services.infra.clock.clone()).await;
        let social_provider = Some(SocialProvider {
            display_name: "Social".to_owned(),
            issuer: social_issuer.url.clone(),
            client_id: Issuer::CLIENT_ID.to_owned(),
            client_secret: Issuer::CLIENT_SECRET.to_owned(),
            ..Default::default()
        });
        let created = call!(
            services.identity(&owner),
            SocialProviderServiceClient::create_social_provider,
            CreateSocialProviderRequest { social_provider }
        )?;
        let mut world = Self {
            services,
            truth: Truth { identifiers: start.identifiers, ..Truth::default() },
            owner,
            organisation: String::new(),
            teams: Vec::new(),
            social_provider: created.social_provider.expect("a provider").id,
            social_issuer,
            helped: HashSet::new(),
            directories: Vec::new(),
        };
        world.organisation = world.create_organisation("Company", "", None).await?;
        for who in PEOPLE {
            let name = format!("Team of {who:?}");
            world.teams.push(world.create_organisation(&name, &world.organisation, None).await?);
        }
        for provider in PROVIDERS {
            world.connect(provider).await?;
        }
        if start.identifiers == Identifiers::AddressesAtOldDirectory {
            let as_before = "UPDATE directories SET refuses_address_subjects = false";
            world.services.identity_tables.execute(as_before).await;
        }
        world.give_domain(Provider::Seller).await?;
        world.settle().await;
        for step in &start.steps {
            let outcome = world.take(*step).await;
            let must_be_refused = start.identifiers == Identifiers::Addresses
                && matches!(step, Step::Enter(_, Way::Sso(_)));
            assert!(outcome.is_ok() || must_be_refused, "{step:?}: {outcome:?}");
        }
        Ok(world)
    }

    async fn connect(&mut self, provider: Provider) -> Outcome {
        let path = match self.truth.identifiers {
            Identifiers::Entra | Identifiers::Nicknames => Issuer::ENTRA,
            _ => "",
        };
        let issuer = Issuer::start(path, self.services.infra.clock.clone()).await;
        let domain = format!("{provider:?}.example").to_lowercase();
        let directory = Some(Directory {
            display_name: format!("{provider:?}"),
            issuer: issuer.url.clone(),
            client_id: Issuer::CLIENT_ID.to_owned(),
            client_secret: Issuer::CLIENT_SECRET.to_owned(),
            domains: vec![domain.clone()],
            // Usher knows Okta by its host, which the test's issuer does not have.
            requires_equal_ids: (self.truth.identifiers == Identifiers::Okta).then_some(true),
            ..Default::default()
        });
        let created = call!(
            self.services.identity(&self.owner),
            DirectoryServiceClient::create_directory,
            CreateDirectoryRequest { directory }
        )?;
        let id = created.directory.expect("a directory").id;
        let token = call!(
            self.services.identity(&self.owner),
            ScimServiceClient::rotate_scim_token,
            RotateScimTokenRequest { directory_id: id.clone() }
        )?;
        let scim_token = token.secret;
        let groups = Vec::new();
        self.directories.push(ConnectedDirectory { id, issuer, scim_token, domain, groups });
        self.settle().await;
        for who in PEOPLE {
            let group = self.create_group(who, provider).await?;
            self.directories[provider as usize].groups.push(group);
            self.map_group(who, provider).await?;
        }
        Ok(())
    }

    pub fn directory(&self, provider: Provider) -> &ConnectedDirectory {
        &self.directories[provider as usize]
    }

    /// Delivers all events and emails, and notes what Usher shows afterwards. Returns the number of emails asked for.
    pub async fn settle(&mut self) -> usize {
        use AccountMail::{EmailChanged, EmailConfirmation, PasswordReset, SignInCode};
        let mails = self.services.relay().await;
        for due in mails.iter().filter(|due| {
            matches!(due.mail(), EmailChanged | EmailConfirmation | PasswordReset | SignInCode)
        }) {
            let mail = call!(
                self.services.identity(&self.services.mailer),
                UserServiceClient::get_account_mail,
                GetAccountMailRequest { mail: due.mail, subject_id: due.subject_id.clone() }
            );
            let mail = mail.expect("an email");
            if let Some(address) = Address::parse(&mail.recipient_email)
                && let Some(reader) = self.truth.reader_of(address)
                && let Some(secret) = mail.variables.get("code").or(mail.variables.get("link"))
            {
                self.truth.mails.insert((reader, due.mail()), (address, token_of(secret)));
            }
        }
        self.read_accounts().await;
        let pending = "SELECT hex(id), hex(invitee_id) FROM invitations WHERE state = 'pending'";
        let pending = self.services.organisation_tables.select(pending).await;
        for invitation in &mut self.truth.invitations {
            let row = pending.iter().find(|[id, _]| hyphenated(id) == invitation.id.0);
            invitation.is_pending = row.is_some();
            let invitee = row.and_then(|[_, invitee]| {
                self.truth.accounts.iter().position(|account| account.id.0 == hyphenated(invitee))
            });
            invitation.account = invitee.unwrap_or(invitation.account);
        }
        mails.len()
    }

    pub async fn read_accounts(&mut self) {
        let users = "SELECT hex(id), email, recovery_email, former_email, status, display_name, \
            directory_subject FROM users WHERE NOT is_platform_owner ORDER BY rowid";
        let members = "SELECT hex(subject_id), hex(organisation_id) FROM memberships";
        let members = self.services.organisation_tables.select(members).await;
        for account in &mut self.truth.accounts {
            account.shown = Shown::default();
        }
        for [id, email, recovery_email, former_email, status, name, subject] in
            self.services.identity_tables.select(users).await
        {
            let is_in = |organisation: &str| {
                members.iter().any(|[user, place]| *user == id && hyphenated(place) == organisation)
            };
            let index = self.truth.position_of(&hyphenated(&id));
            self.truth.accounts[index].shown = Shown {
                address: Address::parse(&email),
                recovery_address: Address::parse(&recovery_email),
                disputing_address: Address::parse(&former_email),
                status: Some(status),
                name: Person::parse(&name),
                subject,
                is_member: is_in(&self.organisation),
                teams: PEOPLE.into_iter().filter(|who| is_in(&self.teams[*who as usize])).collect(),
            };
        }
    }

    /// Takes the link or code out of a person's last email of a kind.
    pub fn open_mail(&mut self, who: Person, kind: AccountMail) -> Outcome<String> {
        let (_, Random(secret)) = self.truth.mails.remove(&(who, kind)).ok_or(Stop::Refused)?;
        Ok(secret)
    }

    pub async fn save(&self) -> State {
        State { truth: self.truth.clone(), snapshot: self.services.save().await }
    }

    pub async fn restore(&mut self, state: &State) {
        self.truth = state.truth.clone();
        self.services.restore(&state.snapshot).await;
    }

    /// Returns a number that is equal for states that differ only in times, random values and history.
    pub async fn fingerprint(&self) -> u64 {
        let mut hasher = DefaultHasher::new();
        self.truth.hash(&mut hasher);
        self.services.hash(&mut hasher).await;
        hasher.finish()
    }
}

/// Returns the token at the end of a link.
pub fn token_of(link: &str) -> Random {
    let last = link.rsplit('/').next().and_then(|last| last.split('?').next());
    Random(last.expect("a token").to_owned())
}

/// Tells a refusal from a failure. A rate limit is a failure too, because it would hide what the call does.
pub fn outcome<T>(method: &str, answer: Result<Response<T>, Status>) -> Outcome<T> {
    use Code::{
        AlreadyExists, FailedPrecondition, InvalidArgument, NotFound, PermissionDenied,
        Unauthenticated,
    };
    let status = match answer {
        Ok(response) => return Ok(response.into_inner()),
        Err(status) => status,
    };
    trace(format_args!("{method}: {}", status.message()));
    match status.code() {
        AlreadyExists | FailedPrecondition | InvalidArgument | NotFound | PermissionDenied
        | Unauthenticated => Err(Stop::Refused),
        _ => panic!("{method} fails: {}", status.message()),
    }
}

/// Prints a detail while a path is replayed.
pub fn trace(detail: std::fmt::Arguments) {
    if env::var_os("EXPLORE_PATH").is_some() {
        println!("    {detail}");
    }
}

pub fn hyphenated(hex: &str) -> String {
    Uuid::parse_str(hex).expect("a UUID").to_string()
}
