//! The download of a person's own data, collected from the three services.

use api::{
    descriptors::{Json, reflect},
    identity::v1::{
        CheckRecentSignInRequest, ListFactorsRequest, ListSessionsRequest, ListSignInsRequest,
        PersonalData,
    },
    notification::v1::ListOwnDeliveriesRequest,
    organisation::v1::{
        GetOwnDataRequest, ListOwnAccessRequestsRequest, ListOwnAuditRecordsRequest,
        ListOwnInvitationsRequest, ListSubjectMembershipsRequest,
    },
};
use axum::{
    http::header::{CONTENT_DISPOSITION, CONTENT_TYPE},
    response::{IntoResponse as _, Response},
};
use service::Auth;
use tonic::Status;

use crate::http::{clients::Gateway, problem::Problem};

/// Entries of each list in the download of a person's data.
const MAX_EXPORTED_ENTRIES: usize = 1_000;
const PAGE_SIZE: u8 = 100;

/// Answers with a person's data as a JSON file.
///
/// Errors: 409 unless the person has signed in, or proved their second factor, in the last minutes.
pub async fn download(gateway: &Gateway, person: &Auth) -> Result<Response, Problem> {
    let data = Json::of(&reflect(&collect(gateway, person).await?));
    let file = serde_json::to_string_pretty(&data).map_err(|_| Problem::internal())?;
    let headers = [
        (CONTENT_TYPE, "application/json"),
        (CONTENT_DISPOSITION, "attachment; filename=\"personal-data.json\""),
    ];
    Ok((headers, file).into_response())
}

async fn collect(gateway: &Gateway, person: &Auth) -> Result<PersonalData, Status> {
    let auth = || person.clone();
    let checked =
        gateway.sessions(auth()).check_recent_sign_in(CheckRecentSignInRequest {}).await?;
    let checked = checked.into_inner();
    let methods = gateway.factors(auth()).list_factors(ListFactorsRequest::default()).await?;
    let methods = methods.into_inner();
    let page_size = PAGE_SIZE.into();
    let mut truncated = Vec::new();
    let sessions = read_list("sessions", &mut truncated, |page_token| async move {
        let request = ListSessionsRequest { page_size, page_token, show_ended: true };
        let page = gateway.sessions(auth()).list_sessions(request).await?.into_inner();
        Ok((page.sessions, page.next_page_token))
    })
    .await?;
    let sign_ins = read_list("sign_ins", &mut truncated, |page_token| async move {
        let request = ListSignInsRequest { page_size, page_token, ..Default::default() };
        let page = gateway.sessions(auth()).list_sign_ins(request).await?.into_inner();
        Ok((page.sign_ins, page.next_page_token))
    })
    .await?;
    let memberships = read_list("memberships", &mut truncated, |page_token| async move {
        let request = ListSubjectMembershipsRequest {
            page_size,
            page_token,
            show_applications: true,
            ..Default::default()
        };
        let mut client = gateway.memberships(auth());
        let page = client.list_subject_memberships(request).await?.into_inner();
        Ok((page.memberships, page.next_page_token))
    })
    .await?;
    let invitations = read_list("invitations", &mut truncated, |page_token| async move {
        let request = ListOwnInvitationsRequest { page_size, page_token, ..Default::default() };
        let page = gateway.invitations(auth()).list_own_invitations(request).await?.into_inner();
        Ok((page.invitations, page.next_page_token))
    })
    .await?;
    let access_requests = read_list("access_requests", &mut truncated, |page_token| async move {
        let request = ListOwnAccessRequestsRequest { page_size, page_token, ..Default::default() };
        let mut client = gateway.access_requests(auth());
        let page = client.list_own_access_requests(request).await?.into_inner();
        Ok((page.access_requests, page.next_page_token))
    })
    .await?;
    let audit_records = read_list("audit_records", &mut truncated, |page_token| async move {
        let request = ListOwnAuditRecordsRequest { page_size, page_token };
        let page = gateway.audit(auth()).list_own_audit_records(request).await?.into_inner();
        Ok((page.records, page.next_page_token))
    })
    .await?;
    let emails = read_list("emails", &mut truncated, |page_token| async move {
        let request = ListOwnDeliveriesRequest { page_size, page_token };
        let page = gateway.deliveries(auth()).list_own_deliveries(request).await?.into_inner();
        Ok((page.deliveries, page.next_page_token))
    })
    .await?;
    let request = ListOwnDeliveriesRequest { page_size: 1, ..Default::default() };
    let suppressions =
        gateway.deliveries(auth()).list_own_deliveries(request).await?.into_inner().suppressions;
    let own = gateway.audit(auth()).get_own_data(GetOwnDataRequest {}).await?.into_inner();
    truncated.extend(own.truncated);
    Ok(PersonalData {
        exported_at: Some(api::timestamp(gateway.clock.now())),
        user: checked.user,
        factors: methods.factors,
        linked_identities: methods.linked_identities,
        sessions,
        sign_ins,
        memberships,
        invitations,
        access_requests,
        audit_records,
        emails,
        truncated,
        scim_records: checked.scim_records,
        addresses: checked.addresses.into_iter().map(|it| it.email).collect(),
        directory_subject: checked.directory_subject,
        name_in_directory: checked.name_in_directory,
        earlier_invitations: own.earlier_invitations,
        scim_groups: own.scim_groups,
        former_subjects: own.former_subjects,
        access_review_items: own.access_review_items,
        suppressions,
    })
}

/// Reads the first pages of a list. If more follow, its name is added to `truncated`.
async fn read_list<T, Page: Future<Output = Result<(Vec<T>, String), Status>>>(
    name: &str,
    truncated: &mut Vec<String>,
    read_page: impl Fn(String) -> Page,
) -> Result<Vec<T>, Status> {
    let mut entries = Vec::new();
    let mut page_token = String::new();
    for _ in 0..MAX_EXPORTED_ENTRIES / usize::from(PAGE_SIZE) {
        let (page, next_page_token) = read_page(page_token).await?;
        entries.extend(page);
        if next_page_token.is_empty() {
            return Ok(entries);
        }
        page_token = next_page_token;
    }
    truncated.push(name.to_owned());
    Ok(entries)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_list_ends_after_a_thousand_entries_and_is_named() {
        for (pages, expected) in [(10, &[][..]), (11, &["emails"][..])] {
            let mut truncated = Vec::new();
            let read = read_list("emails", &mut truncated, |token| async move {
                let next = if token.len() + 1 < pages { token + "x" } else { String::new() };
                Ok((vec![0; 100], next))
            });
            assert_eq!(read.await.unwrap().len(), 1_000);
            assert_eq!(truncated, expected);
        }
    }
}
