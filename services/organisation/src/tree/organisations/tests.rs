//! Tests for the tree of organisations, and their shared functions.

mod appearance;
mod archive;
mod billing;
mod creating;
mod external_id;
mod list;
pub(crate) mod locks;
mod moves;
pub(crate) use moves::stage_application;
mod overview;
mod own_tasks;
mod policy;
mod races;
mod reserved;
mod scenarios;
pub(crate) mod sign_in;

use api::organisation::v1::*;

use crate::testing::{Account, TestService};

async fn list(who: &Account, request: ListOrganisationsRequest) -> Vec<Organisation> {
    let answer = who.organisations().list_organisations(request).await;
    answer.unwrap().into_inner().organisations
}

/// Returns the names in a list, in its order.
async fn names(who: &Account, request: ListOrganisationsRequest) -> Vec<String> {
    list(who, request).await.into_iter().map(|it| it.display_name).collect()
}

pub(crate) async fn get(who: &Account, id: &str) -> Result<Organisation, tonic::Status> {
    let request = GetOrganisationRequest { id: id.to_owned() };
    let answer = who.organisations().get_organisation(request).await?;
    Ok(answer.into_inner().organisation.unwrap())
}

/// Returns the organisation as all calls but `GetOrganisation` return it.
fn as_listed(organisation: Organisation) -> Organisation {
    Organisation {
        effective_invitation_policy: None,
        effective_appearance: None,
        effective_sign_in_policy: None,
        inherited_sign_in_policy: None,
        minimum_sign_in_policy: None,
        may_loosen_sign_in_policy: false,
        can_have_sub_organisations: false,
        allows_join_links: false,
        root: false,
        may_move: false,
        may_delete: false,
        may_choose_client_id: false,
        has_sub_organisations: false,
        may_set_external_id: false,
        may_set_platform_attributes: false,
        may_reserve_roles: false,
        may_suspend: false,
        ..organisation
    }
}

pub(crate) async fn reserve(
    who: &Account,
    id: &str,
    keys: &[&str],
) -> Result<Vec<String>, tonic::Status> {
    let reserved_roles = keys.iter().map(|it| (*it).to_owned()).collect();
    let request = UpdateOrganisationRequest {
        organisation: Some(Organisation {
            id: id.to_owned(),
            reserved_roles,
            ..Default::default()
        }),
        update_mask: Some(prost_types::FieldMask { paths: vec!["reserved_roles".to_owned()] }),
        ..Default::default()
    };
    let answer = who.organisations().update_organisation(request).await?;
    Ok(answer.into_inner().organisation.unwrap().reserved_roles)
}

pub(crate) async fn archive(who: &Account, id: &str) -> Result<Organisation, tonic::Status> {
    let request = ArchiveOrganisationRequest { id: id.to_owned(), ..Default::default() };
    let answer = who.organisations().archive_organisation(request).await?;
    Ok(answer.into_inner().organisation.unwrap())
}

pub(crate) async fn restore(who: &Account, id: &str) -> Result<Organisation, tonic::Status> {
    let request = RestoreOrganisationRequest { id: id.to_owned(), ..Default::default() };
    let answer = who.organisations().restore_organisation(request).await?;
    Ok(answer.into_inner().organisation.unwrap())
}

pub(crate) async fn preview(
    who: &Account,
    id: &str,
    to: &str,
) -> Result<PreviewOrganisationMoveResponse, tonic::Status> {
    let request = PreviewOrganisationMoveRequest {
        id: id.to_owned(),
        new_parent_id: to.to_owned(),
        ..Default::default()
    };
    Ok(who.organisations().preview_organisation_move(request).await?.into_inner())
}

pub(crate) async fn move_organisation(
    who: &Account,
    id: &str,
    to: &str,
    etag: &str,
) -> Result<Organisation, tonic::Status> {
    let request = MoveOrganisationRequest {
        id: id.to_owned(),
        new_parent_id: to.to_owned(),
        etag: etag.to_owned(),
        ..Default::default()
    };
    let answer = who.organisations().move_organisation(request).await?;
    Ok(answer.into_inner().organisation.unwrap())
}

async fn create_role(who: &Account, root: &str, key: &str, permissions: &[&str]) -> Role {
    let request = CreateRoleRequest {
        organisation_id: root.to_owned(),
        key: key.to_owned(),
        permissions: permissions.iter().map(|it| (*it).to_owned()).collect(),
        ..Default::default()
    };
    who.roles().create_role(request).await.unwrap().into_inner().role.unwrap()
}

/// Starts a fixture for eight tiers, with the platform owner and the roots North and South.
pub(crate) async fn deep(test_infra: testkit::TestInfra) -> (TestService, Account, String, String) {
    let fixture = TestService::of_depth(test_infra, 8).await;
    let platform = fixture.platform_owner().await;
    let north = fixture.organisation(&platform, "North", "").await;
    let south = fixture.organisation(&platform, "South", "").await;
    (fixture, platform, north, south)
}
