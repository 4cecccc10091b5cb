//! The field `organisation`, in which a person types the name of any organisation that they see.

use api::organisation::v1::{ListOrganisationsRequest, Organisation};
use gateway_web::{
    Form, FormErrors, FormRejection,
    http::{clients::Gateway, problem::Problem},
    translate,
};
use service::Auth;
use tonic::Status;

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

    /// Returns the match with exactly this name, if it is certain that there is no other.
    fn only_named(&self, name: &str) -> Option<&Organisation> {
        let name = name.to_lowercase();
        let mut named =
            self.organisations.iter().filter(|it| it.display_name.to_lowercase() == name);
        named.next().filter(|_| named.next().is_none() && !self.has_more)
    }
}

/// The field and its matches as radio buttons, for a form that acts at once.
#[derive(Default)]
pub(super) struct Picker {
    /// A part of a name, or an identifier; may be empty.
    pub typed: String,
    /// The identifier of the match that is picked; may be empty.
    pub picked: String,
    pub matches: Matches,
}

impl Picker {
    pub fn read(form: &Form) -> Self {
        Self {
            typed: form.text("organisation").trim().to_owned(),
            picked: form.text("picked").to_owned(),
            matches: Matches::default(),
        }
    }

    /// Returns the identifier of the organisation that is picked or named exactly. Empty if the form has none.
    ///
    /// Even a single match of a partial name must be picked, because the person has not seen it yet.
    pub async fn resolve(
        &mut self,
        gateway: &Gateway,
        person: &Auth,
    ) -> Result<String, FormRejection> {
        if self.typed.is_empty() {
            // The next form has no matches, and must not lose the choice.
            self.typed.clone_from(&self.picked);
        }
        if self.typed.is_empty() || kernel::parse_id(&self.typed).is_ok() {
            return Ok(self.typed.clone());
        }
        self.matches = Matches::search(gateway, person, &self.typed).await?;
        // A pick from an earlier search does not count.
        let picked = self.matches.organisations.iter().find(|it| it.id == self.picked);
        if let Some(found) = picked.or(self.matches.only_named(&self.typed)) {
            self.picked.clone_from(&found.id);
            return Ok(found.id.clone());
        }
        let mut errors = FormErrors::default();
        match self.matches.organisations.is_empty() {
            true => errors.add("organisation", translate("organisations-not-found")),
            false => errors.add("picked", translate("account-pick-organisation")),
        }
        Err(errors.into())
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
    let found =
        Matches::search(gateway, person, name).await?.only_named(name).map(|it| it.id.clone());
    if found.is_none() {
        errors.add("organisation", translate("organisations-not-found"));
    }
    Ok(found)
}
