//! Verifications: an application learns that a person reads the messages to an address, before there is an
//! account.

pub(crate) mod check_code;
pub(crate) mod confirm_registration;
pub(crate) mod create_registration;
pub(crate) mod get_registration;
pub(crate) mod send_code;

use api::{
    identity::v1::Registration,
    organisation::v1::{
        GetApplicationRequest, GetOrganisationRequest,
        application_service_client::ApplicationServiceClient,
        organisation_service_client::OrganisationServiceClient,
    },
};
use kernel::{EmailAddress, Fields, Malformed, Time, Uuid, parse_id, parse_phone};
use sea_orm::{QueryOrder as _, entity::prelude::*};
use service::Caller;
use tonic::{Code, Status};

use crate::{
    Identity,
    entity::ticket::{self, Column, Entity, Purpose},
    error::Error,
};

/// The scope that these calls need.
const SCOPE: &str = "verifications.create";

fn require_scope(caller: &Caller) -> Result<(), Error> {
    caller.require_scope(SCOPE).map_err(Error::ScopeMissing)
}

/// Parses the address of a verification: an email address or a phone number.
fn read_address(fields: &mut Fields, email: &str, phone: &str) -> Option<String> {
    match (email, phone) {
        ("", "") | (_, "") => fields.read("email", EmailAddress::parse(email)).map(String::from),
        ("", _) => fields.read("phone", parse_phone(phone)),
        _ => {
            fields.reject("phone", Malformed("either an email address or a phone number"));
            None
        }
    }
}

/// Wrong verification codes for one address, until its codes expire.
const MAX_WRONG_CODES: i32 = 5;

/// Finds the codes for an address that have not expired, the newest last.
fn pending_codes(caller: &Caller, address: &str, now: Time) -> Select<Entity> {
    Entity::find()
        .filter(Column::RequesterId.eq(caller.subject))
        .filter(Column::Address.eq(address))
        .filter(Column::Purpose.eq(Purpose::Code))
        .filter(Column::UsedAt.is_null())
        .filter(Column::ExpiresAt.gt(now))
        .order_by_asc(Column::Id)
}

/// Refuses further guesses after too many wrong codes, until the newest code has expired.
fn require_guesses_left(sent: &[ticket::Model], now: Time) -> Result<(), Error> {
    match sent.last() {
        Some(newest) if sent.iter().map(|it| it.wrong_codes).sum::<i32>() >= MAX_WRONG_CODES => {
            let retry_after = (newest.expires_at - now).to_std().unwrap_or_default();
            Err(Error::TooManyAttempts { retry_after })
        }
        _ => Ok(()),
    }
}

/// The application for which an address is verified.
struct Application {
    id: Uuid,
    name: String,
    organisation_id: Uuid,
    organisation_name: String,
    redirect_urls: Vec<String>,
}

impl Application {
    /// Reads an application in the name of the caller, who must be able to see it.
    async fn read(identity: &Identity, caller: &Caller, id: Uuid) -> Result<Self, Error> {
        let peer = identity.peers.organisation(caller.auth());
        let request = GetApplicationRequest { id: id.to_string() };
        let mut applications = ApplicationServiceClient::new(peer.clone());
        let found = applications.get_application(request).await.map_err(|it| of_peer(&it))?;
        let found = found.into_inner().application.ok_or(Error::ApplicationNotFound)?;
        let request = GetOrganisationRequest { id: found.organisation_id.clone() };
        let mut organisations = OrganisationServiceClient::new(peer);
        let answer = organisations.get_organisation(request).await.map_err(|it| of_peer(&it))?;
        let organisation = answer.into_inner().organisation.unwrap_or_default();
        Ok(Self {
            id,
            name: found.display_name,
            organisation_id: parse_id(&found.organisation_id).map_err(|_| {
                Error::Internal("an application without an organisation".to_owned())
            })?,
            organisation_name: organisation.display_name,
            redirect_urls: found.redirect_urls,
        })
    }

    /// Adds the application to a ticket, whose message names it.
    fn add_to(self, ticket: ticket::Model) -> ticket::Model {
        ticket::Model {
            application_id: Some(self.id),
            application_name: self.name,
            organisation_name: self.organisation_name,
            organisation_id: Some(self.organisation_id),
            ..ticket
        }
    }
}

/// Converts a ticket for the API.
fn into_registration(row: ticket::Model) -> Registration {
    Registration {
        id: row.id.to_string(),
        email: row.address,
        application_id: row.application_id.map(|id| id.to_string()).unwrap_or_default(),
        expires_at: Some(api::timestamp(row.expires_at)),
        confirmed_at: row.used_at.map(api::timestamp),
    }
}

fn of_peer(status: &Status) -> Error {
    match status.code() {
        Code::NotFound | Code::PermissionDenied => Error::ApplicationNotFound,
        _ => Error::Peer(Box::new(status.clone())),
    }
}

#[cfg(test)]
mod tests;
