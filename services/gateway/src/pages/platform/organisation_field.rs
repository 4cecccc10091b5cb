//! The field `organisation`, in which the platform owner types the name of any organisation.

use api::organisation::v1::{ListOrganisationsRequest, Organisation};
use service::Auth;

use crate::{
    http::{clients::Gateway, problem::Problem},
    translate,
    web::FormErrors,
};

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
