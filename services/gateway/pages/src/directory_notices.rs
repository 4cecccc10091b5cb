//! The warnings about directories: client secrets, conflicts, mass removals, and organisations without an owner.
//!
//! The client secrets of social providers get the same warning.

use api::{
    identity::v1::{Directory, ListDirectoriesRequest, ListSocialProvidersRequest, SocialProvider},
    organisation::v1::{GetDirectoryNoticesRequest, GetDirectoryNoticesResponse},
};
use askama::Template;
use gateway_web::{http::clients::Gateway, request_context::time_zone, time};
use kernel::Permission;
use service::Auth;

#[derive(Default, Template)]
#[template(path = "parts/directory_notices.html")]
pub(crate) struct DirectoryNotices {
    pub found: GetDirectoryNoticesResponse,
    /// The first directories with open conflicts. Empty on a directory's own pages, which list them.
    in_conflict: Vec<Directory>,
    has_more_in_conflict: bool,
    /// The first directories, and all social providers, whose client secret is refused or expiring.
    secret_warnings: Vec<SecretWarning>,
    has_more_secret_warnings: bool,
}

struct SecretWarning {
    /// The page on which the secret is renewed.
    path: String,
    display_name: String,
    is_refused: bool,
    /// True for the uploaded certificate of a SAML provider.
    is_certificate: bool,
    expires_on: String,
}

impl SecretWarning {
    fn of_directory(directory: Directory) -> Option<Self> {
        let is_certificate = directory.is_saml();
        (directory.is_secret_refused || directory.is_secret_expiring).then(|| Self {
            is_certificate,
            path: format!("/platform/directories/{}", directory.id),
            display_name: directory.display_name,
            is_refused: directory.is_secret_refused,
            expires_on: match is_certificate {
                true => directory.saml_certificate_expires_on,
                false => directory.client_secret_expires_on,
            },
        })
    }

    fn of_social_provider(provider: SocialProvider) -> Option<Self> {
        (provider.is_secret_refused || provider.is_secret_expiring).then(|| Self {
            path: format!("/platform/social-providers/{}", provider.id),
            display_name: provider.display_name,
            is_refused: provider.is_secret_refused,
            is_certificate: false,
            expires_on: provider.client_secret_expires_on,
        })
    }

    /// Returns the expiry date as markup.
    fn expiry_date(&self) -> String {
        time::day(&time::start_of(&self.expires_on, time_zone()))
    }
}

impl DirectoryNotices {
    /// Reads the notices of a directory, or without one, of all. A page is useful without them, so an error gives none.
    pub async fn read(gateway: &Gateway, person: &Auth, directory: &str) -> Self {
        let request = GetDirectoryNoticesRequest { directory_id: directory.to_owned() };
        let found = gateway.group_mappings(person.clone()).get_directory_notices(request).await;
        Self {
            found: found.map(tonic::Response::into_inner).unwrap_or_default(),
            ..Self::default()
        }
    }

    /// Adds a warning for each of these directories whose client secret is refused or expiring.
    pub fn warn_of_secrets(&mut self, directories: impl IntoIterator<Item = Directory>) {
        self.secret_warnings
            .extend(directories.into_iter().filter_map(SecretWarning::of_directory));
    }

    /// Returns true if a change of one of the directory's mappings can be undone.
    fn has_undo(&self, directory: &str) -> bool {
        let mut mappings = self.found.mapping_changes.iter().filter_map(|it| it.before.as_ref());
        mappings.any(|it| it.directory_id == directory)
    }

    /// Reads all notices, if the person owns the platform: no other role manages accounts. A refused call would be in
    /// the audit log.
    pub async fn for_staff(gateway: &Gateway, person: &Auth) -> Self {
        let may = gateway.allows_at_platform(person.clone(), Permission::UsersManage).await;
        if !may.unwrap_or_default() {
            return Self::default();
        }
        let mut notices = Self::read(gateway, person, "").await;
        let request = ListDirectoriesRequest {
            page_size: 3,
            with_secret_warning: true,
            ..Default::default()
        };
        let listed = gateway.directories(person.clone()).list_directories(request).await;
        let listed = listed.map(tonic::Response::into_inner).unwrap_or_default();
        notices.warn_of_secrets(listed.directories);
        notices.has_more_secret_warnings =
            !notices.secret_warnings.is_empty() && !listed.next_page_token.is_empty();

        let request = ListSocialProvidersRequest::default();
        let listed = gateway.social_providers(person.clone()).list_social_providers(request).await;
        let listed = listed.map(tonic::Response::into_inner).unwrap_or_default();
        let active = listed.social_providers.into_iter().filter(|provider| !provider.is_draft);
        notices.secret_warnings.extend(active.filter_map(SecretWarning::of_social_provider));

        let request =
            ListDirectoriesRequest { page_size: 3, with_conflicts: true, ..Default::default() };
        let listed = gateway.directories(person.clone()).list_directories(request).await;
        let listed = listed.map(tonic::Response::into_inner).unwrap_or_default();
        notices.in_conflict.extend(listed.directories);
        notices.has_more_in_conflict =
            !notices.in_conflict.is_empty() && !listed.next_page_token.is_empty();
        notices
    }
}
