use std::{fmt::Display, io::ErrorKind};

use ldap3::{LdapError, LdapResult};

/// The codes with which Active Directory explains `invalidCredentials`, except that of a wrong password.
const ACCOUNT_STATES: [(&str, &str); 7] = [
    ("data 530,", "may not sign in at this time"),
    ("data 531,", "may not sign in from this machine"),
    ("data 532,", "has an expired password"),
    ("data 533,", "is disabled"),
    ("data 701,", "has expired"),
    ("data 773,", "must change its password"),
    ("data 775,", "is locked out"),
];

/// The kind of fix that a failed search needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LdapCause {
    Outage,
    Tls,
    Credentials,
    Settings,
}

impl LdapCause {
    /// Returns the value of `metadata.cause`.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Outage => "outage",
            Self::Tls => "tls",
            Self::Credentials => "credentials",
            Self::Settings => "settings",
        }
    }

    pub(crate) fn hint(self) -> &'static str {
        match self {
            Self::Outage => "start the LDAP server, or correct ldap_url",
            Self::Tls => {
                "use ldaps:// with the name in the server's certificate, and add its CA certificate to authorities"
            }
            Self::Credentials => {
                "correct ldap_bind_name and ldap_password, or repair that account in the directory"
            }
            Self::Settings => {
                "correct ldap_base or ldap_filter, or let the account read the attribute mail"
            }
        }
    }

    pub(crate) fn because(self, reason: impl Display) -> LdapFailure {
        LdapFailure { cause: self, reason: reason.to_string() }
    }
}

/// A failed search.
#[derive(Debug)]
pub(crate) struct LdapFailure {
    pub cause: LdapCause,
    /// The details for the operator. They leave out the server's own text, which can repeat the query.
    pub reason: String,
}

impl LdapFailure {
    pub(super) fn of_connection(error: LdapError) -> Self {
        match error {
            LdapError::LdapResult { result } => LdapCause::Tls
                .because(format!("the LDAP server refuses StartTLS (code {})", result.rc)),
            LdapError::Io { source } if source.kind() == ErrorKind::InvalidData => {
                LdapCause::Tls.because(format!("TLS with the LDAP server fails: {source}"))
            }
            error => error.into(),
        }
    }

    /// Explains a result code of RFC 4511, section 4.1.9.
    pub(super) fn of_bind(result: LdapResult) -> Self {
        if ![19, 32, 34, 48, 49, 53].contains(&result.rc) {
            return Self::of_code(result.rc);
        }
        let state = ACCOUNT_STATES.iter().find(|(code, _)| result.text.contains(code));
        let state = match state {
            Some((_, state)) => state,
            None if result.rc == 49 => "has another name or password",
            None => "is refused",
        };
        LdapCause::Credentials.because(format!("the bind account {state} (code {})", result.rc))
    }

    pub(super) fn of_code(code: u32) -> Self {
        let (cause, reason) = match code {
            8 | 13 => (LdapCause::Tls, "requires TLS"),
            10 | 32 | 34 => (LdapCause::Settings, "does not have ldap_base"),
            50 => (LdapCause::Settings, "does not let the bind account search"),
            51 | 52 | 80 => (LdapCause::Outage, "is busy or unavailable"),
            _ => (LdapCause::Settings, "refuses the request"),
        };
        cause.because(format!("the LDAP server {reason} (code {code})"))
    }
}

impl From<LdapError> for LdapFailure {
    fn from(error: LdapError) -> Self {
        LdapCause::Outage.because(format!("the connection to the LDAP server fails: {error}"))
    }
}
