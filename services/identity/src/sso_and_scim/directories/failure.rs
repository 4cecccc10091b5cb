use std::{error::Error as StdError, iter};

use api::identity::v1::DirectoryFailure;

use super::provider::Client;
use crate::{
    Identity,
    entity::{directory, directory_conflict, social_provider},
};

/// A failed sign-in at a directory or a social provider.
#[derive(Clone, Debug)]
pub(crate) struct Failure {
    /// The cause as the person may learn it.
    pub cause: DirectoryFailure,
    /// The exact reason, for the operator. It names no person, and has no secret.
    pub reason: String,
    /// For the person only, never for the log.
    pub mismatch: Mismatch,
    /// For the directory's page.
    pub conflict: Option<Box<directory_conflict::Model>>,
}

/// The addresses of a sign-in by another person than the expected one.
#[derive(Clone, Debug, Default)]
pub(crate) struct Mismatch {
    pub expected_email: String,
    pub actual_email: String,
}

impl Failure {
    /// Creates a failure. A directory can choose parts of the reason, so it is cut to one short line.
    pub(super) fn new(cause: DirectoryFailure, reason: impl AsRef<str>) -> Self {
        Self {
            cause,
            reason: reason.as_ref().chars().filter(|it| !it.is_control()).take(400).collect(),
            mismatch: Mismatch::default(),
            conflict: None,
        }
    }

    /// Creates the failure of a person whose account is in doubt.
    pub(super) fn of_conflict(conflict: directory_conflict::Model) -> Self {
        let reason = format!(
            "the account {} may be another person's: see the directory's conflicts",
            conflict.account_id
        );
        Self {
            conflict: Some(Box::new(conflict)),
            ..Self::new(DirectoryFailure::AddressReused, reason)
        }
    }

    /// Creates the failure of a step, with the error and all its causes.
    pub(super) fn of(
        cause: DirectoryFailure,
        step: &str,
        error: &(dyn StdError + 'static),
    ) -> Self {
        let causes = iter::successors(Some(error), |it| (*it).source()).map(ToString::to_string);
        Self::new(cause, format!("{step}: {}", Vec::from_iter(causes).join(": ")))
    }

    /// Writes the reason into the log, and into the provider's row for its page. Counts the failure of a directory.
    pub(crate) async fn report(&self, identity: &Identity, client: Client<'_>) {
        let now = identity.clock.now();
        let stored = if client.social.is_some() {
            tracing::warn!(provider = %client.id, reason = self.reason, "a social sign-in failed");
            social_provider::set_failure(&identity.database, client.id, &self.reason, now).await
        } else {
            identity.directories.sign_ins.count(Err(self.cause));
            tracing::warn!(directory = %client.id, reason = self.reason, "an SSO sign-in failed");
            directory::set_failure(&identity.database, client.id, &self.reason, now).await
        };
        if let Err(error) = stored {
            tracing::warn!(%error, "the reason is not stored");
        }
    }
}
