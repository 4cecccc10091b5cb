use api::organisation::v1::{
    CreateOrganisationRequest, GetOrganisationOverviewRequest, GetOrganisationOverviewResponse,
    ListOrganisationsRequest, Organisation, OrganisationCounts,
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    FormErrors, SignedIn, Submitted,
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
    page, translate,
};
use kernel::Permission;
use service::Auth;
use tonic::Status;

use crate::{form_messages, tabs::Tabs};

/// Organisations with their numbers of members, invitations and requests.
#[derive(Template)]
#[template(path = "organisation/below_table.html")]
pub(super) struct Table {
    pub columns: Vec<&'static Column>,
    /// Each organisation with one figure for each column.
    pub rows: Vec<(Organisation, Vec<String>)>,
}

pub(super) struct Column {
    /// The message of the heading.
    pub heading: &'static str,
    /// The permission to read it.
    permission: Permission,
    /// The end of the path of the list that the figure counts.
    pub path: &'static str,
    number: fn(&OrganisationCounts) -> i32,
}

static COLUMNS: [Column; 3] = [
    Column {
        heading: "members",
        permission: Permission::MembersRead,
        path: "/members?state=members&below=1",
        number: |it| it.members,
    },
    Column {
        heading: "invitations",
        permission: Permission::InvitationsRead,
        path: "/invitations?below=1",
        number: |it| it.invitations,
    },
    Column {
        heading: "requests",
        permission: Permission::RequestsRead,
        path: "/requests",
        number: |it| it.access_requests,
    },
];

impl Table {
    /// Creates a table with the columns that the person may read.
    pub fn new(
        tabs: &Tabs,
        organisations: Vec<Organisation>,
        counted: &GetOrganisationOverviewResponse,
    ) -> Self {
        let columns: Vec<_> = COLUMNS.iter().filter(|it| tabs.may(it.permission)).collect();
        let row = |organisation: Organisation| {
            let counts = counted.counts.get(&organisation.id).copied().unwrap_or_default();
            (organisation, columns.iter().map(|it| figure((it.number)(&counts))).collect())
        };
        let rows = organisations.into_iter().map(row).collect();
        Self { columns, rows }
    }
}

/// Counts what is in an organisation and in some below it, with one call.
pub(super) async fn count(
    gateway: &Gateway,
    person: &Auth,
    id: &str,
    below: &[Organisation],
) -> Result<GetOrganisationOverviewResponse, Status> {
    let sub_organisation_ids = below.iter().map(|it| it.id.clone()).collect();
    let request = GetOrganisationOverviewRequest {
        id: id.to_owned(),
        sub_organisation_ids,
        count_people: true,
    };
    let counted = gateway.organisations(person.clone()).get_organisation_overview(request).await?;
    Ok(counted.into_inner())
}

/// Writes a count. The service stops counting at 10,000.
pub(super) fn figure(count: i32) -> String {
    if count < 10_000 { count.to_string() } else { translate("overview-capped") }
}

#[derive(Template)]
#[template(path = "organisation/below.html")]
struct Below {
    tabs: Tabs,
    query: String,
    table: Table,
    next_page_token: String,
    /// The typed name of a new organisation.
    display_name: String,
    /// Sent with the form, so that a second click creates no second organisation.
    request_id: String,
    errors: FormErrors,
}

impl Below {
    async fn read(
        gateway: &Gateway,
        person: &Auth,
        id: &str,
        query: String,
        page_token: String,
    ) -> Result<Self, Problem> {
        let request = ListOrganisationsRequest {
            parent_id: id.to_owned(),
            // A search also finds organisations further below.
            recursive: !query.is_empty(),
            query: query.clone(),
            order_by: "display_name".to_owned(),
            page_token,
            // People who can restore an archived organisation must find it.
            show_archived: true,
            ..Default::default()
        };
        let mut organisations = gateway.organisations(person.clone());
        let (tabs, listed) = tokio::try_join!(
            Tabs::read(gateway, person, id, "organisations"),
            organisations.list_organisations(request),
        )?;
        let listed = listed.into_inner();
        let counted = count(gateway, person, id, &listed.organisations).await?;
        Ok(Self {
            table: Table::new(&tabs, listed.organisations, &counted),
            tabs,
            query,
            next_page_token: listed.next_page_token,
            display_name: String::new(),
            request_id: gateway.clock.new_id().to_string(),
            errors: FormErrors::default(),
        })
    }

    /// Returns true if the person may create an organisation below this one.
    fn may_create(&self) -> bool {
        self.tabs.may(Permission::OrganisationsCreate)
            && self.tabs.organisation.can_have_sub_organisations
    }
}

/// `GET /organisations/{id}/organisations?query=&page_token=`: lists the organisations below one, by
/// name.
///
/// Errors: 303 to the sign-in page without a session; 404 for an organisation that the person may not see.
pub(super) async fn list(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let query = parameters.text("query");
    let page_token = parameters.text("page_token");
    ensure_valid([parameters.fields])?;
    let below = Below::read(&gateway, &person, &id, query, page_token).await?;
    Ok(page(StatusCode::OK, below))
}

/// `POST /organisations/{id}/organisations`: creates an organisation below this one, and leads to it
/// (303).
///
/// Errors: 422 with the page and the typed name if the name is wrong.
pub(super) async fn create(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let display_name = form.text("display_name").trim().to_owned();
    let request = CreateOrganisationRequest {
        display_name: display_name.clone(),
        parent_id: id.clone(),
        request_id: form.text("request_id").to_owned(),
        ..Default::default()
    };
    let errors =
        match form.submit(gateway.organisations(person.clone()).create_organisation(request)).await
        {
            Ok(answer) => {
                let id = answer.into_inner().organisation.unwrap_or_default().id;
                return Ok(Redirect::to(&format!("/organisations/{id}")).into_response());
            }
            Err(rejection) => rejection.explain(form_messages::NEW_ORGANISATION)?,
        };
    let below = Below::read(&gateway, &person, &id, String::new(), String::new()).await?;
    Ok(page(errors.status(), Below { display_name, errors, ..below }))
}
