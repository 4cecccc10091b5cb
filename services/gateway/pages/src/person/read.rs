//! The lists on the page of a person, each as far as the reader may see it.

use std::collections::HashSet;

use api::{
    notification::v1::{Delivery, ListDeliveriesRequest},
    organisation::v1::{
        AuditFilter, Diagnosis, DiagnosisReason, ExplainAccessRequest, GetMembershipRequest,
        ListAuditRecordsRequest, ListInvitationsRequest, ListMembershipsRequest,
        ListSubjectMembershipsRequest, Membership, MembershipState,
    },
};
use futures::future::join_all;
use gateway_web::http::clients::{Gateway, OPTIONAL_CALL_TIMEOUT};
use kernel::Permission;
use service::{Auth, deadline};
use tonic::Status;

use super::{INVITATIONS, NEWEST, OpenInvitation, Profile};
use crate::{
    organisation::audit_log::{self, Activity},
    rights::highest_with,
    tabs::Tabs,
};

/// The number of further subtrees in which a member gets a diagnosis.
const OTHERS_DIAGNOSED: usize = 10;

/// Returns all memberships of a member that the reader may see, this one first, and whether there are more.
pub(super) async fn memberships(
    gateway: &Gateway,
    person: &Auth,
    tabs: &Tabs,
    member: &Membership,
) -> Result<(Vec<Membership>, bool), Status> {
    let organisation_display_name = tabs.organisation.display_name.clone();
    let mut own = Membership { organisation_display_name, ..member.clone() };
    // People can open their own page without this permission.
    if !tabs.may(Permission::MembersRead) {
        let request = ListSubjectMembershipsRequest {
            show_applications: true,
            page_size: 100,
            ..Default::default()
        };
        let listed = gateway.memberships(person.clone()).list_subject_memberships(request).await?;
        let listed = listed.into_inner().memberships.into_iter();
        let here = listed.filter(|it| it.organisation_id == own.organisation_id);
        own.applications = here.flat_map(|it| it.applications).collect();
        return Ok((vec![own], false));
    }
    // Only a search covers all of the reader's organisations, and a service account has no address to search for.
    let organisation_id = match member.email.is_empty() || tabs.is_platform {
        true => {
            highest_with(gateway, person, Permission::MembersRead, &tabs.organisation).await?.id
        }
        false => String::new(),
    };
    let request = ListMembershipsRequest {
        organisation_id,
        query: member.email.clone(),
        user_id: member.user_id.clone(),
        recursive: !tabs.is_platform,
        show_applications: true,
        page_size: 100,
        ..Default::default()
    };
    let listed = gateway.memberships(person.clone()).list_memberships(request).await?.into_inner();
    let (here, others): (Vec<_>, _) =
        listed.memberships.into_iter().partition(|it| it.organisation_id == own.organisation_id);
    own.applications = here.into_iter().flat_map(|it| it.applications).collect();
    Ok(([vec![own], others].concat(), !listed.next_page_token.is_empty()))
}

/// Returns organisations whose subtrees cover a member's other memberships. Usually the tenant's root covers all.
pub(super) async fn other_subtrees(
    gateway: &Gateway,
    person: &Auth,
    tabs: &Tabs,
    others: &[Membership],
) -> Result<Vec<String>, Status> {
    let mut subtrees = Vec::from_iter(others.iter().map(|it| it.organisation_id.clone()));
    let [member, _, ..] = others else { return Ok(subtrees) };
    let top = highest_with(gateway, person, Permission::MembersRead, &tabs.organisation).await?;
    let request = ListMembershipsRequest {
        organisation_id: top.id.clone(),
        user_id: member.user_id.clone(),
        recursive: true,
        page_size: 100,
        ..Default::default()
    };
    let below = gateway.memberships(person.clone()).list_memberships(request).await?.into_inner();
    subtrees.retain(|id| below.memberships.iter().all(|it| it.organisation_id != *id));
    if subtrees.len() < others.len() && top.id != tabs.organisation.id {
        subtrees.insert(0, top.id);
    }
    Ok(subtrees)
}

/// Adds what is wrong with a member's other memberships. Returns false if some were not checked.
pub(super) async fn add_other_diagnoses(
    gateway: &Gateway,
    person: &Auth,
    profile: &Profile,
    known: &mut Vec<Diagnosis>,
) -> bool {
    let mut calls = Vec::new();
    for subtree in profile.other_subtrees.iter().take(OTHERS_DIAGNOSED) {
        let request = ExplainAccessRequest {
            user_id: profile.id.clone(),
            organisation_id: subtree.clone(),
            ..Default::default()
        };
        calls
            .push(async move { gateway.permissions(person.clone()).explain_access(request).await });
    }
    let answers = Vec::from_iter(join_all(calls).await.into_iter().flatten());
    let is_complete = answers.len() == profile.other_subtrees.len();
    let is_lack = |it: &Diagnosis| it.reason() == DiagnosisReason::NoApplicationAccess;
    for mut found in answers.into_iter().flat_map(|it| it.into_inner().diagnoses) {
        let mut others = profile.memberships.iter().skip(1);
        let is_other = others.any(|it| it.organisation_id == found.organisation_id);
        let is_known = known.iter().any(|it| {
            it.reason == found.reason
                && it.application_id == found.application_id
                && (is_lack(it) || it.organisation_id == found.organisation_id)
        });
        // The page tells of emails only for its own organisation.
        if is_other && !is_known && found.delivery_id.is_empty() {
            found.is_blocking &= !is_lack(&found);
            known.push(found);
        }
    }
    // Each answer knows only its subtree, but access through any membership opens an application.
    let active = profile.memberships.iter().filter(|it| it.state() == MembershipState::Active);
    let held = Vec::from_iter(active.flat_map(|it| &it.applications));
    known.retain(|found| !is_lack(found) || held.iter().all(|it| it.id != found.application_id));
    is_complete
}

/// Adds the origins of roles to listed memberships, except in archived organisations. An error leaves them out.
pub(super) async fn origins(
    gateway: &Gateway,
    person: &Auth,
    user: &str,
    memberships: &mut [Membership],
    archived: &HashSet<String>,
) {
    let mut calls = Vec::new();
    for member in memberships {
        if archived.contains(&member.organisation_id) {
            continue;
        }
        let request = GetMembershipRequest {
            organisation_id: member.organisation_id.clone(),
            user_id: user.to_owned(),
            show_allowed_changes: false,
        };
        calls.push(async move {
            let found = gateway.memberships(person.clone()).get_membership(request).await;
            let found = found.ok().and_then(|it| it.into_inner().membership);
            member.role_origins = found.unwrap_or_default().role_origins;
        });
    }
    join_all(calls).await;
}

/// Returns the newest invitations of an address in the reader's part of the tree, without their organisations' names.
pub(super) async fn invitations(
    gateway: &Gateway,
    person: &Auth,
    tabs: &Tabs,
    email: &str,
) -> Result<Vec<OpenInvitation>, Status> {
    if email.is_empty()
        || !tabs.may(Permission::InvitationsRead)
        || !tabs.may(Permission::OrganisationsRead)
    {
        return Ok(Vec::new());
    }
    let top =
        highest_with(gateway, person, Permission::InvitationsRead, &tabs.organisation).await?;
    let request = ListInvitationsRequest {
        organisation_id: top.id,
        recursive: !tabs.is_platform,
        email: email.to_owned(),
        order_by: "created_at desc".to_owned(),
        page_size: INVITATIONS,
        ..Default::default()
    };
    let listed = gateway.invitations(person.clone()).list_invitations(request).await?.into_inner();
    let open = listed.invitations.into_iter().map(|invitation| OpenInvitation {
        may_resend: invitation.may_reissue,
        organisation: String::new(),
        invitation,
    });
    Ok(open.collect())
}

/// Returns the newest emails of an organisation to an address, or without an organisation, all emails to it. The page
/// is useful without them, so an error gives `None`.
pub(super) async fn emails(
    gateway: &Gateway,
    person: &Auth,
    organisation: &str,
    email: &str,
) -> Option<Vec<Delivery>> {
    // Without a recipient, the list would have everybody's emails.
    if email.is_empty() {
        return Some(Vec::new());
    }
    let request = ListDeliveriesRequest {
        organisation_id: organisation.to_owned(),
        recipient: email.to_owned(),
        order_by: "created_at desc".to_owned(),
        page_size: NEWEST,
        ..Default::default()
    };
    let mut service = gateway.deliveries(person.clone());
    let listed =
        deadline::within(OPTIONAL_CALL_TIMEOUT, service.list_deliveries(request)).await?.ok()?;
    Some(listed.into_inner().deliveries)
}

/// Returns the newest audit records about a person, here and below, in words.
pub(super) async fn activity(
    gateway: &Gateway,
    person: &Auth,
    tabs: &Tabs,
    user: &str,
) -> Result<Vec<Activity>, Status> {
    if !tabs.may(Permission::AuditRead) {
        return Ok(Vec::new());
    }
    let filter = AuditFilter {
        organisation_id: tabs.organisation.id.clone(),
        person_id: user.to_owned(),
        ..Default::default()
    };
    let request =
        ListAuditRecordsRequest { filter: Some(filter), page_size: NEWEST, ..Default::default() };
    let listed = gateway.audit(person.clone()).list_audit_records(request).await?;
    Ok(audit_log::in_words(&tabs.organisation.id, listed.into_inner()))
}
