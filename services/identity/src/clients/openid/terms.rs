//! The facts of a sign-in that never change.
//!
//! With them in memory, a call asks the organisation service while it reads the sign-in. They never decide an answer.

use std::{collections::HashMap, sync::RwLock};

use api::organisation::v1::GetClientRequest;
use kernel::{Sealed, Uuid};

use super::claims_by_scope;
use crate::entity::client_session;

/// The number of sign-ins at which the cache is cleared. They take about 4 MB.
const CACHE_CAPACITY: usize = 50_000;

/// The facts of a sign-in that decide the request to the organisation service.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct GrantTerms {
    pub application: Uuid,
    pub user: Uuid,
    pub organisation: Option<Uuid>,
    /// True if userinfo has the roles. The scope `organisations` includes them.
    pub has_roles: bool,
}

impl GrantTerms {
    pub(super) fn of(session: &client_session::Model) -> Self {
        Self {
            application: session.application_id,
            user: session.user_id,
            organisation: session.organisation_id,
            has_roles: claims_by_scope::contain(&session.scope, &session.claims, "roles"),
        }
    }

    /// Returns the request for the person's access to the application.
    pub(super) fn request(self) -> GetClientRequest {
        GetClientRequest {
            client_id: self.application.to_string(),
            client_secret: String::new(),
            user_id: self.user.to_string(),
            organisation_id: self.organisation.map(|id| id.to_string()).unwrap_or_default(),
            access_only: true,
            query: String::new(),
        }
    }
}

/// The terms of recently used sign-ins.
#[derive(Default)]
pub(super) struct TermsCache(RwLock<HashMap<Uuid, GrantTerms>>);

impl TermsCache {
    pub(super) fn get(&self, token: Option<Sealed>) -> Option<GrantTerms> {
        self.0.read().ok()?.get(&token?.id).copied()
    }

    /// Remembers the terms of a sign-in, or forgets them.
    pub(super) fn set(&self, id: Uuid, terms: Option<GrantTerms>) {
        let Ok(mut known) = self.0.write() else { return };
        if known.len() >= CACHE_CAPACITY {
            known.clear();
        }
        match terms {
            Some(terms) => known.insert(id, terms),
            None => known.remove(&id),
        };
    }
}
