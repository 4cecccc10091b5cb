//! One form that invites into several organisations. Each of them gets an invitation of its own.

use std::collections::BTreeMap;

use api::organisation::v1::{
    GetOrganisationRequest, Invitation, ListOrganisationsResponse, ListRolesRequest, Organisation,
};
use gateway_web::{
    FormErrors, FormRejection, http::clients::Gateway, http::timestamp::moment, language,
    translate, translate_with,
};
use kernel::{Permission, TimeZone};
use service::Auth;
use tonic::Status;

use super::{
    TypedInvitation,
    recipients::{MAX_PEOPLE, Recipient},
    results::{Results, invite},
};
use crate::{
    answers::Answer,
    rights::{list_others_with, list_roles},
    tabs::Tabs,
};

/// The organisations that the form lists.
pub(super) const LISTED: u8 = 100;

/// An organisation into which the form invites.
pub(super) struct Place {
    pub id: String,
    pub name: String,
    /// The time zone in which the typed days count there.
    pub zone: TimeZone,
}

impl Place {
    /// The organisation must come from `GetOrganisation`, because no list has the inherited time zone.
    pub fn of(organisation: &Organisation) -> Self {
        let appearance = organisation.effective_appearance.as_ref();
        let zone = appearance.and_then(|appearance| TimeZone::parse(&appearance.time_zone).ok());
        Self {
            id: organisation.id.clone(),
            name: organisation.display_name.clone(),
            zone: zone.unwrap_or_default(),
        }
    }

    /// Says when the offered membership ends, if it does.
    pub fn last_day(&self, invitation: &Invitation) -> Option<String> {
        let day = language::current().date(&moment(invitation.membership_expires_at)?, self.zone);
        Some(translate_with("invite-days.until", "date", &day))
    }
}

/// What became of each person at one organisation.
pub(super) struct Report {
    pub id: String,
    pub name: String,
    pub answers: Vec<Answer>,
    pub gives_no_access: bool,
    pub needs_approval: bool,
}

/// Lists the other organisations into which a form of this one can invite.
pub(in super::super) async fn list_others(
    gateway: &Gateway,
    person: &Auth,
    tabs: &Tabs,
    page_size: u8,
) -> Result<ListOrganisationsResponse, Status> {
    let permission = Permission::InvitationsCreate;
    if tabs.is_platform || !tabs.may_add(permission) {
        return Ok(ListOrganisationsResponse::default());
    }
    list_others_with(gateway, person, permission, &tabs.organisation, "", page_size).await
}

/// Returns the name of the organisation above, which tells two with the same name apart.
pub(super) fn parent_name(organisation: &Organisation) -> &str {
    organisation.path.last().map_or("", |parent| &parent.display_name)
}

/// Returns the organisations into which the form invites this many people.
fn choose(
    own: &Organisation,
    mut others: Vec<Organisation>,
    typed: &TypedInvitation,
    people: usize,
) -> Result<Vec<Organisation>, FormErrors> {
    others.retain(|other| typed.others.contains(&other.id));
    let is_all_listed = others.len() == typed.others.len() && !others.is_empty();
    let own = (!typed.is_only_elsewhere).then(|| own.clone());
    let places = Vec::from_iter(own.into_iter().chain(others));
    let message = match is_all_listed {
        false => "invite-elsewhere.choose",
        true if places.len() * people > MAX_PEOPLE => "invite-elsewhere.most",
        true => return Ok(places),
    };
    Err(FormErrors::one("also", translate(message)))
}

/// Invites into one organisation after another. A refusal at one does not stop the others.
///
/// Afterwards, `typed` has only the organisations with something to correct.
pub(super) async fn invite_at_each(
    gateway: &Gateway,
    person: &Auth,
    tabs: &Tabs,
    typed: &mut TypedInvitation,
    mut recipients: Vec<Recipient>,
) -> Result<Results, FormRejection> {
    let others = list_others(gateway, person, tabs, LISTED).await?.organisations;
    let places = choose(&tabs.organisation, others, typed, recipients.len())?;
    let shown_role = find_role(gateway, person, &tabs.organisation.id, &typed.role).await?;
    let mut reports = Vec::new();
    // Each field and sentence, with the organisations that have said it.
    let mut refusals = BTreeMap::<_, Vec<_>>::new();
    let mut left = Vec::new();
    let mut promotions = Vec::new();
    for Organisation { id, display_name: name, .. } in places {
        let refused = |field, sentence| Results {
            left: recipients.clone(),
            errors: FormErrors::one(field, sentence),
            ..Default::default()
        };
        let mut place = Place { id: id.clone(), name: name.clone(), zone: TimeZone::default() };
        let attempt = async {
            // In another root, the same key can name a role with other rights than the form has shown.
            if find_role(gateway, person, &id, &typed.role).await? != shown_role {
                return Ok(refused("role", translate("invite-elsewhere.other-role")));
            }
            let request = GetOrganisationRequest { id: id.clone() };
            let found = gateway.organisations(person.clone()).get_organisation(request).await?;
            place.zone = Place::of(&found.into_inner().organisation.unwrap_or_default()).zone;
            invite(gateway, person, &place, typed, recipients.clone()).await
        };
        let results = attempt.await.unwrap_or_else(|problem| {
            refused("email", translate_with("problem-other", "detail", &problem.detail))
        });
        for (field, sentence) in results.errors.all() {
            refusals.entry((field.to_owned(), sentence.to_owned())).or_default().push(name.clone());
        }
        if results.left.is_empty() {
            typed.others.retain(|other| *other != id);
            typed.is_only_elsewhere |= id == tabs.organisation.id;
        }
        let gives_no_access = results.gives_no_access() || results.offers_no_access;
        let needs_approval = results.invited.iter().any(|invitation| invitation.approval_required);
        reports.push(Report {
            id,
            name,
            answers: answers(&results, typed, &place),
            gives_no_access,
            needs_approval,
        });
        left.extend(results.left);
        promotions.extend(results.promotions);
    }
    recipients.retain(|recipient| left.contains(recipient));
    let mut errors = FormErrors::default();
    for ((field, sentence), names) in refusals {
        errors.add(&field, format!("{}: {sentence}", names.join(", ")));
    }
    Ok(Results { reports, errors, left: recipients, promotions, ..Default::default() })
}

/// Returns the id of the role that a key names at an organisation.
async fn find_role(
    gateway: &Gateway,
    person: &Auth,
    organisation: &str,
    key: &str,
) -> Result<Option<String>, Status> {
    let request =
        ListRolesRequest { organisation_id: organisation.to_owned(), ..Default::default() };
    let roles = list_roles(gateway, person, request).await?;
    Ok(roles.into_iter().find(|role| role.key == key).map(|role| role.id))
}

/// Says what became of each person. A row is done only if the person now has, or is offered, what was ticked.
fn answers(results: &Results, typed: &TypedInvitation, place: &Place) -> Vec<Answer> {
    let Results { invited, pending, members, changed, left, errors, .. } = results;
    let done = |email: &str, message| Answer::of(email, email, Ok(translate(message)), &[]);
    let offered = |invitation: &Invitation, message| {
        let mut answer = done(&invitation.email, message);
        answer.words.extend(place.last_day(invitation).map(|day| format!(" · {day}")));
        answer
    };
    let mut answers = Vec::from_iter(invited.iter().map(|new| offered(new, "members-invited")));
    answers.extend(pending.iter().map(|old| match typed.is_offered_by(old, place.zone) {
        true => offered(old, "invite-elsewhere.pending"),
        false => Answer { is_done: false, ..done(&old.email, "invited-before.differs") },
    }));
    answers.extend(changed.iter().map(|member| done(&member.email, "invite-elsewhere.changed")));
    answers.extend(members.iter().map(|email| done(email, "invite-elsewhere.member")));
    answers.extend(errors.all().map(|(field, sentence)| Answer {
        key: field.to_owned(),
        name: match &**left {
            [only] => only.email.clone(),
            _ => translate("invite-rest"),
        },
        is_done: false,
        words: sentence.to_owned(),
    }));
    answers
}
