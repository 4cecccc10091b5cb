//! The claim `organisations` of JWT access tokens. It has one form for people and for service accounts.

use api::identity::v1::SignInOrganisation;
use kernel::Uuid;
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

    /// Returns the claim for a sign-in that `holder` admits. `None` without the setting, or without an audience.
    ///
    /// It leaves out the access for which the sign-in is too weak. A separate API takes a remote call, with the
    /// `terms` by which `holder` was read.
    pub(super) async fn of_person(
        identity: &Identity,
        holder: &mut Client,
        session: &client_session::Model,
        terms: GrantTerms,
        audience: Option<Uuid>,
    ) -> Result<Option<Self>, Error> {
        let audience = audience.filter(|_| holder.application.organisations_claim);
        let Some(audience) = audience else { return Ok(None) };
        let claim = |client: &mut Client| {
            client.retain_access_of(session);
            Self::of(client)
        };
        if audience == holder.id {
            return Ok(Some(claim(holder)));
        }
        let request = GrantTerms { application: audience, ..terms }.request();
        let mut api = client::find(identity, request).await?;
        Ok(Some(api.as_mut().map(claim).unwrap_or_default()))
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
