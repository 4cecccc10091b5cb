use api::identity::v1::ChallengeState;
use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use kernel::{Fields, Locale, Malformed, Sealed, Uuid, parse_id, sha256};
use sea_orm::{EntityTrait, IntoActiveModel};
use serde::{Deserialize, Serialize};

use crate::{
    Identity,
    authentication::sign_in::social_linking::SocialLogin,
    entity::ticket::{self, Purpose},
    error::Error,
    foundation::keys::encryption,
};

/// Size of the `return_state` of an SSO or social sign-in.
pub(crate) const MAX_RETURN_STATE_BYTES: usize = 32_000;
/// Internal: size of a `return_state` that fits into the headers of an error.
const MAX_STATE_IN_ERROR_BYTES: usize = 8_000;

/// A sign-in while the browser is at the identity provider. It is stored as a ticket, encrypted because of its link.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct PendingAuthorisation {
    pub id: Uuid,
    /// The directory, or the social provider.
    pub directory: Uuid,
    /// The link of the invitation with which it began. May be empty.
    pub link_token: String,
    /// The session of a person who wants to connect their account.
    pub session: Option<Uuid>,
    /// The token of a challenge in which a social sign-in proves the holder of an account. May be empty.
    #[serde(default)]
    pub challenge_token: String,
    /// The session of the platform owner, if this is a trial sign-in.
    pub trial_session: Option<Uuid>,
    pub application: Option<Uuid>,
    pub prompt_login: bool,
    /// The greatest age of the sign-in at the directory, in seconds.
    pub max_age: Option<u32>,
    /// The time of the request, in seconds since 1970.
    pub began_at: i64,
    pub locale: String,
    pub return_state: String,
    /// The identity that a social provider has returned, while the person is asked about its address.
    pub unconfirmed: Option<SocialLogin>,
    /// The outcome of a SAML provider's response, until the browser has shown its cookie.
    pub saml_answer: Option<SamlAnswer>,
}

/// A SAML response after its verification.
#[derive(Serialize, Deserialize)]
pub(crate) struct SamlAnswer {
    pub outcome: Result<saml::Assertion, saml::Refusal>,
    /// The hash of the entity ID and the certificates that have decided that.
    pub provider_hash: [u8; 32],
}

/// The fields that the requests for an SSO sign-in and for a social one share.
pub(crate) struct AuthorisationRequest {
    pub application_id: String,
    pub prompt_login: bool,
    pub max_age_seconds: Option<i64>,
    pub locale: String,
    pub return_state: String,
}

impl AuthorisationRequest {
    /// Parses the fields into a new sign-in. `None` after a violation.
    pub(crate) fn read(
        self,
        identity: &Identity,
        fields: &mut Fields,
    ) -> Option<PendingAuthorisation> {
        let Self { application_id, prompt_login, max_age_seconds, locale, return_state } = self;
        let application = fields.read_optional("application_id", &application_id, parse_id);
        let locale = fields.read("locale", Locale::parse(&locale));
        let max_age = max_age_seconds.map(u32::try_from).transpose();
        let max_age =
            fields.read("max_age", max_age.map_err(|_| Malformed("zero or more seconds")));
        if return_state.len() > MAX_RETURN_STATE_BYTES {
            fields.reject("return_state", Malformed("at most 32,000 bytes"));
            return None;
        }
        let max_age = max_age?;
        Some(PendingAuthorisation {
            id: identity.clock.new_id(),
            application: application?,
            prompt_login,
            // Only `max_age` obliges the provider to say when the person has signed in.
            max_age: if prompt_login { Some(0) } else { max_age },
            began_at: identity.clock.now().timestamp(),
            locale: locale?.into(),
            return_state,
            ..PendingAuthorisation::default()
        })
    }
}

impl PendingAuthorisation {
    /// Stores the pending authorisation for the browser that has this secret.
    pub(crate) async fn store(
        &self,
        identity: &Identity,
        browser_token: &str,
    ) -> Result<(), Error> {
        self.insert(identity, hash(browser_token)).await
    }

    async fn insert(&self, identity: &Identity, browser_hash: String) -> Result<(), Error> {
        let json = serde_json::to_vec(self).map_err(|error| Error::Internal(error.to_string()))?;
        let state = URL_SAFE_NO_PAD.encode(encryption::encrypt(
            &identity.directories.secret_key,
            self.id,
            json,
        )?);
        let row =
            ticket::Model::new(self.id, Purpose::Directory, browser_hash, identity.clock.now());
        // An unconfirmed identity is erased with its account.
        let user_id = self.unconfirmed.as_ref().map(|it| it.link.user_id);
        let row = ticket::Model {
            state,
            user_id,
            // A ticket with an application is kept for a day, but a person's attributes should not be.
            application_id: self.application_to_return_to().filter(|_| self.saml_answer.is_none()),
            ..row
        };
        let insert = ticket::Entity::insert(row.into_active_model());
        insert.exec_without_returning(identity.database.write()).await?;
        Ok(())
    }

    /// Returns the pending authorisation that an answer belongs to, and deletes it. Of several simultaneous calls, one
    /// succeeds.
    ///
    /// Errors: it is over, or began in another browser. Otherwise a link could sign people in to a stranger's account.
    pub(crate) async fn take(
        identity: &Identity,
        state: &str,
        browser_token: &str,
    ) -> Result<Self, Error> {
        let (row, pending) = Self::load(identity, state).await?;
        let is_own = row.address == hash(browser_token);
        // An answer that has reached another browser must not wait until the one that began learns its secret.
        if !is_own && pending.saml_answer.is_none() {
            return Err(pending.into_refusal());
        }
        let is_taken = consume(identity, &row).await?;
        if is_own && is_taken { Ok(pending) } else { Err(pending.into_refusal()) }
    }

    /// Ends a sign-in that waits for a directory's SAML response, and stores its answer under a new `state`.
    ///
    /// The response comes without cookies, and the first `state` is known to the browser that began. If that could
    /// finish the sign-in, its user would only have to get a colleague to open the provider's URL.
    pub(super) async fn answer(
        identity: &Identity,
        state: &str,
        directory: Uuid,
        verify: impl AsyncFnOnce(&Self) -> Result<SamlAnswer, Error>,
    ) -> Result<String, Error> {
        let (row, pending) = Self::load(identity, state).await?;
        let is_waiting = pending.directory == directory && pending.saml_answer.is_none();
        if !is_waiting || !consume(identity, &row).await? {
            return Err(Error::ChallengeInvalid);
        }
        let saml_answer = Some(verify(&pending).await?);
        let answered = Self { id: identity.clock.new_id(), saml_answer, ..pending };
        answered.insert(identity, row.address).await?;
        Ok(answered.state(identity))
    }

    async fn load(identity: &Identity, state: &str) -> Result<(ticket::Model, Self), Error> {
        let id = identity.directories.state_key.open(state).ok_or(Error::ChallengeInvalid)?.id;
        let row = ticket::Entity::find_by_id(id).one(identity.database.read()).await?;
        let row = row.ok_or(Error::ChallengeInvalid)?;
        let json = URL_SAFE_NO_PAD
            .decode(&row.state)
            .ok()
            .and_then(|it| encryption::decrypt(&identity.directories.secret_key, id, &it));
        let pending = json.and_then(|json| serde_json::from_slice(&json).ok());
        Ok((row, pending.ok_or(Error::ChallengeInvalid)?))
    }

    /// Returns the application, if any browser may learn the `return_state`. That of another sign-in may hold an
    /// invitation's link or a typed form.
    fn application_to_return_to(&self) -> Option<Uuid> {
        let fits = self.return_state.len() <= MAX_STATE_IN_ERROR_BYTES;
        self.application.filter(|_| fits && self.link_token.is_empty())
    }

    fn into_refusal(self) -> Error {
        match self.application_to_return_to() {
            Some(_) => Error::SsoSignInOver(self.return_state),
            None => Error::ChallengeInvalid,
        }
    }

    pub(crate) fn state(&self, identity: &Identity) -> String {
        identity.directories.state_key.seal(Sealed { id: self.id, generation: 1 })
    }

    pub(super) fn nonce(&self, identity: &Identity) -> String {
        self.derive(identity, 1)
    }

    /// Returns the verifier for PKCE (RFC 7636).
    pub(super) fn verifier(&self, identity: &Identity) -> String {
        self.derive(identity, 2)
    }

    fn derive(&self, identity: &Identity, generation: i32) -> String {
        URL_SAFE_NO_PAD
            .encode(identity.directories.nonce_key.secret(Sealed { id: self.id, generation }))
    }
}

/// Deletes a ticket that has not expired. Returns false if it has, or if another call was first.
async fn consume(identity: &Identity, row: &ticket::Model) -> Result<bool, Error> {
    if row.state_at(identity.clock.now()) != ChallengeState::Pending {
        return Ok(false);
    }
    let deleted = ticket::Entity::delete_by_id(row.id).exec(identity.database.write()).await?;
    Ok(deleted.rows_affected == 1)
}

fn hash(browser_token: &str) -> String {
    URL_SAFE_NO_PAD.encode(sha256(browser_token.as_bytes()))
}
