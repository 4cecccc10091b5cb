//! Follows attributes through all areas: who writes them, who reads them, and when they end.

mod data_care;
mod invitations;
mod members;
mod organisations;

use std::collections::BTreeMap;

use api::organisation::v1::*;
use prost_types::FieldMask;
use testkit::TestInfra;
use tonic::Status;

use crate::{
    applications,
    invitations::tests::{accept, invite_with},
    testing::{Account, TestService, reason, violations},
};

type Pairs = BTreeMap<String, String>;

/// A root with a school, of which Ada is a member.
struct Scene {
    fixture: TestService,
    owner: Account,
    ada: Account,
    root: String,
    school: String,
}

impl Scene {
    async fn set(test_infra: TestInfra) -> Self {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("Trust").await;
        let school = fixture.organisation(&owner, "School", &root).await;
        let ada = fixture.member("ada@example.com", &school, &["user"]).await;
        Self { fixture, owner, ada, root, school }
    }

    /// Returns a member of the root who invites, adds and removes people, but lacks `members.update`.
    async fn clerk(&self) -> Account {
        let permissions = "organisations.read organisations.create members.create members.remove \
            invitations.read invitations.create invitations.update invitations.reissue";
        let request = CreateRoleRequest {
            organisation_id: self.root.clone(),
            key: "clerk".to_owned(),
            permissions: words(permissions),
            ..Default::default()
        };
        self.owner.roles().create_role(request).await.unwrap();
        self.fixture.member("clerk@example.com", &self.root, &["clerk"]).await
    }

    /// Returns the attributes of a member of the school.
    async fn attributes_of(&self, who: &Account) -> Pairs {
        get_member(&self.owner, &self.school, who).await.membership.unwrap().attributes
    }

    /// Invites a person to the school, with the institution `Leiden`.
    async fn invite(&self, by: &Account, who: &Account, text: &str) -> Result<Invitation, Status> {
        let invited = invite_with(by, &self.school, &who.email, |it| {
            it.institution = "Leiden".to_owned();
            it.attributes = pairs(text);
        });
        invited.await
    }

    /// Removes a member from the school.
    async fn remove(&self, who: &Account) {
        let request = RemoveMembershipRequest {
            organisation_id: self.school.clone(),
            user_id: who.id.to_string(),
            ..Default::default()
        };
        self.owner.memberships().remove_membership(request).await.unwrap();
    }

    /// Creates an application that names these keys, and grants Ada access.
    async fn application(&self, keys: &str) -> Result<String, Status> {
        let mut client = self.owner.applications();
        let request = CreateApplicationRequest {
            attribute_keys: words(keys),
            ..applications::tests::new(&self.root)
        };
        let id = client.create_application(request).await?.into_inner().application.unwrap().id;
        let grant = applications::tests::grant(&id, &self.school, &self.ada, &[]);
        client.grant_application_access(grant).await?;
        Ok(id)
    }
}

fn words(text: &str) -> Vec<String> {
    text.split_whitespace().map(str::to_owned).collect()
}

/// Reads a text such as `room=7 desk=`.
pub(crate) fn pairs(text: &str) -> Pairs {
    let pairs = text.split_whitespace().filter_map(|it| it.split_once('='));
    pairs.map(|(key, value)| (key.to_owned(), value.to_owned())).collect()
}

pub(crate) async fn get_member(by: &Account, at: &str, who: &Account) -> GetMembershipResponse {
    let request = GetMembershipRequest {
        organisation_id: at.to_owned(),
        user_id: who.id.to_string(),
        show_allowed_changes: true,
    };
    by.memberships().get_membership(request).await.unwrap().into_inner()
}

fn member_update(
    at: &str,
    who: &Account,
    mask: &str,
    values: Membership,
) -> UpdateMembershipRequest {
    let organisation_id = at.to_owned();
    UpdateMembershipRequest {
        membership: Some(Membership { organisation_id, user_id: who.id.to_string(), ..values }),
        update_mask: Some(FieldMask { paths: words(mask) }),
        ..Default::default()
    }
}

pub(crate) async fn set_member(
    by: &Account,
    at: &str,
    who: &Account,
    text: &str,
) -> Result<Membership, Status> {
    let values = Membership { attributes: pairs(text), ..Default::default() };
    let request = member_update(at, who, "attributes", values);
    Ok(by.memberships().update_membership(request).await?.into_inner().membership.unwrap())
}

pub(crate) async fn set_organisation(by: &Account, id: &str, text: &str) -> Result<Pairs, Status> {
    let values = Organisation { id: id.to_owned(), attributes: pairs(text), ..Default::default() };
    let request = UpdateOrganisationRequest {
        organisation: Some(values),
        update_mask: Some(FieldMask { paths: words("attributes") }),
        ..Default::default()
    };
    let answer = by.organisations().update_organisation(request).await?.into_inner();
    Ok(answer.organisation.unwrap().attributes)
}

async fn set_invitation(by: &Account, id: &str, text: &str) -> Result<Invitation, Status> {
    let values = Invitation { id: id.to_owned(), attributes: pairs(text), ..Default::default() };
    crate::invitations::tests::update(by, values, &["attributes"]).await
}
