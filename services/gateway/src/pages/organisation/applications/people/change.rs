use api::organisation::v1::{
    GrantApplicationAccessRequest, Invitation, ListApplicationAccessRequest,
    ReissueInvitationRequest, UpdateInvitationRequest,
};
use axum::{
    extract::{Path, State},
    response::{IntoResponse as _, Redirect, Response},
};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, PercentEncode, utf8_percent_encode};
use prost_types::FieldMask;
use service::Auth;

use super::People;
use crate::{
    http::{clients::Gateway, problem::Problem},
    pages::form_messages,
    translate,
    web::{
        FormErrors, FormRejection,
        form::{Form, Submitted, request_id_for},
        page,
        request_context::user,
    },
};

/// `POST /organisations/{id}/applications/{application_id}`: does what a button of the list says (303).
///
/// | Button | Value | Effect |
/// |---|---|---|
/// | `give` | a member | grants access with the default role, and leads to the page of this access |
/// | `add`, `remove` | an organisation, a person and a role | grants this role, or removes it |
/// | `reissue` | an invitation | resends it |
///
/// Errors: 422 with the page and the reason.
pub(in super::super) async fn change(
    State(gateway): State<Gateway>,
    Path(ids): Path<(String, String)>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let switched = Switch::read(&form);
    let rejection =
        match form.submit(apply(&gateway, &person, &ids, &form, switched.as_ref())).await {
            Ok(next) => return Ok(Redirect::to(&next).into_response()),
            Err(rejection) => rejection,
        };
    let errors = correctable(rejection, switched.map_or(form.text("give"), |it| it.user))?;
    let query = form.text("query").to_owned();
    let content =
        People::read(&gateway, &person, &ids, query, form.text("page_token").to_owned()).await?;
    Ok(page(errors.status(), People { errors, ..content }))
}

/// Encodes a text of the request for the URL of the next page.
fn encode(text: &str) -> PercentEncode<'_> {
    const RESERVED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_');
    utf8_percent_encode(text, RESERVED)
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

    /// Changes this role. The others stay as they are now, whatever the page has shown.
    async fn apply(
        &self,
        gateway: &Gateway,
        person: &Auth,
        application: &str,
    ) -> Result<(), FormRejection> {
        let mut service = gateway.applications(person.clone());
        let request = ListApplicationAccessRequest {
            application_id: application.to_owned(),
            organisation_id: self.organisation.to_owned(),
            user_id: self.user.to_owned(),
            include_invited: true,
            ..Default::default()
        };
        let held = service.list_application_access(request).await?.into_inner().access.pop();
        let held = held.ok_or_else(|| FormErrors::one("access", translate("access-has-none")))?;
        let is_invited = !held.invitation_id.is_empty();
        let mut roles = held.roles;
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
            return Ok(gateway
                .invitations(person.clone())
                .update_invitation(request)
                .await
                .map(drop)?);
        }
        let request = GrantApplicationAccessRequest {
            application_id: application.to_owned(),
            organisation_id: self.organisation.to_owned(),
            user_id: self.user.to_owned(),
            roles,
            request_id: String::new(),
        };
        Ok(service.grant_application_access(request).await.map(drop)?)
    }
}

/// Makes the change, and returns the page to go on with.
async fn apply(
    gateway: &Gateway,
    person: &Auth,
    ids: &(String, String),
    form: &Form,
    switched: Option<&Switch<'_>>,
) -> Result<String, FormRejection> {
    let (organisation, application) = ids;
    let path =
        format!("/organisations/{}/applications/{}", encode(organisation), encode(application));
    let list = format!(
        "{path}?query={}&page_token={}",
        encode(form.text("query")),
        encode(form.text("page_token"))
    );
    if let Some(switched) = switched {
        switched.apply(gateway, person, application).await?;
        return Ok(format!("{list}#person-{}-{}", switched.organisation, switched.user));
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
    let request = GrantApplicationAccessRequest {
        application_id: application.clone(),
        organisation_id: organisation.clone(),
        user_id: form.text("give").to_owned(),
        ..Default::default()
    };
    gateway.applications(person.clone()).grant_application_access(request).await?;
    Ok(format!("{path}/members/{}", form.text("give")))
}

/// Returns the reason why the access of this person cannot be changed. Other problems have their own page.
pub(in super::super) fn correctable(
    rejection: FormRejection,
    member: &str,
) -> Result<FormErrors, Problem> {
    let is_oneself = user().is_some_and(|user| user.id == member);
    let own = if is_oneself { form_messages::OWN_APPLICATION_ACCESS } else { &[] };
    rejection.explain(&[own, form_messages::APPLICATION_ACCESS].concat())
}
