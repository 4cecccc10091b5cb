use api::{
    identity::v1::{ProposeFactorResetRequest, challenge_service_client::ChallengeServiceClient},
    organisation::v1::{RequestMemberFactorResetRequest, RequestMemberFactorResetResponse},
};
use cache::RateLimit;
use kernel::{Fields, Malformed, Uuid, parse_id};

use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{membership, organisation},
    error::Error,
    foundation::{audit::write::Record, call::Call},
    rate_limits::{RESET_REQUESTS_PER_CALLER, RESET_REQUESTS_PER_MEMBER, RESET_REQUESTS_PER_ROOT},
};

/// Asks the platform to reset a member's MFA. Needs a person with `members.update` at the organisation.
///
/// Whether the caller counts as the first of two administrators is decided only when the second one looks or agrees.
/// So neither the answer, nor its timing, nor the audit log can tell of the member's other tenants.
pub(crate) async fn request_factor_reset(
    service: &Organisations,
    call: &Call,
    request: RequestMemberFactorResetRequest,
) -> Result<RequestMemberFactorResetResponse, Error> {
    let RequestMemberFactorResetRequest { organisation_id, user_id, request_id: _ } = request;
    let mut fields = Fields::default();
    let organisation = fields.read("organisation_id", parse_id(&organisation_id));
    let subject = fields.read("user_id", parse_id(&user_id));
    let (Some(organisation), Some(subject)) = (organisation, subject) else {
        return Err(Error::Invalid(fields));
    };

    let database = service.database.read();
    let now = service.clock.now();
    service.rights(call, database, organisation).await?.require(Permission::MembersUpdate)?;
    if !call.is_person() {
        return Err(Error::PersonRequired);
    }
    // A repeated request gets its first answer, and sends no second email.
    service.replay_if_repeated(call).await?;
    let member = membership::find_not_ended(database, subject, organisation, now).await?;
    if member.ok_or(Error::MembershipNotFound)?.is_service_account || subject == call.subject {
        return Err(Fields::rejected("user_id", Malformed("another person than you")).into());
    }
    // No limit counts for the person alone, because one tenant would notice the requests of another.
    let limits = [
        (RESET_REQUESTS_PER_CALLER, call.subject.to_string()),
        (RESET_REQUESTS_PER_MEMBER, format!("{organisation}:{subject}")),
        (RESET_REQUESTS_PER_ROOT, organisation::root(database, organisation).await?.to_string()),
    ];
    if let Some((_, retry_after)) = RateLimit::first_exceeded(&service.cache, limits).await {
        return Err(Error::TooManyResetRequests(retry_after));
    }

    let mut names = organisation::names(database, &[organisation]).await?;
    let managers = membership::find_managers(database, now).await?;
    let proposal = ProposeFactorResetRequest {
        user_id: subject.to_string(),
        requester_id: call.subject.to_string(),
        organisation_id: organisation.to_string(),
        organisation_display_name: names.remove(&organisation).unwrap_or_default(),
        manager_ids: managers.iter().map(Uuid::to_string).collect(),
    };
    let of_peer = |status| Error::Peer(Box::new(status));
    let identity = service.peers.identity(service.peers.own().await.map_err(of_peer)?);
    ChallengeServiceClient::new(identity).propose_factor_reset(proposal).await.map_err(of_peer)?;

    let change = service.begin(call).await?;
    change.record(Record::of("membership", subject, organisation)).await?;
    change.commit(RequestMemberFactorResetResponse {}).await
}

#[cfg(test)]
mod tests {
    use testkit::TestInfra;
    use tonic::Status;

    use super::*;
    use crate::testing::{Account, TestService, reason, violations};

    testkit::on_both_databases!(
        #[long_on_postgres]
        administrators_ask_within_limits
    );

    async fn ask(by: &Account, at: &str, member: &Account, key: &str) -> Result<(), Status> {
        let request = RequestMemberFactorResetRequest {
            organisation_id: at.to_owned(),
            user_id: member.id.to_string(),
            request_id: key.to_owned(),
        };
        by.memberships().request_member_factor_reset(request).await.map(drop)
    }

    async fn administrators_ask_within_limits(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        let (eve, other) = fixture.root("XYZ").await;
        let ada = fixture.member("ada@example.com", &root, &["approver"]).await;
        let robot = fixture.account("robot", "");
        fixture.grant(&robot, root.parse().unwrap(), &["admin"]).await;
        assert_eq!(reason(ask(&ada, &root, &owner, "").await), "PERMISSION_MISSING");
        assert_eq!(reason(ask(&robot, &root, &ada, "").await), "PERSON_REQUIRED");
        assert_eq!(reason(ask(&eve, &other, &ada, "").await), "MEMBERSHIP_NOT_FOUND");
        assert_eq!(violations(ask(&owner, &root, &owner, "").await), ["user_id"]);

        let key = fixture.service.clock.new_id().to_string();
        for key in [&*key, &key, "", ""] {
            ask(&owner, &root, &ada, key).await.unwrap();
        }
        assert_eq!(reason(ask(&owner, &root, &ada, "").await), "TOO_MANY_RESET_REQUESTS");
        assert_eq!(fixture.history("members.request_factor_reset", &ada.id.to_string()).await, 3);
        fixture.grant(&ada, other.parse().unwrap(), &["user"]).await;
        ask(&eve, &other, &ada, "").await.expect("each tenant has its own limit");
    }
}
