use api::organisation::v1::{
    ApiCredentialAction, CheckApiCredentialAccessRequest, CheckApiCredentialAccessResponse,
};
use kernel::{Fields, Malformed, Uuid, parse_id};
use sea_orm::DbErr;

use super::requested_roles::find_roles;
use crate::{
    Organisations,
    domain::{
        permission::Permission,
        rights::{Denied, Rights},
        role::{BuiltIn, RoleKey},
        validity::Validity,
    },
    entity::{application, role},
    error::Error,
    foundation::{call::Call, grants::Holding},
    shared_rules::{
        consequences::waiting::{self, Right, Scope},
        credential_approval,
    },
};

/// Internal: credentials in one check, which is a page of their list.
const MAX_CREDENTIALS: usize = 100;
/// Internal: memberships that a list examines to tell which secrets can be rotated. A rotation examines all.
const MAX_LISTED_MEMBERSHIPS: u64 = 200;

/// Refuses a caller who may not list, create, rotate or delete the API credentials of an organisation.
///
/// The identity service stores the credentials, and asks in the caller's name.
pub(crate) async fn check(
    service: &Organisations,
    call: &Call,
    request: CheckApiCredentialAccessRequest,
) -> Result<CheckApiCredentialAccessResponse, Error> {
    let CheckApiCredentialAccessRequest {
        organisation_id,
        action,
        credential_ids,
        application_id,
        roles,
    } = request;
    let organisation = Fields::only("organisation_id", parse_id(&organisation_id))?;
    let credentials = Fields::only("credential_ids", parse_ids(&credential_ids))?;
    let database = service.database.read();
    let rights = service.rights(call, database, organisation).await?;
    let check = CredentialCheck { service, call, organisation, rights };
    let mut response = CheckApiCredentialAccessResponse {
        limit: service.api_credentials_per_root,
        ..Default::default()
    };
    match ApiCredentialAction::try_from(action).unwrap_or_default() {
        ApiCredentialAction::Unspecified => {
            return Err(Fields::rejected("action", Malformed("a known action")).into());
        }
        ApiCredentialAction::List => {
            check.rights.require(Permission::MembersRead)?;
            if check.require_owner().is_ok() {
                response.may_delete = true;
                response.may_create = is_allowed(check.require_to_create().await)?;
                response.rotatable_ids = check.rotatable(credentials).await?;
            }
        }
        ApiCredentialAction::Create => {
            check.require_owner()?;
            check.require_to_create().await?;
            check.require_to_grant(&application_id, &roles).await?;
        }
        ApiCredentialAction::Rotate => {
            check.require_owner()?;
            for right in check.holdings(&credentials, None).await? {
                check.require_to_regrant(&right).await?;
            }
        }
        ApiCredentialAction::Delete => check.require_owner()?,
    }
    Ok(response)
}

/// A caller with their rights at the organisation that credentials are bound to.
struct CredentialCheck<'a> {
    service: &'a Organisations,
    call: &'a Call,
    organisation: Uuid,
    rights: Rights,
}

impl CredentialCheck<'_> {
    /// Requires a human owner, so that a person is responsible for each secret.
    fn require_owner(&self) -> Result<(), Denied> {
        self.rights.require(Permission::OwnersManage)?;
        if self.call.is_person() { Ok(()) } else { Err(Denied::Missing(Permission::OwnersManage)) }
    }

    /// Requires that the caller may add a credential to the organisation, with the role `user`.
    async fn require_to_create(&self) -> Result<(), Error> {
        if self.service.api_credentials_per_root == 0 {
            return Err(Error::ApiCredentialsDisabled);
        }
        if self.rights.depth != 1 {
            return Err(
                Fields::rejected("organisation_id", Malformed("a root organisation")).into()
            );
        }
        self.rights.require(Permission::MembersCreate)?;
        let database = self.service.database.read();
        let among = role::assignable_at(self.organisation);
        let roles = role::find_stored(database, among, BuiltIn::User.key()).await?;
        let offer = Holding::new(roles.ok_or(Error::RoleNotFound)?, Validity::default());
        self.call.grantor(&self.rights, Uuid::nil()).require(&offer)?;
        credential_approval::require(database, &self.rights, self.organisation).await
    }

    async fn require_to_grant(&self, application_id: &str, roles: &[String]) -> Result<(), Error> {
        let mut fields = Fields::default();
        let id = fields.read("application_id", parse_id(application_id));
        let keys = RoleKey::read_all(&mut fields, "roles", roles);
        let (Some(id), Some(keys)) = (id, keys) else { return Err(Error::Invalid(fields)) };
        let database = self.service.database.read();
        let found = application::find_usable(database, id, self.organisation).await?;
        let found = found.ok_or(Error::ApplicationNotFound)?;
        let roles = find_roles(database, &found.application, &keys).await?;
        let offer = Holding::default().with_access(&found, roles);
        Ok(self.call.grantor(&self.rights, Uuid::nil()).require(&offer)?)
    }

    /// Requires that the caller could grant all of a holding, because a new secret gives them its use.
    async fn require_to_regrant(&self, right: &Right) -> Result<(), Error> {
        let (subject, organisation) = right.member;
        let database = self.service.database.read();
        let rights = self.service.rights(self.call, database, organisation).await?;
        // Neither state may keep an owner from replacing a stolen secret.
        let rights = Rights { archived: false, suspended: false, ..rights };
        self.call.grantor(&rights, subject).require(&right.holding)?;
        credential_approval::require(database, &rights, organisation).await
    }

    async fn rotatable(&self, mut credentials: Vec<Uuid>) -> Result<Vec<String>, Error> {
        for right in self.holdings(&credentials, Some(MAX_LISTED_MEMBERSHIPS)).await? {
            if !is_allowed(self.require_to_regrant(&right).await)? {
                credentials.retain(|id| *id != right.member.0);
            }
        }
        Ok(credentials.iter().map(Uuid::to_string).collect())
    }

    /// Returns all that credentials hold or can get back. Their binding allows nothing outside the subtree.
    async fn holdings(
        &self,
        credentials: &[Uuid],
        limit: Option<u64>,
    ) -> Result<Vec<Right>, DbErr> {
        let database = self.service.database.read();
        let now = self.service.clock.now();
        waiting::read(database, Scope::Below(credentials, self.organisation), limit, now).await
    }
}

fn parse_ids(texts: &[String]) -> Result<Vec<Uuid>, Malformed> {
    if texts.len() > MAX_CREDENTIALS {
        return Err(Malformed("at most 100 credentials"));
    }
    texts.iter().map(|text| parse_id(text)).collect()
}

/// Turns a refusal into false, but keeps a failure.
fn is_allowed(outcome: Result<(), Error>) -> Result<bool, Error> {
    match outcome {
        Err(error @ Error::Database(_)) => Err(error),
        outcome => Ok(outcome.is_ok()),
    }
}
