use api::organisation::v1::{
    Application, ApplicationRegistration, CreateApplicationRequest, ListedApi,
    UpdateApplicationRequest,
};
use clap::Args;
use prost_types::FieldMask;

use crate::client::{UsageError, lookup, session::Session};

/// The settings that have the same options for a new application and for changes.
#[derive(Args, Debug)]
pub struct Settings {
    /// Redirect URI to which users return after signing in. Repeatable.
    #[arg(long, value_name = "URL")]
    redirect_url: Vec<String>,
    /// Post-logout redirect URI to which users return after signing out. Repeatable.
    #[arg(long, value_name = "URL")]
    logout_url: Vec<String>,
    /// URL at which the application starts a sign-in. Invitees are sent there after accepting.
    #[arg(long, value_name = "URL")]
    initiate_login_url: Option<String>,
    /// Back-channel logout URL, which receives a logout token when a user's session ends.
    #[arg(long, value_name = "URL")]
    backchannel_logout_url: Option<String>,
    /// Host that may receive webhooks, such as hooks.example.com. It governs the callback URLs of invitations,
    /// --access-url and --changes-url. Repeatable.
    #[arg(long, value_name = "HOST")]
    callback_host: Vec<String>,
    /// URL of the access webhook, which is called when a user's access changes. Its host must be allowed by
    /// --callback-host.
    #[arg(long, value_name = "URL")]
    access_url: Option<String>,
    /// URL of the change webhook, which is called when the organisation's change feed advances. Its host must be
    /// allowed by --callback-host.
    #[arg(long, value_name = "URL")]
    changes_url: Option<String>,
    /// Signing algorithm of ID tokens. A new application defaults to RS256.
    #[arg(long, value_parser = ["RS256", "ES256"])]
    algorithm: Option<String>,
    /// Scope that the application may request: profile, email, phone, organisations, offline_access, api or
    /// api.manage. Repeatable. A new application defaults to all except the last two.
    #[arg(long)]
    scope: Vec<String>,
    /// Role that is granted when no other is named. A new application defaults to `user`.
    #[arg(long, value_name = "KEY")]
    default_role: Option<String>,
    /// Whether sub-organisations can see and use the application. A new application defaults to false at the platform,
    /// and to true elsewhere.
    #[arg(long, value_name = "BOOL")]
    for_organisations_below: Option<bool>,
    /// Whether only roots with a booking can see and use this platform application.
    #[arg(long, value_name = "BOOL")]
    limited: Option<bool>,
    /// Whether ID tokens include the roles and the claims of their scopes, such as the email address.
    #[arg(long, value_name = "BOOL")]
    id_token_claims: Option<bool>,
    /// Whether access tokens are JWTs. Without introspection, an API notices lost access up to ten minutes late.
    #[arg(long, value_name = "BOOL")]
    jwt_access_tokens: Option<bool>,
    /// Whether users' JWT access tokens list their organisations, with their permissions in the audience.
    #[arg(long, value_name = "BOOL")]
    organisations_claim: Option<bool>,
    /// Whether access to a listed API is enough for a sign-in that names only that API, as those of assistants do.
    #[arg(long, value_name = "BOOL")]
    access_from_api: Option<bool>,
    /// Whether programs without a browser can sign users in with a code (RFC 8628).
    #[arg(long, value_name = "BOOL")]
    device_grant: Option<bool>,
    /// Key of an attribute of members or organisations that the application gets, such as institution. Repeatable.
    #[arg(long, value_name = "KEY")]
    attribute_key: Vec<String>,
    /// Audience of JWT access tokens: an application of the same organisation. Empty means this application.
    #[arg(long, value_name = "NAME_OR_ID")]
    api_application: Option<String>,
    /// API that the application can get tokens for: an application of the same organisation. Repeatable. Together with
    /// --api-with-client-permissions, it replaces the list.
    #[arg(long, value_name = "NAME_OR_ID")]
    api: Vec<String>,
    /// Like --api, but the tokens have the user's permissions in this application. Repeatable.
    #[arg(long, value_name = "NAME_OR_ID")]
    api_with_client_permissions: Vec<String>,
    /// Source of an import. Users who have a former subject there get it as their `sub`. Empty means none.
    #[arg(long, value_name = "NAME")]
    subject_source: Option<String>,
    /// Who can sign up on the sign-in page. `directory` (SSO users) and `everybody` require an open application.
    #[arg(long, value_parser = ["nobody", "directory", "everybody"])]
    registration: Option<String>,
}

/// An application to register.
#[derive(Args, Debug)]
pub struct NewApplication {
    /// Organisation that owns the application. With @platform, customers need --for-organisations-below true.
    #[arg(long, value_name = "NAME_OR_ID")]
    organisation: String,
    /// Display name of the application.
    #[arg(long)]
    name: String,
    /// Client ID to keep, such as shop-web. Only a platform owner can choose it, and it never changes.
    #[arg(long, value_name = "TEXT")]
    client_id: Option<String>,
    #[command(flatten)]
    settings: Settings,
    /// Register a public client: a browser or native app, which cannot keep a secret.
    #[arg(long)]
    public: bool,
    /// Let every user sign in, not only those with access.
    #[arg(long)]
    open: bool,
    /// Make users sign in on behalf of one organisation. Those with access at several choose one.
    #[arg(long)]
    organisation_needed: bool,
    /// Grant access to people who accept an invitation for the application.
    #[arg(long)]
    assign_on_invite: bool,
}

/// New values for settings of an application.
#[derive(Args, Debug)]
pub struct Changes {
    /// Name or client ID of the application.
    id: String,
    /// Display name of the application.
    #[arg(long)]
    name: Option<String>,
    #[command(flatten)]
    settings: Settings,
    /// Whether every user can sign in, not only those with access.
    #[arg(long, value_name = "BOOL")]
    open: Option<bool>,
    /// Whether users sign in on behalf of one organisation. Those with access at several choose one.
    #[arg(long, value_name = "BOOL")]
    organisation_needed: Option<bool>,
    /// Whether people who accept an invitation for the application are granted access to it.
    #[arg(long, value_name = "BOOL")]
    assign_on_invite: Option<bool>,
    /// Update only if the application still has this etag, from `usher applications show --output json`.
    #[arg(long, default_value = "")]
    etag: String,
}

impl Settings {
    /// Replaces the names of APIs by IDs. `organisation` may be empty.
    async fn resolve(&mut self, session: &mut Session, organisation: &str) -> anyhow::Result<()> {
        let listed = self.api.iter_mut().chain(&mut self.api_with_client_permissions);
        for name in listed.chain(&mut self.api_application) {
            *name = lookup::application(session, name, organisation).await?;
        }
        Ok(())
    }

    /// Returns the list of APIs. `--api=` stands for an empty one.
    fn apis(&self) -> Vec<ListedApi> {
        let mut apis = Vec::new();
        for (ids, client_permissions) in
            [(&self.api, false), (&self.api_with_client_permissions, true)]
        {
            let ids = ids.iter().filter(|id| !id.is_empty()).cloned();
            apis.extend(ids.map(|application_id| ListedApi { application_id, client_permissions }));
        }
        apis
    }
}

impl NewApplication {
    /// Replaces the names in the arguments by IDs.
    pub(super) async fn resolve(&mut self, session: &mut Session) -> anyhow::Result<()> {
        self.organisation = lookup::organisation(session, &self.organisation).await?;
        self.settings.resolve(session, &self.organisation).await
    }

    pub(super) fn into_request(self) -> CreateApplicationRequest {
        let settings = self.settings;
        CreateApplicationRequest {
            organisation_id: self.organisation,
            display_name: self.name,
            client_id: self.client_id.unwrap_or_default(),
            apis: settings.apis(),
            redirect_urls: settings.redirect_url,
            logout_urls: settings.logout_url,
            initiate_login_url: settings.initiate_login_url.unwrap_or_default(),
            backchannel_logout_url: settings.backchannel_logout_url.unwrap_or_default(),
            access_url: settings.access_url.unwrap_or_default(),
            changes_url: settings.changes_url.unwrap_or_default(),
            callback_hosts: settings.callback_host,
            id_token_algorithm: settings.algorithm.unwrap_or_default(),
            scopes: settings.scope,
            attribute_keys: settings.attribute_key,
            default_role: settings.default_role.unwrap_or_default(),
            for_organisations_below: settings.for_organisations_below,
            limited: settings.limited.unwrap_or_default(),
            id_token_claims: settings.id_token_claims.unwrap_or_default(),
            jwt_access_tokens: settings.jwt_access_tokens.unwrap_or_default(),
            organisations_claim: settings.organisations_claim.unwrap_or_default(),
            access_from_api: settings.access_from_api.unwrap_or_default(),
            device_grant: settings.device_grant.unwrap_or_default(),
            api_application_id: settings.api_application.unwrap_or_default(),
            subject_source: settings.subject_source.unwrap_or_default(),
            registration: registration(settings.registration.as_deref()).into(),
            public: self.public,
            open: self.open,
            organisation_needed: self.organisation_needed,
            assign_on_invite: self.assign_on_invite,
            ..Default::default()
        }
    }
}

impl Changes {
    /// Replaces the names in the arguments by IDs.
    pub(super) async fn resolve(&mut self, session: &mut Session) -> anyhow::Result<()> {
        self.id = lookup::application(session, &self.id, "").await?;
        self.settings.resolve(session, "").await
    }

    /// Returns a request that changes exactly the settings that were given.
    ///
    /// # Errors
    ///
    /// No setting was given.
    pub(super) fn into_request(self) -> Result<UpdateApplicationRequest, UsageError> {
        let settings = self.settings;
        let paths: Vec<_> = [
            ("display_name", self.name.is_some()),
            ("redirect_urls", !settings.redirect_url.is_empty()),
            ("logout_urls", !settings.logout_url.is_empty()),
            ("initiate_login_url", settings.initiate_login_url.is_some()),
            ("backchannel_logout_url", settings.backchannel_logout_url.is_some()),
            ("access_url", settings.access_url.is_some()),
            ("changes_url", settings.changes_url.is_some()),
            ("callback_hosts", !settings.callback_host.is_empty()),
            ("id_token_algorithm", settings.algorithm.is_some()),
            ("scopes", !settings.scope.is_empty()),
            ("attribute_keys", !settings.attribute_key.is_empty()),
            ("default_role", settings.default_role.is_some()),
            ("for_organisations_below", settings.for_organisations_below.is_some()),
            ("limited", settings.limited.is_some()),
            ("id_token_claims", settings.id_token_claims.is_some()),
            ("jwt_access_tokens", settings.jwt_access_tokens.is_some()),
            ("organisations_claim", settings.organisations_claim.is_some()),
            ("access_from_api", settings.access_from_api.is_some()),
            ("device_grant", settings.device_grant.is_some()),
            ("api_application_id", settings.api_application.is_some()),
            ("apis", !settings.api.is_empty() || !settings.api_with_client_permissions.is_empty()),
            ("subject_source", settings.subject_source.is_some()),
            ("registration", settings.registration.is_some()),
            ("open", self.open.is_some()),
            ("organisation_needed", self.organisation_needed.is_some()),
            ("assign_on_invite", self.assign_on_invite.is_some()),
        ]
        .into_iter()
        .filter(|(_, is_given)| *is_given)
        .map(|(path, _)| path.to_owned())
        .collect();
        if paths.is_empty() {
            return Err(UsageError::new("name at least one setting to change, such as --name"));
        }
        let application = Application {
            id: self.id,
            display_name: self.name.unwrap_or_default(),
            apis: settings.apis(),
            redirect_urls: without_empty(settings.redirect_url),
            logout_urls: without_empty(settings.logout_url),
            initiate_login_url: settings.initiate_login_url.unwrap_or_default(),
            backchannel_logout_url: settings.backchannel_logout_url.unwrap_or_default(),
            access_url: settings.access_url.unwrap_or_default(),
            changes_url: settings.changes_url.unwrap_or_default(),
            callback_hosts: without_empty(settings.callback_host),
            id_token_algorithm: settings.algorithm.unwrap_or_default(),
            scopes: without_empty(settings.scope),
            attribute_keys: without_empty(settings.attribute_key),
            default_role: settings.default_role.unwrap_or_default(),
            for_organisations_below: settings.for_organisations_below,
            limited: settings.limited.unwrap_or_default(),
            id_token_claims: settings.id_token_claims.unwrap_or_default(),
            jwt_access_tokens: settings.jwt_access_tokens.unwrap_or_default(),
            organisations_claim: settings.organisations_claim.unwrap_or_default(),
            access_from_api: settings.access_from_api.unwrap_or_default(),
            device_grant: settings.device_grant.unwrap_or_default(),
            api_application_id: settings.api_application.unwrap_or_default(),
            subject_source: settings.subject_source.unwrap_or_default(),
            registration: registration(settings.registration.as_deref()).into(),
            open: self.open.unwrap_or_default(),
            organisation_needed: self.organisation_needed.unwrap_or_default(),
            assign_on_invite: self.assign_on_invite.unwrap_or_default(),
            etag: self.etag,
            ..Default::default()
        };
        Ok(UpdateApplicationRequest {
            application: Some(application),
            update_mask: Some(FieldMask { paths }),
            ..Default::default()
        })
    }
}

fn registration(word: Option<&str>) -> ApplicationRegistration {
    match word {
        None => ApplicationRegistration::Unspecified,
        Some("everybody") => ApplicationRegistration::Everybody,
        Some("directory") => ApplicationRegistration::Directory,
        Some(_) => ApplicationRegistration::Nobody,
    }
}

/// Removes empty entries, so that `--logout-url=` stands for an empty list.
fn without_empty(mut entries: Vec<String>) -> Vec<String> {
    entries.retain(|entry| !entry.is_empty());
    entries
}

#[cfg(test)]
mod tests {
    use clap::Parser;

    use super::*;

    #[derive(Parser)]
    struct Update {
        #[command(flatten)]
        changes: Changes,
    }

    fn request(options: &str) -> Result<UpdateApplicationRequest, UsageError> {
        let words = format!("update 7 {options}");
        Update::try_parse_from(words.split(' ')).unwrap().changes.into_request()
    }

    #[test]
    fn an_update_changes_only_the_settings_that_are_given() {
        let options = "--redirect-url https://a.example --redirect-url https://b.example \
                       --logout-url= --open false";
        let application = Application {
            id: "7".to_owned(),
            redirect_urls: vec!["https://a.example".to_owned(), "https://b.example".to_owned()],
            ..Default::default()
        };
        let paths = ["redirect_urls", "logout_urls", "open"].map(str::to_owned).to_vec();
        let expected = UpdateApplicationRequest {
            application: Some(application),
            update_mask: Some(FieldMask { paths }),
            ..Default::default()
        };
        assert_eq!(request(options).unwrap(), expected);
    }

    #[test]
    fn an_update_without_a_setting_is_refused() {
        let refused = request("--etag v1").unwrap_err().to_string();
        assert_eq!(refused, "name at least one setting to change, such as --name");
    }
}
