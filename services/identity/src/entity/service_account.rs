use api::identity::v1 as proto;
use kernel::Time;
use sea_orm::entity::prelude::*;

use crate::domain::etag;

/// A caller that is not a person.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "service_accounts")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    /// Unique.
    pub name: String,
    /// SHA-256. The secret has 256 random bits, so no slower hash is needed.
    pub secret_hash: Vec<u8>,
    /// The hash of the earlier secret, which is valid until `earlier_secret_expires_at`, too.
    pub earlier_secret_hash: Option<Vec<u8>>,
    pub earlier_secret_expires_at: Option<DateTimeUtc>,
    /// Space-separated.
    pub scopes: String,
    /// The organisation that the account was made for.
    pub organisation_id: Option<Uuid>,
    /// An entry of the setting `workload_issuers`. Empty, like the subject, if the account is bound to no workload.
    pub workload_issuer: String,
    pub workload_subject: String,
    pub is_disabled: bool,
    /// The session that its tokens belong to. `None` for Usher's own services.
    pub session_id: Option<Uuid>,
    pub created_at: DateTimeUtc,
    /// The label of an API credential. Other accounts have none, nor the next two fields.
    pub label: String,
    pub creator_id: Option<Uuid>,
    pub last_used_at: Option<DateTimeUtc>,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

impl Model {
    /// Returns true if a root's owner has made the account. It then gets no token for Usher's own API.
    pub(crate) fn is_api_credential(&self) -> bool {
        self.creator_id.is_some()
    }

    /// Returns true if the secret with this hash is valid.
    ///
    /// These are hashes of 256 random bits, so the time of the comparison reveals nothing useful.
    pub(crate) fn accepts(&self, hash: &[u8], now: Time) -> bool {
        let earlier = self.earlier_secret_hash.as_deref();
        let earlier =
            earlier.filter(|_| self.earlier_secret_expires_at.is_some_and(|end| end > now));
        !self.is_disabled && (self.secret_hash == hash || earlier == Some(hash))
    }

    /// Returns the version of the account. Every rotation of the secret changes the session or the end of the overlap.
    pub(crate) fn etag(&self) -> String {
        let overlap_end = self.earlier_secret_expires_at.unwrap_or_default();
        etag::of(&[
            // Without a workload, the etags from earlier releases stay valid. Replacing one changes the session.
            &format!("{}{}", self.scopes, self.workload_subject),
            &self.is_disabled.to_string(),
            &self.session_id.unwrap_or_default().to_string(),
            &overlap_end.timestamp_micros().to_string(),
        ])
    }
}

/// Selects the account that has this name.
pub(crate) fn of_name(name: &str) -> Select<Entity> {
    Entity::find().filter(Column::Name.eq(name))
}

/// Selects the account with this identifier or name.
pub(crate) fn of_id_or_name(text: &str) -> Result<Select<Entity>, kernel::Malformed> {
    match (kernel::parse_id(text), crate::domain::service_account_scopes::parse_account_name(text))
    {
        (Ok(id), _) => Ok(Entity::find_by_id(id)),
        (_, Ok(name)) => Ok(of_name(&name)),
        (Err(expected), _) => Err(expected),
    }
}

impl From<Model> for proto::ServiceAccount {
    fn from(account: Model) -> Self {
        Self {
            etag: account.etag(),
            id: account.id.to_string(),
            name: account.name,
            label: account.label,
            scopes: account.scopes.split_whitespace().map(str::to_owned).collect(),
            created_at: Some(api::timestamp(account.created_at)),
            organisation_id: account.organisation_id.map(|id| id.to_string()).unwrap_or_default(),
            disabled: account.is_disabled,
            workload_issuer: account.workload_issuer,
            workload_subject: account.workload_subject,
            earlier_secret_expires_at: account.earlier_secret_expires_at.map(api::timestamp),
            built_in: account.session_id.is_none(),
        }
    }
}
