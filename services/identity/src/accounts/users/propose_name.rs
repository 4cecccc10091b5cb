use api::identity::v1::{AccountMail, ProposeNameRequest, ProposeNameResponse};
use kernel::{DisplayName, Fields, PersonName, parse_id};
use sea_orm::{ColumnTrait as _, ExprTrait as _};
use service::Caller;

use crate::{
    Identity,
    entity::{
        ticket::{self, Column, Purpose},
        user::{self, Status},
    },
    error::Error,
    foundation::{
        links::{self, single_use},
        rate_limits::NAME_PROPOSALS_PER_PERSON,
    },
};

const SCOPE: &str = "names.propose";

/// Emails a link with which a person confirms the name that an organisation proposes. Its earlier link ends.
///
/// The answer is the same if no email is sent, because the organisation must learn nothing about the account or about
/// other organisations. Needs the scope `names.propose`. Event: `identity.account.mail.v1`.
pub(crate) async fn propose_name(
    identity: &Identity,
    caller: &Caller,
    request: ProposeNameRequest,
) -> Result<ProposeNameResponse, Error> {
    caller.require_scope(SCOPE).map_err(Error::ScopeMissing)?;
    let ProposeNameRequest {
        user_id,
        display_name,
        given_name,
        family_name,
        organisation_id,
        organisation_display_name,
    } = request;
    let mut fields = Fields::default();
    let id = fields.read("user_id", parse_id(&user_id));
    let name = PersonName::read(&mut fields, &display_name, &given_name, &family_name);
    let organisation = fields.read("organisation_id", parse_id(&organisation_id));
    let proposer = DisplayName::parse_optional(&organisation_display_name);
    let (Some(id), Some(name), Some(organisation), Some(proposer)) =
        (id, name, organisation, fields.read("organisation_display_name", proposer))
    else {
        return Err(Error::Invalid(fields));
    };
    let is_admitted = NAME_PROPOSALS_PER_PERSON.check(&identity.cache, id).await.is_ok();

    let now = identity.clock.now();
    let tx = identity.database.begin().await?;
    let found = user::lock(&tx, id).await?;
    if let Some(user) = found.filter(|user| is_admitted && user.status == Status::Active) {
        let earlier = Column::UserId
            .eq(id)
            .and(Column::Purpose.eq(Purpose::Name))
            .and(Column::OrganisationId.eq(organisation));
        single_use::use_where(&tx, earlier, now).await?;
        let link = ticket::Model {
            user_id: Some(id),
            display_name: name.display_name,
            given_name: name.given_name,
            family_name: name.family_name,
            locale: user.locale,
            organisation_id: Some(organisation),
            organisation_name: proposer.map(String::from).unwrap_or_default(),
            ..ticket::Model::new(identity.clock.new_id(), Purpose::Name, user.email, now)
        };
        links::send(identity, &tx, link, AccountMail::NameProposed).await?;
    }
    tx.commit().await?;
    Ok(ProposeNameResponse {})
}

#[cfg(test)]
mod tests;
