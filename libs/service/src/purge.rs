//! The part of `PurgeService` that the identity and the notification service share.

use api::operations::v1::PurgeOrganisationsRequest;
use kernel::{Fields, Malformed, Uuid, parse_id};

/// The organisations and applications whose data a call deletes.
pub struct Purge {
    /// Organisations of the deleted tree.
    pub organisations: Vec<Uuid>,
    /// Applications of the deleted tree.
    pub applications: Vec<Uuid>,
}

impl Purge {
    /// Parses a request. It refuses the nil UUID, which stands for the platform and for "no application".
    pub fn parse(request: PurgeOrganisationsRequest) -> Result<Self, Fields> {
        let PurgeOrganisationsRequest { organisation_ids, application_ids } = request;
        Ok(Self {
            organisations: Fields::only("organisation_ids", parse_ids(&organisation_ids))?,
            applications: Fields::only("application_ids", parse_ids(&application_ids))?,
        })
    }
}

fn parse_ids(texts: &[String]) -> Result<Vec<Uuid>, Malformed> {
    let ids = texts.iter().map(|it| parse_id(it)).collect::<Result<Vec<_>, _>>()?;
    if ids.len() > 100 || ids.contains(&Uuid::nil()) {
        return Err(Malformed("at most 100 identifiers, none of them nil"));
    }
    Ok(ids)
}
