//! The form for a new join link. It makes its offer as the invitation form does.

use api::organisation::v1::CreateJoinLinkRequest;
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    FormErrors, FormRejection, SignedIn, Submitted,
    http::{clients::Gateway, problem::Problem},
    page, translate, translate_with,
};
use kernel::{Duration, Permission};
use service::Auth;

use super::{
    ApplicationChoice, Offers, TICKED_ROLES, TypedInvitation, is_default, label_without_role,
};
use crate::{
    form_messages,
    organisation::{join_links::path_of, settings::invitations::read_domains},
    tabs::Tabs,
};

/// The lifetimes to choose from, in days.
const DAYS: [usize; 5] = [1, 7, 14, 30, 90];

#[derive(Template)]
#[template(path = "organisation/join_links/new.html")]
struct NewLink {
    tabs: Tabs,
    offers: Offers,
    applications: Vec<ApplicationChoice>,
    /// Only its roles, its application and its `request_id` count.
    typed: TypedInvitation,
    domains: String,
    max_uses: String,
    days: usize,
    errors: FormErrors,
}

impl NewLink {
    async fn read(
        gateway: &Gateway,
        person: &Auth,
        id: &str,
        mut typed: TypedInvitation,
    ) -> Result<Self, Problem> {
        // A corrected form is a new request.
        typed.request_id = gateway.clock.new_id().to_string();
        let (tabs, mut offers) = tokio::try_join!(
            Tabs::read(gateway, person, id, "invitations"),
            Offers::read(gateway, person, id)
        )?;
        offers.roles.retain(|role| !role.is_administrative());
        Ok(Self {
            applications: ApplicationChoice::read_all(gateway, person, &tabs, &offers, &typed)
                .await?,
            tabs,
            offers,
            typed,
            domains: String::new(),
            max_uses: "50".to_owned(),
            days: 7,
            errors: FormErrors::default(),
        })
    }

    /// Returns the message that says why no link can be made here, before the person fills in the form.
    fn obstacle(&self) -> Option<&'static str> {
        let organisation = &self.tabs.organisation;
        let mut required = organisation
            .effective_invitation_policy
            .iter()
            .flat_map(|policy| &policy.required_fields);
        if !organisation.allows_join_links {
            Some("join-link-obstacle.disabled")
        } else if required.any(|field| field != "role") {
            Some("join-link-obstacle.fields")
        } else {
            self.offers.roles.is_empty().then_some("invite-no-role")
        }
    }

    /// Says which domains can be typed, and whether the field may stay empty.
    fn domains_hint(&self) -> String {
        let policy = self.tabs.organisation.effective_invitation_policy.as_ref();
        match policy.map(|policy| policy.allowed_domains.join(", ")).unwrap_or_default().as_str() {
            "" if self.tabs.requires_approval() => translate("join-link-domains.with-approval"),
            "" => translate("join-link-domains.hint"),
            domains => translate_with("join-link-domains.of-policy", "domains", domains),
        }
    }
}

/// `GET /organisations/{id}/join-links/new`: shows the form, with the same first choices as the invitation form.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 if the person may not invite.
pub(in super::super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
) -> Result<Response, Problem> {
    let mut content = NewLink::read(&gateway, &person, &id, TypedInvitation::default()).await?;
    content.tabs.require_active()?;
    content.tabs.require(Permission::InvitationsCreate)?;
    content.typed.role = content.offers.first_choice(&content.tabs.organisation).to_owned();
    if let Some(offer) = content.offers.preselected_application(&content.tabs) {
        content.typed.application = offer.application_id;
        content.typed.application_roles = offer.application_roles;
    }
    Ok(page(StatusCode::OK, content))
}

/// `POST /organisations/{id}/join-links/new`: creates a link, and leads to its page (303).
///
/// Errors: 422 with the form, the typed text and all errors.
pub(in super::super) async fn create(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let typed = TypedInvitation::read(&form);
    let max_uses = form.text("max_uses").trim().to_owned();
    let days = form.text("days").parse::<u16>().unwrap_or_default();
    let request = CreateJoinLinkRequest {
        organisation_id: id.clone(),
        roles: vec![typed.role.clone()],
        application_id: typed.application.clone(),
        application_roles: typed.application_roles.clone(),
        allowed_domains: read_domains(&form),
        // The service refuses -1. It would take 0 for its default.
        max_uses: max_uses.parse().ok().filter(|uses| *uses > 0).unwrap_or(-1),
        life: Some(prost_types::Duration {
            seconds: Duration::days(days.into()).num_seconds(),
            nanos: 0,
        }),
        request_id: typed.request_id.clone(),
    };
    let create = async {
        typed.offer_errors().require_none()?;
        Ok::<_, FormRejection>(gateway.join_links(person.clone()).create_join_link(request).await?)
    };
    let errors = match form.submit(create).await {
        Ok(answer) => {
            let link = answer.into_inner().join_link.unwrap_or_default();
            return Ok(Redirect::to(&path_of(&link)).into_response());
        }
        Err(rejection) => {
            rejection.explain(&[form_messages::JOIN_LINK, form_messages::OFFER].concat())?
        }
    };
    let domains = form.text("allowed_domains").to_owned();
    let content = NewLink::read(&gateway, &person, &id, typed).await?;
    Ok(page(errors.status(), NewLink { domains, max_uses, days: days.into(), errors, ..content }))
}
