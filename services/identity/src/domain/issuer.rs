use kernel::{Malformed, parse_id};

/// The hosts of Entra ID, in all its clouds.
const ENTRA_HOSTS: [&str; 6] = [
    "login.microsoftonline.com",
    "login.microsoftonline.us",
    "login.partner.microsoftonline.cn",
    "login.chinacloudapi.cn",
    "login.windows.net",
    "sts.windows.net",
];

/// The tenant of all personal Microsoft accounts.
const PERSONAL_TENANT: &str = "9188040d-6c67-4c5b-b112-36a304b66dad";

/// The end of the issuer that all of Microsoft's tenants share.
pub(crate) const SHARED_ENDPOINT: &str = "/common/v2.0";

/// Returns the issuer of one tenant behind Microsoft's shared issuer.
pub(crate) fn tenant_issuer(shared: &str, tenant: &str) -> String {
    format!("{}/{tenant}/v2.0", shared.trim_end_matches(SHARED_ENDPOINT))
}

/// Returns true for an issuer at one of Okta's own domains.
pub(crate) fn is_okta(issuer: &str) -> bool {
    let host = issuer.split('/').nth(2).unwrap_or_default().to_ascii_lowercase();
    [".okta.com", ".oktapreview.com", ".okta-emea.com"].iter().any(|end| host.ends_with(end))
}

/// The kind of a provider. It decides which claims name a person, and vouch for their address.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum IssuerKind {
    Standard,
    /// One tenant of Entra ID. Its issuers end with `/TENANT-ID/v2.0`.
    Entra,
    Google,
}

impl IssuerKind {
    /// Returns the kind of an issuer.
    ///
    /// Errors: an issuer of Entra ID that is not that of one tenant. `common` would let every tenant in.
    pub(crate) fn of(issuer: &str) -> Result<Self, Malformed> {
        let issuer = issuer.to_ascii_lowercase();
        let parts: Vec<_> = issuer.split('/').skip(2).collect();
        let host = parts.first().and_then(|it| it.split(':').next()).unwrap_or_default();
        let refusal =
            Malformed("the issuer of one tenant: https://login.microsoftonline.com/TENANT-ID/v2.0");
        match *parts {
            [_, tenant, "v2.0"] if parse_id(tenant).is_ok() && tenant != PERSONAL_TENANT => {
                Ok(Self::Entra)
            }
            [_, PERSONAL_TENANT | "common" | "organizations" | "consumers", "v2.0", ..] => {
                Err(refusal)
            }
            _ if ENTRA_HOSTS.contains(&host) => Err(refusal),
            _ if host == "accounts.google.com" => Ok(Self::Google),
            _ => Ok(Self::Standard),
        }
    }

    /// Returns the claim that names a person for ever. Entra's `sub` changes with the client.
    pub(crate) fn subject_claim(self) -> &'static str {
        if self == Self::Entra { "oid" } else { "sub" }
    }

    /// Returns the claim that vouches for the address.
    pub(crate) fn address_claim(self) -> &'static str {
        if self == Self::Entra { "xms_edov" } else { "email_verified" }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn t36_entra_is_accepted_only_with_the_issuer_of_one_tenant() {
        let tenant = "72f988bf-86f1-41af-91ab-2d7cd011db47";
        let at_entra =
            |path: &str| IssuerKind::of(&format!("https://Login.MicrosoftOnline.com/{path}"));
        assert_eq!(at_entra(&format!("{tenant}/v2.0")), Ok(IssuerKind::Entra));
        for wrong in
            ["common", "organizations", "consumers", "{tenantid}", "example.com", PERSONAL_TENANT]
        {
            for end in ["", "/v2.0", "/v2.0/"] {
                assert!(at_entra(&format!("{wrong}{end}")).is_err(), "{wrong}{end}");
            }
        }
        assert!(at_entra(tenant).is_err());
        assert!(IssuerKind::of("https://login.example/common/v2.0").is_err());
        assert_eq!(IssuerKind::of("https://id.example/realms/common"), Ok(IssuerKind::Standard));
        assert_eq!(IssuerKind::of("https://accounts.google.com"), Ok(IssuerKind::Google));
    }
}
