use std::collections::HashSet;

use api::identity::v1::{ScimContact, ScimName, ScimRecord};
use kernel::{Clock, DisplayName, EmailAddress, PersonName};
use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*};

use crate::{
    domain::{account_matching::IdentifierPair, issuer::IssuerKind, name_parts},
    entity::{directory, directory_domain, user},
};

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
            external_id_hash: external_id_hash(record),
            email_hash: record.email().map(caseless_hash),
            is_active: record.active,
            record: serde_json::to_string(record).map_err(|_| unreadable())?,
            ..self
        })
    }

    pub(crate) fn parse_record(&self) -> Result<scim::User, DbErr> {
        serde_json::from_str(&self.record).map_err(|_| unreadable())
    }

    /// Returns true if the account has an address that this record has given up, or keeps only as an alias.
    ///
    /// The mailbox may be somebody else's by now. So that address links nobody, and gets no password reset link.
    pub(crate) fn has_given_up(
        &self,
        account: &user::Model,
        domains: &[String],
    ) -> Result<bool, DbErr> {
        let record = self.parse_record()?;
        // A user whom Entra ID has renamed for deletion may have no address at all.
        Ok(self.is_active
            && account.provisioned_by == Some(self.directory_id)
            && account.is_at(domains)
            && record.addresses().iter().any(|it| it.contains('@'))
            && !main_addresses(&record, domains).contains(&account.email))
    }

    /// Returns true if this record is known to be another person's than the one with this SSO subject.
    pub(crate) async fn is_of_other(
        &self,
        connection: &db::Connection,
        subject: &str,
    ) -> Result<bool, DbErr> {
        are_two_people(connection, self.directory_id, self.pair_with(subject)?).await
    }

    fn pair_with(&self, subject: &str) -> Result<IdentifierPair, DbErr> {
        let external_id = self.parse_record()?.external_id.unwrap_or_default();
        Ok(IdentifierPair { subject: subject.to_owned(), external_id })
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

/// Returns the addresses by which a record adopts an account: the primary one, and `userName`.
pub(crate) fn main_addresses(record: &scim::User, domains: &[String]) -> Vec<String> {
    let user_name = EmailAddress::parse(&record.user_name).ok();
    let all = addresses_at(record, domains).enumerate();
    let main = all.filter(|(index, it)| *index == 0 || Some(it) == user_name.as_ref());
    main.map(|(_, it)| it.into()).collect()
}

/// Returns true if an account's directory has [given up](Model::has_given_up) its address.
pub(crate) async fn is_address_given_up(
    connection: &db::Connection,
    account: &user::Model,
) -> Result<bool, DbErr> {
    Ok(!find_given_up(connection, std::slice::from_ref(account)).await?.is_empty())
}

/// Returns those of the accounts whose address is given up. Only provisioned accounts cost a query.
pub(crate) async fn find_given_up(
    connection: &db::Connection,
    accounts: &[user::Model],
) -> Result<HashSet<Uuid>, DbErr> {
    let mut found =
        HashSet::from_iter(accounts.iter().filter(|it| was_given_up(it)).map(|it| it.id));
    let keys = accounts.iter().filter_map(|it| Some((it.id, it.provisioned_by?)));
    let records = by_keys(connection, keys.collect()).await?;
    if records.is_empty() {
        return Ok(found);
    }
    let column = [directory_domain::Column::DirectoryId];
    let directories = Vec::from_iter(records.iter().map(|it| it.directory_id));
    let domains = db::by_keys::<directory_domain::Entity, _>(connection, &column, directories);
    let domains = domains.all(connection).await?;
    for record in records {
        let own = domains.iter().filter(|it| it.directory_id == record.directory_id);
        let own = Vec::from_iter(own.map(|it| it.domain.clone()));
        if let Some(account) = accounts.iter().find(|it| it.id == record.user_id)
            && record.has_given_up(account, &own)?
        {
            found.insert(account.id);
        }
    }
    Ok(found)
}

/// Returns true if a directory had given up the address of an account before it lost the domain.
pub(crate) fn was_given_up(account: &user::Model) -> bool {
    account.given_up_email.as_ref() == Some(&account.email)
}

/// Returns true if an account is known to be linked to another person than the one with this `externalId`.
pub(crate) async fn is_linked_to_other(
    connection: &db::Connection,
    account: &user::Model,
    directory: Uuid,
    external_id: &str,
) -> Result<bool, DbErr> {
    let subject = account.directory_subject.clone();
    let pair = IdentifierPair { subject, external_id: external_id.to_owned() };
    Ok(account.directory_id == Some(directory)
        && are_two_people(connection, directory, pair).await?)
}

/// Returns true if a subject and an `externalId` differ, although they are of one kind at this directory.
async fn are_two_people(
    connection: &db::Connection,
    directory: Uuid,
    pair: IdentifierPair,
) -> Result<bool, DbErr> {
    const SAMPLE: u64 = 20;
    if !pair.differs() {
        return Ok(false);
    }
    let accounts = user::Entity::find()
        .filter(user::Column::DirectoryId.eq(directory))
        .filter(user::Column::ProvisionedBy.eq(directory))
        .order_by_asc(user::Column::DirectorySubject);
    let accounts = accounts.limit(SAMPLE).all(connection).await?;
    let keys = Vec::from_iter(accounts.iter().map(|it| (it.id, directory)));
    let mut sample = Vec::new();
    for record in by_keys(connection, keys).await? {
        if let Some(account) = accounts.iter().find(|it| it.id == record.user_id) {
            sample.push(record.pair_with(&account.directory_subject)?);
        }
    }
    let row = directory::Entity::find_by_id(directory).one(connection).await?;
    let is_entra = row.is_some_and(|it| IssuerKind::of(&it.issuer) == Ok(IssuerKind::Entra));
    Ok(pair.is_of_one_kind(is_entra, &sample))
}

/// Returns the next records of a directory, in the order of their sort keys.
pub(crate) async fn batch_after(
    connection: &db::Connection,
    directory: Uuid,
    after: Uuid,
) -> Result<Vec<Model>, DbErr> {
    const BATCH: u64 = 200;
    let later = of(directory).filter(Column::SortKey.gt(after));
    later.order_by_asc(Column::SortKey).limit(BATCH).all(connection).await
}

/// Returns the address in the record of a provisioned account, if the account has another one.
pub(crate) async fn new_address(
    connection: &db::Connection,
    account: &user::Model,
) -> Result<Option<EmailAddress>, DbErr> {
    let Some(directory) = account.provisioned_by else { return Ok(None) };
    let record = Entity::find_by_id((account.id, directory)).one(connection).await?;
    let Some(record) = record else { return Ok(None) };
    let domains = directory_domain::of(connection, directory).await?;
    Ok(address_of(&record.parse_record()?, &domains).filter(|it| it.as_str() != account.email))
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

/// Returns the hash of a record's `externalId`, if it has one.
pub(crate) fn external_id_hash(record: &scim::User) -> Option<Vec<u8>> {
    record.external_id.as_deref().map(exact_hash)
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
