use kernel::{Duration, Strength, Time, Uuid};
use sea_orm::{EntityTrait as _, IntoActiveModel as _, QueryOrder as _};
use service::Claims;

use super::{Account, TestService};
use crate::{
    entity::{
        application::{IdTokenAlgorithm, Model},
        former_subject,
    },
    outbound::webhooks,
};

/// Returns the row of an application without a name, URLs and client secret.
pub(crate) fn application_row(
    id: Uuid,
    organisation: Uuid,
    default_role: Uuid,
    now: Time,
) -> Model {
    Model {
        id,
        organisation_id: organisation,
        display_name: String::new(),
        redirect_urls: String::new(),
        callback_hosts: String::new(),
        default_role_id: default_role,
        assign_on_invite: false,
        secret_generation: 1,
        chosen_callback_secret: None,
        is_public: false,
        is_open: false,
        is_organisation_needed: false,
        logout_urls: String::new(),
        initiate_login_url: String::new(),
        backchannel_logout_url: String::new(),
        access_url: String::new(),
        changes_url: String::new(),
        id_token_algorithm: IdTokenAlgorithm::Rs256,
        scopes: String::new(),
        client_secret_hash: None,
        earlier_client_secret_hash: None,
        earlier_client_secret_expires_at: None,
        for_organisations_below: true,
        is_limited: false,
        has_id_token_claims: false,
        has_jwt_access_tokens: false,
        has_organisations_claim: false,
        has_access_from_api: false,
        has_device_grant: false,
        chosen_client_id: None,
        api_application_id: None,
        apis: String::new(),
        subject_source: String::new(),
        attribute_keys: String::new(),
        has_registration: false,
        has_directory_registration: false,
        registration_closed_at: None,
        version: 1,
        created_at: now,
        updated_at: now,
    }
}

/// The application of [`TestService::application_for`].
pub(crate) const ACTING: Uuid = Uuid::from_u128(7);

impl TestService {
    /// Gives a person a former subject, as an import does.
    pub(crate) async fn add_former_subject(&self, who: &Account, source: &str, subject: &str) {
        let row = former_subject::Model {
            subject: subject.to_owned(),
            source: source.to_owned(),
            user_id: who.id,
            erased_at: None,
        };
        let insert = former_subject::Entity::insert(row.into_active_model());
        insert.exec_without_returning(self.service.database.write()).await.unwrap();
    }

    /// Prunes the former subjects as if these days had passed, and returns those that are left.
    pub(crate) async fn former_subjects_after(&self, days: i64) -> Vec<String> {
        let database = &self.service.database;
        webhooks::failed_callback::prune_former_subjects(
            database,
            self.now() + Duration::days(days),
        )
        .await
        .unwrap();
        let rows = former_subject::Entity::find().order_by_asc(former_subject::Column::Subject);
        rows.all(database.read()).await.unwrap().into_iter().map(|row| row.subject).collect()
    }

    /// Returns an application with the scope `api.manage`, to which a person has signed in for an organisation.
    pub(crate) fn managing(
        &self,
        application: &str,
        who: &Account,
        organisation: &str,
        strength: Strength,
    ) -> Account {
        let place = (application.parse().unwrap(), organisation.parse().unwrap());
        let name = who.email.split('@').next().unwrap_or_default().to_owned();
        let claims = Claims::application(place, who.id, who.email.clone(), name, ACTING).managing();
        let claims = Claims { acr: strength.acr().to_owned(), ..claims };
        self.who(who.id, &who.email, self.test_infra.sign(claims))
    }

    /// Returns an application that acts for a person in one organisation.
    pub(crate) fn application_for(&self, who: &Account, organisation: &str) -> Account {
        let (email, at) = (who.email.clone(), organisation.parse().unwrap());
        let claims = Claims::application((ACTING, at), who.id, email, String::new(), ACTING);
        self.who(who.id, &who.email, self.test_infra.sign(claims))
    }

    /// Returns a root's API credential that is no member yet.
    pub(crate) fn api_credential(&self, root: &str) -> Account {
        let credential = self.account_for(root, "export", "");
        let mut services = self.accounts.services.lock().unwrap();
        services.get_mut(&credential.id.to_string()).unwrap().label.push_str("Export");
        credential
    }
}
