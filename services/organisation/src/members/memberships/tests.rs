//! Shared functions of the tests for memberships.

mod accounts;
mod adding;
mod allowed;
mod changing;
mod closed;
mod consent;
mod diagnosing;
mod extending;
mod last_owner;
mod leavers;
mod listing;
mod mail;
mod moving;
mod names;
mod promises;
mod reserved;
mod restoring;
mod searching;
mod sign_up;
mod spelling;
mod staff;
mod strangers;
mod threats;
mod time;
mod with_access;

use api::organisation::v1::*;
use prost_types::{FieldMask, Timestamp};
use tonic::Status;

use crate::testing::Account;

async fn create(
    by: &Account,
    organisation: &str,
    member: &Account,
    roles: &[&str],
) -> Result<Membership, Status> {
    let request = CreateMembershipRequest {
        organisation_id: organisation.to_owned(),
        user_id: member.id.to_string(),
        roles: keys(roles),
        is_service_account: member.email.is_empty(),
        ..Default::default()
    };
    let answer = by.memberships().create_membership(request).await?;
    Ok(answer.into_inner().membership.unwrap())
}

async fn get(by: &Account, organisation: &str, member: &Account) -> Result<Membership, Status> {
    let request = GetMembershipRequest {
        organisation_id: organisation.to_owned(),
        user_id: member.id.to_string(),
        show_allowed_changes: false,
    };
    Ok(by.memberships().get_membership(request).await?.into_inner().membership.unwrap())
}

/// Updates the fields of a membership that the mask names.
async fn update(
    by: &Account,
    organisation: &str,
    member: &Account,
    membership: Membership,
    mask: &[&str],
) -> Result<Membership, Status> {
    let membership = Membership {
        organisation_id: organisation.to_owned(),
        user_id: member.id.to_string(),
        ..membership
    };
    let request = UpdateMembershipRequest {
        membership: Some(membership),
        update_mask: Some(FieldMask { paths: keys(mask) }),
        request_id: String::new(),
    };
    Ok(by.memberships().update_membership(request).await?.into_inner().membership.unwrap())
}

async fn set_roles(
    by: &Account,
    organisation: &str,
    member: &Account,
    roles: &[&str],
) -> Result<Membership, Status> {
    let membership = Membership { roles: keys(roles), ..Default::default() };
    update(by, organisation, member, membership, &["roles"]).await
}

async fn set_end(
    by: &Account,
    organisation: &str,
    member: &Account,
    expires_at: Option<Timestamp>,
) -> Result<Membership, Status> {
    let membership = Membership { expires_at, ..Default::default() };
    update(by, organisation, member, membership, &["expires_at"]).await
}

async fn suspend(by: &Account, organisation: &str, member: &Account) -> Result<Membership, Status> {
    let request = SuspendMembershipRequest {
        organisation_id: organisation.to_owned(),
        user_id: member.id.to_string(),
        request_id: String::new(),
    };
    Ok(by.memberships().suspend_membership(request).await?.into_inner().membership.unwrap())
}

async fn resume(by: &Account, organisation: &str, member: &Account) -> Result<Membership, Status> {
    let request = ResumeMembershipRequest {
        organisation_id: organisation.to_owned(),
        user_id: member.id.to_string(),
        request_id: String::new(),
    };
    Ok(by.memberships().resume_membership(request).await?.into_inner().membership.unwrap())
}

async fn remove(by: &Account, organisation: &str, member: &Account) -> Result<(), Status> {
    let request = RemoveMembershipRequest {
        organisation_id: organisation.to_owned(),
        user_id: member.id.to_string(),
        ..Default::default()
    };
    by.memberships().remove_membership(request).await.map(|_| ())
}

async fn list(by: &Account, request: ListMembershipsRequest) -> Result<Vec<Membership>, Status> {
    Ok(by.memberships().list_memberships(request).await?.into_inner().memberships)
}

fn keys(texts: &[&str]) -> Vec<String> {
    texts.iter().map(|text| (*text).to_owned()).collect()
}
