//! The claim `organisations` of JWT access tokens. It has one form for people and for service accounts.

use api::identity::v1::SignInOrganisation;
use kernel::{Uuid, parse_id};
use serde_json::{Value, json};

use super::{
    client::{self, Client},
    terms::GrantTerms,
};
use crate::{Identity, entity::client_session, error::Error};

/// Size of the claim `organisations` in an access token. Many proxies refuse a header above 8 KiB.
const MAX_ORGANISATIONS_BYTES: usize = 4 * 1024;

/// The access of a token's subject to the application in `aud`.
#[derive(Default)]
pub(super) struct OrganisationsClaim {
    pub entries: Vec<SignInOrganisation>,
    /// True if `entries` leaves organisations out.
    pub has_more: bool,
}

impl OrganisationsClaim {
    pub(super) fn of(audience: &Client) -> Self {
        Self { entries: audience.organisations(), has_more: audience.has_more_access }
    }

    /// Adds the entries that fit to the claims of a token, and `more_organisations` if that leaves some out.
    ///
    /// Attributes get only the room that the entries leave. `more_attributes` says that an entry lacks its own.
    pub(super) fn add_to(&self, claims: &mut Value) {
        let mut room = MAX_ORGANISATIONS_BYTES;
        let mut reserve = |bytes: usize| {
            let fits = bytes <= room;
            if fits {
                room -= bytes;
            }
            fits
        };
        let size = |entry: &Value| entry.to_string().len() + 1;
        let mut entries: Vec<_> =
            self.entries.iter().map(to_json).take_while(|it| reserve(size(it))).collect();
        if self.has_more || entries.len() < self.entries.len() {
            claims["more_organisations"] = json!(true);
        }
        for (entry, organisation) in entries.iter_mut().zip(&self.entries) {
            let whole = with_attributes(entry.clone(), organisation);
            if reserve(size(&whole) - size(entry)) {
                *entry = whole;
            } else {
                claims["more_attributes"] = json!(true);
            }
        }
        claims["organisations"] = Value::Array(entries);
    }
}

/// The organisation that an introspection asks about, if any. Only the access there is read, not a whole tree.
#[derive(Clone, Copy, Default)]
pub(super) struct NamedOrganisation(Option<Uuid>);

impl NamedOrganisation {
    /// An API passes on what its caller has sent, so a malformed identifier is an unknown one.
    pub(super) fn parse(id: &str) -> Self {
        Self((!id.is_empty()).then(|| parse_id(id).unwrap_or(Uuid::max())))
    }

    /// Limits the terms of a token to this organisation. A token for one organisation never gains another.
    pub(super) fn narrow(self, terms: GrantTerms) -> GrantTerms {
        GrantTerms { organisation: terms.organisation.or(self.0), ..terms }
    }

    /// Returns a client that was read with [`Self::narrow`], if it admits the token with these terms.
    ///
    /// Naming an organisation changes neither this verdict nor the flat roles. If the access there does not settle
    /// them, a remote call reads all access. A service account's token has no `sign_in`.
    pub(super) async fn admit(
        self,
        identity: &Identity,
        mut client: Client,
        terms: GrantTerms,
        sign_in: Option<&client_session::Model>,
        admits: impl Fn(&Client) -> bool + Send,
    ) -> Result<Option<Client>, Error> {
        let is_admitted = admits(&client);
        let has_flat_roles = !client.access.is_empty() && !client.application.organisation_needed;
        if self.narrow(terms) == terms || is_admitted && has_flat_roles {
            return Ok(is_admitted.then_some(client));
        }
        let whole = Box::pin(client::find(identity, terms.request())).await?;
        let Some(mut whole) = whole.filter(admits) else { return Ok(None) };
        if let Some(sign_in) = sign_in {
            whole.retain_access_of(sign_in);
        }
        client.roles = whole.roles;
        client.policy = whole.policy;
        Ok(Some(client))
    }

    /// Removes the entry of a token that is for another organisation.
    pub(super) fn filter(self, mut claim: OrganisationsClaim) -> OrganisationsClaim {
        if let Some(id) = self.0.map(|id| id.to_string()) {
            claim.entries.retain(|it| it.id == id);
        }
        claim
    }
}

/// Converts an entry to the form that it has in userinfo, without its attributes.
fn to_json(organisation: &SignInOrganisation) -> Value {
    let SignInOrganisation {
        id,
        display_name,
        roles,
        external_id,
        permissions,
        root_id,
        inherited_from,
        ..
    } = organisation;
    let mut entry = json!({
        "id": id,
        "display_name": display_name,
        "roles": roles,
        "permissions": permissions,
    });
    for (name, text) in
        [("root_id", root_id), ("external_id", external_id), ("inherited_from", inherited_from)]
    {
        if !text.is_empty() {
            entry[name] = json!(text);
        }
    }
    entry
}

fn with_attributes(mut entry: Value, organisation: &SignInOrganisation) -> Value {
    for (name, attributes) in [
        ("member_attributes", &organisation.member_attributes),
        ("organisation_attributes", &organisation.organisation_attributes),
    ] {
        if !attributes.is_empty() {
            entry[name] = json!(attributes);
        }
    }
    entry
}
