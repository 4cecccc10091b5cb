//! The claims about a person, in the JSON form that applications get.

use std::collections::BTreeMap;

use api::identity::v1::{GetUserInfoResponse, SignInOrganisation};
use serde::Serialize;

/// The claims about a person (OpenID Connect Core, section 5.1). Unknown ones are left out.
#[derive(Serialize)]
pub struct UserInfo {
    sub: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    name: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    given_name: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    family_name: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    preferred_username: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    locale: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    zoneinfo: String,
    /// In seconds since 1970.
    #[serde(skip_serializing_if = "Option::is_none")]
    updated_at: Option<i64>,
    #[serde(skip_serializing_if = "String::is_empty")]
    email: String,
    /// True if there is an address: nobody can sign in before their address is verified.
    #[serde(skip_serializing_if = "Option::is_none")]
    email_verified: Option<bool>,
    #[serde(skip_serializing_if = "String::is_empty")]
    phone_number: String,
    /// False if there is a number, because Usher does not verify it.
    #[serde(skip_serializing_if = "Option::is_none")]
    phone_number_verified: Option<bool>,
    /// The person's roles in the application, for clients that cannot read `organisations`.
    #[serde(skip_serializing_if = "Option::is_none")]
    roles: Option<Vec<String>>,
    /// The organisations on whose behalf the person may use the application. Empty if there are none.
    #[serde(skip_serializing_if = "Option::is_none")]
    organisations: Option<Vec<Organisation>>,
    /// True if `organisations` leaves some out. Otherwise it is absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    more_organisations: Option<bool>,
    /// All organisations that the person can sign in for.
    #[serde(skip_serializing_if = "Option::is_none")]
    available_organisations: Option<Vec<MenuEntry>>,
    /// True if `available_organisations` leaves some out. Otherwise it is absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    more_available_organisations: Option<bool>,
}

#[derive(Serialize)]
struct MenuEntry {
    id: String,
    root_id: String,
    display_name: String,
}

/// An organisation, with the person's roles and permissions in the application.
#[derive(Serialize)]
pub struct Organisation {
    id: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    root_id: String,
    display_name: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    external_id: String,
    roles: Vec<String>,
    permissions: Vec<String>,
    #[serde(skip_serializing_if = "String::is_empty")]
    inherited_from: String,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    member_attributes: BTreeMap<String, String>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    organisation_attributes: BTreeMap<String, String>,
}

impl From<GetUserInfoResponse> for UserInfo {
    fn from(answer: GetUserInfoResponse) -> Self {
        let GetUserInfoResponse {
            sub,
            name,
            given_name,
            family_name,
            locale,
            zoneinfo,
            updated_at,
            email,
            phone_number,
            organisations,
            has_organisations,
            preferred_username,
            roles,
            has_roles,
            phone_number_verified,
            has_more_organisations,
            menu,
        } = answer;
        let entry = |SignInOrganisation { id, root_id, display_name, .. }| MenuEntry {
            id,
            root_id,
            display_name,
        };
        let organisations = organisations.into_iter().map(Organisation::from).collect();
        Self {
            sub,
            name,
            given_name,
            family_name,
            locale,
            zoneinfo,
            updated_at: updated_at.map(|at| at.seconds),
            email_verified: (!email.is_empty()).then_some(true),
            email,
            phone_number_verified: (!phone_number.is_empty()).then_some(phone_number_verified),
            phone_number,
            preferred_username,
            roles: has_roles.then_some(roles),
            organisations: has_organisations.then_some(organisations),
            more_organisations: has_more_organisations.then_some(true),
            more_available_organisations: menu
                .as_ref()
                .and_then(|menu| menu.has_more.then_some(true)),
            available_organisations: menu
                .map(|menu| menu.organisations.into_iter().map(entry).collect()),
        }
    }
}

impl From<SignInOrganisation> for Organisation {
    fn from(organisation: SignInOrganisation) -> Self {
        let SignInOrganisation {
            id,
            root_id,
            display_name,
            roles,
            external_id,
            permissions,
            member_attributes,
            organisation_attributes,
            inherited_from,
        } = organisation;
        Self {
            id,
            root_id,
            display_name,
            external_id,
            roles,
            permissions,
            inherited_from,
            member_attributes,
            organisation_attributes,
        }
    }
}
