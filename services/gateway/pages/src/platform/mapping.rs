//! The form of a group mapping. Without JavaScript it has three steps: the organisation, its roles, and a review.

mod change;
pub(super) mod choices;
mod picker;

use api::organisation::v1::{FindGroupsRequest, GetGroupMappingRequest, GroupMapping};
use askama::Template;
use axum::{
    extract::{Path, State},
    response::Response,
};
use gateway_web::{
    FormErrors, FormRejection, SignedIn,
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
    page,
};
use service::Auth;

pub(super) use self::change::change;
use self::choices::Choices;
use super::{
    organisation_field::{Matches, ancestors},
    provisioning::{Place, group_name},
};
use crate::form_messages;

/// The number of groups that the form suggests. The name of any other can be typed.
const SUGGESTED_GROUPS: i32 = 200;

/// The mapping that a path names.
struct Target {
    place: Place,
    /// `None` for a new one.
    stored: Option<GroupMapping>,
}

impl Target {
    async fn read(
        gateway: &Gateway,
        person: &Auth,
        (directory, id): (String, String),
    ) -> Result<Self, Problem> {
        let place = Place::read(gateway, person, &directory).await?;
        if id == "new" {
            return Ok(Self { place, stored: None });
        }
        let request = GetGroupMappingRequest { id };
        let found = gateway.group_mappings(person.clone()).get_group_mapping(request).await?;
        let stored = found.into_inner().group_mapping.filter(|it| it.directory_id == directory);
        Ok(Self { place, stored: Some(stored.ok_or_else(Problem::path_unknown)?) })
    }

    fn path(&self) -> String {
        self.place.path(&format!("mappings/{}", self.stored.as_ref().map_or("new", |it| &it.id)))
    }

    /// Returns the values with which the form opens.
    fn values(&self) -> GroupMapping {
        let stored = self.stored.clone().unwrap_or_default();
        GroupMapping { group_name: group_name(&stored).to_owned(), ..stored }
    }
}

#[derive(Template)]
#[template(path = "platform/mapping.html")]
struct MappingForm {
    target: Target,
    /// The values in the form. The name of the organisation is as it was typed.
    shown: GroupMapping,
    /// The names of the directory's first groups.
    groups: Vec<String>,
    /// The organisations to pick from. Empty once the organisation is known.
    matches: Matches,
    /// The roles to tick. `None` until the organisation is known.
    choices: Option<Choices>,
    errors: FormErrors,
}

/// Shows the form with these values, and with the roles of their organisation.
async fn show_form(
    gateway: &Gateway,
    person: &Auth,
    target: Target,
    shown: GroupMapping,
    mut errors: FormErrors,
) -> Result<Response, Problem> {
    let request = FindGroupsRequest {
        directory_id: target.place.directory.id.clone(),
        limit: SUGGESTED_GROUPS,
        ..Default::default()
    };
    let mut service = gateway.groups(person.clone());
    let (found, matches, choices) = tokio::join!(
        service.find_groups(request),
        async {
            match shown.organisation_id.as_str() {
                "" => Matches::search(gateway, person, &shown.organisation_display_name).await,
                _ => Ok(Matches::default()),
            }
        },
        Choices::read(gateway, person, &target.place.directory, &shown, target.stored.as_ref()),
    );
    let choices = match choices {
        Ok(choices) => choices,
        Err(status) => {
            errors = FormRejection::from(status).explain(form_messages::MAPPING)?;
            None
        }
    };
    let groups = found?.into_inner().groups.into_iter().map(|it| it.display_name).collect();
    let form = MappingForm { target, shown, groups, matches: matches?, choices, errors };
    Ok(page(form.errors.status(), form))
}

/// `GET /platform/directories/{id}/mappings/{mapping_id}?group_name=`: shows the form of a mapping, or with `new` one
/// that has only this group.
///
/// Errors: 303 to the sign-in page without a session; 403 for everybody but the directory's managers.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(ids): Path<(String, String)>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let group_name = parameters.text("group_name");
    ensure_valid([parameters.fields])?;
    let target = Target::read(&gateway, &person, ids).await?;
    let shown = match target.stored {
        Some(_) => target.values(),
        None => GroupMapping { group_name, ..Default::default() },
    };
    show_form(&gateway, &person, target, shown, FormErrors::default()).await
}
