//! The field `organisation`, in which the platform owner types the name of any organisation.

use api::organisation::v1::{ListOrganisationsRequest, Organisation};
use service::Auth;
use tonic::Status;

use crate::{
    http::{clients::Gateway, problem::Problem},
    translate,
    web::FormErrors,
};

/// The number of organisations that are offered. A longer search finds the others.
const OFFERED: usize = 20;

/// The organisations that a typed name may mean.
#[derive(Default)]
pub(super) struct Matches {
    pub organisations: Vec<Organisation>,
    pub has_more: bool,
}

impl Matches {
    pub async fn search(gateway: &Gateway, person: &Auth, name: &str) -> Result<Self, Status> {
        let request = ListOrganisationsRequest {
            recursive: true,
            query: name.chars().take(200).collect(),
            order_by: "display_name".to_owned(),
            page_size: 100,
            ..Default::default()
        };
        let found = gateway.organisations(person.clone()).list_organisations(request).await?;
        let mut organisations = found.into_inner().organisations;
        // No longer search could single out a name that is a part of many others.
        organisations.sort_by_key(|it| it.display_name.to_lowercase() != name.to_lowercase());
        let has_more = organisations.len() > OFFERED;
        organisations.truncate(OFFERED);
        Ok(Self { organisations, has_more })
    }
}

/// Returns the names of the organisations above, which tell equal names apart.
pub(super) fn ancestors(organisation: &Organisation) -> String {
    Vec::from_iter(organisation.path.iter().map(|it| it.display_name.as_str())).join(" / ")
}

/// Returns the identifier of the organisation with this name or identifier. Empty for an empty name.
///
/// Returns `None`, and adds an error, if it is not certain that exactly one organisation has the name.
pub(super) async fn find_organisation(
    gateway: &Gateway,
    person: &Auth,
    name: &str,
    errors: &mut FormErrors,
) -> Result<Option<String>, Problem> {
    if name.is_empty() || kernel::parse_id(name).is_ok() {
        return Ok(Some(name.to_owned()));
    }
    let request = ListOrganisationsRequest {
        recursive: true,
        query: name.to_owned(),
        page_size: 100,
        ..Default::default()
    };
    let found = gateway.organisations(person.clone()).list_organisations(request).await?;
    let found = found.into_inner().organisations;
    // After a full page, there may be others with this name.
    let is_full = found.len() >= 100;
    let same = |it: &Organisation| it.display_name.to_lowercase() == name.to_lowercase();
    let mut named: Vec<_> = found.into_iter().filter(same).map(|it| it.id).collect();
    if named.len() > 1 || is_full {
        errors.add("organisation", translate("account-several-organisations"));
        return Ok(None);
    }
    if named.is_empty() {
        errors.add("organisation", translate("organisations-not-found"));
    }
    Ok(named.pop())
}
