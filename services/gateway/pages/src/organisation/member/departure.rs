//! The facts that an administrator needs before removing a member.

use std::collections::BTreeSet;

use api::organisation::v1::{
    InvitationState, ListInvitationsRequest, ListMembershipsRequest, OrganisationName,
};
use gateway_web::http::clients::Gateway;
use kernel::{Permission, isolate};
use service::Auth;
use tonic::Status;

use crate::{
    organisation::{created_credentials::CreatedCredentials, members::removal::find_top},
    person::Profile,
    tabs::Tabs,
};

#[derive(Default)]
pub(super) struct Departure {
    /// The pending invitations that the member has sent, here and below.
    pub sent: i32,
    /// The organisation for *Remove from all*. Empty if that is not offered.
    pub top: OrganisationName,
    /// The other organisations in `top` to which the person belongs or is invited, as a list of names.
    pub others: String,
    pub sent_in_top: i32,
    pub credentials: CreatedCredentials,
}

impl Departure {
    pub async fn read(
        gateway: &Gateway,
        person: &Auth,
        tabs: &Tabs,
        profile: &Profile,
    ) -> Result<Self, Status> {
        let mut departure = Self::default();
        if !tabs.may(Permission::MembersRemove) {
            return Ok(departure);
        }
        let creators = std::slice::from_ref(&profile.id);
        departure.credentials = CreatedCredentials::read(gateway, person, tabs, creators).await;
        let here = &tabs.organisation;
        if tabs.may(Permission::InvitationsRead) {
            departure.sent = count_sent(gateway, person, &here.id, &profile.id).await;
        }
        // The profile shows neither closed organisations nor join links, so the offer does not depend on it.
        let Some(top) = find_top(gateway, person, tabs).await? else { return Ok(departure) };
        departure.top = top;
        // The profile can have other tenants too. A search by address also finds invitations.
        let request = ListMembershipsRequest {
            organisation_id: departure.top.id.clone(),
            query: profile.email.clone(),
            user_id: if profile.email.is_empty() { profile.id.clone() } else { String::new() },
            recursive: true,
            page_size: 100,
            ..Default::default()
        };
        // A custom role may remove members there without seeing them.
        let listed = gateway.memberships(person.clone()).list_memberships(request).await;
        let mut others = listed.map(|it| it.into_inner().memberships).unwrap_or_default();
        others.retain(|it| it.email == profile.email && it.organisation_id != here.id);
        let names = BTreeSet::from_iter(
            others.iter().map(|it| isolate(&it.organisation_display_name).to_string()),
        );
        departure.others = Vec::from_iter(names).join(", ");
        if tabs.may(Permission::InvitationsRead) {
            departure.sent_in_top =
                count_sent(gateway, person, &departure.top.id, &profile.id).await;
        }
        Ok(departure)
    }
}

/// Counts the pending invitations of an inviter in a subtree. The page is useful without them, so an error gives 0.
async fn count_sent(gateway: &Gateway, person: &Auth, organisation: &str, inviter: &str) -> i32 {
    let request = ListInvitationsRequest {
        organisation_id: organisation.to_owned(),
        inviter_id: inviter.to_owned(),
        states: vec![InvitationState::Pending.into()],
        recursive: true,
        only_total: true,
        ..Default::default()
    };
    let listed = gateway.invitations(person.clone()).list_invitations(request).await;
    listed.map_or(0, |it| it.into_inner().total_size)
}
