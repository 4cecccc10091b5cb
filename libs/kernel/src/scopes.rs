//! The scopes of service accounts and of OpenID Connect clients.

/// All scopes that a service account can have, in the order in which pages offer them.
pub const SCOPES: [&str; 18] = [
    "users.read",
    "users.invite",
    "users.suspend",
    "permissions.check",
    "organisations.onboard",
    "templates.read",
    "templates.update",
    "deliveries.read",
    "deliveries.resend",
    "deliveries.write",
    "invitations.mail",
    "access_requests.mail",
    "members.mail",
    "accounts.mail",
    "bounces.report",
    "sessions.forward",
    "verifications.create",
    "operations.manage",
];

/// All scopes that an application can ask people for, in the order in which pages offer them.
pub const CLIENT_SCOPES: [&str; 7] =
    ["openid", "profile", "email", "phone", "organisations", "offline_access", "api"];
