//! The organisation of a mapping: a search by name, whose matches are radio buttons.

use api::organisation::v1::{GetOrganisationRequest, Organisation, OrganisationName};
use gateway_web::{Form, FormErrors, http::clients::Gateway, translate};
use service::Auth;
use tonic::Status;

use crate::platform::organisation_field::Matches;

/// Returns the organisation that is picked, or is the only match. Otherwise it has the typed name and no identifier.
pub(super) async fn pick(
    gateway: &Gateway,
    person: &Auth,
    form: &Form,
    errors: &mut FormErrors,
) -> Result<OrganisationName, Status> {
    let name = form.text("organisation").trim();
    let typed = |id: &str| OrganisationName { id: id.to_owned(), display_name: name.to_owned() };
    let named = |it: Organisation| OrganisationName { id: it.id, display_name: it.display_name };
    let known = form.text("organisation_id");
    if !known.is_empty() && name == form.text("shown_organisation") {
        return Ok(typed(known));
    }
    let picked = [form.text("picked"), name].into_iter().find(|it| kernel::parse_id(it).is_ok());
    let mut matches = match picked {
        Some(id) => {
            let request = GetOrganisationRequest { id: id.to_owned() };
            match gateway.organisations(person.clone()).get_organisation(request).await {
                Err(status) if status.code() == tonic::Code::NotFound => Vec::new(),
                found => Vec::from_iter(found?.into_inner().organisation),
            }
        }
        None => Matches::search(gateway, person, name).await?.organisations,
    };
    match matches.len() {
        0 => errors.add("organisation", translate("organisations-not-found")),
        1 => return Ok(named(matches.remove(0))),
        // This button only asks for the matches.
        _ if form.text("action") == "roles" => {}
        _ => errors.add("picked", translate("mapping-organisation.empty")),
    }
    Ok(typed(""))
}
