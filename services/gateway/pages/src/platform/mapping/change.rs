use std::collections::BTreeMap;

use api::organisation::v1::{
    ConfirmGroupMappingRequest, CreateGroupMappingRequest, DeleteGroupMappingRequest, GroupMapping,
    MappedApplication, MappingImpact, TakeOverDirectRolesRequest, TakeOverDirectRolesResponse,
    UpdateGroupMappingRequest,
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    Form, FormErrors, FormRejection, Submitted,
    http::{clients::Gateway, problem::Problem},
    page, translate,
};
use prost_types::FieldMask;
use service::Auth;
use tonic::Status;

use super::{Target, picker::pick, show_form};
use crate::{
    form_messages,
    platform::provisioning::{group_name, roles_in_words},
    tabs::name_or_address,
};

/// A change of a mapping.
#[derive(Clone, Copy, PartialEq)]
enum Step {
    Save,
    Delete,
    Confirm,
    TakeOver,
}

/// The question before a step.
#[derive(Template)]
#[template(path = "platform/mapping_review.html")]
struct Review {
    target: Target,
    step: Step,
    /// The values that the form sends again.
    shown: GroupMapping,
    /// The mapping as it will be, or as it is before its deletion.
    mapping: GroupMapping,
    effect: Effect,
    /// Sent with the form, so that a second click is no error.
    request_id: String,
}

impl Review {
    fn question(&self) -> String {
        translate(match self.step {
            Step::Save => "mapping-review.question",
            Step::Delete => "mapping-delete.question",
            Step::Confirm => "mapping-confirm.question",
            Step::TakeOver => "mapping-take-over.question",
        })
    }

    /// Says why a mapping gives nothing after the step, if that is so.
    fn obstacle(&self) -> Option<String> {
        Some(translate(match self.step {
            Step::Delete | Step::TakeOver => return None,
            _ if self.mapping.disabled => "mapping-disabled.stays",
            _ if self.mapping.group_id.is_empty() => "mapping-review.waits",
            _ => return None,
        }))
    }
}

/// What a step does to people.
#[derive(Default)]
struct Effect {
    impact: MappingImpact,
    taken_over: TakeOverDirectRolesResponse,
}

impl From<Option<MappingImpact>> for Effect {
    fn from(impact: Option<MappingImpact>) -> Self {
        Self { impact: impact.unwrap_or_default(), ..Self::default() }
    }
}

/// A mapping after a step, and the effect.
type Outcome = (Option<GroupMapping>, Effect);

/// `POST /platform/directories/{id}/mappings/{mapping_id}`: does what the button `action` says.
///
/// | Action | Effect |
/// |---|---|
/// | `roles` | shows the form with the roles of the organisation, or with the organisations to pick from |
/// | `review`, `review-delete`, `review-confirm`, `review-take-over` | shows the effect, and changes nothing |
/// | `save`, `delete`, `confirm`, `take-over` | makes the change, and leads to the provisioning page (303) |
///
/// Errors: 422 with the form, the typed text and the reasons.
pub(in crate::platform) async fn change(
    State(gateway): State<Gateway>,
    Path(ids): Path<(String, String)>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let target = Target::read(&gateway, &person, ids).await?;
    let action = form.text("action");
    let step = match action.trim_start_matches("review-") {
        "delete" => Step::Delete,
        "confirm" => Step::Confirm,
        "take-over" => Step::TakeOver,
        _ => Step::Save,
    };
    let is_review = action.starts_with("review");
    let mut errors = FormErrors::default();
    let values = match step {
        Step::Save => read(&gateway, &person, &form, &mut errors).await?,
        _ => target.values(),
    };
    let shown = GroupMapping { etag: form.text("etag").to_owned(), ..values };
    let calls = async {
        errors.require_none()?;
        Ok(match step {
            Step::Delete => delete(&gateway, &person, &shown, is_review).await?,
            Step::Confirm => confirm(&gateway, &person, &shown, is_review).await?,
            Step::TakeOver => take_over(&gateway, &person, &shown, is_review).await?,
            Step::Save if is_review || action == "save" => {
                let request_id = if is_review { "" } else { form.text("request_id") };
                save(&gateway, &person, &target, &shown, request_id, is_review).await?
            }
            Step::Save => return Err(FormRejection::Kept),
        })
    };
    let outcome = form.submit(calls).await;
    match outcome {
        Ok((mapping, effect)) if is_review => {
            let review = Review {
                target,
                step,
                shown,
                mapping: mapping.ok_or_else(Problem::internal)?,
                effect,
                request_id: gateway.clock.new_id().to_string(),
            };
            Ok(page(StatusCode::OK, review))
        }
        Ok(_) if step == Step::Delete => {
            let list = target.place.path("provisioning?saved=mapping-deleted");
            Ok(Redirect::to(&list).into_response())
        }
        Ok(_) => Ok(target.place.saved()),
        Err(rejection) => {
            let errors = rejection.explain(form_messages::MAPPING)?;
            show_form(&gateway, &person, target, shown, errors).await
        }
    }
}

/// Reads the form. The identifier of the organisation is empty until one is picked.
async fn read(
    gateway: &Gateway,
    person: &Auth,
    form: &Form,
    errors: &mut FormErrors,
) -> Result<GroupMapping, Problem> {
    let organisation = pick(gateway, person, form, errors).await?;
    let mut ticked = BTreeMap::<&str, Vec<String>>::new();
    for (application, role) in form.texts("application_roles").filter_map(|it| it.split_once(' ')) {
        ticked.entry(application).or_default().push(role.to_owned());
    }
    let applications = ticked
        .into_iter()
        .map(|(id, roles)| MappedApplication { application_id: id.to_owned(), roles });
    Ok(GroupMapping {
        group_name: form.text("group_name").trim().to_owned(),
        organisation_id: organisation.id,
        organisation_display_name: organisation.display_name,
        roles: form.texts("roles").map(str::to_owned).collect(),
        applications: applications.collect(),
        ..Default::default()
    })
}

async fn save(
    gateway: &Gateway,
    person: &Auth,
    target: &Target,
    shown: &GroupMapping,
    request_id: &str,
    validate_only: bool,
) -> Result<Outcome, Status> {
    let mut service = gateway.group_mappings(person.clone());
    let request_id = request_id.to_owned();
    let typed = GroupMapping { directory_id: target.place.directory.id.clone(), ..shown.clone() };
    let Some(stored) = &target.stored else {
        let request = CreateGroupMappingRequest {
            group_mapping: Some(typed),
            validate_only,
            request_id,
            ..Default::default()
        };
        let created = service.create_group_mapping(request).await?.into_inner();
        return Ok((created.group_mapping, created.impact.into()));
    };
    // The form shows the present name of a renamed group. That is no change of the mapping.
    let group = (typed.group_name != group_name(stored)).then_some(["group_name", "group_id"]);
    let paths = group.into_iter().flatten().chain(["organisation_id", "roles", "applications"]);
    let request = UpdateGroupMappingRequest {
        group_mapping: Some(GroupMapping { id: stored.id.clone(), ..typed }),
        update_mask: Some(FieldMask { paths: paths.map(str::to_owned).collect() }),
        validate_only,
        request_id,
    };
    let updated = service.update_group_mapping(request).await?.into_inner();
    Ok((updated.group_mapping, updated.impact.into()))
}

async fn delete(
    gateway: &Gateway,
    person: &Auth,
    shown: &GroupMapping,
    validate_only: bool,
) -> Result<Outcome, Status> {
    let request =
        DeleteGroupMappingRequest { id: shown.id.clone(), etag: shown.etag.clone(), validate_only };
    let deleted = gateway.group_mappings(person.clone()).delete_group_mapping(request).await?;
    Ok((Some(shown.clone()), deleted.into_inner().impact.into()))
}

async fn confirm(
    gateway: &Gateway,
    person: &Auth,
    shown: &GroupMapping,
    validate_only: bool,
) -> Result<Outcome, Status> {
    let request = ConfirmGroupMappingRequest {
        id: shown.id.clone(),
        etag: shown.etag.clone(),
        validate_only,
    };
    let confirmed = gateway.group_mappings(person.clone()).confirm_group_mapping(request).await?;
    let confirmed = confirmed.into_inner();
    Ok((confirmed.group_mapping, confirmed.impact.into()))
}

async fn take_over(
    gateway: &Gateway,
    person: &Auth,
    shown: &GroupMapping,
    validate_only: bool,
) -> Result<Outcome, Status> {
    let request = TakeOverDirectRolesRequest {
        id: shown.id.clone(),
        etag: shown.etag.clone(),
        validate_only,
    };
    let taken = gateway.group_mappings(person.clone()).take_over_direct_roles(request).await?;
    Ok((Some(shown.clone()), Effect { taken_over: taken.into_inner(), ..Effect::default() }))
}
