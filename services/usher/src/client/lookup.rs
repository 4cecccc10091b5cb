//! Turns names and email addresses into IDs, among those that the caller may see.
//!
//! A UUID is returned without a call, so it needs no permission to read. A name must match as a whole, and only once.

use std::{collections::BTreeMap, iter::repeat};

use anyhow::{Context as _, bail, ensure};
use api::{
    identity::v1::{ListUsersRequest, user_service_client::UserServiceClient},
    organisation::v1::{
        ListApplicationsRequest, ListMembershipsRequest, ListOrganisationsRequest, Membership,
        MembershipState, Organisation, application_service_client::ApplicationServiceClient,
        membership_service_client::MembershipServiceClient,
        organisation_service_client::OrganisationServiceClient,
    },
};
use kernel::{EmailAddress, Uuid, fold, parse_id};
use tonic::Code;

use super::{
    output::plain,
    paging::{Page, read_pages},
    refusal::response,
    session::Session,
};

/// Search results among which a command looks for a name or an address.
const MAX_LOOKUP_ITEMS: u32 = 10_000;

/// Candidates that a command lists for an ambiguous name.
const MAX_CANDIDATES: usize = 50;

/// The description of each match, by its ID.
type Candidates = BTreeMap<String, String>;

/// Returns the ID of the organisation with this name or external ID, or of `@platform`. An empty text stays empty.
///
/// Neither takes precedence, because another tenant can choose both.
pub(super) async fn organisation(session: &mut Session, text: &str) -> anyhow::Result<String> {
    if text.is_empty() || parse_id(text).is_ok() {
        return Ok(text.to_owned());
    }
    if text == transfer::PLATFORM {
        return Ok(Uuid::nil().to_string());
    }
    // The query searches the words of both.
    let found = read_all(async |page_size, page_token| {
        let request = ListOrganisationsRequest {
            query: text.to_owned(),
            recursive: true,
            show_archived: true,
            page_size,
            page_token,
            ..Default::default()
        };
        let mut client = OrganisationServiceClient::new(session.organisation().await?);
        let page = response(client.list_organisations(request).await)?;
        Ok((page.organisations, page.next_page_token))
    });
    let mut matches = Candidates::new();
    let mut similar = Candidates::new();
    for it in found.await? {
        let is_match = it.external_id == text || fold(&it.display_name) == fold(text);
        let state = if it.archived { "(archived)" } else { "" };
        let description = format!("{}  {} {state}", path(&it), it.external_id);
        let candidates = if is_match { &mut matches } else { &mut similar };
        candidates.insert(it.id, description);
    }
    if matches.is_empty() && !similar.is_empty() {
        bail!("no organisation is named {text:?}. These are similar:{}", lines(&similar));
    }
    only("organisation", text, matches)
}

/// Returns the name of an organisation after those above it, such as `Northfield Trust / Hillside`.
fn path(organisation: &Organisation) -> String {
    let above = organisation.path.iter().map(|it| it.display_name.as_str());
    above.chain([organisation.display_name.as_str()]).collect::<Vec<_>>().join(" / ")
}

/// Returns the ID of the application with this name that an organisation can use. An empty text stays empty.
///
/// Without an organisation, and at the platform, all applications count.
pub(super) async fn application(
    session: &mut Session,
    text: &str,
    organisation_id: &str,
) -> anyhow::Result<String> {
    only("application", text, applications(session, text, organisation_id).await?)
}

/// Returns the ID of an application for a filter on a subtree, in which sub-organisations can have their own.
pub(super) async fn application_in_subtree(
    session: &mut Session,
    text: &str,
    organisation_id: &str,
) -> anyhow::Result<String> {
    let mut found = applications(session, text, organisation_id).await?;
    if found.is_empty() && !organisation_id.is_empty() {
        found = applications(session, text, "").await?;
    }
    only("application", text, found)
}

async fn applications(
    session: &mut Session,
    text: &str,
    organisation_id: &str,
) -> anyhow::Result<Candidates> {
    if text.is_empty() || parse_id(text).is_ok() {
        return Ok(Candidates::from([(text.to_owned(), String::new())]));
    }
    let place = parse_id(organisation_id).ok().filter(|id| !id.is_nil());
    let found = read_all(async |page_size, page_token| {
        let organisation_id = place.map(|id| id.to_string()).unwrap_or_default();
        let query = text.to_owned();
        let request = ListApplicationsRequest { organisation_id, query, page_size, page_token };
        let mut client = ApplicationServiceClient::new(session.organisation().await?);
        let page = response(client.list_applications(request).await)?;
        // Only a search without an organisation returns their names.
        let names = page.organisations.into_iter().map(|it| it.display_name);
        let named = page.applications.into_iter().zip(names.chain(repeat(String::new())));
        Ok((named.collect::<Vec<_>>(), page.next_page_token))
    });
    let mut matches = Candidates::new();
    for (it, name) in found.await? {
        if it.client_id == text || fold(&it.display_name) == fold(text) {
            let place = if name.is_empty() { it.organisation_id } else { name };
            matches.insert(it.id, format!("{}  {place}", it.display_name));
        }
    }
    Ok(matches)
}

/// Returns the ID of the person with this address: a member, or for the platform's staff, any account.
pub(super) async fn person(session: &mut Session, text: &str) -> anyhow::Result<String> {
    let Some(email) = address(text)? else { return Ok(text.to_owned()) };
    let found = read_all(async |page_size, page_token| {
        let query = email.clone();
        let request = ListMembershipsRequest { query, page_size, page_token, ..Default::default() };
        let mut client = MembershipServiceClient::new(session.organisation().await?);
        let page = response(client.list_memberships(request).await)?;
        Ok((page.memberships, page.next_page_token))
    });
    let matches = found.await?.into_iter().filter(|it| it.email == email);
    // An invitation keeps the address that it was sent to, which may be somebody else's now. So it comes last.
    let (invited, members): (Vec<_>, Vec<_>) =
        matches.partition(|it| it.state() == MembershipState::Invited);
    if !members.is_empty() {
        return only("person", text, people(members));
    }
    let mut client = UserServiceClient::new(session.identity().await?);
    let request = ListUsersRequest { query: email, ..Default::default() };
    let candidates = match client.list_users(request).await {
        Err(status) if status.code() == Code::PermissionDenied => people(invited),
        answer => response(answer)?.users.into_iter().map(|it| (it.id, it.display_name)).collect(),
    };
    only("person", text, candidates)
}

pub(super) fn people(memberships: Vec<Membership>) -> Candidates {
    memberships.into_iter().map(|it| (it.user_id, it.display_name)).collect()
}

/// Returns the normalised address, or `None` for a UUID. It refuses an empty text, which many RPCs take for the caller.
pub(super) fn address(text: &str) -> anyhow::Result<Option<String>> {
    if parse_id(text).is_ok() {
        return Ok(None);
    }
    let email = EmailAddress::parse(text).ok();
    Ok(Some(
        email.with_context(|| format!("{text:?} is neither an email address nor an ID"))?.into(),
    ))
}

/// Reads a whole list. A part of it could not show that a name is unique.
pub(super) async fn read_all<T>(
    read_page: impl AsyncFnMut(i32, String) -> Page<T>,
) -> anyhow::Result<Vec<T>> {
    let found = Box::pin(read_pages(MAX_LOOKUP_ITEMS + 1, read_page)).await?;
    ensure!(found.len() <= MAX_LOOKUP_ITEMS as usize, "the search has too many results; use an ID");
    Ok(found)
}

/// Returns the ID of the only candidate. If there are several, the error lists them.
pub(super) fn only(kind: &str, text: &str, candidates: Candidates) -> anyhow::Result<String> {
    ensure!(
        candidates.len() < 2,
        "{text:?} matches more than one {kind}. Use one of these IDs:{}",
        lines(&candidates)
    );
    candidates
        .into_keys()
        .next()
        .with_context(|| format!("no {kind} that you may see matches {text:?}"))
}

fn lines(candidates: &Candidates) -> String {
    let mut lines = String::new();
    for (id, description) in candidates.iter().take(MAX_CANDIDATES) {
        lines.push_str(&format!("\n  {id}  {}", plain(description.trim_end())));
    }
    if candidates.len() > MAX_CANDIDATES {
        lines.push_str(&format!("\n  and {} more", candidates.len() - MAX_CANDIDATES));
    }
    lines
}
