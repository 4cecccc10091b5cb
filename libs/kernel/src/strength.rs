//! Authentication strength: the MFA level of a sign-in, in the claim `acr`.

/// The authentication strength of a sign-in. A greater value satisfies every smaller requirement.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Strength {
    /// A password alone.
    #[default]
    Password,
    /// A password, and a code by email or SMS.
    Code,
    /// A passkey, or a password and the code of an authenticator app (TOTP).
    Strong,
}

impl Strength {
    /// Every strength, the weakest first.
    pub const ALL: [Self; 3] = [Self::Password, Self::Code, Self::Strong];

    /// Returns the value of the claim `acr`: `1`, `2` or `3`.
    pub fn acr(self) -> &'static str {
        match self {
            Self::Password => "1",
            Self::Code => "2",
            Self::Strong => "3",
        }
    }

    /// Returns the strength that a value of the claim `acr` names.
    pub fn of_acr(acr: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|strength| strength.acr() == acr)
    }
}
