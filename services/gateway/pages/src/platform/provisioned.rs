//! The groups and the people that a directory has sent, on its provisioning page.

use api::organisation::v1::{
    ListProvisionedGroupsRequest, ListProvisionedGroupsResponse, ListProvisionedPeopleRequest,
    ListProvisionedPeopleResponse, ProvisionedPerson,
};
use askama::Template;
use gateway_web::http::{clients::Gateway, input::Query};
use service::Auth;
use tonic::Status;

use super::provisioning::Place;
use crate::tabs::name_or_address;

const PAGE_SIZE: i32 = 20;

/// The filter and the page of each list, named as in the query.
#[derive(Default)]
pub(super) struct Selection {
    only_unmapped: bool,
    groups_page: String,
    only_without_group: bool,
    people_page: String,
}

impl Selection {
    pub fn read(parameters: &mut Query) -> Self {
        Self {
            only_unmapped: parameters.flag("only_unmapped"),
            groups_page: parameters.text("groups_page"),
            only_without_group: parameters.flag("only_without_group"),
            people_page: parameters.text("people_page"),
        }
    }
}

#[derive(Template)]
#[template(path = "parts/provisioned.html")]
pub(super) struct Provisioned {
    /// The path of the directory's page, with a slash at its end.
    path: String,
    is_staff: bool,
    selection: Selection,
    groups: ListProvisionedGroupsResponse,
    /// The number of groups with the other filter.
    other_groups: i32,
    people: ListProvisionedPeopleResponse,
    /// The number of people with the other filter.
    other_people: i32,
}

impl Provisioned {
    /// Reads both lists.
    pub async fn read(
        gateway: &Gateway,
        person: &Auth,
        place: &Place,
        selection: Selection,
    ) -> Result<Self, Status> {
        let groups = async |only_unmapped, page_size, page_token| {
            let directory_id = place.directory.id.clone();
            let request =
                ListProvisionedGroupsRequest { directory_id, page_size, page_token, only_unmapped };
            gateway.groups(person.clone()).list_provisioned_groups(request).await
        };
        let people = async |only_without_group, page_size, page_token| {
            let request = ListProvisionedPeopleRequest {
                directory_id: place.directory.id.clone(),
                page_size,
                page_token,
                only_without_group,
            };
            gateway.groups(person.clone()).list_provisioned_people(request).await
        };
        let (groups, other_groups, people, other_people) = tokio::try_join!(
            groups(selection.only_unmapped, PAGE_SIZE, selection.groups_page.clone()),
            groups(!selection.only_unmapped, 1, String::new()),
            people(selection.only_without_group, PAGE_SIZE, selection.people_page.clone()),
            people(!selection.only_without_group, 1, String::new()),
        )?;
        Ok(Self {
            path: place.path(""),
            is_staff: place.is_staff(),
            selection,
            groups: groups.into_inner(),
            other_groups: other_groups.into_inner().total_size,
            people: people.into_inner(),
            other_people: other_people.into_inner().total_size,
        })
    }
}

fn has_more_groups(person: &ProvisionedPerson) -> bool {
    usize::try_from(person.group_count).is_ok_and(|count| count > person.groups.len())
}
