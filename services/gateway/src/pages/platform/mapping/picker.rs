//! The organisation of a mapping: a search by name, whose matches are radio buttons.

use api::organisation::v1::{
    GetOrganisationRequest, GroupMapping, ListOrganisationsRequest, Organisation, OrganisationName,
};
use service::Auth;
use tonic::Status;

use crate::{
    http::clients::Gateway,
    translate,
    web::{Form, FormErrors},
};

/// The number of organisations that are offered. A longer search finds the others.
const OFFERED: usize = 20;

#[derive(Default)]
pub(super) struct Matches {
    pub organisations: Vec<Organisation>,
    pub has_more: bool,
}

impl Matches {
    /// Returns the matches of the typed name, unless the form has its organisation already.
    pub async fn offer(
        gateway: &Gateway,
        person: &Auth,
        shown: &GroupMapping,
    ) -> Result<Self, Status> {
        match shown.organisation_id.as_str() {
            "" => Self::search(gateway, person, &shown.organisation_display_name).await,
            _ => Ok(Self::default()),
        }
    }

    async fn search(gateway: &Gateway, person: &Auth, name: &str) -> Result<Self, Status> {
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
