//! The SCIM provisioning of a directory: its tokens, group mappings, groups, people and last requests.

use std::collections::{BTreeMap, BTreeSet};

use api::{
    Reason,
    identity::v1::{
        Directory, GetDirectoryRequest, GetScimStatusRequest, GetScimStatusResponse,
        RevokeScimTokensRequest, RotateScimTokenRequest, RotateScimTokenResponse,
    },
    organisation::v1::{
        FindGroupsRequest, GroupMapping, ListGroupMappingsRequest, ListGroupMappingsResponse,
        UndoGroupMappingChangeRequest,
    },
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use futures::future::join_all;
use gateway_web::{
    FormErrors, FormRejection, SignedIn, Submitted,
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
    page,
};
use kernel::isolate;
use service::Auth;

use super::{
    conflicts::Conflicts,
    provisioned::{Provisioned, Selection},
    tabs,
};
use crate::{
    directory_notices::DirectoryNotices,
    form_messages, overlap,
    rights::{application_role_list, role_name},
    tabs::Tabs,
};

/// The directory that a page is about, with the tabs of the platform or of its root.
pub(super) struct Place {
    pub tabs: Tabs,
    pub directory: Directory,
}

impl Place {
    /// Reads a directory. Only its managers may do this.
    pub async fn find(gateway: &Gateway, person: &Auth, id: &str) -> Result<Self, Problem> {
        let request = GetDirectoryRequest { id: id.to_owned() };
        let found = gateway.directories(person.clone()).get_directory(request).await?;
        let directory = found.into_inner().directory.ok_or_else(Problem::internal)?;
        let tabs = match directory.root_id.as_str() {
            "" => tabs(gateway, person, "directories").await?,
            root => Tabs::read(gateway, person, root, "settings").await?,
        };
        if tabs.is_platform {
            tabs.require_platform_owner()?;
        }
        Ok(Self { tabs, directory: Directory { id: id.to_owned(), ..directory } })
    }

    /// Reads a directory that is no draft.
    pub async fn read(gateway: &Gateway, person: &Auth, id: &str) -> Result<Self, Problem> {
        let place = Self::find(gateway, person, id).await?;
        if place.directory.is_draft {
            let detail = "The directory is a draft.";
            return Err(Problem::new(StatusCode::CONFLICT, Reason::DirectoryIsDraft, detail));
        }
        Ok(place)
    }

    /// Returns true if the person may open the pages of accounts. A root's own manager may not.
    pub fn is_staff(&self) -> bool {
        self.tabs.is_platform_owner
    }

    /// Returns the path of a page below the directory's.
    pub fn path(&self, page: &str) -> String {
        format!("/platform/directories/{}/{page}", self.directory.id)
    }

    /// Leads back to the provisioning page, which confirms the change.
    pub fn saved(&self) -> Response {
        Redirect::to(&self.path("provisioning?saved=1")).into_response()
    }
}

#[derive(Template)]
#[template(path = "platform/provisioning.html")]
struct Provisioning {
    place: Place,
    status: GetScimStatusResponse,
    /// The names of the groups that refused requests concern, by their identifier.
    group_names: BTreeMap<String, String>,
    mappings: ListGroupMappingsResponse,
    notices: DirectoryNotices,
    conflicts: Conflicts,
    provisioned: Provisioned,
    /// True if an undo has led to this page.
    is_undone: bool,
    errors: FormErrors,
}

/// The page that shows a token, once.
#[derive(Template)]
#[template(path = "platform/scim_token.html")]
struct NewToken {
    place: Place,
    token: RotateScimTokenResponse,
}

impl Provisioning {
    async fn read(
        gateway: &Gateway,
        person: &Auth,
        place: Place,
        page_token: String,
        selection: Selection,
    ) -> Result<Self, Problem> {
        let id = &place.directory.id;
        let of_status = GetScimStatusRequest { directory_id: id.clone() };
        let of_mappings =
            ListGroupMappingsRequest { directory_id: id.clone(), page_size: 100, page_token };
        let mut scim = gateway.scim(person.clone());
        let mut service = gateway.group_mappings(person.clone());
        let (status, mappings, notices, conflicts, provisioned) = tokio::join!(
            scim.get_scim_status(of_status),
            service.list_group_mappings(of_mappings),
            DirectoryNotices::read(gateway, person, id),
            Conflicts::first(gateway, person, id, place.is_staff()),
            Provisioned::read(gateway, person, &place, selection),
        );
        let status = status?.into_inner();
        let group_names = group_names(gateway, person, id, &status).await;
        Ok(Self {
            place,
            status,
            group_names,
            mappings: mappings?.into_inner(),
            notices,
            conflicts: conflicts?,
            provisioned: provisioned?,
            is_undone: false,
            errors: FormErrors::default(),
        })
    }
}

/// Returns the names of the groups that refused requests concern. It leaves out those that it cannot read.
async fn group_names(
    gateway: &Gateway,
    person: &Auth,
    directory_id: &str,
    status: &GetScimStatusResponse,
) -> BTreeMap<String, String> {
    let mut ids = BTreeSet::new();
    for request in &status.requests {
        if request.endpoint == "Groups" && request.status >= 400 {
            ids.extend([request.resource_id.clone(), request.conflict_id.clone()]);
        }
    }
    ids.remove("");
    let lookups = ids.into_iter().map(|id| async move {
        let request = FindGroupsRequest {
            directory_id: directory_id.to_owned(),
            id: Some(id.clone()),
            limit: 1,
            ..Default::default()
        };
        let found = gateway.groups(person.clone()).find_groups(request).await.ok()?;
        Some((id, found.into_inner().groups.pop()?.display_name))
    });
    join_all(lookups).await.into_iter().flatten().collect()
}

/// Returns the present name of a mapping's group, or the name that the mapping waits for.
pub(crate) fn group_name(mapping: &GroupMapping) -> &str {
    match mapping.group_display_name.as_str() {
        "" => &mapping.group_name,
        name => name,
    }
}

/// Returns what a mapping gives: each role in the organisation, and then each application with its roles.
pub(crate) fn roles_in_words(mapping: &GroupMapping) -> Vec<String> {
    let mut words = Vec::from_iter(mapping.role_display_names.iter().map(|name| role_name(name)));
    let mut names = mapping.application_role_display_names.iter().cloned();
    for (mapped, application) in mapping.applications.iter().zip(&mapping.application_display_names)
    {
        let roles = Vec::from_iter(names.by_ref().take(mapped.roles.len()));
        words.push(format!("{}: {}", isolate(application), application_role_list(&roles)));
    }
    words
}

/// `GET /platform/directories/{id}/provisioning?page_token=&undone=`: shows the state of a directory's provisioning.
/// [`Selection`] has the other parameters.
///
/// Errors: 303 to the sign-in page without a session; 403 for everybody but the directory's managers.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let page_token = parameters.text("page_token");
    let is_undone = !parameters.text("undone").is_empty();
    let selection = Selection::read(&mut parameters);
    ensure_valid([parameters.fields])?;
    let place = Place::read(&gateway, &person, &id).await?;
    let content = Provisioning::read(&gateway, &person, place, page_token, selection).await?;
    Ok(page(StatusCode::OK, Provisioning { is_undone, ..content }))
}

/// `POST /platform/directories/{id}/provisioning`: issues a token and shows it, or revokes all tokens (303), or undoes
/// the change of a mapping (303).
///
/// Errors: 422 with the page and the reason.
pub(super) async fn change(
    State(gateway): State<Gateway>,
    Path(directory_id): Path<String>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let place = Place::read(&gateway, &person, &directory_id).await?;
    let mut scim = gateway.scim(person.clone());
    let change = async {
        match (form.text("action"), form.text("undo")) {
            ("rotate", _) => {
                // Without an overlap, the service would choose a day.
                let chosen = Some(form.text("overlap")).filter(|it| !it.is_empty());
                let overlap = chosen.map(|it| overlap::chosen(it).unwrap_or_default());
                let request = RotateScimTokenRequest { directory_id, overlap };
                return Ok(Some(scim.rotate_scim_token(request).await?.into_inner()));
            }
            ("revoke", _) => {
                scim.revoke_scim_tokens(RevokeScimTokensRequest { directory_id }).await?;
            }
            // No button sends anything else.
            (_, "") => {}
            (_, change) => {
                let request = UndoGroupMappingChangeRequest { id: change.to_owned() };
                gateway.group_mappings(person.clone()).undo_group_mapping_change(request).await?;
            }
        }
        Ok::<_, FormRejection>(None)
    };
    let errors = match form.submit(change).await {
        Ok(Some(token)) => return Ok(page(StatusCode::OK, NewToken { place, token })),
        Ok(None) if form.text("undo").is_empty() => return Ok(place.saved()),
        Ok(None) => return Ok(Redirect::to(&place.path("provisioning?undone=1")).into_response()),
        Err(rejection) => rejection.explain(form_messages::UNDONE_MAPPING)?,
    };
    let content =
        Provisioning::read(&gateway, &person, place, String::new(), Selection::default()).await?;
    Ok(page(errors.status(), Provisioning { errors, ..content }))
}
