//! Confirms a removal, and says what people leave behind: other memberships, and the invitations that they have sent.

use std::collections::{BTreeMap, BTreeSet};

use api::{
    Reason,
    organisation::v1::{Invitation, MembershipBelow, OrganisationName, RemoveMembershipResponse},
};
use askama::Template;
use axum::{http::StatusCode, response::Response};
use gateway_web::{
    Form, http::clients::Gateway, language::counted, page, request_context::user, translate,
    translate_count, translate_with,
};
use kernel::{Permission, isolate};
use service::Auth;
use tonic::Status;

use crate::{
    answers::{Answer, FormResults, unticked},
    lists::List,
    organisation::{created_credentials::CreatedCredentials, orphans::Orphans},
    rights::highest_with,
    tabs::{Tabs, name_or_address},
};

#[derive(Template)]
#[template(path = "organisation/remove_matches.html")]
struct RemoveMatches {
    tabs: Tabs,
    list: List,
    /// The chosen people, in words.
    people: String,
    /// The fields of the list's form.
    fields: Vec<(String, String)>,
}

/// Asks before a removal of all matches, since the reader has seen only one page of them.
pub(super) fn confirm(tabs: Tabs, list: List, form: &Form) -> Response {
    let people = translate_count("removal-matches-about", unticked(form).len());
    page(StatusCode::OK, RemoveMatches { tabs, list, people, fields: form.without("confirmed") })
}

/// The next steps after members have lost rights.
#[derive(Default, Template)]
#[template(path = "organisation/member/leavers.html")]
pub(crate) struct Leavers {
    orphans: Orphans,
    credentials: CreatedCredentials,
    /// The names of the users who are still members elsewhere, if the reader can remove them from `top`.
    staying: BTreeMap<String, String>,
    top: OrganisationName,
    request_id: String,
}

impl Leavers {
    pub async fn read(
        gateway: &Gateway,
        person: &Auth,
        tabs: &Tabs,
        done: &FormResults,
    ) -> Result<Self, Status> {
        let changed = BTreeSet::from_iter(done.answers.iter().filter(|it| it.is_done).map(user_of));
        let changed = Vec::from_iter(changed);
        let removed: &[String] = if done.is_removal { &changed } else { &[] };
        let credentials = CreatedCredentials::read(gateway, person, tabs, removed).await;
        let inviters = match changed.len() {
            0 => return Ok(Self::default()),
            1..=100 => changed,
            _ => Vec::new(),
        };
        let orphans = Orphans::read(gateway, person, tabs, inviters).await;
        let top =
            highest_with(gateway, person, Permission::MembersRemove, &tabs.organisation).await?;
        // The key of a row from below names its organisation.
        let is_below_top = |it: &&Answer| top.id != tabs.organisation.id || it.key.contains(' ');
        let staying = done.answers.iter().filter(|it| done.members_elsewhere.contains(&it.key));
        let staying =
            staying.filter(is_below_top).map(|it| (user_of(it), it.name.clone())).collect();
        Ok(Self {
            orphans,
            credentials,
            staying,
            top,
            request_id: gateway.clock.new_id().to_string(),
        })
    }
}

/// The offer to remove an invitee from all organisations. They may be a member nowhere, and so have no page.
#[derive(Default, Template)]
#[template(path = "organisation/member/remove_invitee.html")]
pub(crate) struct InviteeRemoval {
    /// `None` if there is nothing to offer.
    top: Option<OrganisationName>,
    user_id: String,
    name: String,
    request_id: String,
}

impl InviteeRemoval {
    pub async fn read(
        gateway: &Gateway,
        person: &Auth,
        tabs: &Tabs,
        invitation: &Invitation,
    ) -> Result<Self, Status> {
        let is_oneself = user().is_some_and(|user| user.id == invitation.invitee_id);
        if is_oneself || !invitation.may_revoke || !tabs.may(Permission::MembersRemove) {
            return Ok(Self::default());
        }
        Ok(Self {
            top: find_top(gateway, person, tabs).await?,
            user_id: invitation.invitee_id.clone(),
            name: name_or_address(&invitation.display_name, &invitation.email).to_owned(),
            request_id: gateway.clock.new_id().to_string(),
        })
    }
}

/// Returns the organisation for *Remove from all*: the highest from which the reader can remove people.
///
/// `None` if that covers only this organisation.
pub(crate) async fn find_top(
    gateway: &Gateway,
    person: &Auth,
    tabs: &Tabs,
) -> Result<Option<OrganisationName>, Status> {
    let top = highest_with(gateway, person, Permission::MembersRemove, &tabs.organisation).await?;
    Ok((top.id != tabs.organisation.id || tabs.has_below()).then_some(top))
}

/// Returns the answers about removals, each followed by one for every membership below that was removed or refused.
///
/// The key of such an answer names its organisation, so *Undo* restores each membership with a call of its own. If
/// nothing follows its space, there is no membership to restore.
pub(crate) fn results(
    organisation: &str,
    removals: Vec<(Answer, RemoveMembershipResponse)>,
) -> FormResults {
    let removed = removals.iter().filter(|(answer, _)| answer.is_done);
    let removed = BTreeSet::from_iter(removed.map(|(answer, _)| match answer.key.contains(' ') {
        true => answer.key.clone(),
        false => format!("{} {organisation}", answer.key),
    }));
    let mut done = FormResults { is_removal: true, ..Default::default() };
    for (mut answer, response) in removals {
        let user = user_of(&answer);
        let key = |below: &MembershipBelow| format!("{user} {}", below.organisation_id);
        // Skip the memberships below that were ticked, and so have their own answer.
        let below = response.memberships_below.iter().filter(|it| !removed.contains(&key(it)));
        let (tried, untouched): (Vec<_>, Vec<_>) =
            below.partition(|it| it.is_removed || !it.reason.is_empty());
        let tried = tried.into_iter().map(|below| Answer {
            key: key(below),
            name: format!("{} ({})", isolate(&answer.name), place(below)),
            is_done: below.is_removed,
            words: outcome(below),
        });
        let tried: Vec<_> = tried.collect();
        let more = response.has_more.then(|| translate("removal-more"));
        let mut places: Vec<_> = untouched.into_iter().map(place).chain(more).collect();
        if !places.is_empty() {
            done.members_below.push(answer.key.clone());
        } else if response.was_no_member {
            answer.key = format!("{user} ");
        }
        let mut others = response.other_organisations;
        others.retain(|it| !removed.contains(&format!("{user} {}", it.id)));
        if !others.is_empty() && !response.was_no_member {
            done.members_elsewhere.push(answer.key.clone());
        }
        places.extend(others.iter().map(|it| isolate(&it.display_name).to_string()));
        let counts = [
            ("removal-revoked", response.revoked_invitation_count),
            ("removal-withdrawn", response.withdrawn_request_count),
        ];
        let ended =
            counts.into_iter().filter(|(_, count)| *count > 0).map(|(message, count)| Answer {
                key: format!("{user} "),
                name: answer.name.clone(),
                is_done: true,
                words: counted(message, &count),
            });
        let details = Vec::from_iter(tried.into_iter().chain(ended));
        if !places.is_empty() {
            let message =
                if response.was_no_member { "removal-only-elsewhere" } else { "removal-stays" };
            answer.words = translate_with(message, "places", &places.join(", "));
        } else if response.was_no_member {
            answer.words = translate("removal-no-member");
        }
        if !response.was_no_member || details.is_empty() || !places.is_empty() {
            done.answers.push(answer);
        }
        done.answers.extend(details);
    }
    done
}

fn user_of(answer: &Answer) -> String {
    answer.key.split(' ').next().unwrap_or_default().to_owned()
}

fn place(below: &MembershipBelow) -> String {
    match below.organisation_display_name.as_str() {
        "" => translate("removal-hidden"),
        name => isolate(name).to_string(),
    }
}

fn outcome(below: &MembershipBelow) -> String {
    translate(match Reason::named(&below.reason) {
        _ if below.reason.is_empty() => "answer-removed",
        Reason::GrantCeilingExceeded => "removal-above-ceiling",
        Reason::LastOwner => "removal-last-owner",
        Reason::RoleFromGroup => "removal-from-group",
        _ => "removal-refused",
    })
}
