//! Makes the entries of the sign-in history, and puts them into the buffer.

use api::identity::v1::SignInOutcome;
use kernel::Uuid;

use crate::{
    Identity,
    authentication::sessions::methods::{Method, Methods},
    entity::{session, sign_in, user},
    error::Error,
    foundation::device::{Device, network::ClientNetwork},
};

/// Returns the outcome that a refusal means for a sign-in. `None` if the sign-in goes on, or if Usher has failed.
pub(crate) fn outcome_of(error: &Error, user: &user::Model) -> Option<SignInOutcome> {
    Some(match error {
        Error::CredentialsInvalid if user.status == user::Status::Invited => {
            SignInOutcome::NotEnrolled
        }
        Error::CredentialsInvalid if user.needs_directory() => SignInOutcome::SsoRequired,
        Error::CredentialsInvalid => SignInOutcome::WrongPassword,
        Error::TooManyAttempts { .. } => SignInOutcome::LockedOut,
        Error::AccountSuspended => SignInOutcome::Suspended,
        Error::PasswordChangeRequired => SignInOutcome::PasswordChangeRequired,
        Error::EmailDisputed => SignInOutcome::EmailDisputed,
        Error::DirectoryRequired | Error::NoOwnWayIn => SignInOutcome::SsoRequired,
        _ => return None,
    })
}

impl Identity {
    /// Records the sign-in with which a session has begun. Call this after the commit.
    pub(crate) fn record_sign_in(&self, session: &session::Model, device: &Device) {
        let entry = self.entry_of(session, SignInOutcome::Succeeded);
        self.sign_ins.push(sign_in::Model { network: network_of(device), ..entry });
    }

    /// Records that an application has asked to sign in the person of a session.
    pub(crate) fn record_application_sign_in(
        &self,
        session: &session::Model,
        (id, name): (Uuid, &str),
        outcome: SignInOutcome,
    ) {
        self.sign_ins.push(sign_in::Model {
            application_id: Some(id),
            application_name: name.to_owned(),
            ..self.entry_of(session, outcome)
        });
    }

    /// Records a failed sign-in.
    pub(crate) fn record_failure(
        &self,
        user_id: Uuid,
        device: &Device,
        method: Option<Method>,
        outcome: SignInOutcome,
    ) {
        let mut methods = Methods::default();
        method.into_iter().for_each(|method| methods.add(method));
        self.sign_ins.push(sign_in::Model {
            user_id,
            attempted_at: self.clock.now(),
            attempts: 1,
            outcome: outcome.into(),
            methods: methods.to_string(),
            device_name: device.name.clone(),
            device_number: self.known_device(device, user_id),
            network: network_of(device),
            ..Default::default()
        });
    }

    /// Returns the number of a device on which this user has signed in before.
    pub(crate) fn known_device(&self, device: &Device, user_id: Uuid) -> Option<i32> {
        let known = self.device_key(device.is_browser).open(&device.token)?;
        (known.id == user_id).then_some(known.generation)
    }

    fn entry_of(&self, session: &session::Model, outcome: SignInOutcome) -> sign_in::Model {
        sign_in::Model {
            user_id: session.user_id,
            attempted_at: self.clock.now(),
            attempts: 1,
            outcome: outcome.into(),
            methods: session.methods.clone(),
            device_name: session.device_name.clone(),
            ..Default::default()
        }
    }
}

fn network_of(device: &Device) -> String {
    if device.from == ClientNetwork::PLATFORM { String::new() } else { device.from.to_string() }
}
