//! The page on which a person agrees to an application's request.

use api::identity::v1::{ConfirmationNeeded, DeviceLogin};
use askama::Template;
use gateway_web::{
    openid::reply::{ClientRedirect, Reply},
    translate_with,
};
use kernel::is_on_device;
use url::Url;

#[derive(Template)]
#[template(path = "openid/confirm.html")]
pub(super) struct Consent {
    application: String,
    /// True if the application can read the person's name and address.
    reads_profile: bool,
    /// True if the application wants to invite and manage people for the person.
    uses_api: bool,
    /// True if it also wants to do so in the organisations below, and to grant access.
    manages: bool,
    /// True if the application wants to act for the person while they are away.
    is_offline: bool,
    /// The names of the APIs that the application wants to call for the person. May be empty.
    apis: String,
    /// The permissions to which it limits itself there.
    permissions: Vec<String>,
    /// The sentence that says who gets the code.
    destination: String,
    /// The request of a device, which gets the tokens without a redirect.
    login: Option<DeviceLogin>,
    /// The request that the person confirms.
    fields: Vec<(String, String)>,
    redirect: ClientRedirect,
}

impl Consent {
    pub(super) fn new(needed: ConfirmationNeeded, reply: &Reply<'_>) -> Self {
        let ConfirmationNeeded { uses_api, scope, permissions, api_display_names, device_login } =
            needed;
        Self {
            application: reply.application.to_owned(),
            reads_profile: uses_api
                || scope.split(' ').any(|it| matches!(it, "openid" | "profile" | "email")),
            uses_api,
            manages: scope.split(' ').any(|it| it == "api.manage"),
            is_offline: scope.split(' ').any(|it| it == "offline_access"),
            apis: api_display_names.join(", "),
            permissions,
            login: device_login,
            destination: describe_destination(reply.request.text("redirect_uri")),
            fields: reply.request.pairs().to_vec(),
            redirect: reply.deny(),
        }
    }

    fn program(&self) -> &str {
        &self.application
    }

    fn heading(&self) -> String {
        let message = if self.manages { "openid-confirm-manage.title" } else { "openid-confirm" };
        translate_with(message, "application", &self.application)
    }
}

/// Names the host of a redirect URL, and warns if any program on the device could listen there (RFC 8252, 8.6).
fn describe_destination(redirect_url: &str) -> String {
    // After a native app's own scheme, the host proves nothing.
    let url = Url::parse(redirect_url).ok().filter(|it| matches!(it.scheme(), "http" | "https"));
    let scheme = redirect_url.split(':').next().unwrap_or_default();
    let message =
        if is_on_device(redirect_url) { "openid-confirm-device" } else { "openid-confirm-host" };
    translate_with(message, "host", url.as_ref().and_then(Url::host_str).unwrap_or(scheme))
}
