use std::{collections::BTreeSet, fmt};

use anyhow::{Context as _, anyhow, ensure};
use api::organisation::v1::{
    ErrorReason, GetApplicationRequest, GetPersonAccessRequest, GetPersonAccessResponse,
    ListApplicationAccessRequest, application_service_client::ApplicationServiceClient,
};
use kernel::{Uuid, parse_id};
use service::{Peer, Peers};
use tokio::sync::OnceCell;
use tonic::{Code, Status};
use usher_client::Reason;

use crate::realm::Profile;

/// Keycloak refuses names with these characters.
const FORBIDDEN: &str = r#"<>&"$%!#?§;*~/\|^=[]{}()"#;

/// The user that Keycloak should have for a person. The default is that of a person without access.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct DesiredUser {
    pub profile: Profile,
    /// True if the person has access, but Usher names no address. They get no user, and a present one only loses rights.
    pub lacks_address: bool,
    /// The external identifiers of the person's organisations.
    pub groups: BTreeSet<String>,
    /// The claim `roles`. A role of Keycloak counts in all groups, so a role at one organisation below gives none.
    pub roles: BTreeSet<String>,
}

impl DesiredUser {
    fn add(&mut self, page: GetPersonAccessResponse) {
        let [first_name, last_name] = names(&page);
        for access in page.organisations {
            // With a slash, the group could have the path of a group further down.
            self.groups.extend(
                Some(access.organisation_external_id)
                    .filter(|id| !id.is_empty() && !id.contains('/')),
            );
        }
        self.roles = page.roles.into_iter().collect();
        // A service account has no address, and an unverified one is withheld. Neither can sign in.
        self.lacks_address = page.email.is_empty();
        if self.lacks_address {
            self.profile = Profile::default();
            return;
        }
        self.profile = Profile {
            enabled: true,
            email: page.email.to_lowercase(),
            email_verified: true,
            first_name,
            last_name,
        };
    }
}

/// Returns the first and the last name. Only the name of an account without either is split.
fn names(person: &GetPersonAccessResponse) -> [String; 2] {
    let [whole, given, family] = [&person.display_name, &person.given_name, &person.family_name]
        .map(|name| {
            let name = name.replace(|c| FORBIDDEN.contains(c), " ");
            name.split_whitespace().collect::<Vec<_>>().join(" ")
        });
    let (first, last) = match (&*given, &*family) {
        ("", "") => whole.rsplit_once(' ').unwrap_or((&whole, "")),
        // Beside one part, the rest of the display name stands in for the other.
        (given, "") => (given, whole.strip_prefix(&format!("{given} ")).unwrap_or_default()),
        ("", family) => (whole.strip_suffix(&format!(" {family}")).unwrap_or_default(), family),
        parts => parts,
    };
    // Keycloak asks people for a missing name at their sign-in.
    [first, last].map(|name| if name.is_empty() { "-" } else { name }.to_owned())
}

/// The context of an error with which the service does not start.
#[derive(Debug, PartialEq, Eq)]
pub enum ApplicationError {
    /// The application does not exist, or the service's account cannot see it.
    Unknown,
    /// Usher has not answered, so the application may well exist.
    Unavailable,
}

impl fmt::Display for ApplicationError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Unknown => "keycloak_application is unknown, or the account keycloak has no role at its organisation",
            Self::Unavailable => "the identity or organisation service is unavailable",
        })
    }
}

/// Usher, which knows the people of the application.
pub(crate) struct Usher {
    pub peers: Peers,
    pub application: Uuid,
    /// True if the application belongs to the platform. That never changes.
    pub is_of_platform: OnceCell<bool>,
}

impl Usher {
    async fn applications(&self) -> anyhow::Result<ApplicationServiceClient<Peer>> {
        let auth = self.peers.own().await.map_err(explain)?;
        Ok(ApplicationServiceClient::new(self.peers.organisation(auth)))
    }

    /// Returns true if the service's account gets no token, because it is bound to a suspended root.
    ///
    /// Such an account can only read that root's own applications, and those admit nobody now.
    async fn is_suspended(&self) -> anyhow::Result<bool> {
        let suspended = Reason::Identity(api::identity::v1::ErrorReason::OrganisationSuspended);
        match self.peers.own().await {
            Ok(_) => Ok(false),
            Err(status) if Reason::of(&status) == Some(suspended) => Ok(true),
            Err(status) => Err(explain(status)),
        }
    }

    /// Reads all pages of a person's access. An incomplete answer is an error, so it never removes anything.
    pub(crate) async fn desired(&self, person: Uuid) -> anyhow::Result<DesiredUser> {
        if self.is_suspended().await? {
            return Ok(DesiredUser::default());
        }
        let mut request = GetPersonAccessRequest {
            application_id: self.application.to_string(),
            user_id: person.to_string(),
            page_size: 1000,
            ..Default::default()
        };
        let mut desired = DesiredUser::default();
        loop {
            let mut page = match self.applications().await?.get_person_access(request.clone()).await
            {
                Ok(page) => page.into_inner(),
                Err(status) if has_reason(&status, ErrorReason::AccessNotFound) => {
                    return Ok(DesiredUser::default());
                }
                Err(status) => return Err(explain(status)),
            };
            require_identifier(&page)?;
            if *self.is_of_platform.get_or_try_init(|| self.belongs_to_platform()).await? {
                qualify(&mut page);
            }
            request.page_token.clone_from(&page.next_page_token);
            desired.add(page);
            if request.page_token.is_empty() {
                return Ok(desired);
            }
        }
    }

    async fn belongs_to_platform(&self) -> anyhow::Result<bool> {
        let request = GetApplicationRequest { id: self.application.to_string() };
        let found = self.applications().await?.get_application(request).await.map_err(explain)?;
        let application =
            found.into_inner().application.context("Usher returned no application")?;
        Ok(application.organisation_id == Uuid::nil().to_string())
    }

    /// Checks that Usher answers for the application. It does for a removed one, until its last webhook has arrived.
    pub(crate) async fn check(&self) -> anyhow::Result<()> {
        self.desired(Uuid::nil()).await.map(drop)
    }

    /// Returns the people who may have access.
    pub(crate) async fn people(&self) -> anyhow::Result<BTreeSet<Uuid>> {
        if self.is_suspended().await? {
            return Ok(BTreeSet::new());
        }
        let id = self.application.to_string();
        let request = GetApplicationRequest { id };
        let found = match self.applications().await?.get_application(request).await {
            Ok(found) => found,
            Err(status) if has_reason(&status, ErrorReason::ApplicationNotFound) => {
                return self.check().await.map(|()| BTreeSet::new());
            }
            Err(status) => return Err(explain(status)),
        };
        let application =
            found.into_inner().application.context("Usher returned no application")?;
        let mut request = ListApplicationAccessRequest {
            application_id: application.id,
            organisation_id: application.organisation_id,
            page_size: 100,
            recursive: true,
            ..Default::default()
        };
        let mut people = BTreeSet::new();
        loop {
            let page = self
                .applications()
                .await?
                .list_application_access(request.clone())
                .await
                .map_err(explain)?
                .into_inner();
            people.extend(page.access.iter().filter_map(|it| parse_id(&it.user_id).ok()));
            if page.next_page_token.is_empty() {
                return Ok(people);
            }
            request.page_token = page.next_page_token;
        }
    }
}

/// Puts the root before each external identifier. Otherwise a tenant could choose the name of another's group.
fn qualify(page: &mut GetPersonAccessResponse) {
    for access in &mut page.organisations {
        if !access.organisation_external_id.is_empty() {
            access.organisation_external_id.insert_str(0, &format!("{}:", access.root_id));
        }
    }
}

/// Refuses a person whose `sub` is not their identifier. Keycloak would not find the linked user when they sign in.
fn require_identifier(page: &GetPersonAccessResponse) -> anyhow::Result<()> {
    ensure!(page.subject == page.user_id, "keycloak_application must not have a subject_source");
    Ok(())
}

fn has_reason(status: &Status, reason: ErrorReason) -> bool {
    Reason::of(status) == Some(Reason::Organisation(reason))
}

fn explain(status: Status) -> anyhow::Error {
    let error = anyhow!("Usher returned an error: {}", status.message());
    match status.code() {
        _ if has_reason(&status, ErrorReason::ApplicationNotFound) => {
            error.context(ApplicationError::Unknown)
        }
        Code::PermissionDenied => error.context(
            "the account keycloak needs members.read at the organisation of keycloak_application",
        ),
        Code::Unauthenticated | Code::NotFound | Code::FailedPrecondition => error,
        _ => error.context(ApplicationError::Unavailable),
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use api::{
        identity::v1::{
            IssueServiceTokenRequest, IssueServiceTokenResponse,
            service_account_service_server::{ServiceAccountService, ServiceAccountServiceServer},
        },
        organisation::v1::ClientAccess,
    };
    use service::Module;
    use testkit::TestInfra;
    use tonic::{Request, Response, service::Routes};

    use super::*;

    /// An identity service that refuses every token with this reason.
    struct Refusing(&'static str);

    impl ServiceAccountService for Refusing {
        async fn issue_service_token(
            &self,
            _: Request<IssueServiceTokenRequest>,
        ) -> Result<Response<IssueServiceTokenResponse>, Status> {
            Err(service::refusal("identity.usher", Code::FailedPrecondition, self.0, "", &[], None))
        }
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn without_a_token_only_a_suspension_disables_the_users() {
        for (reason, disables) in [("ORGANISATION_SUSPENDED", true), ("UPGRADE_IN_PROGRESS", false)]
        {
            let mut test_infra = TestInfra::sqlite().await;
            let identity = Module {
                grpc: Some(Routes::new(ServiceAccountServiceServer::new(Refusing(reason)))),
                public: &["/usher.identity.v1.ServiceAccountService/IssueServiceToken"],
                ..Module::new("identity")
            };
            let served = test_infra.serve(identity).await;
            let settings = Arc::make_mut(&mut test_infra.infra.settings);
            settings.identity_url.clone_from(&served.url);
            settings.organisation_url.clone_from(&served.url);
            let usher = Usher {
                peers: test_infra.infra.peers(crate::NAME).unwrap(),
                application: Uuid::max(),
                is_of_platform: OnceCell::new(),
            };
            assert_eq!(usher.desired(Uuid::max()).await.ok(), disables.then(DesiredUser::default));
            assert_eq!(usher.people().await.ok(), disables.then(BTreeSet::new));
        }
    }

    #[test]
    fn an_outage_of_usher_is_not_an_unknown_application() {
        let reason = "APPLICATION_NOT_FOUND";
        for (status, expected) in [
            (
                service::refusal("organisation.usher", Code::NotFound, reason, "", &[], None),
                Some(ApplicationError::Unknown),
            ),
            (Status::unavailable(""), Some(ApplicationError::Unavailable)),
            (Status::deadline_exceeded(""), Some(ApplicationError::Unavailable)),
            (Status::unauthenticated(""), None),
            (Status::permission_denied(""), None),
        ] {
            assert_eq!(explain(status).downcast().ok(), expected);
        }
    }

    #[test]
    fn a_service_account_or_an_unverified_address_gets_no_user() {
        let mut desired = DesiredUser::default();
        desired.add(GetPersonAccessResponse {
            display_name: "nightly-export".to_owned(),
            roles: vec!["user".to_owned()],
            ..Default::default()
        });
        assert!(desired.lacks_address && desired.roles.contains("user"));
        assert!(!crate::plan::needs_user(&[], &desired));
    }

    #[test]
    fn a_person_with_a_former_subject_is_not_linked_by_their_identifier() {
        for (subject, is_linked) in [("", false), ("7", true), ("auth0|1", false)] {
            let page = GetPersonAccessResponse {
                user_id: "7".to_owned(),
                subject: subject.to_owned(),
                ..Default::default()
            };
            assert_eq!(require_identifier(&page).is_ok(), is_linked, "{subject}");
        }
    }

    #[test]
    fn each_name_becomes_two_that_keycloak_takes() {
        for (name, expected) in [
            ("Tess de la Cruz", ["Tess de la", "Cruz"]),
            ("Zoë O'Neil (HR)", ["Zoë O'Neil", "HR"]),
            ("李明", ["李明", "-"]),
            ("<>", ["-", "-"]),
        ] {
            let mut desired = DesiredUser::default();
            desired.add(GetPersonAccessResponse {
                email: "ada@example.com".to_owned(),
                display_name: name.to_owned(),
                ..Default::default()
            });
            assert_eq!([desired.profile.first_name, desired.profile.last_name], expected);
        }
    }

    #[test]
    fn a_name_with_parts_is_not_split() {
        for (given, family, expected) in [
            ("Maria", "van der Berg", ["Maria", "van der Berg"]),
            ("Maria (Mia)", "", ["Maria Mia", "-"]),
            ("", "van der Berg", ["Maria", "van der Berg"]),
            ("Maria", "", ["Maria", "van der Berg"]),
        ] {
            let person = GetPersonAccessResponse {
                display_name: "Maria van der Berg".to_owned(),
                given_name: given.to_owned(),
                family_name: family.to_owned(),
                ..Default::default()
            };
            assert_eq!(names(&person), expected);
        }
    }

    #[test]
    fn two_customers_with_one_identifier_get_different_groups() {
        let at = |(root, id): (&str, &str)| ClientAccess {
            root_id: root.to_owned(),
            organisation_external_id: id.to_owned(),
            ..Default::default()
        };
        let organisations = [("north", "RF4"), ("south", "RF4"), ("west", "")].map(at).into();
        let mut page = GetPersonAccessResponse { organisations, ..Default::default() };
        qualify(&mut page);
        let mut desired = DesiredUser::default();
        desired.add(page);
        assert_eq!(Vec::from_iter(desired.groups), ["north:RF4", "south:RF4"]);
    }

    #[test]
    fn an_empty_identifier_or_one_with_a_slash_gives_no_group() {
        let at = |id: &str| ClientAccess {
            organisation_external_id: id.to_owned(),
            ..Default::default()
        };
        let mut desired = DesiredUser::default();
        desired.add(GetPersonAccessResponse {
            email: "ada@example.com".to_owned(),
            organisations: ["", "RF4", "RF4/admins", "../admins"].map(at).into(),
            ..Default::default()
        });
        assert_eq!(Vec::from_iter(desired.groups), ["RF4"]);
    }
}
