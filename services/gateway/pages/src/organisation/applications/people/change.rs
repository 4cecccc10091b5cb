use api::organisation::v1::{
    ApplicationAccess, GrantApplicationAccessRequest, Invitation, ListApplicationAccessRequest,
    Membership, ReissueInvitationRequest, UpdateInvitationRequest,
    WithdrawApplicationAccessRequest,
};
use axum::{
    extract::{Path, State},
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    FormErrors, FormRejection,
    form::{Form, Submitted, request_id_for},
    http::{clients::Gateway, input::Query, problem::Problem},
    page, translate,
};
use prost_types::FieldMask;
use service::Auth;

use super::{Ids, People, others_request, read_list, request};
use crate::{
    answers::{self, Answer, BATCH_SIZE, FormResults, for_each_match},
    lists::{List, encode},
    organisation::{
        grant::{self, Outcome, RoleGrant},
        members::{change::keys, is_changeable, key_of},
    },
    tabs::name_or_address,
};

/// `POST /organisations/{id}/applications/{application_id}`: does what a button of the list says (303).
///
/// | Button | Value | Effect |
/// |---|---|---|
/// | `give` | a member | grants access with the default role, and leads to the page of this access |
/// | `add`, `remove` | an organisation, a person and a role | grants this role, or removes it |
/// | `reissue` | an invitation | resends it |
///
/// `give_role`, `take_role` and the action `withdraw` are for all ticked people, and show the results. So is
/// `grant`, with a role for members without access. A single change that needs an approval leads to its request.
///
/// Errors: 422 with the page and the reason.
pub(in super::super) async fn change(
    State(gateway): State<Gateway>,
    Path(ids): Path<Ids>,
    parameters: Query,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let mut list = read_list(&ids, parameters)?;
    if ["grant", "give_role", "take_role", "action", "row"]
        .iter()
        .any(|it| !form.text(it).is_empty())
    {
        // The results stand above the people with access.
        if !list.get("without").is_empty() {
            list = list.with("without", "");
            list.page_token.clear();
        }
        let each = answer_all(&gateway, &person, &ids, &mut list, &form);
        let FormResults { answers, errors, .. } = FormResults::of(form.submit(each).await)?;
        let content = People::read(&gateway, &person, &ids, list).await?;
        return Ok(page(errors.status(), People { answers, errors, ..content }));
    }
    let switched = Switch::read(&form);
    let change = apply(&gateway, &person, &ids, &list, &form, switched.as_ref());
    let rejection = match form.submit(change).await {
        Ok(next) => return Ok(Redirect::to(&next).into_response()),
        Err(rejection) => rejection,
    };
    let errors = correctable(rejection, switched.map_or(form.text("give"), |it| it.user))?;
    let content = People::read(&gateway, &person, &ids, list).await?;
    Ok(page(errors.status(), People { errors, ..content }))
}

/// Does what the pressed button says with all chosen people.
async fn answer_all(
    gateway: &Gateway,
    person: &Auth,
    ids: &Ids,
    list: &mut List,
    form: &Form,
) -> Result<Vec<Answer>, FormRejection> {
    let (organisation, application) = ids;
    let role = form.text("grant");
    if !role.is_empty() {
        let filter = others_request(ids, list);
        // The reader gets access only by a tick in their own row.
        let has_tick = |it: &Membership| {
            let is_ticked = || form.texts("shown").any(|key| key == key_of(it, organisation));
            is_changeable(it) || is_ticked()
        };
        let matches = |token| keys(gateway, person, &filter, token, has_tick);
        let grant = RoleGrant { gateway, person, organisation, application, role };
        return for_each_match(form, list, matches, |key| grant.answer(key)).await;
    }
    let filter = request(ids, list);
    let matches = |page_token| {
        let request =
            ListApplicationAccessRequest { page_size: BATCH_SIZE, page_token, ..filter.clone() };
        async move {
            let mut service = gateway.applications(person.clone());
            let found = service.list_application_access(request).await?.into_inner();
            let keys =
                found.access.iter().map(|it| format!("{} {}", it.user_id, it.organisation_id));
            Ok((keys.collect(), found.next_page_token))
        }
    };
    for_each_match(form, list, matches, |key| answer(gateway, person, application, form, key)).await
}

/// Does what the pressed button says with one ticked person, and says what became of it.
async fn answer(
    gateway: &Gateway,
    person: &Auth,
    application: &str,
    form: &Form,
    key: String,
) -> Answer {
    let (user, organisation) = key.split_once(' ').unwrap_or_default();
    let is_added = !form.text("give_role").is_empty();
    let role = form.text(if is_added { "give_role" } else { "take_role" });
    let switch = Switch { organisation, user, role, is_added };
    let mut name = String::new();
    let outcome = async {
        let held = switch.held(gateway, person, application).await?;
        name_or_address(&held.display_name, &held.email).clone_into(&mut name);
        if answers::action(form) != "withdraw" {
            return switch
                .apply(gateway, person, held)
                .await
                .map(|it| it.message_or("answer-roles-saved"));
        }
        if !held.invitation_id.is_empty() {
            return Err(FormErrors::one("access", translate("access-only-invited")).into());
        }
        let request = WithdrawApplicationAccessRequest {
            application_id: held.application_id,
            organisation_id: held.organisation_id,
            user_id: held.user_id,
            ..Default::default()
        };
        gateway.applications(person.clone()).withdraw_application_access(request).await?;
        Ok("answer-withdrawn")
    };
    let outcome: Result<_, FormRejection> = outcome.await;
    match outcome.map_err(|rejection| correctable(rejection, user)) {
        Ok(message) => Answer::of(user, &name, Ok(translate(message)), &[]),
        Err(Err(problem)) => Answer::of(user, &name, Err(problem), &[]),
        Err(Ok(errors)) => {
            let reason = errors.all().map(|(_, sentence)| sentence).collect();
            Answer { is_done: false, ..Answer::of(user, &name, Ok(reason), &[]) }
        }
    }
}

/// A press on one role of one person.
struct Switch<'a> {
    organisation: &'a str,
    user: &'a str,
    role: &'a str,
    is_added: bool,
}

impl<'a> Switch<'a> {
    fn read(form: &'a Form) -> Option<Self> {
        let is_added = !form.text("add").is_empty();
        let mut words = form.text(if is_added { "add" } else { "remove" }).split(' ');
        Some(Self {
            organisation: words.next()?,
            user: words.next()?,
            role: words.next()?,
            is_added,
        })
    }

    /// Returns the access that the person has now, or that their invitation offers.
    async fn held(
        &self,
        gateway: &Gateway,
        person: &Auth,
        application: &str,
    ) -> Result<ApplicationAccess, FormRejection> {
        let mut service = gateway.applications(person.clone());
        let request = ListApplicationAccessRequest {
            application_id: application.to_owned(),
            organisation_id: self.organisation.to_owned(),
            user_id: self.user.to_owned(),
            include_invited: true,
            ..Default::default()
        };
        let held = service.list_application_access(request).await?.into_inner().access.pop();
        held.ok_or_else(|| FormErrors::one("access", translate("access-has-none")).into())
    }

    /// Changes this role. The others stay as they are now, whatever the page has shown.
    async fn apply(
        &self,
        gateway: &Gateway,
        person: &Auth,
        held: ApplicationAccess,
    ) -> Result<Outcome, FormRejection> {
        let is_invited = !held.invitation_id.is_empty();
        let mut roles = held.roles.clone();
        roles.retain(|key| key != self.role);
        roles.extend(self.is_added.then(|| self.role.to_owned()));
        if roles.is_empty() {
            let way_out = if is_invited { "access-last-offered-role" } else { "access-last-role" };
            return Err(FormErrors::one("access", translate(way_out)).into());
        }
        if is_invited {
            // The person can be a member already. They get the roles only when they accept.
            let offer = Invitation {
                id: held.invitation_id,
                application_roles: roles,
                ..Default::default()
            };
            let request = UpdateInvitationRequest {
                invitation: Some(offer),
                update_mask: Some(FieldMask { paths: vec!["application_roles".to_owned()] }),
                request_id: String::new(),
            };
            gateway.invitations(person.clone()).update_invitation(request).await?;
            return Ok(Outcome::Granted);
        }
        let request = GrantApplicationAccessRequest {
            application_id: held.application_id,
            organisation_id: self.organisation.to_owned(),
            user_id: self.user.to_owned(),
            roles,
            etag: held.etag,
            ..Default::default()
        };
        Ok(grant::save(gateway, person, request, &held.roles).await?)
    }
}

/// Makes the change, and returns the page to go on with.
async fn apply(
    gateway: &Gateway,
    person: &Auth,
    ids: &Ids,
    list: &List,
    form: &Form,
    switched: Option<&Switch<'_>>,
) -> Result<String, FormRejection> {
    let (organisation, application) = ids;
    let path = &list.path;
    let list = format!("{path}{}&page_token={}", list.query(), encode(&list.page_token));
    if let Some(switched) = switched {
        let held = switched.held(gateway, person, application).await?;
        let row = format!("{list}#person-{}-{}", switched.organisation, switched.user);
        return Ok(switched.apply(gateway, person, held).await?.path_or(row));
    }
    let id = form.text("reissue");
    if !id.is_empty() {
        let request = ReissueInvitationRequest {
            id: id.to_owned(),
            request_id: request_id_for(form.text("request_id"), id),
        };
        gateway.invitations(person.clone()).reissue_invitation(request).await?;
        return Ok(format!("{list}&done=reissue"));
    }
    let key = form.text("give");
    let (user, at) = key.split_once(' ').unwrap_or((key, organisation));
    let grant = RoleGrant { gateway, person, organisation, application, role: "" };
    let access = format!("/organisations/{at}/applications/{application}/members/{user}");
    Ok(grant.add(user, at).await?.path_or(access))
}

/// Returns the reason why the access of this person cannot be changed. Other problems have their own page.
pub(in super::super) fn correctable(
    rejection: FormRejection,
    member: &str,
) -> Result<FormErrors, Problem> {
    rejection.explain(&grant::refusals(member))
}
