//! The form that invites people into an organisation.

mod application_choice;
pub(super) mod application_field;
mod earlier;
pub(super) mod join_link;
mod member;
mod name;
pub(super) mod offers;
pub(super) mod places;
pub(super) mod recipients;
mod required;
pub(super) mod results;
mod search;
mod table;
mod typed;

use api::organisation::v1::{Application, Invitation, ListOrganisationsResponse};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::{StatusCode, header::LOCATION},
    response::{IntoResponse as _, Response},
};
use gateway_web::{
    FormErrors, SignedIn, Submitted,
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
    language, markup_with, page, translate, translate_count, translate_with,
};
use kernel::Permission;
use service::Auth;

use self::{
    application_choice::{ApplicationChoice, TICKED_ROLES},
    application_field::label_without_role,
    earlier::{read_earlier, read_member},
    offers::{Offers, is_default},
    places::{Place, parent_name},
    recipients::{Recipient, read_recipients},
    results::{Results, invite, next_page},
    search::Search,
    typed::TypedInvitation,
};
use super::{
    import::pasted,
    invitations::{mail_in_words, until_in_words, valid_until},
    typos::Spelling,
};
use crate::{
    form_messages,
    rights::role_names,
    tabs::{Tabs, name_or_address},
};

#[derive(Template)]
#[template(path = "organisation/invite.html")]
struct Invite {
    tabs: Tabs,
    offers: Offers,
    applications: Vec<ApplicationChoice>,
    /// The other organisations into which the form can invite.
    others: ListOrganisationsResponse,
    typed: TypedInvitation,
    search: Search,
    results: Results,
    spelling: Spelling,
    has_mailbox: bool,
    errors: FormErrors,
}

impl Invite {
    async fn read(
        gateway: &Gateway,
        person: &Auth,
        organisation: &str,
        typed: TypedInvitation,
    ) -> Result<Self, Problem> {
        let (tabs, offers, search) = tokio::try_join!(
            Tabs::read(gateway, person, organisation, "invitations"),
            Offers::read(gateway, person, organisation),
            async { Ok(Search::offer(gateway, person, organisation).await) },
        )?;
        let (applications, others) = tokio::try_join!(
            ApplicationChoice::read_all(gateway, person, &tabs, &offers, &typed),
            places::list_others(gateway, person, &tabs, places::LISTED),
        )?;
        let (results, spelling, errors) = Default::default();
        Ok(Self {
            tabs,
            offers,
            applications,
            others,
            typed,
            search,
            results,
            spelling,
            has_mailbox: gateway.has_mailbox,
            errors,
        })
    }

    /// Returns the application for which the form is, if it is for one alone.
    fn application(&self) -> Option<&Application> {
        let chosen = self.offers.applications.iter().find(|it| it.id == self.typed.application);
        chosen.filter(|_| self.typed.is_for_application)
    }

    /// Ticks the default role of the application, unless a role is ticked.
    fn tick_default(mut self) -> Self {
        let default = self.application().map(|it| it.default_role.clone());
        if self.typed.application_roles.is_empty() {
            self.typed.application_roles.extend(default);
        }
        self
    }

    fn is_required(&self, field: &str) -> bool {
        let policy = self.tabs.organisation.effective_invitation_policy.as_ref();
        policy.is_some_and(|it| it.required_fields.iter().any(|required| required == field))
    }

    fn requires_name(&self) -> bool {
        self.is_required("first_name") || self.is_required("last_name")
    }

    fn requires_phone(&self) -> bool {
        self.tabs.organisation.effective_sign_in_policy.is_some_and(|it| it.requires_phone())
    }

    /// Returns true if the form is shown: at first, and as long as something must be corrected.
    fn has_form(&self) -> bool {
        self.results.is_empty() || !self.errors.is_empty()
    }

    /// Returns the errors of the addresses, each in its own line.
    fn address_errors(&self) -> Option<String> {
        let of_addresses = self.errors.all().filter(|(field, _)| *field == "email");
        let sentences: Vec<_> = of_addresses.map(|(_, sentence)| sentence).collect();
        Some(sentences.join("\n")).filter(|it| !it.is_empty())
    }

    /// Returns true if one of the rare fields has a text or an error. A required field is not among them.
    fn has_rare_fields(&self) -> bool {
        let Self { typed, errors, .. } = self;
        let is_wrong = |field| errors.of(field).is_some();
        let has_name = typed.has_name() || is_wrong("first_name") || is_wrong("last_name");
        let has_institution = !typed.institution.is_empty() || is_wrong("institution");
        has_name && !self.requires_name()
            || has_institution && !self.is_required("institution")
            || !typed.message.is_empty()
            || is_wrong("message")
            || is_wrong("language")
    }

    /// Returns the email domains that can be invited. Empty means all.
    fn domains(&self) -> String {
        let policy = self.tabs.organisation.effective_invitation_policy.as_ref();
        policy.map(|it| it.allowed_domains.join(", ")).unwrap_or_default()
    }

    fn needs_approval(&self) -> bool {
        let policy = self.tabs.organisation.effective_invitation_policy.as_ref();
        policy.is_some_and(|it| it.approval_required)
    }

    /// Says who was invited: the person, or the number of people.
    fn invited(&self) -> String {
        match &*self.results.invited {
            [one] => translate_with("invited-heading", "email", &one.email),
            all => translate_count("invited-many", all.len()),
        }
    }

    /// Says which application the changed members can use.
    fn granted_access(&self) -> Option<String> {
        let id = &self.typed.application;
        let application = self.offers.applications.iter().find(|it| it.id == *id)?;
        let has_access = self.offers.access_to(id).is_some() && !self.results.offers_no_access;
        has_access.then(|| {
            translate_with("invite-changed-access", "application", &application.display_name)
        })
    }

    fn place(&self) -> Place {
        Place::of(&self.tabs.organisation)
    }

    fn differs_from(&self, earlier: &Invitation) -> bool {
        !self.typed.is_offered_by(earlier, self.place().zone)
    }

    /// Says what an invitation offers: its roles, and its last day if it has one.
    fn terms(&self, invitation: &Invitation) -> String {
        let roles = role_names(&self.offers.roles, &invitation.roles);
        match self.place().last_day(invitation) {
            Some(day) => format!("{roles} · {day}"),
            None => roles,
        }
    }

    /// Says until when the person keeps the roles, and in which time zone.
    fn last_day_hint(&self) -> String {
        if self.typed.is_only_elsewhere {
            return translate("invite-days.elsewhere");
        }
        translate_with("member-last-day-hint", "zone", self.place().zone.name())
    }

    /// Says what becomes of the people who accept.
    fn offer(&self) -> String {
        let invited = &self.results.invited;
        let roles = invited.first().map(|it| &*it.roles).unwrap_or_default();
        let message = if invited.len() == 1 { "invited-about" } else { "invited-about-many" };
        let (roles, count) = (role_names(&self.offers.roles, roles), roles.len());
        let date = invited.first().map(valid_until).unwrap_or_default();
        markup_with(message, count, &[("roles", &roles), ("date", &date)])
    }
}

/// `GET /invite/{organisation_id}?again=&member=&application=`: shows the form. The default role of the organisation is
/// chosen. So is its default application, or its only one.
///
/// `again` is the id of an earlier invitation into the organisation. Then the form has its text. With
/// `member`, it invites that member into other organisations. With `application`, it is for this application alone.
///
/// Errors: 303 to the sign-in page without a session; 403 without the permission `invitations.create`; 404
/// for an organisation or an invitation that the person may not see.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(organisation): Path<String>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let again = parameters.text("again");
    let application = parameters.text("application");
    let member = parameters.text("member");
    ensure_valid([parameters.fields])?;
    let is_blank = again.is_empty() && application.is_empty();
    let mut typed = if !again.is_empty() {
        read_earlier(&gateway, &person, &organisation, again).await?
    } else if !member.is_empty() {
        read_member(&gateway, &person, &organisation, member).await?
    } else {
        let is_for_application = !application.is_empty();
        TypedInvitation { is_for_application, application, ..Default::default() }
    };
    typed.request_id = gateway.clock.new_id().to_string();
    typed.language = match language::tag_of(&typed.language) {
        "" => language::preferred_tag().to_owned(),
        tag => tag.to_owned(),
    };
    let mut content = Invite::read(&gateway, &person, &organisation, typed).await?;
    content.tabs.require_active()?;
    content.tabs.require(Permission::InvitationsCreate)?;
    if !content.offers.roles.iter().any(|role| role.key == content.typed.role) {
        content.typed.role = content.offers.first_choice(&content.tabs.organisation).to_owned();
    }
    // The organisations beside this one cannot use an application that it owns.
    let here = &content.tabs.organisation;
    let owns_one = content
        .offers
        .applications
        .iter()
        .any(|application| application.organisation_id == here.id);
    let may_preselect = is_blank && !(content.typed.is_only_elsewhere && owns_one && !here.root);
    if may_preselect && let Some(offer) = content.offers.preselected_application(&content.tabs) {
        content.typed.application = offer.application_id;
        content.typed.application_roles = offer.application_roles;
    }
    Ok(page(StatusCode::OK, content.tick_default()))
}

/// `POST /invite/{organisation_id}`: invites up to 100 people, and leads to the list of invitations (303).
///
/// If some had an invitation or all that is offered, a page says what became of each person (201). It also
/// appears if the invitations give no access to their application.
///
/// With other organisations in `also`, a page reports on each of them (201).
///
/// Pasted rows with more than names and addresses lead to the preview of an import.
///
/// Where a directory can be searched, any text but addresses shows the form again, with the people who were found.
///
/// Errors: 422 if something must be corrected. Then the form has the people who were not invited, and the
/// page also says who was. A member gets an administrative role only after a confirmation in that form. After a likely typo in a domain, nobody is invited yet. Other errors have their own page.
pub(super) async fn create(
    State(gateway): State<Gateway>,
    Path(organisation): Path<String>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let mut typed = TypedInvitation::read(&form);
    if table::needs_preview(&form, &mut typed).await? {
        let Err(rejection) = form.submit(async { table::errors(&typed).require_none() }).await
        else {
            return pasted::preview(&gateway, person, organisation, form, typed.email).await;
        };
        let errors = rejection.explain(&[])?;
        let content = Invite::read(&gateway, &person, &organisation, typed).await?;
        return Ok(page(errors.status(), Invite { errors, ..content }));
    }
    if let Some(outcome) = search::run(&gateway, &person, &organisation, &form, &mut typed).await {
        let mut content = Invite::read(&gateway, &person, &organisation, typed).await?;
        match outcome {
            Ok(found) => content.search = found,
            Err(rejection) => {
                content.errors = rejection.explain(form_messages::DIRECTORY_SEARCH)?
            }
        }
        return Ok(page(content.errors.status(), content));
    }
    let tabs = Tabs::read(&gateway, &person, &organisation, "invitations").await?;
    let mut spelling = Spelling::read(&form);
    let send = async {
        let recipients = read_recipients(&typed.email);
        typed.errors(&recipients).require_none()?;
        let emails: Vec<_> = recipients.iter().map(|it| it.email.as_str()).collect();
        spelling.check(&gateway, &person, &tabs, &emails).await?;
        match typed.has_other_places() {
            true => places::invite_at_each(&gateway, &person, &tabs, &mut typed, recipients).await,
            false => {
                let place = Place { id: organisation.clone(), ..Place::of(&tabs.organisation) };
                Ok(invite(&gateway, &person, &place, &typed, recipients).await?)
            }
        }
    };
    let mut results = match form.submit(send).await {
        Ok(results) => results,
        Err(rejection) => {
            let errors = rejection.explain(&[])?;
            let content = Invite::read(&gateway, &person, &organisation, typed).await?;
            return Ok(page(
                errors.status(),
                Invite { spelling, errors, ..content }.name_missing(),
            ));
        }
    };
    let errors = std::mem::take(&mut results.errors);
    typed.email = results.left.iter().map(Recipient::to_string).collect::<Vec<_>>().join("\n");
    // The corrected form is a new request.
    typed.request_id = gateway.clock.new_id().to_string();
    let status =
        if errors.is_empty() { StatusCode::CREATED } else { StatusCode::UNPROCESSABLE_ENTITY };
    if let Some(next) = next_page(&tabs, &typed, &results) {
        return Ok((StatusCode::SEE_OTHER, [(LOCATION, next)]).into_response());
    }
    let content = Invite::read(&gateway, &person, &organisation, typed).await?;
    Ok(page(status, Invite { results, spelling, errors, ..content }.name_missing()))
}
