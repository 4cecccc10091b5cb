//! MFA authenticators: authenticator apps (TOTP), passkeys (WebAuthn) and recovery codes.

pub(crate) mod changes;
pub(crate) mod passkey;
pub(crate) mod recovery_codes;
pub(crate) mod totp;
