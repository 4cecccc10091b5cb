use std::collections::BTreeMap;

use api::{
    Reason,
    organisation::v1::{CreateInvitationRequest, GetInvitationRequest, Invitation, Membership},
};
use futures::{StreamExt as _, stream};
use gateway_web::{
    FormErrors,
    form::request_id_for,
    form_rejection::sentences,
    http::{clients::Gateway, problem::Problem},
    time, translate, translate_with,
};
use kernel::{Permission, parse_id};
use service::Auth;

use super::{
    TypedInvitation,
    member::{OWN_DAYS, Promotion, give_at_once},
    name::Name,
    offers::{ImpliedAccess, Offers},
    places::{Place, Report},
    recipients::Recipient,
    required::explain_empty,
};
use crate::{form_messages, organisation::attributes::parse_lines, tabs::Tabs};

/// The result for each person whom a form invites.
#[derive(Default)]
pub(super) struct Results {
    pub invited: Vec<Invitation>,
    /// Invitations that people had already. They are unchanged.
    pub pending: Vec<Invitation>,
    /// The addresses of people who have all that is offered.
    pub members: Vec<String>,
    /// The members who got the role at once, without an invitation.
    pub changed: Vec<Membership>,
    /// Takes the place of the lists above if the form has named other organisations.
    pub reports: Vec<Report>,
    /// The people who were not invited, because something must be corrected first.
    pub left: Vec<Recipient>,
    /// The grants to some of them that the person must confirm.
    pub promotions: Vec<Promotion>,
    pub errors: FormErrors,
    /// True if the form names an application, but offers no access to it.
    pub offers_no_access: bool,
}

impl Results {
    pub fn is_empty(&self) -> bool {
        self.invited.is_empty()
            && self.pending.is_empty()
            && self.members.is_empty()
            && self.changed.is_empty()
            && self.reports.is_empty()
    }

    /// Returns true if the new invitations name an application, but give no access to it.
    pub fn gives_no_access(&self) -> bool {
        self.invited.iter().any(|it| it.gives_no_access)
    }
}

/// Invites people, each with a call of its own.
///
/// If the same form comes twice, nobody gets a second email, and the results are the same.
///
/// Errors: a problem that the person cannot correct, if there is no other result.
pub(super) async fn invite(
    gateway: &Gateway,
    person: &Auth,
    place: &Place,
    typed: &TypedInvitation,
    recipients: Vec<Recipient>,
) -> Result<Results, Problem> {
    let implied = if typed.application.is_empty() || !typed.application_roles.is_empty() {
        ImpliedAccess::Unneeded
    } else {
        let offers = Offers::read_applications(gateway, person, &place.id).await?;
        offers.implied_access(&typed.application)
    };
    let calls = recipients.into_iter().map(|recipient| async {
        let outcome = create(gateway, person, place, typed, &recipient, implied).await;
        (recipient, outcome)
    });
    let outcomes: Vec<_> =
        stream::iter(calls).buffered(crate::answers::CONCURRENT_CALLS).collect().await;
    let is_one = outcomes.len() == 1;
    let mut results =
        Results { offers_no_access: implied == ImpliedAccess::Nothing, ..Default::default() };
    let mut refused = BTreeMap::<_, Vec<_>>::new();
    let mut other = None;
    for (recipient, outcome) in outcomes {
        let problem = match outcome {
            Ok(Outcome::Invited(invitation)) => {
                results.invited.push(invitation);
                continue;
            }
            Ok(Outcome::Pending(invitation)) => {
                results.pending.push(invitation);
                continue;
            }
            Ok(Outcome::Changed(member)) => {
                results.changed.push(member);
                continue;
            }
            Ok(Outcome::Member) => {
                results.members.push(recipient.email);
                continue;
            }
            Ok(Outcome::Refused(message)) => {
                refused.entry(translate(message)).or_default().push(recipient.email.clone());
                results.left.push(recipient);
                continue;
            }
            Ok(Outcome::Unconfirmed(promotion)) => {
                if results.promotions.is_empty() {
                    results.errors.add("promote", translate("invite-promote.unconfirmed"));
                }
                results.promotions.push(promotion);
                results.left.push(recipient);
                continue;
            }
            Err(problem) => problem,
        };
        let rows = [form_messages::OFFER, form_messages::OFFERED_ATTRIBUTES].concat();
        let of_fields = sentences(&problem, &rows);
        match sentences(&problem, form_messages::INVITED_ADDRESS).of("email") {
            Some(why) => refused.entry(why.to_owned()).or_default().push(recipient.email.clone()),
            None if of_fields.is_empty() => other = Some(problem),
            None => {}
        }
        for (field, sentence) in of_fields.all() {
            if results.errors.of(field).is_none() {
                let missing = explain_empty(typed, field, &recipient);
                results.errors.add(field, missing.unwrap_or_else(|| sentence.to_owned()));
            }
        }
        results.left.push(recipient);
    }
    for (why, addresses) in refused {
        let named = format!("{}: {why}", addresses.join(", "));
        results.errors.add("email", if is_one { why } else { named });
    }
    match other {
        Some(problem) if results.is_empty() && results.errors.is_empty() => return Err(problem),
        Some(problem) => {
            results.errors.add("email", translate_with("problem-other", "detail", &problem.detail));
        }
        None => {}
    }
    Ok(results)
}

/// The result for one person.
pub(super) enum Outcome {
    Invited(Invitation),
    Pending(Invitation),
    Changed(Membership),
    Member,
    /// The message that says why a member does not get what was ticked.
    Refused(&'static str),
    Unconfirmed(Promotion),
}

async fn create(
    gateway: &Gateway,
    person: &Auth,
    place: &Place,
    typed: &TypedInvitation,
    recipient: &Recipient,
    implied: ImpliedAccess,
) -> Result<Outcome, Problem> {
    if let Some(outcome) =
        give_at_once(gateway, person, place, typed, &recipient.email, implied).await
    {
        return Ok(outcome);
    }
    let given = |text: &str| Some(text.to_owned()).filter(|text| !text.is_empty());
    let name = match typed.has_name() {
        true => Name {
            first: typed.first_name.clone(),
            last: typed.last_name.clone(),
            ..Name::default()
        },
        false => recipient.name.clone(),
    };
    let request_key = match typed.others.contains(&place.id) {
        true => format!("{} {}", place.id, recipient.email),
        false => recipient.email.clone(),
    };
    let request = CreateInvitationRequest {
        invitation: Some(Invitation {
            organisation_id: place.id.clone(),
            email: recipient.email.clone(),
            first_name: name.first,
            last_name: name.last,
            display_name: name.whole,
            institution: typed.institution.clone(),
            // `TypedInvitation::errors` has refused wrong lines.
            attributes: parse_lines(&typed.attributes).unwrap_or_default(),
            phone: typed.phone.clone(),
            roles: given(&typed.role).into_iter().collect(),
            application_id: typed.application.clone(),
            application_roles: typed.application_roles.clone(),
            // The form has shown the default, and the person has chosen.
            skip_default_application: true,
            locale: typed.language.clone(),
            personal_message: typed.message.clone(),
            membership_valid_from: typed.valid_from(place.zone),
            membership_expires_at: time::end_of(&typed.ends, place.zone),
            ..Default::default()
        }),
        request_id: request_id_for(&typed.request_id, &request_key),
        ..Default::default()
    };
    let mut invitations = gateway.invitations(person.clone());
    let refused = match invitations.create_invitation(request).await {
        Ok(answer) => {
            return Ok(Outcome::Invited(answer.into_inner().invitation.unwrap_or_default()));
        }
        Err(status) => Problem::from(status).renaming("invitation.", ""),
    };
    match refused.reason() {
        Reason::InvitationPending => {}
        Reason::AlreadyMember if typed.has_days() => return Ok(Outcome::Refused(OWN_DAYS)),
        Reason::AlreadyMember => return Ok(Outcome::Member),
        _ => return Err(refused),
    }
    // Without the right to see that invitation, there is only the reason.
    let id = refused.metadata.get("invitation_id").cloned().unwrap_or_default();
    let pending = invitations.get_invitation(GetInvitationRequest { id }).await;
    let pending = pending.ok().and_then(|answer| answer.into_inner().invitation);
    pending.map(Outcome::Pending).ok_or(refused)
}

/// Returns the page to go on with if everybody was invited: the list of invitations, or the people of the
/// application.
///
/// `None` if the results have more to say.
pub(super) fn next_page(tabs: &Tabs, typed: &TypedInvitation, results: &Results) -> Option<String> {
    if results.offers_no_access || results.gives_no_access() || !results.reports.is_empty() {
        return None;
    }
    let Results { invited, pending, members, changed, left, .. } = results;
    // The service has taken this last day from a membership, so the person has not seen it yet.
    if typed.ends.is_empty() && invited.iter().any(|new| new.membership_expires_at.is_some()) {
        return None;
    }
    if typed.is_for_application
        && left.is_empty()
        && pending.is_empty()
        && tabs.may(Permission::MembersRead)
    {
        let people = format!(
            "/organisations/{}/applications/{}",
            tabs.organisation.id,
            parse_id(&typed.application).ok()?
        );
        return Some(format!("{people}?done=invite"));
    }
    let is_all = left.is_empty() && pending.is_empty() && members.is_empty() && changed.is_empty();
    let first = invited.first().filter(|_| is_all)?;
    let list = format!("/organisations/{}/invitations", tabs.organisation.id);
    Some(format!("{list}?done=invite&invitation={}&people={}", first.id, invited.len()))
}
