use api::{
    identity::v1::{ProposeNameRequest, challenge_service_client::ChallengeServiceClient},
    organisation::v1::{ProposeMemberNameRequest, ProposeMemberNameResponse},
};
use cache::RateLimit;
use kernel::{Fields, Malformed, PersonName, parse_id};
use sea_orm::EntityTrait as _;

use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{membership, organisation, person},
    error::Error,
    foundation::{audit::write::Record, call::Call},
    rate_limits::{NAME_PROPOSALS_PER_CALLER, NAME_PROPOSALS_PER_MEMBER},
};

/// Asks the identity service to email a member a link, with which they confirm a corrected name.
///
/// The answer depends only on what the organisation knows already, not on the account. Needs `members.update` at the
/// organisation.
pub(crate) async fn propose_name(
    service: &Organisations,
    call: &Call,
    request: ProposeMemberNameRequest,
) -> Result<ProposeMemberNameResponse, Error> {
    let ProposeMemberNameRequest {
        organisation_id,
        user_id,
        display_name,
        given_name,
        family_name,
        request_id: _,
    } = request;
    let mut fields = Fields::default();
    let organisation = fields.read("organisation_id", parse_id(&organisation_id));
    let subject = fields.read("user_id", parse_id(&user_id));
    let name = PersonName::read(&mut fields, &display_name, &given_name, &family_name);
    let (Some(organisation), Some(subject), Some(name)) = (organisation, subject, name) else {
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
    let known = person::Entity::find_by_id(subject).one(database).await?;
    let is_same = |known: person::Model| {
        if name.has_parts() {
            known.name() == name
        } else {
            known.display_name == name.display_name
        }
    };
    if known.is_some_and(is_same) {
        return Err(Fields::rejected("display_name", Malformed("another name")).into());
    }
    let limits = [
        (NAME_PROPOSALS_PER_CALLER, call.subject.to_string()),
        (NAME_PROPOSALS_PER_MEMBER, format!("{organisation}:{subject}")),
    ];
    if let Some((_, retry_after)) = RateLimit::first_exceeded(&service.cache, limits).await {
        return Err(Error::TooManyNameProposals { retry_after });
    }

    let mut names = organisation::names(database, &[organisation]).await?;
    let proposal = ProposeNameRequest {
        user_id: subject.to_string(),
        display_name: name.display_name,
        given_name: name.given_name,
        family_name: name.family_name,
        organisation_id: organisation.to_string(),
        organisation_display_name: names.remove(&organisation).unwrap_or_default(),
    };
    let of_peer = |status| Error::Peer(Box::new(status));
    let identity = service.peers.identity(service.peers.own().await.map_err(of_peer)?);
    ChallengeServiceClient::new(identity).propose_name(proposal).await.map_err(of_peer)?;

    let change = service.begin(call).await?;
    change.record(Record::of("membership", subject, organisation)).await?;
    change.commit(ProposeMemberNameResponse {}).await
}
