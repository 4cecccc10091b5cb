pub(super) mod change;
pub(super) mod export;

use api::organisation::v1::{
    ApplicationAccess, ApplicationAccessState, Diagnosis, DiagnosisReason,
    ListApplicationAccessRequest, ListMembershipsRequest, ListRolesRequest, Membership, Role,
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::Response,
};
use gateway_web::{
    FormErrors, SignedIn, days,
    http::{clients::Gateway, input::Query, problem::Problem},
    markup_with, page, translate,
};
use kernel::Permission;
use service::Auth;

use super::ApplicationTabs;
use crate::{
    answers::Answer,
    lists::{BY_NAME, Choices, List, encode},
    organisation::{grant, invitations::words::invitee_mark, members},
    person::reasons::message_of,
    rights::{is_reader, list_roles, role_names},
    tabs::name_or_address,
};

/// The most roles that a row shows as buttons. With more, people use the page of the person.
const INLINE_ROLES: usize = 12;

#[derive(Template)]
#[template(path = "organisation/application/people.html")]
struct People {
    place: ApplicationTabs,
    list: List,
    access: Vec<ApplicationAccess>,
    may_have_access_from_above: bool,
    /// The roles of the application.
    roles: Vec<Role>,
    /// The roles that the reader may grant here.
    grantable: Vec<Role>,
    /// The roles that the reader may grant to themselves. They are read only if the reader has a row.
    grantable_to_self: Vec<Role>,
    /// The listed API credentials to which the reader cannot give roles.
    credentials_for_approvers: Vec<String>,
    /// The outcomes of the action for the ticked people.
    answers: Vec<Answer>,
    /// The members without access that the query finds.
    others: Vec<Membership>,
    others_list: List,
    /// The message about the last change. Empty if there was none.
    done: &'static str,
    /// Sent with the form, so that a second click sends no second email.
    request_id: String,
    errors: FormErrors,
}

type Ids = (String, String);

fn read_list((organisation, application): &Ids, parameters: Query) -> Result<List, Problem> {
    let path =
        format!("/organisations/{}/applications/{}", encode(organisation), encode(application));
    List::read(path, parameters, &["query", "role", "without"], BY_NAME)
}

fn request((organisation, application): &Ids, list: &List) -> ListApplicationAccessRequest {
    ListApplicationAccessRequest {
        application_id: application.clone(),
        organisation_id: organisation.clone(),
        query: list.get("query").to_owned(),
        role: list.get("role").to_owned(),
        order_by: list.order().to_owned(),
        page_size: 100,
        include_invited: true,
        recursive: true,
        page_token: list.page_token.clone(),
        ..Default::default()
    }
}

/// Returns the request for the members without access, here and below.
fn others_request((organisation, application): &Ids, list: &List) -> ListMembershipsRequest {
    ListMembershipsRequest {
        organisation_id: organisation.clone(),
        without_application_id: application.clone(),
        query: list.get("query").to_owned(),
        order_by: list.order().to_owned(),
        recursive: true,
        page_token: list.page_token.clone(),
        ..Default::default()
    }
}

/// Says in which state an access is. Empty for one that is granted.
fn state_in_words(one: &ApplicationAccess) -> String {
    match one.state() {
        ApplicationAccessState::Invited => translate("member-invited"),
        ApplicationAccessState::Expired => translate("access-expired"),
        ApplicationAccessState::Granted | ApplicationAccessState::Unspecified => String::new(),
    }
}

/// Says why an invited person cannot accept, that a member is kept out, or else in which state the access is.
fn mark(one: &ApplicationAccess) -> String {
    match invitee_mark(one.invitation_diagnosis()) {
        Some(message) if one.state() == ApplicationAccessState::Invited => translate(message),
        _ if is_kept_out(one) => translate("access-kept-out"),
        _ => state_in_words(one),
    }
}

fn is_kept_out(one: &ApplicationAccess) -> bool {
    one.membership_diagnosis() != DiagnosisReason::Unspecified
}

/// Says what keeps a member out, as markup, in the words of their own page.
fn diagnosis_in_words(one: &ApplicationAccess) -> String {
    let found = Diagnosis { reason: one.membership_diagnosis, ..Default::default() };
    let (_, message) = message_of(&found);
    let date = days::date(&one.membership_diagnosis_time, &one.time_zone);
    markup_with(message, 1, &[("organisation", &*one.organisation_display_name), ("date", &*date)])
}

impl People {
    async fn read(
        gateway: &Gateway,
        person: &Auth,
        ids: &Ids,
        list: List,
    ) -> Result<Self, Problem> {
        let (organisation, application) = ids;
        let place =
            ApplicationTabs::read(gateway, person, organisation, application, "application-people")
                .await?;
        let mut content = Self {
            place,
            others_list: list.clone().with("without", "1"),
            list,
            access: Vec::new(),
            may_have_access_from_above: false,
            roles: Vec::new(),
            answers: Vec::new(),
            others: Vec::new(),
            grantable: Vec::new(),
            grantable_to_self: Vec::new(),
            credentials_for_approvers: Vec::new(),
            done: "",
            request_id: gateway.clock.new_id().to_string(),
            errors: FormErrors::default(),
        };
        if !content.place.tabs.may(Permission::MembersRead) {
            return Ok(content);
        }
        let mut request =
            ListApplicationAccessRequest { show_total: true, ..request(ids, &content.list) };
        if content.shows_only_others() {
            request.page_token.clear();
        }
        let of_application =
            ListRolesRequest { application_id: application.clone(), ..Default::default() };
        let mut applications = gateway.applications(person.clone());
        let grantable = ListRolesRequest {
            organisation_id: organisation.clone(),
            grantable: true,
            ..of_application.clone()
        };
        let to_self = ListRolesRequest { to_self: true, ..grantable.clone() };
        let (listed, roles, grantable) = tokio::try_join!(
            applications.list_application_access(request),
            list_roles(gateway, person, of_application),
            list_roles(gateway, person, grantable),
        )?;
        let listed = listed.into_inner();
        content.list = content.list.found(listed.total_size, listed.next_page_token);
        content.list.people = listed.people;
        content.may_have_access_from_above = listed.may_have_access_from_above;
        (content.access, content.roles, content.grantable) = (listed.access, roles, grantable);
        let list = &content.list;
        let is_search = !list.get("query").is_empty()
            && list.get("role").is_empty()
            && list.page_token.is_empty();
        if content.shows_only_others()
            || is_search && content.may_grant() && content.place.tabs.is_active()
        {
            let request = ListMembershipsRequest { show_total: true, ..others_request(ids, list) };
            let mut memberships = gateway.memberships(person.clone());
            let found = memberships.list_memberships(request).await?.into_inner();
            content.others_list =
                content.others_list.found(found.total_size, found.next_page_token);
            content.others_list.people = found.people;
            content.others = found.memberships;
        }
        if content.shows_only_others() {
            content.access.clear();
        }
        let has_own_row = content.access.iter().any(|it| is_reader(&it.user_id))
            || content.others.iter().any(|it| is_reader(&it.user_id));
        if has_own_row && content.may_grant() {
            content.grantable_to_self = list_roles(gateway, person, to_self).await?;
        }
        if content.may_grant() && !content.place.tabs.may(Permission::RequestsDecide) {
            for (organisation, account) in content.service_accounts() {
                if grant::needs_approver(gateway, person, &organisation, &account).await {
                    content.credentials_for_approvers.push(account);
                }
            }
        }
        Ok(content)
    }

    /// Returns the organisation and the ID of each listed service account. Only these have no address.
    fn service_accounts(&self) -> Vec<(String, String)> {
        let with_access = self.access.iter().filter(|it| it.email.is_empty());
        let others = self.others.iter().filter(|it| it.is_service_account);
        with_access
            .map(|it| (it.organisation_id.clone(), it.user_id.clone()))
            .chain(others.map(|it| (it.organisation_id.clone(), it.user_id.clone())))
            .collect()
    }

    fn shows_only_others(&self) -> bool {
        !self.list.get("without").is_empty() && self.may_grant()
    }

    fn grantable_to(&self, user: &str) -> &[Role] {
        if self.credentials_for_approvers.iter().any(|it| it == user) {
            return &[];
        }
        if is_reader(user) { &self.grantable_to_self } else { &self.grantable }
    }

    fn may_grant_to(&self, member: &Membership) -> bool {
        !self.grantable_to(&member.user_id).is_empty()
    }

    fn may_grant_to_some(&self) -> bool {
        self.others_list.has_other_pages() || self.others.iter().any(|it| self.may_grant_to(it))
    }

    fn may_grant_default_role_to(&self, member: &Membership) -> bool {
        let default = &self.place.application.default_role;
        self.grantable_to(&member.user_id).iter().any(|it| it.key == *default)
    }

    fn is_here(&self, one: &ApplicationAccess) -> bool {
        one.organisation_id == self.place.tabs.organisation.id
    }

    fn may_grant(&self) -> bool {
        self.place.tabs.may(Permission::ApplicationsGrant)
    }

    fn role_choices(&self) -> Choices {
        self.roles.iter().map(|it| (it.key.clone(), it.display_name.clone())).collect()
    }

    /// Returns the page of a person's access, or of their invitation. Empty if the reader may not see it.
    fn page_of(&self, one: &ApplicationAccess) -> String {
        let at = format!("/organisations/{}", one.organisation_id);
        match one.invitation_id.as_str() {
            "" => format!("{at}/applications/{}/members/{}", one.application_id, one.user_id),
            id if self.place.tabs.may(Permission::InvitationsRead) => {
                format!("{at}/invitations/{id}")
            }
            _ => String::new(),
        }
    }

    /// Returns the roles that one press grants or removes. It is empty if the row only names them.
    fn switches(&self, one: &ApplicationAccess) -> Vec<&Role> {
        let grantable = self.grantable_to(&one.user_id);
        let is_offered = |role: &&Role| {
            grantable.iter().any(|it| it.key == role.key) || one.roles.contains(&role.key)
        };
        let roles: Vec<_> = self.roles.iter().filter(is_offered).collect();
        let has_choice =
            (2..=INLINE_ROLES).contains(&roles.len()) || roles.len() == 1 && one.roles.is_empty();
        if has_choice && self.may_change_roles(one) { roles } else { Vec::new() }
    }

    fn may_change_roles(&self, one: &ApplicationAccess) -> bool {
        let is_changeable = match one.state() {
            ApplicationAccessState::Invited => self.place.tabs.may(Permission::InvitationsUpdate),
            ApplicationAccessState::Expired => false,
            ApplicationAccessState::Granted | ApplicationAccessState::Unspecified => true,
        };
        is_changeable && self.may_grant()
    }

    fn may_withdraw(&self, one: &ApplicationAccess) -> bool {
        self.may_grant() && one.invitation_id.is_empty() && one.roles_from_groups.is_empty()
    }

    /// Returns true if the list of people with access has ticks and a bar of buttons.
    fn has_ticks(&self) -> bool {
        self.may_withdraw_some() || !self.roles_to_give().is_empty()
    }

    /// Returns true if the bar may reach such a row, here or on another page.
    fn has_some(&self, is_wanted: impl Fn(&ApplicationAccess) -> bool) -> bool {
        self.may_grant() && (self.list.has_other_pages() || self.access.iter().any(is_wanted))
    }

    fn may_withdraw_some(&self) -> bool {
        self.has_some(|it| self.may_withdraw(it))
    }

    fn roles_to_give(&self) -> Vec<&Role> {
        let can_get = |one: &ApplicationAccess, role: &Role| {
            self.may_change_roles(one)
                && self.grantable_to(&one.user_id).iter().any(|it| it.key == role.key)
        };
        self.grantable.iter().filter(|role| self.has_some(|it| can_get(it, role))).collect()
    }

    /// Returns the roles that some person can lose. People keep their last role, and those from groups.
    fn roles_to_take(&self) -> Vec<&Role> {
        let can_lose = |one: &ApplicationAccess, role: &Role| {
            one.roles.len() > 1
                && one.roles.contains(&role.key)
                && !one.roles_from_groups.contains(&role.key)
                && self.may_change_roles(one)
        };
        self.grantable.iter().filter(|role| self.has_some(|it| can_lose(it, role))).collect()
    }

    fn default_applies_below(&self) -> bool {
        let default = &self.place.application.default_role;
        self.grantable.iter().any(|role| role.key == *default && role.applies_below)
    }
}

/// `GET /organisations/{id}/applications/{application_id}?query=&role=&without=&order=&page_token=`: lists the people
/// who have access or are invited, here and below. With a query, it also finds the members without access. With
/// `without`, it lists only those.
///
/// Errors: 303 to the sign-in page without a session; 404 if the person may not see the application.
pub(super) async fn list(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(ids): Path<(String, String)>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let done = match &*parameters.text("done") {
        "invite" => "access-invited",
        "reissue" => "access-sent-again",
        _ => "",
    };
    let content = People::read(&gateway, &person, &ids, read_list(&ids, parameters)?).await?;
    Ok(page(StatusCode::OK, People { done, ..content }))
}
