use api::identity::v1::{ScimContact, ScimName, ScimRecord};
use db::Transaction;
use kernel::{Clock, DisplayName, EmailAddress, PersonName, Time};
use sea_orm::entity::prelude::*;

use crate::{
    domain::{identifiers::spellings, name_parts},
    entity::user,
};

/// The `invited_at` of an account that only stands in for a waiting user. No release removes it as unused before then.
pub(crate) const STAND_IN_INVITED_AT: Time = Time::from_timestamp_secs(253_370_764_800).unwrap();

/// A user as a directory has sent them with SCIM. Their SCIM `id` is usually that of their account.
#[derive(Clone, Debug, Default, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "scim_users")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub user_id: Uuid,
    #[sea_orm(primary_key, auto_increment = false)]
    pub directory_id: Uuid,
    /// A UUIDv7. New users come last, so they move nobody to another page.
    pub sort_key: Uuid,
    /// See [`caseless_hash`].
    pub user_name_hash: Vec<u8>,
    /// See [`exact_hash`].
    pub external_id_hash: Option<Vec<u8>>,
    /// The stable `externalId` under which the user was last bound.
    pub bound_external_id: Option<String>,
    /// The address of the other account that the user wants.
    pub waits_for: Option<String>,
    /// The SCIM `id`, if the user has moved here, or if one that has moved away keeps the account's.
    pub scim_id: Option<Uuid>,
    /// See [`caseless_hash`].
    pub email_hash: Option<Vec<u8>>,
    pub is_active: bool,
    /// True if this record has taken the `id` of a user whom Entra ID has soft-deleted, until that user's `DELETE`.
    pub replaces_soft_deleted: bool,
    /// The [`scim::User`] as JSON.
    pub record: String,
    pub created_at: DateTimeUtc,
    pub updated_at: DateTimeUtc,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

impl Model {
    /// Returns a row that has no record yet.
    pub(crate) fn new(clock: &Clock, directory_id: Uuid, user_id: Uuid) -> Self {
        let now = clock.now();
        Self {
            user_id,
            directory_id,
            sort_key: clock.new_id(),
            created_at: now,
            updated_at: now,
            ..Self::default()
        }
    }

    /// Returns the user's SCIM `id`.
    pub(crate) fn id(&self) -> Uuid {
        self.scim_id.unwrap_or(self.user_id)
    }

    /// Returns the row with this record, and with the columns that derive from it.
    pub(crate) fn with_record(self, record: &scim::User) -> Result<Self, DbErr> {
        Ok(Self {
            user_name_hash: caseless_hash(&record.user_name),
            external_id_hash: record.external_id.as_deref().map(exact_hash),
            email_hash: record.email().map(caseless_hash),
            is_active: record.active,
            record: serde_json::to_string(record).map_err(|_| unreadable())?,
            ..self
        })
    }

    pub(crate) fn parse_record(&self) -> Result<scim::User, DbErr> {
        serde_json::from_str(&self.record).map_err(|_| unreadable())
    }

    fn to_proto(&self) -> Result<ScimRecord, DbErr> {
        let record = self.parse_record()?;
        let contact = |entry: &Parts| ScimContact {
            value: part(entry, "value"),
            display: part(entry, "display"),
            kind: part(entry, "type"),
            is_primary: entry.get("primary").is_some_and(|it| it.as_bool() == Some(true)),
        };
        Ok(ScimRecord {
            directory_id: self.directory_id.to_string(),
            user_name: record.user_name,
            external_id: record.external_id.unwrap_or_default(),
            is_active: record.active,
            display_name: record.display_name.unwrap_or_default(),
            name: Some(ScimName {
                formatted: part(&record.name, "formatted"),
                family_name: part(&record.name, "familyName"),
                given_name: part(&record.name, "givenName"),
                middle_name: part(&record.name, "middleName"),
                honorific_prefix: part(&record.name, "honorificPrefix"),
                honorific_suffix: part(&record.name, "honorificSuffix"),
            }),
            emails: record.emails.iter().map(contact).collect(),
            phone_numbers: record.phone_numbers.iter().map(contact).collect(),
            preferred_language: record.preferred_language.unwrap_or_default(),
            locale: record.locale.unwrap_or_default(),
            time_zone: record.timezone.unwrap_or_default(),
            created_at: Some(api::timestamp(self.created_at)),
            updated_at: Some(api::timestamp(self.updated_at)),
        })
    }
}

/// The sub-attributes of a name, an email address or a phone number.
type Parts = serde_json::Map<String, serde_json::Value>;

fn part(parts: &Parts, name: &str) -> String {
    parts.get(name).and_then(serde_json::Value::as_str).unwrap_or_default().to_owned()
}

/// The errors of serde can quote personal data.
fn unreadable() -> DbErr {
    DbErr::Custom("the record of a SCIM user is not valid".to_owned())
}

/// Returns the name for the account of a record, if it has a valid one.
pub(crate) fn name_of(record: &scim::User) -> Option<PersonName> {
    let name = DisplayName::parse(&record.name()?).ok()?;
    let given_name = record.given_name().unwrap_or_default();
    let family_name = record.family_name().unwrap_or_default();
    Some(name_parts::from_directory(name, given_name, family_name))
}

/// Returns the address for the account of a record: the first of its addresses that is at one of the domains.
pub(crate) fn address_of(record: &scim::User, domains: &[String]) -> Option<EmailAddress> {
    addresses_at(record, domains).next()
}

/// Returns the addresses of a record that are at one of the domains, the primary one first.
pub(crate) fn addresses_at(
    record: &scim::User,
    domains: &[String],
) -> impl Iterator<Item = EmailAddress> {
    let valid = record.addresses().into_iter().filter_map(|it| EmailAddress::parse(it).ok());
    valid.filter(|it| user::has_domain(it.as_str(), domains))
}

/// Selects the users of all directories that wait for one of these addresses.
pub(crate) fn waiting_for(connection: &db::Connection, addresses: Vec<String>) -> Select<Entity> {
    db::by_keys::<Entity, _>(connection, &[Column::WaitsFor], addresses)
}

/// Selects the users of a directory that have one of these values as their [`Model::scim_id`].
pub(crate) fn with_scim_ids(
    connection: &db::Connection,
    directory: Uuid,
    ids: &[Uuid],
) -> Select<Entity> {
    let keys = ids.iter().map(|id| (*id, directory));
    db::by_keys::<Entity, _>(connection, &[Column::ScimId, Column::DirectoryId], keys)
}

/// Deletes the records of these accounts. A stand-in is then removed like any other unused account.
pub(crate) async fn delete_all(
    tx: &Transaction,
    directory: Uuid,
    accounts: &[Uuid],
    now: Time,
) -> Result<(), DbErr> {
    user::Entity::update_many()
        .col_expr(user::Column::InvitedAt, Expr::value(now))
        .filter(user::Column::Id.is_in(accounts.iter().copied()))
        .filter(user::Column::InvitedAt.eq(STAND_IN_INVITED_AT))
        .exec(&**tx)
        .await?;
    let delete = Entity::delete_many()
        .filter(Column::UserId.is_in(accounts.iter().copied()))
        .filter(Column::DirectoryId.eq(directory));
    delete.exec(&**tx).await.map(drop)
}

/// Returns records by the identifiers of their account and their directory.
pub(crate) async fn by_keys(
    connection: &db::Connection,
    keys: Vec<(Uuid, Uuid)>,
) -> Result<Vec<Model>, DbErr> {
    if keys.is_empty() {
        return Ok(Vec::new());
    }
    db::by_keys::<Entity, _>(connection, &[Column::UserId, Column::DirectoryId], keys)
        .all(connection)
        .await
}

/// Returns the hash by which `externalId` is found.
pub(crate) fn exact_hash(text: &str) -> Vec<u8> {
    kernel::sha256(text.as_bytes()).to_vec()
}

/// Returns the hashes under which an `externalId` is looked up.
pub(crate) fn hashes(external_id: &str) -> Vec<Vec<u8>> {
    spellings(external_id).iter().map(|spelling| exact_hash(spelling)).collect()
}

/// Returns the hash by which `userName` and the email address are found, regardless of case.
pub(crate) fn caseless_hash(text: &str) -> Vec<u8> {
    exact_hash(&text.to_lowercase())
}

/// Selects the users of a directory.
pub(crate) fn of(directory: Uuid) -> Select<Entity> {
    Entity::find().filter(Column::DirectoryId.eq(directory))
}

/// Returns the records that directories have sent about a person.
pub(crate) async fn records_of(
    connection: &db::Connection,
    user_id: Uuid,
) -> Result<Vec<ScimRecord>, DbErr> {
    let rows = Entity::find().filter(Column::UserId.eq(user_id)).all(connection).await?;
    rows.iter().map(Model::to_proto).collect()
}
