use api::{
    identity::v1::{ProposePhoneUpdateRequest, challenge_service_client::ChallengeServiceClient},
    organisation::v1::{RequestMemberPhoneUpdateRequest, RequestMemberPhoneUpdateResponse},
};
use cache::RateLimit;
use kernel::{Fields, Malformed, parse_id};
use sea_orm::EntityTrait as _;

use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{membership, organisation},
    error::Error,
    foundation::{audit::write::Record, call::Call},
    rate_limits::{PHONE_REQUESTS_PER_CALLER, PHONE_REQUESTS_PER_MEMBER},
};

/// Asks the identity service to email a member a request to update their phone number.
///
/// The answer does not depend on the account. Needs `members.update` at the organisation.
pub(crate) async fn request_phone(
    service: &Organisations,
    call: &Call,
    request: RequestMemberPhoneUpdateRequest,
) -> Result<RequestMemberPhoneUpdateResponse, Error> {
    let RequestMemberPhoneUpdateRequest { organisation_id, user_id, request_id: _ } = request;
    let mut fields = Fields::default();
    let organisation = fields.read("organisation_id", parse_id(&organisation_id));
    let subject = fields.read("user_id", parse_id(&user_id));
    let (Some(organisation), Some(subject)) = (organisation, subject) else {
        return Err(Error::Invalid(fields));
    };

    let database = service.database.read();
    service.rights(call, database, organisation).await?.require(Permission::MembersUpdate)?;
    // A repeated request gets its first answer, and sends no second email.
    service.replay_if_repeated(call).await?;
    let member = membership::Entity::find_by_id((subject, organisation)).one(database).await?;
    if member.ok_or(Error::MembershipNotFound)?.is_service_account {
        return Err(Fields::rejected("user_id", Malformed("a person")).into());
    }
    let limits = [
        (PHONE_REQUESTS_PER_CALLER, call.subject.to_string()),
        (PHONE_REQUESTS_PER_MEMBER, format!("{organisation}:{subject}")),
    ];
    if let Some((_, retry_after)) = RateLimit::first_exceeded(&service.cache, limits).await {
        return Err(Error::TooManyPhoneRequests { retry_after });
    }

    let mut names = organisation::names(database, &[organisation]).await?;
    let proposal = ProposePhoneUpdateRequest {
        user_id: subject.to_string(),
        organisation_id: organisation.to_string(),
        organisation_display_name: names.remove(&organisation).unwrap_or_default(),
    };
    let of_peer = |status| Error::Peer(Box::new(status));
    let identity = service.peers.identity(service.peers.own().await.map_err(of_peer)?);
    ChallengeServiceClient::new(identity).propose_phone_update(proposal).await.map_err(of_peer)?;

    let change = service.begin(call).await?;
    change.record(Record::of("membership", subject, organisation)).await?;
    change.commit(RequestMemberPhoneUpdateResponse {}).await
}

#[cfg(test)]
mod tests {
    use testkit::TestInfra;

    use super::*;
    use crate::testing::{Account, TestService, reason};

    testkit::on_both_databases!(
        #[long_on_postgres]
        a_phone_request_is_for_members_and_within_limits
    );

    async fn ask(
        by: &Account,
        at: &str,
        member: &Account,
        key: &str,
    ) -> Result<tonic::Response<RequestMemberPhoneUpdateResponse>, tonic::Status> {
        let request = RequestMemberPhoneUpdateRequest {
            organisation_id: at.to_owned(),
            user_id: member.id.to_string(),
            request_id: key.to_owned(),
        };
        by.memberships().request_member_phone_update(request).await
    }

    async fn a_phone_request_is_for_members_and_within_limits(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        let (_, other) = fixture.root("XYZ").await;
        let ada = fixture.member("ada@example.com", &root, &["approver"]).await;
        let eve = fixture.member("eve@example.com", &other, &["owner"]).await;
        assert_eq!(reason(ask(&ada, &root, &owner, "").await), "PERMISSION_MISSING");
        assert_eq!(reason(ask(&eve, &root, &ada, "").await), "ORGANISATION_NOT_FOUND");
        assert_eq!(reason(ask(&owner, &root, &eve, "").await), "MEMBERSHIP_NOT_FOUND");

        let key = fixture.service.clock.new_id().to_string();
        for key in [&*key, &key, "", ""] {
            ask(&owner, &root, &ada, key).await.unwrap();
        }
        assert_eq!(reason(ask(&owner, &root, &ada, "").await), "TOO_MANY_PHONE_REQUESTS");
        assert_eq!(fixture.history("members.request_phone", &ada.id.to_string()).await, 3);
    }
}
