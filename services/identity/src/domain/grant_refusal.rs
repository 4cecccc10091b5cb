/// Why a code or a refresh token gets no tokens. Only the log says it, so that a thief learns nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum GrantRefusal {
    /// Usher has not issued it, or has deleted its sign-in.
    Unknown,
    WrongClient,
    WrongRedirectUrl,
    WrongVerifier,
    Expired,
    /// The application or the person has revoked it, or an earlier refusal has.
    Revoked,
    /// The person's session has ended, or their account is not active.
    SignedOut,
    /// It was used before, so the sign-in ends.
    Reused,
    /// Later refreshes have overtaken this one. The sign-in goes on.
    Overtaken,
    /// The person has lost their access, their sign-in is too weak now, or a scope is no longer allowed.
    AccessLost,
    /// The default API was listed after the person's consent.
    NoConsent,
}

impl GrantRefusal {
    /// Returns the word for the log and the metric.
    pub(crate) fn as_str(self) -> &'static str {
        match self {
            Self::Unknown => "unknown",
            Self::WrongClient => "wrong_client",
            Self::WrongRedirectUrl => "wrong_redirect_url",
            Self::WrongVerifier => "wrong_verifier",
            Self::Expired => "expired",
            Self::Revoked => "revoked",
            Self::SignedOut => "signed_out",
            Self::Reused => "reused",
            Self::Overtaken => "overtaken",
            Self::AccessLost => "access_lost",
            Self::NoConsent => "no_consent",
        }
    }
}
