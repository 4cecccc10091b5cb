use api::identity::v1::{
    GetUserRequest, PlatformOwnerCreated, user_service_client::UserServiceClient,
};
use bus::Queue;
use kernel::{AuditAction, PersonName, Time, Uuid, parse_id};
use prost::Message as _;
use service::{Consumer, HandlerError, Message};

use crate::{
    Organisations,
    entity::organisation::PLATFORM,
    error::Error,
    foundation::grants::Grant,
    shared_rules::{
        consequences::{self, Cause},
        people,
    },
};

const QUEUE: Queue = Queue {
    name: "organisation.platform-owner",
    bindings: &[api::events::PLATFORM_OWNER_CREATED],
    concurrency: 1,
};

/// Returns the consumer that gives the platform owner the role `owner` at the platform. The role is inherited
/// by all organisations.
pub(crate) fn consumer(service: Organisations) -> Consumer {
    Consumer::new(QUEUE, move |message| {
        let service = service.clone();
        async move { handle(&service, message).await }
    })
}

pub(crate) async fn handle(service: &Organisations, message: Message) -> Result<(), HandlerError> {
    let event = PlatformOwnerCreated::decode(message.payload.as_slice());
    let event = event.map_err(|_| HandlerError::unreadable())?;
    let id = parse_id(&event.user_id).map_err(|_| HandlerError::unreadable())?;
    let (email, name) = fetch_person(service, id).await?;

    let made = make_owner(service, message.id, id, &email, &name).await;
    made.map_err(|error| HandlerError::Retry(format!("{error:?}")))
}

async fn make_owner(
    service: &Organisations,
    event: Uuid,
    id: Uuid,
    email: &str,
    name: &PersonName,
) -> Result<(), Error> {
    let change = service.begin_as_usher(AuditAction::MembersCreate).await?;
    if db::inbox::claim(&change, QUEUE.name, event, change.now).await? {
        // A copy that exists may be newer than this name.
        let effect =
            people::remember(&change, id, email, name, Time::UNIX_EPOCH, change.now).await?;
        effect.apply(&change, id).await?;
        match change.write(&Grant::of_founder(change.new_member(id, PLATFORM))).await {
            // Nobody has rights at the platform before its owner. So a membership there is from an earlier event.
            Err(Error::AlreadyMember { .. }) => {}
            difference => consequences::apply(&change, difference?, Cause::Founding).await?,
        }
    }
    Ok(change.commit_as_usher().await?)
}

/// Returns the user's address and name from the identity service. Events do not contain them.
async fn fetch_person(
    service: &Organisations,
    id: Uuid,
) -> Result<(String, PersonName), HandlerError> {
    let retry =
        |status: tonic::Status| HandlerError::Retry(format!("identity: {:?}", status.code()));
    let auth = service.peers.own().await.map_err(retry)?;
    let mut client = UserServiceClient::new(service.peers.identity(auth));
    let answer = client
        .get_user(GetUserRequest { id: id.to_string(), ..Default::default() })
        .await
        .map_err(retry)?;
    let user = answer.into_inner().user.unwrap_or_default();
    let name = PersonName {
        display_name: user.display_name,
        given_name: user.given_name,
        family_name: user.family_name,
    };
    Ok((user.email, name))
}
