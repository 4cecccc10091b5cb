//! Converts the password and the second factors of a user.

use base64::{
    Engine,
    prelude::{BASE64_STANDARD, BASE64_STANDARD_NO_PAD},
};
use serde::Deserialize;
use serde_json::{Value, json};

use crate::{
    Secret, Totp,
    read::{Converted, quoted},
};

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(super) struct Credential {
    r#type: String,
    user_label: Option<String>,
    /// JSON inside a string.
    secret_data: Option<String>,
    /// JSON inside a string.
    credential_data: Option<String>,
    // Old versions of Keycloak write a password in these fields instead.
    hashed_salted_value: Value,
    salt: Value,
    algorithm: Value,
    hash_iterations: Value,
}

/// `is_federated` is true for a user from LDAP, or another storage provider.
pub(super) fn convert(credentials: &[Credential], is_federated: bool, converted: &mut Converted) {
    let Converted { person, losses } = converted;
    let has_hash = |it: &Credential| it.secret_data.is_some() || it.hashed_salted_value.is_string();
    let password = credentials.iter().find(|it| it.r#type == "password" && has_hash(it));
    match password.map(Credential::password_hash) {
        Some(Ok(hash)) => person.password_hash = Secret(hash),
        Some(Err(reason)) => losses.push(format!("the password is lost: {reason}")),
        None if is_federated => {
            losses
                .push("the password is lost: it lives in LDAP or another user storage".to_owned());
        }
        None if credentials.iter().any(|it| it.r#type == "password") => {
            losses.push("the password is lost: the export has no hash".to_owned());
        }
        None => {}
    }
    let mut has_recovery_codes = false;
    for credential in credentials {
        match credential.r#type.as_str() {
            "password" | "password-history" | "kerberos" => {}
            "otp" => match credential.totp() {
                Ok(totp) => person.totp.push(totp),
                Err(factor) => person.lost_factors.push(factor.to_owned()),
            },
            "webauthn" | "webauthn-passwordless" => person.lost_factors.push("passkey".to_owned()),
            "recovery-authn-codes" => has_recovery_codes = true,
            // Plug-ins add factors, such as codes by SMS.
            other => person.lost_factors.push(format!("credential {}", quoted(other))),
        }
    }
    if has_recovery_codes && person.totp.is_empty() {
        person.lost_factors.push("recovery codes".to_owned());
    } else if has_recovery_codes {
        losses.push("the recovery codes are lost".to_owned());
    }
    person.lost_factors.sort();
    person.lost_factors.dedup();
}

impl Credential {
    /// Returns a PHC string, or a hash of bcrypt.
    fn password_hash(&self) -> Result<String, String> {
        let secret = match self.secret_data.as_deref() {
            None => json!({ "value": self.hashed_salted_value, "salt": self.salt }),
            text => inner(text),
        };
        let data = match self.credential_data.as_deref() {
            None => json!({ "algorithm": self.algorithm, "hashIterations": self.hash_iterations }),
            text => inner(text),
        };
        let malformed = "its hash is malformed";
        let iterations = data["hashIterations"].as_u64().ok_or(malformed);
        let function = match data["algorithm"].as_str().ok_or(malformed)? {
            // The plug-in keeps the cost and the salt inside the value.
            "bcrypt" => {
                let hash = secret["value"].as_str().filter(|it| !it.is_empty());
                return Ok(hash.ok_or(malformed)?.to_owned());
            }
            "pbkdf2" => format!("pbkdf2-sha1$i={}", iterations?),
            name @ ("pbkdf2-sha256" | "pbkdf2-sha512") => format!("{name}$i={}", iterations?),
            "argon2" => argon2(&data["additionalParameters"], iterations?).ok_or(malformed)?,
            other => return Err(format!("its algorithm {} is unknown", quoted(other))),
        };
        let unpadded = |field: &str| {
            let bytes = secret[field].as_str().and_then(|it| BASE64_STANDARD.decode(it).ok());
            bytes.map(|bytes| BASE64_STANDARD_NO_PAD.encode(bytes)).ok_or(malformed)
        };
        Ok(format!("${function}${}${}", unpadded("salt")?, unpadded("value")?))
    }

    /// Returns the app, or the name of a factor that Usher does not have.
    fn totp(&self) -> Result<Totp, &'static str> {
        let secret = inner(self.secret_data.as_deref());
        let data = inner(self.credential_data.as_deref());
        let malformed = "malformed OTP";
        let key = secret["value"].as_str().filter(|key| !key.is_empty()).ok_or(malformed)?;
        match data["subType"].as_str() {
            Some("totp") => {}
            Some("hotp") => return Err("HOTP"),
            _ => return Err(malformed),
        }
        if data["digits"] != 6 || data["period"] != 30 || data["algorithm"] != "HmacSHA1" {
            return Err("TOTP with other settings than 6 digits, 30 seconds and SHA-1");
        }
        let display_name = self.user_label.clone().unwrap_or_default();
        match data["secretEncoding"].as_str() {
            None => Ok(Totp::new(key.as_bytes(), display_name)),
            Some(encoding) if encoding.eq_ignore_ascii_case("BASE32") => {
                Ok(Totp { secret: Secret(key.to_owned()), display_name })
            }
            Some(_) => Err(malformed),
        }
    }
}

/// Parses JSON inside a string. Anything else has no fields.
fn inner(text: Option<&str>) -> Value {
    text.and_then(|text| serde_json::from_str(text).ok()).unwrap_or_default()
}

/// Returns the name and the parameters in a PHC string. Keycloak has each parameter as a list of one string.
fn argon2(parameters: &Value, iterations: u64) -> Option<String> {
    let parameter = |name: &str| parameters[name][0].as_str();
    let variant = parameter("type").filter(|it| ["id", "i", "d"].contains(it))?;
    let version = match parameter("version")? {
        "1.3" => 19,
        "1.0" => 16,
        _ => return None,
    };
    let memory: u64 = parameter("memory")?.parse().ok()?;
    let lanes: u64 = parameter("parallelism")?.parse().ok()?;
    Some(format!("argon2{variant}$v={version}$m={memory},t={iterations},p={lanes}"))
}
