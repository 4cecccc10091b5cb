//! The scopes of service accounts and of OpenID Connect clients.

use crate::Permission;

/// The scope that suspends and resumes roots, books applications for them, and writes their `platform.` attributes.
pub const BILLING_SCOPE: &str = "organisations.billing";

/// The scope with which a back office also grants customers' roles that are not invitable.
pub const APPOINT_SCOPE: &str = "administrators.appoint";

/// All scopes that a service account can have, in the order in which pages offer them.
pub const SCOPES: [&str; 20] = [
    "users.read",
    "users.invite",
    "users.suspend",
    "permissions.check",
    "organisations.onboard",
    APPOINT_SCOPE,
    BILLING_SCOPE,
    Permission::TemplatesRead.as_str(),
    Permission::TemplatesUpdate.as_str(),
    Permission::DeliveriesRead.as_str(),
    Permission::DeliveriesResend.as_str(),
    "deliveries.write",
    "invitations.mail",
    "access_requests.mail",
    "members.mail",
    "accounts.mail",
    "bounces.report",
    "sessions.forward",
    "verifications.create",
    Permission::OperationsManage.as_str(),
];

/// All scopes that an application can ask people for, in the order in which pages offer them.
pub const CLIENT_SCOPES: [&str; 8] =
    ["openid", "profile", "email", "phone", "organisations", "offline_access", "api", "api.manage"];

/// The scope with which userinfo lists all organisations that a person can sign in for. It goes with `organisations`,
/// so an application does not name it in its settings.
pub const MENU_SCOPE: &str = "available_organisations";
