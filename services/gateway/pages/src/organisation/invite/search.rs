//! The one field of the form also finds people in the directories.

use api::{
    Reason,
    identity::v1::{DirectoryPerson, SearchDirectoriesRequest},
};
use gateway_web::{
    Form, FormRejection,
    http::clients::{Gateway, OPTIONAL_CALL_TIMEOUT},
};
use kernel::EmailAddress;
use service::{Auth, deadline};

use super::{
    TypedInvitation,
    name::Name,
    recipients::{Recipient, read_recipients},
};

/// The search of the form.
#[derive(Default)]
pub(super) struct Search {
    pub is_enabled: bool,
    /// The text that was searched for. Empty before a search.
    pub query: String,
    pub people: Vec<DirectoryPerson>,
    pub has_more: bool,
}

/// A person to tick.
pub(super) struct Candidate {
    /// The person as the field for addresses accepts them.
    pub value: String,
    pub name: String,
    /// The address and the user name.
    pub about: String,
    pub is_chosen: bool,
}

impl Search {
    /// Asks whether the person can search here. Without an answer in time, the field takes whole addresses.
    pub(super) async fn offer(gateway: &Gateway, person: &Auth, organisation: &str) -> Self {
        deadline::within(OPTIONAL_CALL_TIMEOUT, Self::ask(gateway, person, organisation, ""))
            .await
            .and_then(Result::ok)
            .unwrap_or_default()
    }

    async fn ask(
        gateway: &Gateway,
        person: &Auth,
        organisation: &str,
        query: &str,
    ) -> Result<Self, tonic::Status> {
        let request = SearchDirectoriesRequest {
            organisation_id: organisation.to_owned(),
            query: query.to_owned(),
        };
        let found =
            gateway.directories(person.clone()).search_directories(request).await?.into_inner();
        Ok(Self {
            is_enabled: found.enabled,
            query: query.to_owned(),
            people: found.people,
            has_more: found.has_more,
        })
    }

    /// Returns the people who were ticked before, and then those who were found.
    pub(super) fn candidates(&self, chosen: &[String]) -> Vec<Candidate> {
        let candidate = |person: &Recipient, name: String, about: String, is_chosen| Candidate {
            value: person.to_string(),
            name: if name.is_empty() { person.email.clone() } else { name },
            about,
            is_chosen,
        };
        let chosen = read_recipients(&chosen.join("\n"));
        let mut all = Vec::from_iter(
            chosen.iter().map(|it| candidate(it, it.name.display_name(), it.email.clone(), true)),
        );
        for found in
            self.people.iter().filter(|found| chosen.iter().all(|it| it.email != found.email))
        {
            let name = match (&*found.given_name, &*found.family_name) {
                ("", _) | (_, "") => Name::read_stored(&found.display_name),
                (given, family) => Name::read_stored(&format!("{family}, {given}")),
            };
            let about =
                [found.email.as_str(), &found.user_name].into_iter().filter(|it| !it.is_empty());
            all.push(candidate(
                &Recipient { email: found.email.clone(), name },
                found.display_name.clone(),
                Vec::from_iter(about).join(", "),
                false,
            ));
        }
        all
    }
}

/// Searches for the text of the form, unless that names the people to invite.
///
/// Then it returns `None`, and the field for addresses has the ticked people, too.
pub(super) async fn run(
    gateway: &Gateway,
    person: &Auth,
    organisation: &str,
    form: &Form,
    typed: &mut TypedInvitation,
) -> Option<Result<Search, FormRejection>> {
    let text = typed.email.clone();
    let has_address =
        read_recipients(&text).iter().any(|it| EmailAddress::parse(&it.email).is_ok());
    let is_pressed = !form.text("search").is_empty();
    // The field still has the text by which the ticked people were found.
    let is_answered = !typed.chosen.is_empty() && !has_address && text == form.text("searched");
    if is_pressed || !is_answered && !has_address && !text.is_empty() {
        let query = if text.is_empty() { " " } else { &text };
        let outcome = form.submit(Search::ask(gateway, person, organisation, query)).await;
        if !outcome.as_ref().is_err_and(|rejection| rejection.is(Reason::DirectorySearchOff)) {
            return Some(outcome);
        }
    }
    let mut lines = std::mem::take(&mut typed.chosen);
    lines.extend(Some(text).filter(|it| !is_answered && !it.is_empty()));
    typed.email = lines.join("\n");
    None
}
