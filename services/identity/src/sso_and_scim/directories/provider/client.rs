use api::identity::v1::SocialProviderPreset as Preset;
use kernel::{Malformed, Time, Uuid};

use crate::{
    Identity,
    domain::issuer::{IssuerKind, tenant_issuer},
    entity::{directory, social_provider},
};

/// Usher's client at a directory or a social provider: all that the protocol and the health checks need of either.
#[derive(Clone, Copy)]
pub(crate) struct Client<'a> {
    /// The identifier of the directory or the social provider.
    pub id: Uuid,
    /// `None` for a directory.
    pub social: Option<Preset>,
    /// The root that manages the directory, and so has chosen its URLs.
    pub root: Option<Uuid>,
    pub issuer: &'a str,
    pub client_id: &'a str,
    /// The encrypted client secret.
    pub client_secret: &'a [u8],
    pub client_secret_expires_on: &'a str,
    pub is_secret_refused: bool,
    pub authorities: &'a str,
    /// Empty for the [default](Self::scopes).
    pub scope: &'a str,
    pub uses_form_post: bool,
    pub trusts_mfa: bool,
    pub has_sent_token: bool,
    pub last_failure_at: Option<Time>,
}

impl<'a> Client<'a> {
    /// Returns the scopes to request besides `openid`.
    pub(super) fn scopes(self) -> impl Iterator<Item = &'a str> {
        let scope = if self.scope.is_empty() { "email profile" } else { self.scope };
        scope.split_whitespace().filter(|scope| *scope != "openid")
    }

    /// Returns true if both ask for the same scopes and response mode.
    pub(crate) fn has_request_of(self, other: Client<'_>) -> bool {
        self.scope == other.scope && self.uses_form_post == other.uses_form_post
    }

    /// Returns the URL to which the provider sends people back. Each has its own, so no answer passes for another's.
    pub(crate) fn redirect_url(self, identity: &Identity) -> String {
        let area = if self.social.is_some() { "social" } else { "directories" };
        format!("{}/{area}/{}/return", identity.public_url, self.id)
    }

    pub(super) fn kind(self) -> Result<IssuerKind, Malformed> {
        match self.social {
            Some(Preset::Google) => Ok(IssuerKind::Google),
            Some(Preset::Microsoft) => Ok(IssuerKind::Entra),
            Some(Preset::Unspecified) | None => IssuerKind::of(self.issuer),
        }
    }

    /// Returns true for Microsoft's shared endpoint, behind which each tenant has its own issuer.
    pub(crate) fn has_tenants(self) -> bool {
        self.social == Some(Preset::Microsoft)
    }

    /// Returns true if the parameter `iss` of a response names this provider.
    pub(super) fn is_named_by(self, iss: &str) -> bool {
        let tenant = iss.rsplit('/').nth(1).filter(|_| self.has_tenants());
        iss == self.issuer || tenant.is_some_and(|it| tenant_issuer(self.issuer, it) == iss)
    }
}

impl<'a> From<&'a directory::Model> for Client<'a> {
    fn from(row: &'a directory::Model) -> Self {
        Self {
            id: row.id,
            social: None,
            root: row.root_id,
            issuer: row.issuer(),
            client_id: &row.client_id,
            client_secret: &row.client_secret,
            client_secret_expires_on: &row.client_secret_expires_on,
            is_secret_refused: row.is_secret_refused,
            authorities: &row.authorities,
            scope: &row.scope,
            uses_form_post: row.uses_form_post,
            trusts_mfa: row.trusts_mfa,
            has_sent_token: row.has_address_claim.is_some(),
            last_failure_at: row.last_failure_at,
        }
    }
}

impl<'a> From<&'a social_provider::Model> for Client<'a> {
    fn from(row: &'a social_provider::Model) -> Self {
        Self {
            id: row.id,
            social: Some(row.preset()),
            root: None,
            issuer: &row.issuer,
            client_id: &row.client_id,
            client_secret: &row.client_secret,
            client_secret_expires_on: &row.client_secret_expires_on,
            is_secret_refused: row.is_secret_refused,
            authorities: &row.authorities,
            scope: &row.scope,
            uses_form_post: row.uses_form_post,
            trusts_mfa: false,
            has_sent_token: row.has_sent_token,
            last_failure_at: row.last_failure_at,
        }
    }
}
