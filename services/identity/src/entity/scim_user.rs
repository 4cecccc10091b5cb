mod account_address;
pub(crate) mod contests;
pub(crate) mod given_up_addresses;

use api::identity::v1::{ScimContact, ScimName, ScimRecord};
use kernel::{Clock, DisplayName, PersonName};
use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*};

use crate::domain::name_parts;

pub(crate) use account_address::{address_of, addresses_at, main_addresses, new_address};

/// The records that [`batch_after`] returns, unless they are the last.
pub(crate) const BATCH: usize = 200;

/// A user as a directory has sent them with SCIM. Their SCIM `id` is that of their account.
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
    /// The first stable `externalId`. While it is `None`, that of the record counts.
    pub bound_external_id: Option<String>,
    /// The directory's generation of `externalId`s when that was bound.
    pub external_id_generation: i32,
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

/// Returns the next records of a directory, in the order of their sort keys.
pub(crate) async fn batch_after(
    connection: &db::Connection,
    directory: Uuid,
    after: Uuid,
) -> Result<Vec<Model>, DbErr> {
    let later = of(directory).filter(Column::SortKey.gt(after));
    later.order_by_asc(Column::SortKey).limit(BATCH as u64).all(connection).await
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
