use api::identity::v1::{AccountMail, ProposePhoneUpdateRequest, ProposePhoneUpdateResponse};
use kernel::{DisplayName, Fields, parse_id};
use service::Caller;

use crate::{
    Identity,
    entity::{
        ticket::{self, Purpose},
        user::{self, Status},
    },
    error::Error,
    foundation::{links, rate_limits::PHONE_REQUESTS_PER_PERSON},
};

/// Emails a person that an organisation asks them to update their phone number.
///
/// The email has no token, because a mailbox alone must not replace a factor. The answer is the same if no email is
/// sent. Needs the scope `names.propose`. Event: `identity.account.mail.v1`.
pub(crate) async fn propose_phone_update(
    identity: &Identity,
    caller: &Caller,
    request: ProposePhoneUpdateRequest,
) -> Result<ProposePhoneUpdateResponse, Error> {
    caller.require_scope("names.propose").map_err(Error::ScopeMissing)?;
    let ProposePhoneUpdateRequest { user_id, organisation_display_name, organisation_id } = request;
    let mut fields = Fields::default();
    let id = fields.read("user_id", parse_id(&user_id));
    let name = DisplayName::parse(&organisation_display_name);
    let name = fields.read("organisation_display_name", name);
    let organisation_id = fields.read_optional("organisation_id", &organisation_id, parse_id);
    let (Some(id), Some(name), Some(organisation_id)) = (id, name, organisation_id) else {
        return Err(Error::Invalid(fields));
    };
    let is_admitted = PHONE_REQUESTS_PER_PERSON.check(&identity.cache, id).await.is_ok();

    let now = identity.clock.now();
    let tx = identity.database.begin().await?;
    let found = user::lock(&tx, id).await?.filter(|user| !user.is_email_unverified);
    if let Some(user) = found.filter(|user| is_admitted && user.status == Status::Active) {
        let notice = ticket::Model {
            user_id: Some(id),
            organisation_id,
            organisation_name: name.into(),
            // The ticket only carries the email's contents, and must never work as a link.
            used_at: Some(now),
            ..ticket::Model::new(identity.clock.new_id(), Purpose::FactorNotice, user.email, now)
        };
        // The ticket's purpose tells this email from a proposed name.
        links::send(identity, &tx, notice, AccountMail::NameProposed).await?;
    }
    tx.commit().await?;
    Ok(ProposePhoneUpdateResponse {})
}
